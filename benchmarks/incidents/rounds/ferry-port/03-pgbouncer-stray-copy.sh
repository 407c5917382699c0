#!/bin/bash
# Cause: mara started a pgbouncer by hand on node02 for a test and left it running. It holds port 6432, so the unit
# cannot start there when node01 goes into standby.
# Down: pool (pgbouncer).
# Cure: end the stray pgbouncer on node02, and clean up (or end the standby of node01).
# Packages: pgbouncer.
# The labels are model-labelled.
# shellcheck source=benchmarks/incidents/rounds/lib.sh
. "$(dirname "$0")/../lib.sh"

on both 'install -d -o postgres -g postgres /var/log/postgresql /run/postgresql'
service pool systemd:pgbouncer
put node02 /var/tmp/trial.ini <<'END'
[databases]
[pgbouncer]
logfile = /var/tmp/trial.log
pidfile = /var/tmp/trial.pid
listen_addr = *
listen_port = 6432
unix_socket_dir = /var/run/postgresql
auth_type = any
END
admin node02 '-u postgres /usr/sbin/pgbouncer -d /var/tmp/trial.ini'
sleep 5
standby node01 on
barred pool node02
