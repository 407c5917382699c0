"""Diffs of the CIB as logs have them, CIBs of several epochs, and what the system logs of changes."""

from datetime import timedelta

from ha_report.cluster.cluster_data import FileFacts
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import PackageChange, PathStatus, SystemFacts
from ha_report.common.times import SECOND
from tests.support.excerpts import BEGIN, at, line

WEB = "/cib/configuration/resources/primitive[@id='web']"
PORT = f"{WEB}/instance_attributes[@id='web-params']/nvpair[@id='web-params-port']"
LINE = Source("messages", 1)


def based(second, *texts, node="red"):
    return "".join(line(second, node, "pacemaker-based", f"info: {text}") for text in texts)


def diff(second, epoch, *edits, node="red", origin="blue/cibadmin", operation="cib_apply_diff"):
    """Return a diff as Pacemaker logs it from 1.1.12 on: deletions come first."""
    deleted = [edit for edit in edits if edit.startswith("--") and ":  @" not in edit]
    return based(
        second,
        f"Diff: --- 0.{epoch - 1}.4 2",
        f"Diff: +++ 0.{epoch}.0 (null)",
        *deleted,
        f"+  /cib:  @epoch={epoch}, @num_updates=0",
        *(edit for edit in edits if edit not in deleted),
        f"Completed {operation} operation for section 'all': OK (rc=0, origin={origin}/2, version=0.{epoch}.0)",
        node=node,
    )


def setting(second, epoch, value, path=PORT, **more):
    return diff(second, epoch, f"+  {path}:  @value={value}", **more)


def role(second, epoch, value, resource="web"):
    meta = f"meta_attributes[@id='{resource}-meta']/nvpair[@id='{resource}-meta-target-role']"
    return setting(second, epoch, value, f"{WEB.replace('web', resource)}/{meta}")


def saved(second, epoch, *, constraints="", status="", written=None, **parameters):
    """Return an input of the scheduler, in which web has `parameters`."""
    pairs = "".join(
        f'<nvpair id="web-params-{name}" name="{name}" value="{value}"/>' for name, value in parameters.items()
    )
    last_written = (BEGIN + timedelta(seconds=second if written is None else written)).ctime()
    return f"""\
<cib epoch="{epoch}" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.0" execution-date="{at(second) // SECOND}" \
cib-last-written="{last_written}" update-origin="blue" update-client="cibadmin" update-user="root">
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="red"/><node id="2" uname="blue"/></nodes>
    <resources><primitive id="web" class="ocf" provider="heartbeat" type="nginx">
      <instance_attributes id="web-params">{pairs}</instance_attributes>
    </primitive></resources>
    <constraints>{constraints}</constraints>
  </configuration>
  <status>{status}</status>
</cib>
"""


def inputs(*cibs):
    return {f"pengine/pe-input-{number}": text for number, text in enumerate(cibs)}


def sudo(second, command, node="red"):
    return line(second, node, "sudo", f"   alice : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/{command}")


def boot(second, kernel, node="red"):
    return line(second, node, "kernel", f"Linux version {kernel} (builder@example.org) (gcc-12) #1 SMP")


def package(second, name, action="removed"):
    return PackageChange(at(second), action, name, "1.0", None if action == "removed" else "1.1", LINE)


def path(name, modified, changed=None, kind="file"):
    return PathStatus(name, True, LINE, kind, "root", "root", 0o600, 9, at(modified), at(changed or modified))


def with_system(data, node="red", **rows):
    data.facts.append(FileFacts("messages", node, None, SystemFacts(**rows)))
    data.cache.clear()
    return data


def with_group(second, epoch, *members):
    primitives = "".join(f'<primitive id="{name}" class="ocf" provider="heartbeat" type="Dummy"/>' for name in members)
    return saved(second, epoch).replace("<resources>", f'<resources><group id="shop">{primitives}</group>')
