"""Moving other resources away is advised only if that can free enough capacity."""

import pytest

from tests.audit.clusters import bundle, cib, running, service
from tests.support.outputs import printed, unwrapped


def memory(amount, owner):
    return f'<utilization id="{owner}-u"><nvpair id="{owner}-m" name="memory" value="{amount}"/></utilization>'


def needing(name, amount):
    return service(name).replace("</primitive>", f"{memory(amount, name)}</primitive>")


@pytest.mark.parametrize(
    ("needed", "taken", "advice"),
    [
        (8, 0, "Lower the requirements of app"),
        (8, 2, "Lower the requirements of app"),
        (4, 2, "Move other resources away"),
    ],
)
def test_room_is_made_only_for_a_resource_that_fits_on_an_empty_node(tmp_path, needed, taken, advice):
    resources = needing("db", taken) + needing("cache", taken) + needing("app", needed)
    text = cib(resources, states=[running("db", "st")], placement_strategy="balanced")
    for node in ("node01", "node02"):
        text = text.replace(f'uname="{node}"/>', f'uname="{node}">{memory(4, node)}</node>', 1)
    assert advice in unwrapped(printed("why", bundle(tmp_path, text), "app"))
