#!/bin/sh
# Runs one stat for many paths, so that path_statuses.sh need not run one for each.  Part of the node program; see
# node.sh.  It uses safe_reading.sh.
#
# A batch must not hang, as all its paths would be lost.  So it follows no link, and keeps to / and /usr, without which
# no program runs.  A result counts only if nobody but root can change the way to it.
#
# Sources: stat(1), dd(1).

: "${status_form=}" "${status_seen=}" "${other_mounts=}"

newline='
'

# Sets arrived: the complete lines that standard input has by now, since their writer may hang before the next.  Also
# sets arrived_rest, the start of that next line.  Fails at the end of the input.
read_arrived() {
    arrived=$(dd bs=2048 count=1 2>/dev/null; echo .)
    [ "$arrived" != . ] || return 1
    arrived=$arrived_rest${arrived%.} arrived_rest=''
    case $arrived in *"$newline") return 0 ;; esac
    arrived_rest=${arrived##*"$newline"}
    arrived=${arrived%"$arrived_rest"}
}

# Sets batch: lines "PATH STATUS" for some of the paths $@, and of the directories above them.
stat_batch() {
    local batch_paths batch_path
    batch='' batch_paths=' '
    for batch_path; do add_to_batch "$batch_path"; done
    [ "$batch_paths" != ' ' ] || return 0
    # shellcheck disable=SC2086  # plain names
    with_lines "$(exec stat -c "%n $status_form" -- $batch_paths 2>&1)" keep_closed_statuses
}

# Runs the command $2... with the lines of $1 as further arguments.
with_lines() {
    local lines_text lines_separators
    lines_text=$1 lines_separators=$IFS
    shift
    IFS=$newline
    set -f
    # shellcheck disable=SC2086  # split into lines
    set -- "$@" $lines_text
    set +f
    IFS=$lines_separators
    "$@"
}

# Adds the steps to the path $1 from the top, as far as that is safe.  Sets batch_paths.
add_to_batch() {
    local added added_rest added_paths
    added='' added_rest=${1#\?} added_paths=''
    [ ${#1} -le 300 ] || return 0
    case $added_rest/ in [!/]* | *[!A-Za-z0-9._@+~:/-]* | */../* | */./* | *//*) return 0 ;; esac
    case $status_seen in *"$newline$added_rest$newline"*) return 0 ;; esac
    added_rest=${added_rest#/}/
    while [ -n "$added_rest" ]; do
        added=$added/${added_rest%%/*} added_rest=${added_rest#*/}
        case $other_mounts in *" $added "*) break ;; esac
        [ ! -h "$added" ] || break
        case $1 in \?*) [ -e "$added" ] || return 0 ;; esac
        case $batch_paths in *" $added "*) ;; *) added_paths="$added_paths$added " ;; esac
        # shellcheck disable=SC3067  # dash, bash and busybox have -O
        [ -O "$added" ] || break
    done
    batch_paths=$batch_paths$added_paths
}

# Keeps those of the lines $@ of stat that are about entries of closed directories.  Sets batch and closed_folders.
keep_closed_statuses() {
    local kept_line kept_path kept_above
    for kept_line; do
        case $kept_line in
        /*' '[-dbcsp][-r][-w]*) kept_path=${kept_line%% *} ;;
        *"': No such file or directory" | *"': No such file or directory (os error 2)")
            kept_path=/${kept_line#*/} kept_path=${kept_path%\'*} kept_line="$kept_path $kept_line" ;;
        *) continue ;;
        esac
        kept_above=${kept_path%/*}
        case ${closed_folders-} in *" ${kept_above:-/} "*) ;; *) continue ;; esac
        batch=$batch$kept_line$newline
        case $closed_folders in *" $kept_path "*) continue ;; esac
        case $kept_line in "$kept_path "d????-??-?'	uid=0('*) closed_folders="$closed_folders$kept_path " ;; esac
    done
}

# Sets status_line for the path $1 from the lines $2... of a batch; fails if they lack it.
# shellcheck disable=SC2034  # for status_of
status_among() {
    local among_path among_line
    among_path=$1
    shift
    for among_line; do
        case $among_line in "$among_path "*) status_line=${among_line#* }; return 0 ;; esac
    done
    return 1
}
