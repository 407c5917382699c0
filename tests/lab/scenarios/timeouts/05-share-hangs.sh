#!/bin/bash
# Cause: /mnt/share hung on node01 (its FUSE server, bindfs, was stopped) during a planned restart; the unit's ExecStartPre copies a file from it.
# Down: portal, until it started on node02.
# Cure: mend the share, and clean up.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/timeouts/services.sh
. "$(dirname "$0")/services.sh"

role portal Stopped
pid=$(on node01 'systemctl show -P MainPID share')
trap 'on node01 "kill -CONT $pid"' EXIT
on node01 "kill -STOP $pid; crm_resource -r portal --meta -d target-role"
await node01 'crm_failcount -G -r portal -N node01 | grep -q INFINITY'
