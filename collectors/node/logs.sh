#!/bin/sh
# shellcheck disable=SC2030,SC2031  # the functions that read these variables run in the same subshell
# Finds the logs of a cluster node, and sends them, each cut to the window and from its end backwards.  Part of the node
# program; see node.sh, and window.sh for how a log is cut.
#
# Inputs: ha_logs and extra_logs (the files that the user named, one per line), from, to and cap; from node.sh: box,
# work, copy, have, limited, stamp; from safe_reading.sh: reach, opened, leave_out.

: "${from:=0}" "${to:=0}" "${cap:=0}" "${ha_logs=}" "${extra_logs=}" "${work=}" "${box=}" "${stamp=}" "${piece_bytes:=0}"
: "${item_files=}"

longest_name=95  # with "out/", what fits into one block of a tar header

# Prints the paths of this node's logs, one per line: the user's, the configured ones, and the usual locations.
log_paths() {
    if [ -s "$work/log-paths" ]; then cat "$work/log-paths"; return; fi
    printf '%s\n' "$ha_logs" "$extra_logs"
    log_settings /etc/corosync/corosync.conf /etc/ais/openais.conf /etc/ha.d/ha.cf /etc/logd.cf \
        /etc/ha.d/logd.cf /etc/sysconfig/pacemaker /etc/default/pacemaker
    syslog_files /etc/rsyslog.conf /etc/rsyslog.d/*.conf /etc/syslog.conf
    one_per_line /var/log/pacemaker/pacemaker.log /var/log/pacemaker.log /var/log/cluster/corosync.log \
        /var/log/corosync/corosync.log /var/log/corosync.log /var/log/ha-log /var/log/ha-log.txt /var/log/ha-debug \
        /var/log/messages /var/log/syslog /var/log/daemon.log /var/log/sbd.log /var/log/pcsd/pcsd.log \
        /var/log/crmsh/crmsh.log /var/log/ha-cluster-bootstrap.log /var/log/booth.log /var/log/cluster/*.log /var/log/pacemaker/*.log \
        /var/log/pacemaker/bundles/*/*.log
}

# Succeeds unless the path $1 has a line break, which would forge a line of a list.
is_one_line() {
    case $1 in *'
'*) leave_out "$1" 'its name has a line break' ;; esac
}

one_per_line() {
    local line_path
    for line_path; do
        ! is_one_line "$line_path" || printf '%s\n' "$line_path"
    done
}

# Prints the input lines that match the regex $1, or all lines if grep is missing.  This is only a prefilter for speed,
# since a shell reads byte by byte.
matching() {
    if have grep; then grep -a -e "$1"; else cat; fi
}

# Prints the lines of the files $2... that match the regex $1.
lines_with() {
    local lines_fit
    lines_fit=$1
    shift
    copy "$@" | matching "$lines_fit"
} 2>/dev/null

# Prints what "logfile: X" (corosync), "logfile X" and "debugfile X" (heartbeat), PCMK_logfile=X name in the files.
log_settings() {
    local settings_key settings_value
    lines_with 'logfile\|debugfile' "$@" | while read -r settings_key settings_value; do
        case $settings_key in
        logfile: | logfile | debugfile) echo "$settings_value" ;;
        PCMK_logfile=*) settings_key=${settings_key#*=} settings_key=${settings_key#[\"\']}
            echo "${settings_key%[\"\']}" ;;
        esac
    done
}

