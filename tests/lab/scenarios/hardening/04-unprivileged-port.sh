#!/bin/bash
# Cause: a drop-in on node01 alone runs lighttpd as www-data, without CAP_NET_BIND_SERVICE. At the restart it cannot
#   bind port 80.
# Down: nothing; web runs on node02, and node01 is banned.
# Cure: add AmbientCapabilities or remove the drop-in, and clean up.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

on both 'sed -i "s,^server.pid-file,#&," /etc/lighttpd/lighttpd.conf; mkdir -p /var/log/lighttpd; chown -R www-data /var/log/lighttpd'
group g_web "$(address web_ip 192.168.100.54)" "$(primitive web systemd:lighttpd)"
running web node01

put node01 /etc/systemd/system/lighttpd.service.d/50-cis.conf <<'UNIT'
[Service]
User=www-data
Group=www-data
NoNewPrivileges=yes
UNIT
on node01 'systemctl daemon-reload'
restart web
failed web node01
running web node02
