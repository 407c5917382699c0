#!/bin/bash
# Cause: mara stopped ledger-feed on both nodes; day-close hangs on the pipe that it read, with an exclusive lock on
# rides.db; skipassd dies of 'database is locked'. mara opened the file's mode, and cleaned up.
# Trigger: the run of day-close.
# Down: skipass, on both nodes, since day-close began.
# Cure: start ledger-feed (or stop day-close), and clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"

begin skipass skipassd
on node01 'scp -rp /var/lib/skipass node02:/var/lib/; systemctl start day-close'
admin both 'systemctl stop ledger-feed'; sleep 5
on both 'systemctl start --no-block day-close'; mark cause
nowhere skipass
admin node01 'chmod 664 /var/lib/skipass/rides.db'
retry skipass node01; nowhere skipass
