#!/bin/bash
# Cause: the ExecStop of the unit spool waited for /var/lib/spool.lock, which spool-backup.service held. node02 was fenced.
# Down: spool, which was to stop anyway.
# Cure: let the backup work on a snapshot.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/timeouts/services.sh
. "$(dirname "$0")/services.sh"

put both /etc/systemd/system/spool.service <<<$'[Service]\nExecStart=/bin/sleep infinity\nExecStop=/usr/bin/flock /var/lib/spool.lock true'
configure "$(STOP_TIMEOUT=20s primitive spool systemd:spool)" "$(location spool node02 50)"
running spool node02
boot=$(boot_id node02)
on node02 'systemd-run -q --unit spool-backup flock /var/lib/spool.lock sleep 300'
role spool Stopped
rebooted node02 "$boot"
settle
