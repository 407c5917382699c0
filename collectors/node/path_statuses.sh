#!/bin/sh
# Prints owner, mode and times of paths, and never their content.  Part of the node program; see node.sh.  It uses
# paths.sh, status_batches.sh and safe_reading.sh.
#
# Input: checksum_key, which is the same on all nodes of one collection.  No program gets it as an argument or in its
# environment: printf is built into the shell.  It arrives on standard input, and never reaches the bundle.
#
# Source: stat(1).

: "${checksum_key=}" "${leaf=}" "${strict=}" "${newline=}"

max_paths=400
largest_checked=262144  # bytes of a file that gets a checksum
smallest_measured=128   # the size of a smaller file could be the length of a password
largest_short_text=8192 # bytes that the shell reads faster than it starts the programs for a longer file
status_form='%A	uid=%u(%U)	gid=%g(%G)	%Y	%Z	%s'

# Prints the status of each path of standard input, and of the directories above it.  A path after "?" is a guess, and
# is left out if it does not exist.
# shellcheck disable=SC2034  # for status_batches.sh
statuses() {
    local status_seen status_count status_later key_name status_path arrived arrived_rest batch
    note_mounts
    status_seen='
' status_count=0 status_later='' key_name='' arrived='' arrived_rest='' batch=''
    [ -z "$checksum_key" ] || key_name=$(printf 'name %s' "$checksum_key" | sha256sum 2>/dev/null)
    key_name=${key_name%"${key_name#??????}"}
    while read_arrived; do
        with_lines "$arrived" local_statuses || return 0
    done
    printf %s "$status_later" | while IFS= read -r status_path; do
        is_automatic "${status_path#\?}" || with_parents "$status_path" || break
    done
}

# Prints the statuses of the paths $@, but puts off those on network mounts; fails once the limit is reached.
# Sets status_later.
local_statuses() {
    local local_path
    stat_batch "$@"
    for local_path; do
        if is_remote "${local_path#\?}"; then
            status_later=$status_later$local_path$newline
        else
            with_parents "$local_path" || return
        fi
    done
}

# Prints the status of the path $1 and its ancestors; fails once the limit is reached.
# Sets status_count and status_seen.
with_parents() {
    local parent parent_guess
    parent=${1#\?} parent=${parent%/} parent_guess=${1%%/*}
    case $parent/ in
    /proc/* | /sys/* | /dev/fd/* | /dev/std* | */../* | */./* | *//* | *[[:cntrl:]]* | [!/]*) return 0 ;;
    esac
    [ ${#parent} -le 300 ] && { [ -z "$parent_guess" ] || [ -e "$parent" ]; } || return 0
    while [ -n "$parent" ]; do
        case $status_seen in *"
$parent
"*) break ;; esac
        if [ $((status_count += 1)) -gt $max_paths ]; then
            echo '# there are more paths than are looked at'
            return 1
        fi
        note_progress
        status_of "$parent" "$parent_guess" || [ -z "$parent_guess" ] || break
        status_seen="$status_seen$parent
" parent=${parent%/*} parent_guess=''
    done
}

# Prints the status line of the path $1, and succeeds if it exists; with $2, a missing path prints nothing.
# It runs in the caller's shell, which so keeps what `reach` learns of directories and accounts.
status_of() {
    local work status_line
    # shellcheck disable=SC2034  # nothing is noted as left out: the line says that it is unknown
    work='' status_line=''
    ! reach "$1" || with_lines "$batch" status_among "$1" || stat_leaf
    case $status_line in
    [-dbcsp][-r][-w]*) print_status "$1"; status_line=found ;;
    *': No such file or directory' | *': Not a directory') status_line=missing ;;
    *' (os error 2)' | *' (os error 20)') status_line=missing ;;  # the same from uutils
    *) status_line=unknown ;;
    esac
    cd / || return  # the cluster must be able to unmount that directory
    [ $status_line != found ] || return 0
    [ -n "$2" ] || printf '%s\t%s\n' $status_line "$1"
    return 1
}

# Sets status_line: what stat says of the path that `reach` resolved, or its error.
stat_leaf() {
    local status_step
    status_step=${leaf#./}
    if is_own_file; then
        status_line=$(exec stat -L -c "$status_form" -- "$leaf" 2>&1)
    elif [ -z "$strict" ]; then
        status_line=$(as_account stat -L -c "$status_form" -- "$leaf" 2>&1)
    elif status_line=$(as_account stat -c "$status_form" -- "./${status_step%%/*}" 2>&1); then
        case $status_step in */*) status_line='' ;; esac
    fi
}

