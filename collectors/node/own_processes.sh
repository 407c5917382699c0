#!/bin/sh
# Leaves ha-report's own processes out of process lists: those of this collection, and of any that runs at the same time.
# Part of the node program; see node.sh.
#
# Formats: /proc/PID/stat of proc(5).

: "${work=}"

# Sets collectors: the shells of all collections on this node, whose IDs are in the names of their private directories.
note_collectors() {
    local collector
    collectors=" $$ "
    for collector in "${work%/*}"/ha-report.*.* /dev/shm/ha-report.*.* /run/ha-report.*.* /tmp/ha-report.*.* /var/tmp/ha-report.*.*; do
        collector=${collector##*/ha-report.} collector=${collector%%.*}
        case $collector in '' | *[!0-9]*) continue ;; esac
        case $collectors in *" $collector "*) continue ;; esac
        # A directory may have outlived its shell, and another process may have that ID now.
        case $(tr '\0' ' ' <"/proc/$collector/cmdline") in *'sh -s ') collectors="$collectors$collector " ;; esac
    done
} 2>/dev/null

# Succeeds if the command line $1 is that of a command of ha-report that collects, or of its alert agent.
is_own_command() {
    case "$1 " in
    *python*[/\ ]ha[-_]report\ collect\ * | *python*[/\ ]ha[-_]report\ status\ *) ;;
    *python*[/\ ]ha[-_]report\ audit\ * | *python*[/\ ]ha[-_]report\ watch\ gather\ *) ;;
    *'sh /var/lib/ha-report/alert '* | *'sudo -n /var/lib/ha-report/gather '*) ;;
    *) return 1 ;;
    esac
}

# Succeeds if the process $1 descends from one in collectors.  The status is 2 if it has ended.
is_of_collector() {
    local ancestor ancestor_line
    ancestor=$1
    while [ "$ancestor" != 0 ]; do
        case $collectors in *" $ancestor "*) return 0 ;; esac
        read -r ancestor_line <"/proc/$ancestor/stat" || return 2
        # PID (NAME) STATE PARENT ...; the name may contain parentheses.
        ancestor=${ancestor_line##*) ? } ancestor=${ancestor%% *}
    done
    return 1
} 2>/dev/null

# Does the rest of `without_own_rows`.  Only a process that ps has not listed is looked up in /proc.
# shellcheck disable=SC2016  # for awk
foreign_rows='
function is_foreign(pid,  command, line, field) {
    if (pid in foreign) return foreign[pid]
    command = "{ read -r line </proc/" pid "/stat && printf %s \"$line\"; } 2>/dev/null"
    command | getline line
    close(command)
    foreign[pid] = 0
    if (sub(/.*\) . /, "", line) && split(line, field, " ")) foreign[pid] = is_foreign(field[1])
    return foreign[pid]
}
BEGIN { foreign[0] = 1; for (n = split(collectors, ids, " "); n; n--) foreign[ids[n]] = 0 }
$1 == "$" && $2 == "top" { is_top = "yes" }
$1 !~ /^[0-9]+$/ { print; next }
!is_top && !($1 in foreign) {
    is_own = ($0 " ") ~ "python.*[/ ]ha[-_]report (collect|status|audit|watch gather) |(sh /var/lib/ha-report/alert|sudo -n /var/lib/ha-report/gather) "
    foreign[$1] = !is_own && (!($2 in foreign) || foreign[$2])
}
is_foreign($1)'

# Filters the outputs of `ps f -o pid,ppid,...`, in which a parent precedes its children, and then of `top -b`.
without_own_rows() (
    set -f
    collectors='' is_top=''
    while IFS= read -r row || [ -n "$row" ]; do
        # shellcheck disable=SC2086  # its columns
        set -- $row
        case ${1-} in
        '$') [ "${2-}" != top ] || is_top=yes ;;
        PID)
            [ -n "$collectors" ] || { set +f; note_collectors; set -f; }
            ! have awk || { printf '%s\n' "$row"; exec awk -v collectors="$collectors" -v is_top="$is_top" "$foreign_rows"; } ;;
        '' | *[!0-9]*) ;;
        *)
            case $collectors in *" $1 "* | *" ${2-} "*) collectors="$collectors$1 "; continue ;; esac
            if [ -n "$is_top" ]; then
                is_of_collector "$1"
                [ $? = 1 ] || continue
            elif is_own_command "$row"; then
                collectors="$collectors$1 "
                continue
            fi ;;
        esac
        printf '%s\n' "$row"
    done
)

# Filters the output of `systemctl status`.  It shows no parents, so a process that has ended since is left out, too.
without_own_processes() (
    collectors=''
    while IFS= read -r row || [ -n "$row" ]; do
        case $row in
        ' '*[\|\`]-*[0-9]\ *)
            pid=${row#*[\|\`]-} pid=${pid#"${pid%%[! ]*}"} pid=${pid%% *}
            case $pid in
            '' | *[!0-9]*) ;;
            *)
                [ -n "$collectors" ] || note_collectors
                ! is_own_command "$row" || collectors="$collectors$pid "
                is_of_collector "$pid"
                [ $? = 1 ] || continue ;;
            esac ;;
        esac
        printf '%s\n' "$row"
    done
)
