"""What STONITH plugins of cluster-glue and SBD say.

Sources: lib/plugins/stonith/external/ipmi and external/sbd of cluster-glue 1.0; src/sbd-md.c and src/sbd-inquisitor.c of
sbd 1.0 to 1.5; agents/sbd of fence-agents.
"""

from ha_report.diagnosis.advice import fence_devices, set_parameter, system, want
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.symptom import Symptom

IPMI = ("stonith:external/ipmi",)
SBD = ("stonith:external/sbd", "stonith:fence_sbd")
_TRY = fence_devices.IPMI_POWER
_DUMP = (fence_devices.SBD_SLOTS, fence_devices.SBD_HEADER)

SYMPTOMS = (
    Symptom(
        id="glue-ipmi-no-program",
        agents=IPMI,
        says=r"ipmitool not installed",
        title="the program ipmitool was not found",
        cause="The plugin uses it to control the management board.",
        remedy=("Install ipmitool on {nodes}, and on each node that may fence.",),
        verify=("This must print a path:", system.IPMITOOL),
        versions="cluster-glue 1.0",
        example="Nov 23 02:07:18 node01 external/ipmi[266]: ERROR: ipmitool not installed",
    ),
    Symptom(
        id="glue-ipmi-login",
        agents=IPMI,
        says=r"error executing ipmitool: (?P<words>.{0,300}(?:Unable to establish|Invalid user name|password|RAKP|Authentication|session|[Ii]nsufficient).*)",
        title="ipmitool could not log in to the management board {ipaddr|}: {words}",
        cause="The address, user, password or interface (lan, lanplus) is wrong, or the board does not answer.",
        remedy=("Log in by hand on {node}, and correct what differs:", _TRY),
        verify=("This must print Chassis Power is on:", _TRY),
        versions="cluster-glue 1.0",
        example="Nov 23 02:07:18 node01 external/ipmi[266]: ERROR: error executing ipmitool: Error: Unable to establish LAN session",
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="glue-ipmi-parameter",
        agents=IPMI,
        says=r"ipaddr, userid or passwd missing|invalid passwd_method",
        title="its login parameters are incomplete or not valid",
        cause="The plugin needs ipaddr, userid and passwd. passwd_method must be param, env or file.",
        remedy=("Set what is missing:", want(set_parameter, "ipaddr", "ADDRESS")),
        verify=(_TRY,),
        versions="cluster-glue 1.0",
        example="Nov 23 02:07:18 node01 external/ipmi[266]: ERROR: ipaddr, userid or passwd missing; check configuration",
    ),
    Symptom(
        id="glue-plugin-broken",
        agents=("stonith:external/*",),
        says=r"(?<![\w./+-])(?P<file>/(?:[\w.+-]+/)*external/[\w.+-]+): line (?P<line>\d+): (?P<words>(?:unexpected EOF|syntax error).*)",
        title="the script of its plugin has an error: {words} ({file}, line {line})",
        cause="The plugin is a shell script that the shell cannot read. In cluster-glue 1.0.8, external/ipmi"
        " lacks a quotation mark.",
        remedy=("Update cluster-glue to 1.0.9 or later.",),
        verify=("This must print nothing:", system.SCRIPT_SYNTAX),
        versions="cluster-glue 1.0.8 (external/ipmi); any plugin that was edited",
        example="Nov 23 02:07:18 node01 external/ipmi[266]: ERROR: /usr/lib64/stonith/plugins/external/ipmi: line 117: unexpected EOF while looking for"
        " matching `\"'",
    ),
    Symptom(
        id="sbd-no-slot",
        agents=SBD,
        says=r"slot_msg\(\): No slot found for (?P<target>\S+?)\.?$|No more free slots",
        title="the node {target|} has no slot on the SBD disk",
        cause="Each node takes a slot when its sbd starts with that disk. It never started with it, or the disk"
        " was initialised again later.",
        remedy=("Start sbd on that node, or give it a slot:", fence_devices.ALLOCATE_SBD_SLOT),
        verify=("Each node must be listed:", *_DUMP),
        versions="sbd, all",
        example="Nov 23 02:07:18 node01 sbd[266]: error: slot_msg: slot_msg(): No slot found for node02.",
    ),
    Symptom(
        id="sbd-disk-unreadable",
        waits=True,
        agents=SBD,
        says=r"Unable to read header from device|header on device \d+ is not valid|Header (?:magic|version|sector size) does not match"
        r"|(?<![\w./:+@=,-])(?P<device>/dev/[\w./:+@=,-]+) (?:not initialized|is not initialized)|Failed to (?:open|read header from) (?P<failed>/dev/\S+?)\.?(?:\s|$)|Not a valid header on (?P<bad>\S+)",
        title="the SBD disk {device|{failed|{bad|}}} cannot be read, or has no valid header",
        cause="{node} does not see the disk, or the disk was never initialised for SBD.",
        remedy=(
            "See whether the disk is there, and what it holds:",
            *_DUMP,
            "Initialise only a disk that is new and that nothing else uses. This overwrites the beginning of the disk:",
            fence_devices.CREATE_SBD_HEADER,
        ),
        verify=_DUMP,
        versions="sbd, all",
        example="Nov 23 02:07:18 node01 sbd[266]: error: header_get: Unable to read header from device 5",
        system_log=r"kernel: .*I/O error|multipathd",
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="sbd-not-delivered",
        waits=True,
        agents=SBD,
        says=r"Message is not delivered via more then a half of devices|Process \d+ failed to deliver|failed to deliver",
        title="the reset message was not written to most of the SBD disks",
        cause="sbd must reach more than half of its disks. The storage is slow, or {node} has lost it.",
        remedy=(
            "See which disk fails. msgwait must be longer than the longest interruption of the storage, and stonith-timeout longer than msgwait:",
            *_DUMP,
        ),
        verify=_DUMP,
        versions="sbd, all",
        example="Nov 23 02:07:18 node01 sbd[266]: error: messenger: Message is not delivered via more then a half of devices",
        system_log=r"kernel: .*I/O error|multipathd",
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="sbd-storage-slow",
        agents=("sbd",),
        says=r"Latency: (?:No liveness for )?(?P<seconds>\d+)s exceed(?:ed|s) watchdog warning timeout|Servant (?P<device>/dev/\S+) is outdated"
        r"|Majority of devices lost",
        title="its SBD disk {device|} did not answer in time",
        cause="sbd resets its own node when it cannot read its disks within the watchdog timeout, unless"
        " Pacemaker reports the node as healthy.",
        remedy=(
            "See whether the disk and its paths are there. msgwait must be twice the watchdog timeout, and stonith-timeout longer than msgwait:",
            fence_devices.SBD_HEADER,
            system.DISK_PATHS,
        ),
        verify=(fence_devices.SBD_HEADER,),
        versions="sbd, all",
        example="Nov 23 02:07:18 node02 sbd[840]: warning: inquisitor_child: Servant /dev/disk/by-id/sbd is outdated (age: 6)",
        proof="likely",
    ),
)
