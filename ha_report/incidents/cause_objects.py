"""Decides which clues and changes concern the objects of a known cause.  The first screen shows only those.

An action also concerns an object if it touches what contains it: its directory, its file system, its package, its
network, or the configuration of its service.

An *object* is something that the cause names: a path, address, port, unit, account or setting.  If the cause is
"/var/lib/shop belongs to root", a `chown` of /var/lib/shop concerns it, and an upgrade of vim does not.  In the names
of the methods, *shares* means "has an object in common with the cause".
"""

import posixpath
from collections.abc import Iterator
from functools import cached_property

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import COMMAND, FILE, NODE_KINDS, PACKAGE, RESOURCE, Change
from ha_report.cluster.nodes.node_paths import is_below, is_system_directory
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import microseconds
from ha_report.common.translation import values_in, without_wording
from ha_report.evidence.harmless_changes import failures_up_to
from ha_report.evidence.stated_waits import says_it_waits
from ha_report.evidence.survived_edits import has_run_with_same_edit
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.unusual import speaks_for_machine
from ha_report.evidence.used_things import UsedThings, concerns_network, used_things
from ha_report.evidence.voice import voice_of
from ha_report.history.last_state import cluster_nodes
from ha_report.history.operations.address_failures import is_address
from ha_report.incidents.decided_troubles import as_decided, trouble_of_finding
from ha_report.knowledge.base import symptoms
from ha_report.logs.lines.message_form import LogLevel, level_of
from ha_report.logs.lines.named_things import Error, Message
from ha_report.results.claim import Basis, Topic
from ha_report.results.finding import Finding
from ha_report.results.trouble_evidence import Clue, Subsystem

NETWORK = Subsystem.NETWORK.value  # the faulty object of a node that was cut off

_WORD = lazy_compile(r"\w(?:[\w.@-]{0,100}\w)?")
_DIRECTORIES = lazy_compile(r"(?<![\w.])/[\w./@+-]{1,300}/")
_IDENTIFIER = lazy_compile(r"(?<![\w./-])[A-Za-z][\w-]{0,60}[._]\w[\w.-]{0,60}\w")  # such as a setting or a host
_FILE_NAME = lazy_compile(r"(?<![\w./-])[\w.-]{1,60}\.(?:conf|cnf|cfg|ini|xml|ya?ml|json)\b")
_STEM_OF_PACKAGE = lazy_compile(r"(?:lib)?([a-z]{3,})")
_COMMON_STEMS = frozenset("bin common core data dev lib libs mod server tools utils".split())
_MOUNT = lazy_compile(r"\b(?:u?mount|fsfreeze|file system)")
_STORAGE = lazy_compile(
    r"(?i)\b(?:i/o|ext\d|xfs|btrfs|gfs2|ocfs2|nfs|drbd|dm-\d|device-mapper|[sv]d[a-z]{1,2}\d*\b|scsi|nvme)"
)
_NETWORK_ERRORS = frozenset({Error.NOT_LOCAL, Error.NO_ANSWER, Error.UNRESOLVED})
_SHORTAGES = frozenset({Error.NO_SPACE, Error.EXHAUSTED})
_RESOLVER_FILES = ("/etc/hosts", "/etc/resolv.conf", "/etc/nsswitch.conf")
_SHORTEST_WORD = 2


