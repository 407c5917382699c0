#!/bin/sh
# Runs on a cluster node: collects the items of collected_items.py, and streams them to standard output.
#
# program.py puts the settings and the other .sh files before this file and a function for each item
# after it; ssh feeds the result to `/bin/sh -s`.  It needs a POSIX sh, tar and coreutils; other
# programs (zstd, ionice, those that the items call) are used where they are installed.  It writes
# only into one private folder, in memory where there is a tmpfs, and always removes it.
#
# The stream: one line "ha-report-stream 1 COMPRESSOR TIME NODE UID", then tar, compressed in frames, a
# frame a phase: out/NAME (an item's output), err/NAME (its standard error) and status/PHASE, a line
# an item: "NAME EXIT_STATUS BEGIN END", in seconds since the node was booted.
# A file that is sent while it is made comes in parts: part/NAME, and out/NAME as the last.  err/left-out has a
# line "PATH<tab>WHY" for each file that rights.sh did not read.
#
# Formats: POSIX.1-2017 XCU 2 (shell), pax ustar.

: "${from:=0}" "${to:=0}" "${asked:=0}" "${cap:=0}" "${ha_logs=}" "${extra_logs=}" "${nodes=}" "${lanes:=4}" "${stamp=}"

LC_ALL=C PATH=$PATH:/usr/sbin:/sbin:/usr/local/sbin
export LC_ALL PATH
umask 077

# ---- items

# Makes this shell the lane $1, which runs one item after the other: `limited` waits in it, `watch` wakes it.
begin_lane() {
    lane=$1
    read -r lane_pid lane_rest </proc/self/stat
    : "$lane_rest"
    trap : USR1
}

# Runs the function $3 for at most $2 seconds; its output becomes the file $1.  Sets rc.
# A process that hangs in the kernel cannot be killed, so `limited` does not wait for it to end.
limited() {
    "$3" </dev/null >"$box/out/$1" 2>"$box/err/$1" 3<&- &
    limited_pid=$! rc=
    stamp
    limited_until=$((${stamp%.*} + $2))
    echo "$limited_until $lane_pid" >"$work/turn.$lane_pid"
    while [ -z "$rc" ]; do
        wait $limited_pid
        rc=$?
        kill -0 $limited_pid || break
        # Woken: for this item, or a moment too late for the one before.
        stamp
        if [ "${stamp%.*}" -lt $limited_until ]; then rc=; else rc=timed-out; fi
    done
    : >"$work/turn.$lane_pid"
    [ "$rc" != timed-out ] || kill_family $limited_pid
} 2>/dev/null

# Wakes each lane whose item has reached its limit.  One process does it for all items.
watch() {
    trap '' TERM HUP INT
    while sleep 1; do
        stamp
        for watch_turn in "$work"/turn.*; do
            { read -r watch_until watch_lane <"$watch_turn"; } || continue
            [ "${stamp%.*}" -lt "$watch_until" ] || kill -USR1 "$watch_lane"
        done
    done
} 2>/dev/null

# Runs an item of a phase, given as file, limit in seconds, function, and the programs or paths of which it needs one.
# Each of the $lanes lanes takes every $lanes-th item.
item() {
    turn=$((turn + 1))
    [ $((turn % lanes)) = "$lane" ] || return 0
    item_file=$1 item_limit=$2 item_function=$3
    shift 3
    if [ $# != 0 ] && ! any_there "$@"; then
        echo "$item_file 127 $began $began" >>"$box/status.$lane"
        return 0
    fi
    # After one item has hung, the next ones get 3 s: when a daemon is stuck, all its tools hang.
    [ "$rc" != timed-out ] || [ "$item_limit" -le 3 ] || item_limit=3
    limited "$item_file" "$item_limit" "$item_function"
    stamp
    echo "$item_file $rc $began $stamp" >>"$box/status.$lane"
    began=$stamp
}

# Succeeds if one of the files and programs exists.
any_there() {
    for there; do
        case $there in
        /*) [ -e "$there" ] && return 0 ;;
        *) have "$there" && return 0 ;;
        esac
    done
    return 1
}

# Makes the folder $box, which holds files until they are sent.
make_box() {
    box=$work/$1
    mkdir "$box" "$box/out" "$box/err" "$box/status"
}

# Runs the items of the phase $1, which the function items_$1 lists.
take() {
    make_box "$1"
    lane=0 lane_pids=
    while [ $lane -lt "$lanes" ]; do
        ( begin_lane $lane; turn=0; stamp; began=$stamp; "items_$1" ) &
        lane_pids="$lane_pids $!" lane=$((lane + 1))
    done
    # shellcheck disable=SC2086  # a list of numbers
    wait $lane_pids
    cat "$box"/status.* >"$box/status/$1"
}

# Sends the files of the phase $1, and keeps those that later items read.
send_phase() {
    (cd "$work/$1" && tar -cf - out err status) | compress
    for kept in cib.xml agents.txt service_logs.txt; do
        [ ! -s "$work/$1/out/$kept" ] || mv "$work/$1/out/$kept" "$work/"
    done
    rm -rf "${work:?}/$1"
}

phase() {
    take "$1"
    send_phase "$1"
}

# Begins a phase in the background; `late` waits for its end and sends it.
early() {
    take "$1" &
    early_pid=$!
}

late() {
    wait "$early_pid"
    send_phase "$1"
}

# Prints the files; exit status 127 means that none of them exists, as it does for a command.
copy() {
    copied=127
    for copy_path; do
        if [ -f "$copy_path" ]; then read_file "$copy_path" cat && copied=0 || copied=1; fi
    done
    return $copied
}

# Prints the files, each below its name.
copy_all() {
    copied=127
    for copy_path; do
        if [ -f "$copy_path" ]; then show_file "$copy_path" cat && copied=0 || copied=1; fi
    done
    return $copied
}

# Prints the name of the file $1, and what the program $2... makes of it.
show_file() {
    (
        reach "$1" && opened true || exit
        printf '==> %s\n' "$1"
        shift
        opened "$@"
        shown=$?
        echo
        exit $shown
    )
}

# Passes standard input on, unless it is empty, below a line that names its format $1 (parsers/system/formats.py).
titled() {
    IFS= read -r titled_line || return 0
    printf '# ha-report: %s\n%s\n' "$1" "$titled_line"
    cat
}

have() { command -v "$1" >/dev/null 2>&1; }

# Runs those of the commands that are installed, each below its own name.
run_installed() {
    installed_rc=127
    for installed_command; do
        have "${installed_command%% *}" || continue
        printf '%s\n' "\$ $installed_command"
        eval "$installed_command" 2>&1
        installed_last=$?
        echo
        [ $installed_rc = 0 ] || installed_rc=$installed_last
    done
    return $installed_rc
}

# Succeeds if one of the programs is running; the kernel keeps 15 characters of a name.
runs() {
    for runs_comm in /proc/[0-9]*/comm; do
        { read -r runs_name <"$runs_comm"; } 2>/dev/null || continue
        case " $* " in *" $runs_name "*) return 0 ;; esac
    done
    return 1
}

