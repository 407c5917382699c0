"""Moving other resources away is advised only if some use the capacity that is lacking."""

import pytest

from tests.audit.clusters import bundle, cib, running, service
from tests.support.outputs import printed, unwrapped


def memory(amount, owner):
    return f'<utilization id="{owner}-u"><nvpair id="{owner}-m" name="memory" value="{amount}"/></utilization>'


def needing(name, amount):
    return service(name).replace("</primitive>", f"{memory(amount, name)}</primitive>")


@pytest.mark.parametrize(("taken", "advice"), [(0, "Lower the requirements of app"), (2, "Move other resources away")])
def test_only_resources_that_use_the_capacity_can_make_room(tmp_path, taken, advice):
    resources = needing("app", 8) + needing("db", taken)
    text = cib(resources, states=[running("db", "st")], placement_strategy="balanced")
    for node in ("node01", "node02"):
        text = text.replace(f'uname="{node}"/>', f'uname="{node}">{memory(4, node)}</node>', 1)
    assert advice in unwrapped(printed("why", bundle(tmp_path, text), "app"))
