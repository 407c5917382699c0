#!/bin/sh
# Cuts one file of a log to the periods.  Part of the node program; see node.sh.  It uses window.sh, periods.sh, scan.sh
# and safe_reading.sh.
#
# A cut is a sorted list of ranges "START:END" of bytes, without END, in the text of the file that `reach` resolved.  It is
# "all" for a compressed file of which nothing is left out, since its length is unknown.  A large plain file is searched by
# seeking, so 5 GB cost a few dozen small reads; a compressed one is unpacked up to the end of the last period.
#
# Times in a log can be wrong.  Where they disagree with each other or with the file's mtime, more is kept.  A file with no
# time in its last 256 kB is not cut, nor is one whose last lines have times only in messages or in a few banners.
# Undated lines are kept if a period begins between the dated lines around them.

: "${periods=}" "${memory=}" "${reached=}" "${at=}" "${changed=}" "${has_zone=}" "${zone_change:=0}" "${reads_vendor_times=}"
: "${newline=}"

block=4096
scanned_blocks=256  # awk reads so many in the time of a few probes
never=99999999999

# Succeeds if the file $1 is compressed.  Sets unpacker: the program that unpacks it, or nothing.
note_unpacker() {
    case $1 in
    *.gz) unpacker=gzip ;; *.bz2) unpacker=bzip2 ;; *.xz) unpacker=xz ;; *.zst) unpacker=zstd ;;
    *) unpacker=''; return 1 ;;
    esac
}

# Prints the text of the compressed file.  A bomb gets a minute of processor time.
# shellcheck disable=SC3045  # dash, bash and busybox have -t
unpacked() (
    ulimit -t 60
    if is_own_file; then end_with_opened "$unpacker" -dc; else opened cat | "$unpacker" -dc; fi
)

# Prints $2 bytes from byte $1 on of the file, or of its text if unpacker is set.
bytes_of() {
    if [ -n "${unpacker-}" ]; then unpacked | tail -c +$(($1 + 1)) | head -c "$2"
    elif [ "$1" = 0 ]; then opened head -c "$2"
    else opened tail -c +$(($1 + 1)) | head -c "$2"
    fi
}

# Prints $2 blocks of the text from number $1 on, as the last command of a subshell.
end_with_blocks() {
    if [ -n "$unpacker" ]; then bytes_of $(($1 * block)) $(($2 * block)); else end_with_opened dd bs=$block skip="$1" count="$2"; fi
}

# Sets at: the time of the first dated line of the text $1, after its first $2 lines.  Sets dated_line to that line.
first_time_in() {
    local IFS first_options first_skipped
    first_options=$- first_skipped=$2 IFS='
'
    set -f
    # shellcheck disable=SC2086  # its lines
    set -- $1
    case $first_options in *f*) ;; *) set +f ;; esac
    IFS=" 	$IFS"
    for dated_line; do
        [ $((first_skipped -= 1)) -ge 0 ] || ! time_of "$dated_line" || return 0
    done
    return 1
}

# Sets at: the time of the first dated line that begins in the blocks from number $1 on.  Also sets probes, which
# remembers the answers.
time_at() {
    local time_count
    case $probes in *" $1="*) at=${probes#*" $1="} at=${at%% *}; [ -n "$at" ]; return ;; esac
    for time_count in 1 64; do
        ! first_time_in "$(end_with_blocks "$1" $time_count)" $(($1 > 0)) || break
        at=''
    done
    probes="$probes $1=$at"
    [ -n "$at" ]
} 2>/dev/null

