"""For each kind of fault in failover, fencing, SBD and corosync: what makes it, and a further change that is a near miss."""
# fmt: off

from tests.diagnosis.checks.healthy import COROSYNC, Case, add, cib, drop, edit, pairs, primitive, state

BAN = '<rsc_location id="cli-ban-vip-on-node02" rsc="vip" node="node02" score="-INFINITY"/>'
EXPIRING = """<rsc_location id="cli-ban-vip-on-node02" rsc="vip"><rule id="cli-ban-vip-on-node02-rule" score="-INFINITY">
<expression attribute="#uname" operation="eq" value="node02"/><date_expression operation="lt" end="2999-01-01"/>
</rule></rsc_location>"""


def more_nodes(*numbers):
    members = "".join(f"node {{\nname: node0{n}\nnodeid: {n}\nring0_addr: 10.0.1.{n}\n}}\n" for n in numbers)
    return [
        cib("nodes", "".join(f'<node id="{n}" uname="node0{n}"/>' for n in numbers)),
        edit("cib.xml", "</status>", "".join(map(state, numbers)) + "</status>"),
        edit("corosync.conf", "nodelist {\n", f"nodelist {{\n{members}"),
    ]


THREE = more_nodes(3)
STANDBY = cib("node2", pairs("instance_attributes", standby="on"))
OFFLINE = edit("cib.xml", '"node02" in_ccm="true" crmd="online" join="member" expected="member"', '"node02" in_ccm="false" crmd="offline" join="down" expected="down"')
FAILED = [cib("state2", **{"fail-count-web#start-0": ""}), edit("cib.xml", 'start-0" value=""', 'start_0" value="3"'), cib("defaults", migration_threshold=3)]
CAPACITY = [
    cib("properties", placement_strategy="utilization"), cib("node1", pairs("utilization", cpu=8)), cib("node2", pairs("utilization", cpu=3)),
    edit("cib.xml", 'type="apache" provider="heartbeat">', f'type="apache" provider="heartbeat">{pairs("utilization", cpu=4)}'),
    cib("defaults", resource_stickiness=9),
]
NO_TWO_NODE = edit("corosync.conf", "two_node: 1\n", "")
QUORUM_DEVICE = edit("corosync.conf", "quorum {\n", "quorum {\ndevice {\nmodel: net\n}\n")
FENCING_OFF = edit("cib.xml", 'stonith-enabled" value="true"', 'stonith-enabled" value="false"')
NO_DEVICE = edit("cib.xml", 'class="stonith" type="fence_apc"', 'class="lsb" type="other"')
NO_DELAY = edit("cib.xml", "pcmk_delay_max", "login")


def meta(kind, **values):
    return edit("cib.xml", kind, kind + pairs("meta_attributes", **values))


