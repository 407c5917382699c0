"""For each kind of fault in nodes, resources, storage and measurements: what makes it, and a near miss."""
# fmt: off

from tests.diagnosis.checks.cases_of_cluster import FENCING_OFF, THREE, WEB, meta
from tests.diagnosis.checks.healthy import Case, add, cib, edit, pairs, primitive


def titled(name, title, *lines):
    return add(name, "\n".join([f"# ha-report: {title}", *lines, ""]))


def paths(checksum, node):
    line = f"-rw-r--r--\tuid=0(root)\tgid=0(root)\t1\t1\t5\t{checksum}\t/etc/web.conf" if checksum else "missing\t/etc/web.conf"
    return titled(f"{node}/paths.txt", "paths", line)


def accounts(uid, node):
    return titled(f"{node}/accounts.txt", "accounts", f"www\tuid={uid}(www) gid=9(www)" if uid else "www\tmissing")


def constraint(tag, **values):
    return cib("constraints", f'<rsc_{tag} id="{tag}" ' + " ".join(f'{name.replace("_", "-")}="{value}"' for name, value in values.items()) + "/>")


def clone(name, inner, **values):
    return cib("resources", f'<clone id="{name}">\n{pairs("meta_attributes", **values)}{inner}</clone>')


def operation(name, interval, timeout, more=""):
    return cib("operations", f'<op id="web-{name}{interval}" name="{name}" interval="{interval}" timeout="{timeout}" {more}/>')


