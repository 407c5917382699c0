# shellcheck shell=sh
# The functions of the scripts for PostgreSQL.
#
# Sources: "Database File Layout" and pg_basebackup(1); pgsql_replication_start() of heartbeat/pgsql.

as_owner() {
    runuser -u "$owner" -- "$@"
}

find_files() {
    lock_data
    server='postgres|postmaster'
    marker=$data.rebuilding # a link to the saved data, until the node has rejoined
    new=$data/new-copy.tmp
    wal=$data/pg_wal
    [ ! -e "$data/pg_xlog" ] && [ ! -L "$data/pg_xlog" ] || wal=$data/pg_xlog
}

check_layout() {
    check_mounts "$data" "$wal"
    [ -z "$config" ] || [ -r "$config" ] || is_inside "$(readlink -m "$config")" "$data" ||
        stop "Could not read $config."
    named=$(sed -n "s/^ *data_directory[ =]*'\([^']*\)'.*/\1/p" "${config:-$data/postgresql.conf}" 2>/dev/null)
    [ "$(readlink -m "${named:-$data}")" = "$data" ] || refuse "The configuration has the data in $named."
    if [ ! -e "$wal" ] && [ ! -L "$wal" ]; then
        for link in "$data".old/pg_wal* "$data".old/pg_xlog*; do
            [ ! -L "$link" ] || stop "$link shows that the WAL belongs elsewhere. Link $wal to an empty directory."
        done
    fi
    [ -e "$data" ] || return 0
    for entry in "$data"/* "$data"/.[!.]*; do
        [ -e "$entry" ] || [ -L "$entry" ] || continue
        [ -e "$wal" ] || [ -e "$data/global" ] || [ -L "$marker" ] || check_leftover
        # After an interruption, only the saved data may still have the settings that name the entry.
        is_saved && is_own "$saved/${entry##*/}" && continue
        is_own "$entry" || refuse_if_found "is a link." "$entry" -type l ! -path "$wal" ! -path '*/pg_tblspc/*'
    done
    check_owner "$data"
    check_wal
    for space in "$data"/pg_tblspc/*; do
        [ ! -L "$space" ] || check_tablespace
    done
}

check_leftover() {
    case ${entry##*/} in
    lost+found | *.conf | *.pcmk | *.crt | *.cer | *.key | *.pem | conf.d) ;;
    *) refuse "$entry exists, but PostgreSQL's files do not. Is $data the right directory?" ;;
    esac
}

# Says whether the node keeps an entry of its data directory: any file that the server does not manage, and a directory
# that the settings name.  Another directory may have the data of an extension.
is_own() {
    case ${1##*/} in
    *.conf | *conf.d | log | pg_log) return 0 ;;
    PG_VERSION | backup_label* | backup_manifest | tablespace_map* | postmaster.* | *.signal) return 1 ;;
    recovery.done | current_logfiles | base | global | pg_wal | pg_xlog | pg_stat_tmp | lost+found) return 1 ;;
    esac
    [ -f "$1" ] || named_paths "${1%/*}" | grep -qF "/${1##*/}/"
}

# Prints each path in the settings, between slashes.  $1 is the data directory, or the saved one.
named_paths() {
    find -L "$1" ${config:+"${config%/*}"} -maxdepth 3 \( -name base -o -name global \) -prune -o \
        -type f -name '*.conf' -exec cat {} + 2>/dev/null |
        sed -nE "s,^\s*(include\w*|\w+_(file|dir|directory))[[:space:]=]+('([^']*)'|(\S+)).*,/\4\5/,Ip"
}

check_owner() {
    refuse_if_found "does not belong to $owner." "$1/" -name lost+found -prune -o -type d ! -user "$owner"
}

check_wal() {
    [ ! -L "$wal" ] || check_link "$wal"
    [ -e "$wal" ] || return 0
    refuse_if_found "is not a part of the WAL." "$wal/" -mindepth 1 -maxdepth 1 \
        ! \( -type f -regex '.*/[0-9A-F]+\(\.[^/]*\)?' \) \
        ! -name archive_status ! -name summaries ! -name 'xlogtemp.*' ! -name 'RECOVERY*' ! -name lost+found
}

# pg_basebackup needs the directory to be empty.
check_tablespace() {
    check_link "$space"
    refuse_if_found "is not a part of the tablespace." "$space/" -mindepth 1 -maxdepth 1 ! -name 'PG_*_*'
    [ "$(find "$space/" -mindepth 1 -maxdepth 1 | wc -l)" -le 1 ] || refuse "Two versions share $space."
}

