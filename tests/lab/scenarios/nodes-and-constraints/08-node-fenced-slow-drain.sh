#!/bin/bash
# Cause: the unit gates drains for 45 s when it stops (ExecStop), but the stop timeout of the resource is 15 s. At
# the standby of node01 the stop timed out, so node01 was fenced.
# It booted before corosync's token ran out, heard of its own fencing, and Pacemaker shut down there for good.
# Down: node01 (up, without the cluster, and in standby). gates runs on node02. Its next stop fences again.
# Cure: raise the stop timeout of gates above the drain (to 100 s), start the cluster on node01, end the standby.
# Packages: none.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

put both /usr/local/bin/gates-drain 755 <<'END'
#!/bin/sh
echo "waiting for 3 boarding lanes to close"
sleep 45
echo "all lanes closed"
END
put both /etc/systemd/system/gates.service <<'END'
[Unit]
Description=Boarding gate controller
[Service]
ExecStart=/bin/sleep infinity
ExecStop=/usr/local/bin/gates-drain
END
on both 'systemctl daemon-reload'
STOP_TIMEOUT=15s service gates systemd:gates
boot=$(boot_id node01)
admin node01 'pcs node standby node01'
rebooted node01 "$boot"
running gates node02
await node01 'journalctl -b -u pacemaker | grep -q "staying down"'
