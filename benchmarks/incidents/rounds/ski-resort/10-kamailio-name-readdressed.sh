#!/bin/bash
# Cause: the inventory gave liftphone.ski.test next season's address 192.168.200.60; hosts-sync wrote it to /etc/hosts on
# both nodes; kamailio listens on that name, but the cluster's address is .50. mara raised its memory, and cleaned up.
# Trigger: a restart of sip.
# Down: sip, on both nodes, since the restart.
# Cure: put .50 back in the inventory, run hosts-sync, and clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"

begin sip kamailio
on both 'sed -i s/200.50/200.60/ /srv/inventory/hosts; systemctl start hosts-sync'; mark cause
bounce sip; nowhere sip
admin node01 'tee -a /etc/default/kamailio' <<<'SHM_MEMORY=96'
retry sip node01; nowhere sip
