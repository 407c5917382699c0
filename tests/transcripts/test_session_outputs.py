"""Each output of a session is read on its own, and the facts of the present are combined."""

from datetime import UTC

from parsers.transcripts import read_paste
from tests.transcripts.sessions import look, typed

STANDBY = typed("pcs node standby alpha")
ETH0 = "2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 state UP\n"


def outputs_of(*parts):
    lines = "".join(parts).split("\n")
    return read_paste(lines, "session.txt", UTC, has_status=True).outputs, lines


def listing(address):
    return typed("ip addr show", f"{ETH0}    inet {address}/24 scope global eth0\n")


def test_the_listings_after_a_change_are_combined_at_their_own_lines():
    outputs, lines = outputs_of(listing("192.0.2.50"), STANDBY, listing("192.0.2.11"), look(1), listing("192.0.2.12"))
    network = outputs.read("ip-addr")
    assert [row.name for row in network.interfaces] == ["eth0"]
    assert [row.address for row in network.addresses] == ["192.0.2.11", "192.0.2.12"]
    assert all(row.address in lines[row.source.line - 1] for row in network.addresses)


def test_a_command_below_a_resource_is_none_of_its_parameters():
    shown = (
        "Resource: vip (class=ocf provider=heartbeat type=IPaddr2)\n  Attributes: vip-attributes\n    ip=192.0.2.50\n"
    )
    outputs, _ = outputs_of(STANDBY, look(1), typed("pcs resource config vip", shown), typed("export LANG=C"))
    assert [row.parameters for row in outputs.read("pcs-config").resources] == [{"ip": "192.0.2.50"}]


def test_a_comment_does_not_end_a_configuration():
    shown = typed("crm configure show", "rsc_template site apache\n# the shop\nprimitive web @site\n")
    outputs, _ = outputs_of(STANDBY, look(1), shown)
    assert outputs.read("crm-configure").resources[-1].agent == "ocf:heartbeat:apache"
    outputs, _ = outputs_of(shown, typed("crm configure edit"), look(1))
    assert not outputs.read("crm-configure").resources


def test_a_replica_has_the_name_and_the_caption_from_outside_its_output():
    state = " 0: cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown r-----\n"
    table = " 0:data/0 StandAlone Secondary/Unknown UpToDate/DUnknown\n"
    outputs, _ = outputs_of(
        STANDBY, look(1), f"On alpha:\n# cat /proc/drbd\n{state}", f"On beta:\n# drbd-overview\n{table}"
    )
    rows = outputs.read("drbd").drbd_connections
    assert [(row.device, row.caption) for row in rows] == [("data", "alpha"), ("data", "beta")]


def test_a_ping_in_the_background_is_one_series():
    first, third = (f"64 bytes from 192.0.2.50: icmp_seq={number} ttl=64 time=0.3 ms\n" for number in (1, 3))
    outputs, _ = outputs_of(look(0), typed("ping 192.0.2.50 &", first), STANDBY, third, look(1))
    assert [len(ping.replies) for ping in outputs.read("ping").pings] == [2]


CRM = "primitive vip IPaddr2 params ip=192.0.2.50\nlocation not-beta vip -inf: beta\n"


def properties(command, fencing):
    return typed(command, f"Cluster Properties:\n stonith-enabled: {fencing}\n")


def test_the_last_output_that_shows_a_property_counts():
    outputs, lines = outputs_of(STANDBY, look(1), properties("pcs config", "false"), properties("pcs property", "true"))
    configuration = outputs.read("pcs-config")
    assert configuration.properties == {"stonith-enabled": "true"}
    assert "true" in lines[configuration.property_sources["stonith-enabled"].line - 1]


def test_a_constraint_that_two_nodes_show_counts_once():
    outputs, _ = outputs_of(STANDBY, look(1), *(typed("crm configure show", CRM, host) for host in ("alpha", "beta")))
    assert [row.id for row in outputs.read("crm-configure").constraints] == ["not-beta"]


def test_a_session_can_have_the_outputs_of_both_shells():
    outputs, _ = outputs_of(STANDBY, look(1), typed("crm configure show", CRM), properties("pcs property", "true"))
    configuration = outputs.read("crm-configure")
    assert [row.id for row in (*configuration.resources, *configuration.constraints)] == ["vip", "not-beta"]
    assert configuration.properties == {"stonith-enabled": "true"}