# Reads the name of the DC from the output of crm_mon in the file $1.
dc_of() {
    while read -r dc_line; do
        case $dc_line in
        *"Current DC: NONE"*) ;;
        *"Current DC: "*) dc_line=${dc_line#*Current DC: }; echo "${dc_line%% *}" >"$work/dc"; break ;;
        esac
    done <"$1"
}

# Prints the name of the DC.  It comes from crm_mon, as crmadmin waits half a minute for a DC that has just died.
dc() {
    if [ ! -s "$work/dc" ]; then
        crm_mon -1 >"$box/dc.$lane" 2>/dev/null
        dc_of "$box/dc.$lane"
    fi
    { read -r dc_line && echo "$dc_line"; } <"$work/dc"
} 2>/dev/null

# Ends the item unless this node is the DC, for output that is the same on all nodes.  If the DC is not collected from,
# every node runs the item.
on_dc() {
    case $nodes in *' '*) ;; *) return 0 ;; esac
    on_dc_name=$(dc)
    [ "$on_dc_name" != "$this_node" ] || return 0
    case " $nodes " in *" $on_dc_name "*) ;; *) return 0 ;; esac
    echo "it is in the folder of the DC, $on_dc_name" >&2
    exit 127
}

# ---- the whole

# Makes the private folder, in memory if there is a place with 4 MB to spare.
make_work() {
    for place in ${TMPDIR:+"$TMPDIR"} /dev/shm /run /tmp /var/tmp "$HOME"; do
        work=$(mktemp -d "$place/ha-report.XXXXXXXXXX" 2>/dev/null) || continue
        dd if=/dev/zero of="$work/probe" bs=65536 count=64 2>/dev/null && { rm -f "$work/probe"; return 0; }
        rm -rf "$work"
    done
    echo 'no room for a temporary folder of 4 MB in /dev/shm, /run, /tmp or /var/tmp' >&2
    return 1
}

choose_compressor() {
    for compressor in zstd xz gzip none; do
        have $compressor && return
    done
}

compress() {
    case $compressor in
    zstd) zstd -q -c ;; xz) xz -1 -c ;; gzip) gzip -c ;; *) cat ;;
    esac
}

main() {
    exec 3<&0 </dev/null
    ionice -c 2 -n 7 -p $$ >/dev/null 2>&1
    renice 5 $$ >/dev/null 2>&1
    make_work || exit 73
    # Programs put files into these: pcs (compiled modules), crm_simulate (a copy of the CIB), top and others.
    home=$HOME HOME=$work TMPDIR=$work CIB_shadow_dir=$work PYTHONDONTWRITEBYTECODE=1
    export TMPDIR CIB_shadow_dir PYTHONDONTWRITEBYTECODE
    unset XDG_CONFIG_HOME XDG_CACHE_HOME XDG_DATA_HOME DEBUGINFOD_URLS
    trap 'finish 143' HUP INT TERM PIPE
    guard >/dev/null 2>&1 &
    watch >/dev/null 2>&1 3<&- &
    choose_compressor
    choose_switcher
    now=$(date +%s) this_node=$(uname -n) rc=0
    # The window is given by the clock of the machine that collects.  If this node's clock differs by more than a minute,
    # the window is shifted.
    skew=$((now - asked))
    if [ $skew -gt 60 ] || [ $skew -lt -60 ]; then from=$((from + skew)) to=$((to + skew)); fi
    local_zone "$to"
    : "$home"
    printf 'ha-report-stream 1 %s %s %s %s\n' "$compressor" "$(date +%s.%N)" "$this_node" "$(id -u)"
    phases
    send_left_out
    finish 0
}
