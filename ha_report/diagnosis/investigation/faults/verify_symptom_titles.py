"""Tests whether a symptom's title is true: a path, account or unit is missing, or memory or space has run out.

The data dates from the collection. It disproves a title only if nothing has changed since the trouble. Otherwise the
fault may have been repaired in between, and the result is marked as unsure.
"""

import posixpath

from ha_report.diagnosis.investigation.faults.inquiry import Inquiry, TestResult
from ha_report.diagnosis.investigation.faults.service_config import service_lines
from ha_report.diagnosis.investigation.program_messages import messages_of
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.cluster_config.lookups import machine_facts, resource_of
from ha_report.incident.model.core import Source
from ha_report.incident.model.node_system import PathStatus
from ha_report.incident.nodes.node_lookups import (
    account_of,
    first_missing_ancestor,
    listeners_on,
    mount_of,
    packages_of,
    sysctl_of,
    unit_of,
)
from ha_report.incident.nodes.node_paths import is_program_path, path_ancestors, provider_of, status_of, statuses_of
from ha_report.times import SECOND
from ha_report.translation import Phrase

_UNKNOWN = TestResult(None)
_NEARLY_FULL_PERCENT = 90  # percent; ext4 keeps the last 5 for root
_MEMORY = lazy_compile(r"Mem(Total|Available): +(\d{1,15}) kB")
_NEEDS_HUGE_PAGES = lazy_compile(r"(?i)\S*(?:huge|large)[_-]?pages\W+(?:on|only)\W*")
_MAX_LINES = 20_000  # of sysstats.txt


def path_missing(inquiry: Inquiry) -> TestResult:
    """Test whether the subject does not exist."""
    incident, node, path = inquiry.incident, inquiry.node, inquiry.subject or ""
    if not _is_node_data_relevant(inquiry) or not path.startswith("/") or provider_of(incident, path, inquiry.resource):
        return _UNKNOWN
    if missing := first_missing_ancestor(incident, node, path):
        return TestResult(holds=True, sources=(missing.source,))
    status = status_of(incident, node, path)
    if status is None:
        return _UNKNOWN
    if not _existed_before(inquiry, status):
        return _exists_now_result(inquiry, path, status.source)
    fact = Phrase("{path} exists on {node}, and has not changed since before the failure.", path=path, node=node)
    return TestResult(holds=False, fact=fact, sources=(status.source,))


def _existed_before(inquiry: Inquiry, status: PathStatus) -> bool:
    """Say whether a path cannot have been created, moved or mounted after the trouble."""
    incident, node = inquiry.incident, inquiry.node
    mount = mount_of(incident, node, status.path)
    parts = (status_of(incident, node, part) for part in path_ancestors(status.path) if part != "/")
    before_us = (inquiry.trouble.time_us or 0) - SECOND
    is_old = all(part and part.changed_us is not None and part.changed_us < before_us for part in parts)
    return is_old and mount is not None and mount.directory == posixpath.sep


def account_missing(inquiry: Inquiry) -> TestResult:
    """Test whether the node has no user with the name of the subject; groups are not gathered."""
    is_group = any("group " in message.words.lower() for message in inquiry.messages)
    account = account_of(inquiry.incident, inquiry.node, inquiry.subject or "")
    if not _is_node_data_relevant(inquiry) or is_group or account is None:
        return _UNKNOWN
    if account.exists:
        return _exists_now_result(inquiry, account.name, account.source)
    return TestResult(holds=True, sources=(account.source,))


def unit_missing(inquiry: Inquiry) -> TestResult:
    """Test whether the node lacks the unit that the symptom names.

    This can only be disproved, since the list of units omits init scripts and instances of templates.
    """
    unit = unit_of(inquiry.incident, inquiry.node, f"systemd:{inquiry.subject}")
    return _exists_now_result(inquiry, unit.name, unit.source) if unit and _is_node_data_relevant(inquiry) else _UNKNOWN


def port_taken(inquiry: Inquiry) -> TestResult:
    """Test whether something listens on the port that is the subject."""
    port = inquiry.subject or ""
    if not _is_node_data_relevant(inquiry) or not port.isdecimal() or not listeners_on(inquiry.incident, inquiry.node):
        return _UNKNOWN
    if listeners := listeners_on(inquiry.incident, inquiry.node, int(port)):
        return TestResult(holds=True, sources=(listeners[0].source,))
    fact = Phrase(
        "When the files were gathered, nothing listened on port {port} on {node}.", port=port, node=inquiry.node
    )
    return TestResult(holds=False, fact=fact, is_sure=False)


