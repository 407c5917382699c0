#!/bin/bash
# A dairy co-operative runs twenty services on node01. Nothing is down until they move to node02.
# These twelve fail there; the cure is to undo what is said:
#   portal       Apache (OCF): mod_headers, which the site uses, was enabled on node01 alone
#   resolver     unbound: a mistyped option in unbound.conf.d/dairy.conf
#   tankers      stunnel: the renewed key belongs to root, with mode 600
#   milkbus      NATS: backup-agent.service, which runs on node02 alone, holds its port 4222
#   proxy        Privoxy: the copied configuration listens on node01's own address; it starts, but is unreachable
#   payroll      its account was never made
#   intake       its EnvironmentFile is missing
#   samples      the Python module butterfat was installed on node01 alone
#   weighbridge  needs libscale.so.2, and node02 has libscale.so.1
#   herdbook     (OCF anything) its data folder belongs to root since a restore
#   invoices     its database host, ledger-db, is in /etc/hosts of node01 alone
#   silos        (own OCF agent) its program lost the execute bit
# These eight work there, although node02 differs:
#   zones        NSD: each node has its own address and identity
#   metrics      Pushgateway: another log level, a .dpkg-old file, and no saved data yet
#   cheese       another UID, with matching owners; systemd has yet to make its StateDirectory
#   routes       `current` points to a newer release, and the older one is gone
#   coldchain    an optional EnvironmentFile is absent, and a drop-in sets other limits
#   labels       (OCF anything) no log file yet
#   quotas       (own OCF agent) the cache folder, which the program makes, is not there yet
#   feed         a certificate of its own, a key read through the group, and a data folder that is a link
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

on node01 'bash -s node01 192.168.200.101' <"$(dirname "$0")/install.sh" &
on node02 'bash -s node02 192.168.200.102' <"$(dirname "$0")/install.sh" || die "could not install node02"
wait $! || die "could not install node01"

export INTERVAL=600s
resources=$(
    primitive portal ocf:heartbeat:apache configfile=/etc/apache2/apache2.conf statusurl=http://127.0.0.1/server-status
    for pair in resolver:unbound milkbus:nats-server proxy:privoxy zones:nsd metrics:prometheus-pushgateway; do
        primitive "${pair%:*}" "systemd:${pair#*:}"
    done
    for name in tankers payroll intake samples weighbridge invoices cheese routes coldchain feed; do
        primitive $name systemd:$name
    done
    for name in herdbook labels; do
        primitive $name ocf:heartbeat:anything binfile=/opt/dairy/bin/$name user=$name \
            pidfile=/run/$name.pid logfile=/var/log/$name/out.log errlogfile=/var/log/$name/error.log
    done
    for name in silos quotas; do
        primitive $name ocf:dairy:daemon program=/opt/dairy/bin/$name config=/etc/dairy/$name.conf
    done
)
names=$(sed -n "s/^<primitive id='\([a-z]*\)'.*/\1/p" <<<"$resources")
defaults migration-threshold=1
on node01 'crm_attribute -n load-threshold -v 10000%'  # the load is that of the whole machine
configure "$resources" "$(for name in $names; do location "$name" node01 50; done)"
await node01 "[ \$(crm_mon -1 | grep -v stonith | grep -c 'Started node01') = 20 ]"

collect before
ha_report audit "$OUT/before.tar.xz" >"$OUT/audit.txt"
standby node01 on
failed payroll node02