WEB, FENCE = 'type="apache" provider="heartbeat">', 'type="fence_apc">'
READABLE = edit("cib.xml", '"INFINITE"', '"INFINITY"')
FAILOVER = [
    Case("readable-scores.constraint", "at risk", "cannot read its score INFINITE",
         [cib("constraints", '<rsc_location id="l" rsc="vip" node="node01" score="INFINITE"/>')], READABLE),
    Case("readable-scores.stickiness", "at risk", "web has no stickiness", [meta(WEB, **{"resource-stickiness": "INFINITE"})], READABLE),
    Case("readable-scores.default", "at risk", "default stickiness has no effect", [cib("defaults", resource_stickiness="INFINITE")], READABLE),
    Case("leftover-constraints.last-node", "will fail", "vip has no node to fail over to: cli-ban-vip-on-node02 keeps it off node02",
         [cib("constraints", BAN)], edit("cib.xml", "cli-ban", "ban")),
    Case("leftover-constraints.last-node", "at risk", "off node02", [cib("constraints", EXPIRING)], edit("cib.xml", "2999", "2001")),
    Case("leftover-constraints.ban", "at risk", "keeps vip off node02", [*THREE, cib("constraints", BAN)], edit("cib.xml", "cli-ban", "ban")),
    Case("leftover-constraints.promotion", "will fail", "keeps db from being promoted on node02",
         [cib("resources", f'<master id="db">{primitive("p_db", "ocf:pacemaker:Stateful")}</master>'),
          cib("constraints", BAN.replace("vip", "db").replace("node=", 'role="Promoted" node='))], edit("cib.xml", "cli-ban", "ban")),
    Case("leftover-constraints.preference", "at risk", "ties vip to node02",
         [cib("constraints", BAN.replace("-ban-", "-prefer-").replace("-INF", "INF"))], edit("cib.xml", "cli-", "")),
    Case("fail-counts.banned", "will fail", "web is banned from node02", FAILED, edit("cib.xml", 'start_0" value="3"', 'start_0" value="2"')),
    Case("fail-counts.banned", "at risk", "from node02", [*FAILED, *THREE], edit("cib.xml", "fail-count-web", "fail-count-gone")),
    Case("fail-counts.banned", "at risk", "from node02", [*FAILED, cib("defaults", failure_timeout="1h")], meta(WEB, **{"target-role": "Stopped"})),
    Case("maintenance.cluster", "will fail", "maintenance mode", [cib("properties", maintenance_mode="yes")], edit("cib.xml", '"yes"', '"no"')),
    Case("maintenance.node", "at risk", "node02 is", [cib("node2", pairs("instance_attributes", maintenance="on"))], edit("cib.xml", '"on"', '"off"')),
    Case("maintenance.resource", "will fail", "web (is-managed=false)", [meta(WEB, **{"is-managed": "no"})], edit("cib.xml", '"no"', '"yes"')),
    Case("spare-node.standby", "will fail", "node02 is in standby", [STANDBY], edit("cib.xml", '"on"', '"off"')),
    Case("spare-node.standby", "at risk", "node02 is in standby", [STANDBY, *THREE], edit("cib.xml", '"on"', '"off"')),
    Case("spare-node.offline", "will fail", "node02 is offline", [OFFLINE], edit("cib.xml", 'in_ccm="false" crmd="offline" join="down"', 'in_ccm="true" crmd="online" join="member"')),
    Case("capacity.short", "will fail", "of node01 need 4 of cpu, and the other nodes have 3 left", CAPACITY, edit("cib.xml", 'value="3"', 'value="4"')),
]
FENCING = [
    Case("fencing-enabled.off", "at risk", "stonith-enabled=false", [FENCING_OFF], cib("properties", fencing_enabled="true")),
    Case("device-for-each-node.none", "will fail", "no fence device", [NO_DEVICE], cib("properties", have_watchdog="true", stonith_watchdog_timeout=10)),
    Case("device-for-each-node.uncovered", "will fail", "fence node02", [edit("cib.xml", "node01 node02", "node01 node2")], edit("cib.xml", " node2", ",NODE02")),
    Case("device-for-each-node.uncovered", "will fail", "fence node02", [edit("cib.xml", 'list" value="node01 node02', 'map" value="node01:node02')],
         edit("cib.xml", "node01:node02", "node01:1;node02:2")),
    Case("device-state.disabled", "at risk", "fence is disabled", [meta(FENCE, **{"target-role": "Stopped"}), cib("resources", primitive("other", "stonith:fence_ipmilan", pcmk_host_list="node01 node02"))], edit("cib.xml", "Stopped", "Started")),
    Case("device-for-each-node.disabled", "will fail", "no other can fence node01", [meta(FENCE, **{"target-role": "Stopped"})], edit("cib.xml", "Stopped", "Started")),
    Case("device-state.failed", "at risk", "fence has failed", [cib("state2", fail_count_fence=1)], edit("cib.xml", "count-fence", "count-web")),
    Case("device-placement.only-target", "will fail", "fence, the fence device of node01",
         [cib("constraints", '<rsc_location id="l" rsc="fence" node="node02" score="-5"/>')], edit("cib.xml", '"-5"', '"5"')),
    Case("device-targets.same-board", "at risk", "same management board, 10.9.0.1", [edit("cib.xml", FENCE, 'type="fence_ipmilan">' + pairs("instance_attributes", ip="10.9.0.1"))], edit("cib.xml", "fence_ipmilan", "fence_apc")),
    Case("device-targets.same-plug", "at risk", "same plug, 1", [edit("cib.xml", 'list" value="node01 node02', 'map" value="node01:1;node02:1')], edit("cib.xml", "node02:1", "node02:2")),
    Case("device-targets.other-node", "at risk", "To fence node01, fence switches node02", [edit("cib.xml", 'list" value="node01 node02', 'map" value="node01:node02;node02:node01')], edit("cib.xml", ":node0", ":vm")),
    Case("device-targets.no-action", "at risk", "pcmk_reboot_action=metadata", [edit("cib.xml", FENCE, FENCE + pairs("instance_attributes", pcmk_reboot_action="metadata"))], edit("cib.xml", '"metadata"', '"off"')),
    Case("fence-delay.none", "at risk", "(fence devices: fence)", [NO_DELAY], QUORUM_DEVICE),
    Case("fence-delay.none", "at risk", "No delay", [edit("cib.xml", "pcmk_delay_max", "pcmk_delay_base")], edit("cib.xml", '"15"', '"node01:5;node02:0"')),
    Case("fence-delay.none", "at risk", "No delay", [NO_DELAY, cib("properties", priority_fencing_delay=30)], meta(WEB, priority=1)),
    Case("fence-delay.none", "at risk", "No delay", [NO_DELAY], cib("resources", primitive("late", "stonith:fence_apc", pcmk_host_list="node01", delay="9"))),
    Case("fence-timeout.short", "at risk", "stonith-timeout=25 leaves fence", [cib("properties", stonith_timeout=25), edit("cib.xml", 'pcmk_delay_max" value="15', 'power_wait" value="30')], edit("cib.xml", '"30"', '"4"')),
    Case("fence-timeout.short", "at risk", "stonith-timeout=20 leaves fence", [cib("properties", stonith_timeout=20), edit("cib.xml", 'pcmk_delay_max" value="15', 'delay" value="18')], edit("cib.xml", '"18"', '"10"')),
    Case("startup-fencing.off", "at risk", "never seen", [cib("properties", startup_fencing="no")], edit("cib.xml", '"no"', '"yes"')),
    Case("fencing-action.off", "advice", "stonith-action=off", [cib("properties", stonith_action="off")], edit("cib.xml", '"off"', '"reboot"')),
]

