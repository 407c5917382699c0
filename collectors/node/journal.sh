#!/bin/sh
# Sends the journal of a cluster node from its newest entry backwards, while journalctl writes it: it can be gigabytes,
# and the private directory is in memory.  Part of the node program; see node.sh.
#
# `journalctl --since TIME -n N` prints the oldest N entries of the window in many versions, so -r is used, and the
# receiver puts the entries in order.  journalctl waits on descriptor 9 between `journal` and `older_journal`.
#
# Inputs: log_periods and cap; journal_sent, the periods that earlier sessions have sent; journal_entries, the command of
# the item journal.log, which prints the entries from journal_since to journal_until in the form journal_form, with the
# options that it gets.

: "${periods=}" "${log_periods=}" "${cap:=0}" "${work=}" "${box=}" "${stamp=}" "${rc=}" "${piece_bytes=}" "${at=}"
: "${journal_since=}" "${journal_until=}" "${journal_form=}" "${journal_sent=}"

journal_block=65536

# Prints the IDs of the boots with entries from $1 to $2, the newest first, if the clock has gone back at a boot since $1.
# shellcheck disable=SC2034  # for time_of
boots_out_of_order() (
    [ -e "$work/boots" ] || journal_boots within 10 >/dev/null
    zone=0 last=0 ids='' has_gone_back=''
    while read -r _ id times; do
        case $id in '' | *[!0-9a-f]*) continue ;; esac
        time_of "$times" || continue
        first=$at
        [ "$last" -lt "$1" ] || [ "$first" -ge "$last" ] || has_gone_back=yes
        time_of "${times#*:[0-6][0-9] }" || continue
        last=$at
        [ $(((first < $1 && last < $1) || (first > $2 && last > $2))) = 1 ] || ids="$id $ids"
    done <"$work/boots"
    [ -z "$has_gone_back" ] || echo "$ids"
) 2>/dev/null

# Runs the journalctl $2... backwards for the period $1.  It stops at the first entry that is too old, so if the clock has
# gone back, each boot is read by itself.
backwards() {
    local backwards_boots backwards_boot
    backwards_boots=$(boots_out_of_order "${1%:*}" "${1#*:}")
    shift
    [ -n "$backwards_boots" ] || { "$@" -r; return; }
    for backwards_boot in $backwards_boots; do "$@" -r -b "$backwards_boot" || return; done
}

# Runs journalctl with the options $@ for each period.  The newest entry comes first.
journal_in_periods() {
    local spans journal_span
    reverse_spans "$periods"
    for journal_span in $spans; do
        # shellcheck disable=SC2086  # a command, or nothing
        backwards "$journal_span" ${journal_timer-} journalctl -q --no-pager --since "@${journal_span%:*}" --until "@${journal_span#*:}.999999" "$@" || return
    done
}

# Writes the entries to the pipe; $1 is -r, and further options may follow.  If the clock was set back to before the period
# within a boot, journalctl stops there, so a gap is noted unless it has reached the entry that comes first when read forwards.
checked_entries() {
    local checked_end checked_rc checked_first
    checked_end=$({ journal_entries "$@"; echo $? >"$box/entries-rc"; } | tee "$box/pipe" | tail -c 262144 | tr -d '\000')
    read -r checked_rc <"$box/entries-rc" || return
    : >"$box/entries-rc"
    [ "$checked_rc" = 0 ] || return "$checked_rc"
    shift
    checked_first=$(journal_entries "$@" 2>/dev/null | head -n 1 | tr -d '\000')
    case $checked_end in *"$checked_first"*) ;; *) : >"$box/stopped-early" ;; esac
}

