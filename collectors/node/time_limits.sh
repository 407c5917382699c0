#!/bin/sh
# Time limits that kill hung commands but wait for slow ones.  Part of the node program; see node.sh.  It uses
# processes.sh.
#
# Input: item_timeout; the limits assume 10, and scale with it.  A command may exceed its limit while it uses the CPU or
# reads from disk, or while the node is slow to start processes, up to 11 times the limit.  One that reports its
# progress gets all of that.

: "${work=}" "${box=}" "${stamp=}" "${item_timeout:=10}" "${turn_file=}" "${effort=}" "${running=}" "${lane=}"

slowest_pace=6
extensions=5  # extra multiples of its limit that a busy command gets

# Makes this shell the worker ("lane") $1, which runs commands in sequence: `bounded` waits in it, and `watch` wakes it.
# Sets lane, turn_file and lane_pid.
begin_lane() {
    lane=$1 turn_file=$work/turn.$1
    read -r lane_pid _ </proc/self/stat
}

# Runs the command $3... with a limit of $1 seconds; $2 is its name for the user.  Sets rc.
# Also sets bounded_waiter, bounded_began, bounded_limit, bounded_name and bounded_effort.
bounded() {
    read -r bounded_waiter _ </proc/self/stat
    stamp
    bounded_began=${stamp%.*} bounded_limit=$((($1 * item_timeout + 9) / 10)) bounded_name=$2 bounded_effort=0
    shift 2
    trap 'woken=yes' USR1
    wake_later
    "$@" </dev/null 3<&- &
    wait_or_end $!
}

# Asks `watch` to wake this shell after half of its limit.  Sets bounded_due.
wake_later() {
    stamp
    bounded_due=$((${stamp%.*} + (bounded_limit + 1) / 2))
    echo "$bounded_due $bounded_waiter $bounded_name" >"$turn_file"
}

# Waits for process $1, unless it hangs.  One that hangs in the kernel cannot be killed, so its end is not waited for.
# Sets woken and rc.
wait_or_end() {
    local wait_gone
    wait_gone=0
    # An earlier signal can interrupt the `wait` of bash, without running the trap again.
    while woken=''; wait "$1"; rc=$?; [ $rc -gt 128 ] && { [ -n "$woken" ] || kill -0 "$1"; }; do
        stamp
        # The next `wait` has the status of a process that is gone, unless bash has missed its end.
        if ! kill -0 "$1"; then
            [ $((wait_gone += 1)) -lt 2 ] || break
            continue
        fi
        # The wake-up may have been meant for the previous command.
        [ "${stamp%.*}" -ge "$bounded_due" ] || continue
        if hangs "$1"; then rc=timed-out; break; fi
        wake_later
    done
    : >"$turn_file"
    [ "$rc" != timed-out ] || kill_job "$1"
} 2>/dev/null

# Succeeds if process $1 has exceeded its limit, including any extension.  Sets bounded_effort and pace.
hangs() {
    local hangs_for hangs_effort
    hangs_for=$((${stamp%.*} - bounded_began)) hangs_effort=$bounded_effort
    effort_of "$1"
    bounded_effort=$effort
    [ $hangs_for -ge "$bounded_limit" ] || return 1
    if has_progressed; then [ $hangs_for -ge $((bounded_limit * (slowest_pace + extensions))) ]; return; fi
    measure_pace
    # A loop that polls uses the processor, too, but less than 4 % of the time.
    if [ -n "$running" ] || [ $((effort - hangs_effort)) -gt $((bounded_limit * 2)) ]; then pace=$((pace + extensions)); fi
    [ $hangs_for -ge $((bounded_limit * pace)) ]
}

# Notes that the current item has finished a part of its work.
note_progress() {
    [ -n "$turn_file" ] || return 0
    stamp
    echo "${stamp%.*}" 1<>"$box/progress.$limited_name"  # not truncated, as it may be read just now
}

# Succeeds if the current item last noted progress less than its limit ago.
has_progressed() {
    local progress_at
    read -r progress_at <"$box/progress.${limited_name-}" && [ $((${stamp%.*} - progress_at)) -lt "$bounded_limit" ]
} 2>/dev/null

