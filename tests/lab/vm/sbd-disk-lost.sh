#!/bin/bash
# After kernel-panic.sh node1 runs alone. Its only SBD disk goes offline; without the disk and the peer, sbd resets the node.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
boot=$(on node1 cat /proc/sys/kernel/random/boot_id)
on node1 "sync; echo offline >/sys/block/\$(basename \$(realpath ${DISK}_sbd))/device/state; sleep 8; journalctl --sync" || true
await node1 "! grep -q $boot /proc/sys/kernel/random/boot_id"
