"""The named tests that confirm or rule out a symptom's candidate causes, using the configuration and the nodes' data."""

import re
from collections.abc import Callable
from pathlib import PurePosixPath
from typing import NamedTuple

from ha_report.diagnosis.investigation.faults import verify_symptom_titles
from ha_report.diagnosis.investigation.faults.inquiry import Inquiry, TestResult
from ha_report.incident.cluster_config.constraint_graph import is_linked, outermost_resource
from ha_report.incident.cluster_config.lookups import configurations, sbd_settings
from ha_report.incident.history.last_state import resource_location
from ha_report.incident.history.run_intervals import run_intervals_of
from ha_report.incident.incident import Incident
from ha_report.incident.lines.system_log import system_lines, without_header
from ha_report.incident.model.core import Source
from ha_report.incident.nodes.node_paths import provider_of
from ha_report.incident.nodes.node_system import system_of
from ha_report.incident.nodes.token_timeout import DEFAULT_TOKEN_MS, OLD_DEFAULT_TOKEN_MS, token_timeout
from ha_report.incident.time_tolerances import PARALLEL_STARTS
from ha_report.incident.wording.phrases import listed
from ha_report.translation import Phrase

_DENIAL = r'(?:avc: +denied(?!.*permissive=1)|apparmor="DENIED").*[/"]{name}"'


class NamedTest(NamedTuple):
    """A test, and the placeholders that it can fill."""

    run: Callable[[Inquiry], TestResult]
    names: tuple[str, ...] = ()


def _verify_provider_not_first(inquiry: Inquiry) -> TestResult:
    """Test whether the resource can start without the resource that mounts or activates its path."""
    name, path = inquiry.resource, inquiry.subject
    if not (name and path and any(configuration.is_whole for configuration in configurations(inquiry.incident))):
        return TestResult(None)
    if (provider := provider_of(inquiry.incident, path, name)) is None:
        return TestResult(holds=False)
    words = {"resource": name, "provider": provider.id, "path": path}
    runs = (
        run_intervals_of(inquiry.incident, provider.id) if inquiry.trouble.time_us is not None and inquiry.node else []
    )
    time_us = inquiry.trouble.time_us or 0
    local_runs = [
        run
        for run in runs
        if run.node == inquiry.node and run.begin_us < time_us - PARALLEL_STARTS < (run.end_us or time_us)
    ]
    if local_runs:
        fact = Phrase("{provider} was running on {node} at that time.", provider=provider.id, node=inquiry.node)
        return TestResult(holds=False, fact=fact, sources=(local_runs[0].source,))
    if inquiry.named.get("operation") != "start":
        return TestResult(None)  # a probe runs on every node, and before anything starts
    is_ordered = is_linked(inquiry.incident, "order", name, provider.id)
    if is_ordered and is_linked(inquiry.incident, "colocation", name, provider.id):
        fact = Phrase("{resource} is configured to start after {provider}, on the same node.", **words)
        return TestResult(holds=False, fact=fact, sources=(provider.source,))
    if is_ordered and not runs:
        return TestResult(None)
    fact = Phrase("{provider} provides {path}, but nothing makes {resource} wait for it on the same node.", **words)
    names = {"provider": provider.id, **_missing_constraints(inquiry.incident, name, provider.id)}
    return TestResult(holds=True, fact=fact, sources=(provider.source,), names=names, is_sure=bool(runs))


def _missing_constraints(incident: Incident, name: str, provider: str) -> dict[str, str]:
    """Return the placeholders for the missing constraints, or for what to reorder if they would form a loop."""
    first, then = outermost_resource(incident, provider), outermost_resource(incident, name)
    if first == then or is_linked(incident, "order", provider, name):
        return {"misordered": name}
    kinds = [kind for kind in ("order", "colocation") if not is_linked(incident, kind, name, provider)]
    return {"first": first, "then": then, **{kind: kind for kind in kinds}}


def verify_not_mounted(inquiry: Inquiry) -> TestResult:
    """Test whether the file system that /etc/fstab has for the path was not mounted when the files were gathered."""
    system = system_of(inquiry.incident, inquiry.node)
    if not (inquiry.subject and system.fstab and system.mounts):
        return TestResult(None)
    enclosing_mounts = [
        mount
        for mount in system.fstab
        if PurePosixPath(inquiry.subject).is_relative_to(mount.directory) and "noauto" not in mount.options
    ]
    mounted = {PurePosixPath(mount.directory) for mount in system.mounts}
    missing = next((mount for mount in enclosing_mounts if PurePosixPath(mount.directory) not in mounted), None)
    if missing is None or provider_of(inquiry.incident, inquiry.subject, inquiry.resource):
        return TestResult(holds=False)
    fact = Phrase(
        "/etc/fstab of {node} has {mount}, but it is not mounted.", node=inquiry.node, mount=missing.directory
    )
    return TestResult(holds=True, fact=fact, sources=(missing.source,), names={"mount": missing.directory})


def _verify_fails_everywhere(inquiry: Inquiry) -> TestResult:
    """Rule out a cause in the resource's parameters if it runs on another node."""
    location = resource_location(inquiry.incident, inquiry.resource) if inquiry.resource and inquiry.node else None
    if location is None or not location.running or inquiry.node in location.running:
        return TestResult(None)
    fact = Phrase("The same configuration works on {nodes}.", nodes=listed(location.running))
    return TestResult(holds=False, fact=fact, sources=location.sources[:1])


