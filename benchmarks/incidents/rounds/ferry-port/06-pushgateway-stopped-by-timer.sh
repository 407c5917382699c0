#!/bin/bash
# Cause: a new timer on both nodes, baseline.timer, runs a script that stops every listed service that is active but
# not enabled. It stops prometheus-pushgateway behind the cluster's back, until migration-threshold (2) is reached on
# both nodes.
# Down: metrics.
# Cure: disable baseline.timer (or take the unit off its list) on both nodes, and clean up. A cleanup alone does not
# last.
# Packages: prometheus-pushgateway.
# The labels are model-labelled.
# shellcheck source=benchmarks/incidents/rounds/lib.sh
. "$(dirname "$0")/../lib.sh"

defaults migration-threshold=2
INTERVAL=5s service metrics systemd:prometheus-pushgateway
put both /usr/local/sbin/baseline 755 <<'END'
#!/bin/sh
for unit in $(cat /etc/baseline.list); do
    if systemctl -q is-active "$unit" && ! systemctl -q is-enabled "$unit"; then
        systemctl stop "$unit"
        echo "corrected 1 deviation"
    fi
done
END
put both /etc/baseline.list <<<'prometheus-pushgateway'
put both /etc/systemd/system/baseline.service <<'END'
[Unit]
Description=Enforce the server baseline
[Service]
Type=oneshot
ExecStart=/usr/local/sbin/baseline
END
put both /etc/systemd/system/baseline.timer <<'END'
[Timer]
OnActiveSec=2
OnUnitActiveSec=15
AccuracySec=1
[Install]
WantedBy=timers.target
END
admin both 'systemctl enable --now baseline.timer'
barred metrics node01
barred metrics node02
