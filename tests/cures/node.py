"""What happens in the sandbox: the fault, and then either the collection of the files or one cure."""

import re
import shutil

from tests.cures.differences import damage_left, harm_between, take_inventory
from tests.cures.records import DETAIL_LOG, SYSTEM_LOG, Logs, Resource
from tests.cures.sandbox import CIB, OUTPUT, BrokenTrialError, run, shell

# What ha-report reads in each view, and the views whose files are among these.
FILES = {
    "status": ("crm_mon.txt",),
    "syslog": ("crm_mon.txt", SYSTEM_LOG.name),
    "logs": ("crm_mon.txt", DETAIL_LOG.name, CIB.name),
    "bundle": ("bundle",),
}
INCLUDES = {"status": (), "syslog": ("status",), "logs": ("status",), "bundle": ("status", "syslog", "logs")}
_MAX_SHOWN = 6


def observe(trial, collect):
    """Cause the fault, and leave the files of the views in OUTPUT.  Return whether the cluster's restart cured it."""
    resource = Resource(trial)
    shell(trial.setup).or_fail("setup")
    if trial.fails == "start":  # The logs begin after the good run, as they do after a rotation.
        for action in ("start", "monitor", "stop"):
            resource.do(action).or_fail(f"the healthy {action}")
    resource.logs = Logs()
    _break(trial, resource)
    resource.logs.flush()
    resource.write_cib()
    (OUTPUT / "crm_mon.txt").write_text(run(["crm_mon", "-1rf"]).or_fail("crm_mon"))
    for path in (DETAIL_LOG, SYSTEM_LOG, CIB):
        shutil.copy(path, OUTPUT)
    if collect:
        shell("cp /bin/sleep /run/pacemakerd; /run/pacemakerd 600 &")  # the collector looks for this name
        collect("collect", "-SQdq", "--no-report", "-f", "10min", OUTPUT / "bundle")
    last = resource.operations[-1]
    return (last.action, last.rc) == ("monitor", 0)


def _break(trial, resource):
    """Cause the fault, and react as the cluster would.  Return whether the resource may still be active."""
    if trial.fails != "start":
        for action in ("start", "monitor"):
            resource.do(action).or_fail(f"the healthy {action}")
    shell(trial.fault).or_fail("fault")
    resource.params |= trial.change
    resource.meta |= trial.change_meta
    if not resource.do(trial.fails).status:
        raise BrokenTrialError(f"the fault is harmless: the {trial.fails} succeeds")
    if trial.fails == "stop" or resource.do("stop").status:
        return True
    if trial.fails == "start":
        return False
    if resource.do("start").status:
        return bool(resource.do("stop").status)
    resource.do("monitor")
    return True


def try_cure(trial, cure):
    """Cause the fault, and apply a cure.  Return the result, and the reason for a bad one."""
    resource = Resource(trial)
    shell(trial.setup).or_fail("setup")
    healthy = take_inventory(trial.ports)
    is_active = _break(trial, resource)
    broken = take_inventory(trial.ports)
    for kind, *words in cure:
        if kind == "shell":
            if (result := shell(*words)).status:
                return "command fails", f"{words[0]}: {result.errors[-200:]}"
        else:
            name, value = words
            getattr(resource, kind)[name] = value
    inventories = healthy, broken, take_inventory(trial.ports)  # before the start, which adds the service's own things
    if harm := _undeclared(trial, harm_between(*inventories)):
        return "does harm", harm
    for action in ("stop", "start", "monitor") if is_active else ("start", "monitor"):
        if (result := resource.do(action)).status:
            return "does not help", f"{action}: status {result.status}: {result.errors[-200:]}"
    if shell(trial.check).status:
        return "starts wrongly", trial.check
    remaining = set(damage_left(healthy, broken, take_inventory(trial.ports)))  # the agent may have repaired some
    if damage := _undeclared(trial, (each for each in damage_left(*inventories) if each in remaining)):
        return "falls short", damage
    return "cures", ""


def _undeclared(trial, differences):
    found = [each for each in differences if not any(re.search(pattern, each) for pattern in trial.differs)]
    return "; ".join(found[:_MAX_SHOWN]) + (f"; and {len(found) - _MAX_SHOWN} more" if found[_MAX_SHOWN:] else "")
