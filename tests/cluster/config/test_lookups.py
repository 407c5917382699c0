"""How the cluster, its resources and its fence devices are configured, by the latest files."""

import pytest

from ha_report.cluster.config.lookups import (
    agent_of,
    failure_timeout_of,
    multi_node_resources,
    parameters_of,
    properties_of,
)
from ha_report.cluster.nodes.fence_devices import device_for, fences_by_watchdog
from tests.support.excerpts import agent, cib, row, stack_stopped, start, status

WEB = "primitive web ocf:heartbeat:apache"


def web(name, value):
    pair = f'<instance_attributes id="a"><nvpair id="p" name="{name}" value="{value}"/></instance_attributes>'
    return f'<primitive id="web" class="ocf" provider="heartbeat" type="apache">{pair}</primitive>'


def test_a_property_that_only_an_older_cib_has_was_deleted(read):
    files = {"a/cib.xml": cib(0, {"maintenance-mode": "true"}), "b/cib.xml": cib(60, {"stonith-enabled": "false"})}
    assert properties_of(read(files=files)) == {"stonith-enabled": "false"}


def test_a_cib_wins_over_an_excerpt(read):
    files = {
        "a/cib.xml": cib(0, {"maintenance-mode": "true"}),
        "b/crm.txt": f"{WEB}\nproperty stonith-enabled=false\n",
        "b/status.txt": status(),
    }
    assert properties_of(read(files=files)) == {"maintenance-mode": "true"}


def test_the_cib_of_a_node_whose_cluster_is_stopped_counts_last(read):
    files = {
        "blue/cib.xml": cib(0, {"stonith-enabled": "true"}),
        "blue/messages": start(0, node="blue"),
        "red/cib.xml": cib(60, {"stonith-enabled": "false"}),
        "red/STOPPED": "red\n",
        "red/messages": stack_stopped(0, "red"),
    }
    assert properties_of(read(files=files)) == {"stonith-enabled": "true"}


@pytest.mark.parametrize(("second", "parameters"), [(1, {"port": "80", "httpd": "/bin/h"}), (60, {"httpd": "/bin/h"})])
def test_only_files_that_were_collected_together_complete_each_other(read, second, parameters):
    files = {"a/cib.xml": cib(0, resources=web("port", "80")), "b/cib.xml": cib(second, None, web("httpd", "/bin/h"))}
    assert parameters_of(read(files=files), "web") == parameters


def test_an_agent_is_that_of_the_report_else_of_the_status_else_a_known_one_that_logs(read):
    errors = agent(0, "ERROR: no route", "ip", program="IPaddr2"), agent(0, "ERROR: no key", "app", program="sshd")
    data = read(*errors, files={"status.txt": status(row("web", "Stopped"))})
    assert agent_of(data, "web", "lsb:httpd") == "lsb:httpd"
    assert [agent_of(data, name) for name in ("web", "ip", "app")] == ["ocf:heartbeat:apache", "IPaddr2", None]


@pytest.mark.parametrize(
    ("configuration", "timeout"),
    [
        (f"{WEB} meta failure-timeout=60s\n", "60s"),
        (f"{WEB}\nrsc_defaults failure-timeout=10m\n", "10m"),
        (f"{WEB} meta failure-timeout=0\nrsc_defaults failure-timeout=10m\n", None),
    ],
)
def test_the_failure_timeout_of_a_resource_comes_before_the_default(read, configuration, timeout):
    assert failure_timeout_of(read(files={"crm.txt": configuration}), "web") == timeout


@pytest.mark.parametrize(
    ("properties", "fences"),
    [
        ("have-watchdog=true stonith-watchdog-timeout=10s", True),
        ("have-watchdog=true fencing-watchdog-timeout=10s", True),
        ("have-watchdog=true stonith-watchdog-timeout=0s", False),
        ("have-watchdog=true", False),
        ("have-watchdog=false stonith-watchdog-timeout=10s", False),
    ],
)
def test_fencing_by_watchdog_needs_a_watchdog_and_a_timeout(read, properties, fences):
    assert fences_by_watchdog(read(files={"crm.txt": f"{WEB}\nproperty {properties}\n"})) is fences


@pytest.mark.parametrize("parameter", ["pcmk_host_list={}", "pcmk_host_map={}:1", "hostlist={}", "hostname={}"])
def test_the_device_for_a_node_is_the_one_that_names_it(read, parameter):
    devices = [
        f"primitive st_{node} stonith:external/ipmi params {parameter.format(node)}\n" for node in ("red", "blue")
    ]
    data = read(files={"crm.txt": "".join(devices)})
    assert [device_for(data, node) for node in ("red", "blue", "green")] == ["st_red", "st_blue", None]


def test_all_members_of_a_cloned_group_may_run_on_many_nodes_also_those_that_an_excerpt_leaves_out(read):
    excerpt = f"{WEB}\nprimitive ip IPaddr2\ngroup site fs web\nclone sites site\n"
    assert multi_node_resources(read(files={"crm.txt": excerpt})) == {"sites", "site", "fs", "web"}
