"""Defines `UnitInquiry`: a unit's journal and settings, their differences from a peer, and steps to change them.

Sources for the steps and their exit statuses: src/shared/exit-status.h of systemd; "Process Exit Codes" in systemd.exec(5).
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import UnitSetting
from ha_report.cluster.nodes.node_paths import status_of
from ha_report.cluster.nodes.unit_setup import Unit, unit_on, with_unit_name
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import SERVICE_STARTUP
from ha_report.common.time_bounds import is_later
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import system, units
from ha_report.diagnosis.advice.logs_and_checks import SYSTEM_LOGS, has_log
from ha_report.diagnosis.cause import MessageOrigin
from ha_report.diagnosis.messages.deciding_line import leads_of
from ha_report.diagnosis.probes.inquiry import UNIT_RUN_FAULT, UNIT_SETTING_FAULT, Fault, Inquiry
from ha_report.diagnosis.symptom_match import classify_message
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.run_intervals import run_intervals_of
from ha_report.knowledge.confidence import Confidence
from ha_report.knowledge.model import CLUSTER_DAEMONS
from ha_report.logs.lines.named_things import Message
from ha_report.logs.reader.log_text import few_repeats
from ha_report.logs.reader.message import is_outside_cluster
from ha_report.results.finding_wording import Part
from ha_report.results.step import Step, Steps

_UNRESTRICTED_VALUES = (
    (r"Limit[A-Z]+|TasksMax|RuntimeMaxSec", "infinity"),
    (r"WatchdogSec", "0"),
    (r"(?:Protect|Private)\w+|NoNewPrivileges|MemoryDenyWriteExecute|Restrict(?:Realtime|SUIDSGID|Namespaces)", "no"),
    (r"\w+Paths|SystemCallFilter|RestrictAddressFamilies|IPAddressDeny|TemporaryFileSystem", ""),
)
_CUMULATIVE_PREFIXES = ("Condition", "Assert", "Requi", "BindsTo", "PartOf", "Conflicts", "StartLimit", "Exec")
EXEC_SETTINGS = ("ExecStart", "ExecStartPre", "ExecStartPost", "ExecCondition")
_NAMESPACE_SETTINGS = (
    "ReadWritePaths ReadOnlyPaths InaccessiblePaths ReadWriteDirectories ReadOnlyDirectories InaccessibleDirectories"
    " BindPaths BindReadOnlyPaths ExecPaths NoExecPaths TemporaryFileSystem RootDirectory RootImage PrivateTmp"
    " PrivateDevices ProtectSystem ProtectHome ProtectProc"
)
# The steps in the order of their exit statuses, from 200 on, each with the settings that it applies.
SETTINGS_BY_STEP = {
    "CHDIR": "WorkingDirectory", "NICE": "Nice", "FDS": "OpenFile Sockets", "EXEC": " ".join(EXEC_SETTINGS), "MEMORY": "",
    "LIMITS": "LimitNOFILE LimitNPROC LimitMEMLOCK LimitRTPRIO LimitNICE LimitCORE LimitAS LimitSTACK",
    "OOM_ADJUST": "OOMScoreAdjust", "SIGNAL_MASK": "", "STDIN": "StandardInput", "STDOUT": "StandardOutput",
    "CHROOT": "RootDirectory RootImage", "IOPRIO": "IOSchedulingClass IOSchedulingPriority",
    "TIMERSLACK": "TimerSlackNSec", "SECUREBITS": "SecureBits",
    "SETSCHEDULER": "CPUSchedulingPolicy CPUSchedulingPriority", "CPUAFFINITY": "CPUAffinity",
    "GROUP": "Group SupplementaryGroups User", "USER": "User DynamicUser PrivateUsers",
    "CAPABILITIES": "AmbientCapabilities CapabilityBoundingSet", "CGROUP": "Slice Delegate", "SETSID": "", "CONFIRM": "",
    "STDERR": "StandardError", "223": "", "PAM": "PAMName", "NETWORK": "NetworkNamespacePath PrivateNetwork",
    "NAMESPACE": _NAMESPACE_SETTINGS, "NO_NEW_PRIVILEGES": "NoNewPrivileges",
    "SECCOMP": "SystemCallFilter SystemCallArchitectures MemoryDenyWriteExecute", "SELINUX_CONTEXT": "SELinuxContext",
    "PERSONALITY": "Personality", "APPARMOR": "AppArmorProfile", "ADDRESS_FAMILIES": "RestrictAddressFamilies",
    "RUNTIME_DIRECTORY": "RuntimeDirectory", "234": "", "CHOWN": "SocketUser SocketGroup",
    "SMACK_PROCESS_LABEL": "SmackProcessLabel", "KEYRING": "KeyringMode", "STATE_DIRECTORY": "StateDirectory",
    "CACHE_DIRECTORY": "CacheDirectory", "LOGS_DIRECTORY": "LogsDirectory",
    "CONFIGURATION_DIRECTORY": "ConfigurationDirectory", "NUMA_POLICY": "NUMAPolicy NUMAMask",
    "CREDENTIALS": "LoadCredential LoadCredentialEncrypted", "BPF": "RestrictFileSystems", "KSM": "MemoryKSM",
}  # fmt: skip
FIRST_STATUS = 200
_MAX_REPEATS = 20  # of a line, that are parsed


class JournalLine(NamedTuple):
    """A line of the system log that no program of the cluster wrote."""

    time_us: int
    program: str
    words: str
    source: Source

    @property
    def is_from_systemd(self) -> bool:
        """Whether systemd wrote it; while it prepares a process, it logs as "(name)"."""
        return self.program in ("systemd", "") or self.program.startswith("(")


@per_cluster
def journal_of(data: ClusterData, trouble: Trouble, node: str, period: TimeRange) -> tuple[JournalLine, ...]:
    """Return the lines of a period in order, each once."""
    unique_lines: dict[tuple[int, str, str], JournalLine] = {}
    is_new = few_repeats(_MAX_REPEATS)

    def is_wanted(line: str) -> bool:
        return bool(is_new(line)) and is_outside_cluster(line)

    for message in evidence_on(data, trouble).logged(period, is_wanted, node):
        if message.program in CLUSTER_DAEMONS or message.resource:
            continue
        for line, text in message.line_texts:
            entry = JournalLine(message.second_us, message.program or "", text, Source(line.file, line.line))
            if entry.is_from_systemd:
                entry = entry._replace(words=with_unit_name(data, node, entry.words))
            unique_lines.setdefault(entry[:3], entry)
    return tuple(sorted(unique_lines.values(), key=lambda entry: entry.time_us))


class JournalHit(NamedTuple):
    """A line of the journal that matches a pattern."""

    match: re.Match[str]
    line: JournalLine


class UnitInquiry(NamedTuple):
    """An inquiry about a resource that is a unit."""

    inquiry: Inquiry
    unit: Unit
    journal: tuple[JournalLine, ...] = ()  # of the trouble's period
    systemd_lines: tuple[JournalLine, ...] = ()  # systemd's lines about this unit

    @property
    def node(self) -> str:
        """The node on which the cause is looked for."""
        return self.inquiry.node

    @property
    def messages(self) -> tuple[Message, ...]:
        """The service's own error messages."""
        leads = leads_of(self.inquiry.data, self.inquiry.trouble)
        service_errors = (classify_message(line.words) for line in leads if line.origin is MessageOrigin.SERVICE)
        all_messages = dict.fromkeys((*self.inquiry.messages, *service_errors))
        return tuple(
            message for message in all_messages if not message.words.startswith(self.unit.name) and " " in message.words
        )

    def search_log(self, pattern: str) -> JournalHit | None:
        """Return the first of systemd's lines about the unit that matches, with the match."""
        return first_match(pattern, self.systemd_lines)

    def on_peer(self) -> tuple[str, Unit] | None:
        """Return the unit on the first other node that has it."""
        others = ((peer, unit_on(self.inquiry.data, peer, self.unit.name)) for peer in self.inquiry.peers)
        return next(((peer, unit) for peer, unit in others if unit.words("LoadState") == ["loaded"]), None)

    def differs_on_peer(self, name: str) -> bool:
        """Say whether a setting has other values on the other node."""
        peer = self.on_peer()
        return peer is not None and _effective_values(self.unit, name) != _effective_values(peer[1], name)

    def untried_setting(self, *names: str) -> UnitSetting | None:
        """Return the first of the named settings that the unit has never run with: it is new, or only this node has it."""
        settings = (self.unit.get(name) for name in names)
        return next((setting for setting in settings if setting and self._is_untried(setting)), None)

    def _is_untried(self, setting: UnitSetting) -> bool:
        if self.has_run_with(setting.path):
            return False
        written_us, ran_us = self.written_us(setting.path), self._last_stable_start_us(None)
        is_new = written_us > ran_us if ran_us and written_us else is_drop_in(setting.path)
        return is_new or self.differs_on_peer(setting.name)

    def has_run_with(self, path: str | None) -> bool:
        """Say whether the unit has run on this node since one of its files was last written."""
        written_us = self.written_us(path)
        return (
            written_us is not None
            and written_us > 0
            and is_later(self._last_stable_start_us(self.node), written_us + SECOND)
        )

    def written_us(self, path: str | None) -> int | None:
        """Return when a file was last written, if that is known."""
        status = status_of(self.inquiry.data, self.node, path) if path else None
        if status is None:
            return None
        return status.changed_us or status.modified_us

    def _last_stable_start_us(self, node: str | None) -> int | None:
        """Return when the last stable run before the trouble began, on `node` or, if that is None, on any node."""
        until_us = self.inquiry.failed_us
        if until_us is None:
            return None
        runs = run_intervals_of(self.inquiry.data, self.inquiry.resource)
        stable = (run for run in runs if min(run.end_us or until_us, until_us) - run.begin_us > SERVICE_STARTUP)
        return max((run.begin_us for run in stable if node in (None, run.node)), default=None)

    def origin(self, setting: UnitSetting | None, *compared: str) -> Iterator[Part]:
        """Yield parts that say which file has a setting, and how it and the `compared` settings differ on the peer."""
        if setting is None:
            return
        words = {"node": self.node, "setting": setting.text, "path": setting.path, "unit": self.unit.name}
        if is_set_by_command(setting):
            sentence = Phrase("On {node}, somebody set {setting} with systemctl set-property ({path}).", **words)
        elif setting.path:
            sentence = Phrase("On {node}, {path} sets {setting}.", **words)
        else:
            sentence = Phrase("On {node}, {unit} has {setting}.", **words)
        yield self.inquiry.fact(sentence, setting.source)
        yield from (self.difference(name) for name in (setting.name, *compared) if self.differs_on_peer(name))

    def difference(self, name: str) -> Part:
        """Return what the other node has for a setting that differs."""
        peer, unit = self.on_peer() or (self.node, self.unit)
        local_values, peer_settings = _effective_values(self.unit, name), unit.all(name)
        if other := next((setting for setting in reversed(peer_settings) if setting.value not in local_values), None):
            sentence = Phrase("{peer} has {setting}.", peer=peer, setting=other.text)
            return self.inquiry.difference(sentence, other.source)
        sentence = Phrase("{peer} does not have {setting}.", peer=peer, setting=self.unit.all(name)[-1].text)
        shown = unit.get_property(name) or unit.get_property("DropInPaths") or unit.get_property("Id")
        return self.inquiry.difference(sentence, shown.source if shown else None)

    def fault(
        self,
        confidence: Confidence,
        title: str,
        setting: UnitSetting | None,
        fix: Sequence[Step],
        parts: Sequence[Part] = (),
        kind: str = UNIT_SETTING_FAULT,
    ) -> Fault:
        """Return the fault for a setting. The faulty object is the file that contains it."""
        culprit = (setting.path or setting.name) if setting else self.unit.name
        all_parts = tuple(dict.fromkeys((*parts, *self.origin(setting))))
        return Fault(
            confidence,
            culprit,
            title,
            parts=all_parts,
            fix=self.inquiry.on_node(*fix),
            kind=kind if setting else UNIT_RUN_FAULT,
        )

    def override_steps(self, text: str) -> Steps:
        """Return the step that adds a setting to the section [Service]."""
        instruction = Phrase("Set {setting} for {unit} on {node}:", setting=text, unit=self.unit.name, node=self.node)
        return (
            Step.run(
                instruction, units.ADD_SETTING.fill(folder=f"/etc/systemd/system/{self.unit.name}.d", setting=text)
            ),
        )

    def undo_steps(self, setting: UnitSetting) -> Steps:
        """Return the steps that revert a setting, without editing a packaged file or one shared with other units."""
        words = {"setting": setting.text, "path": setting.path or self.unit.name, "node": self.node}
        if setting.path and f"/{self.unit.name}.d/" in setting.path and setting.path.startswith(("/etc/", "/run/")):
            is_one_of_many = sum(line.name == setting.name for line in self.unit.lines if line.path == setting.path) > 1
            if not is_one_of_many or setting.name == "ExecStart":
                instruction = Phrase("Remove {setting} from {path} on {node}:", **words)
                return (
                    Step.run(instruction, units.EDIT_FILE.fill(script=f"/^ *{setting.name} *=/d", path=setting.path)),
                )
        elif (value := self._replacement_value(setting)) is not None and not setting.name.startswith(
            _CUMULATIVE_PREFIXES
        ):
            return self.override_steps(f"{setting.name}={value}")
        return (
            Step.run(
                Phrase("Correct {setting} in {path} on {node}. Then have systemd read it:", **words), units.RELOAD
            ),
        )

    def _replacement_value(self, setting: UnitSetting) -> str | None:
        """Return the peer's value for a setting, or else a value that lifts the restriction."""
        peer = self.on_peer() if self.differs_on_peer(setting.name) else None
        neutral = next((value for names, value in _UNRESTRICTED_VALUES if re.fullmatch(names, setting.name)), None)
        other = (peer[1].get(setting.name) or peer[1].get_property(setting.name)) if peer and neutral != "" else None
        return other.value if other else neutral

    def or_undo(self, steps: Steps, condition: str, setting: UnitSetting) -> Steps:
        """Offer to revert a setting in place of `steps`.  `condition` is a sentence on when that is right."""
        undo = tuple(
            replace(step, sentence=Phrase.joined([condition, step.sentence])) for step in self.undo_steps(setting)
        )
        if not steps:
            return undo
        first, *others = steps
        return first.or_else(*undo), *others

    def read_log_steps(self, unit: str | None = None) -> Steps:
        """Return the step that shows the journal of a unit, unless the files have it."""
        if has_log(self.inquiry.data, self.node, self.inquiry.trouble.time_us, *SYSTEM_LOGS):
            return ()
        name = unit or self.unit.name
        instruction = Phrase("Read the journal of {unit} on {node}:", unit=name, node=self.node)
        return (Step.search(instruction, system.UNIT_LOG.fill(unit=name)),)


def first_match(pattern: str, lines: Sequence[JournalLine]) -> JournalHit | None:
    """Return the first line that matches."""
    return next((JournalHit(match, line) for line in lines if (match := re.search(pattern, line.words))), None)


def is_drop_in(path: str | None) -> bool:
    """Say whether a file is a systemd drop-in."""
    return path is not None and path.endswith(".conf")


def is_set_by_command(setting: UnitSetting) -> bool:
    """Say whether `systemctl set-property` wrote a setting."""
    return setting.path is not None and "/system.control/" in setting.path


def is_restrictive(setting: UnitSetting | None) -> bool:
    """Say whether a setting is there and restricts something."""
    return setting is not None and setting.value.lower() not in ("no", "false", "off", "0", "infinity")


def _effective_values(unit: Unit, name: str) -> set[str]:
    """Return the values that are in force; of most settings only the last one counts."""
    settings = unit.all(name)
    is_cumulative = name.startswith(_CUMULATIVE_PREFIXES) or name.endswith(
        ("Paths", "File", "Capabilities", "Groups", "Filter")
    )
    in_effect = settings if is_cumulative else settings[-1:]
    return {setting.value for setting in in_effect}
