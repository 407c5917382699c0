#!/bin/bash
# Cause: the timer's job auto-patch.service masks Pacemaker on node02, upgrades a package and reboots. Nothing unmasks
#   it.
# Down: Pacemaker on node02, where corosync runs; bus runs on node01.
# Cure: unmask and start Pacemaker; disable auto-patch.timer.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/patch-day/services.sh
. "$(dirname "$0")/services.sh"

service bus systemd:nats-server
build_package node02 acme-base 12.9
put node02 /usr/local/sbin/auto-patch 755 <<'JOB'
#!/bin/sh
echo "patch run begins"
systemctl stop pacemaker; systemctl mask pacemaker
dpkg -i /var/cache/apt/archives/acme-base_12.9_all.deb
echo "reboot required, rebooting"; systemctl reboot
JOB
put node02 /etc/systemd/system/auto-patch.service <<'UNIT'
[Unit]
Description=Monthly patch run
[Service]
Type=oneshot
ExecStart=/usr/local/sbin/auto-patch
UNIT
boot=$(boot_id node02)
put node02 /etc/systemd/system/auto-patch.timer <<UNIT
[Timer]
OnCalendar=$(on node02 'date -d "+15 sec" "+*-*-%d %T"' </dev/null)
AccuracySec=1s
[Install]
WantedBy=timers.target
UNIT
on node02 'systemctl daemon-reload; systemctl enable --now auto-patch.timer'
rebooted node02 "$boot"
sleep 8
await node02 'systemctl is-enabled pacemaker | grep -q masked'
