"""What crm_report and supportconfig caused or printed is no event of the incident."""

import pytest

from tests.reading.sources import read, write

MARK = "2026-03-03T10:29:40+00:00 alpha root[2000]: Mark:pcmk:1772533780\n"
STARTED = "2026-03-03T10:00:00+00:00 alpha crmd[905]: notice: Result of start operation for web on alpha: ok\n"
ACTIVE = "Pacemaker is already active, aborting startup"
NO_UNIT = "Unit booth.service could not be found."


def texts(folder, files):
    return " | ".join(event.text for event in read(write(folder, files))[0].event_rows)


@pytest.mark.parametrize(
    ("time", "node", "message", "counts"),
    [
        ("10:29:42", "alpha", ACTIVE, False),
        ("10:29:30", "alpha", ACTIVE, True),
        ("10:35:00", "alpha", ACTIVE, True),
        ("10:29:42", "beta", ACTIVE, True),
        ("10:29:42", "alpha", "Child process crmd (905) exited: Generic Pacemaker error (201)", True),
    ],
)
def test_only_the_pacemakerd_after_the_mark_of_crm_report_is_left_out(tmp_path, time, node, message, counts):
    line = f"2026-03-03T{time}+00:00 {node} pacemakerd[2011]: error: {message}\n"
    found = texts(tmp_path, {"messages": STARTED + MARK, "pacemaker.log": line})
    assert (message in found) == counts
    assert "Mark:" not in found


def test_the_output_of_crm_report_has_no_events(tmp_path):
    output = "alpha:      Debug: /var/log/ha-log cmap connection setup failed: error 2. Retrying in 1s\n"
    assert "cmap" in texts(tmp_path / "pasted", {"alpha/messages": STARTED, "alpha/notes": output})
    assert "cmap" not in texts(tmp_path / "collected", {"alpha/messages": STARTED, "alpha/report.out": output})


@pytest.mark.parametrize("file", ["ha.txt", "boot.txt"])
@pytest.mark.parametrize(
    ("heading", "title", "counts"),
    [
        ("Command", "/bin/systemctl status booth", False),
        ("Command", "/bin/dmesg", True),
        ("Log File", "/var/log/a", True),
    ],
)
def test_the_answers_to_commands_of_supportconfig_are_no_events(tmp_path, file, heading, title, counts):
    text = f"#==[ {heading} ]====#\n# {title}\n{NO_UNIT}\n\n#==[ Command ]====#\n# /bin/systemctl status sbd\n{STARTED}"
    found = texts(tmp_path, {"basic-environment.txt": "Linux alpha 5.14\n", file: text})
    assert ("booth.service" in found) == counts
    assert "Result of start" in found
