#!/bin/sh
# Finds out without a connection whether a database has one to spare.  Part of the node program; see databases.sh.
#
# Sources: the option -C of postgres; my_print_defaults(1); acceptCommonHandler() of Redis; /proc/net of proc(5).

is_count() { case $1 in '' | 0?* | *[!0-9]*) return 1 ;; esac; }

arguments_of_server() { tr '\0' '\n' <"/proc/$1/cmdline"; }

# Prints the value of the last line "NAME=VALUE" or "--NAME=VALUE" on standard input whose name matches $1.
last_option() { matching "^-*$1=" | tail -n 1 | cut -d = -f 2-; }

# Prints the number that the server $1, with the owner $2 and the programs in $3, has for the setting $4.
postgresql_setting() (
    number=$(arguments_of_server "$1" | last_option "$(echo "$4" | tr _ .)")
    if [ -z "$number" ]; then
        file=$(arguments_of_server "$1" | last_option config.file)
        number=$(run_client "$2" PGPASSWORD '' "$3/postgres" -C "$4" \
            -D "$(database_parameter pgdata /var/lib/pgsql/data)" ${file:+"--config_file=$file"} | tail -n 1)
    fi
    is_count "$number" && echo "$number"
)

# Prints how many slots ordinary clients cannot have.  The arguments are the same; the second setting came with version 16.
reserved_postgresql_slots() (
    for_superusers=$(postgresql_setting "$@" superuser_reserved_connections) || exit
    for_roles=$(postgresql_setting "$@" reserved_connections) || for_roles=0
    echo $((for_superusers + for_roles))
)

# Ends the sample of a server that has the $1 clients that its files allow.  Its limit may have been raised at run time.
end_at_limit() { echo "limit_in_files $1"; end_as_full; }

# Ends the sample if the server $1 has all the clients that its configuration $2 allows.
require_redis_slot() {
    local redis_limit
    redis_limit=$(last_setting "$2" 'maxclients[[:blank:]]')
    ! has_all_clients "$1" "${redis_limit:-10000}" '....' || end_at_limit "${redis_limit:-10000}"
}

# The same for Galera, whose members talk to each other on other ports.
require_galera_slot() {
    local galera_file galera_options galera_limit galera_port
    galera_file=$(arguments_of_server "$1" | last_option defaults.file)
    galera_options=$(run_client "$(database_parameter user mysql)" MYSQL_PWD '' my_print_defaults \
        ${galera_file:+"--defaults-file=$galera_file"} mysqld server mariadb mariadbd galera && arguments_of_server "$1") || return 0
    galera_limit=$(printf '%s\n' "$galera_options" | last_option max.connections)
    galera_port=$(printf '%s\n' "$galera_options" | last_option port)
    ! has_all_clients "$1" "${galera_limit:-151}" "$(printf %04X "${galera_port:-3306}")" || end_at_limit "${galera_limit:-151}"
}

# Says whether the server $1 has $2 clients, on Unix sockets and on the ports that match $3 in hexadecimal.  One more
# may be an administrator; any beyond that show that the limit was raised at run time.
# shellcheck disable=SC2012  # ls does not follow the links
has_all_clients() (
    is_count "$2" || exit
    own=$(ls -lnU "/proc/$1/fd/" | matching ' socket:' | cut -d '[' -f 2 | tr -d ']' | sort -u)
    [ "$(echo "$own" | wc -l)" -ge "$2" ] || exit
    clients=$({ echo "$own"; connected_sockets "$1" "$3" | sort -u; } | sort | uniq -d | wc -l)
    [ "$clients" -ge "$2" ] && [ "$clients" -le $(($2 + 1)) ]
)

# Prints the inodes of such connections in the network of the process $1.  An accepted Unix socket has a path.
connected_sockets() {
    cat "/proc/$1/net/tcp" "/proc/$1/net/tcp6" | matching ":$2 [0-9A-F:]* 0[18] " | cut -d : -f 2- | tr -s ' ' | cut -d ' ' -f 10
    tr -s ' ' <"/proc/$1/net/unix" | matching ' 0001 03 [0-9]* /' | cut -d ' ' -f 7
}
