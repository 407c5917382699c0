#!/bin/bash
# After set-up-storage.sh. DRBD has no fencing policy. Its port is blocked, a client writes on node2, the service is moved
# to node1, and the port is opened again.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
on node2 'nft "add table inet f; add chain inet f in {type filter hook input priority 0;};
    add rule inet f in tcp dport 7789 drop; add rule inet f in tcp sport 7789 drop"'
await node2 '! grep -q cs:Connected /proc/drbd'
on node2 'date >/srv/nfs/share/written-on-node2; sync; crm_resource -M -r g-nfs -N node1'
await node1 'test -d /srv/nfs/share'
on node1 'date >/srv/nfs/share/written-on-node1; sync'
on node2 'nft delete table inet f'
await node1 'dmesg | grep -qi split-brain'
settle node1
on node1 'crm_resource -U -r g-nfs'