def _verify_mounted_at_boot(inquiry: Inquiry) -> TestResult:
    """Test whether /etc/fstab mounts the device or the directory of a Filesystem resource."""
    fstab = system_of(inquiry.incident, inquiry.node).fstab
    configured = {inquiry.named.get("device"), inquiry.named.get("directory", "").rstrip("/")}
    for mount in fstab:
        if configured & {mount.device, mount.directory} and "noauto" not in mount.options:
            fact = Phrase("/etc/fstab of {node} mounts {mount} at boot.", node=inquiry.node, mount=mount.directory)
            return TestResult(holds=True, fact=fact, sources=(mount.source,), names={"mount": mount.directory})
    return TestResult(holds=False if fstab else None)


def _verify_enabled_at_boot(inquiry: Inquiry) -> TestResult:
    """Test whether a service is enabled whose name begins with one of the words of the subject."""
    units = system_of(inquiry.incident, inquiry.node).unit_files
    if any(unit.name == "postgresql@.service" for unit in units):
        return TestResult(None)  # Debian: postgresql.service is always enabled, and start.conf decides
    for unit in units:
        if (
            unit.state == "enabled"
            and unit.name.startswith(tuple((inquiry.subject or "").split()))
            and _is_server(unit.name)
        ):
            fact = Phrase("{unit} is enabled on {node}.", unit=unit.name, node=inquiry.node)
            return TestResult(holds=True, fact=fact, sources=(unit.source,), names={"unit": unit.name}, is_sure=False)
    return TestResult(None)  # an init script can start it, too


def _is_server(unit: str) -> bool:
    return re.fullmatch(r"[a-z]+(?:-server|-?[\d.]+|@[^.]+)?\.service", unit) is not None


def _verify_denied_by_policy(inquiry: Inquiry) -> TestResult:
    """Test whether SELinux or AppArmor logged a denial for the path at that time."""
    name = PurePosixPath(inquiry.subject or "").name
    pattern = re.compile(_DENIAL.format(name=re.escape(name)))
    lines = system_lines(inquiry.incident, inquiry.node, inquiry.trouble.time_us, pattern) if name else []
    if not lines:
        return TestResult(None)  # most denials are only in the audit log
    fact = Phrase("At that time the log says: {line}.", line=without_header(lines[0]))
    return TestResult(holds=True, fact=fact, sources=(Source(lines[0].file, lines[0].line),))


def _verify_short_token(inquiry: Inquiry) -> TestResult:
    """Test whether corosync's token timeout is below the default of every version."""
    timeout = token_timeout(inquiry.incident, inquiry.node or None)
    if timeout is None or not timeout.is_token:
        return TestResult(holds=False)
    names = {"token": f"{timeout.length_ms:g}", "default": str(DEFAULT_TOKEN_MS)}
    if timeout.length_ms < OLD_DEFAULT_TOKEN_MS:
        holds = True
    elif timeout.length_ms >= DEFAULT_TOKEN_MS:
        holds = False
    else:
        holds = None
    return TestResult(holds, timeout.sentence, (timeout.source,), names, is_sure=False)


def _verify_sbd_has_disk(inquiry: Inquiry) -> TestResult:
    """Test whether sbd uses a disk, whose header then has its timeouts."""
    settings = sbd_settings(inquiry.incident, inquiry.node or None)
    disks = settings.get("SBD_DEVICE")
    if disks is None or not disks.value:
        return TestResult(holds=False if settings else None)
    return TestResult(holds=True, sources=(disks.source,), names={"sbd_device": disks.value})


# schema.json lists the same names.
TESTS = {
    "provider_not_first": NamedTest(
        _verify_provider_not_first, ("provider", "first", "then", "order", "colocation", "misordered")
    ),
    "not_mounted": NamedTest(verify_not_mounted, ("mount",)),
    "fails_everywhere": NamedTest(_verify_fails_everywhere),
    "mounted_at_boot": NamedTest(_verify_mounted_at_boot, ("mount",)),
    "enabled_at_boot": NamedTest(_verify_enabled_at_boot, ("unit",)),
    "denied_by_policy": NamedTest(_verify_denied_by_policy),
    "short_token": NamedTest(_verify_short_token, ("token", "default")),
    "sbd_has_disk": NamedTest(_verify_sbd_has_disk, ("sbd_device",)),
    "path_missing": NamedTest(verify_symptom_titles.path_missing),
    "account_missing": NamedTest(verify_symptom_titles.account_missing),
    "unit_missing": NamedTest(verify_symptom_titles.unit_missing),
    "port_taken": NamedTest(verify_symptom_titles.port_taken),
    "program_missing": NamedTest(verify_symptom_titles.program_missing),
    "parameter_unset": NamedTest(verify_symptom_titles.parameter_unset),
    "no_space": NamedTest(verify_symptom_titles.no_space),
    "no_memory": NamedTest(verify_symptom_titles.no_memory),
    "no_huge_pages": NamedTest(verify_symptom_titles.no_huge_pages, ("setting", "file")),
}
