#!/bin/bash
# Cause: eth1 of node01 loses its carrier under five addresses.
# Down: nothing; the addresses move to node02.
# Cure: restore the link, and clean up.
# It needs IPaddr2 of resource-agents 4.17 or later: AGENTS may name the folder heartbeat/ of such a release.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/fitting-steps/services.sh
. "$(dirname "$0")/services.sh"

if [ -n "${AGENTS-}" ]; then
    put both /usr/lib/ocf/resource.d/heartbeat/IPaddr2 755 <"$AGENTS/IPaddr2"
    put both /usr/lib/ocf/lib/heartbeat/findif.sh <"$AGENTS/findif.sh"
fi
byte=60
for name in shop mail wiki files print; do
    byte=$((byte + 1))
    configure "$(address "vip_$name" "192.168.200.$byte")" "$(location "vip_$name" node01 50)"
done
running vip_print node01
sleep 20
lab link node01 down eth1
for name in shop mail wiki files print; do running "vip_$name" node02; done
