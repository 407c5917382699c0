"""For each kind of fault in HANA, SAP's central services and fence races: what makes it, and a near miss."""
# fmt: off

from tests.diagnosis.checks.cases_of_services import clone, constraint, titled
from tests.diagnosis.checks.healthy import Case, cib, edit, pairs, primitive


def swap(old, new):
    return edit("cib.xml", old, new)


def value(name, old, new):
    return swap(f'"{name}" value="{old}"', f'"{name}" value="{new}"')


def setting(old, new):
    return edit("sap_settings.txt", old, new)


def instance(name, meta, **parameters):
    text = primitive(name, "ocf:heartbeat:SAPInstance", **parameters)
    return cib("resources", f'<group id="g_{name}">{text}</group>'.replace("<operations>", pairs("meta_attributes", **meta) + "<operations>"))


PRIORITY = [cib("properties", priority_fencing_delay=30), cib("defaults", priority=1)]
OPERATIONS = "".join(f'<op name="{name}" interval="0" timeout="3600"/>' for name in ("start", "stop", "promote"))
TAKEOVER = "PREFER_SITE_TAKEOVER"
DATABASE = primitive("db", "ocf:suse:SAPHana", OPERATIONS, SID="HA1", InstanceNumber="00", PREFER_SITE_TAKEOVER="true", DUPLICATE_PRIMARY_TIMEOUT=7200, AUTOMATED_REGISTER="false")
HANA = [
    clone("hana", DATABASE, promotable="true", interleave="true", **{"clone-max": 2, "clone-node-max": 1}),
    clone("topology", primitive("top", "ocf:suse:SAPHanaTopology", OPERATIONS, SID="HA1"), interleave="true"),
    swap('timeout="60s"', 'timeout="700"'),
    constraint("order", first="topology", then="hana", kind="Optional"),
    constraint("colocation", rsc="vip", with_rsc="hana", with_rsc_role="Promoted", score=2000),
    titled(
        "sap_settings.txt", "sap-settings", "==> /etc/sudoers", "ha1adm = yes", "",
        "==> /hana/shared/HA1/global/hdb/custom/config/global.ini", "provider = SAPHanaSR", "",
        "==> /usr/sap/HA1/SYS/profile/HA1_HDB00_db", "Autostart = 0", "",
    ),
    *PRIORITY,
]
HALIB = "service/halib = saphascriptco.so"
ENSA2 = [
    instance("ascs", {"resource-stickiness": 5000, "description": 1}, InstanceName="HA1_ASCS00_as", AUTOMATIC_RECOVER="false", MINIMAL_PROBE="false"),
    instance("ers", {}, InstanceName="HA1_ERS10_er", IS_ERS="true"),
    constraint("colocation", rsc="g_ers", with_rsc="g_ascs", score=-5000),
    constraint("order", first="ascs", then="ers", then_action="stop", kind="Optional", symmetrical="false"),
    titled(
        "sap_settings.txt", "sap-settings", "==> /etc/services", "sapmsHA1 = 3600", "",
        "==> /sapmnt/HA1/profile/HA1_ASCS00_as", "Start_Program_01 = local $(_ENQ)", HALIB, "",
        "==> /sapmnt/HA1/profile/HA1_ERS10_er", "Start_Program_00 = local $(_ENQR)", HALIB, "",
        "==> /sapmnt/HA1/profile/DEFAULT.PFL", "rdisp/msserv = sapmsHA1", "",
    ),
    titled("accounts.txt", "accounts", "ha1adm\tuid=9(ha1adm) gid=7(sapsys) groups=7(sapsys),8(haclient)"),
    *PRIORITY,
]
OLD_SERVER, NEW_SERVER = setting("(_ENQ)", "(_EN)"), setting("(_EN)", "(_ENQ)")
RULE = cib("constraints", '<rsc_location id="l" rsc="ascs"><rule id="r" score="2000"><expression id="e" attribute="runs_ers_HA1" operation="eq" value="1"/></rule></rsc_location>')
THRESHOLD = swap('"description"', '"migration-threshold"')
ENSA1 = [*ENSA2, OLD_SERVER, RULE, THRESHOLD, cib("defaults", failure_timeout=60)]
NO_COLOCATION, NO_PRIORITY_DELAY = swap("<rsc_colocation", "<none"), value("priority-fencing-delay", 30, 0)
ASCS_RUNS = swap('<lrm_resource id="web"><lrm_rsc_op id="web', '<lrm_resource id="ascs"><lrm_rsc_op id="ascs')

