#!/bin/sh
# The periods that are read.  Part of the node program; see node.sh.
#
# Inputs: periods, and log_periods for journal.log and the phase `logs`.  Each is a sorted list of disjoint spans
# "FIRST:LAST", in seconds since 1970; from and to enclose them all.  clock_shift is that of an earlier session, if any.

: "${from:=0}" "${to:=0}" "${periods:=$from:$to}" "${log_periods:=$periods}" "${clock_shift=}" "${login_s:=0}"

# Adds the span $1:$2 to a sorted list, and joins those that overlap.  Sets spans.
add_span() {
    local span spans_before spans_after
    spans_before='' spans_after=''
    for span in $spans; do
        if [ "${span#*:}" -lt "$1" ]; then spans_before="$spans_before$span "
        elif [ "${span%:*}" -gt "$2" ]; then spans_after="$spans_after $span"
        else set -- $((${span%:*} < $1 ? ${span%:*} : $1)) $((${span#*:} > $2 ? ${span#*:} : $2))
        fi
    done
    spans=$spans_before$1:$2$spans_after
}

# Takes the seconds from $1 to $2 out of a list.  Sets spans.
remove_span() {
    local span spans_left
    spans_left=''
    for span in $spans; do
        [ "${span%:*}" -ge "$1" ] || spans_left="$spans_left ${span%:*}:$((${span#*:} < $1 ? ${span#*:} : $1 - 1))"
        [ "${span#*:}" -le "$2" ] || spans_left="$spans_left $((${span%:*} > $2 ? ${span%:*} : $2 + 1)):${span#*:}"
    done
    spans=${spans_left# }
}

# Sets spans: those of the list $1, with $2 added to each beginning and $3 to each end.
move_spans() {
    local span
    spans=''
    for span in $1; do add_span $((${span%:*} + $2)) $((${span#*:} + $3)); done
}

# Sets spans: those of the list $1, the last first.
reverse_spans() {
    local span
    spans=''
    for span in $1; do spans=$span${spans:+ }$spans; done
}

# Succeeds if the time $1, or any from $1 to $2, is in a period.
in_periods() {
    local span
    for span in $periods; do
        [ "${2:-$1}" -lt "${span%:*}" ] || [ "$1" -gt "${span#*:}" ] || return 0
    done
    return 1
}

# The periods are given by the clock of the machine that collects, and are shifted if this node's is $1 seconds ahead, by
# more than a minute either way.  A slow login looks like a clock that is ahead, and must not cost the start of a period.
# Sets clock_shift, from, to, periods and log_periods.
shift_periods() {
    local spans
    if [ -n "$clock_shift" ]; then :
    elif [ "$1" -gt 60 ]; then clock_shift=$(($1 > login_s ? $1 - login_s : 0)):$1
    elif [ "$1" -lt -60 ]; then clock_shift=$1:$1
    else clock_shift=0:0
    fi
    set -- "${clock_shift%:*}" "${clock_shift#*:}"
    from=$((from + $1)) to=$((to + $2))
    move_spans "$periods" "$@"
    periods=$spans
    move_spans "$log_periods" "$@"
    log_periods=$spans
}

# Moves the end of the window to the time $1, and with it the periods that end there.  Sets to, periods and log_periods.
extend_periods() {
    [ "${periods##*:}" != "$to" ] || periods=${periods%:*}:$1
    [ "${log_periods##*:}" != "$to" ] || log_periods=${log_periods%:*}:$1
    to=$1
}