OTHER_NETWORK = edit("node02/ip_addr.txt", "10.0.1.", "10.0.9.")
NIC = edit("cib.xml", '<nvpair name="ip"', '<nvpair name="nic" value="eth0"/>\n<nvpair name="ip"')
RENAMED = edit("node02/ip_addr.txt", "eth0", "ens3")
FS = cib("resources", primitive("fs", "ocf:heartbeat:Filesystem", device="/dev/vg/data", directory="/srv", fstype="xfs"))
USER = edit("cib.xml", 'configfile" value="/etc/web.conf', 'user" value="www')
UNIT = edit("cib.xml", 'class="ocf" type="apache" provider="heartbeat"', 'class="systemd" type="shop"')
PROBE = """<lrm_resource id="web"><lrm_rsc_op id="web_last_0" operation="monitor" call-id="5" rc-code="5" op-status="0"
interval="0" transition-key="1:1:7:x"/></lrm_resource>"""
NO_AGENT = titled("node02/agents.txt", "agents", "ocf:heartbeat:apache missing")
CLOCK = add("node01/syslog", "2026-03-02T10:00:00+00:00 node01 pacemaker-controld[7]: notice: State transition S_IDLE -> S_POLICY_ENGINE\n")
CLIENT = [
    cib("resources", primitive("cache", "systemd:memcached")),
    cib("history1", '<lrm_resource id="cache"><lrm_rsc_op id="cache_last_0" operation="start" call-id="9" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x"/></lrm_resource>'),
    add("node01/sockets.txt", 'Netid State Recv-Q Send-Q Local Address:Port Peer Address:Port Process\ntcp LISTEN 0 9 0.0.0.0:11211 0.0.0.0:* users:(("memcached",pid=7,fd=3))\n'),
    titled("node01/needs.txt", "needs", "host\tweb\t10.0.1.5:11211"),
]
SPARES = [
    Case("address-network.missing", "will fail", "vip cannot start on node02: no interface there is up in the network of 10.0.1.5", [OTHER_NETWORK], edit("node02/ip_addr.txt", "/24", "/16")),
    Case("address-network.missing", "will fail", "node02", [edit("node02/ip_addr.txt", ",UP,LOWER_UP", "")], constraint("location", rsc="vip", node="node02", score="-INFINITY")),
    Case("address-network.missing", "at risk", "node02", [OTHER_NETWORK, *THREE], edit("cib.xml", '<nvpair name="ip"', '<nvpair name="nic" value="eth0"/><nvpair name="cidr_netmask" value="24"/><nvpair name="ip"')),
    Case("address-interface.missing", "will fail", "there is no interface eth0", [NIC, RENAMED], edit("ip_addr.txt", "ens3", "eth0")),
    Case("interface-names.differ", "advice", "eth0 on node01 and ens3 on node02", [RENAMED], edit("ip_addr.txt", "eth0", "ens3")),
    Case("agents-installed.missing", "will fail", "ocf:heartbeat:apache is not installed", [NO_AGENT], edit("agents.txt", "missing", "installed")),
    Case("agents-installed.missing", "will fail", "web cannot start on node02", [NO_AGENT, constraint("location", rsc="vip", node="node02", score="-INFINITY")],
         constraint("colocation", rsc="web", with_rsc="vip", score="INFINITY")),
    Case("agents-installed.refused", "will fail", "not installed", [cib("history2", PROBE)], edit("cib.xml", 'rc-code="5"', 'rc-code="7"')),
    Case("agents-installed.masked", "will fail", "masked", [UNIT, titled("node02/unit_files.txt", "unit-files", "shop.service masked enabled")], edit("unit_files.txt", "masked", "disabled")),
    Case("files-present.missing", "will fail", "web needs /etc/web.conf, which is missing on node02", [paths("a-1", "node01"), paths(None, "node02")], paths("a-1", "node02")),
    Case("files-present.missing", "at risk", "missing on node02", [paths("a-1", "node01"), paths(None, "node02"), FS, constraint("colocation", rsc="web", with_rsc="fs", score="INFINITY")], edit("cib.xml", '"/srv"', '"/etc"')),
    Case("files-present.differs", "at risk", "not the same", [paths("a-1", "node01"), paths("a-2", "node02")], paths("a-2", "node01")),
    Case("accounts-present.missing", "will fail", "runs as www", [USER, accounts(9, "node01"), accounts(None, "node02")], accounts(None, "node01")),
    Case("accounts-present.ids", "at risk", "9 on node01 and 8 on node02", [USER, FS, accounts(9, "node01"), accounts(8, "node02")], accounts(8, "node01")),
    Case("certificates.ends", "at risk", "/etc/web.crt of web on node02", [CLOCK, titled("node02/needs.txt", "needs", "certificate\tweb\t1773000000 /etc/web.crt")], edit("needs.txt", "1773", "1783")),
    Case("order-of-clients.none", "at risk", "web connects to port 11211 of cache", CLIENT, constraint("order", first="cache", then="web")),
]
INODES = "Filesystem Inodes IUsed IFree IUse% Mounted on\n/dev/sda2 9 9 0 99% /var\n"
MACHINES = [
    Case("hosts-file.missing", "advice", "node02 is not in /etc/hosts of node01", [edit("node01/hosts", "node02", "node02.old")], edit("hosts", ".old", ".old node02")),
    Case("hosts-file.missing", "at risk", "node02", [edit("node01/hosts", "node02", "old"), edit("corosync.conf", "10.0.1.2", "node02")], edit("hosts", "old", "NODE02")),
    Case("hosts-file.differs", "at risk", "10.0.1.2 on node01 and 10.0.1.9 on node02", [edit("node02/hosts", "10.0.1.2", "10.0.1.9")], edit("hosts", "10.0.1.9", "127.0.1.1")),
    Case("free-space.blocks", "at risk", "/ on node02 is 91 % full", [edit("node02/disks.txt", "44%", "91%")], edit("disks.txt", "91%", "90%")),
    Case("free-space.inodes", "at risk", "/var on node02 has used 99 %", [add("node02/disks.txt", INODES)], edit("disks.txt", "/var", "/media/cd")),
    Case("started-at-boot.enabled", "at risk", "shop.service", [UNIT, titled("unit_files.txt", "unit-files", "shop.service enabled enabled")], edit("unit_files.txt", "e enabled", "e disabled")),
    Case("started-at-boot.usual", "at risk", "httpd.service starts at boot on node02", [titled("node02/unit_files.txt", "unit-files", "httpd.service enabled")], edit("unit_files.txt", "httpd", "sshd")),
    Case("mounted-at-boot.listed", "at risk", "of node02 mounts /srv", [FS, titled("node02/fstab", "fstab", "UUID=1 /srv xfs defaults 0 0")], edit("fstab", "defaults", "noauto")),
    Case("same-versions.differ", "at risk", "pacemaker: 2.1.5-1 on node01 and 2.1.6-1 on node02", [edit("node02/versions.txt", "2.1.5", "2.1.6")], edit("versions.txt", "2.1.5", "2.1.6")),
]