# Prints the files that syslogd writes messages of daemons, the kernel and the cluster's own facilities to,
# as in "local7.*;daemon.info  -/var/log/cluster.log" (syslog.conf(5)).
syslog_files() {
    local settings_key settings_value settings_rest
    lines_with '^[^#]*/' "$@" | while read -r settings_key settings_value settings_rest; do
        : "$settings_rest"
        case $settings_key in
        \#*) ;;
        \*.* | *daemon.* | *daemon,* | *kern.* | *local[0-7]*.* | *user.*)
            case $settings_value in /* | -/*) echo "${settings_value#-}" ;; esac ;;
        esac
    done
}

# Prints "SIZE CHANGED DEVICE:INODE PATH" of each log, and of its rotated files.
log_facts() {
    local facts_path facts_file
    set --
    while IFS= read -r facts_path; do
        case $facts_path in /*) ;; *) continue ;; esac
        for facts_file in "$facts_path" "$facts_path".[0-9]* "$facts_path"-[0-9]* "$facts_path".old; do
            [ -f "$facts_file" ] && [ -r "$facts_file" ] && is_one_line "$facts_file" && set -- "$@" "$facts_file"
        done
    done
    [ $# = 0 ] || stat -L -c '%s %Y %d:%i %n' -- "$@"
} 2>/dev/null

find_logs() {
    local found_paths
    found_paths=$(log_paths)
    printf '%s\n' "$found_paths" >"$work/log-paths"
    log_facts <"$work/log-paths"
}

# Sends the newest piece of each log, and notes in $work/older what remains.
logs() (
    begin_lane logs
    make_box logs
    : >"$work/older"
    limited logs 30 find_logs
    logs_rc=$rc began=$stamp seen=' ' names=" logs $item_files "
    mv "$box/out/logs" "$work/logs-found"
    while read -r log_size log_changed log_id log_path; do
        case $seen in *" $log_id "*) continue ;; esac
        if [ "$log_changed" -ge "$from" ] && reach "$log_path" && opened true 2>/dev/null; then
            seen="$seen$log_id "
            log
        fi
    done <"$work/logs-found"
    cd / || return
    if [ "$logs_rc" = timed-out ]; then
        echo "logs timed-out $began $stamp" >"$box/status/logs"
    else
        asked_but_missing >"$box/status/logs"
        unreadable_logs >"$box/err/logs"
        [ ! -s "$box/err/logs" ] || echo "logs 13 $began $began" >>"$box/status/logs"  # 13: EACCES
    fi
    [ -s "$work/older" ] || send_from_box err/logs status/logs
)

# Sends what remains of the logs.  One that was rotated meanwhile is found by its inode.
older_logs() (
    [ -s "$work/older" ] || exit 0
    box=$work/logs
    begin_lane logs
    limited found 30 find_logs
    while read -r name log_kind log_start log_end log_changed log_id began log_path; do
        last_changed "$log_changed"
        if ! reach_again; then
            rc=truncated
            echo 'its older lines were removed while it was collected' >"$box/err/$name"
        elif [ "$log_kind" = whole ] || [ "$log_kind" = truncated ]; then
            rc=0
            [ "$log_kind" = whole ] || rc=truncated
            older_pieces
        else
            packed "$log_kind" || continue
        fi
        log_done
    done <"$work/older"
    cd / && send_from_box err/logs status/logs
)

# Resolves the file log_id again, if it still has at least log_end bytes.
reach_again() {
    local again_size again_id again_path
    while read -r again_size _ again_id again_path; do
        [ "$again_id" = "$log_id" ] || continue
        [ "$again_size" -ge "$log_end" ] && reach "$again_path" && opened true 2>/dev/null
        return
    done <"$box/out/found"
    return 1
}

# Sets log_end.
older_pieces() {
    local older_begin
    while [ "$log_end" -gt "$log_start" ]; do
        older_begin=$((log_end - 8 * piece_bytes))
        [ $older_begin -gt "$log_start" ] || older_begin=$log_start
        send "$name" "$log_changed" "$older_begin" $((log_end - older_begin)) old | compress
        log_end=$older_begin
    done
}

asked_but_missing() {
    local asked_path
    printf '%s\n' "$ha_logs" "$extra_logs" | while IFS= read -r asked_path; do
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

# Sends the newest piece of log_path, which `reach` has resolved; log_size and log_changed are its size and mtime.
# Sets rc and began.
log() {
    local log_kind log_start log_end
    stamp
    began=$stamp
    last_changed "$log_changed"
    log_name "$log_path"
    case $log_path in
    *.gz) for_later gzip 0 "$log_size"; return ;; *.bz2) for_later bzip2 0 "$log_size"; return ;;
    *.xz) for_later xz 0 "$log_size"; return ;; *.zst) for_later zstd 0 "$log_size"; return ;;
    esac
    limited "$name" 30 newest_piece
    if [ ! -s "$box/out/$name" ]; then log_done; return; fi
    touch -d "@$log_changed" "$box/out/$name"
    read -r log_kind log_start log_end <"$box/remains"
    if [ "$rc" = 0 ] && [ "$log_end" -gt "$log_start" ]; then
        send_from_box "old/$name"
        for_later "$log_kind" "$log_start" "$log_end"
    else
        [ "$rc:$log_kind" != 0:truncated ] || rc=truncated
        log_done "out/$name"
    fi
    : >"$box/out/$name"
}

# Notes that the bytes from $2 to $3 remain; $1 is "whole", "truncated", or the program that unpacks them.
for_later() { echo "$name $1 $2 $3 $log_changed $log_id $began $log_path" >>"$work/older"; }

# Sends the files $@ and the status of the log.
log_done() {
    stamp
    echo "$name $rc $began $stamp $log_path" >"$box/status/log"
    [ ! -s "$box/err/$name" ] || set -- "$@" "err/$name"
    send_from_box "$@" status/log
}

# Prints the end of the log's part in the window, and records the remaining range in $box/remains.
newest_piece() {
    local newest_start newest_length newest_cut newest_kind newest_bytes newest_begin
    part_of "$log_size" >"$box/remains"
    read -r newest_start newest_length newest_cut <"$box/remains"
    newest_kind=whole newest_bytes=$((newest_length < piece_bytes ? newest_length : piece_bytes))
    [ "$newest_cut" = 0 ] || newest_kind=truncated
    newest_begin=$((newest_start + newest_length - newest_bytes))
    echo "$newest_kind $newest_start $newest_begin" >"$box/remains"
    [ $newest_bytes = 0 ] || bytes_of $newest_begin $newest_bytes 2>/dev/null
}

# Prints $2 bytes from byte $1 on of the file that `reach` resolved.
bytes_of() {
    if [ "$1" = 0 ]; then opened head -c "$2"; return; fi
    opened dd bs=65536 skip=$(($1 / 65536)) | tail -c +$(($1 % 65536 + 1)) | head -c "$2"
}

# Sends a compressed log whole, since cutting it would cost as much as sending it.  Fails if it begins after the window.
# Sets rc.
packed() {
    local packed_first
    rc=0
    packed_first=$(opened "$1" -dc 2>/dev/null | head -n 20 | first_time)
    [ "${packed_first:-$from}" -le "$to" ] || return
    if [ "$log_end" -gt "$cap" ]; then rc=skipped; else send "$name" "$log_changed" 0 "$log_end" | compress; fi
}

# Sets name: the log's file name in the bundle.  If that is taken, the name is derived from the full path.
# Also sets names.
log_name() {
    name=${1##*/}
    case $name in ha-log) name=ha-log.txt ;; esac
    case $name in *[!A-Za-z0-9._@+=:-]*) name=$(printf %s "$name" | tr -c 'A-Za-z0-9._@+=:-' _) ;; esac
    case $names in *" $name "*) name=$(printf %s "${1#/}" | tr -c 'A-Za-z0-9._@+=:-' _) ;; esac
    while [ ${#name} -gt $longest_name ]; do name=${name#?}; done
    names="$names$name "
}

# Sends $4 bytes from byte $3 on of the file that `reach` resolved, as out/$1 or $5/$1 with the time $2; nothing is
# copied for it.
send() {
    # A sparse file of that size, from which tar makes the header.
    rm -f "$box/out/$1"
    dd if=/dev/null of="$box/out/$1" bs=1 count=0 seek="$4" 2>/dev/null
    touch -d "@$2" "$box/out/$1"
    tar -cf - -C "$box" "${5:-out}/$1" 2>/dev/null | dd bs=512 count=1 2>/dev/null
    {
        bytes_of "$3" "$4"
        cat /dev/zero  # pads the last block, and a log that was just truncated
    } </dev/null 2>/dev/null | head -c $((($4 + 511) / 512 * 512))
    rm -f "$box/out/$1"
}