# Sets low and high: blocks between which the time $1 is reached, at most $3 apart if the times are in order.  $2 says
# whether a period "begins" or "ends" then, so that doubtful lines are kept.
bisect() {
    local bisect_next bisect_blocks
    bisect_blocks=$(((text_size + block - 1) / block))
    low=0 high=$bisect_blocks bisect_next=$((bisect_blocks - $3))  # most periods are recent
    while [ $((high - low)) -gt "$3" ]; do
        if time_at "$bisect_next"; then
            if [ "$at" -lt "$1" ]; then low=$bisect_next; else high=$bisect_next; fi
        elif [ "$2" = begins ]; then high=$bisect_next
        else low=$bisect_next
        fi
        if [ $((high - low)) -gt "$3" ]; then :
        elif [ "$2" = begins ] && is_out_of_order "$low" -1 "$3"; then
            [ "$at" -ge "$1" ] || { low=$bisect_next; return; }
            low=0 high=$bisect_next
        elif [ "$2" = ends ] && is_out_of_order "$high" 1 "$3"; then
            [ "$at" -lt "$1" ] || { high=$bisect_next; return; }
            low=$bisect_next high=$bisect_blocks
        fi
        bisect_next=$(((low + high) / 2))
    done
}

# Succeeds if the time of block $1 contradicts that of a block in the direction $2, at least $3 away.  After a boot, the
# clock may be wrong for a while.  Sets bisect_next and at to that block and its time.
is_out_of_order() {
    local order_at order_distance
    [ "$1" -lt "$bisect_blocks" ] && time_at "$1" || return
    order_at=$at
    for order_distance in 4 16 64 256 1024; do
        bisect_next=$(($1 + $2 * order_distance))
        [ $((order_distance >= $3 && bisect_next >= 0 && bisect_next < bisect_blocks)) = 1 ] || continue
        time_at "$bisect_next" && [ $(((order_at - at) * $2)) -gt 60 ] && return
    done
    return 1
}

# Sets found: the offset of the first line written at or after $1, without awk.  $2 is as for `bisect`.
seek() {
    local low high
    found=$text_size
    [ "$1" -lt $never ] || return 0
    bisect "$1" "$2" 1
    [ "$2" = begins ] || low=$((high - 1))
    # `read` would not count the NULs that a crash leaves.
    found=$(end_with_blocks "$low" 256 | tr '\000' '\n' | older_than "$1" $((low > 0)) "$2")
    found=$((low * block + found < text_size ? low * block + found : text_size))
}

