#!/bin/sh
# Prints what a service logged around the failures and changes of role in the window, before the last lines of its log.
# Part of the node program; see node.sh.  It uses rotated.sh, cut.sh and safe_reading.sh.

: "${from:=0}" "${to:=0}" "${at=}" "${log_files=}" "${unpacker=}"

searched_bytes=16777216  # of each file, from the end of its cut
earlier_bytes=262144  # that are kept of these

event_regex='Setting last-failure-\|Setting master-\|Result of promote\|Result of demote\|state is now lost'

# Prints the latest failures and changes of role.  Every node logs the attributes of all, and so the failures of its peers.
# shellcheck disable=SC2034  # for journal_in_periods
latest_cluster_messages() {
    local journal_timer
    journal_timer='within 3'
    recent_lines "$event_regex" 500 "$(detail_logs)"
    ! have journalctl || journal_in_periods -o short-iso -t pacemaker-attrd -t pacemaker-controld | matching "$event_regex" | head -n 500
} </dev/null 2>/dev/null

# Prints the latest 60 minutes that are near a failure or a change of role, as dates for `date -f`.
eventful_minutes() {
    local event_line minute_shift
    [ -n "${zone-}" ] || local_zone "$to"
    last_changed "$to"
    latest_cluster_messages | while IFS= read -r event_line; do
        case $event_line in *last-failure-* | *master-* | *'mote operation'* | *'now lost'*) ;; *) continue ;; esac
        time_of "$event_line" || continue
        # The line is of a period, so another time means that it is in another zone.  Then the service's log may be, too.
        for minute_shift in -2 -1 0 1; do echo "@$(((at / 60 + minute_shift) * 60))"; done
    done | sort -u | tail -n 60
}

# Prints a regex for these minutes, in local time and in UTC: the day, then in redis the month and year, then the time.
eventful_regex() { remembered build_eventful_regex; }

build_eventful_regex() {
    local minutes minute_form minutes_regex
    minutes=$(eventful_minutes)
    [ -n "$minutes" ] || return 0
    minute_form='+[-/ ]0*%-d[ T_][ 0]*%-H:%M:\| %d %b %Y %H:%M:\|'
    minutes_regex=$({ dates "$minutes" "$minute_form"; dates "$minutes" -u "$minute_form"; } | sort -u | tr -d '\n')
    printf '%s\n' "${minutes_regex%??}"
}

# Runs `date $2...` for each of the times $1, which has one per line.  The date of busybox has no -f.
dates() {
    local dates_times dates_time
    dates_times=$1
    shift
    echo "$dates_times" | LC_ALL=C date -f - "$@" && return
    for dates_time in $dates_times; do LC_ALL=C date -d "$dates_time" "$@"; done
} 2>/dev/null

# Succeeds if the log $1, an absolute path, may have rotated files.
is_rotated() { any_there "$1".[0-9]* "$1"-[0-9]* || { note_old_folders; [ -n "${old_folders-}" ]; }; }

# Prints the newest four rotated files of the log $1 that have lines of the periods, the oldest first.
rotated_files() {
    local rotated_verdict rotated_file
    choose_files "$(log_facts "$1")"
    printf %s "$log_files" | while read -r rotated_verdict _ _ _ _ rotated_file; do
        [ "$rotated_verdict" = out ] || [ "$rotated_file" = "$1" ] || printf '%s\n' "$rotated_file"
    done | head -n 4 | tac
} 2>/dev/null

# Sets ranges: where to search for eventful minutes in the file that `reach` resolved, which belongs to the log $1.  Its
# last $2 lines, up to $3 bytes, are left out.  The search knows more forms of times than the cut, so a file is cut only
# if it is long, and begins with a known form.  Also sets periods, so it needs a subshell.
cut_for_minutes() {
    local spans minutes_facts minutes_size minutes_end minutes_range
    ranges=''
    minutes_facts=$(stat -L -c '%s %Y' -- "${reached:?}") && [ "${minutes_facts#* }" -ge "$from" ] || return 0
    minutes_size=${minutes_facts% *} ranges=0:$minutes_size
    ! note_unpacker "$reached" || ranges=all
    last_changed "${minutes_facts#* }"
    if [ "$minutes_size" -gt $((${#unpacker} ? searched_bytes / 256 : searched_bytes)) ] && time_of "$(bytes_of 0 40)"; then
        move_spans "$periods" -180 120
        periods=$spans
        cut_file "$minutes_size" "${minutes_facts#* }" "$1"
    fi
    [ "$ranges" != all ] || return 0
    if [ "$2" != 0 ] && [ -z "$unpacker" ]; then
        minutes_end=$(opened tail -n "$2" | wc -c)
        minutes_end=$((minutes_size - (minutes_end < $3 ? minutes_end : $3))) spans=''
        for minutes_range in $ranges; do
            [ "${minutes_range%:*}" -ge $minutes_end ] ||
                add_span "${minutes_range%:*}" $((${minutes_range#*:} < minutes_end ? ${minutes_range#*:} : minutes_end))
        done
        ranges=$spans
    fi
    limit_ranges $searched_bytes "$minutes_size" || true
}

# Prints the lines that match the regex $2 in the rotated files of the log $1, and in the log before its end.
earlier_lines() {
    local rotated_log
    [ -n "$2" ] || return 0
    ! is_rotated "$1" || rotated_files "$1" | while IFS= read -r rotated_log; do
        lines_of_minutes "$rotated_log" "$2" 0 "$1"
    done
    lines_of_minutes "$1" "$2" 200 "$1"
}

# Prints the name of the file $1 of the log $4, and its lines that match $2 before its last $3; nothing if there is none.
lines_of_minutes() (
    [ -f "$1" ] && reach "$1" && cut_for_minutes "$4" "$3" $searched_bytes && [ -n "$ranges" ] || exit 0
    {
        echo  # the first line is dropped below, as the limit may have cut it
        print_ranges | matching "$2"
    } | tail -c $earlier_bytes | tail -n +2 | {
        IFS= read -r first_line || exit 0
        printf '==> %s\n%s\n' "$1" "$first_line"
        cat
    }
) 2>/dev/null
