"""`status` prints the deadline of a pending operation before it reads any log."""

import time

from tests.commands import fake_node as fake_node_module
from tests.commands.fake_node import CIB, fake_node
from tests.support.outputs import unwrapped


def test_the_deadline_follows_the_first_line_and_is_not_repeated(tmp_path, monkeypatch):
    stop = (
        '<lrm_rsc_op id="web_stop_0" operation="stop" call-id="-1" rc-code="193" op-status="-1" interval="0"'
        f' transition-key="4:2:0:x" transition-magic="-1:193;4:2:0:x" last-rc-change="{int(time.time()) - 10}"/>'
    )
    operations = '><operations><op id="o" name="stop" interval="0" timeout="1h"/></operations></primitive></resources>'
    cib = CIB.replace("</lrm_resource>", f"{stop}</lrm_resource>").replace("/></resources>", operations)
    monkeypatch.setattr(fake_node_module, "CIB", cib)
    screen = fake_node(tmp_path, monkeypatch)("status").stdout
    assert "Deadline: the stop of web times out at " in unwrapped(screen.partition("\n\n")[0])
    assert screen.count("Deadline") == 1
