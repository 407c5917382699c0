#!/bin/sh
# Finds the files of a log that have lines of the periods, and searches them.  Part of the node program; see node.sh.  It
# uses cut.sh, periods.sh and safe_reading.sh.
#
# Sources: olddir in logrotate(8).

: "${from:=0}" "${cap:=0}" "${at=}" "${newline=}" "${kept_bytes=}" "${memory=}"

# Prints the directories to which logrotate moves files.  One that is not absolute is below that of the log.
find_old_folders() {
    local old_key old_folder
    lines_with '^[[:space:]]*olddir' /etc/logrotate.conf /etc/logrotate.d/* | while IFS=' 	=' read -r old_key old_folder; do
        old_folder=${old_folder#[\"\']}
        [ "$old_key" != olddir ] || printf '%s\n' "${old_folder%[\"\']}"
    done
}

# Sets old_folders, one per line.
note_old_folders() {
    if [ -e "$memory.find_old_folders.whole" ] && [ ! -s "$memory.find_old_folders" ]; then old_folders=''; fi
    : "${old_folders=$(remembered find_old_folders)}"
}

# Prints "LOG SIZE CHANGED DEVICE:INODE PATH" of the logs $1, one per line, and of their rotated files that changed since
# the window began.  LOG numbers the logs, and the files of each are sorted by age, the oldest first.  It changes the shell's
# options, so it needs a subshell.
log_facts() {
    note_old_folders  # with the caller's IFS
    local IFS paths path seen folder files facts fact rest number is_first lines has_rotated
    IFS=$newline paths=$1 seen=$newline
    set -f --
    for path in $paths; do
        case $seen in *"$newline$path$newline"*) continue ;; esac
        case $path in /*) seen=$seen$path$newline ;; *) continue ;; esac
        set +f
        set -- "$@" / "$path" "$path".[0-9]* "$path"-[0-9]* "$path".old
        for folder in $old_folders; do
            case $folder in /*) ;; *) folder=${path%/*}/$folder ;; esac
            set -- "$@" "${folder%/}/${path##*/}"[.-][0-9]*
        done
    done
    set -f
    # There may be thousands, and adding each to a variable would copy all those before it.
    files=$(for path; do [ "$path" = / ] || [ -f "$path" ] && [ -r "$path" ] && one_per_line "$path"; done)
    case $files in *[!/"$newline"]*) ;; *) return 0 ;; esac
    # shellcheck disable=SC2086  # lines
    facts=$(stat -L -c '%s %Y %d:%i %n' -- $files)
    note_crash $? stat
    number=0 is_first='' lines='' has_rotated=''
    for fact in $facts; do
        case $fact in *[0-9]' /') number=$((number + 1)) is_first=yes; continue ;; esac
        rest=${fact#* }
        if [ -z "$is_first" ]; then
            [ "${rest%% *}" -ge "$from" ] || continue
            has_rotated=yes
        fi
        lines="$lines$number $fact$newline" is_first=''
    done
    if [ -n "$has_rotated" ]; then printf %s "$lines" | sort -k 1,1n -k 3,3n -k 5r; else printf %s "$lines"; fi
} 2>/dev/null

# Sets log_number, log_size, log_changed, log_id and log_path from the line $1 of `log_facts`.
split_facts() {
    log_number=${1%% *} log_path=${1#* }
    log_size=${log_path%% *} log_path=${log_path#* }
    log_changed=${log_path%% *} log_path=${log_path#* }
    log_id=${log_path%% *} log_path=${log_path#* }
}

# Sets log_files: the lines $1 of `log_facts`, the newest of each log first, each after "in" if the file may have lines of
# the periods, and otherwise after "out".  Files that ended before the window are dropped.
# A file begins where its predecessor ends.  Of a series that is out by this rule, only the first is opened, as a check.
choose_files() {
    local log_number log_size log_changed log_id log_path choose_line choose_log choose_done choose_begin choose_verdict
    log_files='' choose_done='' choose_log=''
    while IFS= read -r choose_line && [ -n "$choose_line" ]; do
        split_facts "$choose_line"
        [ "$log_changed" -ge "$from" ] || continue
        [ "$log_number" = "$choose_log" ] || choose_log=$log_number choose_begin=0 choose_done=$choose_done$log_files log_files=''
        if in_periods "$choose_begin" "$log_changed"; then choose_verdict=in
        elif ! in_periods 0 "$log_changed" || [ "$choose_verdict" = out ] || begins_after "$choose_begin"; then choose_verdict=out
        fi
        choose_begin=$log_changed log_files="$choose_verdict $choose_line$newline$log_files"
    done <<END || return
$1
END
    log_files=$choose_done$log_files
}

# Succeeds if the first line of log_path confirms that it was begun after the time $1.  Copying files changes their mtimes.
# shellcheck disable=SC2034  # for time_at
begins_after() (
    probes=''
    reach "$log_path" || exit
    note_unpacker "$log_path"
    last_changed "$log_changed"
    time_at 0 || { [ "$log_size" != 0 ] && [ "$log_changed" -gt $(($1 + 600)) ]; exit; }
    [ "$at" -ge $(($1 - 60)) ] && ! in_periods "$at" "$log_changed"
) </dev/null

# Prints the lines of the periods that match the regex $1, at most $2 of each log and its rotated files; $3 lists the logs,
# one per line.  If there are more, the function $4 selects among them; by default the last are kept.
recent_lines() {
    local log_files recent_line recent_log recent_current recent_files recent_seen log_number log_size log_changed log_id log_path
    choose_files "$(log_facts "$3")"
    recent_log='' recent_files='' recent_seen=' '
    while IFS= read -r recent_line; do  # the last is empty
        split_facts "${recent_line#* }"
        if [ "$log_number" != "$recent_log" ]; then
            [ -z "$recent_files" ] || text_of_log "$recent_files" "$cap" </dev/null | matching "$1" | tr -d '\000' | "${4:-last_of}" "$2"
            recent_log=$log_number recent_current=$log_path recent_files=''
        fi
        case $recent_seen in *" $log_id "*) continue ;; esac
        recent_seen="$recent_seen$log_id "
        [ "${recent_line%% *}" != in ] || [ "$log_size" = 0 ] || recent_files=$recent_files${recent_line#* }$newline
    done <<END
$log_files
END
}

# Prints the last $2 bytes of the periods in the files $1, which are lines of `log_facts`, the newest first.
# shellcheck disable=SC2034  # for cut.sh
text_of_log() {
    local log_number log_size log_changed log_id log_path ranges first_at
    split_facts "${1%%"$newline"*}"
    ranges=''
    ! reach "$log_path" || cut_once "$log_size" "$log_changed" "$recent_current" "$log_id"
    if ! limit_ranges "$2" "$log_size"; then
        note_gap "the oldest lines of $recent_current were not searched, as it is too long"
    elif [ -n "${1#*"$newline"}" ]; then
        (text_of_log "${1#*"$newline"}" $(($2 - kept_bytes)))
    fi
    print_ranges
}

last_of() { exec tail -n "$1"; }

# Like `last_of`, for lines that go into the bundle: it notes a gap if there were more.
newest_of() {
    local newest_lines
    newest_lines=$(tail -n $(($1 + 1)))
    [ -n "$newest_lines" ] || return 0
    if [ ${#newest_lines} -gt "$1" ] && [ "$(printf '%s\n' "$newest_lines" | wc -l)" -gt "$1" ]; then
        note_gap "only the newest $1 lines of a log are kept"
        newest_lines=${newest_lines#*"$newline"}
    fi
    printf '%s\n' "$newest_lines"
}
