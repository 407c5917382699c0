#!/bin/bash
# Cause: /etc/default/snow-net on node02 was saved with CRLF; snow-net flushed snow0, failed to add the address and ended
# with 0; danted finds no address on its external interface. mara set the link up, and cleaned up.
# Trigger: a standby of node01.
# Down: socks, since the standby.
# Cure: remove the CR, run snow-net, and clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"

begin socks danted
on node02 'printf "# snow guns\nADDRESS=10.44.0.2/24\r\n" >/tmp/snow-net.txt; sysctl -w net.ipv6.conf.snow0.disable_ipv6=1'
admin node02 'cp /tmp/snow-net.txt /etc/default/snow-net'
admin node02 'systemctl restart snow-net'; mark cause
leave; barred socks node02
admin node02 'ip link set snow0 up'
retry socks node02; barred socks node02
