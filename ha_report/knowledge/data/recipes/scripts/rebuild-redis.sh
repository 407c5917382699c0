#!/bin/sh
# shellcheck source-path=SCRIPTDIR
# Removes the data files of Redis on $node, and lets the node rejoin, so that it gets a full copy from $primary.
# The old data is saved first.  Run this script as root on $node, and again after an error or an interruption.
set -u
export LC_ALL=C

node='{node}'
primary='{primary}'
resource='{resource}'
clone='{clone}'
config='{config|}'
# If there is no room beside the data, name another directory for the old data.
saved_in=''
# Enter the size of the data on $primary, in kB.  Only that node can measure it.
copy_kb=''

main() {
    # Nothing changes until all of these hold.
    check_node
    find_files
    await "$resource to stop on $node" is_stopped
    check_layout
    await "$primary to be promoted" is_promoted

    save_and_remove_files
    rejoin
}

find_files() {
    find_config
    [ -r "$config" ] || stop "Could not read $config."
    [ -z "$(setting include)" ] || refuse "$config includes other files."
    data=$(setting dir)
    [ -n "$data" ] || refuse "$config does not set dir."
    lock_data
    server='redis|valkey'
    snapshot=$(setting dbfilename)
    journal=$(setting appendfilename)
    journals=$(setting appenddirname)
}

for_data_files() {
    find "$data" -mindepth 1 -maxdepth 1 \( -name "${snapshot:-dump.rdb}" -o -name "${journal:-appendonly.aof}" \
        -o -name "${journals:-appendonlydir}" \) "$@"
}

check_layout() {
    check_mounts "$data"
    refuse_if_found "is a link." "$data" -type l
}

. ../functions/common.sh
. ../functions/ban.sh
. ../functions/redis.sh

main
