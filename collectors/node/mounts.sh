#!/bin/sh
# Knows the mounts that may hang, and names those that do.  Part of the node program; see node.sh.
#
# Sources: /proc/mounts of proc(5), df(1), stat(1).

: "${work=}" "${mounts_are_noted=}"

mount_answer_s=2

# Sets remote_folders (network mounts, whose server may be down), automatic_folders (autofs, mounted on access),
# shared_folders (cluster file systems, which wait while a lost node is not fenced) and other_mounts (all but / and /usr).
note_mounts() {
    [ -n "$mounts_are_noted" ] || with_lines "$(exec cat /proc/mounts)" sort_out_mounts
}

# Sets remote_folders, automatic_folders, shared_folders and other_mounts from the lines $@ of /proc/mounts.  After each
# `read` of bash, the kernel would list the mounts from the first one again.
sort_out_mounts() {
    local mount_line mount_folder mount_type
    remote_folders='' automatic_folders='' shared_folders='' other_mounts=' '
    for mount_line; do
        mount_line=${mount_line#* }
        mount_folder=${mount_line%% *} mount_type=${mount_line#* } mount_type=${mount_type%% *}
        case $mount_folder in / | /usr) ;; *) other_mounts="$other_mounts$mount_folder " ;; esac
        case $mount_type:$mount_folder in
        *:/ | *:/proc/* | *[*?[]*) ;;
        autofs:*) automatic_folders="$automatic_folders $mount_folder" ;;
        gfs2:* | ocfs2:*) shared_folders="$shared_folders $mount_folder" ;;
        nfs:* | nfs4:* | cifs:* | smb3:* | ceph:* | fuse.*) remote_folders="$remote_folders $mount_folder" ;;
        esac
    done
}

# Reads the mounts once for all items of a phase.  Sets mounts_are_noted.
note_mounts_for_phase() {
    mounts_are_noted=''
    note_mounts
    mounts_are_noted=yes
}

# Prints how full the file systems are.  df waits for one whose server is down, and then prints nothing at all.
free_space() {
    run_installed 'df -h'
    [ $? = 124 ] || { run_installed 'df -i'; return; }
    name_hung_mounts
    run_installed 'df -h -x gfs2 -x ocfs2 -l' 'df -i -x gfs2 -x ocfs2 -l'
}

# Asks all network and cluster mounts at once, and notes those that do not answer; bundle_format.py knows the words.
# /proc/mounts has a blank as \040.
name_hung_mounts() (
    note_mounts
    [ -n "$remote_folders$shared_folders" ] || exit 0
    set --
    for folder in $remote_folders $shared_folders; do
        { exec >/dev/null 2>&1; stat -f -- "$(printf %b "$folder")"; : >"$work/answered.$#"; } &
        set -- "$@" "$#:$!:$folder"
    done
    measure_pace
    sleep $((mount_answer_s * ${pace:-1}))
    for asked_mount; do
        [ ! -e "$work/answered.${asked_mount%%:*}" ] || continue
        asked_mount=${asked_mount#*:}
        kill_job "${asked_mount%%:*}"
        note_timeout "the mount ${asked_mount#*:} does not answer"
    done
)
