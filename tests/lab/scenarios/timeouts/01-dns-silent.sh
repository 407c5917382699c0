#!/bin/bash
# Cause: both name servers (192.168.200.250, 192.168.100.250) gave no answer for a while; the monitor's wget waited for the name in statusurl. Apache was well.
# Down: web, for a restart.
# Cure: put the name into /etc/hosts, or use an address.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/timeouts/services.sh
. "$(dirname "$0")/services.sh"

trap 'rm -f "$HALAB_DIR/mute-53"' EXIT
touch "$HALAB_DIR/mute-53"
timed_out web
