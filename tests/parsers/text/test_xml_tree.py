import pytest
from hypothesis import given
from hypothesis import strategies as st

from parsers.text.xml_tree import XmlElement, parse

CIB = b"""<?xml version="1.0"?>
<cib epoch="7">
  <status>
    <node_state
       id="1" uname="node01"/>
    <node_state id="2" uname="node02"/>
  </status>
</cib>
"""


def root_of(data):
    root = parse(data).root
    assert root is not None
    return root


def test_an_element_knows_the_line_where_its_tag_begins():
    assert [(state.get("uname"), state.line) for state in root_of(CIB).iter("node_state")] == [
        ("node01", 4),
        ("node02", 6),
    ]


def test_carriage_returns_do_not_count_as_lines():
    assert [state.line for state in root_of(CIB.replace(b"\n", b"\r\n")).iter("node_state")] == [4, 6]


def test_leading_shell_output_is_skipped_and_counted():
    document = parse(b"warning: old schema\n\n" + CIB)
    assert document.error is None
    assert document.root.find("status").line == 5


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_byte_order_mark_is_no_obstacle(encoding):
    assert parse(CIB.decode().encode(encoding)).root.get("epoch") == "7"


def test_find_looks_at_children_and_iter_at_everything_below():
    root = root_of(CIB)
    assert root.find("node_state") is None
    assert [element.tag for element in root.iter()] == ["cib", "status", "node_state", "node_state"]


def test_iter_matches_a_recursive_walk():
    root = root_of(b"<a><b><c/><b/></b><b><c><c/></c></b><d/></a>")

    def walked(element):
        return [element, *(below for child in element.children for below in walked(child))]

    for element in walked(root):
        assert [*map(id, element.iter())] == [*map(id, walked(element))]
        assert [*map(id, element.iter("c", "d"))] == [
            id(descendant) for descendant in walked(element) if descendant.tag in ("c", "d")
        ]


def test_a_truncated_document_is_read_up_to_the_cut_and_flagged():
    document = parse(CIB[: CIB.index(b"<node_state id")])
    assert [state.get("uname") for state in document.root.iter("node_state")] == ["node01"]
    assert document.error.startswith("line 6: ")


def test_trailing_text_is_reported_and_harmless():
    document = parse(CIB + b"[root@node01 ~]#\n")
    assert document.root.find("status") is not None
    assert document.error is not None


def test_invalid_utf_8_is_replaced_and_reported():
    document = parse(CIB.replace(b'uname="node02"', b'uname="node\x8102"'))
    assert [state.get("uname") for state in document.root.iter("node_state")] == ["node01", "node\ufffd02"]
    assert "UTF-8" in document.error


BOMB = b'<!DOCTYPE x [<!ENTITY a "aaaa"><!ENTITY b "&a;&a;&a;">]><x y="&b;"/>'
FOREIGN = b'<!DOCTYPE x [<!ENTITY a SYSTEM "file://FOLDER/private">]><x>&a;</x>'
PARAMETER = b'<!DOCTYPE x [<!ENTITY % a SYSTEM "SERVER/">%a;]><x/>'


@pytest.mark.parametrize("data", [BOMB, FOREIGN, PARAMETER])
def test_a_document_that_declares_entities_is_refused(data, tmp_path, unasked_server):
    (tmp_path / "private").write_text("private")
    document = parse(data.replace(b"FOLDER", bytes(tmp_path)).replace(b"SERVER", unasked_server.encode()))
    assert document.root is None
    assert "entities" in document.error


@pytest.mark.parametrize("data", [b"", b"crm_mon: Connection to cluster failed\n", b"<"])
def test_invalid_xml_gives_an_error_and_no_root(data):
    document = parse(data)
    assert document.root is None
    assert document.error


def test_nesting_beyond_the_recursion_limit_is_read():
    depth = 20_000
    deepest = list(root_of(b"<a>" * depth + b"</a>" * depth).iter("a"))
    assert len(deepest) == depth


@given(st.binary(max_size=300))
def test_no_bytes_raise_an_exception(data):
    document = parse(data)
    assert document.root is None or isinstance(document.root, XmlElement)


@given(st.integers(0, len(CIB)), st.binary(max_size=4))
def test_no_damage_to_a_document_makes_it_raise(place, damage):
    parse(CIB[:place] + damage + CIB[place + len(damage) :])


def test_a_document_is_read_in_the_encoding_that_it_declares():
    document = parse('<?xml version="1.0" encoding="ISO-8859-1"?><cib description="Größe"/>'.encode("latin-1"))
    assert (document.root.get("description"), document.error) == ("Größe", None)


def test_a_document_in_utf_16_that_is_cut_off_is_read_up_to_there():
    document = parse('<cib epoch="7"><status><node_st'.encode("utf-16"))
    assert [element.tag for element in document.root.iter()] == ["cib", "status"]
    assert document.error == "line 1: unclosed token"
