# shellcheck shell=sh
# The functions that all scripts can use.  A script gets only those that it calls.
#
# Nothing relies on `set -e`, which the shell ignores if a pasted script is followed by && or ||.

say() {
    printf '%s\n' "$*"
}

stop() {
    say "Stopped: $*" >&2
    exit 1
}

refuse() {
    stop "$* This script is not tested with such a layout, and has changed nothing."
}

# Shows a command, runs it, and stops if it fails.
run() {
    say "+ $*"
    "$@" || stop "The last command failed. Correct the cause, and run this script again."
}

# Repeats a command until it succeeds, 60 times at most.  $1 says what for.
await() {
    awaited=$1
    shift
    for _ in $(seq 60); do
        answer=$("$@" 2>&1) && return
        sleep 2
    done
    stop "Timed out waiting for $awaited. $answer"
}

check_node() {
    cd / || exit
    [ "$(id -u)" = 0 ] || stop "Run this script as root."
    [ "$(uname -n)" = "$node" ] || [ "$(crm_node -n)" = "$node" ] || stop "This script is for $node."
}

is_promoted() {
    crm_resource --resource "$clone" --locate | grep -qF -e ": $primary Promoted" -e ": $primary Master"
}

# Asks the cluster, and looks for a server that works in the data directory.
is_stopped() {
    running=$(crm_resource --resource "$clone" --locate 2>&1) || return
    say "$running" | sed 's/$/ /' | grep -F ": $node " && return 1
    processes=$(pgrep "$server") || [ $? = 1 ] || return
    for process in $processes; do
        directory=$(stat -Lc %d:%i "/proc/$process/cwd" 2>/dev/null) || continue
        [ "$directory" = "$(stat -Lc %d:%i "$data" 2>/dev/null)" ] || continue
        say "Process $process is using $data."
        return 1
    done
}

# The programs that this script starts inherit the lock, so it also excludes what is left of an earlier run.
lock_data() {
    [ "${data#/}" != "$data" ] || stop "The data directory, $data, is not an absolute path."
    data=$(readlink -f "$data") || stop "The directory above the data is missing. Is its file system mounted?"
    exec 9<"${data%/*}/"
    flock -n 9 || stop "Another script is still at work in ${data%/*}/."
}

# $1 says what is wrong with a file; the other arguments are for find.
refuse_if_found() {
    flaw=$1
    shift
    found=$(find "$@" -print -quit) || stop "Could not examine $1."
    [ -z "$found" ] || refuse "$found $flaw"
}

# Refuses a file system inside the directory $1, except at $2.  Stops if one that belongs there is not mounted.
check_mounts() {
    mounted=$(mount_points /proc/self/mounts) || stop "Could not list the mounts."
    inner=$(say "$mounted" | grep -F "$1/" | grep -vxF "${2-}")
    [ -z "$inner" ] || refuse "A file system is mounted at $inner."
    [ -e /etc/fstab ] || return 0
    mount_points /etc/fstab | while IFS= read -r point; do
        is_inside "$1" "$point" || is_inside "$point" "$1" || continue
        mountpoint -q "$point/" || stop "/etc/fstab has a file system for $point, which is not mounted."
    done || exit
}

mount_points() {
    awk '$1 !~ /^#/ && $2 ~ /^\// { gsub(/\\040/, " ", $2); sub(/\/$/, "", $2); print $2 }' "$1"
}

is_inside() {
    case $1/ in
    "$2"/*) return 0 ;;
    *) return 1 ;;
    esac
}

# Finds an unused name for the old data, and checks that it fits there.  $1 is what du -sk says of that data.
check_room() {
    saved_in=$(readlink -e "${saved_in:-${data%/*}/}") || stop "The directory in saved_in does not exist."
    is_inside "$saved_in" "$data" && stop "The old data cannot be saved inside $data."
    saved=$saved_in/${data##*/}.old
    number=1
    while [ -e "$saved" ] || [ -L "$saved" ]; do
        number=$((number + 1))
        saved=$saved_in/${data##*/}.old.$number
    done
    [ ! -e "$saved.part" ] || run rm -rf --one-file-system "$saved.part" # an interrupted attempt to save
    needed_kb=$(say "$1" | awk '{ sum += $1 } END { printf "%.0f", sum * 1.05 }')
    free_kb=$(df -Pk "$saved_in" | awk 'END { print $4 }')
    [ "$needed_kb" -lt "$free_kb" ] && return
    stop "The old data needs $needed_kb kB, and $saved_in has $free_kb kB. Make room, or set saved_in in this script."
}

# Sets room_kb: how large a new copy in $data can be, once the old data is removed and $1 kB of it are saved.
measure_room_for_copy() {
    volume=$data
    [ -e "$data" ] || volume=${data%/*}/
    room_kb=$({ df -Pk "$volume" | awk 'END { print $4 }' && du -skx "$data" 2>/dev/null; } |
        awk '{ sum += $1 } END { printf "%.0f", sum }')
    [ "$(stat -c %d "$volume")" != "$(stat -c %d "${saved_in:-${data%/*}/}")" ] || room_kb=$((room_kb - $1))
}

# Stops unless the new copy, of $copy_kb kB, fits.  $1 kB are still to be saved.
check_room_for_copy() {
    measure_room_for_copy "$1"
    say "$copy_kb" | grep -qx '[0-9][0-9]*' ||
        stop "The size of the data on $primary is not known. Run du -skL $data there, and set copy_kb in this script."
    [ "$copy_kb" -lt "$room_kb" ] && return
    stop "The data of $primary needs $copy_kb kB, and $data would have $room_kb kB." \
        "Make room, or set saved_in in this script."
}

flush() {
    sync -f "$1" 2>/dev/null || sync
}

# The saved data gets its name only once it is whole and on disk.
finish_saving() {
    run flush "$saved.part"
    run mv -T "$saved.part" "$saved"
    run flush "$saved"
    say "The old data is in $saved. Delete it once nobody needs it."
}

# For a server that fetches the data by itself.  After an interruption, what is left is saved under another name.
# If two directories have a file of the same name, both are saved, and the first gets a number.
save_and_remove_files() {
    sizes=$(for_data_files -exec du -sk {} +) || stop "Could not measure the data."
    check_room "$sizes"
    check_room_for_copy "$needed_kb"
    keep_off_node
    [ -n "$sizes" ] || return 0
    run mkdir -m 700 "$saved.part"
    run chown --reference="$data" "$saved.part"
    run for_data_files -exec cp -a --reflink=auto --backup=numbered -t "$saved.part" {} +
    finish_saving
    run for_data_files -exec rm -rf --one-file-system {} +
}

# The plan's first step has done this, but that may have been long ago.
keep_off_node() {
    hold
    await "$resource to stop on $node" is_stopped
}

# Without a primary, the cluster could promote this copy.
rejoin() {
    await "$primary to be promoted" is_promoted
    run crm_resource --cleanup --resource "$resource" --node "$node"
    release
}