DISK = "/dev/disk/by-id/scsi-1"
SETTINGS = "SBD_PACEMAKER=yes\nSBD_WATCHDOG_DEV=/dev/watchdog0\nSBD_WATCHDOG_TIMEOUT=5\n"
HEADER = f"""/dev/watchdog0 identity: iTCO_wdt
==> {DISK}
==Dumping header on disk {DISK}
Timeout (watchdog) : 15
Timeout (msgwait)  : 30
==Header on disk {DISK} is dumped
0\tnode01\tclear\t
1\tnode02\tclear\t
"""
WATCHDOG = cib("properties", have_watchdog="true")
SBD = [WATCHDOG, edit("cib.xml", "fence_apc", "fence_sbd"), add("sbd.env", f'{SETTINGS}SBD_DEVICE="{DISK}"\n'), add("sbd.txt", HEADER)]
DISKLESS = [WATCHDOG, NO_DEVICE, add("sbd.env", SETTINGS)]


def timeout(seconds):
    return cib("properties", stonith_watchdog_timeout=seconds)


def longer(old, new):
    return edit("cib.xml", f'timeout" value="{old}"', f'timeout" value="{new}"')


OF_SBD = [
    Case("sbd-watchdog.off", "at risk", "sbd on node02", [*SBD, edit("node02/sbd.env", "watchdog0", "null")], edit("sbd.env", "null", "watchdog")),
    Case("sbd-watchdog.missing", "at risk", "/dev/watchdog1", [*SBD, edit("node02/sbd.env", "dog0", "dog1")], edit("node02/sbd.txt", "dog0", "dog1")),
    Case("sbd-watchdog.not-seen", "at risk", "not detected", [*SBD[1:], cib("properties", have_watchdog="false")], edit("cib.xml", "fence_sbd", "fence_apc")),
    Case("sbd-msgwait.short", "at risk", f"{DISK} is 29 s", [*SBD, edit("sbd.txt", ": 30", ": 29")], edit("sbd.txt", ": 15", ": 14")),
    Case("sbd-fencing-timeout.short", "will fail", "is 60 s, too short for a msgwait of 120 s", [*SBD, edit("sbd.txt", ": 30", ": 120")], cib("properties", stonith_timeout=144)),
    Case("sbd-fencing-timeout.short", "at risk", "is 35 s", [*SBD, cib("properties", stonith_timeout=35)], edit("cib.xml", 'pcmk_delay_max" value="15', 'pcmk_reboot_timeout" value="36')),
    Case("sbd-disk-names.unstable", "at risk", "/dev/sdb1", [*SBD, edit("sbd.env", DISK, "/dev/sdb1")], edit("sbd.env", "sdb1", "mapper/sdb1")),
    Case("sbd-disk-names.separator", "at risk", "semicolons", [*SBD, edit("sbd.env", DISK, f"{DISK},{DISK}b")], edit("sbd.env", ",", ";")),
    Case("sbd-slots.missing", "will fail", f"node02 has no slot on {DISK}", [*SBD, edit("sbd.txt", "node02", "other")], edit("sbd.txt", "other", "NODE02")),
    Case("sbd-slots.missing", "at risk", "no slot", [*SBD, edit("sbd.txt", "node02", "other"), edit("sbd.env", DISK, f"{DISK};/b;/c")], edit("sbd.txt", "other", "node02")),
    Case("sbd-slots.message", "at risk", 'node02 still has the message "reset"', [*SBD, edit("sbd.txt", "node02\tclear", "node02\treset")], edit("sbd.txt", "reset", "test")),
    Case("sbd-same-disks.differ", "at risk", "scsi-1 on node01 and", [*SBD, edit("node02/sbd.env", "scsi-1", "scsi-2")], edit("sbd.env", "scsi-1", "scsi-2")),
    Case("sbd-same-disks.differ", "at risk", "/dev/x on fence", [*SBD, edit("cib.xml", 'pcmk_delay_max" value="15', 'devices" value="/dev/x')], edit("cib.xml", "/dev/x", DISK)),
    Case("sbd-same-disks.unset", "at risk", "not set on node02", [*SBD, add("node02/sbd.env", SETTINGS)], drop("node02/sbd.env")),
    Case("sbd-watches-pacemaker.off", "at risk", "SBD_PACEMAKER=no", [*SBD, edit("node01/sbd.env", "=yes", "=no")], edit("sbd.env", "SBD_PACE", "#SBD_PACE")),
    Case("sbd-diskless-timeout.unset", "will fail", "not set", DISKLESS, timeout(-1)),
    Case("sbd-diskless-timeout.short", "at risk", "is 4 s, not longer", [*DISKLESS, timeout(4)], longer(4, 10)),
    Case("sbd-diskless-timeout.equal", "at risk", "is 5 s, not longer", [*DISKLESS, timeout(5)], longer(5, 10)),
    Case("sbd-diskless-timeout.tight", "advice", "is 9 s, less than twice", [*DISKLESS, timeout(9)], longer(9, "10s")),
    Case("sbd-diskless-quorum.two-nodes", "will fail", "two nodes", [*DISKLESS, timeout(10)], QUORUM_DEVICE),
    Case("sbd-quorum-device.short", "at risk", "of 30 s is not longer", [*DISKLESS, timeout(70), QUORUM_DEVICE, edit("sbd.env", "=5", "=30")], edit("sbd.env", "=30", "=35")),
]

