# shellcheck shell=sh
# A former primary that crashed with a row that its successor lacks.  With VARIANT=tablespace, the table is in one.

case $("$PREFIX/bin/pg_config" --version) in
*' 9.'*) WAL=$DATA/pg_xlog ;;
*) WAL=$DATA/pg_wal ;;
esac

pg() { runuser -u postgres -- "$@"; }
sql() { "$PREFIX/bin/psql" -XAtq -U postgres -h "$1" -d template1 -c "$2"; }

start_own() {
    config=$DATA/postgresql.conf
    [ ! -d $NODE/etc ] || config=$NODE/etc/postgresql.conf
    runuser -u postgres -- "$PREFIX/bin/postgres" -D $DATA -h 127.0.0.1 -k '' -c config_file="$config" "$@" \
        >/mnt/own.log 2>&1 &
    eventually sql 127.0.0.1 'SELECT 1'
}

stop_own() {
    kill -"${1:-QUIT}" "$(head -n 1 $DATA/postmaster.pid)"
    wait
}

start_standby() {
    source="'host=127.0.0.2 application_name=node01'"
    if [ "$WAL" = $DATA/pg_xlog ]; then
        printf 'standby_mode = on\nrecovery_target_timeline = latest\nprimary_conninfo = %s\n' "$source" >$DATA/recovery.conf
        start_own "$@"
    else
        touch $DATA/standby.signal
        start_own -c primary_conninfo='host=127.0.0.2 application_name=node01' "$@"
    fi
}

# The primary sees its own files under the same paths, as a tablespace requires.
run_primary() {
    unshare --mount sh -c "mount --bind /mnt/primary $NODE && exec runuser -u postgres -- \
        $PREFIX/bin/postgres -D $DATA -h 127.0.0.2 -k ''" >/mnt/primary.log 2>&1 &
    eventually sql 127.0.0.2 'SELECT 1'
}

stop_primary() {
    [ -e /mnt/primary/data/postmaster.pid ] || return 0
    kill -INT "$(head -n 1 /mnt/primary/data/postmaster.pid)"
    eventually test ! -e /mnt/primary/data/postmaster.pid
}

create() {
    cd /
    install -d -o postgres $NODE $NODE/tmp $NODE/space /mnt/primary
    if [ "$WAL" = $DATA/pg_xlog ]; then
        pg "$PREFIX/bin/initdb" -N -A trust -k -D $DATA
        printf '%s\n' 'wal_level = replica' 'max_wal_senders = 4' 'hot_standby = on' >>$DATA/postgresql.conf
    else
        pg "$PREFIX/bin/initdb" -N -A trust -k -D $DATA --wal-segsize=1
        echo 'wal_keep_size = 128' >>$DATA/postgresql.conf
    fi
    printf '%s\n' 'fsync = off' 'shared_buffers = 1MB' 'max_connections = 20' 'autovacuum = off' >>$DATA/postgresql.conf
    printf 'host %s all 127.0.0.0/8 trust\n' all replication >>$DATA/pg_hba.conf
    start_own
    sql 127.0.0.1 "UPDATE pg_database SET datistemplate = false WHERE datname = 'template0'"
    sql 127.0.0.1 'DROP DATABASE template0'
    sql 127.0.0.1 'DROP DATABASE postgres'
    sql 127.0.0.1 'CREATE TABLE orders (n int)'
    if [ "$VARIANT" = tablespace ]; then
        sql 127.0.0.1 "CREATE TABLESPACE space LOCATION '$NODE/space'"
        sql 127.0.0.1 'ALTER TABLE orders SET TABLESPACE space'
    fi
    stop_own INT
    cp -aT $NODE /mnt/primary
    fail_over
    echo '# own' >>$DATA/pg_ident.conf
    touch $NODE/tmp/PGSQL.lock
    cp -a $NODE /mnt/template
    cp -a /mnt/primary /mnt/primary-template
}

fail_over() {
    start_own
    sql 127.0.0.1 'INSERT INTO orders VALUES (-1)'
    stop_own
    rm -f $DATA/postmaster.pid
    if [ "$WAL" = $DATA/pg_xlog ]; then
        echo 'standby_mode = on' | pg tee /mnt/primary/data/recovery.conf
    else
        touch /mnt/primary/data/standby.signal
        touch $DATA/standby.signal # the agent writes it before it finds its lock file
    fi
    run_primary
    pg "$PREFIX/bin/pg_ctl" -W -D /mnt/primary/data promote
    eventually sql 127.0.0.2 'INSERT INTO orders VALUES (1)'
    stop_primary
}

start_primary() {
    cd /
    stop_primary
    rm -r /mnt/primary
    cp -a /mnt/primary-template /mnt/primary
    run_primary
}

gather() { cp -aL $DATA/. "$1"; }

configuration_elsewhere() {
    install -d -o postgres $NODE/etc
    mv $DATA/postgresql.conf $DATA/pg_*.conf $NODE/etc
    printf "%s = '%s'\n" data_directory $DATA hba_file $NODE/etc/pg_hba.conf ident_file $NODE/etc/pg_ident.conf \
        >>$NODE/etc/postgresql.conf
}

# Both nodes have files of these names, each with its own contents.
own_files() {
    for place in $DATA /mnt/primary/data; do
        pg mkdir -p $place/messages $place/settings.d $place/tls $place/extension
        for file in server.cer .secret messages/log settings.d/more.conf tls/ca extension/data; do
            echo "# $place" | pg tee $place/$file
        done
    done
    echo 'unknown = 1' | pg tee /mnt/primary/data/settings.d/primary.conf
    printf '%s\n' "include_dir 'settings.d'" 'LOG_DIRECTORY=messages' >>$DATA/postgresql.conf
    echo "ssl_ca_file = '$DATA/tls/ca'" >>$DATA/settings.d/more.conf
}

has_rows_of_primary() {
    [ "$(sql 127.0.0.1 'TABLE orders ORDER BY n')" = "$(sql 127.0.0.2 'TABLE orders ORDER BY n')" ]
}

check_standby() {
    cd /
    start_standby "$@"
    sql 127.0.0.2 'INSERT INTO orders SELECT max(n) + 1 FROM orders'
    eventually has_rows_of_primary
    sh /mnt/wait
    stop_own
}

has_own_settings() {
    cat $DATA/pg_ident.conf $NODE/etc/pg_ident.conf 2>/dev/null | grep -x '# own'
    [ -e /mnt/old/server.cer ] || return 0
    for entry in server.cer .secret messages settings.d tls; do
        diff -r /mnt/old/$entry $DATA/$entry
    done
    diff -r /mnt/primary/data/extension $DATA/extension
}

invalidate_slot() {
    sql 127.0.0.2 "SELECT pg_create_physical_replication_slot('db', true)"
    sql 127.0.0.2 'ALTER SYSTEM SET idle_replication_slot_timeout = 1'
    sql 127.0.0.2 'SELECT pg_reload_conf(), pg_sleep(2)'
    sql 127.0.0.2 CHECKPOINT
    sql 127.0.0.2 'ALTER SYSTEM RESET ALL'
    sql 127.0.0.2 'SELECT pg_reload_conf()'
}
