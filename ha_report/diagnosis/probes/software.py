"""The probes of what is installed: accounts, libraries and their packages, agents and units."""

import posixpath
import re
from collections.abc import Iterator

from ha_report.cluster.config.typos import similar_names
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.model.probe_state import ProbeState
from ha_report.cluster.nodes.access_results import are_needs_tested, need_tests_on
from ha_report.cluster.nodes.node_lookups import agent_on, packages_of, unit_of, user_account_of
from ha_report.cluster.nodes.node_paths import is_program_path
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.nodes.unit_setup import unit_on
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import correct_parameter, install_package, repairs, reprobe_command, system, units
from ha_report.diagnosis.probes.access import ACCOUNT_PARAMETER
from ha_report.diagnosis.probes.inquiry import NOT_KNOWN, Fault, Inquiry, ProbeResult, broken, sound
from ha_report.diagnosis.probes.parameters import defaults_of
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE, Confidence, rank_of
from ha_report.logs.lines.named_things import Error, Message
from ha_report.results.command import Blank, Guess
from ha_report.results.finding_wording import Part
from ha_report.results.step import Step, Steps, without_void

UNIT_MASKED, UNIT_MISSING, UNIT_INVALID = "unit-masked", "no-unit", "unit-invalid"  # kinds of faults
_MIN_WORD_LENGTH = 4  # letters of a word that can point to a package
_GENERIC_WORDS = frozenset(
    "common core data file files server client utils tools libs base config plugin plugins module modules system linux".split()
)
_OPTIONAL_PACKAGE_SUFFIXES = ("-doc", "-dev", "-devel", "-dbg", "-dbgsym", "-debuginfo", "-lang")
# Packages whose names differ from their agent's, on Debian, Red Hat and SUSE.
_PACKAGES_BY_AGENT = {
    "apache": r"apache2|httpd",
    "pgsql": r"postgresql(?:-[\d.]+|\d*-server)",
    "pgsqlms": r"postgresql(?:-[\d.]+|\d*-server)",
    "mysql": r"(?:mysql|mariadb)(?:-community)?-server[\d.-]*",
    "nfsserver": r"nfs-kernel-server|nfs-utils",
    "virtualdomain": r"libvirt-daemon",
    "named": r"bind9?",
}


def software_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the accounts and packages that the resource needs and its node lacks."""
    yield from _account_faults(inquiry)
    installed = packages_of(inquiry.data, inquiry.node)
    absent = {**dict(_packages_only_on_peers(inquiry)), **dict(_removed_packages(inquiry))}
    related = {
        package: confidence
        for package in absent
        if package not in installed and (confidence := _confidence(inquiry, package)) is not None
    }
    best = min(related.values(), key=rank_of, default=None)
    if closest := sorted((package for package in related if related[package] == best), key=len):
        yield _package_fault(inquiry, closest[0], related[closest[0]], *absent[closest[0]])
    if best != CERTAIN:
        yield from _missing_library_faults(inquiry)


def _missing_library_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the libraries that the loader says it does not find."""
    missing = (message for message in inquiry.messages if Error.MISSING in message.errors)
    for library in (library for message in missing for library in message.libraries):
        probe = probe_library(inquiry, library)
        if probe.state is ProbeState.SOUND:
            continue
        if fault := _damaged_package_fault(inquiry, library) or probe.fault_with(CERTAIN):
            yield fault


def probe_library(inquiry: Inquiry, library: str) -> ProbeResult:
    """Probe whether the loader finds a library, given by name or path, as it does on a peer."""
    data, node, name = inquiry.data, inquiry.node, posixpath.basename(library)
    if cached := need_tests_on(data, node).row("library", name):
        return sound(cached.source)
    for peer in inquiry.peers:
        good = need_tests_on(data, peer).row("library", name)
        if good and are_needs_tested(data, inquiry.resource, peer, node):
            words = {"path": library, "node": node, "peer": peer}
            differs = Phrase("{path} is in the loader's cache on {peer}, but not on {node}.", **words)
            step = Step(Phrase("Compare /etc/ld.so.conf.d, and run ldconfig on {node}.", **words))
            title = Phrase("the loader does not find the library {library}", library=name)
            part = inquiry.difference(differs, good.source)
            return broken(Fault(POSSIBLE, library, title, parts=(part,), fix=(step,), kind="no-library"))
    return NOT_KNOWN