class CauseObjects:
    """The objects that the cause of one finding names, and what contains them."""

    def __init__(self, data: ClusterData, finding: Finding, trouble: Trouble) -> None:
        self._data = data
        self._finding = finding
        self._trouble = trouble
        # The object that was proved faulty, the values in the cause's sentences, and the message that it quotes.
        self._culprit = finding.claim.reasoning.faulty_object or ""
        self._values = without_wording(*finding.claim.chosen_clauses)
        self._message = _quoted_message(finding)

    def shares_clue(self, part: str, clue: Clue) -> bool:
        """Say whether `clue`, from the evidence section `part`, is about an object of the cause or what holds one.

        The sections are "said" (the service's own messages), "waited" (what a slow operation waited for), "unusual"
        (lines of other programs) and "differs" (differences between nodes or times).  Any other holds what was done.

        A message in "said" counts if it names an object other than the service itself, which any of its messages may
        name.  It also counts if it may be the real cause: the finding quotes no message and this one is not systemd's,
        or this one is fatal and the quoted one is not.
        """
        clue = clue._replace(text=without_wording(clue.text))
        if part == "said":
            may_be_missing_message = not self._message.words and clue.program != "systemd"
            may_be_cause = may_be_missing_message or self._is_graver_than_cause(clue)
            return may_be_cause or self._names_object(f"{clue.program} {clue.text}", self._own_names)
        if part == "waited":
            return self._shares_wait(clue)
        if part == "unusual":
            return self._shares_outsiders_line(clue)
        if part == "differs":
            return self._shares_difference(clue)
        return self._shares_action(clue)

    def shares_change(self, change: Change) -> bool:
        """Say whether `change` touches an object of the cause.  The first rule that applies decides.

        1. For an edit of the cluster's configuration, see `_shares_setting`.
        2. If the trouble is not that of a resource, every change to the node counts, except a command.
        3. A change that is no command, file or package counts, because a boot or the like affects all of the node.
        4. A file that no known person changed counts only if the cause names it or the service uses it.  The service
           may have written the file itself.
        5. For the remaining commands, files and packages, see `_shares_action`.
        """
        if change.kind not in NODE_KINDS:
            return self._shares_setting(change)
        if change.kind != COMMAND and not self._trouble.resource:
            return True
        if change.kind not in (COMMAND, FILE, PACKAGE):
            return True
        words = without_wording(f"{change.subject}", change.command_text)
        package = change.subject if change.kind == PACKAGE else None
        if change.kind == FILE and change.user is None:
            return self._names_object(words) or self._names_what_service_uses(words)
        return self._shares_action(Clue(words, (), is_by_person=True, package=package))

    def only_file(self) -> str | None:
        """Return the path of the faulty file, if the cause names exactly one."""
        if self._culprit:
            return self._culprit if self._culprit.startswith("/") else None
        names = _FILE_NAME.findall(self._values)
        if self._finding.claim.reasoning.defect is Error.SYNTAX:  # then the message says which file it is
            names += _FILE_NAME.findall(" ".join(map(posixpath.basename, self._message.paths)))
        paths = set(Message(self._values).paths)
        for path in self._message.paths:
            if posixpath.basename(path) in names:
                paths.add(path)
        return paths.pop() if len(paths) == 1 else None

    def _is_graver_than_cause(self, clue: Clue) -> bool:
        """Say whether a message is fatal, while the cause rests only on a milder one that the service may have survived."""
        quotation = self._finding.wording.gist.quotation
        if quotation is None or self._finding.basis is not Basis.STATED:
            return False
        is_milder = bool(quotation.proof) and level_of(quotation.proof[0].text) < LogLevel.FATAL
        return is_milder and level_of(clue.proof[0].text) is LogLevel.FATAL

    def _shares_outsiders_line(self, clue: Clue) -> bool:
        """Say whether `clue`, a line of the kernel or another program, concerns an object or the cause's network."""
        if speaks_for_machine(clue.program) and self._is_held_by_kernel(clue.text):
            return True
        text = f"{clue.program} {clue.text}"
        return self._names_object(text, self._own_names) or self._is_on_network(text, clue)

    def _shares_wait(self, clue: Clue) -> bool:
        """Say whether `clue`, on what an operation waited for, fits the cause.

        A measurement must be of the subsystem in which the fault lies.  Any other clue must name an object, unless the
        cause quotes no message.
        """
        if clue.is_measure:
            return self._lies_in(clue.subsystem) or self._is_of_whole_machine
        return not self._message.words or self._names_object(clue.text)

    def _lies_in(self, subsystem: Subsystem | None) -> bool:
        """Say whether the fault lies in `subsystem`.  A faulty file counts as storage."""
        is_of_file = self._has_file or "/" in self._values.split()  # the root is too short to be found as a path
        is_of_storage = is_of_file or _STORAGE.search(self._culprit)
        if subsystem is Subsystem.STORAGE and is_of_storage:
            return True
        return subsystem is not None and subsystem.value == self._culprit

    def _shares_difference(self, clue: Clue) -> bool:
        """Say whether `clue`, a difference such as a file with another owner, concerns an object of the cause.

        1. A dated difference must name an object, or a file or program of the service.
        2. An undated one with several lines of proof, as from two nodes, does not count if something ran short: it may
           be old, and does not explain why the shortage came now.
        3. A difference in storage must name a path that contains one of the cause's paths.
        4. Any other must name an object, or concern the network if the cause does.
        """
        if clue.time:
            return self._names_object(clue.text) or self._names_what_service_uses(clue.text)
        if self._is_shortage and len(clue.proof) > 1:
            return False
        if clue.subsystem is Subsystem.STORAGE:
            return any(is_below(own, *Message(clue.text).paths) for own in self._paths)
        return self._names_object(clue.text) or self._is_on_network(clue.text, clue)

    def _shares_action(self, clue: Clue) -> bool:
        """Say whether the command, job or package in `clue` may have touched an object of the cause.

        It may if it names an object, a path within one, or its package, or if both concern the network.  If the whole
        machine is at fault, any action counts that is not minor.  Otherwise, an action on the service's own files or
        programs counts if it is recent, or was a person's and has not proved harmless on another node.
        """
        if self._names_object(clue.text) or self._is_within_path(clue.text):
            return True
        is_on_package = clue.package is not None and self._is_in_package(clue.package)
        if is_on_package or self._is_on_network(clue.text, clue):
            return True
        if self._is_of_whole_machine:
            return not clue.is_minor
        period = self._trouble.period
        # A job that the service has survived since is not to blame.
        is_recent = bool(clue.time and period and microseconds(clue.time) >= period.begin_us)
        is_untried_by_person = clue.is_by_person and not has_run_with_same_edit(self._data, self._trouble, clue)
        may_have_harmed = is_untried_by_person or is_recent
        return may_have_harmed and self._names_what_service_uses(clue.text)

    def _shares_setting(self, change: Change) -> bool:
        """Say whether the configuration edit `change` can matter to the cause.  The first rule that fits decides.

        1. Every edit matters if the trouble is no failed operation.
        2. An edit of a parameter or the agent matters, and so does one whose old or new value names an object.
        3. A ban matters, because it limits where the resource can recover.
        4. A change to a whole resource, or an edit of a group, order or colocation, affects what runs before the
           resource.  It matters unless the resource had started and the cause is certain.
        5. An edit of an operation matters only after a timeout that more time might have avoided.
        """
        name, trouble = change.name_text, self._trouble
        if trouble.failure is None or name.startswith(("params ", "agent")):
            return True
        if self._names_object(" ".join(filter(None, (change.before, change.after))), self._own_names):
            return True
        if name == "location" and "-inf" in (change.after or "").lower():
            return True
        if change.kind == RESOURCE or name in ("members", "order", "colocation"):
            had_started = failures_up_to(self._data, trouble)[0].operation in ("monitor", "stop")
            return not (had_started and self._finding.is_cause_certain)
        has_waited = not self._message.words or says_it_waits(self._message.words)
        may_have_needed_time = trouble.timed_out and has_waited
        return name.startswith("op ") and may_have_needed_time

    def _names_object(self, text: str, ignored: frozenset[str] = frozenset()) -> bool:
        """Say whether `text` names an object of the cause, or a directory or mount that contains one.

        The words in `ignored` do not count as objects.  A system directory counts as containing an object only if
        `text` is about mounting or a file system.
        """
        for path in Message(text).paths:
            can_hold = not is_system_directory(path) or _MOUNT.search(text)
            holds_object = can_hold and any(is_below(own, path) for own in self._paths)
            if path in self._paths or holds_object:
                return True
        words = _WORD.findall(_DIRECTORIES.sub(" ", text).lower())
        return not (self._words - ignored).isdisjoint(words)

    def _is_held_by_kernel(self, message: str) -> bool:
        """Say whether the kernel's `message` may be about the machine, network or storage that holds an object."""
        if self._is_of_whole_machine or not self._trouble.resource:
            return True
        return self._has_file and _STORAGE.search(message) is not None

    @property
    def _has_file(self) -> bool:
        paths = Message(f"{self._values} {self._message.words}").paths
        return bool(paths) or Error.READ_ONLY in self._message.errors

    def _is_within_path(self, text: str) -> bool:
        """Say whether `text` names a path below one of the cause's paths, other than a system directory."""
        directories = [path for path in self._paths if not is_system_directory(path)]
        return any(is_below(path, *directories) for path in Message(text).paths)

    def _is_on_network(self, text: str, clue: Clue) -> bool:
        """Say whether the cause and the `text` of `clue` both concern the network.  A minor clue must be a person's."""
        if clue.is_minor and not clue.is_by_person:
            return False
        is_network_clue = clue.subsystem is Subsystem.NETWORK or concerns_network(text)
        return self._is_of_network and is_network_clue

    def _is_in_package(self, package: str) -> bool:
        """Say whether a stem of `package`, such as "ssl" in libssl3, occurs in the cause or the service's names."""
        named = " ".join((self._message.words, *self._paths, *self._words, *self._own_names)).lower()
        stems = set(_STEM_OF_PACKAGE.findall(package.lower())) - _COMMON_STEMS
        return any(stem in named for stem in stems)

    def _names_what_service_uses(self, text: str) -> bool:
        """Say whether `text` names a file or a program that the service uses, and that may therefore be at fault.

        This is False for any `text` if the cause is already located: the faulty object is a path, or there is no faulty
        object but the cause names a file or has a trigger.
        """
        if self._culprit:
            return not self._culprit.startswith("/") and self._used.is_named_in(text)
        is_located = Message(self._values).paths or _FILE_NAME.search(self._values)
        has_trigger = any(part.is_trigger for part in self._finding.wording.parts)
        if is_located or has_trigger:
            return False
        return self._used.is_named_in(text)

    @cached_property
    def _used(self) -> UsedThings:
        used = used_things(self._data, voice_of(self._data, self._trouble))
        return used._replace(names=used.names - self._nodes)

    @cached_property
    def _nodes(self) -> frozenset[str]:
        return frozenset(node.lower() for node in cluster_nodes(self._data))

    @cached_property
    def _own_names(self) -> frozenset[str]:
        log_names = voice_of(self._data, self._trouble)
        return frozenset(name.lower() for name in (log_names.resource, log_names.unit, *log_names.names) if name)

    @cached_property
    def _paths(self) -> frozenset[str]:
        paths: list[str] = []
        for text in (self._culprit, self._values, self._message.words, *self._finding.claim.reasoning.paths):
            paths += Message(text).paths
        if Error.UNRESOLVED in self._message.errors or self._is_of_network:
            paths += _RESOLVER_FILES
        return frozenset(paths)

    @cached_property
    def _words(self) -> frozenset[str]:
        """The cause's addresses, ports, interfaces, units, accounts, settings, processes and file names."""
        words = {word.lower() for word in self._named_words() if len(word) >= _SHORTEST_WORD}
        return frozenset(words - self._nodes - {"root", self._trouble.resource.lower()})

    def _named_words(self) -> Iterator[str]:
        """Yield the words that may name an object, from the cause's values, the faulty object and the message."""
        values: list[str] = []
        for clause in self._finding.claim.chosen_clauses:
            values += [value for value in values_in(clause) if " " not in value]
        values += self._culprit.split()[-1:]
        for value in values:
            if value.startswith("/"):
                continue
            separator = "/" if "/" in value else "="
            yield from _WORD.findall(value.partition(separator)[0])
            yield value.removesuffix(".service")
        yield from (posixpath.basename(path) for path in Message(self._values).paths)
        yield from _FILE_NAME.findall(self._values)
        message = self._message
        yield from map(str, (*message.addresses, *message.ports, *message.accounts))
        yield from _IDENTIFIER.findall(message.words)
        if not self._trouble.resource:
            yield from self._trouble.speakers

    @property
    def _is_shortage(self) -> bool:
        return not self._message.errors.isdisjoint(_SHORTAGES)

    @property
    def _is_of_whole_machine(self) -> bool:
        """Whether the object is a whole node, or the disk space or memory that any process there may use up."""
        is_on_node = self._trouble.kind in (TroubleKind.LOST_NODE, TroubleKind.HUNG_NODE)
        return (is_on_node and not self._is_of_network) or self._is_shortage

    @cached_property
    def _is_of_network(self) -> bool:
        failure = self._trouble.failure
        if self._finding.claim.topic in (Topic.NETWORK, Topic.SPLIT) or self._culprit == NETWORK:
            return True
        if failure and is_address(failure):
            return True
        return bool(Message(self._values).addresses) or not self._message.errors.isdisjoint(_NETWORK_ERRORS)


def _quoted_message(finding: Finding) -> Message:
    """Return the message that `finding` quotes, or an empty message."""
    quotation = finding.wording.gist.quotation
    if quotation:
        return _with_errors(quotation.words) if quotation.words else Message("")
    for part in finding.wording.parts:
        if part.words:
            return _with_errors(part.words)
    return Message("")


def _with_errors(words: str) -> Message:
    """Return `words` as a `Message`, with the error classes of the symptoms that match."""
    words = words[:MAX_QUOTE_LENGTH]
    errors = set()
    for row in symptoms():
        if not row.error_class:
            continue
        if row.has_anchor_in(words) and row.search(words):
            errors.add(Error(row.error_class))
    return Message(words, frozenset(errors))


def objects_of_cause(data: ClusterData, finding: Finding) -> CauseObjects | None:
    """Return the objects of a finding's cause; None unless that is confirmed or stated."""
    trouble = trouble_of_finding(data, finding)
    if trouble is None or not finding.basis.names_cause:
        return None
    then, trouble = as_decided(data, finding, trouble)
    return CauseObjects(then, finding, trouble)