# Sets pace: 1 on a node that starts a process within 10 ms, and 1 more for each further 10 ms.
measure_pace() {
    stamp
    pace=$((${stamp%.*} * 100 + 1${stamp#*.}))
    for _ in 1 2 3 4 5; do cat </dev/null; done
    stamp
    pace=$((1 + (${stamp%.*} * 100 + 1${stamp#*.} - pace) / 5))
    [ $pace -le $slowest_pace ] || pace=$slowest_pace
}

# Runs the function $3 with a limit of $2 seconds; its output becomes the file $1.  Sets rc.
# Also sets limited_name and limited_seconds.
limited() {
    limited_name=$1 limited_seconds=$2
    bounded "$2" "$1" "$3" >"$box/out/$1" 2>>"$box/err/$1" 9<&-
    [ "$rc" = timed-out ] || note_crash "$rc" 'its shell or a command'
    case $rc in 0 | timed-out) ;; *) has_room || rc=no-room ;; esac
    [ ! -e "$box/stopped.$1" ] || rc=timed-out
}

# Runs one command of an item with a limit of its own: if it hangs, the item continues, and is timed out in the end.
# The exit status is then 124.  The command has no standard input, and no two steps of an item run at the same time.
# step_name, if it is set, names the command for the user.  Sets bounded_waiter, bounded_name and bounded_limit.
step() {
    local step_rc
    [ -n "$turn_file" ] || { "$@" </dev/null; return; }
    bounded "$limited_seconds" "$limited_name (${step_name:-$1})" "$@"
    step_rc=$rc
    if [ "$rc" = timed-out ]; then
        note_timeout "${step_name:-$1} was stopped after $((${stamp%.*} - bounded_began)) s"
        step_rc=124
    fi
    bounded_waiter=$lane_pid bounded_name=$limited_name bounded_limit=$((bounded_limit * 2))
    wake_later
    note_crash $step_rc "${step_name:-$1}"
}

# Runs the program $2... for at most $1 seconds, which is no fault of the item.
within() {
    if have timeout; then timeout "$@"; else with_own_timer "$@"; fi
}

# Stands in for timeout, which coreutils has only since 7.0.
with_own_timer() (
    seconds=$1
    shift
    "$@" &
    program=$!
    { sleep "$seconds"; kill $program; } >/dev/null 2>&1 &
    wait $program 2>/dev/null
    set -- $?
    kill_job $!
    [ "$1" != 143 ] || exit 124
    exit "$1"
)

# Marks the current item as timed out, for the reason $1.
note_timeout() {
    [ -n "$turn_file" ] || return 0
    echo "$1" >>"$box/err/$limited_name"
    : >"$box/stopped.$limited_name"
}

# Wakes each lane that is due, and every other second reports the running commands on descriptor 5.
watch() {
    local watch_pid watch_round watch_effort watch_names
    trap '' TERM HUP INT PIPE
    read -r watch_pid _ </proc/self/stat
    watch_round=0 watch_effort=0
    while sleep 1 && [ -d "$work" ]; do  # it may outlive a main shell that has crashed
        wake_lanes
        [ $(((watch_round += 1) % 2)) = 0 ] || continue
        [ ! -s "$work/taking" ] || kill -USR1 $$
        [ -n "$watch_names" ] || name_other_work
        [ -z "$watch_names" ] || echo "ha-report-waits: $watch_names" >&5
    done
} 2>/dev/null

# Sets watch_names: what runs in the lanes.  A lane that cannot be woken is no reason to wait.
wake_lanes() {
    local watch_turn watch_due watch_lane watch_name
    stamp
    watch_names=''
    for watch_turn in "$work"/turn.*; do
        { read -r watch_due watch_lane watch_name <"$watch_turn"; } || continue
        [ "${stamp%.*}" -lt "$watch_due" ] || kill -USR1 "$watch_lane" || continue
        [ "${stamp%.*}" -gt $((watch_due + 60)) ] || watch_names="${watch_names:+$watch_names, }$watch_name"
    done
}

# Sets watch_names if work without a time limit, such as sending a log, is making progress.  Also sets watch_effort.
name_other_work() {
    effort_of $$ "$watch_pid"
    [ -z "$running" ] && [ "$effort" = "$watch_effort" ] || watch_names='its files'
    watch_effort=$effort
}
