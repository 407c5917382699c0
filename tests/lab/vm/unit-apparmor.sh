#!/bin/bash
# An enforcing AppArmor profile on node1 lets nginx read everything but /etc/nginx/conf.d/*, where a file is added.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
on node1 <<'EOT'
echo 'client_max_body_size 20m;' >/etc/nginx/conf.d/upload.conf
cat >/etc/apparmor.d/usr.sbin.nginx <<'P'
#include <tunables/global>
/usr/sbin/nginx {
  #include <abstractions/base>
  #include <abstractions/nameservice>
  #include <abstractions/openssl>
  capability,
  /usr/sbin/nginx mr,
  /etc/nginx/{,nginx.conf,mime.types,conf.d/,modules-enabled/,sites-enabled/,sites-*/*} r,
  /var/{log,lib}/nginx/** rw,
  /var/www/** r,
  /run/nginx.pid rw,
}
P
apparmor_parser -r /etc/apparmor.d/usr.sbin.nginx
EOT
on node1 'systemctl restart nginx' || true
await node2 'systemctl -q is-active nginx && sleep 8'
