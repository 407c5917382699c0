#!/bin/sh
# shellcheck disable=SC2030,SC2031  # the functions that read these variables run in the same subshell
# Sends the logs of a cluster node, each cut to log_periods and from its end backwards.  Part of the node program; see
# node.sh, and rotated.sh and cut.sh for how a log is cut.
#
# Inputs: ha_logs and extra_logs (the files that the user named, one per line), log_periods and cap; from node.sh: box,
# work, copy, have, limited, stamp; from safe_reading.sh: reach, opened, leave_out.

: "${log_periods=}" "${cap:=0}" "${ha_logs=}" "${extra_logs=}" "${work=}" "${box=}" "${stamp=}" "${piece_bytes:=0}"
: "${item_files=}" "${longest_name:=0}" "${limited_name=}" "${newline=}" "${log_files=}" "${kept_bytes=}" "${first_at=}" "${spans=}"

# Prints the files of this node's logs as `choose_files` lists them.  Fails if a log that can be read is not among them.
find_logs() {
    local found_paths found_facts found_path
    found_paths=$(log_paths) || return
    printf '%s\n' "$found_paths" >"$work/log-paths"
    found_facts=$(log_facts "$found_paths") || return
    printf %s "${found_facts:+$found_facts$newline}" >"$work/logs-found"
    choose_files "$found_facts" || return
    printf %s "$log_files"
    while IFS= read -r found_path; do
        case $found_path in /*) ;; *) continue ;; esac
        case "$found_facts$newline" in *" $found_path$newline"*) ;; *) [ ! -f "$found_path" ] || [ ! -r "$found_path" ] || return ;; esac
    done <"$work/log-paths"
}

# Succeeds if the cluster has somewhere to log to, however quiet it was: a file, or a journal with entries.
has_log_source() {
    local source_path
    while read -r _ _ _ _ source_path; do
        case $source_path in /var/log/pcsd/* | /var/log/crmsh/* | /var/log/ha-cluster-bootstrap* | /var/log/booth*) ;; *) return 0 ;; esac
    done <"$work/logs-found"
    [ -e "$work/journal-has-entries" ] && return
    have journalctl && [ -n "$(within 10 journalctl -q --no-pager -n 1 2>/dev/null)" ]
}

# Sends the newest piece of each log, and notes in $work/older what remains.
logs() (
    begin_lane logs
    make_box logs
    : >"$work/older"
    # shellcheck disable=SC2034  # for the cut
    periods=$log_periods
    limited logs 30 find_logs
    logs_rc=$rc logs_began=$stamp current_number='' seen=' ' names=" logs $item_files "
    mv "$box/out/logs" "$box/files" || logs_rc=1
    case $logs_rc in
    timed-out) ;;
    0) has_log_source || ! runs pacemakerd pacemaker-contro crmd heartbeat pacemaker-remot pacemaker_remot ||
        note_gap 'the cluster is running, but neither a log file nor a journal was found; name its log with -l' ;;
    *) note_gap 'the search for them failed' ;;
    esac
    while read -r verdict log_number log_size log_changed log_id log_path; do
        if [ "$log_number" != "$current_number" ]; then
            current_number=$log_number is_postponed=''
            printf '%s %s\n' "$cap" "$log_path" >"$box/room-of.$log_number"
        fi
        case $seen in *" $log_id "*) continue ;; esac
        if note_unpacker "$log_path"; then log_name "${log_path%.*}"; else log_name "$log_path"; fi
        was_left_out='' began=$stamp
        if [ "$verdict" = out ] || [ "$log_size" = 0 ]; then
            [ -n "$unpacker" ] || printf '%s\n' "$name 0 $began $began $log_path" >>"$box/status/logs"
        elif ! { reach "$log_path" && opened true 2>/dev/null; }; then
            limited_name=logs
            [ -n "$was_left_out" ] || note_gap "$log_path could not be opened"
            continue
        elif [ -n "$unpacker$is_postponed" ]; then
            is_postponed=yes  # the older files too, which get the room that it leaves
            for_later
        else
            begin_log || for_later
        fi
        seen="$seen$log_id "
    done <"$box/files"
    cd / || return
    if [ "$logs_rc" != timed-out ]; then
        asked_but_missing >>"$box/status/logs"
        unreadable_logs >"$box/unreadable"
        [ ! -s "$box/unreadable" ] || { cat "$box/unreadable" >>"$box/err/logs"; logs_rc=13; }  # 13: EACCES
        [ "$logs_rc" != 0 ] || [ ! -s "$box/err/logs" ] || logs_rc=1
    fi
    [ "$logs_rc" = 0 ] || echo "logs $logs_rc $logs_began $stamp" >>"$box/status/logs"
    [ -s "$work/older" ] || send_from_box err/logs size status/logs
)

# Sends what remains of the logs.  One that was rotated meanwhile is found by its inode.
older_logs() (
    [ -s "$work/older" ] || exit 0
    box=$work/logs
    begin_lane logs
    # shellcheck disable=SC2034  # for the cut
    periods=$log_periods
    limited found 30 find_again
    while read -r name log_number log_size log_changed log_id began log_path; do
        limited_name=$name
        if ! reach_again; then
            rc=truncated log_length=0
            note_gap 'its older lines were not found again; they may have been removed meanwhile'
            log_done
        elif [ -s "$box/remains.$name" ] || ! begin_log; then
            finish_log
        fi
    done <"$work/older"
    cd / && send_from_box err/logs size status/logs
)

find_again() { log_facts "$(log_paths)"; }

# Resolves the file log_id again, unless it has shrunk.
reach_again() {
    local again_size again_id again_path
    while read -r _ again_size _ again_id again_path; do
        [ "$again_id" = "$log_id" ] || continue
        [ "$again_size" -ge "$log_size" ] && reach "$again_path" && opened true 2>/dev/null && return
    done <"$box/out/found"
    return 1
}

asked_but_missing() {
    local asked_path
    [ -z "$ha_logs$extra_logs" ] || printf '%s\n' "$ha_logs" "$extra_logs" | while IFS= read -r asked_path; do
        [ -z "$asked_path" ] || [ -r "$asked_path" ] || hidden "$asked_path" || echo "${asked_path##*/} 127 0 0 $asked_path"
    done
}

