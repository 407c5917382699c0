#!/bin/bash
# Cause: mara enabled nftables on node02 with a policy of drop that allows TCP port 5405 in place of UDP. Corosync
# lost its link, and node01 fenced node02. The rules load again at boot, so node02 stays outside.
# Down: node02. The service tickets runs on node01.
# Cure: allow udp dport 5405 in /etc/nftables.conf on node02, and reload it.
# Packages: caddy nftables.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

on node01 'crm_resource -r fence -d pcmk_delay_max; crm_resource -r fence -p pcmk_delay_base -v "node01:20s;node02:0s"'
service tickets systemd:caddy
put node02 /etc/nftables.conf 755 <<'END'
#!/usr/sbin/nft -f
flush ruleset
table inet filter {
    chain input {
        type filter hook input priority filter; policy drop;
        iif lo accept
        meta l4proto { icmp, ipv6-icmp } accept
        meta l4proto tcp ct state established,related accept
        tcp dport { 22, 80, 2224, 5405 } accept
    }
}
END
boot=$(boot_id node02)
admin node02 'systemctl enable --now nftables'
rebooted node02 "$boot"
await node02 'systemctl is-active pacemaker && corosync-quorumtool | grep -q "Quorate: *No"'
sleep 10
