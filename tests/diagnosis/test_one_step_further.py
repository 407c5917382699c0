"""What a message names is followed into the facts of the node."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.reading import read_incident

LOG = """\
2026-03-02T10:00:00.100000+00:00 red pacemaker-controld[9]:  notice: Result of start operation for shop on red: ok
2026-03-02T11:00:00.100000+00:00 red pacemaker-controld[9]:  notice: Result of stop operation for shop on red: ok
2026-03-02T11:00:02.100000+00:00 blue pacemaker-controld[9]:  notice: Result of start operation for shop on blue: error ({reason})
"""


def first_finding(folder, reason, red, blue):
    for node, settings in (("red", red), ("blue", blue)):
        (folder / node).mkdir()
        lines = [line for line in LOG.format(reason=reason).splitlines(keepends=True) if f"00 {node} " in line]
        (folder / node / "ha-log.txt").write_text("".join(lines))
        text = f"# ha-report: service-config\n==> /etc/shop/shop.conf\n{settings}\n\n"
        (folder / node / "service_config.txt").write_text(text)
    (folder / "description.txt").write_text("Date: Mon Mar  2 11:05:00 UTC 2026\n")
    with read_incident([str(folder)], None, lambda _line: None, jobs=1) as (incident, _):
        return findings_of(incident)[0]


def test_the_differing_line_that_the_message_names_is_the_cause(tmp_path):
    finding = first_finding(tmp_path, "pool_size is too large", "colour red1\npool_size 10", "colour b2\npool_size 900")
    assert finding.title.endswith('/etc/shop/shop.conf has "pool_size 900" instead of "pool_size 10"')
    assert finding.remedy[0] == 'Change line 2 of /etc/shop/shop.conf on blue to "pool_size 10", as on red.'


@pytest.mark.parametrize(("red", "blue"), [("name red", "name blue"), ("a 1\nb 2", "b  2\na 1")])
def test_own_names_order_and_spacing_are_no_difference(tmp_path, red, blue):
    finding = first_finding(tmp_path, "licence has expired", red, blue)
    assert "shop.conf" not in finding.title + finding.cause


def test_the_line_to_which_a_message_points_is_quoted(tmp_path):
    finding = first_finding(tmp_path, "syntax error in shop.conf, line 2", "a 1\nprot 80", "a 1\nprot 80")
    assert finding.remedy[0] == 'Correct line 2 of /etc/shop/shop.conf on blue: "prot 80".'


def test_a_setting_is_found_by_the_words_of_its_name(tmp_path):
    settings = "keystoreType jks\ncertificateKeystorePassword ******"
    finding = first_finding(tmp_path, "keystore password was incorrect", settings, settings)
    assert finding.remedy[0].startswith("Check line 2 of /etc/shop/shop.conf on blue")


def test_without_such_a_line_the_step_names_the_configuration(tmp_path):
    finding = first_finding(tmp_path, "licence has expired", "a 1", "a 1")
    assert finding.remedy[0] == 'On blue, look in /etc/shop/shop.conf for the setting behind "licence has expired".'


def findings_on(folder, *results):
    """Return the findings on results of operations, each as its time, operation, resource, node and outcome."""
    line = "May  4 {0} {3} pacemaker-controld[9]:  notice: Result of {1} operation for {2} on {3}: {4}\n"
    (folder / "messages").write_text("".join(line.format(*result) for result in results))
    (folder / "crm.txt").write_text(
        "primitive fs ocf:heartbeat:Filesystem params device=/dev/sdb directory=/srv/data fstype=xfs\n"
        "primitive shop ocf:shop:shop\n"
    )
    with read_incident([str(folder)], None, lambda _line: None, jobs=1) as (incident, _):
        return {finding.resource: finding for finding in findings_of(incident) if finding.severity == "error"}


@pytest.mark.parametrize(
    ("time", "node", "path", "is_linked"),
    [
        ("10:00:20", "red", "/srv/data/shop/index", True),
        ("10:00:20", "blue", "/srv/data/shop/index", False),
        ("10:30:00", "red", "/srv/data/shop/index", False),
        ("10:00:20", "red", "/srv/database/index", False),
    ],
)
def test_failures_are_linked_by_node_period_and_named_thing(tmp_path, time, node, path, is_linked):
    found = findings_on(
        tmp_path,
        ("10:00:00", "monitor", "fs", "red", "error (superblock is damaged)"),
        (time, "monitor", "shop", node, f"error (checksum of {path} is wrong)"),
    )
    assert ("Most likely cause: fs failed its monitor" in found["shop"].cause) is is_linked
    assert "Most likely cause" not in found["fs"].cause
