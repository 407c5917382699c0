"""The changes that make the healthy bundle serve a web site on its address, and those that get in a client's way."""

import re

from tests.diagnosis.checks.healthy import add, cib, edit, pairs, primitive

WEB = "tcp 0.0.0.0:80 pid=7 program=apache2 unit=pacemaker.service resource=web"
SSH = "tcp 0.0.0.0:22 pid=3 program=sshd unit=ssh.service"
VIP = "    inet 10.0.1.5/24 scope global secondary eth0\n"
LOOPBACK = "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536\n    inet 127.0.0.1/8 scope host lo\n"
SEGMENT = "10.0.1.0/24 dev eth0 proto kernel scope link\n"
DEFAULT = "default via 10.0.1.254 dev eth0\n"
ORDER = cib("constraints", '<rsc_order id="order" first="vip" then="web"/>')


def together(resource, other="vip", score="INFINITY", more=""):
    return cib(
        "constraints",
        f'<rsc_colocation id="{resource}-{other}" rsc="{resource}" with-rsc="{other}" score="{score}"{more}/>',
    )


def listening(*sockets, node="node01"):
    return add(f"{node}/listeners.txt", "\n".join(["# ha-report: listeners", SSH, *sockets, "end", ""]))


def firewall(*rules, node="node01", policy="drop"):
    lines = "".join(f"  {rule}\n" for rule in rules)
    head = f"table inet filter {{\n chain input {{\n  type filter hook input priority filter; policy {policy};\n"
    return add(f"{node}/firewall.txt", f"{head}{lines} }}\n}}\n")


def started(name, node=1, operation="start"):
    record = f'id="{name}_last_0" operation="{operation}" call-id="9" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x"'
    return cib(f"history{node}", f'<lrm_resource id="{name}"><lrm_rsc_op {record}/></lrm_resource>')


def beside(name, agent, **parameters):
    """Return the changes that run another resource with the address."""
    return [cib("resources", primitive(name, agent, **parameters)), started(name), together(name)]


def substitute(file, pattern, new):
    def change(files):
        text, count = re.subn(pattern, new, files[file], count=1, flags=re.DOTALL)
        assert count, pattern
        return files | {file: text}

    return change


def wrapped(tag, name, *members, **meta):
    """Return the change that puts neighbouring resources into a group or a clone."""
    pattern = rf'<primitive id="{members[0]}".*?</primitive>' + r".*?</primitive>" * (len(members) - 1)
    return substitute(
        "node01/cib.xml", pattern, rf'<{tag} id="{name}">\n{pairs("meta_attributes", **meta)}\g<0></{tag}>'
    )


LOOSE = [
    cib("defaults", resource_stickiness="100"),
    edit("ip_addr.txt", "2: eth0", f"{LOOPBACK}2: eth0"),
    edit("node01/ip_addr.txt", "global eth0\n", f"global eth0\n{VIP}"),
    add("ip_route.txt", DEFAULT + SEGMENT),
    listening(WEB),
    listening(node="node02"),
    firewall("tcp dport 80 accept"),
    firewall("tcp dport 80 accept", node="node02"),
]
SERVED = [*LOOSE, together("web"), ORDER]
FLUSHED = edit("node01/ip_addr.txt", VIP, "")
TWICE = edit("node02/ip_addr.txt", "global eth0\n", f"global eth0\n{VIP}")
WEB_LEFT = substitute("node01/cib.xml", r'<lrm_resource id="web">.*?</lrm_resource>', "")
APART = [WEB_LEFT, started("web", 2), listening(), listening(WEB, node="node02")]


def no_carrier(node="node01"):
    return edit(f"{node}/ip_addr.txt", "BROADCAST,UP,LOWER_UP", "NO-CARRIER,BROADCAST,UP")


def no_route(node="node01"):
    return edit(f"{node}/ip_route.txt", DEFAULT, "")


def bound_to(address, program="apache2"):
    return listening(WEB.replace("0.0.0.0:80", address).replace("apache2", program))
