#!/bin/bash
# After set-up-storage.sh. lvm.conf of node2 is back at the package's default; the database is then moved there.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
on node2 "sed -i 's/^\(\s*\)system_id_source = \"uname\"/\1# system_id_source = \"none\"/' /etc/lvm/lvm.conf"
on node1 'crm_resource -M -r g-db -N node2'
await node2 'grep -q "Result of start operation for vg-db on node2" /var/log/pacemaker/pacemaker.log'
settle node1
