#!/bin/sh
# Notes what it takes to rebuild a standby of PostgreSQL, without connecting to a server.  Part of the node program; it
# uses databases.sh.  The lines "NAME VALUE" of each resource stand below "==> RESOURCE".
#
# Source: "Database File Layout" of PostgreSQL.

database_layouts() (
    [ -n "$(cib_lines ' type="pgsql')" ] || exit 127
    as_root
    cd / || exit
    for resource in $(database_candidates); do layout_of_postgresql "$resource" 2>/dev/null; done | titled database-layout
)

# Runs as the owner of the data directory $1.  That account can set the links, so only its own directories count.
# shellcheck disable=SC2016
postgresql_links='cd -P "$1" && [ -O . ] && read -r version <PG_VERSION || exit
printf "directory %s\nversion %d\n" "$PWD" "${version%%.*}"
for link in pg_wal pg_xlog pg_tblspc/*; do
    [ ! -h "$link" ] || (cd -P "$link" && [ -O . ] && printf "link %s %s\n" "$link" "$PWD") || exit
done'

# Likewise, if a recipe has saved the data, and no server has run on its replacement.
# shellcheck disable=SC2016
postgresql_unfinished='cd -P "$1" && [ -O . ] && [ ! -e postmaster.opts ] && read -r version <"$PWD.old/PG_VERSION" || exit
printf "directory %s\nversion %d\nunfinished yes\n" "$PWD" "${version%%.*}"
for link in pg_wal pg_xlog pg_tblspc/*; do
    [ ! -h "$link" ] || (cd -P "$link" && [ -O . ] && printf "link %s %s\n" "$link" "$PWD")
done
exit 0'

# Likewise, for the directory $1 of the pgsql agent.
# shellcheck disable=SC2016
postgresql_lock='cd "$1" && if [ -f PGSQL.lock ]; then echo locked yes; else echo locked no; fi'

layout_of_postgresql() (
    database_settings=$(services_named "$1")
    case $(value_in "$database_settings" 'agent ocf heartbeat') in pgsql | pgsqlms) ;; *) exit 0 ;; esac
    owner=$(database_parameter pgdba "$(database_parameter system_user postgres)")
    folder=$(database_parameter datadir "$(database_parameter pgdata /var/lib/pgsql/data)")
    links=$(run_client "$owner" PGPASSWORD '' /bin/sh -c "$postgresql_unfinished" sh "$folder") ||
        links=$(run_client "$owner" PGPASSWORD '' /bin/sh -c "$postgresql_links" sh "$folder") || exit 0
    printf '==> %s\n%s\n' "$1" "$links" | head -n 200
    run_client "$owner" PGPASSWORD '' /bin/sh -c "$postgresql_lock" sh "$(database_parameter tmpdir /var/lib/pgsql/tmp)" |
        matching '^locked '
    note_progress
)
