from dataclasses import replace

from ha_report.cluster.cluster_data import FileFacts
from ha_report.cluster.model.configuration import Configuration, ConfiguredOperation, ConfiguredResource, Constraint
from ha_report.cluster.model.core import Source
from ha_report.views.configuration_table import settings_of
from tests.reports.sample_data import cluster_data


def settings(*configurations):
    return settings_of(
        cluster_data(facts=[FileFacts("cib.xml", "node01", None, setting) for setting in configurations])
    )


def at(line):
    return Source("cib.xml", line)


R_IP = ConfiguredResource(
    id="r_ip",
    agent="ocf:heartbeat:IPaddr2",
    kind="primitive",
    parameters={"ip": "192.168.200.50", "password": "hunter2"},
    meta={"migration-threshold": "3"},
    operations=(ConfiguredOperation("monitor", 10_000, 20_000, "fence", None, at(5), {"enabled": "true"}),),
    children=(),
    source=at(3),
    parameter_sources={"ip": at(4)},
)


def test_a_resource_is_compared_setting_by_setting():
    rows = [
        (setting.kind, setting.subject, setting.name, setting.value, setting.source.line)
        for setting in settings(Configuration("cib", (R_IP,)))
    ]
    assert rows == [
        ("primitive", "r_ip", "agent", "ocf:heartbeat:IPaddr2", 3),
        ("parameter", "r_ip", "ip", "192.168.200.50", 4),
        ("parameter", "r_ip", "password", "hunter2", 3),
        ("meta", "r_ip", "migration-threshold", "3", 3),
        ("operation", "r_ip", "monitor every 10 s", "timeout 20 s, on-fail fence, enabled true", 5),
    ]


def test_properties_come_first_and_constraints_last():
    configuration = Configuration(
        "cib",
        (R_IP,),
        (Constraint("l_ip", "location", "100", "location l_ip r_ip 100: node02", ("r_ip",), "node02", at(9)),),
        properties={"stonith-enabled": "false"},
        property_sources={"stonith-enabled": at(1)},
    )
    rows = settings(configuration)
    assert (rows[0].subject, rows[0].name, rows[0].value) == (None, "stonith-enabled", "false")
    assert (rows[-1].kind, rows[-1].name) == ("location", "l_ip")


def test_the_latest_file_counts():
    """The facts of a cluster stand in order of time."""
    before, after = (
        Configuration("cib", properties={"no-quorum-policy": value}, property_sources={"no-quorum-policy": at(line)})
        for line, value in enumerate(("stop", "ignore"), 1)
    )
    assert [(setting.value, setting.source.line) for setting in settings(before, after)] == [("ignore", 2)]


def test_a_property_that_only_an_earlier_cib_has_is_left_out():
    earlier, latest = (
        Configuration("cib", properties={name: "true"}, property_sources={name: at(1)})
        for name in ("maintenance-mode", "stonith-enabled")
    )
    assert [setting.name for setting in settings(earlier, latest)] == ["stonith-enabled"]


def test_deleted_settings_and_constraints_are_left_out_but_a_deleted_resource_stays():
    ban = Constraint("ban", "location", "-INFINITY", "location ban r_ip -inf: node02", ("r_ip",), "node02", at(9))
    earlier = Configuration("cib", (replace(R_IP, meta={"target-role": "Stopped"}), replace(R_IP, id="r_old")), (ban,))
    latest = Configuration("cib", (R_IP,), properties={"stonith-enabled": "true"})
    rows = settings(earlier, latest)
    assert {row.name for row in rows}.isdisjoint({"target-role", "ban"})
    assert {row.subject for row in rows} == {"r_ip", "r_old"}
    assert "ban" in {row.name for row in settings(earlier, replace(latest, is_cut_off=True))}
