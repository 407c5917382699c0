"""A cluster whose placement has no ties, and the changes that a seed can draw for it, as typed for pcs and crmsh."""

from random import Random
from typing import NamedTuple

NODES = ("ash", "elm", "fir")
GROUPS = {"shop": ("disk", "vip", "web"), "mail": ("spool", "relay", "smtp")}
SINGLES = ("cache", "batch")
MEMBERS = tuple(name for members in GROUPS.values() for name in members)
AGENT = "ocf:pacemaker:Dummy"


class Drawn(NamedTuple):
    """A change.  Commands that " && " joins are one piece of work."""

    pcs: str
    crm: str
    new: str | None = None  # the resource that it adds


def pairs(tag, owner, **values):
    inner = "".join(
        f'<nvpair id="{owner}-{tag}-{name}" name="{name}" value="{value}"/>'
        for name, value in ((key.replace("_", "-"), value) for key, value in values.items())
    )
    return f'<{tag} id="{owner}-{tag}">{inner}</{tag}>'


def primitive(name):
    return (
        f'<primitive id="{name}" class="ocf" provider="pacemaker" type="Dummy">'
        + pairs("instance_attributes", name, fake=f"{name} data" if name in ("vip", "batch") else name)
        + pairs("meta_attributes", name, migration_threshold=3)
        + f'<operations><op id="{name}-monitor" name="monitor" interval="10s" timeout="20s"/>'
        + f'<op id="{name}-stop" name="stop" interval="0s" timeout="90s" on-fail="block"/></operations></primitive>'
    )


def cib(random):
    """Return a CIB in which each service prefers other nodes, and nothing sticks."""
    tops = (*GROUPS, *SINGLES)
    resources = [f'<group id="{name}">{"".join(map(primitive, members))}</group>' for name, members in GROUPS.items()]
    locations = (
        f'<rsc_location id="{top}-on-{node}" rsc="{top}" node="{node}" score="{10 * 4**number * rank}"/>'
        for number, top in enumerate(tops)
        for rank, node in enumerate(random.sample(NODES, 2), 1)
    )
    nodes = (
        f'<node id="{number}" uname="{name}">{pairs("instance_attributes", name, site="east")}</node>'
        for number, name in enumerate(NODES, 1)
    )
    states = (
        f'<node_state id="{number}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member"/>'
        for number, name in enumerate(NODES, 1)
    )
    return f"""\
<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.7" epoch="5" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration><crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
<nvpair id="cib-bootstrap-options-batch-limit" name="batch-limit" value="30"/>
</cluster_property_set></crm_config>
<nodes>{"".join(nodes)}</nodes>
<resources>{"".join(resources)}{"".join(map(primitive, SINGLES))}</resources>
<constraints>{"".join(locations)}
<rsc_order id="cache-first" first="cache" first-action="start" then="shop" then-action="start" kind="Mandatory"/>
<rsc_colocation id="batch-with-mail" rsc="batch" with-rsc="mail" score="INFINITY"/>
<rsc_location id="east-only" rsc="mail"><rule id="east-only-rule" score="-INFINITY">
<expression id="east-only-site" attribute="site" operation="ne" value="east"/></rule></rsc_location>
</constraints>
<rsc_defaults>{pairs("meta_attributes", "rsc-options", failure_timeout="600s")}</rsc_defaults>
</configuration><status>{"".join(states)}</status></cib>
"""


def parameter(random: Random):
    name, key = random.choice(MEMBERS + SINGLES), random.choice(("fake", "op_sleep"))
    return Drawn(f"pcs resource update {name} {key}=2", f"crm resource param {name} set {key} 2")


def deleted_parameter(random):
    name = random.choice(MEMBERS + SINGLES)
    return Drawn(f"pcs resource update {name} fake=", f"crm resource param {name} delete fake")


def meta_attribute(random):
    name = random.choice((*MEMBERS, *SINGLES, *GROUPS))
    key = random.choice(("migration-threshold", "priority", "resource-stickiness"))
    return Drawn(f"pcs resource meta {name} {key}=1", f"crm resource meta {name} set {key} 1")


def deleted_meta_attribute(random):
    name = random.choice(MEMBERS + SINGLES)
    key = "migration-threshold"
    return Drawn(f"pcs resource meta {name} {key}=", f"crm resource meta {name} delete {key}")


def timeout(random):
    name, (task, interval) = random.choice(MEMBERS + SINGLES), random.choice((("stop", "0s"), ("monitor", "10s")))
    return Drawn(
        f"pcs resource update {name} op {task} interval={interval} timeout=2s",
        f"crm configure set {name}.{task}.timeout 2s",
    )


