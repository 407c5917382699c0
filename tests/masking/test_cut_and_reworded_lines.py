"""What is masked in a line is also masked in sentences that quote only a part of it."""

import pytest
from click.testing import CliRunner

from ha_report.cluster.model.core import Evidence
from ha_report.commands.main import main
from ha_report.masking.mask import Mask
from tests.masking.failed_unit import CIB, bundle, outputs
from tests.masking.outputs import run

pytestmark = pytest.mark.bulk

FILLER = "10.0.0.1 " * 20
CRON = "CRON[5]: (root) CMD (/opt/shop/sync {})"
FAILED_TOO_OFTEN = CIB.replace("<cib ", '<cib have-quorum="1" dc-uuid="1" ').replace(
    "<status/>",
    """<status><node_state id="1" uname="node01" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="1"><instance_attributes id="a"><nvpair id="f" name="fail-count-shop#monitor_10000"
value="INFINITY"/></instance_attributes></transient_attributes></node_state></status>""",
)


@pytest.mark.parametrize(
    "messages",
    [
        [CRON.format("shop sunflower"), "sudo[4]: bob : PWD=/ ; USER=root ; COMMAND=/bin/sh /opt/shop/ctl sunflower"],
        ["shop[900]: [shop.cfg:9] error: cannot parse 'stats auth ops:sunflower'"],
        [f"shop[900]: error: cannot use 'stats auth ops:sunflower' {FILLER}at line 9 {FILLER}"],
        [f"systemd[1]: read 'stats auth ops:sunflower' {FILLER * 2}at line 9"],
    ],
    ids=["jobs", "without its tag", "without its middle", "a truncated neighbour"],
)
def test_no_output_shows_what_the_line_hides(tmp_path, messages):
    source = bundle(tmp_path / "in", messages, {})
    found = outputs(source, tmp_path / "report") | {"list": run("list", source)}
    assert [name for name, text in found.items() if "sunflower" in text] == []
    assert "******" in found["report.md"] + found["report.json"]


@pytest.mark.parametrize("command", [["list"], ["show", "--format", "nagios"], ["why", "shop"]], ids=" ".join)
def test_a_title_is_masked_in_outputs_that_show_none_of_its_lines(tmp_path, command):
    result = "pacemaker-controld[9]:  notice: Result of {} operation for shop on node01: {}".format
    round_ = {
        "00:00": result("start", "ok"),
        "30:01": "CRON[5]: (root) CMD (tidy sunflower)",
        "30:03": result("monitor", "not running"),
        "30:04": result("stop", "ok"),
    }
    log = [f"2026-11-23T0{hour}:{time}+00:00 node01 {text}\n" for hour in "123" for time, text in round_.items()]
    source = bundle(tmp_path, [], {"node01/journal.log": "".join(log), "node01/cib.xml": FAILED_TOO_OFTEN})
    shown = " ".join(CliRunner().invoke(main, [command[0], str(source), *command[1:]]).output.split())
    assert "job tidy ******" in shown
    assert "sunflower" not in shown


@pytest.mark.parametrize(
    ("excerpt", "masked"),
    [
        ("/opt/shop/sync  sunflower marigold.", "/opt/shop/sync  ******."),
        ("/opt/shop/sync … marigold lavender", "/opt/shop/sync … ******"),
        ("sunflower", "sunflower"),
        ("no host sunflower", "no host sunflower"),
    ],
)
def test_a_plain_word_is_masked_only_in_its_context(excerpt, masked):
    line = Evidence("syslog", 1, CRON.format("sunflower marigold lavender"))
    assert Mask()((excerpt, line))[0] == masked