def _damaged_package_fault(inquiry: Inquiry, library: str) -> Fault | None:
    """Report a missing library whose package is installed."""
    packages = packages_of(inquiry.data, inquiry.node)
    package = min((name for name in packages if _provides_library(name, library)), key=len, default=None)
    if package is None:
        return None
    words = {"library": library, "package": package, "node": inquiry.node}
    fact = Phrase("The package {package} should provide it, and is installed on {node}.", **words)
    instruction = Phrase("Reinstall {package} on {node}:", **words)
    fix = inquiry.on_node(Step.run(instruction, *install_package(inquiry.data, package, again=True)))
    title = Phrase("the library {library} is missing", **words)
    return Fault(CERTAIN, library, title, parts=(inquiry.fact(fact, packages[package].source),), fix=fix)


def _provides_library(package: str, library: str) -> bool:
    """Say whether a package is named after a library: libssl3 after libssl.so.3, but not libssl-dev or libsslfoo."""
    name, stem = _normalized(package), _normalized(library.partition(".so")[0])
    return name.startswith(stem) and re.fullmatch(r"(?:\d[a-z\d]*)?", name.removeprefix(stem)) is not None


def agent_fault(inquiry: Inquiry) -> Fault | None:
    """Report that the agent of the resource is not installed, or that its unit is masked."""
    data, node = inquiry.data, inquiry.node
    agent, unit = agent_on(data, node, inquiry.trouble.agent), unit_of(data, node, inquiry.trouble.agent)
    if unit and (fault := probe_unit(inquiry, unit.name).fault_with(LIKELY)) and fault.kind == UNIT_MASKED:
        return fault._replace(rc=OcfRc.UNKNOWN_ERROR)
    if agent is None or agent.installed:
        return None
    words = {"agent": agent.name, "node": node}
    fact = inquiry.fact(Phrase("The agent {agent} is not installed on {node}.", **words), agent.source)
    instruction = Phrase("Install {agent} on {node}. Then have the cluster look there again:", **words)
    fix = (Step.run(instruction, reprobe_command(data, inquiry.resource, node)),)
    return Fault(LIKELY, agent.name, "", (fact,), fix, kind="no-agent", rc=OcfRc.NOT_INSTALLED)


def probe_unit(inquiry: Inquiry, name: str) -> ProbeResult:
    """Probe whether systemd can load a unit.

    One that is not in the list of unit files may still exist, as an init script or an instance of a template.
    """
    if loaded := unit_on(inquiry.data, inquiry.node, name).get_property("LoadState"):
        state, source = loaded.value, loaded.source
    elif file := unit_of(inquiry.data, inquiry.node, f"systemd:{name}"):
        state, source = file.state, file.source
    else:
        return NOT_KNOWN
    words = {"unit": name, "node": inquiry.node}
    if state.startswith("masked"):
        kind, fact = UNIT_MASKED, Phrase("The unit {unit} is masked on {node}.", **words)
        fix = inquiry.on_node(
            Step.run(Phrase("Unmask {unit} on {node}. That starts nothing:", **words), system.UNMASK.fill(unit=name))
        )
    elif state == "not-found":
        kind, fact = UNIT_MISSING, Phrase("{node} has no unit {unit}.", **words)
        fix = (Step(Phrase("Install {unit} on {node}, or remove the dependency on it.", **words)),)
    elif state in ("bad-setting", "error"):
        kind, fact = UNIT_INVALID, Phrase("systemd cannot load {unit} on {node}.", **words)
        sentence = Phrase("Have systemd show the error in {unit} on {node}, and correct it:", **words)
        fix = inquiry.on_node(Step.by_hand(sentence, units.VERIFY.fill(unit=name)))
    else:
        return sound(source)
    return broken(Fault(POSSIBLE, name, "", parts=(inquiry.fact(fact, source),), fix=fix, kind=kind))


