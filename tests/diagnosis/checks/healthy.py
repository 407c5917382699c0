"""A bundle of two nodes that passes all checks, and what a few replacements make of it."""

import re
from collections.abc import Callable
from typing import NamedTuple

from ha_report.reading.read_sources import read_cluster_data


class Case(NamedTuple):
    fault: str  # the check, and the kind of its fault
    level: str
    said: str  # a part of the sentence
    changes: list  # that make the fault
    near_miss: Callable  # a further change, after which the check finds nothing


def pairs(tag, **values):
    rows = "".join(f'<nvpair name="{name}" value="{value}"/>\n' for name, value in values.items())
    return f"<{tag}>\n{rows}</{tag}>\n"


def primitive(name, agent, more="", **parameters):
    standard, *provider, kind = agent.split(":")
    named = f'class="{standard}" type="{kind}"' + "".join(f' provider="{part}"' for part in provider)
    operations = (
        f'<operations><op id="{name}-monitor" name="monitor" interval="10s" timeout="60s"/>\n{more}</operations>'
    )
    return f'<primitive id="{name}" {named}>\n{pairs("instance_attributes", **parameters)}{operations}\n</primitive>\n'


def state(number, *running):
    history = "".join(
        f'<lrm_resource id="{name}"><lrm_rsc_op id="{name}_last_0" operation="start" call-id="{call}" rc-code="0"'
        f' op-status="0" interval="0" exec-time="{call}000" transition-key="1:1:0:x"/></lrm_resource>\n'
        for call, name in enumerate(running, start=1)
    )
    return (
        f'<node_state id="{number}" uname="node0{number}" in_ccm="true" crmd="online" join="member" expected="member">\n'
        f"<transient_attributes><instance_attributes><!--state{number}--></instance_attributes></transient_attributes>\n"
        f"<lrm><lrm_resources>\n{history}<!--history{number}--></lrm_resources></lrm></node_state>\n"
    )


CIB = f"""<cib validate-with="pacemaker-3.9" epoch="7" have-quorum="1" dc-uuid="1"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
<!--properties--><nvpair name="stonith-enabled" value="true"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="node01"><!--node1--></node>
<node id="2" uname="node02"><!--node2--></node><!--nodes--></nodes>
<resources>
{primitive("fence", "stonith:fence_apc", pcmk_host_list="node01 node02", pcmk_delay_max="15")}
{primitive("vip", "ocf:heartbeat:IPaddr2", ip="10.0.1.5")}
{primitive("web", "ocf:heartbeat:apache", "<!--operations-->", configfile="/etc/web.conf")}
<!--resources--></resources>
<constraints><!--constraints--></constraints>
<rsc_defaults><meta_attributes><!--defaults--></meta_attributes></rsc_defaults>
</configuration><status>
{state(1, "fence", "vip", "web")}{state(2)}</status></cib>
"""
COROSYNC = """totem {
version: 2
token: 3000
}
quorum {
provider: corosync_votequorum
two_node: 1
}
nodelist {
node {
name: node01
nodeid: 1
ring0_addr: 10.0.1.1
}
node {
name: node02
nodeid: 2
ring0_addr: 10.0.1.2
}
}
"""


def files_of(number):
    return {
        "corosync.conf": COROSYNC,
        "ip_addr.txt": f"2: eth0: <BROADCAST,UP,LOWER_UP> mtu 1500\n    inet 10.0.1.{number}/24 scope global eth0\n",
        "hosts": "127.0.0.1 localhost\n10.0.1.1 node01\n10.0.1.2 node02\n",
        "disks.txt": "Filesystem Size Used Avail Use% Mounted on\n/dev/sda1 9G 4G 5G 44% /\n",
        "versions.txt": "pacemaker\t2.1.5-1\ncorosync\t3.1.7-1\n",
    }


HEALTHY = {"node01/cib.xml": CIB} | {f"node0{n}/{name}": text for n in (1, 2) for name, text in files_of(n).items()}


def edit(file, old, new):
    """Return the change that replaces a text; a name without a folder is of both nodes."""

    def change(files):
        names = [name for name in files if name.endswith(file)]
        assert any(old in files[name] for name in names), old
        return files | {name: files[name].replace(old, new) for name in names}

    return change


def add(file, text):
    """Return the change that adds a file; a name without a folder is of both nodes."""
    return lambda files: files | dict.fromkeys([file] if "/" in file else [f"node01/{file}", f"node02/{file}"], text)


def drop(pattern):
    return lambda files: {name: text for name, text in files.items() if not re.search(pattern, name)}


def cib(place, text="", **values):
    """Return the change that puts elements, or names with values, in a place of the CIB."""
    rows = "".join(f'<nvpair name="{name.replace("_", "-")}" value="{value}"/>\n' for name, value in values.items())
    return edit("cib.xml", f"<!--{place}-->", f"{text}\n{rows}<!--{place}-->")


def data_with(folder, *changes):
    files = HEALTHY
    for change in changes:
        files = change(files)
    for name, text in files.items():
        (folder / name).parent.mkdir(exist_ok=True, parents=True)
        (folder / name).write_text(text)
    return read_cluster_data([str(folder)], None, lambda _line: None)
