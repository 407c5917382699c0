"""A cluster of which no more is known than its configuration and versions, and all that can be advised for it."""

from ha_report.cluster.cluster_data import FileFacts, Readings
from ha_report.cluster.model.configuration import (
    Configuration,
    ConfiguredOperation,
    ConfiguredResource,
    Version,
    VersionFacts,
)
from ha_report.cluster.model.core import Source
from ha_report.reading.build import build

VERSIONS = ("1.0.12", "1.1.7", "1.1.12", "1.1.16", "1.1.24", "2.0.5", "2.1.10", "3.0.2")
HERE = Source("cib.xml", 1)
TIME_US = 1_795_399_295_000_000
OPERATIONS = (
    ConfiguredOperation("monitor", 10_000, 20_000, "block", None, HERE),
    ConfiguredOperation("start", 0, 200_000, None, None, HERE, {"record-pending": "true"}),
)
RESOURCES = (
    ConfiguredResource("r_app", "ocf:pacemaker:Dummy", "primitive", {"state": "/run/x"}, {}, OPERATIONS, (), HERE, {}),
    ConfiguredResource("r_st", "ocf:pacemaker:Stateful", "primitive", {}, {}, (), (), HERE, {}),
    ConfiguredResource("r_alone", "ocf:pacemaker:Stateful", "primitive", {}, {}, (), (), HERE, {}),
    ConfiguredResource("c_st", None, "clone", {}, {"promotable": "true"}, (), ("r_st",), HERE, {}),
    ConfiguredResource(
        "st_apc",
        "stonith:fence_apc",
        "primitive",
        {"ip": "192.0.2.1", "username": "u", "password": "p", "plug": "1", "ssh": "1"},
        {},
        (),
        (),
        HERE,
        {},
    ),
)
# The same resources for the tools themselves.
PRIMITIVE = '<primitive id="{}" class="ocf" provider="pacemaker" type="{}"><operations>{}</operations></primitive>'
MONITOR = '<op id="ID" name="monitor" interval="10s" timeout="20s" on-fail="block"/>'
CIB = f"""<configuration><crm_config><cluster_property_set id="p">
<nvpair id="p-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node01"/><node id="2" uname="node02"/></nodes>
<resources>{PRIMITIVE.format("r_app", "Dummy", MONITOR)}<clone id="c_st">{PRIMITIVE.format("r_st", "Stateful", "")}</clone>
{PRIMITIVE.format("r_alone", "Stateful", "")}
<primitive id="st_apc" class="stonith" type="fence_apc"/></resources>
<constraints><rsc_location id="l_app" rsc="r_app" node="node01" score="10"/></constraints></configuration>"""
# What rules ask for, by the name of the function: what it is given besides the cluster data.
CALLS = {
    "add_colocation": [("r_app", "r_alone"), ("r_app", "c_st")],
    "add_fence_devices": [()],
    "add_order": [("r_alone", "r_app"), ("c_st", "r_app")],
    "alter_galera_account": [("r_app", "clustercheck", "/etc/default/clustercheck", "ACCOUNT UNLOCK")],
    "create_postgresql_slot": [("r_app", "node01")],
    "recreate_postgresql_slot": [("r_app", "node01")],
    "alter_postgresql_role": [("r_app", "replicator", "LOGIN")],
    "add_monitor": [("r_st",)],
    "agent_log": [("r_app",)],
    "allow_more_time": [("st_apc", "power_timeout", "40"), ("r_app", "op_sleep", "60", "2min")],
    "check": [("r_app",)],
    "cleanup": [("r_app", "node01"), ("r_app", None), (None, "node01"), (None, None)],
    "clear_bans": [("r_app",), ("r_app", "node01")],
    "remove_constraint": [("l_app",)],
    "confirm_off": [("node02",)],
    "constraints_of": [("r_app",)],
    "correct_parameter": [("r_app", "state", "/run/a b")],
    "enable_httpd_module": [("/etc/apache2/apache2.conf", "RewriteEngine")],
    "unmount_below": [("node01", "/srv")],
    "create_log_directory": [("/var/log/shop/error.log", "nginx"), ("/var/log/shop/error.log", "apache")],
    "close_key": [("node01", "/etc/shop/tls.key")],
    "copy_corosync_files": [("node01", "node02")],
    "delete_attribute": [("node02", "#health-disk")],
    "correct_address": [("r_app", "192.0.2.50/24"), ("r_app", "192,0.2.050")],
    "correct_netmask": [("r_app", "/24")],
    "set_address": [("r_app",)],
    "shorten_label": [("r_app", "iflabel", "eth1:production_web")],
    "delete_parameter": [("r_app", "state")],
    "end_standby_step": [("node02",)],
    "fence_again": [("node02",)],
    "fence_devices_now": [()],
    "fencing_history": [()],
    "reset_hung_node": [("node02",)],
    "initialise_drbd_disk": [("r_st", "node01", "r0")],
    "initialise_sbd_disk": [("r_st", "/dev/sdb")],
    "force_drbd_primary": [("r_st", "node01", "r0")],
    "set_failure_timeout": [("r_app",), ()],
    "grant_ticket": [("siteA",)],
    "installed_fence_agents": [()],
    "install_program": [("nginx", "node01")],
    "move_aside_for_link": [("/etc/cron.d/night jobs",), ("/etc/shop.conf", "/srv/shop.conf")],
    "move_aside": [("/etc/cron.d/night jobs",), ("/var/lib/shop",)],
    "install_package": [("nginx",)],
    "journal": [(TIME_US,), (None,)],
    "keep_newest_data": [("r_st",)],
    "kernel_log": [("r_app", TIME_US)],
    "list_fence_plugs": [("st_apc",)],
    "locate": [("r_app",)],
    "enable_fence_device": [("r_app",)],
    "replace_redis_data": [("r_app", "node01")],
    "reprobe_command": [("r_app",), ("r_app", "node01")],
    "diagnostic_steps": [("r_app", "node01", TIME_US)],
    "lost_node_steps": [("node02", "node01"), ("node 2", "node01"), ("node02", None)],
    "manage": [("r_app",)],
    "move_monitor": [("r_app", OPERATIONS[0])],
    "nfs_exports": [("r_app", "filer:/export")],
    "node_command": [(verb, "node01") for verb in ("standby", "unstandby", "maintenance", "unmaintenance")],
    "choose_etcd_seed": [("r_st", "node01 node02")],
    "unlock_postgresql": [("r_st", "node01")],
    "rebuild_mysql_replica": [("r_app", "node01")],
    "rebuild_replica": [("r_st", "node01")],
    "catch_up_from_archive": [("r_app", "node01", "000000010000000000000003")],
    "recover_crashed_primary": [("r_st", "node01")],
    "remove_node_entry": [("3",), (None,)],
    "repair_file_system": [("r_app", "node01", "/dev/sdb1")],
    "require_quorum": [()],
    "set_clone_meta": [("r_st", "notify", "true"), ("r_alone", "notify", "true")],
    "set_default": [("failure-timeout", "4h")],
    "set_meta": [("r_app", "failure-timeout", "4h")],
    "set_parameter": [("r_app", "state", "/run/a b"), ("r_st", "interleave", "true")],
    "set_property": [("no-quorum-policy", "stop")],
    "set_timeout": [("r_app", "monitor", 10, 60), ("r_st", "start", 0, 60)],
    "set_utilization": [("r_app", "memory", "512"), ("node01", "memory", "2048")],
    "show_configuration": [()],
    "show_links": [()],
    "show_resource": [("r_app",)],
    "show_scores": [()],
    "show_utilization": [()],
    "start": [("r_app",)],
    "start_after": [("r_app", "r_st", "order"), ("r_app", "r_st", "colocation")],
    "start_cluster": [()],
    "status_check": [()],
    "stop": [("r_app",)],
    "stop_cluster": [("node02",)],
    "try_fence_device": [("st_apc", "node02"), ("st_apc",)],
    "turn_on_fencing": [()],
    "validate": [("r_app",)],
    "watch": [()],
    "watch_attributes": [()],
    "watch_operations": [()],
}


def data_with(pacemaker, shell, resources=RESOURCES, shell_version=None, **properties):
    """Return cluster data that tells no more than a configuration and the versions of the tools."""
    shell_version = shell_version or ("0.11.5" if shell == "pcs" else "4.4.1")
    versions = {shell: Version(shell_version, HERE)} if shell else {}
    named = {name.replace("_", "-"): value for name, value in properties.items()}
    facts = [
        FileFacts("cib.xml", None, None, Configuration("cib", resources, properties=named)),
        FileFacts("versions.txt", "node01", None, VersionFacts(versions)),
    ]
    data = build([], Readings(facts=facts))
    data.cluster.versions["pacemaker"] = pacemaker
    return data
