#!/bin/bash
# Cause: all of node02 stood still, as a paused virtual machine does, until it was fenced. The network was well.
# Down: node02.
# Cure: ask the hypervisor's owner.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/timeouts/services.sh
. "$(dirname "$0")/services.sh"

boot=$(boot_id node02)
group=$(findmnt -nf -t cgroup2 -o TARGET)/unitlab${HALAB_DIR//\//-}/node02
trap 'echo 0 >"$group/cgroup.freeze"' EXIT
echo 1 >"$group/cgroup.freeze"
end=$((SECONDS + 150))
while grep -q 'populated 1' "$group/init.scope/cgroup.events" && [ $SECONDS -lt $end ]; do sleep .3; done
echo 0 >"$group/cgroup.freeze"
rebooted node02 "$boot"
joined node02