DUMP = """nodelist.local_node_pos (u32) = 0
nodelist.node.0.name (str) = node01
nodelist.node.0.nodeid (u32) = 1
nodelist.node.0.ring0_addr (str) = 10.0.1.1
nodelist.node.1.name (str) = node02
nodelist.node.1.nodeid (u32) = 2
nodelist.node.1.ring0_addr (str) = 10.0.1.2
quorum.provider (str) = corosync_votequorum
quorum.two_node (u8) = 1
runtime.members.1.status (str) = joined
totem.token (u32) = 1000
totem.version (u32) = 2
"""
LINKS = "Local node ID 1, transport knet\nLINK ID 1\naddr = 10.0.2.1\nstatus:\nnodeid: 1: localhost\nnodeid: 2: disconnected\n"
REORDERED = COROSYNC.translate(str.maketrans("12", "21")).replace("version: 1", "version: 2").replace("two_node: 2", "two_node: 1").replace("20.0.2", "10.0.1")
AZURE = edit("cib.xml", "fence_apc", "fence_azure_arm")


def consensus(milliseconds):
    return edit("corosync.conf", "totem {\n", f"totem {{\nconsensus: {milliseconds}\n")


OF_COROSYNC = [
    Case("corosync-same-files.differ", "at risk", "3000 on node01 and 5000 on node02", [edit("node02/corosync.conf", "3000", "5000")], add("node02/corosync.conf", REORDERED)),
    Case("corosync-loaded.differs", "at risk", "totem.token on node01 is 3000 in corosync.conf, but 1000", [add("node01/corosync.dump", DUMP)], edit("corosync.dump", "1000", "3000")),
    Case("token.guide", "advice", "differs from the guide of SUSE, 2024-10, which has 30000 ms for Azure", [AZURE], edit("corosync.conf", "3000", "30000")),
    Case("token.guide", "advice", "for Azure", [AZURE], edit("cib.xml", "fence_azure_arm", "fence_xvm")),
    Case("consensus.below-token", "at risk", "token timeout of 3650 ms", [*THREE, consensus(3600)], edit("corosync.conf", "3600", "4380")),
    Case("consensus.short", "advice", "consensus is 3599 ms", [consensus(3599)], edit("corosync.conf", "3599", "3600")),
    Case("links.down", "at risk", "Link 1 of node01", [add("node01/corosync_status.txt", LINKS)], OFFLINE),
    Case("two-node.unset", "will fail", "neither two_node", [NO_TWO_NODE], QUORUM_DEVICE),
    Case("two-node.unset", "will fail", "neither two_node", [NO_TWO_NODE], cib("properties", no_quorum_policy="ignore")),
    Case("two-node.with-device", "at risk", "together", [QUORUM_DEVICE], NO_TWO_NODE),
    Case("two-node.with-tie-breaker", "at risk", "auto_tie_breaker", [edit("corosync.conf", "two_node", "auto_tie_breaker: 1\ntwo_node")], edit("corosync.conf", "breaker: 1", "breaker: 0")),
    Case("two-node.more-nodes", "at risk", "of 3 nodes", THREE, NO_TWO_NODE),
    Case("even-nodes.even", "advice", "4 votes", more_nodes(3, 4), edit("corosync.conf", "two_node", "auto_tie_breaker")),
    Case("quorum-policy.more-nodes", "at risk", "ignore", [*THREE, cib("properties", no_quorum_policy="ignore")], edit("cib.xml", "ignore", "freeze")),
    Case("quorum-policy.two-nodes", "at risk", "ignore", [FENCING_OFF, cib("properties", no_quorum_policy="ignore")], cib("properties", fencing_enabled="true")),
]
CASES = [*FAILOVER, *FENCING, *OF_SBD, *OF_COROSYNC]