META_DATA = titled(
    "agents.txt", "agents", "ocf:heartbeat:apache installed", '<parameter name="configfile" required="1"', '<parameter name="port"',
    '<action name="start" timeout="20s"', '<action name="stop" timeout="20s"', "</resource-agent",
)
PROMOTED = '<op id="promoted" name="monitor" interval="11s" role="Promoted"/>'
STATEFUL = clone("db", primitive("p_db", "ocf:pacemaker:Stateful", "<!--more-->"), promotable="true")
ORDER, TOGETHER = constraint("order", first="fs", then="web"), constraint("colocation", rsc="web", with_rsc="fs", score="INFINITY")
HANA = clone("hana", primitive("p_hana", "ocf:suse:SAPHana", SID="HA1"), promotable="true")
RESOURCES = [
    Case("monitors.none", "at risk", "web has no recurring monitor", [edit("cib.xml", '"web-monitor"', '"web-monitor" enabled="false"')], edit("cib.xml", 'enabled="false"', 'enabled="true"')),
    Case("monitors.ping", "at risk", "ping resource web", [edit("cib.xml", '"web-monitor"', '"web-monitor" enabled="false"'), edit("cib.xml", '"apache"', '"ping"')], edit("cib.xml", '"ping"', '"SAPStartSrv"')),
    Case("on-fail-ignore.ignore", "at risk", "monitor of web", [edit("cib.xml", '"web-monitor"', '"web-monitor" on-fail="ignore"')], operation("monitor", 60, 60)),
    Case("monitor-intervals.same", "at risk", "interval 10 s", [operation("monitor", 10, 60)], edit("cib.xml", 'interval="10"', 'interval="11"')),
    Case("monitors-of-roles.promoted", "at risk", "promoted instance of p_db", [STATEFUL], cib("more", PROMOTED)),
    Case("monitors-of-roles.unpromoted", "at risk", "instances of p_db", [STATEFUL, edit("cib.xml", '"p_db-monitor"', '"p_db-monitor" role="Master"')], cib("more", PROMOTED.replace("Prom", "Unprom"))),
    Case("short-timeouts.short", "advice", "web stop (19 s)", [operation("stop", 0, 19)], edit("cib.xml", 'timeout="19"', 'timeout="20"')),
    Case("short-timeouts.short", "advice", "p_db demote (5 s)", [STATEFUL, cib("more", '<op id="demote" name="demote" interval="0" timeout="5"/>')], edit("cib.xml", 'timeout="5"', 'timeout="10"')),
    Case("short-timeouts.short", "advice", "web stop", [operation("stop", 0, 19), META_DATA], edit("agents.txt", "20s", "10s")),
    Case("advised-timeouts.stop", "at risk", "stop of web has a timeout of 20 s, and its agent recommends 60 s", [META_DATA, edit("agents.txt", 'stop" timeout="20s', 'stop" timeout="60s')], operation("stop", 0, "1min")),
    Case("advised-timeouts.stop", "at risk", "timeout of 10 s", [META_DATA, edit("agents.txt", 'start" timeout="20s', 'start" timeout="10s'),
         edit("cib.xml", "</rsc_defaults>", f"</rsc_defaults><op_defaults>{pairs('meta_attributes', timeout=10)}</op_defaults>")], operation("stop", 0, 20)),
    Case("advised-timeouts.other", "advice", "start of web", [META_DATA, edit("agents.txt", 'start" timeout="20s', 'start" timeout="40s')],
         edit("cib.xml", "</rsc_defaults>", f"</rsc_defaults><op_defaults>{pairs('meta_attributes', timeout=40)}</op_defaults>")),
    Case("parameters.misspelt", "at risk", "prot, which ocf:heartbeat:apache does not know; it has port", [META_DATA, edit("cib.xml", WEB, WEB + pairs("instance_attributes", prot=80))], edit("cib.xml", '"prot"', '"port"')),
    Case("parameters.unknown", "advice", "colour", [META_DATA, edit("cib.xml", WEB, WEB + pairs("instance_attributes", colour=1))], edit("cib.xml", "colour", "trace_ra")),
    Case("parameters.required", "at risk", "lacks the parameter configfile", [META_DATA, edit("cib.xml", "configfile", "port")], edit("agents.txt", 'required="1"', 'required="1"\n<content default="/etc/x"')),
    Case("order-and-colocation.no-colocation", "at risk", "web starts after fs", [FS, ORDER], TOGETHER),
    Case("order-and-colocation.no-colocation", "advice", "fs starts after web", [FS, constraint("order", first="web", then="fs")], edit("cib.xml", "<rsc_order", '<rsc_order kind="Optional"')),
    Case("order-and-colocation.no-order", "at risk", "web runs with fs", [FS, TOGETHER, constraint("order", first="fs", then="vip", kind="Optional")], constraint("order", first="vip", then="web", kind="Optional")),
    Case("stickiness.returns", "advice", "score 50, more than its stickiness of 0", [constraint("location", rsc="web", node="node01", score=50)], cib("defaults", resource_stickiness=100)),
    Case("stickiness.guide", "advice", "differs from the guide of SUSE", [HANA], cib("defaults", resource_stickiness=1000)),
    Case("failures-expire.own", "advice", "migration-threshold=3 without failure-timeout (web)", [meta(WEB, **{"migration-threshold": 3})], cib("defaults", failure_timeout="1h")),
    Case("failures-expire.own", "advice", "failure-timeout (db)", [STATEFUL, meta('<clone id="db">', **{"migration-threshold": 1})], edit("cib.xml", 'value="1"', 'value="INFINITY"')),
    Case("failures-expire.default", "advice", "migration-threshold=3", [HANA, cib("defaults", migration_threshold=3)], edit("cib.xml", 'value="3"', 'value="5000"')),
    Case("on-fail-block.block", "advice", "stop of web", [operation("stop", 0, 60, 'on-fail="block"')], edit("cib.xml", "block", "fence")),
]

