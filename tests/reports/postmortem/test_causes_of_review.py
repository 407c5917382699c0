"""The review lists neither an outage as its own cause, nor a command as a repair that only its time suggests."""

import pytest

from tests.reports.postmortem.shop_cluster import (
    BACK,
    CONFIGURATION,
    FAILED_ON_SPARE,
    bundle,
    failed_restart,
    logged,
    operation,
    parameter_edit,
    postmortem,
    review,
    sudo,
)
from tests.support.outputs import printed

BAN = "Forcing shop away from {} after 1000000 failures (max=1000000)"
BANS = [logged(1010, BAN.format(node), "schedulerd") for node in ("node01", "node02")]
STUCK = *failed_restart(1000), *FAILED_ON_SPARE, *BANS


@pytest.mark.parametrize("is_repaired", [False, True])
def test_only_a_change_to_what_failed_is_cited(tmp_path, is_repaired):
    repair = parameter_edit(1185, 7, "/run/shop") if is_repaired else []
    other = sudo(1190, "vi /etc/logrotate.conf", "node01")
    [row] = review(bundle(tmp_path, *STUCK, *repair, other, *BACK))
    assert "Gone" in row
    assert "logrotate" not in row
    assert ("/run/shop" in row) is is_repaired


@pytest.mark.parametrize("is_repaired", [False, True])
def test_files_that_changed_with_the_start_do_not_displace_the_repair(tmp_path, is_repaired):
    midnight = 1795392000
    rows = [
        f"-rw-------\tuid=0(root)\tgid=0(root)\t{midnight - 99}\t{midnight + 1199}\t0\t-\t/etc/shop/{name}"
        for name in "abc"
    ]
    (tmp_path / "node01").mkdir()
    files = {"node01/paths.txt": ["# ha-report: paths", *rows]}
    configuration = [each.replace("Dummy", "Dummy params fake=/etc/shop") for each in CONFIGURATION]
    repair = parameter_edit(1185, 7, "/run/shop") if is_repaired else []
    folder = bundle(tmp_path, *STUCK, *repair, *BACK, configuration=configuration, **files)
    assert ("/etc/shop/c" in postmortem(folder)) is not is_repaired
    [row] = review(folder)
    assert "/etc/shop" not in row
    assert ("/run/shop" in row) is is_repaired


@pytest.mark.parametrize("has_failed", [False, True])
def test_a_stop_without_a_known_reason_is_no_cause(tmp_path, has_failed):
    stop = failed_restart(1000) if has_failed else operation(1000, "stop", "node01")
    text = printed("list", "--format", "markdown", bundle(tmp_path, *stop, *operation(1200, "start", "node02")))
    assert "| 1 | " in text
    assert ("## Causes" in text) is has_failed
