"""On a cluster with many services and changes, a finding names only what bears on its own fault."""

import pytest

from ha_report.history.changes.all_changes import changes_of
from ha_report.results.finding_wording import Aspect
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk


def finding_on(case, words):
    return next(finding for finding in case.findings if words in finding.title)


def changed(finding):
    return [part.sentence for part in finding.wording.parts if part.aspect is Aspect.CHANGED]


@each_case(["busy_night/08-port-taken"])
def test_the_link_of_another_resource_is_not_missed_on_a_passive_node(case):
    finding = finding_on(case, "svc_print could not start")
    assert "/etc/cron.d" not in finding.title + finding.cause


@each_case(["busy_night/02-vip-typo"])
def test_a_new_address_is_named_without_the_new_timeouts(case):
    [sentence] = changed(finding_on(case, "vip_portal could not start"))
    assert "ip=192.168.20.71" in sentence


@each_case(["busy_night/12-nic-down"])
def test_the_order_of_starts_does_not_bear_on_an_address_that_was_lost(case):
    assert not any("order" in text for text in changed(finding_on(case, "vip_portal could not start on node02")))


@each_case(["busy_night/14-node-lost-fence-broken"])
def test_a_node_that_cannot_be_fenced_has_the_change_to_its_device_only(case):
    [sentence] = changed(finding_on(case, "cannot be fenced"))
    assert "pcmk_host_list" in sentence


@each_case(["busy_night/10-planned-maintenance"])
def test_a_renamed_directory_does_not_change_the_place_where_it_is_mounted_later(case):
    sentences = {change.subject: change.sentence for change in changes_of(case.data)}
    assert "moved" in sentences["/san/docs"]
    assert "/srv/docs" not in sentences


@each_case(["busy_night/01-crlf-config"])
def test_a_suspect_line_is_checked_on_all_nodes_that_have_it(case):
    assert "erp.conf on node01 and node02" in finding_on(case, "svc_erp could not start").remedy[0]
