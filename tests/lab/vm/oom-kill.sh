#!/bin/bash
# MemoryMax=40M on the unit; the service's memory grows past it (a stand-in for a leak joins its cgroup) and the kernel kills it.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
on node1 <<'EOT'
systemctl set-property nginx MemoryMax=40M
mkdir -p /usr/local/lib/site; cp /usr/bin/tail /usr/local/lib/site/nginx
sh -c 'echo $$ >/sys/fs/cgroup/system.slice/nginx.service/cgroup.procs; exec /usr/local/lib/site/nginx /dev/zero' || true
EOT
await node1 'grep -q "Result of stop operation for web" /var/log/pacemaker/pacemaker.log && systemctl -q is-active nginx'
