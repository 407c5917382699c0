#!/bin/sh
# Asks the local servers of PostgreSQL, Redis and Galera for their status.  Part of the node program; see node.sh.  It
# uses database_kinds.sh, database_slots.sh, pending.sh, resources.sh, service_files.sh and safe_reading.sh.
#
# Each sample stands below "==> RESOURCE KIND", as lines "NAME VALUE".  Its `result` is answered, silent, full, or
# unasked with a reason.  Only a sample with the line "suspect" is followed by a second one.
#
# Input: with_databases.

: "${with_databases=}"

query_limit_s=3
between_samples_s=2

databases() (
    [ -n "$with_databases" ] && [ -n "$(cib_lines ' type="pgsql\| type="redis"\| type="galera"')" ] || exit 127
    as_root
    cd / || exit
    for resource in $(database_candidates); do look_at_database "$resource" 2>/dev/null; done | titled databases
)

# Prints the resources that may be databases.  One with a template has its agent there.
# shellcheck disable=SC2154  # `attribute` sets value
database_candidates() (
    cib_lines '<primitive ' | while IFS= read -r line; do
        case $line in *' type="pgsql'* | *' type="redis"'* | *' type="galera"'* | *' template="'*) ;; *) continue ;; esac
        attribute id "$line"
        case $value in *[!A-Za-z0-9._-]*) ;; *) echo "$value" ;; esac
    done
)

look_at_database() {
    local database_settings kind first
    database_settings=$(services_named "$1")
    case $(value_in "$database_settings" 'agent ocf heartbeat') in
    pgsql | pgsqlms) kind=postgresql ;;
    redis) kind=redis ;;
    galera) kind=galera ;;
    *) return 0 ;;
    esac
    first=$(sample_of "$1" $kind '')
    printf '%s\n' "$first"
    note_progress
    [ -n "$(value_in "$first" suspect)" ] || return 0
    sleep $between_samples_s
    sample_of "$1" $kind "$(value_in "$first" result)"
    note_progress
}

# Prints a sample of the resource $1, of the kind $2.  $3 is the result of the sample before it.
sample_of() (
    printf '==> %s %s\ntime %s\n' "$1" "$2" "$(date +%s)"
    pending=$(pending_operations) || unasked 'Pacemaker does not answer'
    [ -z "$(value_in "$pending" "$1")" ] || unasked 'an operation is pending'
    "sample_of_$2" "$3"
)

# Ends a sample for the reason $1.
unasked() { echo "result unasked: $1"; exit 0; }

suspect() { echo 'suspect yes'; }

# Ends the sample of a server that has no connection to spare.
end_as_full() { suspect; echo 'result full'; exit 0; }

# Prints the rest of the first line of $1 that begins with the words $2, or else $3.
value_in() {
    local value_break value_rest
    value_break='
'
    value_rest=$value_break$1
    case $value_rest in
    *"$value_break$2 "*) value_rest=${value_rest#*"$value_break$2 "} value_rest=${value_rest%%"$value_break"*} ;;
    *) value_rest='' ;;
    esac
    printf '%s\n' "${value_rest:-${3-}}"
}

database_parameter() { value_in "$database_settings" "parameter $1" "${2-}"; }

# Prints the first of the paths that exists.
first_existing() {
    local existing
    for existing; do
        [ ! -e "$existing" ] || { printf '%s\n' "$existing"; return; }
    done
}

# Ends the sample unless the process $1 exists, and is not suspended: a connection would only wait in its queue.
require_server() {
    case $1 in '' | *[!0-9]*) unasked 'no server was found' ;; esac
    [ -e "/proc/$1" ] || unasked 'no server was found'
    is_suspended "$1" || return 0
    echo "suspended $1 server"
    suspect
    unasked 'its server is suspended'
}

is_suspended() {
    local suspended_stat
    read -r suspended_stat <"/proc/$1/stat" || return
    case ${suspended_stat##*) } in 'T '*) ;; *) return 1 ;; esac
}

# shellcheck disable=SC2012  # ls does not follow the links
count_sockets() { echo "connections $(ls -lnU "/proc/$1/fd/" | matching ' socket:' | wc -l)"; }

# Runs the client $4... as the user $1, with the password $3 in the variable $2.  The password goes through a pipe, as
# the arguments of env are public.
# shellcheck disable=SC2016,SC2030,SC2034,SC2154  # for another shell; safe_reading.sh has the variables
run_client() (
    account=$(id -u -- "$1") || exit
    note_groups "$1"
    account_groups=$groups_noted variable=$2 secret=$3
    shift 3
    printf '%s\n' "$secret" | as_account timeout -k 1 $query_limit_s /bin/sh -c \
        'IFS= read -r secret; [ -z "$secret" ] || export "$0=$secret"; exec "$@"' "$variable" "$@" 2>&1
)

# Ends a sample after a query that failed with the status $1 and the text $2.  That is not kept, as it may quote a login.
end_unanswered() {
    case $1:$2 in
    124:* | 137:* | *'statement timeout'*) suspect; echo 'result silent'; exit 0 ;;
    *'too many clients'* | *'remaining connection slots'* | *'Too many connections'* | *'max number of clients'*) end_as_full ;;
    12[67]:*) unasked 'its client cannot be run' ;;
    *) unasked 'the login or the query was refused' ;;
    esac
}