# Prints the number of bytes of standard input before the first line that was written at $1 or later.  The first $2
# lines are not dated, as they may be incomplete.  If $3 is "begins", undated lines before it count as later, as in scan.sh,
# except in the traces of vendors, which date each entry on a line above it.
older_than() {
    local older older_line older_above older_undated older_at older_leads
    older=0 older_above=0 older_undated='' older_at=0 older_leads=''
    while IFS= read -r older_line || [ -n "$older_line" ]; do
        if [ $older -lt "$2" ] || [ -z "$older_line" ]; then :
        elif time_of "$older_line" && { [ -z "$older_leads" ] || leads_with_time "$older_line"; }; then
            [ -n "$older_leads$reads_vendor_times" ] || ! leads_with_time "$older_line" || older_leads=yes
            [ "$at" -lt "$1" ] || break
            [ "$at" -lt "$older_at" ] && [ -n "$older_undated" ] || older_above=$older older_undated=''
            older_at=$at
        elif [ "$3" = begins ] && [ -z "$reads_vendor_times" ]; then older_undated=$older_above
        fi
        older=$((older + ${#older_line} + 1))
    done
    echo "${older_undated:-$older}"
}

# Succeeds if the line $1, which has a time, begins with it or with a bracket and then the time.
leads_with_time() {
    case $1 in
    [A-Z][a-z][a-z]\ [\ 0-3][0-9]\ * | [12][0-9][0-9][0-9][/-]* | ?[12][0-9][0-9][0-9][/-]* | 'type='* | 'node='*) ;;
    *) return 1 ;;
    esac
}

# Adds the range of the period $1:$2 to spans, without awk.
seek_period() {
    local found seek_start
    found=0
    [ "$first_at" -ge "$1" ] || seek "$1" begins
    seek_start=$found
    seek $(($2 + 1)) ends
    [ "$found" -le "$seek_start" ] || add_span "$seek_start" "$found"
}

# Adds the ranges of the period $1:$2 in a large plain file to spans.  Only the blocks around its ends are read.
scan_period() {
    local low high scan_first scan_last scan_start scanned scan_range
    bisect "$1" begins $scanned_blocks
    scan_first=$((low > scanned_blocks ? low - scanned_blocks : 0)) scan_last=$((high + scanned_blocks))
    if [ "$2" -lt $never ]; then bisect $(($2 + 1)) ends $scanned_blocks; else low=$((text_size / block)) high=$low; fi
    if [ $((low - scan_last)) -le $scanned_blocks ]; then
        scan "$1:$2" $scan_first $((high + scanned_blocks)) || return
        for scan_range in $scanned; do add_span "${scan_range%:*}" "${scan_range#*:}"; done
        return
    fi
    scan "$1:$2" $scan_first $scan_last || return
    scan_start=${scanned%%:*} scanned=''
    [ "$2" -ge $never ] || scan "0:$2" "$low" $((high + scanned_blocks)) || return
    scanned=${scanned:-$text_size}
    add_span "${scan_start:-$((scan_first * block))}" "${scanned##*:}"
}

# Prints the last $2 blocks of the text, or a little more, of the file with $1 bytes, as the last command of a subshell.
last_blocks() {
    if [ -n "$unpacker" ]; then unpacked | tail -c $(($2 * block))
    else end_with_blocks $(($1 / block > $2 ? $1 / block - $2 : 0)) $(($2 + 1))
    fi
}

# Sets zone_error: by how many seconds the last time in the file with $1 bytes is behind its mtime, in whole quarters of an
# hour.  A daemon keeps the zone in which it started, and a login may have its own.  Fails if the file's end has no time,
# or only such as may be parts of messages or banners.  If lines without a known time end the file, sets undated_since:
# the time before them, or 0 if that is later than the mtime.
check_zone() {
    local zone_end zone_line zone_weight zone_lead zone_doubt
    zone_error=0 zone_end=''
    while IFS= read -r zone_line; do zone_end=$zone_line${zone_end:+$newline}$zone_end; done <<END
$(last_blocks "$1" 1)
END
    first_time_in "$zone_end" 0 || first_time_in "$(last_blocks "$1" 64 | tac)" 0 || return
    case $zone_end in "$dated_line"*) ;; *) undated_since=$((at <= changed + 60 ? at : 0)) ;; esac
    zone_error=$((changed - at + 60)) zone_doubt=''
    # A date further in the line is the log's own only if it has advanced to the mtime, in its zone or else in any.
    [ $((at > first_at && ${zone_error#-} < (${#has_zone} ? 180 : 93600) && (zone_error % 900 + 900) % 900 < 180)) = 1 ] ||
        [ -n "$reads_vendor_times" ] || zone_doubt=yes
    zone_error=$((zone_error - (zone_error % 900 + 900) % 900))
    # No two zones are 26 hours apart.  Beyond that, the clock was wrong.
    [ -z "$has_zone" ] || [ "${zone_error#-}" -ge 93600 ] || zone_error=0
    # After a time that begins its line, lines without any are the rest of the message, such as a stack trace.
    if begins_with_time "$dated_line"; then zone_weight=0 zone_doubt=''; else zone_weight=1; fi
    { zone_lead=$(lead_of_dated_lines $zone_weight "$zone_doubt"); } <<END || return
$zone_end
END
    [ "${zone_lead#-}" -ge 5 ] || zone_lead=$(last_blocks "$1" 64 | tac | lead_of_dated_lines $zone_weight "$zone_doubt")
    [ "$zone_lead" -ge 0 ]
} 2>/dev/null

# Succeeds if the first 32 characters of the line $1 have a time.
begins_with_time() {
    local at has_zone
    [ ${#1} -le 32 ] || set -- "${1%"${1#????????????????????????????????}"}"
    time_of "$1"
}

# Prints by how many the lines of standard input with a time of a known form outnumber the others.  A line without any
# time has the weight $1.  Stops after 200 lines that count, or once those with a time of another form lead by 20.
# A date is part of a message if another time of day precedes it or, if $2 is set, unless it is near the line's start.
lead_of_dated_lines() {
    local lead_dated lead_foreign lead_timeless lead_line lead_before
    lead_dated=0 lead_foreign=0 lead_timeless=0
    while IFS= read -r lead_line; do
        [ $((lead_dated + lead_foreign + lead_timeless < 200 && lead_foreign - lead_dated < 20)) = 1 ] || break
        case $lead_line in
        [A-Z][a-z][a-z]\ [\ 0-3][0-9]\ * | 'type='* | 'node='*) lead_before='' ;;
        *) lead_before=${lead_line%%[12][0-9][0-9][0-9][/-][01][0-9][/-][0-3][0-9]*} ;;
        esac
        case $lead_before in
        "$lead_line") ;;
        *[0-9]:[0-5][0-9]:[0-6][0-9]*) lead_foreign=$((lead_foreign + 1)); continue ;;
        esac
        if [ -n "$2" ]; then begins_with_time "$lead_line"; else time_of "$lead_line"; fi && lead_dated=$((lead_dated + 1)) && continue
        case $lead_line in
        *[0-9]:[0-5][0-9]:[0-6][0-9]*) lead_foreign=$((lead_foreign + 1)) ;;
        *) lead_timeless=$((lead_timeless + $1)) ;;
        esac
    done
    echo $((lead_dated - lead_foreign - lead_timeless))
}

