"""Looking back, the clearing of another resource's bans says nothing about an outage."""

import pytest

from tests.reports.postmortem.shop_cluster import (
    CONFIGURATION,
    bundle,
    cause,
    operation,
    power_loss,
    sudo,
)


@pytest.mark.parametrize("configuration", [CONFIGURATION, []], ids=["with a configuration", "without"])
@pytest.mark.parametrize("resource", ["shop", "wiki"])
def test_only_a_clear_of_the_service_shows_its_ban(tmp_path, resource, configuration):
    log = *power_loss(1000), sudo(1198, f"pcs resource clear {resource}"), *operation(1200, "start", "node02")
    assert (" ban " in cause(bundle(tmp_path, *log, configuration=configuration))) is (resource == "shop")


def test_without_a_configuration_a_ban_that_was_typed_may_be_of_the_group(tmp_path):
    commands = sudo(500, "pcs resource ban g_shop node02"), sudo(1198, "pcs resource clear g_shop")
    log = *commands, *power_loss(1000), *operation(1200, "start", "node02")
    assert " ban " in cause(bundle(tmp_path, *log, configuration=[]))
