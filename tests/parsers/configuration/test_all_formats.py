"""One cluster's configuration in the words of the crm shell, of pcs 0.9 to 0.12 and of the CIB is one configuration.

tests/data/configuration: a CIB, and what crmsh 4.4.1 and pcs 0.9.169, 0.10.8, 0.11.9 and 0.12.3 print of it.
"""

import re
from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ha_report.cluster.model.configuration import ConfiguredResource
from parsers.configuration import cib_configuration, crm
from parsers.configuration import pcs as configure_pcs
from parsers.configuration import text as configure
from parsers.configuration.builder import milliseconds, normalised_score
from parsers.text import xml_tree
from tests.parsers.configuration.comparable import constraints, resources, settings
from tests.support.outside import outside_files
from tests.support.paths import ROOT

DATA = ROOT / "tests/data/configuration"
CAPTURES = outside_files("lab/captures", "node*/crm_configure.txt")
PCS = ("pcs-0.9.txt", "pcs-0.10.txt", "pcs-0.11.txt", "pcs-0.12.txt", "pcs-0.12-terminal.txt")


def from_cib(data, file="cib.xml"):
    root = xml_tree.parse(data).root
    return cib_configuration.read(root, file) if root else None


def from_text(text):
    return configure.read(text.split("\n"), "file")


def own_cib():
    return from_cib((DATA / "cib.xml").read_bytes())


# What the sources agree on.


@pytest.mark.lab
@pytest.mark.parametrize("path", CAPTURES or [None], ids=lambda path: path and f"{path.parts[-3]}-{path.parts[-2]}")
def test_a_node_s_crm_shell_output_agrees_with_its_cib(path):
    shell = from_text(path.read_text())
    cib = from_cib((path.parent / "cib.xml").read_bytes())
    if cib is None:
        assert (shell.resources, len(shell.undecoded)) == ((), 3), (
            "the cluster was stopped: error messages, and all told"
        )
        return
    assert resources(shell) == resources(cib)
    assert constraints(shell) == constraints(cib)
    assert settings(shell) == settings(cib)
    assert shell.cluster_name == cib.cluster_name == "halab"
    assert shell.undecoded == ()


def test_crm_shell_syntax_gives_the_same_data_as_the_cib():
    shell = from_text((DATA / "crm.txt").read_text())
    assert resources(shell) == resources(own_cib())
    assert constraints(shell) == constraints(own_cib())
    assert settings(shell) == settings(own_cib())
    assert shell.undecoded == ()


def as_pcs_tells(configuration, file):
    """What pcs leaves out or words otherwise."""
    changed = []
    for resource in configuration.resources:
        parameters = dict(resource.parameters)
        if resource.id == "r_ip" and file in ("pcs-0.9.txt", "pcs-0.10.txt"):
            parameters["nic"] = "eth2"  # the last of those that rules choose from, as if it were no choice
        more = {} if file in ("pcs-0.9.txt", "pcs-0.10.txt") else {"true": "1", "false": "0"}
        operations = tuple(
            replace(op, more={name: more.get(value, value) for name, value in op.more.items()})
            for op in resource.operations
        )
        changed.append(replace(resource, parameters=parameters, operations=operations, by_rule={}))
    return replace(configuration, resources=tuple(changed))


@pytest.mark.parametrize("file", PCS)
def test_pcs_and_the_cib_give_the_same_resources(file):
    pcs = from_text((DATA / file).read_text())
    assert resources(pcs) == resources(as_pcs_tells(own_cib(), file))


@pytest.mark.parametrize("file", PCS)
def test_pcs_and_the_cib_give_the_same_constraints(file):
    pcs, cib = constraints(from_text((DATA / file).read_text())), constraints(own_cib())
    if file == "pcs-0.11.txt":  # it sorts the members of sets
        cib["col_set"] = ("colocation", "1000", ("b_cache", "r_ip2", "g_shop"), None)
    assert pcs == cib


@pytest.mark.parametrize("file", PCS)
def test_pcs_and_the_cib_give_the_same_settings(file):
    pcs, cib = from_text((DATA / file).read_text()), own_cib()
    assert (pcs.properties, pcs.op_defaults, pcs.cluster_name) == (cib.properties, cib.op_defaults, "shop")
    assert list(pcs.nodes) == ["node01", "node02"]
    nightly = {"migration-threshold": "1", "resource-stickiness": "0"}  # 0.9 shows the last of two sets, rule or none
    assert pcs.rsc_defaults == (nightly if file == "pcs-0.9.txt" else cib.rsc_defaults)
    assert pcs.undecoded == ()


# Sources of settings.


@pytest.mark.parametrize("file", ["cib.xml", "crm.txt", *PCS[:-1]])
def test_every_row_cites_its_source_line(file):
    data = (DATA / file).read_bytes()
    configuration = from_cib(data, "file") if file == "cib.xml" else from_text(data.decode())
    lines = data.decode().split("\n")
    for resource in configuration.resources:
        assert resource.id in lines[resource.source.line - 1]
        for name, source in resource.parameter_sources.items():
            assert name in lines[source.line - 1]
        for operation in resource.operations:
            assert operation.name in lines[operation.source.line - 1]
    for constraint in configuration.constraints:
        assert constraint.id in lines[constraint.source.line - 1]
    for name, source in configuration.property_sources.items():
        assert name in lines[source.line - 1]
    assert set(configuration.property_sources) == set(configuration.properties)


