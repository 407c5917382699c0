"""What pcs prints, where its versions differ in more than layout."""

import pytest

from ha_report.cluster.model.core import Source
from parsers.configuration import text as configure


def from_text(text):
    return configure.read(text.split("\n"), "file")


def the_resource(text):
    [resource] = from_text(text).resources
    return resource


def test_words_without_a_name_belong_to_the_value_before_them():
    """Before 0.9.160 pcs put no quotes around values with blanks."""
    resource = the_resource(
        " Resource: r (class=ocf provider=heartbeat type=Dummy)\n  Meta Attrs: description=of the shop is-managed=true \n"
    )
    assert resource.meta == {"description": "of the shop", "is-managed": "true"}


def test_a_description_beside_the_agent_is_no_part_of_it():
    text = 'Resource: r (class=ocf description="the type=old one" provider=heartbeat type=Dummy)'
    assert the_resource(text).agent == "ocf:heartbeat:Dummy"


def test_a_pcs_0_9_master_is_read_with_its_child():
    [master, primitive] = from_text(" Master: m\n  Resource: r (class=ocf provider=linbit type=drbd)\n").resources
    assert (master.kind, master.children, primitive.kind) == ("master", ("r",), "primitive")


def test_constraints_without_ids_are_read_without_ids():
    text = "Colocation Constraints:\n  r_ip with r_app (score:INFINITY)\nOrdering Constraints:\n  start r_ip then start r_app (kind:Mandatory)\n"
    constraints = [
        (constraint.id, constraint.kind, constraint.score, constraint.resources)
        for constraint in from_text(text).constraints
    ]
    assert constraints == [
        (None, "colocation", "INFINITY", ("r_ip", "r_app")),
        (None, "order", "Mandatory", ("r_ip", "r_app")),
    ]


def test_a_secret_that_pcs_hides_is_set_as_in_the_cib():
    text = "Resource: r (class=stonith type=fence_x)\n  Attributes: r-a\n    ip=1\n    Secret Attributes:\n      password\n"
    assert the_resource(text).parameters == {"ip": "1", "password": "lrm://"}


def test_a_line_that_pcs_does_not_print_is_reported():
    text = "Cluster Name: shop\nResources:\n Resource: r (class=ocf provider=heartbeat type=Dummy)\n  Attributes: a=1\n  Operations: what is this\n"
    configuration = from_text(text)
    assert configuration.undecoded == (Source("file", 5),)


@pytest.mark.parametrize(("line", "name"), [("Cluster Name: shop", "shop"), ("Cluster Name: ", None)])
def test_the_name_of_the_cluster_is_read_if_it_has_one(line, name):
    assert from_text(line).cluster_name == name


def test_settings_indented_like_a_member_belong_to_its_clone():
    [clone, member] = from_text(
        " Clone: c\n  Resource: r (class=ocf provider=heartbeat type=Dummy)\n  Meta Attrs: clone-max=2\n"
    ).resources
    assert (clone.meta, member.meta) == ({"clone-max": "2"}, {})


def test_only_lines_indented_below_an_operation_are_its_settings():
    configuration = from_text(
        "Resource: r (class=lsb type=app)\n  Operations:\n    monitor: r-monitor\n      interval=10s\n    timeout=20s\n"
    )
    [monitor] = configuration.resources[0].operations
    assert (monitor.interval_ms, monitor.timeout_ms, configuration.undecoded) == (10_000, None, (Source("file", 5),))


@pytest.mark.parametrize(
    ("lines", "parameters"),
    [
        ('options="-o ro=1" nic=eth1', {"options": "-o ro=1", "nic": "eth1"}),
        ('options=" ro=1" nic=eth1', {"options": " ro=1", "nic": "eth1"}),
        ('options="ro" nic=eth1', {"options": "ro", "nic": "eth1"}),
        ('mark="', {"mark": '"'}),
        ('options="-o\n      ro" nic=eth1', {"options": "-o ro", "nic": "eth1"}),  # broken at the terminal's width
        ('r-attributes\n    "site name"="east 1"', {"site name": "east 1"}),
    ],
)
def test_parameters_are_read_with_quotes_and_over_broken_lines(lines, parameters):
    assert the_resource(f"Resource: r (class=lsb type=app)\n  Attributes: {lines}\n").parameters == parameters
