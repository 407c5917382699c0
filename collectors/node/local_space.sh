#!/bin/sh
# Prints how full the local, writable file systems are, in the format of disks.txt.  Part of the node program; see node.sh.
#
# It starts three programs, however many mounts there are.  df gets their names, so it asks no network or cluster file
# system, which may hang.  $1 is the table of mounts; proc(5) describes it.

local_space() {
    local space_table space_folder space_type space_options
    space_table=$1
    set --
    while read -r _ space_folder space_type space_options _; do
        case $space_options in rw | rw,*) ;; *) continue ;; esac
        case $space_type:$space_folder in
        ext[234]:* | xfs:* | btrfs:* | zfs:* | reiserfs:* | jfs:* | f2fs:* | tmpfs:* | overlay:/) ;;
        *) continue ;;
        esac
        while [ "${space_folder#*\\040}" != "$space_folder" ]; do
            space_folder="${space_folder%%\\040*} ${space_folder#*\\040}"
        done
        set -- "$@" "$space_folder"
    done <"$space_table"
    [ $# -gt 0 ] || return 127
    echo '$ df -h'
    df -P -h "$@"
    printf '\n%s\n' '$ df -i'
    df -P -i "$@"
    printf '\n%s\n' '$ cat /proc/mounts'
    cat "$space_table"
} 2>/dev/null
