#!/bin/sh
# shellcheck source-path=SCRIPTDIR
# Removes the data of MariaDB on $node, and lets the node rejoin, so that Galera sends it a full state transfer.
# The old data is saved first.  Run this script as root on $node, and again after an error or an interruption.
set -u
export LC_ALL=C

node='{node}'
primary='{primary}'
resource='{resource}'
clone='{clone}'
data='{directory}'
config='{config|}'
further_options='{additional_parameters|}'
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
    lock_data
    server='mysqld|mariadbd'
    settings='.*\.\(cnf\|pem\|crt\|cer\|key\|enc\)' # the node keeps its own
    hallmarks='.*/\(ibdata1\|aria_log_control\|galera\.cache\)'
    options=$(my_print_defaults ${config:+"--defaults-file=$config"} --mysqld) ||
        refuse "MariaDB's my_print_defaults could not read the server's options."
    find_directory "$(option innodb_log_group_home_dir)"
    redo_directory=$outside
    binlog=$(option log_bin)
    find_directory "$(dirname "$binlog")"
    binlog_directory=$outside
    binlog=${binlog##*/}
    binlog=${binlog%.*}
}

# Prints the last value of the option $1, which can be spelt with dashes, too.
option() {
    pattern=$(say "$1" | tr _ .)
    { say "$options" && say "$further_options" | tr ' ' '\n'; } | sed -n "s/^--\(loose.\)\?$pattern=//p" | tail -n 1
}

# Sets $outside to the directory $1, or to nothing if that is the data directory.
find_directory() {
    outside=$(cd "$data" && cd -P "${1:-.}" && pwd) || stop "Could not enter ${1:-$data}."
    if [ "$outside" = "$data" ]; then
        outside=
    elif is_inside "$outside" "$data"; then
        refuse "The logs have their own directory inside $data."
    fi
}

# The hallmarks come last, so that the directory is still recognised after an interrupted removal.
for_data_files() {
    find "$data" -mindepth 1 -maxdepth 1 ! -name lost+found ! -regex "$settings" ! -regex "$hallmarks" "$@" || return
    if [ -n "$redo_directory" ]; then
        find "$redo_directory" -maxdepth 1 -name 'ib_logfile*' "$@" || return
    fi
    if [ -n "$binlog_directory" ]; then
        find "$binlog_directory" -maxdepth 1 \
            \( -name "$binlog.[0-9]*" -o -name "$binlog.index" -o -name "$binlog.state" \) "$@" || return
    fi
    find "$data" -mindepth 1 -maxdepth 1 -regex "$hallmarks" "$@"
}

check_layout() {
    for place in "$data" "$redo_directory" "$binlog_directory"; do
        [ -z "$place" ] || check_mounts "$place"
    done
    [ -n "$(find "$data" -mindepth 1 -maxdepth 1 -regex "$hallmarks")" ] ||
        refuse_if_found "exists, but ibdata1 does not. Is $data the right directory?" \
            "$data" -mindepth 1 -maxdepth 1 ! -name lost+found ! -regex "$settings"
    refuse_if_found "is a link." "$data" -type l ! -regex "$settings"
    link=$(for_data_files -type l -print)
    [ -z "$link" ] || refuse "$link is a link."
    refuse_if_found "stands for a table in another directory." "$data" -name '*.isl'
    for name in innodb_data_home_dir innodb_data_file_path innodb_undo_directory aria_log_dir_path \
        log_basename wsrep_data_home_dir rocksdb_datadir rocksdb_wal_dir tokudb_data_dir tokudb_log_dir; do
        case $(option $name) in
        "$data" | "$data/" | ./) ;;
        */* | ..) refuse "The option $name puts files elsewhere." ;;
        esac
    done
    for name in log_bin_index relay_log relay_log_index; do
        find_directory "$(dirname "$(option $name)")"
        [ -z "$outside" ] || [ "$(option $name)" = "$binlog_directory/$binlog.index" ] ||
            refuse "The option $name puts files elsewhere."
    done
    case $(option wsrep_provider_options) in
    *base_dir*) refuse "The option base_dir of Galera puts files elsewhere." ;;
    esac
    [ "$(option wsrep_sst_method)" != mysqldump ] || refuse "A transfer by mysqldump needs a server that has data."
}

. ../functions/common.sh
. ../functions/ban.sh

main
