"""Sharing the configuration among CIBs changes neither their trees nor their errors."""

import pytest

from parsers.configuration import cib_sections, cib_tree
from parsers.text import xml_tree

pytestmark = pytest.mark.bulk

CIB = b"""<cib epoch="4">
  <configuration>
    <resources>
      <primitive id="web" class="systemd" type="nginx"/>
    </resources>
  </configuration>
  <status>
    <node_state id="1" uname="node01"/>
  </status>
</cib>
"""


def flattened(document):
    elements = document.root.iter() if document.root else ()
    return document, [(each.tag, each.line, each.is_cut_off, len([*each.iter()])) for each in elements]


@pytest.mark.parametrize("inserted", [b"", b"\n", b"\r", b"\xff", b"<a>", b"<!-- </configuration> -->"])
def test_the_tree_is_that_of_the_plain_parser(inserted):
    for position in range(len(CIB)):
        text = CIB[:position] + inserted + CIB[position:]
        for each in (text, text[: position + 1]):
            assert flattened(cib_sections.parse(each)) == flattened(xml_tree.parse(each))


def test_an_equal_configuration_is_parsed_once():
    first, second = (cib_sections.parse(text).root for text in (CIB, CIB.replace(b"node01", b"node02")))

    assert first.find("configuration") is second.find("configuration")
    assert [each.get("uname") for each in second.iter("node_state")] == ["node02"]


def test_the_status_is_parsed_only_if_needed(tmp_path):
    path = tmp_path / "pe-input-1"
    path.write_bytes(CIB.replace(b"<resources>", b"<nodes/><resources>"))

    configuration, status = cib_tree.read(path, needs_status=False).children

    assert configuration == cib_tree.read(path).children[0]
    assert not status.children
