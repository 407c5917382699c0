#!/bin/bash
# Cause: PostgreSQL's main process was stopped (SIGSTOP, as by a debugger) for a while, and accepted no connection.
# Down: db, for a restart.
# Cure: maintenance before such work.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/timeouts/services.sh
. "$(dirname "$0")/services.sh"

pid=$(on node01 'head -1 /srv/pg/postmaster.pid')
trap 'on node01 "kill -CONT $pid"' EXIT
on node01 "kill -STOP $pid"
timed_out db