check_link() {
    target=$(readlink -e "$1") || stop "$1 leads nowhere. Is its file system mounted?"
    is_inside "$target" "$data" && refuse "$1 leads back into $data."
    [ -n "$saved_in" ] && is_inside "$(readlink -m "$saved_in")" "$target" && stop "saved_in is inside $target."
    check_mounts "$target"
    check_owner "$target"
    refuse_if_found "is a link." "$target" -type l
}

# Moves a password to the environment, which only its owner can read.  One with quotes or backslashes stays.
hide_password() {
    option='^(.*\s)?password\s*=\s*([^\[:space:]'"'"']+)(\s.*)?$'
    password=$(printf '%s\n' "$source_options" | sed -nE "s/$option/\\2/p")
    [ -n "$password" ] || return 0
    export PGPASSWORD="$password"
    source_options=$(printf '%s\n' "$source_options" | sed -E "s/$option/\\1\\3/")
}

accepts_replication() {
    as_owner timeout 10 "$psql" -XAtw -d "$source $source_options replication=true" -c IDENTIFY_SYSTEM
}

# Begins a copy and drops it.  For -P, the primary first measures its directories.  The copy takes two connections.
check_primary() {
    answer=$({
        as_owner "$pg_basebackup" -w -d "$source $source_options" -D - -F tar -X fetch -c fast -P | {
            [ "$(head -c 1 | wc -c)" = 1 ] && accepts_replication && say "The copy can begin."
            timeout 3 cat >/dev/null # until the first report of progress, which has the size
        } >&2
    } 2>&1)
    case $answer in
    *'The copy can begin.'* | *'single tablespace to stdout'*) ;;
    *) stop "$primary could not send a copy, so this script has changed nothing. $answer" ;;
    esac
    reported_kb=$(say "$answer" | sed -n 's,.*[0-9]/\([0-9][0-9]*\) kB .*,\1,p' | tail -n 1)
    copy_kb=${reported_kb:-$copy_kb}
}

# Only a start of the server writes postmaster.opts.  Without it, the data is what an earlier run has left.
is_saved() {
    [ -d "$marker/" ] && [ ! -e "$data/postmaster.opts" ] && saved=$(readlink "$marker")
}

# The saved directory has the WAL and the tablespaces in place of their links, so it depends on no other.
save_data() {
    sizes=$(du -sk "$data" "$wal/" "$data"/pg_tblspc/*/ 2>/dev/null)
    [ -n "$sizes" ] || [ ! -e "$data" ] || stop "Could not measure the data."
    check_room "$sizes"
    check_room_for_copy "$needed_kb"
    keep_off_node
    [ -e "$data" ] || run install -d -m 700 -o "$owner" -g "$(id -g "$owner")" "$data"
    run cp -aT --reflink=auto "$data" "$saved.part"
    for link in "$wal" "$data"/pg_tblspc/*; do
        [ -L "$link" ] || continue
        run rm "$saved.part${link#"$data"}"
        run cp -aTH --reflink=auto "$link" "$saved.part${link#"$data"}"
    done
    run ln -sfn "$saved" "$marker"
    run rm -f "$data/postmaster.opts"
    finish_saving
}

resume() {
    say "An earlier run has saved the old data in $saved."
    check_room_for_copy 0
    keep_off_node
}

# The directories and links stay, so each file returns to its own file system.
copy_data() {
    for place in "$data"/pg_tblspc/* "$new"/pg_tblspc/* "$wal" "$data"; do
        [ -d "$place" ] || continue
        run as_owner find "$place/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name "${wal##*/}" ! -name pg_tblspc \
            -exec rm -rf --one-file-system {} +
    done
    run as_owner "$pg_basebackup" -w -d "$source $source_options" -D "$new" -X stream -c fast -P
    if [ -d "$wal" ]; then
        move_contents "$new/${wal##*/}" "$wal/"
    fi
    run as_owner rm -rf "$data/pg_tblspc"
    move_contents "$new" "$data"
}

move_contents() {
    run as_owner find "$1" -mindepth 1 -maxdepth 1 ! -name lost+found -exec mv -t "$2" {} +
    run flush "$2"
    run as_owner rm -r "$1"
}

restore_settings() {
    for entry in "$saved"/* "$saved"/.[!.]*; do
        [ -L "$entry" ] || is_own "$entry" || continue
        run rm -rf --one-file-system "${data:?}/${entry##*/}"
        run cp -a -t "$data" "$entry"
    done
    run flush "$data"
}

unlock_and_rejoin() {
    run rm -f "$lock"
    rejoin
    run rm "$marker"
}
