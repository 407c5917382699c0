#!/bin/bash
# Cause: the timer's job month-end locked the table orders, which monitor_sql reads. PostgreSQL was well.
# Down: db, for a restart.
# Cure: a monitor_sql that reads no business table.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/timeouts/services.sh
. "$(dirname "$0")/services.sh"

on node01 'systemctl restart month-end.timer'
timed_out db
