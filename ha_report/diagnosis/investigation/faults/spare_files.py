"""What has gone stale among the files of a spare node, by comparison with the node on which the service runs."""

import posixpath
from collections.abc import Iterator
from itertools import permutations

from ha_report.diagnosis.advice import system
from ha_report.diagnosis.investigation.faults.inquiry import Bearing, Fault, Inquiry
from ha_report.diagnosis.investigation.faults.parameters import defaults_of
from ha_report.diagnosis.investigation.faults.paths import OF_ONE_NODE, full_disk, missing_path, unlike_file
from ha_report.diagnosis.investigation.faults.rights import ANYBODY_RUNS, wrong_rights
from ha_report.diagnosis.investigation.faults.settings import line_difference
from ha_report.incident.config_differences import differing_lines
from ha_report.incident.history.stays import stays_of
from ha_report.incident.model import OcfRc
from ha_report.incident.nodes.node_lookups import ENTER, READ, WRITE, account_of, is_allowed, mount_of
from ha_report.incident.nodes.node_paths import (
    cluster_links,
    cluster_mounts,
    from_the_top,
    has_fixed_content,
    is_below,
    is_log,
    is_volatile,
    status_of,
    statuses_of,
)
from ha_report.incident.nodes.service_needs import account_names, certificates_of, has_same_settings, needs_of
from ha_report.incident.phrases import date_and_clock
from ha_report.incident.system_facts import PathStatus
from ha_report.times import SECOND
from ha_report.translation import Phrase

_CERTAIN = ("program", "required")
_KEYS, _CERTIFICATES = (".key", "key.pem"), (".crt", ".pem", ".cer", ".cert")
_LEFT_OVER = (
    "~",
    ".bak",
    ".orig",
    ".old",
    ".swp",
    ".pyc",
    ".rpmsave",
    ".rpmnew",
    ".dpkg-old",
    ".dpkg-dist",
    "__pycache__",
)
_SETTINGS = (".conf", ".cfg", ".cnf", ".ini", ".xml", ".yaml", ".yml")  # which need not be executable
_OF_PACKAGES = ("/usr/bin", "/usr/sbin", "/usr/lib", "/usr/lib64", "/usr/share", "/bin", "/sbin", "/lib", "/lib64")
_MOST_LINES = 3  # that are quoted of a file
_START_US = 2 * SECOND  # a stay begins when the start has ended, and the times of files are in whole seconds
_OF_OTHERS = 0o077