def _account_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the missing accounts that the service runs under, or that a message about an account names."""
    used = {value for name, value in inquiry.parameters.items() if ACCOUNT_PARAMETER.search(name)}
    for node in (inquiry.node, *inquiry.peers[:1]):
        used |= {need.name for need in needs_of(inquiry.data, node, inquiry.resource).named("user", "account")}
    messages = (message for message in inquiry.messages if Error.LOGIN not in message.errors)
    named = {*message.names for message in messages}
    for account in system_of(inquiry.data, inquiry.node).accounts:
        fault = probe_account(inquiry, account.name).fault
        if fault and account.name in named:
            yield fault._replace(confidence=CERTAIN if fault.is_new else LIKELY)
        elif fault and account.name in used:
            yield fault


def probe_account(inquiry: Inquiry, name: str) -> ProbeResult:
    """Probe whether an account exists.  One that no node has may be a database's own."""
    local_account = user_account_of(inquiry.data, inquiry.node, name)
    others = ((peer, user_account_of(inquiry.data, peer, name)) for peer in inquiry.peers)
    peer, peer_account = next(((peer, account) for peer, account in others if account and account.exists), (None, None))
    if local_account is None:
        return NOT_KNOWN
    if local_account.exists:
        return sound(local_account.source)
    words = {"account": name, "node": inquiry.node}
    part = inquiry.fact(Phrase("{node} has no account {account}.", **words), local_account.source)
    fix: Steps = (Step(Phrase("Create the account {account} on {node}, or correct its name.", **words)),)
    if peer and peer_account and peer_account.uid is not None:
        differs = Phrase("{peer} has the account {account}; {node} does not.", peer=peer, **words)
        part = inquiry.difference(differs, local_account.source, peer_account.source)
        fix = _steps_to_create_account(inquiry, name, peer_account.uid, peer)
    elif inquiry.trouble.failure:
        fix = _steps_for_unknown_account(inquiry, name) or fix
    verify = inquiry.on_node(Step.run(Phrase("The account must be listed:"), system.USER.fill(name=name)))
    title = Phrase("the account {account} does not exist", **words)
    return broken(
        Fault(POSSIBLE, name, title, parts=(part,), fix=fix, verify=verify, kind="no-account", is_new=peer is not None)
    )


def _steps_for_unknown_account(inquiry: Inquiry, name: str) -> Steps:
    """Return the step for an account that the service runs under, and no node has.  Its files may show which one it needs."""
    data, node, resource = inquiry.data, inquiry.node, inquiry.resource
    settings = {**defaults_of(data, inquiry.trouble), **inquiry.parameters}
    parameter = next((key for key, value in settings.items() if value == name and ACCOUNT_PARAMETER.search(key)), None)
    needed = (need.name for need in needs_of(data, node, resource).named("user", "account"))
    if parameter is None and name not in needed:
        return ()
    words = {"account": name, "node": node, "name": parameter, "resource": resource}
    statuses = filter(None, (inquiry.status(value) for value in inquiry.parameters.values() if value.startswith("/")))
    owners = {status.owner for status in statuses if status.owner and status.owner != "root"}
    owner = owners.pop() if len(owners) == 1 else ""
    existing = [account.name for account in system_of(data, node).accounts if account.exists]
    meant = next(iter(similar_names(name, existing)), None if owner.isdecimal() else owner)
    if meant and parameter and (commands := correct_parameter(data, resource, parameter, Guess(meant))):
        sentence = Phrase("If {meant} is meant, set {name} of {resource} to it:", meant=meant, **words)
        return (
            Step.run(sentence, *commands).or_else(Step(Phrase("Create the account {account} on {node}.", **words))),
        )
    if owner.isdecimal() and not _uses_directory_service(inquiry):
        sentence = Phrase("Create {account} on {node}, with the UID that owns its files:", **words)
        creation = Step.run(sentence, repairs.ADD_ACCOUNT.fill(uid=owner, name=name))
    else:
        sentence = Phrase(
            "Create the account {account} on {node}, with its former UID if it had one. If it comes from a directory"
            " service such as LDAP, repair that instead.",
            **words,
        )
        creation = Step(sentence)
    correction = Step.run(
        Phrase("Correct the parameter {name} of {resource}:", **words),
        *(correct_parameter(data, resource, parameter, Blank("NAME")) if parameter else ()),
    )
    return inquiry.on_node(*without_void([creation.or_else(correction)]))


def _uses_directory_service(inquiry: Inquiry) -> bool:
    """Say whether a missing account may be one of LDAP or the like, which a local account would hide."""
    return any(account.may_be_remote for account in system_of(inquiry.data, inquiry.node).accounts)


def _steps_to_create_account(inquiry: Inquiry, name: str, uid: int, peer: str) -> Steps:
    """Return the step that creates an account with the UID that it has on `peer`, unless that is known to be taken."""
    words = {"account": name, "node": inquiry.node, "peer": peer}
    holder = next(
        (account.name for account in system_of(inquiry.data, inquiry.node).accounts if account.uid == uid), None
    )
    if holder:
        step = Step(
            Phrase(
                "Create {account} on {node} with a free UID; {uid}, its UID on {peer}, belongs to {holder}. If it owns shared data, give it the new UID on all nodes.",
                uid=str(uid),
                holder=holder,
                **words,
            )
        )
        return (step,)
    if _uses_directory_service(inquiry):
        sentence = Phrase(
            "If {account} comes from a directory service such as LDAP, repair that on {node}. Otherwise create it there,"
            " with the same IDs as on {peer}.",
            **words,
        )
        return (Step(sentence),)
    instruction = Phrase("Create {account} on {node}, with the same UID as on {peer}:", **words)
    return inquiry.on_node(Step.run(instruction, repairs.ADD_ACCOUNT.fill(uid=str(uid), name=name)))


