"""A cause stays known after its repair, and a change is blamed only for the failure that it explains."""

import pytest

from tests.reports.postmortem.shop_cluster import (
    FAILED_ON_SPARE,
    agent,
    bundle,
    failed_restart,
    operation,
    postmortem,
    sudo,
)
from tests.support.outputs import form_row, printed, unwrapped

PROGRAM, SETTINGS = "/opt/shop/shopd", "/etc/shop/shop.conf"


def crash_after_deployment(folder, repair, monitor_says="/usr/lib/ocf/shop: 76: kill: No such process", more=()):
    log = [
        sudo(900, f"install -m 644 shopd.new {PROGRAM}", "node01"),
        sudo(900, f"install -m 644 shopd.new {PROGRAM}", "node02"),
        agent(998.5, monitor_says),
        *operation(998, "monitor", "node01", "error")[1:],
        *operation(1000, "stop", "node01"),
        *FAILED_ON_SPARE,
        agent(1006.5, f"nohup: failed to run command '{PROGRAM}': Permission denied", "node02"),
        sudo(1190, repair, "node01"),
        sudo(1190, repair, "node02"),
        *more,
        sudo(1198, "pcs resource cleanup shop"),
        *operation(1200, "start", "node02"),
    ]
    return postmortem(bundle(folder, *log))


@pytest.mark.parametrize(
    ("repair", "cause"),
    [
        (f"chmod a+x {PROGRAM}", f"{PROGRAM} was not executable"),
        (f"chown shop {PROGRAM}", f"the permissions of {PROGRAM} were too strict"),
    ],
)
def test_the_repair_of_a_denied_path_confirms_the_cause_of_the_failed_restart(tmp_path, repair, cause):
    text = crash_after_deployment(tmp_path, repair)
    crash, _, restart = form_row(text, "Cause").partition(". ")
    assert crash.endswith("its process had ended")
    assert "administrator" not in crash + text.splitlines()[0]
    assert "No such process" not in form_row(text, "Still open")
    assert restart.index("An administrator") < restart.index(cause)


@pytest.mark.parametrize("repair", ["chmod a+x /opt/shop/backup", f"cp /root/shopd {PROGRAM}"])
def test_another_repair_does_not_confirm_the_permissions(tmp_path, repair):
    row = form_row(crash_after_deployment(tmp_path, repair), "Cause")
    assert "not executable" not in row


def test_of_two_repairs_of_a_path_neither_is_singled_out(tmp_path):
    text = crash_after_deployment(
        tmp_path, f"chmod a+x {PROGRAM}", more=[sudo(1194, f"chown shop {PROGRAM}", "node02")]
    )
    assert f"the permissions of {PROGRAM} were too strict" in form_row(text, "Cause")


def test_a_monitor_with_another_complaint_has_not_missed_the_process(tmp_path):
    text = crash_after_deployment(tmp_path, f"chmod a+x {PROGRAM}", "the queue is stuck")
    assert "had ended" not in text


@pytest.mark.parametrize("complaints", [[f"{SETTINGS}: the plug-in tills is incompatible"], []])
def test_an_edit_is_the_cause_only_if_the_next_start_gives_a_reason(tmp_path, complaints):
    log = [
        sudo(900, f"vi {SETTINGS}", "node01"),
        *failed_restart(1000),
        *(agent(1002.5, words) for words in complaints),
        sudo(1198, "pcs node unstandby node02"),
        *operation(1200, "start", "node02"),
    ]
    row = form_row(postmortem(bundle(tmp_path, *log)), "Cause")
    assert ("To be completed" in row) == ("Did that change cause it?" in row) == (not complaints)


@pytest.mark.parametrize(
    ("redirection", "file"),
    [
        (">> /var/log/shop.out 2>> /var/log/shop.err", "/var/log/shop.err"),
        (">> /var/log/shop.out 2>&1", "/var/log/shop.out"),
        (">> /dev/null 2>&1", None),
        (">> /var/log/shop.out 2>&1 & echo $! > /run/shop.pid", "/var/log/shop.out"),
        ("> /proc/sys/net/ipv4/ip_forward", None),
        ("> /etc/shop/shop.conf", None),
    ],
)
def test_the_search_reads_the_file_that_the_agent_names(tmp_path, redirection, file):
    words = f'su - root -c "nohup {PROGRAM} {redirection} & " could not be started'
    screen = unwrapped(printed("show", bundle(tmp_path, *failed_restart(1000), agent(1002.5, words))))
    assert f"$ tail -n 30 {file}" in screen if file else "tail -n" not in screen
