#!/bin/sh
# Finds the lines of the periods in a stretch of a log, with awk.  Part of the node program; see node.sh, and cut.sh for
# its use.  It knows the same forms of times as `time_of` in window.sh.

: "${block=}" "${scanned_blocks=}" "${unpacker=}" "${zone=}" "${year=}" "${changed=}"

# A range begins with a line of a period, and ends before one that is later than that period.  So it includes lines without
# a time, and those of a clock that was behind.  A clock may be ahead for `slack` bytes.
# Lines without a time were written at any time between the dated lines around them.  If a period begins in between, they
# are kept, with the line above them.  Once a time has begun a line, dates further in are taken for parts of messages.
# The input ends with a line break and a line that has the exit status of its reader.  The output is the ranges.
# shellcheck disable=SC2016  # for awk
scan_program='
function midnight(y, m, d) {
    if (m <= 2) y--
    return 86400 * (y * 365 + int(y / 4) - int(y / 100) + int(y / 400) + int((153 * ((m + 9) % 12) + 2) / 5) + d - 719469)
}
function clock(text) {
    second = substr(text, 7, 2) + 0
    return substr(text, 1, 2) * 3600 + substr(text, 4, 2) * 60 + second
}
function offset(text) {
    sub(/^[.,][0-9]+/, "", text)
    if (text !~ /^(Z|[-+][0-9][0-9]:?[0-9][0-9])/) return zone
    if (text ~ /^Z/) return 0
    sub(/:/, "", text)
    return (text ~ /^-/ ? -1 : 1) * (substr(text, 2, 2) * 3600 + substr(text, 4, 2) * 60)
}
# Sets at, second, is_leading, and minute_width: how much of the line is the same throughout its minute.
function is_dated(  month, time, day, end) {
    is_leading = 1
    if (/^[A-Z][a-z][a-z] [ 0-3][0-9] [0-2][0-9]:[0-5][0-9]:[0-6][0-9]/) {
        month = (index("JanFebMarAprMayJunJulAugSepOctNovDec", substr($0, 1, 3)) + 2) / 3
        if (month < 1) return 0
        time = clock(substr($0, 8, 8)) - zone
        at = midnight(year, month, substr($0, 5, 2)) + time
        if (at > changed + 86400) at = midnight(year - 1, month, substr($0, 5, 2)) + time
        minute_width = 13
    } else if (match($0, /^(node=[^ ]* )?type=[^ ]* msg=audit\([0-9]+\./)) {
        at = substr($0, RLENGTH - 10, 10) + 0
        second = at % 10
        minute_width = RLENGTH - 2
    } else if (match($0, "[12][0-9][0-9][0-9][-/][01][0-9][-/][0-3][0-9][T_ ] ?[ 0-2][0-9]:[0-5][0-9]:[0-6][0-9]")) {
        day = midnight(substr($0, RSTART, 4) + 0, substr($0, RSTART + 5, 2) + 0, substr($0, RSTART + 8, 2))
        end = RSTART + RLENGTH
        at = day + clock(substr($0, end - 8, 8)) - offset(substr($0, end, 20))
        minute_width = end - 3
        is_leading = RSTART <= 2
    } else return 0
    return 1
}
# The number of edges up to a time, which is odd within a period.
function place_of(time,  n) {
    for (n = 0; n < edges && edge[n + 1] <= time; n++) continue
    return n
}
function begin_range(where, place) {
    if (!count || (count < 32 && (place != period || where - ends[count] > slack))) starts[++count] = where
    period = place
    is_open = 1
}
# Adds a line to the undated lines that end at undated_end.  These begin at undated_from, with the line above them.
function note_undated(line) {
    if (here != undated_end) { undated_from = here - above; text_from = -1 }
    if (text_from < 0 && line != "") text_from = here
    undated_end = position
}
BEGIN {
    edges = split(periods, edge, "[ :]")
    for (n = 1; n <= edges; n++) edge[n] += (n % 2 == 0)
    head = undated_from = undated_end = position += 0
    text_from = -1
    minute = "none"
    width = 0
}
substr($0, 1, width) == minute { position += bytes = length($0) + 1; next }
{
    here = position
    above = bytes
    position += bytes = length($0) + 1
    last_line = $0
    if (NR == 1 && head) { head = undated_from = undated_end = position; next }
    if (!is_dated() || (has_leading && !is_leading)) { note_undated($0); next }
    if (is_leading) has_leading = 1
    place = place_of(at)
    if (here == undated_end && text_from >= 0) {
        if (!is_open && place > last_place) begin_range(undated_from, last_place + 1)
        else if (at < last_at) undated_end = position  # a time that is out of order does not end them
    }
    last_place = place
    last_at = at
    if (place % 2) {
        if (!is_open) begin_range(has_dates ? here : head, place)
        if (place > period) period = place
    } else if (is_open && place > period) {
        ends[count] = here
        is_open = 0
    }
    has_dates = 1
    if (place < edges) past_from = -1
    else if (past_from < 0) past_from = here
    else if (here - past_from > slack && is_compressed) { has_stopped = 1; exit }
    width = place_of(at - second) == place_of(at - second + 60) ? minute_width : 0
    minute = width ? substr($0, 1, width) : "none"
}
END {
    if (!has_stopped && last_line != "read 0") exit 1
    if (!has_dates) begin_range(head, 0)
    else if (!has_stopped && !is_open && last_place < edges && text_from < here) begin_range(undated_from, edges)
    if (is_open) ends[count] = here - 1
    if (is_compressed && count == 1 && !starts[1] && is_open) { printf "all"; exit }
    for (n = 1; n <= count; n++) if (starts[n] < ends[n]) printf "%s%.0f:%.0f", (n > 1 ? " " : ""), starts[n], ends[n]
}'

# Sets scanned: the ranges of the periods $1 in the blocks from $2 up to $3, or in all of a compressed file.
# Some awks end a line at a NUL, and all would hold a line of any length in memory.
# shellcheck disable=SC3045,SC2034  # dash, bash and busybox have -v; for cut.sh
scan() {
    scanned=$({
        if [ -n "$unpacker" ]; then unpacked; else opened dd bs="$block" skip="$2" count=$(($3 - $2)); fi
        printf '\nread %s\n' $?
    } | tr '\000' '\n' | {
        ulimit -v 262144
        exec awk -v periods="$1" -v position=$(($2 * block)) -v slack=$((scanned_blocks * block)) -v is_compressed="$unpacker" \
            -v zone="$zone" -v year="$year" -v changed="$changed" "$scan_program"
    })
}
