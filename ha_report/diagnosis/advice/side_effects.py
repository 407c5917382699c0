"""Programs that do more than read when they are only asked to show or test something.

Sources: uc_node() and modprobe_drbd() in user/v9 of drbd-utils; ngx_init_cycle() of nginx; multipath/main.c of
multipath-tools; exec/main.c of corosync; libzfs_init() of OpenZFS; RTSRoot of rtslib; libvirtd(8), on socket activation;
iscsid.startup in iscsid.conf.  docs/bundle.md has what the collector knows of the others.
"""

import re

from ha_report.translation import Phrase

# Expressions for the beginning of a command.  re compiles them when the first report asks.
_SIDE_EFFECTS = (
    (r"crm_resource .* --(?:force-check|validate)\b", Phrase("runs the agent, which may make changes")),
    (r"drbdadm (?:status|cstate|dstate|dump) ", Phrase("reads; may load DRBD and register the node at usage.drbd.org")),
    (r"multipath -ll", Phrase("reads; tests each path, and may load a kernel module")),
    (r"(?:nft list|iptables -S|ss|zpool|targetcli)(?: |$)", Phrase("reads; may load a kernel module")),
    (r"(?:pvs|vgs|lvs)\b", Phrase("reads; may wait for locks and repair LVM metadata")),
    (r"(?:virsh .*(?:list|domstate)|docker|iscsiadm -m discovery)\b", Phrase("reads; may start its daemon")),
    (r"corosync -t|.* -k parse -f ", Phrase("tests; may create its log")),  # the second is Squid, under any path
    (r".* -t -c ", Phrase("tests; may create logs and directories, and change their owner")),  # nginx, under any path
)


def side_effect_of(command: str) -> Phrase | None:
    """Return the label that a command has instead of "reads only"; None if it does only read."""
    return next((label for beginning, label in _SIDE_EFFECTS if re.match(beginning, command, re.DOTALL)), None)