def steps_to_create_group(inquiry: Inquiry, name: str) -> Steps:
    """Return the step that looks up the number of a group on another node, and creates the group."""
    instruction = Phrase(
        "Create the group {group} on {node}, with the same ID as on the other nodes:", group=name, node=inquiry.node
    )
    lookup_commands = (system.GROUP.fill(name=name).on(peer) for peer in inquiry.peers[:1])
    return inquiry.on_node(Step.run(instruction, *lookup_commands, units.ADD_GROUP.fill(gid=None, name=name)))


def missing_package_fault(inquiry: Inquiry) -> Fault | None:
    """Report the package with the name of the agent or unit, if only the other node has it."""
    wanted = inquiry.trouble.agent_type.lower().removesuffix(".service")
    names, installed = (
        re.compile(_PACKAGES_BY_AGENT.get(wanted) or re.escape(wanted)),
        packages_of(inquiry.data, inquiry.node),
    )
    if not installed or any(map(names.fullmatch, installed)):
        return None
    package = next(filter(names.fullmatch, packages_of(inquiry.data, inquiry.peers[0])), None)
    if not package:
        return None
    return _package_fault(inquiry, package, POSSIBLE, *_peer_only_title_and_part(inquiry, inquiry.peers[0], package))


def _package_fault(inquiry: Inquiry, package: str, confidence: Confidence, title: str, part: Part) -> Fault:
    instruction = Phrase("Install {package} on {node}:", package=package, node=inquiry.node)
    fix = inquiry.on_node(Step.run(instruction, *install_package(inquiry.data, package)))
    return Fault(confidence, package, title, (part,), fix, kind="no-package")


def _peer_only_title_and_part(inquiry: Inquiry, peer: str, package: str) -> tuple[Phrase, Part]:
    words = {"package": package, "peer": peer, "node": inquiry.node}
    differs = Phrase("{peer} has the package {package}; {node} does not.", **words)
    part = inquiry.difference(differs, packages_of(inquiry.data, peer)[package].source)
    return Phrase("the package {package} is not installed", **words), part


def _packages_only_on_peers(inquiry: Inquiry) -> Iterator[tuple[str, tuple[Phrase, Part]]]:
    installed = packages_of(inquiry.data, inquiry.node)
    if not installed:
        return
    for peer in inquiry.peers[:1]:
        for package in packages_of(inquiry.data, peer):
            if package not in installed and _confidence(inquiry, package) is not None:
                yield package, _peer_only_title_and_part(inquiry, peer, package)


def _removed_packages(inquiry: Inquiry) -> Iterator[tuple[str, tuple[Phrase, Part]]]:
    """Yield the packages that were removed for good after the resource last started on the node, and before it failed."""
    since_us, failed_us = inquiry.last_good_start_us, inquiry.trouble.time_us
    latest = {change.package: change for change in system_of(inquiry.data, inquiry.node).package_changes}
    for package, change in latest.items():
        if (
            change.action == "removed"
            and change.time_us
            and since_us <= change.time_us <= (failed_us or change.time_us)
        ):
            words = {"package": package, "node": inquiry.node}
            fact = Phrase("{package} is no longer installed on {node}.", **words)
            yield package, (Phrase("the package {package} was removed", **words), inquiry.fact(fact, change.source))


def _confidence(inquiry: Inquiry, package: str) -> Confidence | None:
    """Judge by its name how strongly a package is linked to a failure. Its contents are not known."""
    if package.endswith(_OPTIONAL_PACKAGE_SUFFIXES):
        return None
    words = set(_significant_words(package))
    service_words = {word for word in words if word.removeprefix("lib") in inquiry.service_names}
    for message in inquiry.messages:
        is_library = any(_provides_library(package, library) for library in message.libraries)
        provides_program = package in _programs(message) or (service_words and all(map(is_program_path, message.paths)))
        if is_library or (Error.MISSING in message.errors and provides_program):
            return CERTAIN
    message_words = {*_significant_words(message.words) for message in inquiry.messages} - _GENERIC_WORDS
    reports_missing = inquiry.reports(Error.MISSING)
    if (service_words and (words - service_words) & message_words) or (reports_missing and words & message_words):
        return LIKELY
    return POSSIBLE if service_words else None


def _programs(message: Message) -> set[str]:
    return {*message.names, *map(posixpath.basename, message.paths)}


def _significant_words(text: str) -> list[str]:
    return [word for word in re.findall(r"[a-z]+", text.lower()) if len(word) >= _MIN_WORD_LENGTH]


def _normalized(name: str) -> str:
    return re.sub(r"[^a-z0-9]", "", name.lower())