DRBD_CONF = 'common {\n  net { protocol C; }\n}\n# resource old {\nresource "r0" {\n  net {\n    #fencing resource-only;\n  }\n}\n'
DRBD = [clone("ms", primitive("drbd", "ocf:linbit:drbd", drbd_resource="r0"), promotable="true", notify="true"), add("drbd.conf", DRBD_CONF)]
POLICY = edit("drbd.conf", "#fencing", "fencing")
GFS2 = clone("c_fs", primitive("shared", "ocf:heartbeat:Filesystem", fstype="gfs2"))
DLM = clone("c_dlm", primitive("dlm", "ocf:pacemaker:controld"))
BOUND = [GFS2, DLM, constraint("order", first="c_dlm", then="c_fs"), constraint("colocation", rsc="c_fs", with_rsc="c_dlm", score="INFINITY")]


def drbd_state(line):
    return add("node02/drbd_info.txt", f" 0: {line} C r-----\n")


def replicated(agent, **attributes):
    history = '<lrm_resource id="db"><lrm_rsc_op id="db_last_0" operation="{}" call-id="9" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x"/></lrm_resource>'
    database = clone("db-clone", primitive("db", f"ocf:heartbeat:{agent}"), promotable="true")
    return [database, cib("history1", history.format("promote")), cib("history2", history.format("start")), cib("state2", **attributes)]


