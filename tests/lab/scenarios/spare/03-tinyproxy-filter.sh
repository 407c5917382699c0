#!/bin/bash
# Cause: tinyproxy.conf, the same on both nodes, names the filter /etc/tinyproxy/blocklist, which only node01 has.
# Down: nothing yet; proxy after a failover.
# Cure: copy the file to node02.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

tinyproxy_folders
on both 'echo "Filter \"/etc/tinyproxy/blocklist\"" >>/etc/tinyproxy/tinyproxy.conf'
put node01 /etc/tinyproxy/blocklist <<<ads.example
station proxy 13 tinyproxy
fails_on_the_spare proxy