# Succeeds if the file $1 exists, or may exist, and this user cannot read it.
hidden() {
    if [ -e "$1" ]; then [ ! -r "$1" ]; else [ -d "${1%/*}" ] && [ ! -x "${1%/*}" ]; fi
}

# Prints the logs that only another user may read.
unreadable_logs() {
    local hidden_path
    log_paths | sort -u | while IFS= read -r hidden_path; do
        case $hidden_path in *'*'*) ;; /*) ! hidden "$hidden_path" || echo "Permission denied: $hidden_path" ;; esac
    done
}

# Cuts log_path, which `reach` has resolved, and sends its newest piece.  Fails if more remains.
# Sets rc, began and log_length.
begin_log() {
    local log_status log_sent log_source log_ranges
    stamp
    began=$stamp
    : >"$box/remains.$name"
    limited "$name" 30 newest_piece
    [ "$rc" != timed-out ] || ! note_unpacker "$log_path" || limited "$name" 30 uncut_piece
    read -r log_status log_length log_sent log_source log_ranges <"$box/remains.$name"
    echo "$log_source ${log_ranges%% *}" >"$box/part/$name"
    set --
    [ ! -s "$box/out/$name" ] || { touch -d "@$log_changed" "$box/out/$name"; set -- "part/$name" "out/$name"; }
    if [ "$rc" = 0 ] && [ "$log_sent" != "$log_length" ]; then
        [ $# = 0 ] || send_from_box "part/$name" "old/$name"
        : >"$box/out/$name"
        return 1
    fi
    [ "$rc" != 0 ] || rc=${log_status:-1}
    { [ "$rc" = 0 ] && note_unpacker "$log_path"; } || log_done "$@"
    : >"$box/out/$name"
}

# Sends what `begin_log` has left.  A compressed file that needs no cut goes as it is.  Sets rc, name, log_length and unpacker.
finish_log() {
    local log_sent log_source log_ranges log_range log_begin log_end
    read -r rc log_length log_sent log_source log_ranges <"$box/remains.$name"
    note_unpacker "$log_path"
    if [ "$log_ranges" = all ]; then
        name=$name.${log_path##*.} log_ranges='' unpacker=''
        send_as_it_is "$name" "$log_changed" "$log_size"
    fi
    for log_range in $log_ranges; do
        log_end=$((${log_range#*:} - log_sent)) log_sent=0
        echo "$log_source $log_range" >"$box/part/$name"
        while [ "$log_end" -gt "${log_range%:*}" ]; do
            log_begin=$((log_end - 8 * piece_bytes))
            # For each piece, a compressed file is unpacked from its start.
            [ $log_begin -gt "${log_range%:*}" ] && [ -z "$unpacker" ] || log_begin=${log_range%:*}
            { tar -cf - -C "$box" "part/$name" && send "$name" "$log_changed" "$log_begin" $((log_end - log_begin)) old; } | compress
            log_end=$log_begin
        done
    done
    log_done
}

for_later() { printf '%s\n' "$name $log_number $log_size $log_changed $log_id $began $log_path" >>"$work/older"; }

# Sends the files $@ and the status of the log.  Its length comes with those of all logs, in case this frame gets lost.
log_done() {
    stamp
    echo "$name $rc $began $stamp $log_path" >"$box/status/log"
    echo "${log_length:-0} out/$name" >>"$box/size/logs"
    [ ! -s "$box/err/$name" ] || set -- "$@" "err/$name"
    send_from_box "$@" status/log
}

# Cuts the file, limits it to the room that the newer files of its log have left, and prints its end unless it is
# compressed.  Writes "STATUS LENGTH PRINTED SOURCE RANGES", with the newest range first, to $box/remains.NAME.
newest_piece() {
    local ranges newest_room newest_current newest_status newest_range newest_bytes
    read -r newest_room newest_current <"$box/room-of.$log_number" || return
    ranges=all newest_status=0 newest_bytes=0
    [ "$newest_room" = 0 ] || [ -n "${is_uncut-}" ] || cut_once "$log_size" "$log_changed" "$newest_current" "$log_id"
    limit_ranges "$newest_room" "$log_size" || newest_status=truncated newest_room=$kept_bytes
    printf '%s %s\n' $((newest_room - kept_bytes)) "$newest_current" >"$box/room-of.$log_number"
    newest_range=${ranges##* }
    [ -z "$ranges" ] || [ -n "$unpacker" ] || newest_bytes=$((${newest_range#*:} - ${newest_range%:*}))
    [ $newest_bytes -le "$piece_bytes" ] || newest_bytes=$piece_bytes
    reverse_spans "$ranges"
    echo "$newest_status $kept_bytes $newest_bytes $log_id:$first_at $spans" >"$box/remains.$name" || return
    [ "$newest_bytes" = 0 ] || bytes_of $((${newest_range#*:} - newest_bytes)) "$newest_bytes" 2>/dev/null
}

# Like `newest_piece`, for a compressed file that takes too long to cut.
uncut_piece() {
    local is_uncut first_at
    is_uncut=yes first_at=0
    newest_piece
}

# Sets name: the log's file name in the bundle.  If that is taken, the name is derived from the full path.
# Also sets names.
log_name() {
    name=${1##*/}
    case $name in ha-log) name=ha-log.txt ;; esac
    case $name in *[!A-Za-z0-9._@+=:-]*) name=$(printf %s "$name" | tr -c 'A-Za-z0-9._@+=:-' _) ;; esac
    case $names in *" $name "*) name=$(printf %s "${1#/}" | tr -c 'A-Za-z0-9._@+=:-' _) ;; esac
    while [ ${#name} -gt $((longest_name - 4)) ]; do name=${name#?}; done  # leaves room for ".bz2"
    names="$names$name "
}