def program_missing(inquiry: Inquiry) -> TestResult:
    """Test whether the node lacks the program that the symptom names.

    A missing package of that name proves nothing, since few packages are named after their program.
    """
    name = inquiry.subject or ""
    if name.startswith("/"):
        return path_missing(inquiry)
    statuses = statuses_of(inquiry.incident, inquiry.node).values() if _is_node_data_relevant(inquiry) else ()
    program = next(
        (
            status
            for status in statuses
            if status.exists and is_program_path(status.path) and posixpath.basename(status.path) == name
        ),
        None,
    )
    if program:
        return _exists_now_result(inquiry, program.path, program.source)
    package = packages_of(inquiry.incident, inquiry.node).get(name) if _is_node_data_relevant(inquiry) else None
    return _exists_now_result(inquiry, name, package.source) if package else _UNKNOWN


def no_space(inquiry: Inquiry) -> TestResult:
    """Test whether a file system is full: the kernel gives the same error for too many semaphores or watches."""
    disks = [
        disk for node, facts in machine_facts(inquiry.incident) if node == inquiry.node for disk in facts.file_systems
    ]
    fullest = max(disks, key=lambda disk: disk.used_percent, default=None)
    is_quota = any("quota" in message.words for message in inquiry.messages)
    if (
        not _is_node_data_relevant(inquiry)
        or is_quota
        or fullest is None
        or fullest.used_percent >= _NEARLY_FULL_PERCENT
    ):
        return _UNKNOWN
    words = {"node": inquiry.node, "percent": str(fullest.used_percent)}
    fact = Phrase("When the files were gathered, df showed no more than {percent} % in use on {node}.", **words)
    return TestResult(holds=False, fact=fact, sources=(fullest.source,), is_sure=False)


def no_memory(inquiry: Inquiry) -> TestResult:
    """Test whether the node is out of memory.

    An OOM kill confirms it. It is ruled out if more than half of the memory is available.
    """
    if any("Out of memory: Kill" in line.words for line in inquiry.context):
        return TestResult(holds=True)
    files = (entry.path for entry in inquiry.incident.inputs if entry.node == inquiry.node)
    file = next((path for path in files if posixpath.basename(path) == "sysstats.txt"), None)
    if not _is_node_data_relevant(inquiry) or inquiry.context or file is None:
        return _UNKNOWN
    lines = inquiry.incident.quotes.around(Source(file, 1), 0, _MAX_LINES)
    sizes = {match[1]: (int(match[2]), line.line) for line in lines if (match := _MEMORY.match(line.text))}
    if sizes.keys() != {"Total", "Available"} or sizes["Available"][0] * 2 <= sizes["Total"][0]:
        return _UNKNOWN
    available, line = sizes["Available"]
    words = {"node": inquiry.node, "size": f"{available // 1024:,}"}
    fact = Phrase("When the files were gathered, {size} MiB were available on {node}.", **words)
    return TestResult(holds=False, fact=fact, sources=(Source(file, line),))


def no_huge_pages(inquiry: Inquiry) -> TestResult:
    """Test whether the service is set to use huge pages, of which the node has none."""
    reserved = sysctl_of(inquiry.incident, inquiry.node, "vm.nr_hugepages") if _is_node_data_relevant(inquiry) else None
    if reserved is None or reserved.value != "0":
        return TestResult(holds=False)
    fact = Phrase("{node} has no huge pages reserved (vm.nr_hugepages is 0).", node=inquiry.node)
    if line := next((line for line in service_lines(inquiry) if _NEEDS_HUGE_PAGES.fullmatch(line.text)), None):
        return TestResult(True, fact, (line.source, reserved.source), {"setting": line.text, "file": line.path})
    is_named = any("huge page" in line.words + line.hint for line in messages_of(inquiry.incident, inquiry.trouble))
    return TestResult(None, fact, (reserved.source,)) if is_named else TestResult(holds=False)


def _is_node_data_relevant(inquiry: Inquiry) -> bool:
    """Say whether the node's data is relevant. It says nothing about a trouble that is over."""
    return bool(inquiry.node) and inquiry.trouble.lasts is not False


def _exists_now_result(inquiry: Inquiry, name: str, source: Source) -> TestResult:
    fact = Phrase(
        "{node} had {name} when the files were gathered: it may have been added since.", node=inquiry.node, name=name
    )
    return TestResult(holds=False, fact=fact, sources=(source,), is_sure=False)


def parameter_unset(inquiry: Inquiry) -> TestResult:
    """Test whether the resource lacks the parameter that is the subject."""
    incident, name = inquiry.incident, inquiry.subject or ""
    resource = resource_of(incident, inquiry.resource)
    if not _is_node_data_relevant(inquiry) or resource is None or not resource.parameters.get(name):
        return _UNKNOWN
    fact = Phrase("The configuration does set {name}: it may have been added since.", name=name)
    return TestResult(False, fact, (resource.parameter_sources.get(name, resource.source),), is_sure=False)
