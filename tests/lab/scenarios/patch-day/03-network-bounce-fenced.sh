#!/bin/bash
# Cause: the postinst of acme-netconf, which mara installs on node02, takes down eth0, corosync's only link. node01
#   fences node02.
# Down: nothing now; node02 has rejoined. acme-netconf is half configured, so `dpkg --configure -a` would do it again.
# Cure: finish the package while node02 is out of the cluster; add a second link.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/patch-day/services.sh
. "$(dirname "$0")/services.sh"

service proxy systemd:tinyproxy
on node01 'crm_resource -r fence -d pcmk_delay_max; crm_resource -r fence -p pcmk_delay_base -v "node01:30s;node02:0s"'
settle

build_package node02 acme-netconf 3.1 : 'logger -t acme-netconf "applying new ring buffer settings to eth0"
ip link set eth0 down; sleep 90; ip link set eth0 up'
boot=$(boot_id node02)
admin node02 'dpkg -i /var/cache/apt/archives/acme-netconf_3.1_all.deb' &
sleep 6
on node02 'journalctl --sync'
rebooted node02 "$boot"
joined node02