def test_the_format_is_detected_from_the_contents():
    formats = {file: from_text((DATA / file).read_text()).source_format for file in ("crm.txt", *PCS)}
    assert formats == {"crm.txt": "crm"} | dict.fromkeys(PCS, "pcs")


# The CIB.


def the_cib(body):
    return from_cib(f"<cib><configuration>{body}</configuration></cib>".encode())


def test_heartbeat_2_has_its_own_spelling():
    configuration = the_cib(
        '<resources><master_slave id="ms"><primitive id="d" class="ocf" provider="heartbeat" type="drbd">'
        '<instance_attributes id="i"><attributes><nvpair id="n" name="drbd_resource" value="r0"/></attributes></instance_attributes>'
        '<operations><op id="o" name="monitor" interval="10s" timeout="8s" on_fail="fence"/></operations>'
        "</primitive></master_slave></resources>"
    )
    [master, drbd] = configuration.resources
    assert (master.kind, master.children, drbd.parameters) == ("master", ("d",), {"drbd_resource": "r0"})
    assert [(op.interval_ms, op.timeout_ms, op.on_fail) for op in drbd.operations] == [(10_000, 8_000, "fence")]


def test_a_part_of_a_cib_is_read():
    root = xml_tree.parse(b'<resources><primitive id="p" class="lsb" type="x"/></resources>').root
    assert [resource.agent for resource in cib_configuration.read(root, "f").resources] == ["lsb:x"]


def test_a_constraint_of_the_cib_is_worded_as_the_shell_does():
    assert [constraint.text for constraint in own_cib().constraints][:5] == [
        "location l_shop g_shop 200: node01",
        "location l_no_st st_node01 -INFINITY: node01",
        "location l_db c_db rule $role=Promoted 50: #uname eq node01",
        "location l_ping g_shop rule -INFINITY: not_defined pingd or pingd lt 100",
        "location l_pattern /^r_ip/ 10: node02",
    ]


# Times and scores.


@pytest.mark.parametrize(
    ("text", "ms"),
    [
        ("0", 0),
        ("10", 10_000),
        ("10s", 10_000),
        ("1min", 60_000),
        ("2 m", 120_000),
        ("1h", 3_600_000),
        ("500ms", 500),
        ("1500us", 1),
        ("PT1M30S", 90_000),
        ("P1D", 86_400_000),
        ("", None),
        (None, None),
        ("INFINITY", None),
        ("10 parsecs", None),
        ("9" * 40, None),
    ],
)
def test_a_time_is_read_as_the_cluster_reads_it(text, ms):
    assert milliseconds(text) == ms


@pytest.mark.parametrize(
    ("text", "score"), [("inf", "INFINITY"), ("-Inf", "-INFINITY"), ("+INFINITY", "INFINITY"), ("7", "7"), ("", None)]
)
def test_infinity_is_spelled_out(text, score):
    assert normalised_score(text) == score


# Nothing is ever raised.

REAL_LINES = [line for file in ("crm.txt", *PCS) for line in (DATA / file).read_text().split("\n")]
PIECES = sorted({piece for line in REAL_LINES for piece in re.findall(r"\S+|\s+", line)})
ANY_LINE = st.one_of(
    st.sampled_from(REAL_LINES), st.text(max_size=60), st.lists(st.sampled_from(PIECES), max_size=9).map("".join)
)


@given(st.lists(ANY_LINE, max_size=25))
def test_any_text_can_be_read(lines):
    for reader in (configure, crm, configure_pcs):
        configuration = reader.read(lines, "file")
        assert all(
            isinstance(resource, ConfiguredResource) and 0 < resource.source.line <= len(lines)
            for resource in configuration.resources
        )
        assert all(0 < source.line <= len(lines) for source in configuration.undecoded)


TAGS = sorted(set(re.findall(r"<([a-z_-]+)", (DATA / "cib.xml").read_text())))
NAMES = (
    "id",
    "name",
    "value",
    "rsc",
    "first",
    "node",
    "score",
    "id-ref",
    "template",
    "operation",
    "attribute",
    "interval",
    "type",
)
ELEMENTS = st.recursive(
    st.builds(
        lambda tag, attributes: (tag, attributes, []),
        st.sampled_from(TAGS),
        st.dictionaries(st.sampled_from(NAMES), st.text(max_size=8)),
    ),
    lambda inner: st.tuples(
        st.sampled_from(TAGS), st.dictionaries(st.sampled_from(NAMES), st.text(max_size=8)), st.lists(inner, max_size=4)
    ),
    max_leaves=25,
)


def element(parts):
    tag, attributes, children = parts
    return xml_tree.XmlElement(tag, attributes, 1, [element(child) for child in children])


@given(ELEMENTS)
def test_any_cib_can_be_read(cib_text):
    cib_configuration.read(element(cib_text), "file")
