#!/bin/bash
# After set-up-storage.sh. DRBD has no fencing policy. Its port is blocked, a client writes, the service is moved
# to the other node, and the port is opened again.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
node=node1 peer=node2
on node1 'test -d /srv/nfs/share' || node=node2 peer=node1
on $node 'nft "add table inet f; add chain inet f in {type filter hook input priority 0;};
    add rule inet f in tcp dport 7789 drop; add rule inet f in tcp sport 7789 drop"'
await $node '! grep -q cs:Connected /proc/drbd'
on $node "date >/srv/nfs/share/written-on-$node; sync; crm_resource -M -r g-nfs -N $peer"
await $peer 'test -d /srv/nfs/share'
on $peer "date >/srv/nfs/share/written-on-$peer; sync"
on $node 'nft delete table inet f'
await $peer 'dmesg | grep -qi split-brain'
on $peer 'crm_resource -U -r g-nfs'
