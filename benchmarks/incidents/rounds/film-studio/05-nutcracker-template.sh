#!/bin/bash
# Cause: mkpool made pool.yml on node02 from an emptied shard list, so it has no servers. It shows at the standby of node01.
# Down: thumbs.
# Cure: refill /etc/thumbs/shards, run mkpool, clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"
put both /usr/local/bin/mkpool 755 <<'T'
#!/bin/sh
{ printf 'thumbs:\n  listen: 127.0.0.1:22121\n  servers:\n'; sed 's/^/   - /' /etc/thumbs/shards; } >/etc/thumbs/pool.yml
T
on both 'mkdir /etc/thumbs; echo 127.0.0.1:11211:1 >/etc/thumbs/shards; /usr/local/bin/mkpool'
studio thumbs '/usr/sbin/nutcracker -o /srv/thumbs/log -c /etc/thumbs/pool.yml'
admin node02 'sed -i /11211/d /etc/thumbs/shards'; admin node02 /usr/local/bin/mkpool; move thumbs