def hana_attribute(name, value):
    return cib("state2", f'<nvpair name="hana_ha1_{name}" value="{value}"/>')


CONNECTED = drbd_state("cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate")
STORAGE = [
    Case("drbd-fencing.none", "at risk", "neither", DRBD, edit("drbd.conf", "common {", "common {\n options { quorum majority; }")),
    Case("drbd-fencing.no-handler", "at risk", "no fence-peer", [*DRBD, POLICY], edit("drbd.conf", "common {", 'common {\n handlers { fence-peer "/a; b"; }')),
    Case("drbd-protocol.asynchronous", "at risk", "protocol A", [*DRBD, edit("drbd.conf", "protocol C", "protocol A")], edit("drbd.conf", "#fencing resource-only", "protocol C")),
    Case("drbd-state.stale", "will fail", "drbd0 on node02 is Outdated", [*DRBD, drbd_state("cs:StandAlone ro:Secondary/Unknown ds:Outdated/DUnknown")], CONNECTED),
    Case("drbd-state.stale", "at risk", "Inconsistent", [*DRBD, drbd_state("cs:SyncTarget ro:Secondary/Primary ds:Inconsistent/UpToDate")], CONNECTED),
    Case("drbd-state.differs", "at risk", "differs", [*DRBD, drbd_state("cs:PausedSyncS ro:Primary/Secondary ds:UpToDate/Inconsistent")], CONNECTED),
    Case("drbd-state.suspended", "at risk", "frozen", [*DRBD, drbd_state("cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C s-----")], edit("drbd_info.txt", "s-----", "r-----")),
    Case("drbd-state.apart", "at risk", "WFConnection", [*DRBD, drbd_state("cs:WFConnection ro:Secondary/Unknown ds:UpToDate/DUnknown")], edit("drbd_info.txt", "WFConnection", "VerifyS")),
    Case("drbd-clone.notify", "at risk", "ms lacks notify", [*DRBD, edit("cib.xml", '"notify"', '"ordered"')], cib("defaults", notify="true")),
    Case("drbd-clone.instances", "will fail", "clone-node-max=2", [*DRBD, meta('<clone id="ms">', **{"clone-node-max": 2})], edit("cib.xml", 'value="2"', 'value="1"')),
    Case("freeze-without-quorum.stops", "at risk", "is stop, and shared mounts gfs2", [GFS2], cib("properties", no_quorum_policy="freeze")),
    Case("lock-manager.none", "at risk", "no lock manager", [GFS2], edit("cib.xml", "gfs2", "ocfs2")),
    Case("lock-manager.no-clone", "at risk", "dlm is not a clone", [GFS2, cib("resources", primitive("dlm", "ocf:pacemaker:controld"))], edit("cib.xml", "gfs2", "nfs")),
    Case("lock-manager.unbound", "at risk", "c_fs is not both", BOUND[:3], BOUND[3]),
    Case("lock-manager.no-fencing", "at risk", "without fencing", [*BOUND, FENCING_OFF], cib("properties", fencing_enabled="true")),
    Case("cloned-file-system.refused", "will fail", "xfs is no cluster file system", [GFS2, edit("cib.xml", "gfs2", "xfs")], edit("cib.xml", "xfs", "nfs")),
    Case("cloned-file-system.refused", "will fail", "btrfs is no cluster", [GFS2, edit("cib.xml", "gfs2", "btrfs")], edit("cib.xml", '"btrfs"/>', '"btrfs"/><nvpair name="options" value="ro"/>')),
    Case("cloned-file-system.forced", "at risk", "force_clones", [clone("c", primitive("own", "ocf:heartbeat:Filesystem", fstype="ext4", force_clones="true"))], edit("cib.xml", "ext4", "tmpfs")),
    Case("hana-in-sync.failed", "will fail", "p_hana has failed", [HANA, hana_attribute("sync_state", "SFAIL")], edit("cib.xml", "SFAIL", "SOK")),
    Case("hana-in-sync.failed", "will fail", "SFAIL", [HANA, cib("properties", '<nvpair name="hana_ha1_site_srHook_B" value="SFAIL"/>')], edit("cib.xml", "hana_ha1", "hana_qa1")),
    Case("replicas-in-sync.refused", "will fail", "db on node02 is out of sync", replicated("pgsql", db_data_status="DISCONNECT"), edit("cib.xml", "DISCONNECT", "STREAMING|SYNC")),
    Case("replicas-in-sync.promotable", "at risk", "readable=0", replicated("mysql", readable=0), edit("cib.xml", '"readable" value="0"', '"readable" value="1"')),
    Case("hana-in-sync.disputed", "at risk", "srHook: SOK, sync_state: SFAIL", [HANA, hana_attribute("site", "B"), hana_attribute("sync_state", "SFAIL"), cib("properties", '<nvpair name="hana_ha1_site_srHook_B" value="SOK"/>')], edit("cib.xml", "SFAIL", "SOK")),
    Case("hana-in-sync.asynchronous", "at risk", "asynchronously", [HANA, hana_attribute("srmode", "async")], edit("cib.xml", "async", "syncmem")),
]


