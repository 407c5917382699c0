#!/bin/bash
# Cause: the cron job archive-books held /var/lib/ledger/.lock, which the monitor's ledgerctl needs.
# Down: ledger, for a restart.
# Cure: let the status do without that lock.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/timeouts/services.sh
. "$(dirname "$0")/services.sh"

trap "on node01 'rm /run/books'" EXIT
on node01 'touch /run/books'
await node01 '! flock -n /var/lib/ledger/.lock true'
timed_out ledger
