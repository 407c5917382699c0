#!/bin/sh
# Takes one sample of each kind of database.  Part of the node program; see databases.sh.  The argument of each
# `sample_of_KIND` is the result of the sample before it.  docs/reference/bundle.md lists the queries.
#
# Sources: the defaults and logins of heartbeat/pgsql, redis and galera in resource-agents, and of PAF's pgsqlms;
# src/include/utils/pidfile.h and "Monitoring Database Activity" of PostgreSQL; INFO of Redis; Galera's status variables.

# PostgreSQL 10 and later.  Neither the text of a query nor the name of a client leaves the server.
postgresql_query="SELECT 'replay_paused ' || pg_is_wal_replay_paused() WHERE pg_is_in_recovery()
UNION ALL SELECT 'waiting_commit ' || pid || ' ' || floor(extract(epoch FROM query_start)) || concat(' ', backend_xid)
  FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query_start < now() - interval '3 s'
UNION ALL SELECT 'replica ' || state || ' ' || sync_state || ' ' || application_name FROM pg_stat_replication"

galera_query="SHOW GLOBAL STATUS WHERE Variable_name IN ('wsrep_ready', 'wsrep_local_state_comment',
  'wsrep_last_committed', 'wsrep_flow_control_active', 'wsrep_flow_control_requested', 'Threads_connected');
SHOW GLOBAL VARIABLES LIKE 'max_connections'"

usual_reserved_slots=3  # the default of superuser_reserved_connections

sample_of_postgresql() (
    owner=$(database_parameter pgdba "$(database_parameter system_user postgres)")
    folder=$(database_parameter datadir "$(database_parameter pgdata /var/lib/pgsql/data)")
    work='' read_file "$folder/postmaster.pid" head -c 4096 | {
        read -r server; read -r _; read -r _; read -r port; read -r sockets
        require_server "$server"
        programs=$(database_parameter pgctl "$(readlink "/proc/$server/exe")")
        programs=$(database_parameter bindir "${programs%/*}")
        require_postgresql_slot "$server" "$owner" "$programs" "$folder" "$1"
        # libpq takes anything else for a host, or for a list of them.
        case $sockets in *,* | [!/]* | '') unasked 'it has no Unix socket' ;; esac
        ask_postgresql "$owner" "$(database_parameter psql "$programs/psql")" "$sockets" "$port"
    }
)

# Prints what the processes of the server $1 show, and ends the sample if they take all ordinary slots.  The other
# arguments are its owner, the directories of its programs and its data, and the previous result.
require_postgresql_slot() {
    local slot_processes slot_control slot_limit slot_reserve
    slot_processes=$(postgresql_processes "$1")
    printf '%s\n' "$slot_processes" | matching '^connections \|^suspended \|^suspect '
    slot_control=$(run_client "$2" PGPASSWORD '' "$3/pg_controldata" "$4" | tr -s ' ')
    slot_limit=$(value_in "$slot_control" 'max_connections setting:')
    if [ "$5" != full ]; then
        is_count "$slot_limit" || slot_limit=$(postgresql_setting "$1" "$2" "$3" max_connections) || return 0
        slot_reserve=$(reserved_postgresql_slots "$1" "$2" "$3")
        [ "$(value_in "$slot_processes" connections)" -ge $((slot_limit - ${slot_reserve:-$usual_reserved_slots})) ] || return 0
        [ -n "$slot_reserve" ] || unasked 'it may have no connection to spare'
        # A standby records the limit of its primary, and its own may be higher.
        case $slot_control in *'state: in production'*) ;; *) unasked 'it may have no connection to spare' ;; esac
    fi
    printf '%s\n' "$slot_processes" | matching '^waiting_commit ' | head -n 1000
    end_as_full
}

# Reads the titles of the children of the server $1.  That of a client has "HOST(PORT)" or "[local]".
# shellcheck disable=SC2154  # `family_of` sets family
postgresql_processes() (
    family_of "$1"
    clients=0
    for pid in $family; do
        title='' role=process
        read -r title <"/proc/$pid/cmdline"
        case $title in
        'postgres: '*'walsender '* | 'postgres: '*'wal sender '*) role=walsender ;;
        'postgres: '*[0-9]')'* | 'postgres: '*' [local]'*) clients=$((clients + 1)) ;;
        esac
        case $role:$title in process:*' waiting for '[0-9A-F]*/*) title=${title##*/}; echo "waiting_commit $pid ${title%%[!0-9A-F]*}" ;; esac
        ! is_suspended "$pid" || { echo "suspended $pid $role"; suspect; }
    done
    echo "connections $clients"
)

