"""How long `ha-report audit` takes for a large cluster, with its page.  The bar is ten seconds of processor time.

python benchmarks/audit.py [--nodes 32] [--resources 500] [--keep cib.xml]

The CIB has a fence device for each node, two clones on all nodes, and groups of four that need the second clone.  Each node
has probed each resource.  Every tenth group is banned from all nodes but its own.
"""

import argparse
import sys
import tempfile
from pathlib import Path

from measure import seconds

MOST_S, MEMBERS = 10, 4


def pairs(tag, name, **values):
    """Return a set of attributes."""
    inner = "".join(f'<nvpair id="{name}-{key}" name="{key}" value="{value}"/>' for key, value in values.items())
    return f'<{tag} id="{name}-{tag}">{inner}</{tag}>'


def primitive(name, agent='class="ocf" provider="pacemaker" type="Dummy"', **parameters):
    """Return a primitive with a monitor."""
    monitor = f'<operations><op id="{name}-monitor" name="monitor" interval="10s" timeout="20s"/></operations>'
    return f'<primitive id="{name}" {agent}>{pairs("instance_attributes", name, **parameters)}{monitor}</primitive>'


def history(name, runs):
    """Return the history of a resource that runs on a node, or was only probed there."""
    results = [("start", 0, 0), ("monitor", 10_000, 0)] if runs else [("monitor", 0, 7)]
    operations = "".join(
        f'<lrm_rsc_op id="{name}_{task}_{interval}" operation_key="{name}_{task}_{interval}" operation="{task}" interval="{interval}"'
        f' call-id="{call}" rc-code="{rc}" op-status="0" transition-key="1:1:{rc}:0" last-rc-change="1795435200" exec-time="20"/>'
        for call, (task, interval, rc) in enumerate(results, 1)
    )
    return f'<lrm_resource id="{name}" class="ocf" provider="pacemaker" type="Dummy">{operations}</lrm_resource>'


def constraints_of(number, group, home):
    """Yield the constraints of a group."""
    yield f'<rsc_colocation id="{group}-with" rsc="{group}" with-rsc="storage-clone" score="INFINITY"/>'
    yield f'<rsc_order id="{group}-after" first="storage-clone" then="{group}"/>'
    if number % 10 == 0:
        expression = f'<expression id="{group}-e" attribute="#uname" operation="ne" value="{home}"/>'
        yield f'<rsc_location id="{group}-only" rsc="{group}"><rule id="{group}-r" score="-INFINITY">{expression}</rule></rsc_location>'


def cib(node_count, resource_count):
    """Return the text of the CIB."""
    nodes, clones = [f"node{number:02}" for number in range(1, node_count + 1)], ("locks", "storage")
    groups = {f"group{number}": nodes[number % node_count] for number in range(resource_count // MEMBERS)}
    homes = {f"{group}-{member}": home for group, home in groups.items() for member in range(MEMBERS)}
    homes |= {f"fence-{node}": nodes[number - 1] for number, node in enumerate(nodes)}
    return "\n".join([
        '<cib have-quorum="1" dc-uuid="1" admin_epoch="0" epoch="9" num_updates="1" validate-with="pacemaker-3.9"><configuration>',
        f"<crm_config>{pairs('cluster_property_set', 'options', **{'stonith-enabled': 'true'})}</crm_config><nodes>",
        *(f'<node id="{number}" uname="{node}"/>' for number, node in enumerate(nodes, 1)),
        "</nodes><resources>",
        *(primitive(f"fence-{node}", 'class="stonith" type="fence_ipmilan"', pcmk_host_list=node) for node in nodes),
        *(f'<clone id="{name}-clone">{pairs("meta_attributes", name, interleave="true")}{primitive(name)}</clone>' for name in clones),
        *(f'<group id="{group}">{"".join(primitive(f"{group}-{member}") for member in range(MEMBERS))}</group>' for group in groups),
        '</resources><constraints><rsc_order id="locks-first" first="locks-clone" then="storage-clone"/>',
        '<rsc_colocation id="with-locks" rsc="storage-clone" with-rsc="locks-clone" score="INFINITY"/>',
        *(line for number, (group, home) in enumerate(groups.items()) for line in constraints_of(number, group, home)),
        f"</constraints><rsc_defaults>{pairs('meta_attributes', 'defaults', **{'resource-stickiness': 100})}</rsc_defaults>",
        "</configuration><status>",
        *(line for number, node in enumerate(nodes, 1) for line in (
            f'<node_state id="{number}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="{number}"><lrm_resources>',
            *(history(name, home == node) for name, home in (homes | dict.fromkeys(clones, node)).items()),
            "</lrm_resources></lrm></node_state>",
        )),
        "</status></cib>\n",
    ])  # fmt: skip


def main():
    """Measure, and print the result."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nodes", type=int, default=32)
    parser.add_argument("--resources", type=int, default=500, help="members of groups")
    parser.add_argument("--keep", type=Path, help="write the CIB to this file")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        file = options.keep or Path(folder, "cib.xml")
        file.write_text(cib(options.nodes, options.resources))
        took = seconds([sys.executable, "-m", "ha_report", "audit", str(file.resolve()), "-o", folder])
    print(f"{options.nodes} nodes and {options.resources} resources: {took}")
    sys.exit(took.processor > MOST_S)


if __name__ == "__main__":
    main()
