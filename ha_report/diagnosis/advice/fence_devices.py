"""Commands that look at fence devices and what they need: SBD, IPMI, keys of virtual machines.

Sources: the manual page of each program; fence-agents for the defaults of parameters.
"""

from ha_report.diagnosis.advice.command_type import Command

SBD_SLOTS = Command("sbd -d {sbd_device|{devices}} list")
SBD_SERVICE = Command("systemctl status sbd")
DISK_KEYS = Command("sg_persist --in --read-keys {device|{devices|DISK}}")
COROSYNC_NODES = Command("corosync-cmapctl nodelist")
VIRTUAL_FENCE_LIST = Command("fence_xvm -o list")
VIRTUAL_FENCE_KEY = Command("sha256sum {key_file|/etc/cluster/fence_xvm.key}")
SBD_HEADER = Command("sbd -d {sbd_device|{devices|DEVICE}} dump")
ALLOCATE_SBD_SLOT = Command("sbd -d {sbd_device|{devices}} allocate {target}", "changes")
CLEAR_SBD_SLOT = Command("sbd -d {sbd_device|{devices|DEVICE}} message {target} clear", "changes")
CREATE_SBD_HEADER = Command("sbd -d {sbd_device|{devices}} create", "destroys")
IPMI_POWER = Command("ipmitool -I {interface|lan} -H {ipaddr} -U {userid} -a power status")
COPY_IDENTITY_FILE = Command("install -m 600 KEY {file}", "changes")
FENCE_AGENT_PARAMETERS = Command("{agent} --action=metadata | grep -A 3 '<parameter name'")