def log(*messages):
    return add("node01/syslog", "".join(f"2026-03-02T10:00:{second:02}+00:00 node01 {text}\n" for second, text in messages))


EXECD = "pacemaker-execd[7]: notice: web stop (call 9, PID 8) exited with status 0 (execution time {})"
OLD = [(1, "lrmd: [7]: info: rsc:web stop[4] (pid 212)"), (17, "lrmd: [7]: info: operation stop[4] on web for client 129: pid 212 exited with return code 0")]
PAUSE = "corosync[5]: [MAIN  ] Corosync main process was not scheduled (@1) for 2500.0 ms (threshold is 2400.0 ms). Consider token timeout increase."
WAIT = "corosync[5]: [TOTEM ] Token has not been received in 2250 ms"
SLOW_STOP = titled("node01/recorder.txt", "recorder", "format 1", "2026-03-02T10:00:01.000Z operation id=8 resource=web action=stop age=17 ;", "2026-03-02T10:00:01.000Z process pid=8 role=own wait=peer object=10.0.0.9:53 ;")
MEASUREMENTS = [
    Case("durations.near", "at risk", "stop of web has taken 15.5 s of its timeout of 20 s", [log((1, EXECD.format("15.500s")))], operation("stop", 0, 21)),
    Case("durations.near", "at risk", "has taken 16 s", [log(*OLD)], edit("syslog", ":17+", ":15+")),
    Case("durations.near", "at risk", "start of web has taken 19 s", [edit("cib.xml", '"3000"', '"19000"')], operation("start", 0, 60)),
    Case("durations.waited", "at risk", "has taken 17 s of its timeout of 20 s, waiting for the name server 10.0.0.9", [SLOW_STOP], operation("stop", 0, 60)),
    Case("durations.over", "at risk", "has taken 62.5 s", [log((1, EXECD.format("1m2.500s")))], operation("stop", 0, 120)),
    Case("pauses.near", "at risk", "2 times, for up to 2.5 s, and a node counts as lost after 3 s", [log((1, PAUSE), (30, WAIT))], edit("corosync.conf", "3000", "5000")),
    Case("pauses.near", "at risk", "for 2.2 s", [log((1, WAIT))], log((1, WAIT), (2, "corosync[5]: [TOTEM ] A processor failed, forming new configuration."))),
]
CASES = [*SPARES, *MACHINES, *RESOURCES, *STORAGE, *MEASUREMENTS]
