#!/bin/bash
# Cause: the packets of the API at 192.168.200.250:8090, which the monitor asks, were dropped outside the nodes for a while.
# Down: route, for a restart.
# Cure: mend the network; retries in the agent.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/timeouts/services.sh
. "$(dirname "$0")/services.sh"

lab exec ws ip rule add ipproto tcp sport 8090 blackhole || die "no rule"
trap 'lab exec ws ip rule del ipproto tcp sport 8090 blackhole' EXIT
timed_out route
