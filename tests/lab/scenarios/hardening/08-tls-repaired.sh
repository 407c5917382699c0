#!/bin/bash
# Cause: securityLevel = 2 was set in stunnel's configuration on both nodes, which refuses the key of 1024 bits (ee
#   key too small). It is repaired, with a key of 2048 bits and a clean-up.
# Down: nothing now; tls was down on both nodes.
# Cure: none.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

certificate() {  # BITS
    on both "openssl req -x509 -newkey rsa:$1 -nodes -subj /CN=gw -keyout /etc/stunnel/gw.key -out /etc/stunnel/gw.crt 2>/dev/null"
}
certificate 1024
put both /etc/stunnel/gw.conf <<'CONF'
foreground = yes
syslog = no
[gw]
securityLevel = 1
accept = 8443
connect = 127.0.0.1:22
cert = /etc/stunnel/gw.crt
key = /etc/stunnel/gw.key
CONF
group g_tls "$(address tls_ip 192.168.100.58)" "$(primitive tls systemd:stunnel@gw)"
running tls node01

on both 'sed -i "s/securityLevel = 1/securityLevel = 2/" /etc/stunnel/gw.conf'
restart tls
failed tls node01
failed tls node02

certificate 2048
on both 'systemctl reset-failed'
on node01 'crm_resource --cleanup -r tls'
running tls node01
settle