# Arguments: the owner, psql, the directory of the socket, and the port.  A monitor_user may not see other sessions.
ask_postgresql() (
    answer=$(run_client "$1" PGPASSWORD '' env PGAPPNAME=ha-report PGDATABASE="$(database_parameter pgdb template1)" \
        PGOPTIONS="-c statement_timeout=2500 -c default_transaction_read_only=on -c search_path=pg_catalog" \
        "$2" -X -w -A -t -h "$3" -p "$4" -c "$postgresql_query") || end_unanswered $? "$answer"
    printf '%s\n' "$answer" | matching '^replay_paused \|^waiting_commit \|^replica ' | head -n 1000
    case $answer in *'replay_paused true'* | *'waiting_commit '*) suspect ;; esac
    echo 'result answered'
)

sample_of_redis() (
    folder=$(database_parameter rundir /var/run/redis)
    server=$(work='' read_file "$folder/$(database_parameter pidfile_name redis-server.pid)" head -c 20)
    require_server "$server"
    count_sockets "$server"
    [ "$1" != full ] || end_as_full
    file=$(database_parameter config "$(first_existing /etc/redis.conf /etc/redis/redis.conf)")
    require_redis_slot "$server" "$file"
    answer=$(run_client "$(database_parameter user redis)" REDISCLI_AUTH "$(last_setting "$file" 'requirepass[[:blank:]]')" \
        "$(database_parameter client_bin /usr/bin/redis-cli)" -s "$folder/$(database_parameter socket_name redis.sock)" INFO) ||
        end_unanswered $? "$answer"
    case $answer in *redis_version:*) ;; *) end_unanswered 1 "$answer" ;; esac
    answer=$(printf '%s\n' "$answer" | tr -d '\r' | redis_fields)
    printf '%s\n' "$answer"
    ! is_redis_suspect "$answer" || suspect
    echo 'result answered'
)

redis_fields() (
    while IFS=: read -r name text; do
        case $name in
        role | master_link_status | master_sync_in_progress | min_slaves_good_slaves | used_memory | maxmemory | maxmemory_policy | \
            mem_not_counted_for_evict | rdb_last_bgsave_status | aof_last_write_status | errorstat_OOM | errorstat_MISCONF)
            printf '%s %s\n' "$name" "${text#count=}" ;;
        esac
    done
)

is_redis_suspect() (
    case $1 in *'_status err'* | *'master_link_status down'* | *'min_slaves_good_slaves 0'*) exit 0 ;; esac
    case $1 in *noeviction* | *errorstat_OOM*) ;; *) exit 1 ;; esac
    limit=$(value_in "$1" maxmemory 0)
    case $limit in 0 | *[!0-9]*) exit 1 ;; esac
    [ "$(value_in "$1" used_memory 0)" -ge $((limit - limit / 100)) ]
)

# Prints what follows the pattern $2 in the last line of the file $1 that begins with it, without quotes.
# shellcheck disable=SC2295  # a pattern
last_setting() (
    work='' read_file "$1" head -c 1048576 | matching "${2%%[[=]*}" | {
        found=''
        while read -r line; do
            line=${line#export }
            [ "${line#$2}" = "$line" ] || found=${line#$2}
        done
        found=${found#"${found%%[![:blank:]]*}"}
        case $found in \"*\" | \'*\') found=${found#?} found=${found%?} ;; esac
        printf '%s\n' "$found"
    }
)

# Debian patches the agent's defaults.
sample_of_galera() (
    file=$(database_parameter pid "$(first_existing /var/run/mysql/mysqld.pid /var/run/mysqld/mysqld.pid)")
    server=$(work='' read_file "$file" head -c 20)
    require_server "$server"
    count_sockets "$server"
    [ "$1" != full ] || end_as_full
    require_galera_slot "$server"
    socket=$(database_parameter socket "$(first_existing /var/lib/mysql/mysql.sock /var/run/mysqld/mysqld.sock)")
    [ -n "$socket" ] || unasked 'it has no Unix socket'
    file=$(first_existing /etc/sysconfig/clustercheck /etc/default/clustercheck)
    login=$(database_parameter check_user "$(last_setting "$file" MYSQL_USERNAME=)")
    answer=$(run_client root MYSQL_PWD "$(database_parameter check_passwd "$(last_setting "$file" MYSQL_PASSWORD=)")" \
        "$(database_parameter client_binary mysql)" --no-defaults --protocol=socket --socket="$socket" --user="${login:-root}" \
        --local-infile=0 --skip-reconnect -N -B -e "$galera_query") || end_unanswered $? "$answer"
    answer=$(printf '%s\n' "$answer" | tr '\t' ' ' | matching '^wsrep_\|^Threads_connected \|^max_connections ')
    printf '%s\n' "$answer"
    # The server keeps one more connection for an administrator.
    if [ "$(value_in "$answer" Threads_connected)" -gt "$(value_in "$answer" max_connections)" ]; then end_as_full; fi
    case $answer in *'wsrep_ready OFF'* | *'wsrep_flow_control_active true'*) suspect ;; esac
    echo 'result answered'
)
