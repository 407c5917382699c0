#!/bin/bash
# The unit nginx and its address, on node1.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
# Under emulation Pacemaker would throttle itself to one action at a time.
on node1 'crm_attribute -n load-threshold -v 2000%; crm_attribute -n node-action-limit -v 4'
on node1 <<EOT
cibadmin -M -c -o configuration --xml-pipe <<'XML'
<configuration><resources>
<group id='g-web'>
$(primitive vip-web ocf:heartbeat:IPaddr2 120s ip=10.77.0.101 cidr_netmask=24)
$(primitive web systemd::nginx 10s)
</group></resources><constraints>
<rsc_location id='web-prefers-node1' rsc='g-web' node='node1' score='50'/>
</constraints>
<rsc_defaults>$(nv rsc-options resource-stickiness=100 migration-threshold=3)</rsc_defaults>
<op_defaults>$(nv op-options timeout=100s)</op_defaults></configuration>
XML
EOT
await node1 'systemctl -q is-active nginx'
settle node1
