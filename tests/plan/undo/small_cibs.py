"""Scheduler inputs of two nodes, from a few resources."""

from tests.history.changes.logged_changes import saved

FENCING_OFF = '<nvpair id="f" name="stonith-enabled" value="false"/>'
ONLINE = 'in_ccm="true" crmd="online" join="member" expected="member"'
CLOSED = '<nvpair id="s" name="symmetric-cluster" value="false"/>'
ON_RED = '<rsc_location id="on-red" rsc="web" node="red" score="50"/>'


def primitive(name, secret=None):
    pair = f'<nvpair id="{name}-p-s" name="password" value="{secret}"/>' if secret else ""
    return (
        f'<primitive id="{name}" class="ocf" provider="shop" type="tally">'
        f'<instance_attributes id="{name}-p">{pair}</instance_attributes></primitive>'
    )


def group(*members):
    return f'<group id="shop">{"".join(each if "<" in each else primitive(each) for each in members)}</group>'


def cib(second, resources, *, properties=FENCING_OFF, constraints=""):
    states = "".join(f'<node_state id="{n}" uname="{name}" {ONLINE}/>' for n, name in enumerate(("red", "blue"), 1))
    text = saved(second, second, status=states, constraints=constraints).replace("<cib ", '<cib have-quorum="1" ')
    head, tail = text.partition("<resources>")[0], text.partition("</resources>")[2]
    settings = f'<crm_config><cluster_property_set id="p">{properties}</cluster_property_set></crm_config>'
    return f"{head}<resources>{resources}</resources>{tail}".replace("<crm_config/>", settings)
