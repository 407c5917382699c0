#!/bin/bash
# Cause: none. mara set maintenance mode, restarted nsd by hand with a new zone, and ended the maintenance. nsd logs
# an error about a zone file that is not delivered yet, and an unrelated unit (tide-table) has failed on node02.
# Down: nothing.
# Cure: none is needed.
# Packages: nsd prometheus-pushgateway.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

put both /etc/nsd/nsd.conf.d/port.conf <<'END'
server:
    ip-address: 192.168.200.50
remote-control:
    control-enable: no
END
service dns systemd:nsd
configure "<clone id='metrics-clone'>$(primitive metrics systemd:prometheus-pushgateway)</clone>"
on node02 'systemd-run --unit tide-table sh -c "echo cannot fetch the tide table: Connection refused; exit 1"'
admin node01 'pcs property set maintenance-mode=true'
settle
put both /etc/nsd/nsd.conf.d/summer.conf <<'END'
zone:
    name: summer.port.example
    zonefile: /etc/nsd/summer.zone
END
admin node01 'systemctl restart nsd'
admin node01 'pcs property set maintenance-mode=false'
settle
running dns node01
sleep 10
