#!/bin/bash
# Cause: eth1 of node02 is /25 and not /24, so the gateway of the Route resource, 192.168.200.250, is not on its link.
# Down: nothing yet; rt_uplink after a failover.
# Cure: make it /24.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

app uplink 7116
on node02 'ip address del 192.168.200.102/24 dev eth1; ip address add 192.168.200.102/25 dev eth1'
station uplink 26 uplink "$(INTERVAL=30s primitive rt_uplink ocf:heartbeat:Route \
    destination=10.77.0.0/24 gateway=192.168.200.250 device=eth1 family=ip4)"
fails_on_the_spare rt_uplink