# Prints by how many seconds first_at is behind the mtime of the previous file of the log $1, if that is whole quarters of
# an hour: the error of the zone in which the file began.  Prints nothing if it cannot tell.
# shellcheck disable=SC2034  # for log_facts
first_zone_error() (
    from=$((first_at - 93600))
    log_facts "$1" | {
        previous=0
        while read -r _ _ ended _; do previous=$((ended < changed && ended > previous ? ended : previous)); done
        error=$((previous - first_at + 120))
        rest=$(((error % 900 + 900) % 900))
        [ $((${error#-} < 93600 && rest < 180)) = 0 ] || echo $((error - rest))
    }
)

# Prints the zone_error of the plain file $1, which stands in for that of its compressed predecessors.
zone_error_of() (
    # shellcheck disable=SC2046  # two numbers
    [ -s "$1" ] && ! note_unpacker "$1" && reach "$1" && set -- $(stat -L -c '%s %Y' -- "$1") && [ $# = 2 ] || exit
    last_changed "$2"
    check_zone "$1"
    echo "$zone_error"
)

# Adds the range from the last dated line to the end to spans.  A search misses it if its time is out of order.
# Sets text_size.
add_undated_end() {
    local undated_from undated_bytes
    [ -z "$unpacker" ] || text_size=$(unpacked | wc -c)
    undated_from=$((text_size > 65 * block ? text_size - 65 * block : 0))  # as far as `check_zone` looks
    undated_bytes=$({ bytes_of $undated_from $((text_size - undated_from)); echo; } | tr '\000' '\n' | tac | through_dated_line)
    add_span $((text_size - undated_bytes + 1)) "$text_size"  # the 1 is the line break that `echo` added
}

# Prints the number of bytes of standard input up to the end of its first dated line.
through_dated_line() {
    local through through_line
    through=0
    while IFS= read -r through_line; do
        through=$((through + ${#through_line} + 1))
        [ -z "$through_line" ] || ! time_of "$through_line" || break
    done
    echo $through
}

# Sets ranges: the lines that are in a period if their times are right, or behind by one of the numbers of seconds $@.
# Also sets text_size.
find_ranges() {
    local spans find_span find_error find_start find_periods find_undated scanned
    spans='' find_undated=''
    for find_span in $periods; do
        [ "${find_span%:*}" -gt "$changed" ] || for find_error in 0 "$@"; do
            # Undated lines at the end may have been written in any later period.  The last dated second is kept, too.
            find_start=$((${find_span%:*} - find_error))
            [ "$find_start" -le "$undated_since" ] || { add_span "$undated_since" "$undated_since"; find_undated=yes; }
            # Whatever its lines say, none was written after the file's mtime.
            add_span "$find_start" $((${find_span#*:} < changed ? ${find_span#*:} - find_error : never))
        done
    done
    find_periods=$spans spans=''
    if [ -n "$reads_vendor_times" ] || ! have awk; then
        [ -z "$unpacker" ] || text_size=$(unpacked | wc -c)
        for find_span in $find_periods; do seek_period "${find_span%:*}" "${find_span#*:}"; done
    elif [ -n "$unpacker" ] || [ "$text_size" -le $((3 * scanned_blocks * block)) ]; then
        scan "$find_periods" 0 $((3 * scanned_blocks)) || return
        spans=$scanned
    else
        for find_span in $find_periods; do scan_period "${find_span%:*}" "${find_span#*:}" || return; done
    fi
    [ -z "$find_undated" ] || [ "$spans" = all ] || add_undated_end
    ranges=$spans
}

# Cuts the file, which has $1 bytes and the mtime $2; $3 is the current file of its log.  What cannot be cut is kept whole.
# Sets ranges, and first_at: the time of its first line, or 0.
cut_file() {
    local text_size probes cut_span cut_errors zone_error undated_since
    text_size=$1 probes='' ranges=0:$1 first_at=0 cut_errors='' undated_since=$never
    last_changed "$2"
    ! note_unpacker "$reached" || ranges=all
    [ "$1" != 0 ] || { ranges=''; return; }
    time_at 0 || return 0
    first_at=$at
    for cut_span in $periods; do
        [ "$first_at" -lt "${cut_span%:*}" ] || [ "$2" -lt "${cut_span%:*}" ] || [ "$2" -gt "${cut_span#*:}" ] || return 0
    done
    [ -n "$has_zone" ] || cut_errors="$zone_change $(first_zone_error "${3-}")"
    [ -z "$unpacker" ] || [ -n "$has_zone" ] || cut_errors="$cut_errors $(zone_error_of "${3-}")"
    # To reach the end of a large compressed file takes seconds, which is needless if its times have a zone and begin right.
    if [ -z "$unpacker" ] || [ "$1" -le $((scanned_blocks * block)) ] || [ -z "$has_zone" ] || ! leads_with_time "$dated_line" ||
        [ "$(first_zone_error "${3-}")" != 0 ]; then
        check_zone "$1" || return 0
        cut_errors="$cut_errors $zone_error"
    fi
    # shellcheck disable=SC2086  # numbers
    find_ranges $cut_errors || return 0
} 2>/dev/null

# Like `cut_file`, but only once for the file with the identity $4, unless it shrinks.  Sets ranges and first_at.
cut_once() {
    local once_periods once_size
    [ -n "$memory" ] || { cut_file "$@"; return; }
    note_unpacker "$reached"
    [ ! -e "$memory.cut.$4" ] || while IFS=, read -r once_periods once_size first_at ranges; do
        [ "$once_periods" != "$periods" ] || [ "$once_size" -gt "$1" ] || return 0
    done <"$memory.cut.$4"
    cut_file "$@"
    echo "$periods,$1,$first_at,$ranges" >>"$memory.cut.$4"
}

# Keeps the last $1 bytes of the cut of a file that has $2; fails if there were more.  Sets ranges and kept_bytes.
limit_ranges() {
    local spans limit_range limit_room
    kept_bytes=0
    if [ "$ranges" = all ]; then
        [ "$2" -le "$1" ] || { ranges=''; return 1; }
        kept_bytes=$2
        return
    fi
    reverse_spans "$ranges"
    ranges=''
    for limit_range in $spans; do
        limit_room=$(($1 - kept_bytes))
        if [ $((${limit_range#*:} - ${limit_range%:*})) -gt $limit_room ]; then
            [ $limit_room = 0 ] || ranges=$((${limit_range#*:} - limit_room)):${limit_range#*:}${ranges:+ }$ranges
            kept_bytes=$1
            return 1
        fi
        ranges=$limit_range${ranges:+ }$ranges kept_bytes=$((kept_bytes + ${limit_range#*:} - ${limit_range%:*}))
    done
}

# Prints the text of the cut.
print_ranges() {
    local print_range
    for print_range in $ranges; do
        if [ "$print_range" != all ]; then bytes_of "${print_range%:*}" $((${print_range#*:} - ${print_range%:*}))
        elif ! have "$unpacker"; then note_gap "$unpacker is not installed, so a compressed log was not searched"
        else unpacked || note_gap 'a compressed log is damaged, or too large to be searched'
        fi
    done
} 2>/dev/null
