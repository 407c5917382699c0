#!/bin/bash
# Cause: the upgrade of acme-tools from 1.8 to 2.0 on node01 moved /usr/bin/spoolctl to /usr/libexec. At the standby
#   the stop of the in-house agent does not find it, and node01 is fenced.
# Down: no resource; spool runs on node02, and the trap is still set on node01. If node01 boots before corosync's
#   token runs out, it is told that it was fenced, and Pacemaker stops there.
# Cure: correct the agent's path or downgrade acme-tools; start Pacemaker on node01 if need be; end the standby.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/patch-day/services.sh
. "$(dirname "$0")/services.sh"

put both /usr/lib/ocf/resource.d/acme/spool 755 <<'AGENT'
#!/bin/sh
case $1 in
meta-data) echo '<?xml version="1.0"?><resource-agent name="spool" version="1"><version>1.0</version>
<longdesc lang="en">spool</longdesc><shortdesc lang="en">spool</shortdesc><parameters/><actions>
<action name="start" timeout="60s"/><action name="stop" timeout="60s"/>
<action name="monitor" timeout="60s" interval="10s"/><action name="meta-data" timeout="5s"/></actions></resource-agent>';;
start) /usr/bin/spoolctl open || exit 1; touch /run/spool.up;;
stop) [ -e /run/spool.up ] || exit 0; /usr/bin/spoolctl drain || exit 1; rm /run/spool.up;;
monitor) [ -e /run/spool.up ] || exit 7;;
*) exit 3;;
esac
AGENT
package both acme-tools 1.8 'install -D /bin/true usr/bin/spoolctl'
service spool ocf:acme:spool

package node01 acme-tools 2.0 'install -D /bin/true usr/libexec/acme/spoolctl'
boot=$(boot_id node01)
standby node01 on
rebooted node01 "$boot"
running spool node02
settle node02
