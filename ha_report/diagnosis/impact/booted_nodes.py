"""Words and steps on a machine that went down and booted: how it ended, and why it has not rejoined."""

from collections.abc import Iterator

from ha_report.diagnosis.advice import boot_history, cluster_daemons, journal, start_cluster, system
from ha_report.diagnosis.investigation.hypothesis import Basis, Hypothesis
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.history.boot_ends import BootEnd, Ending, Request
from ha_report.incident.history.present import Outside, outside_cluster, rejoined_after_boot
from ha_report.incident.incident import Incident
from ha_report.incident.model import Source
from ha_report.incident.nodes.boots import Boot
from ha_report.incident.phrases import clock, listed
from ha_report.incident.system_facts import Panic
from ha_report.translation import Phrase

_OF_CLUSTER = {
    "quorum": Phrase("it had lost its quorum"),
    "corosync": Phrase("corosync did not respond"),
    "Pacemaker": Phrase("Pacemaker did not respond, or considered the node unclean"),
    "": Phrase("sbd got no response from the cluster or the storage"),
}


def cause_of_end(end: BootEnd) -> Hypothesis | None:
    """Return why a machine went down by itself, if the files show more than that its log ends."""
    if end.panic:
        return cause_of_panic(end.boot.node, end.panic)
    return _of_watchdog(end) if end.how is Ending.WATCHDOG else None


def cause_of_panic(node: str, panic: Panic) -> Hypothesis:
    """Return the explanation that a saved panic gives."""
    is_triggered = "sysrq" in panic.reason
    if is_triggered:
        cause = Phrase("Somebody, or a program, crashed it on purpose through /proc/sysrq-trigger or the SysRq key.")
        fix: tuple[str, ...] = (Phrase("Find out who was working on {node} at that time.", node=node),)
    else:
        cause = (
            Phrase("It happened in the kernel module {module}.", module=panic.module) if panic.module else Phrase("")
        )
        step = Phrase(
            "Send the crash dump of {node} to the vendor of the kernel or the module, and ask for a fix.", node=node
        )
        fix = (step,)
    clause = Phrase("its kernel panicked ({reason})", reason=panic.reason)
    return Hypothesis(Basis.RULE, "certain", clause, cause, sources=panic.sources, fix=fix, thing=panic.reason)


def _of_watchdog(end: BootEnd) -> Hypothesis:
    node, fix = end.boot.node, tuple(_after_watchdog(end))
    if "disk" in end.lacked:
        clause = Phrase("sbd had lost its disk, and the watchdog reset the machine")
        cause = Phrase("Without most of its disks, sbd keeps a node alive only while the cluster there is healthy.")
        if "quorum" in end.lacked:
            cause = Phrase.joined(
                [cause, Phrase("{node} had lost quorum, or its peer in a two-node cluster.", node=node)]
            )
    else:
        clause = Phrase("{why}, so the sbd watchdog reset the machine", why=_OF_CLUSTER[end.lacked[0]])
        cause = Phrase("Without a readable disk, sbd keeps a node alive only while the cluster there is healthy.")
    sources = tuple(Source(each.file, each.line) for each in end.sources)
    confidence = "certain" if end.is_stated else "likely"
    return Hypothesis(Basis.RULE, confidence, clause, cause, sources=sources, fix=fix, thing=f"sbd {end.lacked[0]}")


def _after_watchdog(end: BootEnd) -> Iterator[str]:
    node = end.boot.node
    if "disk" in end.lacked:
        yield Phrase("On {node}, look at the disk and the paths to it:", node=node)
        yield from (command.on(node) for command in (cluster_daemons.SBD_SETTINGS, system.DISKS, system.DISK_PATHS))
        yield Phrase("Repair the path to the storage. With three SBD disks, the loss of one resets no node.")
    elif "quorum" in end.lacked:
        yield Phrase("Find out why {node} lost the other nodes. The reset itself worked as intended.", node=node)
    else:
        yield Phrase("Find out why the cluster hung on {node}. The reset itself worked as intended.", node=node)


def silent_end(incident: Incident, end: BootEnd) -> Iterator[Part]:
    """Yield what is known of a machine whose log just ends."""
    if end.how is Ending.UNKNOWN:
        yield Part(Aspect.OPEN, Phrase("These files do not have its last lines before the boot."))
        return
    sentence = (
        Phrase("Its system log ends at {time}, with no record of a shutdown or a reset.", time=clock(end.boot.last_us))
        if end.boot.last_us
        else Phrase("Its system log ends with no record of a shutdown or a reset.")
    )
    yield Part(Aspect.CAUSE, sentence, quotes(incident, end.sources))
    yield Part(Aspect.OPEN, Phrase("These files have no crash dump. A freeze or a loss of power leaves none."))


