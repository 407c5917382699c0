"""A CIB on which the real tools can be run, and the settings that a CIB holds.  It shares no code with the product.

The node ash and the resource web are free.  elm and db have every setting, so that a command can be seen to end one.
"""

import json
import subprocess
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree as ET

from tests.support.paths import ADMINS_PATH

NODES = ("ash", "elm", "P01APP2")  # the last one begins like a duration
LOCAL_NODE = "ash"
PRIMITIVES = {"pg-clone": "pg"}
_DEFAULTS = {"target-role": "started", "is-managed": "true", "maintenance": "false", "standby": "false"}
_DEFAULTS["maintenance-mode"] = "false"
_SYNONYMS = {"on": "true", "off": "false", "master": "promoted", "slave": "unpromoted"}
# crmsh pings a node before it puts that in standby.  The namespaces keep all of this from the machine.
_AS_NODE = f'hostname {LOCAL_NODE} && ip link set lo up && mount --bind hosts /etc/hosts && exec /usr/bin/python3 "$0"'


class Location(NamedTuple):
    """A ban, or the preference that a move leaves."""

    resource: str
    node: str
    is_ban: bool
    is_for_promoted_role: bool = False
    expires: bool = False


class Result(NamedTuple):
    status: int
    output: str
    cib: str


def _pairs(tag, owner, values):
    pairs = "".join(f'<nvpair id="{owner}-{name}" name="{name}" value="{value}"/>' for name, value in values.items())
    return f'<{tag} id="{owner}-set">{pairs}</{tag}>'


def _history(name, task="start"):
    key = "1:1:0:0e7b5ef4-9d4a-4f4f-a4d1-4bd1f0ea1a6e"
    return f"""<lrm_resource id="{name}" class="ocf" provider="pacemaker" type="{"Stateful" if name == "pg" else "Dummy"}">
      <lrm_rsc_op id="{name}_last_0" operation_key="{name}_{task}_0" operation="{task}" transition-key="{key}"
       transition-magic="0:0;{key}" call-id="4" rc-code="0" op-status="0" interval="0"/></lrm_resource>"""


_ONLINE = 'in_ccm="true" crmd="online" join="member" expected="member"'
CIB = f"""<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="9" num_updates="0" admin_epoch="0" have-quorum="1">
<configuration>
  <crm_config>{_pairs("cluster_property_set", "options", {"stonith-enabled": "false"}).replace("options-set", "cib-bootstrap-options")}</crm_config>
  <nodes>
    <node id="1" uname="ash"/>
    <node id="2" uname="elm">{_pairs("instance_attributes", "elm", {"standby": "on", "maintenance": "on"})}</node>
    <node id="3" uname="P01APP2"/>
  </nodes>
  <resources>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
      {_pairs("instance_attributes", "db-parameters", {"fake": "old"})}
      {_pairs("meta_attributes", "db-meta", {"target-role": "Stopped", "is-managed": "false"})}
    </primitive>
    <clone id="pg-clone">
      {_pairs("meta_attributes", "pg-meta", {"promotable": "true"})}
      <primitive id="pg" class="ocf" provider="pacemaker" type="Stateful"/>
    </clone>
  </resources>
  <constraints>
    <rsc_location id="cli-ban-db-on-elm" rsc="db" node="elm" role="Started" score="-INFINITY"/>
    <rsc_location id="cli-prefer-db" rsc="db" node="ash" role="Started" score="INFINITY"/>
    <rsc_location id="keep-off" rsc="db" node="P01APP2" score="-INFINITY"/>
  </constraints>
</configuration>
<status>
  <node_state id="1" uname="ash" {_ONLINE}>
    <lrm id="1"><lrm_resources>{_history("web")}{_history("db")}{_history("pg", "promote")}</lrm_resources></lrm>
  </node_state>
  <node_state id="2" uname="elm" {_ONLINE}>
    <transient_attributes id="2">{_pairs("instance_attributes", "status-2", {"standby": "on"})}</transient_attributes>
  </node_state>
  <node_state id="3" uname="P01APP2" {_ONLINE}/>
</status></cib>"""


def run_each(commands, folder):
    """Return the result of each command, which starts from `CIB` on the node ash."""
    (folder / "hosts").write_text(f"127.0.0.1 localhost {' '.join(NODES)}\n")
    members = "\n".join(f"{number} {name} member" for number, name in enumerate(NODES, start=1))
    (folder / "crm_node").write_text(f'#!/bin/sh\n[ "$1" = -l ] && echo "{members}" || echo {LOCAL_NODE}\n')
    (folder / "crm_node").chmod(0o755)  # the real one asks the cluster
    path = str(folder / "cib.xml")
    on_file = [["pcs", "-f", path, *words[1:]] if words[0] == "pcs" else words for words in commands]
    done = subprocess.run(
        ["unshare", "--net", "--uts", "--mount", "sh", "-c", _AS_NODE, Path(__file__).with_name("run_each.py")],
        input=json.dumps({"cib": CIB, "commands": on_file}),
        env={"PATH": f"{folder}:{ADMINS_PATH}", "HOME": str(folder), "CIB_file": path, "LC_ALL": "C.UTF-8"},
        cwd=folder,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return [Result(*each) for each in json.loads(done.stdout)]


def set_value(settings, key, value):
    """Store `value` in one spelling.  A default is the same as none.  The last part of `key` is the name."""
    plain = _SYNONYMS.get((value or "").lower(), (value or "").lower())
    if plain in ("", _DEFAULTS.get(key[-1])):
        settings.pop(key, None)
    else:
        settings[key] = plain


def settings_in(cib):
    """Return what the text `cib` says of nodes, resources, properties and bans."""
    root, settings = ET.fromstring(cib), {}  # noqa: S314 - our own file

    def add(owner, pairs):
        for pair in pairs:
            set_value(settings, (*owner, pair.get("name")), pair.get("value"))

    add(("property",), root.iterfind("configuration/crm_config/*/nvpair"))
    for node in root.iter("node"):
        add(("forever", node.get("uname")), node.iterfind("instance_attributes/nvpair"))
    for state in root.iter("node_state"):
        add(("reboot", state.get("uname")), state.iterfind("transient_attributes/*/nvpair"))
    defaults = root.findall("configuration/rsc_defaults/*/nvpair")
    for top in root.iterfind("configuration/resources/*"):
        for primitive in top.iter("primitive"):
            name = primitive.get("id")
            meta = [*defaults, *top.iterfind("meta_attributes/nvpair"), *primitive.iterfind("meta_attributes/nvpair")]
            add(("meta", name), (pair for pair in meta if pair.get("name") in _DEFAULTS))
            if name in ("web", "db", "pg"):
                settings["resource", name] = "exists"
                add(("parameter", name), primitive.iterfind("instance_attributes/nvpair"))
    return settings | dict(_locations(root))


def _locations(root):
    for element in root.iter("rsc_location"):
        rule = element.find("rule")
        scored = element if rule is None else rule
        is_ban = float(scored.get("score", "0")) <= -1_000_000
        if is_ban or element.get("id").startswith("cli-"):
            node = element.get("node") or element.find(".//expression").get("value")
            is_for_role = (element.get("role") or scored.get("role")) in ("Promoted", "Master")
            expires = element.find(".//date_expression") is not None
            yield ("location", element.get("id")), Location(element.get("rsc"), node, is_ban, is_for_role, expires)
