#!/bin/sh
# shellcheck disable=SC2030,SC2031  # the functions that read these variables run in the same subshell
# Sends the files below a directory that changed in the window.  Part of the node program; see node.sh.
#
# Inputs: periods; from node.sh: work, make_box, stamp; from log_places.sh: lines_with; from sending.sh: send; and all of safe_reading.sh.

: "${periods=}" "${work=}" "${box=}" "${stamp=}" "${leaf=}" "${link=}" "${strict=}" "${longest_name=}"

# Sends the files below the directory $2 that changed in the window, as out/$1/..., newest first, up to $3 of them.
# Sets box, rc and limited_name.
folder() {
    local began
    stamp
    # shellcheck disable=SC2034  # a directory has no errors, to which gaps.sh could add
    began=$stamp rc=127 limited_name=''
    box=$work/folders
    [ -d "$box" ] || make_box folders
    if [ -d "$2" ]; then
        rc=0
        : >"$box/searched"
        changed_in_window "$2" | sort -rn >"$box/newest" && [ -s "$box/searched" ] || rc=1
        [ $rc = 0 ] || { [ -r "$2" ] && [ -x "$2" ]; } || rc=13  # EACCES
        [ ! -s "$box/newest" ] || send_newest "$@"
    fi
    stamp
    echo "$1/ $rc $began $stamp $2" >>"$box/status/folders"
}

# Sets rc.
send_newest() {
    local folder_below folder_count
    folder_count=$(wc -l <"$box/newest")
    [ "$folder_count" -le "$3" ] || rc=truncated folder_count=$3
    echo "$folder_count out/$1/" >>"$box/size/folder-sizes"
    head -n "$3" "$box/newest" >"$box/chosen"
    cut -d ' ' -f 3 "$box/chosen" | sort -u | while read -r folder_below; do
        (send_files "$1${folder_below%/}" "$2$folder_below" "$folder_below") </dev/null
    done
}

# Prints "CHANGED SIZE /BELOW/ NAME" of the files in directory $1, and in the directories in it, that changed in the
# window.  Writes to $box/searched unless the search fails for a reason that is not noted as left out.
changed_in_window() (
    was_left_out=''
    if ! { reach "$1/." && { [ -z "$link" ] || as_account test -r "$leaf" || not_permitted "$1"; } && cd -P "$leaf"; }; then
        [ -z "$was_left_out" ] || echo yes >"$box/searched"
        exit
    fi
    folder_path=$1
    set -- *
    # shellcheck disable=SC2086  # plain names
    if [ $# -gt 50 ] && files=$(without_other_times "$@"); then set -- $files; fi
    files=$(plain_files "$@"; echo .)  # so that stat always prints something
    # shellcheck disable=SC2086  # plain names
    stat -c '%Y %s %n' -- $files | while read -r file_changed file_size file; do
        [ "$file" != . ] || { echo yes >"$box/searched"; break; }
        in_periods $((file_changed - 60)) "$file_changed" || continue
        file=/$file
        echo "$file_changed $file_size ${file%/*}/ ${file##*/}"
    done
) 2>/dev/null

# Prints the names $@, except those of ordinary files that changed in no period.  This is only for speed, as the scheduler
# keeps thousands of files; it fails without awk, or if a name is not plain.
without_other_times() {
    have awk && stat -c '%f %Y %n' -- "$@" | awk -v periods="$periods" -v count=$# '
        BEGIN { edges = split(periods, edge, "[ :]") }
        !/^[0-9a-f]+ [0-9]+ [A-Za-z0-9._@+=:,~-]+$/ { count = -1; exit }
        { for (n = 1; n < edges; n += 2) if ($1 !~ /^8/ || ($2 >= edge[n] && $2 <= edge[n + 1] + 60)) { print $3; break } }
        END { exit NR != count }'
}

# Prints the ordinary files among $@ and below, three directories deep; folder_path names the current directory.
plain_files() {
    local file
    for file; do
        if [ -h "$file" ]; then leave_out "$folder_path/$file" 'a link; in this directory none is followed'; continue; fi
        case $file in
        *.last) ;;
        *[!A-Za-z0-9._@+=:,~/-]*) [ ! -e "$file" ] || leave_out "$folder_path/$file" 'a bundle cannot have a file of this name' ;;
        *) if [ -f "$file" ]; then echo "$file"; else case $file in */*/*) ;; *) plain_files "$file"/* ;; esac; fi ;;
        esac
    done
}

# Sends those of the chosen files that are in the directory $2, which is $3 in the list, as out/$1/...  Sets leaf.
send_files() {
    local files_box files_members file_changed file_size file_below file files_error
    reach "$2." || return
    if [ -n "$strict" ]; then send_each "$@"; return; fi
    # One tar for all files, which avoids a process per file; it gets the directory as descriptor 6.
    exec 6<.
    case $leaf in ./*) leaf=/proc/self/fd/6/$leaf ;; esac
    files_box=$(mktemp -d "$box/XXXXXX") && cd "$files_box" || return
    umask 022
    chmod 755 . && mkdir -p "out/$1" && rmdir "out/$1" && ln -s "$leaf" "out/$1" || return
    files_members=''
    while read -r file_changed file_size file_below file; do
        [ "$file_below" != "$3" ] || files_members="$files_members out/$1/$file"
    done <"$box/chosen"
    # shellcheck disable=SC2086  # plain names; the tar of busybox has no -T
    as_account tar -cf - $files_members 2>errors
    while IFS= read -r files_error; do
        file=${files_error#*"out/$1/"} file=${file%%: *}
        case $files_error in *'Permission denied') not_permitted "$2${file%\'}" ;; esac
    done <errors
}

send_each() {
    local file_changed file_size file_below file
    while read -r file_changed file_size file_below file; do
        [ "$file_below" = "$3" ] || continue
        [ $((${#1} + ${#file})) -lt "$longest_name" ] || leave_out "$2$file" 'its name is too long' || continue
        reach "$2$file" && opened true 2>/dev/null && send "$1/$file" "$file_changed" 0 "$file_size"
    done <"$box/chosen"
}

# Sends the traces of agents from the directories that the CIB names (parameter trace_dir).
traces_elsewhere() {
    local traces_seen traces_line
    traces_seen=
    lines_with trace_dir "$@" | while IFS= read -r traces_line; do
        case $traces_line in *'name="trace_dir"'*'value="/'*) ;; *) continue ;; esac
        traces_line=${traces_line##*value=\"} traces_line=${traces_line%%\"*}
        case " $traces_seen " in *" $traces_line "*) continue ;; esac
        traces_seen="$traces_seen $traces_line"
        folder trace_ra "$traces_line" 500
    done
}

# Sends the numbers of files and the status lines of the directories.
send_folder_status() {
    tar -cf - -C "$work/folders" size status
}
