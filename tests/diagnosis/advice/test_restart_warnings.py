"""The warning before a change of a parameter names what restarts, and nothing else."""

import re

import pytest

from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.diagnosis.advice.restarts import is_fence_device, restart_interruption
from tests.diagnosis.advice.clusters import HERE, data_with
from tests.support.timed_logs import logs, started

NAMES = ("disk", "shop", "proxy", "mail", "stack")


def primitive(name, meta=""):
    return f'<primitive id="{name}" class="ocf" provider="heartbeat" type="Dummy">{meta}</primitive>'


def meta(name, value):
    return f'<meta_attributes id="m"><nvpair id="m-1" name="{name}" value="{value}"/></meta_attributes>'


def order(first, then, more=""):
    return f'<rsc_order id="{first}-{then}" first="{first}" then="{then}" {more}/>'


def history(*running):
    return "".join(
        f'<lrm_resource id="{name}" class="ocf" provider="heartbeat" type="Dummy"><lrm_rsc_op id="{name}_last_0"'
        ' operation="start" call-id="2" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x"/></lrm_resource>'
        for name in running
    )


def cib(constraints="", running=("disk", "shop", "proxy", "mail"), group_meta="", others=""):
    """Return the files of a cluster with the group stack of disk, shop and proxy, and with mail."""
    members = "".join(map(primitive, ("disk", "shop", "proxy")))
    text = f"""<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration><crm_config/><nodes><node id="1" uname="node01"/></nodes>
<resources><group id="stack">{group_meta}{members}</group>{primitive("mail")}{others}</resources>
<constraints>{constraints}</constraints></configuration>
<status><node_state id="1" uname="node01" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="1"><lrm_resources>{history(*running)}</lrm_resources></lrm></node_state></status></cib>"""
    return {"cib.xml": [text]}


def interrupted(data, resource):
    interruption = restart_interruption(data, resource)
    return interruption and [word for word in re.findall(r"\w+", interruption.label) if word in NAMES]


@pytest.mark.parametrize(
    ("files", "resource", "names"),
    [
        (cib(), "disk", ["disk", "shop", "proxy"]),
        (cib(), "shop", ["shop", "proxy"]),
        (cib(), "proxy", ["proxy"]),
        (cib(group_meta=meta("ordered", "false")), "disk", ["disk"]),
        (cib(running=("disk", "shop")), "disk", ["disk", "shop"]),
        (cib(running=("disk", "shop")), "proxy", None),
        (cib(order("stack", "mail")), "proxy", ["proxy", "mail"]),
        (cib(order("mail", "stack")), "mail", ["mail", "disk", "shop", "proxy"]),
        (cib(order("mail", "stack")), "proxy", ["proxy"]),
        (cib(order("proxy", "mail", 'kind="Optional"')), "proxy", ["proxy"]),
        (cib(order("proxy", "mail", 'symmetrical="false"')), "proxy", ["proxy"]),
        (cib(order("proxy", "mail", 'first-action="stop" then-action="start"')), "proxy", ["proxy"]),
        (cib(order("proxy", "mail", 'first-action="start" then-action="stop"')), "proxy", ["proxy"]),
        (cib('<rsc_colocation id="c" rsc="mail" with-rsc="proxy" score="INFINITY"/>'), "proxy", ["proxy"]),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_only_running_services_that_must_start_later_are_interrupted(tmp_path, files, resource, names):
    with logs(tmp_path, files) as data:
        assert interrupted(data, resource) == names


@pytest.mark.parametrize(("count", "is_cut"), [(8, False), (9, True)])
def test_further_dependents_are_mentioned_only_if_not_all_are_named(tmp_path, count, is_cut):
    names = [f"job{number}" for number in range(count)]
    files = cib("".join(order("mail", name) for name in names), ("mail", *names), others="".join(map(primitive, names)))
    with logs(tmp_path, files) as data:
        label = restart_interruption(data, "mail").label
    assert ("all dependent resources" in label) is is_cut


@pytest.mark.parametrize(
    ("kind", "resource", "names"),
    [("group", "shop", ["shop", "proxy"]), ("group", "proxy", ["proxy"]), ("clone", "shop", ["shop"])],
)
def test_without_a_cib_the_later_members_of_a_group_are_interrupted(kind, resource, names):
    members = ("disk", "shop", "proxy")
    resources = [
        ConfiguredResource(name, "ocf:heartbeat:Dummy", "primitive", {}, {}, (), (), HERE, {}) for name in members
    ]
    resources.append(ConfiguredResource("stack", None, kind, {}, {}, (), members, HERE, {}))
    data = data_with("2.1.5", "crmsh", tuple(resources))
    assert interrupted(data, resource) == names
    assert "all dependent resources" in restart_interruption(data, resource).label


@pytest.mark.parametrize(
    ("log", "is_certain"),
    [
        (started(10, result="error"), False),
        ([*started(10, result="error"), *started(20, "node02")], True),
        (started(10), True),
    ],
)
def test_a_service_that_only_failed_to_start_is_not_said_to_be_interrupted(tmp_path, log, is_certain):
    with logs(tmp_path, {"messages": log}) as data:
        assert restart_interruption(data, "shop").label.startswith("interrupts shop") is is_certain


@pytest.mark.parametrize(
    ("agent", "settings", "unfences"),
    [
        ("fence_apc", {}, False),
        ("fence_apc", {"provides": "unfencing"}, True),
        ("fence_scsi", {}, True),
    ],
)
def test_a_change_of_a_fence_device_interrupts_services_only_if_it_unfences(agent, settings, unfences):
    device = ConfiguredResource("power", f"stonith:{agent}", "primitive", {}, settings, (), (), HERE, {})
    assert (restart_interruption(data_with("2.1.5", "crmsh", (device,)), "power") is not None) is unfences


@pytest.mark.parametrize(("name", "is_device"), [("st_apc", True), ("r_app", False), ("DEVICE", True), ("shop", False)])
def test_an_ordinary_resource_is_not_taken_for_a_fence_device(name, is_device):
    assert is_fence_device(data_with("2.1.5", "pcs"), name) is is_device


def test_the_first_of_a_long_group_does_not_take_the_place_of_a_dependent():
    members = [f"job{number}" for number in range(9)]
    resources = [
        ConfiguredResource(name, "ocf:heartbeat:Dummy", "primitive", {}, {}, (), (), HERE, {}) for name in members
    ]
    resources.append(ConfiguredResource("stack", None, "group", {}, {}, (), tuple(members), HERE, {}))
    label = restart_interruption(data_with("2.1.5", "crmsh", tuple(resources)), "job0").label
    assert re.findall(r"job\d", label) == members