def look_outside(incident: Incident, end: BootEnd) -> Iterator[str]:
    """Yield the steps for a machine that went down without a word, or whose last lines are not in the files."""
    node = end.boot.node
    if end.how is Ending.UNKNOWN:
        yield from find_out(incident, node, end.time_us)
        return
    yield Phrase(
        "The logs of {node} do not show the reason. Check the event log of its BMC or hypervisor, and its console."
        " Set up kdump to catch a panic next time.",
        node=node,
    )


def find_out(incident: Incident, node: str, time_us: int) -> Iterator[str]:
    """Yield how to read what a machine logged before it went down."""
    yield Phrase(
        "Find out what happened to {node} just before {time}: power, hardware, kernel, hypervisor or network:",
        node=node,
        time=clock(time_us),
    )
    yield from (boot_history(incident).on(node), journal(incident, time_us).on(node))


def title_of_shutdown(node: str, time_us: int | None, request: Request | None) -> Phrase:
    """Return that a node was shut down or rebooted on request, and by whom."""
    words = {"node": node, "time": clock(time_us)}
    title = Phrase("{node} was shut down cleanly at {time}", **words)
    if request and request.is_reboot:
        title = Phrase("{node} was rebooted cleanly at {time}", **words)
    elif request and request.reason and not request.of_machine:
        title = Phrase("The cluster was stopped on {name} at {time}", name=node, time=words["time"])
    return Phrase("{title}: {why}", title=title, why=request.reason) if request and request.reason else title


def who_asked(request: Request) -> Iterator[Part]:
    """Yield what is known of a shutdown of which no line says who asked for it."""
    if request.reason is None and (request.of_machine or request.job):
        yield Part(
            Aspect.OPEN, Phrase.joined([Phrase("These files do not show who asked for it."), request.login or ""])
        )


def what_followed(incident: Incident, boot: Boot) -> Part:
    """Return that a machine booted, and whether it is still outside the cluster."""
    outside = outside_cluster(incident, boot.node)
    if outside is None or outside.boot != boot:
        sentence = Phrase("It booted at {time}.", time=clock(boot.time_us))
    elif outside.disabled:
        words = {"time": clock(boot.time_us), "why": not_enabled(outside)}
        sentence = Phrase("It booted at {time}, and is up but outside the cluster: {why}.", **words)
    else:
        sentence = Phrase("It booted at {time}, but Pacemaker has not started there since.", time=clock(boot.time_us))
    return Part(Aspect.IMPACT, sentence, quotes(incident, [boot.source]))


def not_enabled(outside: Outside) -> Phrase:
    """Return the clause on the units that keep the cluster from starting at boot."""
    names = [unit.name.removesuffix(".service") for unit in outside.disabled]
    if masked := [name for name, unit in zip(names, outside.disabled, strict=True) if unit.state == "masked"]:
        return Phrase.counted("{units} is masked", "{units} are masked", len(masked), units=listed(masked))
    return Phrase.counted(
        "{units} is not enabled at boot", "{units} are not enabled at boot", len(names), units=listed(names)
    )


def rejoin(incident: Incident, node: str, left_us: int | None = None) -> Iterator[str]:
    """Yield how to bring a node that is up into the cluster, now and after each boot, if it is outside since it left."""
    outside = outside_cluster(incident, node)
    if outside is None or outside.is_refused or rejoined_after_boot(incident, node, left_us):
        return
    for unit in (unit for unit in outside.disabled if unit.state == "masked"):
        yield Phrase("If {unit} is no longer meant to be masked, unmask it:", unit=unit.name)
        yield system.UNMASK.given(unit=unit.name).on(node)
    if not outside.is_known:
        yield Phrase("On {name}, check whether Pacemaker is running, and what it logs:", name=node)
        yield from (command.on(node) for command in (cluster_daemons.CLUSTER_SERVICES, cluster_daemons.CLUSTER_LOG))
    yield Phrase("Start the cluster on {nodes}:", nodes=node)
    yield start_cluster(incident).on(node)
    if any(unit.state == "disabled" for unit in outside.disabled):
        yield Phrase("If {node} should rejoin by itself after a boot, enable the cluster there:", node=node)
        yield cluster_daemons.START_AT_BOOT.on(node)
