"""What the agents report that fence with shared disks: fence_scsi, fence_mpath, fence_sbd.

Sources: agents/scsi, agents/mpath and agents/sbd of fence-agents 4.x.
"""

from ha_report.diagnosis.advice import (
    QUORUM,
    Wanted,
    allow_more_time,
    fence_devices,
    fence_devices_now,
    show_resource,
    system,
    want,
    watch,
)
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.symptom import Symptom

DISKS = ("stonith:fence_scsi", "stonith:fence_mpath")
SBD = ("stonith:fence_sbd",)
_DEVICES = (Wanted(fence_devices_now),)
_VERSIONS = "fence-agents 4.0 and later"
_LINE = "Nov 23 02:07:18 node01 pacemaker-fenced[90]:  warning: {0}[266] stderr: [ 2026-11-23 02:07:18,370 ERROR: {1} ]"

SYMPTOMS = (
    Symptom(
        id="fence-disk-reservation",
        agents=DISKS,
        says=r"Cannot get (?:reservation|registration) keys? on device \"(?P<device>[^\"]+)\"",
        title="the SCSI-3 reservations of the disk {device} cannot be read",
        cause="The disk does not support persistent reservations, or {node} lost its path to it.",
        remedy=("See whether the disk answers, and which keys it holds:", system.DISK, fence_devices.DISK_KEYS),
        verify=("Each node that is in the cluster must have its key there:", fence_devices.DISK_KEYS),
        versions=_VERSIONS,
        example=_LINE.format(
            "fence_scsi", 'Cannot get registration keys on device "/dev/sdb": PR in: command not supported'
        ),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-disk-no-key",
        agents=DISKS,
        says=r"Cannot open file \"?(?P<file>[^\"\s]+)|Failed to verify (?P<count>\d+) device|Key not found|^Failed: Cannot get shared devices",
        title="this node has no key on the shared disks: it was not unfenced",
        cause="A node registers its key when it joins the cluster, but only if the device has the meta"
        " attribute provides=unfencing. Without a key, the node cannot write to the disks and cannot"
        " fence others.",
        remedy=(
            "See whether the device has provides=unfencing, and which devices the cluster uses:",
            *_DEVICES,
            fence_devices.DISK_KEYS,
        ),
        verify=("Each node that is in the cluster must have its key there:", fence_devices.DISK_KEYS),
        versions=_VERSIONS,
        example=_LINE.format("fence_scsi", 'Failed: Cannot open file "/var/run/cluster/fence_scsi.key"'),
    ),
    Symptom(
        id="fence-disk-itself",
        agents=DISKS,
        says=r"keys cannot be same\. You can not fence yourself",
        title="the agent refuses to remove the key of the node on which it runs",
        cause="Most often a node was asked to fence itself, because no other node could use the device. The agent also"
        " refuses if key, plug or nodename is set on the device: all nodes then have the same key.",
        remedy=(
            "Only another node can fence this one. See that one is online, and that the device is listed there:",
            Wanted(watch),
            *_DEVICES,
            "See that the device has none of these parameters:",
            want(show_resource),
        ),
        verify=("Each node must have its own key there:", fence_devices.DISK_KEYS),
        versions=_VERSIONS,
        example=_LINE.format("fence_scsi", "Failed: keys cannot be same. You can not fence yourself."),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-disk-key-invalid",
        agents=DISKS,
        says=r"nodename or key is required|key cannot be 0|key-value has to be|enter plug number or machine",
        title="the agent has no valid key for the node",
        cause="The agent was called without a node, or key or key_value is invalid. fence_scsi derives the key from the"
        " name of the node; fence_mpath needs the key of each node in pcmk_host_map.",
        remedy=("Read how the device is configured:", want(show_resource)),
        verify=("Each node must have its own key there:", fence_devices.DISK_KEYS),
        versions=_VERSIONS,
        example=_LINE.format("fence_scsi", "Failed: nodename or key is required"),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-disk-node-name",
        agents=DISKS,
        says=r"cannot get cluster name|unable to parse output of corosync-cmapctl or node does not exist",
        title="corosync does not run, or does not know the node to be fenced",
        cause="fence_scsi derives the key of a node from its position in corosync's node list. The node has"
        " another name there, or is missing.",
        remedy=("Compare the names in corosync's list with those in crm_mon:", fence_devices.COROSYNC_NODES),
        verify=(QUORUM, *_DEVICES),
        versions=_VERSIONS,
        example=_LINE.format("fence_scsi", "Failed: unable to parse output of corosync-cmapctl or node does not exist"),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-sbd-not-running",
        agents=SBD,
        says=r"Failed to read PID file|Failed to send signal 0 to PID",
        title="the sbd daemon does not run",
        cause="A node can be reset over the disk only while its sbd runs.",
        remedy=("See its state. It starts and stops together with corosync:", fence_devices.SBD_SERVICE),
        verify=(fence_devices.SBD_SERVICE,),
        versions="fence-agents 4.1 and later",
        example=_LINE.format("fence_sbd", "Failed to read PID file /var/run/sbd.pid: No such file or directory"),
    ),
    Symptom(
        id="fence-sbd-message",
        agents=SBD,
        says=r"sending message to sbd device\(s\)\s+failed with return code (?P<code>\d+)|DETAIL: output on std(?:out|err)|node \"(?P<target>[^\"]+)\" not found in node list",
        title="the reset message for {target|the node} was not written to the SBD disks",
        cause="The node has no slot on the disks, or {node|this node} cannot write to most of them.",
        remedy=("See the slots, one for each node:", fence_devices.SBD_SLOTS, fence_devices.SBD_HEADER),
        verify=("Each node must be listed:", fence_devices.SBD_SLOTS),
        versions="fence-agents 4.1 and later",
        example=_LINE.format("fence_sbd", "sending message to sbd device(s) failed with return code 1"),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-sbd-timeouts",
        agents=SBD,
        says=r"sbd (?:message|watchdog) timeouts differ|power timeout needs to be\s+greater then sbd message timeout|sbd watchdog timeout: |crashdump option is enabled",
        title="the timeouts of the SBD disks and of the fence device do not fit together",
        cause="All disks need the same timeouts, and power_timeout must be longer than msgwait. Otherwise"
        " fencing is reported as failed before the node is off.",
        remedy=(
            "See the timeouts of each disk:",
            fence_devices.SBD_HEADER,
            "Set more than msgwait:",
            want(allow_more_time, "power_timeout", "60"),
        ),
        verify=(fence_devices.SBD_HEADER,),
        versions="fence-agents 4.1 and later",
        example=_LINE.format("fence_sbd", "power timeout needs to be greater then sbd message timeout"),
    ),
)