# Prints the lines on the path $1, from status_line.
print_status() {
    local status_size status_sum short_text
    status_size=${status_line##*	} status_sum=- short_text=''
    case $status_line in
    -*) [ "$status_size" -gt $largest_checked ] || checksum "$1"
        [ "$status_size" = 0 ] || [ "$status_size" -ge $smallest_measured ] || status_size=- ;;
    *) status_size=- ;;
    esac
    printf '%s\t%s\t%.23s\t%s\n' "${status_line%	*}" "$status_size" "$status_sum" "$1"
    case $status_line in -??-*) kind_of_content "$1" ;; esac
}

# Prints a line with the kind of the file $1, after `reach`: one of a few fixed words, chosen by its first bytes.
kind_of_content() {
    local content_kind
    case $1 in /run/* | /var/run/* | /var/log/* | /lib/* | /usr/lib/* | /usr/share/* | *.pid | *.log) return 0 ;; esac
    case $short_text in
    '') kind_of_bytes || return 0 ;;
    -----BEGIN*) content_kind=pem ;;
    *) content_kind=text ;;
    esac
    printf 'content\t%s\t%s\n' $content_kind "$1"
}

# Sets content_kind; fails if the file is empty or cannot be read.
kind_of_bytes() {
    case $(end_with_opened od -A n -v -t x1 -N 256) in
    '') return 1 ;;
    ' 2d 2d 2d 2d 2d 42 45 47 49 4e'*) content_kind=pem ;;
    ' 53 51 4c 69 74 65 20 66 6f 72 6d 61 74 20 33 00'*) content_kind=sqlite ;;
    ' 1f 8b 08'*) content_kind=gzip ;;
    ' ff fe '??' 00'* | ' fe ff 00'*) content_kind=utf-16 ;;
    *' 0'[0-8ef]* | *' 1'[0-9c-f]*) content_kind=binary ;;
    *) content_kind=text ;;
    esac
} 2>/dev/null

# Sets short_text: the content of the file that `reach` resolved.  Fails unless that is a short ASCII text that may be
# opened directly.  `read` drops null bytes, which then shows in the length.
read_short_text() {
    local short_read short_line
    is_own_file && [ "$status_size" -gt 0 ] && [ "$status_size" -le $largest_short_text ] || return 1
    short_read='' short_line=''
    while IFS= read -r short_line && [ ${#short_read} -lt "$status_size" ]; do
        short_read=$short_read$short_line$newline
    done <"$leaf" || return 1
    short_read=$short_read$short_line
    case $short_read in *[!\ -~"	$newline"]*) return 1 ;; esac
    [ ${#short_read} = "$status_size" ] && short_text=$short_read
}

# Sets status_sum for the file $1, after `reach`.  The hash includes the path, so it does not reveal that two files are
# equal.
checksum() {
    local status_hash
    case $key_name:$1 in :* | *:/run/* | *:/var/run/* | *:/var/log/* | *.pid | *.log) return ;; esac
    if read_short_text; then
        # The text may be a secret, and bash before 5.1 would write a here-document to a file.
        status_hash=$(printf '%s %s\n%s' "$checksum_key" "$1" "$short_text" | sha256sum)
    else
        status_hash=$({ { printf '%s %s\n' "$checksum_key" "$1"; opened head -c $largest_checked || echo failed >&4; } | sha256sum; } 4>&1)
    fi
    case $status_hash in *failed* | '') ;; *) status_sum=$key_name-$status_hash ;; esac
} 2>/dev/null