# Prints the entries of the period $1, the newest first.  systemd before 234 knows no microseconds in ISO 8601, and before
# 212 no @SECONDS.
reversed_entries() {
    local journal_since journal_until journal_choice journal_form journal_rc journal_error
    journal_since=@${1%:*} journal_until=@${1#*:}.999999
    for journal_choice in 'short-iso-precise @' 'short-iso @' 'short-iso date'; do
        journal_form=${journal_choice% *}
        if [ "${journal_choice#* }" = date ]; then
            journal_since=$(date -d "$journal_since" '+%F %T') journal_until=$(date -d "@$((${1#*:} + 1))" '+%F %T')
        fi
        backwards "$1" checked_entries 2>"$box/errors" && return
        journal_rc=$?
        read -r journal_error <"$box/errors"
        case $journal_error in 'Unknown output'* | 'Failed to parse timestamp'*) ;; *) break ;; esac
    done
    return "$journal_rc"
}

# Sends the newest entries: first a small piece, which even a slow node delivers quickly, then a full one.
# Sets journal_began, journal_left, journal_periods, journal_pid and rc.
journal() {
    local spans journal_span
    make_box journal
    stamp
    spans=$log_periods
    for journal_span in $journal_sent; do remove_span "${journal_span%:*}" "${journal_span#*:}"; done
    journal_began=$stamp journal_left=$cap journal_periods=${spans:+ $spans} journal_pid='' rc=0
    have journalctl || rc=127
    [ $rc != 0 ] || mkfifo "$box/pipe" || rc=1
    next_period && send_piece $((piece_bytes / 8)) && send_piece "$piece_bytes"
}

# Starts to read the newest period that remains.  If there is none, or rc is not 0, it ends the journal and fails.
# The exit status goes through a file, since a signal of `watch` would interrupt `wait`.  Sets journal_periods and journal_pid.
next_period() {
    exec 9<&-
    if [ "$rc" != 0 ] || [ -z "$journal_periods" ]; then end_journal; return 1; fi
    set -- "${journal_periods##* }"
    journal_periods=${journal_periods% *}
    echo "journal $1" >"$box/part/journal.log"
    : >"$box/rc"
    { reversed_entries "$1"; echo $? >"$box/rc"; } </dev/null >"$box/pipe" 4>&1 3<&- &
    journal_pid=$!
    exec 9<"$box/pipe"
}

# Sets box.
older_journal() {
    box=$work/journal
    while [ -n "$journal_pid" ]; do send_piece "$piece_bytes"; done
}

# Sends the next $1 bytes; fails if they were the last.  Sets journal_left and rc.
send_piece() {
    local journal_wanted journal_received
    journal_wanted=$(((($1 < journal_left ? $1 : journal_left) + journal_block - 1) / journal_block))
    bounded 60 journal.log read_piece >"$box/out/journal.log" 2>/dev/null
    journal_received=$(wc -c <"$box/out/journal.log")
    case $journal_received in '') rc=1 journal_received=0 ;; 0) ;; *) : >"$work/journal-has-entries" ;; esac
    journal_left=$((journal_left - journal_received))
    send_from_box part/journal.log rev/journal.log
    if [ "$rc" = 0 ] && [ "$journal_received" -lt $((journal_wanted * journal_block)) ]; then
        read -r rc <"$box/rc" || read -r rc <"$box/rc" || rc=1  # in bash, a signal can interrupt `read`
        [ "$rc" != 0 ] || [ $journal_left -gt 0 ] || [ -z "$journal_periods" ] || rc=truncated
    elif [ "$rc" = 0 ] && [ $journal_left -gt 0 ]; then
        return 0
    else
        [ "$rc" != 0 ] || rc=truncated
        kill_job "$journal_pid"
    fi
    next_period
}

read_piece() { dd bs=$journal_block count="$journal_wanted" iflag=fullblock <&9; }

# Sets journal_pid.
# shellcheck disable=SC2034  # for note_gap
end_journal() {
    local limited_name
    journal_pid='' limited_name=journal.log
    [ ! -s "$box/errors" ] || mv "$box/errors" "$box/err/journal.log"
    [ ! -e "$box/stopped-early" ] ||
        note_gap 'its oldest entries were not reached, as when the clock was set back; an earlier --from can reach them'
    stamp
    echo "journal.log $rc $journal_began $stamp" >"$box/status/journal"
    echo "$((cap - journal_left)) out/journal.log" >"$box/size/journal"
    send_from_box err size status
    rm -rf "$box"
}
