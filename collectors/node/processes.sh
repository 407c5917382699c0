#!/bin/sh
# Kills processes that the collector started: those of a hung item, or all of them.  Part of the node program; see
# node.sh.
#
# Formats: /proc/PID/stat of proc(5).

: "${work=}" "${running=}"

# Sets stamp: seconds since the node was booted, which costs no process.  In bash, a signal can interrupt `read`.
stamp() { read -r stamp _ </proc/uptime || read -r stamp _ </proc/uptime; : "$stamp"; }

# Sets process_name: the first 15 characters of the name of the process whose directory is $1.  Linux before 2.6.33 has
# no file comm.
name_process() {
    read -r process_name <"$1/comm" && return
    read -r process_name <"$1/stat" || return
    process_name=${process_name#*\(} process_name=${process_name%\)*}
} 2>/dev/null

# Succeeds if the process whose directory is $1 is alive, does more than describe itself, and is not in a container.
# pcs and crm ask the daemons for their metadata, and resource agents ask for the version, also on a stopped node.
is_daemon_here() {
    local daemon_words
    # Before bash 4.3, `read` would lose all after the first NUL.
    daemon_words=$(tr -d '\000' <"$1/cmdline")
    case $daemon_words in
    '' | *metadata | *--features | *version | *-\$ | *heartbeat-V | *corosync-v) return 1 ;;
    esac
    is_outside_containers "$1"
} 2>/dev/null

# Succeeds if the process whose directory is $1 exists, and is not in a container.  NSpid, since Linux 4.1, has an ID for
# each namespace.
is_outside_containers() {
    local daemon_key daemon_inner_id daemon_is_here
    daemon_is_here=''
    while read -r daemon_key _ daemon_inner_id; do
        case $daemon_key in NSpid:) [ -z "$daemon_inner_id" ] || return 1 ;; Threads:) daemon_is_here=yes; break ;; esac
    done <"$1/status"
    [ -n "$daemon_is_here" ]
} 2>/dev/null

# Sets family: process $1 and its descendants.  It reads /proc, since ps may be missing and has many dialects.
family_of() {
    family=" $1 "
    if [ -r "/proc/$1/task/$1/children" ]; then family_by_children; else family_by_parents; fi
}

# Most kernels since 3.5 list a process's children, which avoids scanning all processes.  Sets family.
family_by_children() {
    local family_waiting family_before family_pid family_children family_line family_child
    family_waiting=$family
    while [ -n "${family_waiting# }" ]; do
        family_before=$family_waiting family_waiting=' '
        for family_pid in $family_before; do
            for family_children in /proc/"$family_pid"/task/*/children; do
                family_line=
                { read -r family_line <"$family_children"; } 2>/dev/null
                for family_child in $family_line; do
                    case $family in *" $family_child "*) continue ;; esac
                    family="$family$family_child " family_waiting="$family_waiting$family_child "
                done
            done
        done
    done
}

# Sets family.
family_by_parents() {
    local family_before family_stat family_line family_pid family_parent
    family_before=
    while [ "$family" != "$family_before" ]; do
        family_before=$family
        for family_stat in /proc/[0-9]*/stat; do
            { read -r family_line <"$family_stat"; } 2>/dev/null || continue
            family_pid=${family_line%% *}
            # PID (NAME) STATE PARENT ...; the name may contain parentheses.
            family_parent=${family_line##*) ? } family_parent=${family_parent%% *}
            case $family in
            *" $family_pid "*) ;;
            *" $family_parent "*) family="$family$family_pid " ;;
            esac
        done
    done
}

# Sets effort: the CPU ticks plus major page faults of process $1 and its descendants, except $2.  Sets running if any
# of them is runnable.
effort_of() {
    local effort_without effort_pid effort_line
    family_of "$1"
    effort=0 running='' effort_without=${2-}
    for effort_pid in $family; do
        [ "$effort_pid" != "$effort_without" ] || continue
        read -r effort_line <"/proc/$effort_pid/stat" || continue
        # shellcheck disable=SC2086  # the fields from the third on
        set -- ${effort_line##*) }
        [ "$1" != R ] || running=yes
        effort=$((effort + ${10} + ${11} + ${12} + ${13} + ${14} + ${15}))
    done
} 2>/dev/null

# Notes that processes with HA_REPORT_STRAY=$work in their environment may be started from now on.
expect_strays() {
    local strays_from
    read -r _ _ _ _ strays_from </proc/loadavg
    echo "$strays_from" >"$work/strays"
}

# Kills the processes marked with HA_REPORT_STRAY, which may have daemonised.  Only new PIDs are checked.
end_strays() {
    local strays_from strays_to stray collectors
    # shellcheck disable=SC2034  # for is_of_collector
    collectors=" $$ "  # the other lanes start most of the new processes; a stray has lost its parent
    read -r strays_from <"$work/strays" || return 0
    read -r _ _ _ _ strays_to </proc/loadavg
    for stray in /proc/[0-9]*; do
        stray=${stray#/proc/}
        # PIDs may have wrapped around.
        [ $(((stray > strays_from) + (stray <= strays_to) + (strays_to < strays_from))) -ge 2 ] || continue
        if [ ! -e "/proc/$stray/exe" ] || is_of_collector "$stray"; then continue; fi
        case $(tr '\0' ' ' <"/proc/$stray/environ") in *"HA_REPORT_STRAY=$work "*) kill_family "$stray" ;; esac
    done
    : >"$work/strays"
} 2>/dev/null

# Kills process $1 and its descendants, except $2.  They are stopped first, so that none can fork and escape.
kill_family() {
    local kill_all kill_before kill_one
    kill_all=' ' kill_before=
    while [ "$kill_all" != "$kill_before" ]; do
        kill_before=$kill_all
        family_of "$1"
        for kill_one in $family; do
            case "$kill_all${2-} " in *" $kill_one "*) ;; *) kill_all="$kill_all$kill_one " ;; esac
        done
        # shellcheck disable=SC2086  # a list of numbers, here and below
        kill -STOP $kill_all
    done
    end_rpm
    # shellcheck disable=SC2086
    kill -KILL $kill_all
} 2>/dev/null

# Kills this shell's background job $1 and its descendants, without bash reporting it.
kill_job() {
    # shellcheck disable=SC3044  # only where the shell has it
    ! have disown || disown "$1"
    kill_family "$1"
} 2>/dev/null

# Lets rpm end by itself.  If it is killed, locks stay in its database, which then is unusable (Berkeley DB, up to Red Hat
# 8).
end_rpm() {
    local kill_one kill_line
    for kill_one in $kill_all; do
        read -r kill_line <"/proc/$kill_one/stat" || continue
        case $kill_line in *" (rpm) "*) kill -TERM "$kill_one"; kill -CONT "$kill_one"; sleep 1 ;; esac
    done
} 2>/dev/null

# Ends all processes of this program but the one that calls this, and removes what it wrote.  Only the process that
# creates the file `ending` does it: two would stop each other.
end_all() {
    local end_self end_rest
    claim "$work/ending" || return
    read -r end_self end_rest </proc/self/stat
    : "$end_rest"
    kill_family $$ "$end_self"
    end_strays
    rm -rf "$work"
} 2>/dev/null

# Ends everything when the connection is lost: then standard input, which is descriptor 3 here, ends.
guard() {
    local guard_line
    trap '' TERM HUP INT
    while read -r guard_line; do : "$guard_line"; done <&3
    end_all
}

finish() {
    trap '' HUP INT TERM PIPE
    # If `guard` started the cleanup first, it kills this process too.
    end_all || sleep 10
    exit "$1"
}