CASES = [
    Case("hana-hook.none", "at risk", "on node02", [*HANA, edit("node02/sap_settings.txt", "SAPHanaSR", "susTkOver")], constraint("location", rsc="hana", node="node02", score="-INFINITY")),
    Case("hana-hook.sudo", "at risk", "lets ha1adm", [*HANA, setting("= yes", "= no")], setting("ha1adm", "qa1adm")),
    Case("hana-takeover.never", "will fail", "of db", [*HANA, value(TAKEOVER, "true", "never")], value(TAKEOVER, "never", "yes")),
    Case("hana-takeover.unset", "advice", "is not set", [*HANA, edit("cib.xml", TAKEOVER, "UNUSED")], edit("cib.xml", "UNUSED", TAKEOVER)),
    Case("hana-takeover.local", "advice", "local restart", [*HANA, value(TAKEOVER, "true", "false")], instance("qa", {}, InstanceName="QA1_HDB10_qa")),
    Case("hana-takeover.duplicate", "advice", "TIMEOUT=59", [*HANA, swap('"7200"', '"59"')], swap('"59"', '"600"')),
    Case("hana-takeover.undecided", "advice", "not set for db", [*HANA, swap("AUTOMATED_", "AUTO_")], swap("AUTO_", "AUTOMATED_")),
    Case("hana-timeouts.short", "advice", "stop of db may take 600 s", [*HANA, swap('"stop" interval="0" timeout="3600"', '"stop" interval="0" timeout="600"')], swap('"SAPHana"', '"SAPHanaController"')),
    Case("hana-clones.not-promotable", "will fail", "db is in no", [*HANA, value("promotable", "true", "no")], value("promotable", "no", "yes")),
    Case("hana-clones.single", "will fail", "lets hana", [*HANA, value("clone-max", 2, 1)], value("clone-max", 1, 4)),
    Case("hana-clones.crowded", "advice", "of hana", [*HANA, value("clone-node-max", 1, 2)], swap("clone-node-max", "other")),
    Case("hana-clones.interleave", "advice", "hana lacks", [*HANA, swap("interleave", "other")], cib("defaults", interleave="true")),
    Case("hana-clones.no-topology", "at risk", "db has no", [*HANA, swap("SAPHanaTopology", "Dummy")], swap("Dummy", "SAPHanaTopology")),
    Case("hana-clones.no-order", "at risk", "top before db", [*HANA, swap('then="hana"', 'then="web"')], constraint("order", first="web", then="hana")),
    Case("hana-address.follows", "at risk", "hana follow web", [*HANA, constraint("colocation", rsc="hana", with_rsc="web", score=9)], swap('with-rsc="web"', 'with-rsc="topology"')),
    Case("hana-address.untied", "at risk", "address vip", [*HANA, swap('"Promoted"', '"Started"')], swap('"Started"', '"Master"')),
    Case("hana-address.untied", "at risk", "address vip", [*HANA, NO_COLOCATION], constraint("colocation", rsc="web", with_rsc="vip", score="INFINITY")),
    Case("hana-address.infinite", "advice", "vip is tied", [*HANA, swap('"2000"', '"INFINITY"')], swap('"INFINITY"', '"4000"')),
    Case("ers-apart.none", "at risk", "g_ers off the node of g_ascs", [*ENSA2, NO_COLOCATION], swap("HA1_ERS", "QA1_ERS")),
    Case("ers-apart.never-together", "at risk", "may never", [*ENSA2, swap("-5000", "-INFINITY")], cib("nodes", '<node id="3" uname="node03"/>')),
    Case("ers-apart.reversed", "at risk", "g_ascs avoids", [*ENSA2, swap('"g_ers" with-rsc="g_ascs"', '"ascs" with-rsc="ers"')], swap('"ascs" with-rsc="ers"', '"ers" with-rsc="ascs"')),
    Case("ers-apart.weak", "at risk", "score -5000", [*ENSA2, cib("defaults", resource_stickiness=6000)], swap("-5000", "-7000")),
    Case("ers-order.none", "at risk", "ers may be stopped", [*ENSA2, swap('"ers" then-action="stop"', '"g_ers" then-action="start"')], swap('then-action="start"', 'then-action="stop"')),
    Case("ers-order.strict", "advice", "mandatory", [*ENSA2, swap("Optional", "Mandatory")], swap('kind="Mandatory"', 'score="0"')),
    Case("enqueue-version.no-rule", "at risk", "no rule", [*ENSA1, swap("runs_ers_HA1", "runs_ers_QA1")], RULE),
    Case("enqueue-version.restarts", "at risk", "same node", [*ENSA2, OLD_SERVER, RULE], cib("defaults", migration_threshold=1)),
    Case("enqueue-version.expiry", "advice", "=1h", [*ENSA1, value("failure-timeout", 60, "1h")], swap('"1h"', '"1min"')),
    Case("enqueue-version.leftover", "advice", "runs_ers_HA1", [*ENSA1, NEW_SERVER], OLD_SERVER),
    Case("sap-parameters.is-ers", "at risk", "ers should be true", [*ENSA1, value("IS_ERS", "true", "no")], value("IS_ERS", "no", "TRUE")),
    Case("sap-parameters.is-ers", "advice", "ers should be true", [*ENSA2, value("IS_ERS", "true", "no")], value("IS_ERS", "no", "yes")),
    Case("sap-parameters.recover", "advice", "ascs has", [*ENSA2, value("AUTOMATIC_RECOVER", "false", "true")], swap("HA1_ASCS00", "HA1_D00")),
    Case("sap-parameters.probe", "at risk", "ascs has", [*ENSA2, cib("resources", primitive("srv", "ocf:suse:SAPStartSrv", InstanceName="HA1_ASCS00_as"))], value("MINIMAL_PROBE", "false", "true")),
    Case("sap-parameters.stickiness", "advice", "of 99", [*ENSA2, swap('"5000"', '"99"')], swap('"99"', '"INFINITY"')),
    Case("sap-autostart.profile", "at risk", "of db", [*HANA, setting("Autostart = 0", "Autostart = 1")], setting("HDB00", "HDB10")),
    Case("sap-autostart.unit", "at risk", "at boot on node02", [*ENSA2, titled("node02/unit_files.txt", "unit-files", "SAPHA1_10.service enabled enabled")], edit("unit_files.txt", "_10", "_20")),
    Case("sap-enqueue-restart.restart", "at risk", "Restart_Program_01", [*ENSA1, setting("Start_Program_01", "Restart_Program_01")], swap("HA1_ERS", "QA1_ERS")),
    Case("sap-enqueue-restart.replicator", "advice", "of ers", [*ENSA1, setting("Start_Program_00", "Restart_Program_00")], setting("ERS10_er", "ERS10_old")),
    Case("sap-connector.none", "advice", "of ascs", [*ENSA2, setting(f"{HALIB}\n", "")], setting("DEFAULT.PFL", f"DEFAULT.PFL\n{HALIB}")),
    Case("sap-connector.group", "at risk", "haclient on node02", [*ENSA2, edit("node02/accounts.txt", "haclient", "users")], edit("accounts.txt", "users", "haclient")),
    Case("sap-message-port.differs", "at risk", "3600 on node01, but not on node02", [*ENSA2, edit("node02/sap_settings.txt", "sapmsHA1 =", "sapmsQA1 =")], setting("= sapmsHA1", "= 3600")),
    Case("fence-race.unprotected", "advice", "db serves", [*HANA, NO_PRIORITY_DELAY], swap('"promotable"', '"other"')),
    Case("fence-race.unprotected", "advice", "ascs serves", [*ENSA2, NO_PRIORITY_DELAY], OLD_SERVER),
    Case("fence-race.unprotected", "advice", "ascs serves", [*ENSA2, ASCS_RUNS, NO_PRIORITY_DELAY, swap('max" value="15"', 'base" value="node02:9s"')], swap("node02:9s", "node01:9s;node02:0")),
    Case("fence-race.unprotected", "advice", "db serves", [*HANA, NO_PRIORITY_DELAY], swap("fence_apc", "external/ec2")),
    Case("fence-race.no-priority", "at risk", "protect db", [*HANA, value("priority", 1, 0)], value("priority", 0, 100)),
    Case("fence-race.short", "advice", "up to 45 s", [*HANA, value("pcmk_delay_max", 15, 45)], swap("pcmk_delay_max", "pcmk_delay_base")),
]
