"""A distribution, a shell or an init system is assumed only if the files point to it."""

import pytest

from ha_report.cluster.cluster_data import FileFacts, Readings
from ha_report.cluster.model.configuration import Version, VersionFacts
from ha_report.cluster.software_versions import accepts
from ha_report.diagnosis.advice import tools_and_versions as tools
from ha_report.diagnosis.advice.own_layouts import fitting_command
from ha_report.knowledge.tool_versions import Form
from ha_report.reading.build import build
from tests.diagnosis.advice.clusters import HERE, data_with
from tests.support.timed_logs import line, logs, started


def with_packages(distribution=None, **packages):
    versions = {name: Version(version, HERE) for name, version in packages.items()}
    facts = VersionFacts(versions, distribution=distribution and Version(distribution, HERE))
    return build([], Readings(facts=[FileFacts("versions.txt", "node01", None, facts)]))


@pytest.mark.parametrize(
    ("distribution", "manager", "shells"),
    [
        ("SUSE Linux Enterprise Server 15 SP5", "zypper", ("crm",)),
        ("Debian GNU/Linux 12", "apt", ("crm", "pcs")),
        ("Rocky Linux 9.3", "yum", ("pcs",)),
        (None, None, ("crm", "pcs")),
    ],
)
def test_a_distribution_is_not_taken_for_another(distribution, manager, shells):
    data = with_packages(distribution, pacemaker="2.1.5")
    assert (tools.package_manager(data), tools.shells(data)) == (manager, shells)
    assert (tools.is_suse(data), tools.is_debian(data)) == (manager == "zypper", manager == "apt")


@pytest.mark.parametrize(
    ("data", "has_systemd"),
    [
        ({"pacemaker": "1.1.12", "corosync": "2.3.4"}, True),
        ({"pacemaker": "1.1.7", "corosync": "2.3.4"}, False),
        ({"pacemaker": "1.1.12", "corosync": "1.4.7"}, False),
        ({"pacemaker": "1.1.12-4.el6"}, False),
    ],
)
def test_one_package_from_before_systemd_is_enough_to_rule_it_out(data, has_systemd):
    assert tools.has_systemd(with_packages(**data)) is has_systemd


@pytest.mark.parametrize(
    ("stack", "has_systemd"), [("corosync", True), ("cman", False), ("openais", False), ("Heartbeat", False)]
)
def test_an_old_stack_has_no_systemd(tmp_path, stack, has_systemd):
    status = [
        f"Stack: {stack}",
        "Current DC: oak - partition with quorum",
        "Version: 1.1.12-561c4cf",
        "Online: [ oak elm ]",
    ]
    with logs(tmp_path, {"crm_mon.txt": status}) as data:
        assert tools.has_systemd(data) is has_systemd


COROSYNC = line(1, "corosync[7]:   [TOTEM ] A processor failed, forming new configuration.")


@pytest.mark.parametrize(("log", "answer"), [([COROSYNC], None), ([COROSYNC, *started(5)], True)])
def test_corosync_alone_does_not_prove_that_pacemaker_runs(tmp_path, log, answer):
    with logs(tmp_path, {"messages": log}) as data:
        assert tools.runs_pacemaker(data) is answer


@pytest.mark.parametrize(("version", "shells"), [("1.0.12", ("crm",)), ("1.1.12", ("pcs",))])
def test_pcs_is_not_offered_for_a_pacemaker_that_it_cannot_manage(version, shells):
    assert tools.shells(data_with(version, "pcs")) == shells


@pytest.mark.parametrize(
    ("name", "parameters", "fitting"),
    [
        ("services.http_configuration", {}, "services.http_configuration"),
        ("services.http_configuration", {"configfile": "/etc/apache2/apache2.conf"}, "services.http_configuration"),
        ("services.http_configuration", {"configfile": "/srv/httpd.conf"}, "services.own_http_configuration"),
        ("services.tomcat_log", {}, "services.tomcat_log"),
        ("services.tomcat_log", {"catalina_rotate_log": "YES"}, None),
        ("containers.kept_container_log", {"reuse": "true"}, "containers.kept_container_log"),
        ("containers.kept_container_log", {}, None),
        ("system.free_space", {"configfile": "/srv/httpd.conf"}, "system.free_space"),
    ],
)
def test_the_usual_command_is_used_only_for_the_usual_layout(name, parameters, fitting):
    assert fitting_command(name, parameters) == fitting


@pytest.mark.parametrize(("daemon", "is_2"), [("crmd", False), ("pacemaker-controld", True)])
def test_the_name_of_a_daemon_dates_a_pacemaker_of_unknown_version(tmp_path, daemon, is_2):
    log = [row.replace("pacemaker-controld", daemon) for row in started(5)]
    with logs(tmp_path, {"messages": log}) as data:
        assert (tools.has_pacemaker(data, 1, 1, 18), tools.has_pacemaker(data, 2)) == (True, is_2)


@pytest.mark.parametrize(("pcs", "has_form"), [("0.10.6", False), ("0.10.7", True)])
def test_a_shell_has_a_form_from_the_very_release_that_brought_it(pcs, has_form):
    assert accepts(with_packages(pacemaker="2.1.5", pcs=pcs), Form.PCS_DEFAULTS_UPDATE) is has_form
