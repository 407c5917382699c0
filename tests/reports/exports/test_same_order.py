"""report.json does not depend on the order in which Python walks a set, which PYTHONHASHSEED changes."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.paths import ROOT, SHARED

SERVICES = ("billing", "dns", "mail", "shop", "web", "wiki")
CIB = """<cib epoch="{epoch}" have-quorum="1" dc-uuid="1" execution-date="{time}"><configuration>
<nodes><node id="1" uname="red"/></nodes><resources>{resources}</resources></configuration>
<status><node_state id="1" uname="red" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>
"""


def report_json(source: Path, folder: Path, hash_seed: int) -> str:
    output = folder / f"report-{hash_seed}"
    command = [sys.executable, "-m", "ha_report", "analyze", "--quiet", "--output", output, source]
    subprocess.run(command, check=True, cwd=ROOT, env=os.environ | {"PYTHONHASHSEED": str(hash_seed)})
    return (output / "report.json").read_text()


@pytest.mark.long
def test_resources_that_are_deleted_together_keep_their_order(tmp_path: Path) -> None:
    inputs = tmp_path / "red/pengine"
    inputs.mkdir(parents=True)
    for number, names in enumerate([("ip",), ("ip", *SERVICES), ("ip",)], 1):
        resources = "".join(f'<primitive id="{name}" class="systemd" type="{name}"/>' for name in names)
        text = CIB.format(epoch=number, time=1_780_000_000 + 600 * number, resources=resources)
        (inputs / f"pe-input-{number}").write_text(text)
    first, second = (report_json(inputs.parent, tmp_path, hash_seed) for hash_seed in (1, 2))
    assert first == second


@pytest.mark.sweeps
@pytest.mark.parametrize(
    "case",
    [
        "ha_report/demo/outage",
        "tests/data/field/night/15-whole-period/in",
        SHARED / "field/week/22-saved-cause-forgotten/in",
    ],
    ids=["sample", "night", "week"],
)
def test_a_bundle_gives_the_same_report_each_time(case: str | Path, tmp_path: Path) -> None:
    if not (ROOT / case).exists():
        pytest.skip("the outside cases are not here")
    assert len({report_json(ROOT / case, tmp_path, hash_seed) for hash_seed in (1, 2, 3)}) == 1
