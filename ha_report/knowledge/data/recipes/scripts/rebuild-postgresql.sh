#!/bin/sh
# shellcheck source-path=SCRIPTDIR
# Replaces the PostgreSQL data of $node with a copy of $primary's, and lets the node rejoin.
# The old data is saved first.  Run this script as root on $node, and again after an error or an interruption.
set -u
export LC_ALL=C

node='{node}'
primary='{primary}'
resource='{resource}'
clone='{clone}'
data='{directory}'
config='{config|}'
lock='{lock}'
owner='{pgdba|postgres}'
source='host={master_ip|{primary}} port={pgport|5432} user={repuser|postgres}'
source_options='{primary_conninfo_opt|}'
psql='{psql|psql}'
pg_basebackup='{pg_basebackup|pg_basebackup}'
# If there is no room beside the data, name another directory for the old data.
saved_in=''
# If $primary has tablespaces, it does not tell the size of its data.  Then enter that here, in kB.
copy_kb=''

main() {
    # Nothing changes until all of these hold.
    check_node
    find_files
    hide_password
    await "$resource to stop on $node" is_stopped
    check_layout
    await "$primary to be promoted" is_promoted
    await "$primary to accept a replication connection" accepts_replication
    check_primary

    if is_saved; then
        resume
    else
        save_data
    fi
    copy_data
    restore_settings
    unlock_and_rejoin
}

. ../functions/common.sh
. ../functions/ban.sh
. ../functions/postgresql.sh

main
