#!/bin/bash
# A hardening drop-in (ProtectSystem=strict) on node2, where web runs after unit-apparmor.sh, forgets ReadWritePaths for /var/log/nginx.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
on node2 'mkdir -p /etc/systemd/system/nginx.service.d
printf "[Service]\nProtectSystem=strict\nReadWritePaths=/run /var/lib/nginx\n" >/etc/systemd/system/nginx.service.d/hardening.conf
systemctl daemon-reload'
on node2 'systemctl restart nginx' || true
await node2 'grep -q "Result of start operation for web on node2: error" /var/log/pacemaker/pacemaker.log'; settle node2
