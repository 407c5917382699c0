#!/bin/bash
# Cause: the address of vip_dns was changed from 192.168.200.50 to .53 in the CIB, but /etc/nsd/nsd.conf.d/port.conf
# still binds .50 on both nodes.
# Down: dns (nsd).
# Cure: put .53 into port.conf on both nodes (or take the change back), and clean up.
# Packages: nsd.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

put both /etc/nsd/nsd.conf.d/port.conf <<'END'
server:
    ip-address: 192.168.200.50
remote-control:
    control-enable: no
END
TIMEOUT=40s service dns systemd:nsd
admin node01 'crm_resource -r vip_dns -p ip -v 192.168.200.53'
banned dns node01
banned dns node02