def stale_files(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Yield the files of a service that the node lacks, has in another state, or cannot use."""
    incident, node, home = inquiry.incident, inquiry.node, inquiry.peers[0]
    certain = {need.thing for need in needs_of(incident, node, inquiry.resource, *_CERTAIN)}
    paths = _paths_of(inquiry)
    for path in paths:
        own, good = status_of(incident, node, path), status_of(incident, home, path)
        if good is not None and good.exists:
            yield _missing(inquiry, good, is_certain=path in certain)
        if own is not None and own.exists and own.kind == "file" and path.endswith(".lock"):
            yield _left_lock(inquiry, own)
        elif own is not None and good is not None and own.exists:
            yield _other_content(inquiry, own, good, paths) if good.exists else _only_here(inquiry, own, good)
            yield _on_other_storage(inquiry, own) if good.exists else None
    for part in dict.fromkeys(part for path in paths for part in from_the_top(path)):
        yield _other_rights(inquiry, part, is_run=part in certain)
    yield from (
        full_disk(inquiry, need.thing, Bearing.NEARBY) for need in needs_of(incident, node, inquiry.resource, "made")
    )
    yield from _libraries(inquiry)
    yield from _expired(inquiry)
    yield from _odd_pairs(inquiry)
    yield from _without_acl(inquiry)


def _paths_of(inquiry: Inquiry) -> list[str]:
    """Return the paths that the service uses on either node, other than what the cluster or systemd provides."""
    incident, nodes = inquiry.incident, (inquiry.peers[0], inquiry.node)
    found = [need.thing for node in nodes for need in needs_of(incident, node, inquiry.resource, *_CERTAIN, "file")]
    if not found:  # the bundle was not gathered for an audit
        names = {inquiry.resource, (inquiry.trouble.agent_type or "").removesuffix(".service")}
        names |= {f"{name}{ending}" for name in names for ending in (".service", ".service.d", ".conf")}
        found = [path for path in statuses_of(incident, nodes[0]) if not names.isdisjoint(path.split("/"))]
    found += [value for value in inquiry.trouble.named.values() if value.startswith("/") and has_fixed_content(value)]
    made = [need.thing for node in nodes for need in needs_of(incident, node, inquiry.resource, "made")]
    provided = (*cluster_mounts(incident), *cluster_links(incident), *made, "/dev", "/run/systemd")
    folders = (posixpath.dirname(path) for path in found if is_log(path) or is_volatile(path))
    paths = dict.fromkeys((*found, *(folder for folder in folders if folder.count("/") > 1)))
    return [path for path in paths if not is_below(path, *provided) and not path.endswith(_LEFT_OVER)]


def _missing(inquiry: Inquiry, good: PathStatus, *, is_certain: bool) -> Fault | None:
    """Return a path that only the running service's node has, unless the service has made it there."""
    path, own = good.path, status_of(inquiry.incident, inquiry.node, good.path)
    if inquiry.peers[0] in path or (own is not None and own.exists):
        return None
    if not (is_certain and not is_volatile(path)) and not has_fixed_content(path) and _is_made_at_start(inquiry, good):
        return None
    # A name below a folder stands for what the service writes there.
    is_for_output = good.kind == "directory" and (is_log(path) or is_volatile(path))
    fault = missing_path(inquiry, f"{path}/log" if is_for_output else path, Bearing.PROVED)
    if fault is None or not (is_certain and not is_volatile(path)):
        return fault
    return fault._replace(rc=OcfRc.UNKNOWN_ERROR)


def _is_made_at_start(inquiry: Inquiry, good: PathStatus) -> bool:
    if good.kind == "directory":  # root, and the agents, make the folders in /run that they need
        is_unit = not (inquiry.trouble.agent or "").startswith(("ocf:", "lsb:"))
        return is_volatile(good.path) and not (
            is_unit and needs_of(inquiry.incident, inquiry.node, inquiry.resource, "user")
        )
    if is_volatile(good.path) or is_log(good.path):
        return True
    stays = stays_of(inquiry.incident, inquiry.resource)
    return not stays or good.modified_us is None or good.modified_us >= stays[0].begin_us - _START_US


def _only_here(inquiry: Inquiry, own: PathStatus, absent: PathStatus) -> Fault | None:
    """Return a file that the service would read on this node only, such as a drop-in."""
    is_read = (
        has_fixed_content(own.path) and not is_below(own.path, *_OF_PACKAGES) and not own.path.endswith(OF_ONE_NODE)
    )
    if own.kind != "file" or inquiry.node in own.path or not is_read:
        return None
    words = {"path": own.path, "peer": inquiry.node, "node": inquiry.peers[0]}
    differs = inquiry.difference(Phrase("{peer} has {path}; {node} does not.", **words), own.source, absent.source)
    step = Phrase("Unless {peer} needs {path}, remove it there. Look at it first:", **words)
    return inquiry.risk("other-content", own.path, differs, step, system.FILE.given(file=own.path))


def _left_lock(inquiry: Inquiry, own: PathStatus) -> Fault:
    words = {"path": own.path, "node": inquiry.node, "resource": inquiry.resource}
    fact = inquiry.fact(
        Phrase("{node} has the lock file {path}, although {resource} does not run there.", **words), own.source
    )
    step = Phrase("Unless {peer} needs {path}, remove it there. Look at it first:", peer=inquiry.node, **words)
    return inquiry.risk("locked", own.path, fact, step, system.FILE.given(file=own.path))


def _differs(inquiry: Inquiry, path: str) -> bool:
    own, good = (status_of(inquiry.incident, node, path) for node in (inquiry.node, inquiry.peers[0]))
    if own is None or good is None:
        return False
    if own.checksum and good.checksum:
        return own.checksum != good.checksum
    return None not in (own.size, good.size) and own.size != good.size


def _other_content(inquiry: Inquiry, own: PathStatus, good: PathStatus, paths: list[str]) -> Fault | None:
    path, peer = own.path, inquiry.peers[0]
    is_of_package = is_below(path, *_OF_PACKAGES) and not is_below(path, "/usr/lib/ocf") and "/systemd/" not in path
    is_run = any(need.thing == path for need in needs_of(inquiry.incident, peer, inquiry.resource, "program"))
    is_own = not is_of_package or own.size == 0 or (is_run and own.checksum is not None)
    if not has_fixed_content(path) or not is_own or not _differs(inquiry, path):
        return None
    if path.endswith(OF_ONE_NODE):  # each node may have its own pair, but not half of one
        halves = _CERTIFICATES if path.endswith(_KEYS) else _KEYS
        others = [other for other in paths if other.endswith(halves) and other != path]
        if not others or any(_differs(inquiry, other) for other in others):
            return None
    lines = [row for row in differing_lines(inquiry.incident, inquiry.node, peer) if row.path == path][:_MOST_LINES]
    if not lines and has_same_settings(inquiry.incident, path, inquiry.node, peer):
        return None
    fault = unlike_file(inquiry, peer, own, good)
    if path.endswith(_KEYS):  # a comparison would print both
        return fault._replace(fix=(_own_key(inquiry),))
    if parts := [line_difference(inquiry, peer, row) for row in lines]:
        sentences, proof = (part.sentence for part in parts), (line for part in parts for line in part.proof)
        return fault._replace(parts=(parts[0]._replace(sentence=Phrase.joined(sentences), proof=tuple(proof)),))
    return fault


def _own_key(inquiry: Inquiry) -> Phrase:
    return Phrase("Install a certificate together with its own key on {node}.", node=inquiry.node)


def _other_rights(inquiry: Inquiry, path: str, *, is_run: bool) -> Fault | None:
    """Return an owner or mode with which the service may do less than where it runs."""
    own, good = (status_of(inquiry.incident, node, path) for node in (inquiry.node, inquiry.peers[0]))
    if own is None or good is None or own.mode is None or good.mode is None:
        return None
    if (own.owner, own.group, own.mode) == (good.owner, good.group, good.mode):
        return None
    is_dead = (
        own.kind == "file" and not path.endswith(_SETTINGS) and good.mode & ANYBODY_RUNS and not own.mode & ANYBODY_RUNS
    )
    is_exposed = not good.mode & _OF_OTHERS and own.mode & _OF_OTHERS  # databases refuse such keys and folders
    if not (is_dead or is_exposed or _has_fewer_rights(inquiry, own, good)):
        return None
    fault = wrong_rights(inquiry, path, Bearing.NEARBY)
    return fault._replace(rc=OcfRc.UNKNOWN_ERROR) if fault and fault.thing == path and is_dead and is_run else fault


def _has_fewer_rights(inquiry: Inquiry, own: PathStatus, good: PathStatus) -> bool:
    defaults = defaults_of(inquiry.incident, inquiry.trouble)
    names = account_names(inquiry.incident, inquiry.trouble, inquiry.peers[0], defaults)
    accounts = [
        account for name in names if (account := account_of(inquiry.incident, inquiry.node, name)) and account.uid
    ]
    if accounts:
        return any(
            is_allowed(account, good, bit) and not is_allowed(account, own, bit)
            for account in accounts
            for bit in ((READ, WRITE) if own.path.endswith(_SETTINGS) else (READ, WRITE, ENTER))
        )
    has_other_owner = good.owner not in ("root", own.owner) or good.group not in ("root", own.group)
    return has_other_owner or bool((good.mode or 0) & ~(own.mode or 0) & 0o707)


def _on_other_storage(inquiry: Inquiry, own: PathStatus) -> Fault | None:
    """Return that a path lies on a file system that is full, not mounted, or mounted so that it cannot be used."""
    is_written = (own.kind == "directory" and not is_below(own.path, "/etc", *_OF_PACKAGES)) or is_log(own.path)
    if is_written and (fault := full_disk(inquiry, own.path, Bearing.NEARBY)):
        return fault
    here, there = (mount_of(inquiry.incident, node, own.path) for node in (inquiry.node, inquiry.peers[0]))
    if here is None or there is None:
        return None
    words = {"node": inquiry.node, "peer": inquiry.peers[0], "mount": here.directory}
    harmful = {"ro"} if is_written else {"noexec"} if (own.mode or 0) & ANYBODY_RUNS and own.kind == "file" else set()
    is_own_mount = there.directory.count("/") > 1 and not is_volatile(there.directory)
    if is_own_mount and len(there.directory) > len(here.directory):
        words["mount"] = there.directory
        sentence = Phrase("{mount} is mounted on {peer}, but not on {node}.", **words)
    elif options := harmful & {*here.options} - {*there.options}:
        sentence = Phrase(
            "{mount} is mounted with the option {option} on {node}, but not on {peer}.", option=min(options), **words
        )
    else:
        return None
    step = Phrase("Mount {mount} on {node} as on {peer}. This shows what is mounted:", **words)
    differs = inquiry.difference(sentence, here.source, there.source)
    return inquiry.risk("other-mount", words["mount"], differs, step, system.MOUNTS)


def _libraries(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield the libraries that the loader finds only on the other node; one that both lack is found by other means."""
    incident, home = inquiry.incident, inquiry.peers[0]
    known = {need.thing for need in needs_of(incident, home, inquiry.resource, "no-library")}
    for need in needs_of(incident, inquiry.node, inquiry.resource, "no-library"):
        if need.thing not in known:
            words = {"library": need.thing, "node": inquiry.node, "peer": home, "resource": inquiry.resource}
            fact = inquiry.fact(
                Phrase(
                    "A program of {resource} needs the library {library}, which the loader does not find on {node}.",
                    **words,
                ),
                need.source,
            )
            step = Phrase("Install {library} on {node} as on {peer}. If it is there already, run ldconfig.", **words)
            yield inquiry.risk("no-library", need.thing, fact, step)


def _odd_pairs(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield the certificates that belong to a key file where the service runs, but not on the node."""
    own, good = (
        {
            need.thing.partition(" ")[2]: need
            for need in needs_of(inquiry.incident, node, inquiry.resource, "key", "certified")
        }
        for node in (inquiry.node, inquiry.peers[0])
    )
    for certificate, key in permutations([path for path in good if path in own], 2):
        fits, fitted = (rows[certificate].thing.split()[0] == rows[key].thing.split()[0] for rows in (own, good))
        if fitted and not fits and (good[certificate].kind, good[key].kind) == ("certified", "key"):
            words = {"path": certificate, "key": key, "node": inquiry.node}
            sentence = Phrase("On {node}, the certificate {path} does not match the key {key}.", **words)
            fact = inquiry.fact(sentence, own[certificate].source, own[key].source)
            yield inquiry.risk("other-content", f"{certificate} pair", fact, _own_key(inquiry))


def _without_acl(inquiry: Inquiry) -> Iterator[Fault]:
    incident, node, home = inquiry.incident, inquiry.node, inquiry.peers[0]
    have = {need.thing for need in needs_of(incident, node, inquiry.resource, "acl")}
    for need in needs_of(incident, home, inquiry.resource, "acl"):
        own, good = (status_of(incident, each, need.thing) for each in (node, home))
        if (
            own
            and good
            and own.exists
            and need.thing not in have
            and (own.owner, own.group) == (good.owner, good.group)
        ):
            words = {"path": need.thing, "node": node, "peer": home}
            differs = Phrase("{path} has an access control list on {peer}, but not on {node}.", **words)
            step = Phrase("Give {path} on {node} the entries that getfacl shows on {peer}.", **words)
            yield inquiry.risk("other-setting", need.thing, inquiry.difference(differs, need.source), step)


def _expired(inquiry: Inquiry) -> Iterator[Fault]:
    for path, end_us, source in certificates_of(inquiry.incident, inquiry.node, inquiry.resource):
        if end_us < (inquiry.incident.window_us[1] or 0):
            words = {"path": path, "node": inquiry.node, "time": date_and_clock(end_us)}
            fact = inquiry.fact(Phrase("The certificate {path} on {node} expired at {time}.", **words), source)
            step = Phrase("Renew {path}, and copy it with its key to all nodes.", **words)
            yield inquiry.risk("expired", f"{path} expired", fact, step)
