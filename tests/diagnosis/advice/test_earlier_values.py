"""A setting whose change stopped a service gets its earlier value back."""

import pytest

from tests.history.changes.logged_changes import saved
from tests.placement.cibs import state
from tests.support.excerpts import controller, start, stop
from tests.support.outputs import printed, unwrapped

NEEDS = '<utilization id="u"><nvpair id="u-m" name="memory" value="{}"/></utilization>'
STRATEGY = (
    '<crm_config><cluster_property_set id="p"><nvpair id="p-s" name="placement-strategy" value="utilization"/>'
    '<nvpair id="p-f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>'
)


def report(folder, log, *cibs):
    (folder / "pengine").mkdir()
    for number, text in enumerate(cibs):
        (folder / "pengine" / f"pe-input-{number}").write_text(text)
    (folder / "cib.xml").write_text(cibs[-1])
    (folder / "messages").write_text(log)
    return unwrapped(printed("show", folder))


def with_stop_timeout(second, epoch, timeout):
    operations = f'<operations><op id="o" name="stop" interval="0" timeout="{timeout}"/></operations></primitive>'
    return saved(second, epoch).replace("</primitive>", operations)


def with_memory(second, epoch, needed, offered):
    text = saved(second, epoch, status=state("red").replace('id="d"', 'id="1"')).replace("<crm_config/>", STRATEGY)
    text = text.replace('uname="red"/>', f'uname="red">{NEEDS.format(offered).replace("u-m", "n-m")}</node>')
    return text.replace("</primitive>", f"{NEEDS.format(needed)}</primitive>").replace("<cib ", '<cib have-quorum="1" ')


@pytest.mark.parametrize(("before", "is_restored"), [("120s", True), ("2s", False)])
def test_a_timeout_that_was_cut_is_set_back(tmp_path, before, is_restored):
    log = start(0) + controller(30, "red", "Result of stop operation for web on red: Timed Out after 5s")
    text = report(tmp_path, log, with_stop_timeout(1, 5, before), with_stop_timeout(10, 6, "5s"))
    assert ("Undo the change: restore the stop operation of web" in text) == is_restored
    assert ("timeout=120s" in text) == is_restored


@pytest.mark.parametrize(
    ("needed", "offered", "command"),
    [(5120, 1024, "pcs resource utilization web memory=512"), (512, 102, "pcs node utilization red memory=1024")],
)
def test_a_mistyped_utilization_is_set_back(tmp_path, needed, offered, command):
    text = report(tmp_path, start(0) + stop(11), with_memory(1, 5, 512, 1024), with_memory(10, 6, needed, offered))
    assert command in text
    assert "The cluster then starts web on red" in text