def new_operation(random):
    name = random.choice(MEMBERS + SINGLES)
    return Drawn(
        f"pcs resource op add {name} monitor interval=33s timeout=1s --force", f"crm configure monitor {name} 33s:1s"
    )


def deleted_operation(random):
    name, task = random.choice(MEMBERS + SINGLES), random.choice(("stop", "monitor"))
    # crmsh does this only in an editor.
    return Drawn(f"pcs resource op remove {name}-{task}", f"cibadmin --delete --xml-text '<op id=\"{name}-{task}\"/>'")


def cluster_property(random):
    setting = random.choice(("symmetric-cluster=false", "stop-all-resources=true", "batch-limit=1"))
    return Drawn(f"pcs property set {setting}", f"crm configure property {setting}")


def default(random):
    setting = random.choice(("failure-timeout=5s", "resource-stickiness=7"))
    return Drawn(f"pcs resource defaults update {setting}", f"crm configure rsc_defaults {setting}")


def node_attribute(random):
    node, key = random.choice(NODES), random.choice(("site", "rack"))
    return Drawn(f"pcs node attribute {node} {key}=west", f"crm node attribute {node} set {key} west")


def utilization(random):
    name = random.choice(MEMBERS + SINGLES)
    return Drawn(f"pcs resource utilization {name} cpu=4", f"crm resource utilization {name} set cpu 4")


def new_constraint(random):
    (first, second), node = random.sample((*GROUPS, *SINGLES), 2), random.choice(NODES)
    pcs, crm = random.choice(
        (
            (f"location add new {first} {node} -INFINITY", f"location new {first} -inf: {node}"),
            (f"colocation add {first} with {second} -INFINITY", f"colocation new -inf: {first} {second}"),
            (f"order {first} then {second}", f"order new Mandatory: {first} {second}"),
        )
    )
    return Drawn(f"pcs constraint {pcs} --force", f"crm configure {crm}")


def deleted_constraint(random):
    name = random.choice(("cache-first", "batch-with-mail", "east-only"))
    return Drawn(f"pcs constraint remove {name}", f"crm configure delete {name}")


def changed_constraint(_random):
    return Drawn(
        "pcs constraint rule add east-only score=-INFINITY site eq east",
        """crm configure filter "sed 's/ ne / eq /'" east-only""",
    )


def new_member(random):
    group = random.choice([*GROUPS])
    side, other = random.choice(("before", "after")), random.choice(GROUPS[group])
    return Drawn(
        f"pcs resource create extra {AGENT} --group {group} --{side} {other}",
        f"crm configure primitive extra {AGENT} && crm configure modgroup {group} add extra {side} {other}",
        "extra",
    )


def new_prerequisite(random):
    top = random.choice((*GROUPS, *SINGLES))
    return Drawn(
        f"pcs resource create extra {AGENT} && pcs constraint order extra then {top}",
        f"crm configure primitive extra {AGENT} && crm configure order new Mandatory: extra {top}",
        "extra",
    )


def removed_member(random):
    group = random.choice([*GROUPS])
    name = random.choice(GROUPS[group])
    return Drawn(f"pcs resource group remove {group} {name}", f"crm configure modgroup {group} remove {name}")


def moved_member(random):
    source, target = random.choice([*GROUPS]), random.choice([*GROUPS])
    name = random.choice(GROUPS[source][1:])
    other = GROUPS[target][0]
    return Drawn(
        f"pcs resource group add {target} {name} --before {other}",
        f"crm configure modgroup {source} remove {name} && crm configure modgroup {target} add {name} before {other}",
    )


def joined_member(random):
    group, name = random.choice([*GROUPS]), random.choice(SINGLES)
    return Drawn(f"pcs resource group add {group} {name}", f"crm configure modgroup {group} add {name}")


def new_group(random):
    names = " ".join(random.sample(SINGLES, 2))
    return Drawn(f"pcs resource group add jobs {names}", f"crm configure group jobs {names}")


def dissolved_group(random):
    group = random.choice([*GROUPS])
    return Drawn(f"pcs resource ungroup {group}", f"crm configure delete {group}")


def deleted_resource(random):
    name = random.choice(MEMBERS + SINGLES)
    return Drawn(f"pcs resource delete {name}", f"crm configure delete {name}")


KINDS = (
    *(new_member, deleted_resource, moved_member, timeout, deleted_constraint, parameter, cluster_property),
    *(meta_attribute, new_constraint, removed_member, joined_member, new_group, dissolved_group, new_prerequisite),
    *(deleted_parameter, deleted_meta_attribute, new_operation, deleted_operation, changed_constraint),
    *(default, node_attribute, utilization),
)


def draw(seed):
    """Return a CIB and a change.  Successive seeds take each kind of change in turn."""
    random = Random(seed)
    return cib(random), KINDS[(seed - 1) % len(KINDS)](random)
