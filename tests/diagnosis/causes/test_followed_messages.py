"""What a message names is followed into the facts of the node."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.reading.read_sources import read_cluster_data

LOG = """\
2026-03-02T10:00:00.100000+00:00 red pacemaker-controld[9]:  notice: Result of start operation for shop on red: ok
2026-03-02T11:00:00.100000+00:00 red pacemaker-controld[9]:  notice: Result of stop operation for shop on red: ok
2026-03-02T11:00:02.100000+00:00 blue pacemaker-controld[9]:  notice: Result of start operation for shop on blue: error ({reason})
"""


def first_finding(folder, reason, red, blue, later=""):
    for node, settings in (("red", red), ("blue", blue)):
        (folder / node).mkdir()
        lines = [
            line for line in (LOG.format(reason=reason) + later).splitlines(keepends=True) if f"00 {node} " in line
        ]
        (folder / node / "ha-log.txt").write_text("".join(lines))
        text = f"# ha-report: service-config\n==> /etc/shop/shop.conf\n{settings}\n\n"
        (folder / node / "service_config.txt").write_text(text)
    (folder / "description.txt").write_text("Date: Mon Mar  2 11:05:00 UTC 2026\n")
    with read_cluster_data([str(folder)], None, lambda _line: None, jobs=1) as (data, _):
        return findings_of(data)[0]


def test_the_differing_line_that_the_message_names_is_the_cause(tmp_path):
    finding = first_finding(tmp_path, "pool_size is too large", "colour red1\npool_size 10", "colour b2\npool_size 900")
    assert finding.title.endswith('/etc/shop/shop.conf has "pool_size 900" instead of "pool_size 10"')
    assert finding.remedy[0] == 'Change line 2 of /etc/shop/shop.conf on blue to "pool_size 10", as on red.'


@pytest.mark.parametrize(
    ("red", "blue", "title", "step"),
    [
        (
            "a 1",
            "a 1\npool_size 9",
            '"pool_size 9" on blue, unlike on red',
            "Remove line 2 of /etc/shop/shop.conf on blue",
        ),
        ("a 1\npool_size 9", "a 1", 'lacks "pool_size 9"', 'Add "pool_size 9" to /etc/shop/shop.conf on blue'),
    ],
)
def test_a_line_that_only_one_node_has_is_removed_or_added(tmp_path, red, blue, title, step):
    finding = first_finding(tmp_path, "pool_size is too small", red, blue)
    assert finding.title.endswith(title)
    assert f'"pool_size 9" on {"red" if "pool" in red else "blue"}, but not on' in finding.cause
    assert finding.remedy[0].startswith("Replace /etc/shop/shop.conf on blue with the one from red")
    assert finding.steps[0].alternatives[0].sentence.startswith(step)


@pytest.mark.parametrize(("red", "blue", "is_repeat"), [("a 1", "a 1\npool_size 9", True), ("pool_size 9", "", False)])
def test_a_difference_that_the_title_tells_whole_adds_nothing(tmp_path, red, blue, is_repeat):
    finding = first_finding(tmp_path, "pool_size is too small", f"b 2\n{red}", f"b 2\n{blue}")
    (part,) = (part for part in finding.wording.parts if "but not on" in part.sentence)
    assert (part.addition == "") == is_repeat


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


@pytest.mark.parametrize(("directory", "is_quoted"), [("/srv/shop", True), ("/var/lib/other", False)])
def test_a_setting_that_names_another_path_than_the_message_is_not_quoted(tmp_path, directory, is_quoted):
    settings = f"port 80\ndata_directory {directory}"
    finding = first_finding(tmp_path, "data directory /srv/shop is unusable", settings, settings)
    assert ("data_directory" in finding.cause) is is_quoted


def test_without_such_a_line_no_step_blames_the_configuration(tmp_path):
    finding = first_finding(tmp_path, "licence has expired", "a 1", "a 1")
    assert "licence has expired" in finding.title
    assert not any("shop.conf" in step for step in finding.remedy)


def findings_on(folder, *results):
    """Return the findings on results of operations, each as its time, operation, resource, node and outcome."""
    line = "May  4 {0} {3} pacemaker-controld[9]:  notice: Result of {1} operation for {2} on {3}: {4}\n"
    (folder / "messages").write_text("".join(line.format(*result) for result in results))
    (folder / "crm.txt").write_text(
        "primitive fs ocf:heartbeat:Filesystem params device=/dev/sdb directory=/srv/data fstype=xfs\n"
        "primitive shop ocf:shop:shop\n"
    )
    with read_cluster_data([str(folder)], None, lambda _line: None, jobs=1) as (data, _):
        return {finding.resource: finding for finding in findings_of(data) if finding.severity == "error"}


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


def on_one_node(folder, lines, **files):
    """Return the first finding on a bundle whose syslog has `lines`, each as its time and its text."""
    (folder / "red").mkdir()
    log = "".join(f"2026-03-02T{time}+00:00 red {text}\n" for time, text in [result("10:00:00", "start", "ok"), *lines])
    for name, text in {"syslog": log, **{f"{name}.txt": text for name, text in files.items()}}.items():
        (folder / "red" / name).write_text(text)
    (folder / "description.txt").write_text("Date: Mon Mar  2 11:05:00 UTC 2026\n")
    with read_cluster_data([str(folder)], None, lambda _line: None, jobs=1) as (data, _):
        return findings_of(data)[0]


def result(time, operation, outcome):
    return time, f"pacemaker-controld[9]:  notice: Result of {operation} operation for shop on red: {outcome}"


def configured(**files):
    """Return the configuration and its paths; each file is given as its text, and how many minutes after 10:00 it was written."""
    texts = "".join(f"==> /etc/shop/{name}.conf\n{text}\n\n" for name, (text, _) in files.items())
    row = "-rw-r--r--\tuid=0(root)\tgid=0(root)\t{0}\t{0}\t-\t-\t/etc/shop/{1}.conf\n"
    rows = "".join(row.format(1772445600 + 60 * minutes, name) for name, (_, minutes) in files.items())
    return {"service_config": f"# ha-report: service-config\n{texts}", "paths": f"# ha-report: paths\n{rows}"}


def restarted(reason, *lines):
    return [result("11:00:00", "stop", "ok"), *lines, result("11:00:02", "start", f"error ({reason})")]


def test_an_edit_that_no_message_names_is_no_cause(tmp_path):
    finding = on_one_node(tmp_path, restarted("giving up"), **configured(shop=("a 1", 30), more=("b 1", -90)))
    assert "shop.conf" not in finding.title
    assert not finding.basis.names_cause


@pytest.mark.parametrize(
    ("said", "is_reason"), [("key /etc/shop/key is missing", True), ("pid file /run/shop.pid does not exist", False)]
)
def test_what_an_agent_notes_before_a_vague_error_counts_unless_it_is_routine(tmp_path, said, is_reason):
    lines = ("11:00:01", f"shop(shop)[7]: INFO: {said}"), ("11:00:01", "shop(shop)[7]: ERROR: shop returned error")
    assert (said in on_one_node(tmp_path, restarted("shop returned error", *lines)).title) is is_reason


@pytest.mark.parametrize(("reserved", "is_cause"), [(0, True), (512, False)])
def test_a_demand_for_huge_pages_is_the_cause_only_if_none_are_reserved(tmp_path, reserved, is_cause):
    files = {
        **configured(shop=("huge_pages = on", -90)),
        "sysctl": f"# ha-report: sysctl\nvm.nr_hugepages = {reserved}\n",
    }
    finding = on_one_node(tmp_path, restarted("mmap: Cannot allocate memory"), **files)
    assert ("has huge_pages = on, but no huge pages are reserved" in finding.title) is is_cause


@pytest.mark.parametrize(("command", "is_cause"), [("enable --now tidy.timer", True), ("stop shop", False)])
def test_a_job_before_each_stop_is_the_cause_unless_somebody_stopped_the_service(tmp_path, command, is_cause):
    lines = []
    jobs = "# ha-report: jobs\n"
    for hour, minute in (("10:59", "11:00"), ("11:01", "11:02")):
        jobs += f"2026-03-02T{hour}:57+0000 red systemd[1]: Starting tidy.service - Tidy up...\n"
        lines += [
            (f"{hour}:58", f"sudo[4]:      ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl {command}"),
            (f"{hour}:58", "systemd[1]: Stopping shop.service - Cluster Controlled shop..."),
            result(f"{minute}:00", "monitor", "not running"),
            result(f"{minute}:01", "stop", "ok"),
            result(f"{minute}:02", "start", "ok"),
        ]
    finding = on_one_node(tmp_path, lines, jobs=jobs)
    assert ("just after the scheduled job tidy.service ran" in finding.title) is is_cause
    assert ("after ann ran systemctl" in finding.title) is not is_cause


def cib_with_address(epoch, address, *, is_grouped):
    resources = (
        '<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="a">'
        f'<nvpair id="b" name="ip" value="{address}"/></instance_attributes></primitive>'
        '<primitive id="shop" class="ocf" provider="shop" type="shop"/>'
    )
    resources = f'<group id="both">{resources}</group>' if is_grouped else resources
    return (
        f'<cib epoch="{epoch}" admin_epoch="0" num_updates="0" execution-date="{1772445000 + epoch}">'
        f"<configuration><resources>{resources}</resources></configuration><status/></cib>"
    )


@pytest.mark.parametrize(
    ("address", "is_grouped", "said"),
    [
        ("192.0.2.50", False, "192.0.2.50 is the address of vip"),
        ("192.0.2.50", True, "Cannot assign requested address"),
        ("192.0.2.53", True, "no resource of the cluster adds it"),
    ],
)
def test_an_order_is_advised_only_if_the_present_owner_of_an_address_lacks_it(tmp_path, address, is_grouped, said):
    for epoch, ip in enumerate(("192.0.2.50", address), 1):
        (tmp_path / f"pe-input-{epoch}.xml").write_text(cib_with_address(epoch, ip, is_grouped=is_grouped))
    finding = on_one_node(
        tmp_path,
        restarted("bind 192.0.2.50:80: Cannot assign requested address"),
        ip_addr="2: eth0: <BROADCAST,UP,LOWER_UP> mtu 1500 state UP\n    inet 192.0.2.1/24 scope global eth0\n",
        ip_route="192.0.2.0/24 dev eth0 proto kernel scope link\n",
    )
    assert said in finding.title + finding.cause
    assert any("Make shop start after vip" in step for step in finding.remedy) is not is_grouped


def test_a_line_that_works_on_the_peer_is_not_blamed_for_its_neighbour(tmp_path):
    back = (
        "2026-03-02T11:00:04+00:00 red pacemaker-controld[9]:  notice: Result of start operation for shop on red: ok\n"
    )
    finding = first_finding(tmp_path, "syntax error in shop.conf, line 2", "a 1;\nsize 80;", "a 1\nsize 80;", back)
    assert "size 80" not in " ".join([finding.title, *finding.remedy])
