#!/bin/bash
# Cause: rtsp binds port 554 without being root. net.ipv4.ip_unprivileged_port_start=500 was set on node01 alone.
# Down: nothing yet; rtsp after a failover.
# Cure: set it on node02.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

app rtsp 554
on node01 'sysctl -qw net.ipv4.ip_unprivileged_port_start=500'
station rtsp 23 rtsp
fails_on_the_spare rtsp
