"""The command `audit`: says whether the next failover will work."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import tzinfo
from pathlib import Path

import click

from collectors.archives.limits import UnpackLimits
from ha_report.audit.accepted_deviations import read_deviations
from ha_report.audit.audit import audit_of, names_of_checks
from ha_report.audit.fence_trial_plan import power_queries
from ha_report.cluster.cluster_data import ClusterData
from ha_report.commands import options, screen
from ha_report.commands.help_groups import GroupedCommand
from ha_report.commands.incomplete_input import exit_with_problems, print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.login_options import Login, with_login
from ha_report.common.phrases import shortened
from ha_report.common.translation import Phrase
from ha_report.errors import CHECK_FAILED, DestinationExists, NotANode
from ha_report.files.destination import refuse_links, refuse_sources, temporary_folder, write_page
from ha_report.files.reservation import reserved
from ha_report.masking.mask import Mask
from ha_report.reading.read_sources import read_cluster_data
from ha_report.results.audit import Audit, FenceTrial, FenceTrialResult
from ha_report.results.check_result import CheckLevel
from reports.audit import json_and_monitoring, sentences, terminal
from reports.text.language import language_of
lazy from collectors import fence_trial
lazy from collectors.collect import this_node
lazy from ha_report.commands.collect import collect_quickly
lazy from reports.audit.page import render

# An audit looks at many more paths than a report, and nobody waits for it during an outage.
_COLLECT_ARGUMENTS = (
    "--service-config",
    "readable",
    "--no-vendor-traces",
    "--no-ask-databases",
    "--item-timeout",
    "100",
)
_NOT_REHEARSED = "no failover was rehearsed, as the files have no CIB with a service that runs"


@click.command(cls=GroupedCommand, context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("sources", type=options.SOURCE_PATH, nargs=-1, metavar="[SOURCE]...")
@options.form
@click.option("-o", "--output", "dest", type=click.Path(path_type=Path), metavar="DEST",
              help="Also write an HTML page: audit.html in this directory, or this file if it ends in .html.")  # fmt: skip
@click.option("-Z", "--force", is_flag=True, help="Replace an existing page.")
@click.option("-a", "--all", "everything", is_flag=True,
              help="Print all evidence, steps, simulated failures and checks.")  # fmt: skip
@click.option("--accept", type=click.Path(path_type=Path), metavar="FILE", envvar="HA_REPORT_ACCEPT", show_envvar=True,
              help="Treat the findings that this TOML file lists as accepted.")  # fmt: skip
@click.option("--check", is_flag=True, help="Exit with status 4 if a service is down or a failover will fail.")
@click.option("--try-fencing", is_flag=True,
              help="Without SOURCE: ask each fence device for the power state of its nodes. No node is fenced.")  # fmt: skip
@options.try_addresses
@options.timezone(options.FROM_FILES)
@options.encoding
@options.cluster
@options.language
@options.unpack_limit
@options.masking
@options.pager
@with_login
@with_knowledge
def audit(
    sources: tuple[str, ...],
    form: str,
    dest: Path | None,
    force: bool,
    everything: bool,
    accept: Path | None,
    check: bool,
    try_fencing: bool,
    try_addresses: bool,
    login: Login,
    zone: tzinfo | None,
    encoding: str | None,
    cluster: str | None,
    language: str,
    limits: UnpackLimits | None,
    secrets: tuple[str, ...],
    redact: bool,
    pager: bool,
) -> None:
    """Check whether the next failover will work.

    Simulates the loss of each node and the failure of each resource, and checks the set-up. Nothing in the
    cluster is changed. A SOURCE is a bundle, a sosreport or a CIB. Without SOURCE, run audit on a cluster node.
    It then collects what it needs from all nodes, and leaves no files behind.

    \b
    ha-report audit
    ha-report audit --try-fencing
    ha-report audit cluster.tar.xz -o audit.html
    cibadmin --query | ha-report audit -
    ha-report audit --check --accept /etc/ha-report/accepted.toml
    """  # noqa: D301 - click needs a literal backspace
    if sources:
        login.refuse_with_files()
    options.refuse_check_with_nagios(form, check=check)
    if sources and (try_fencing or try_addresses):
        option = "--try-fencing" if try_fencing else "--try-addresses"
        raise click.UsageError(f"{option} needs the running cluster: run it on a node, and give no SOURCE.")
    page = _writable_page_path(dest, [*sources, *filter(None, [accept])], force=force) if dest else None
    deviations = read_deviations(accept, names_of_checks()) if accept else []
    with (
        login.with_password() as ready,
        _sources_or_fresh_bundle(sources, ready, try_addresses=try_addresses) as (paths, missing),
        read_cluster_data(
            paths, zone, lambda _line: None, limits=limits, cluster=cluster, skips_idle_inputs=True, encoding=encoding
        ) as (data, unread),
    ):  # fmt: skip
        trials = _query_fence_devices(data, ready) if try_fencing else []
        mask = Mask(data, secrets=redact, patterns=secrets)
        result = mask(audit_of(data, deviations, trials))
    print_problems([*mask(data.encoding_doubts), *mask.warnings])
    if page:
        _write_audit_page(page, result, language)
    if form == "json":
        click.echo(json_and_monitoring.as_json(result), nl=False)
    elif form == "prometheus":
        click.echo(json_and_monitoring.prometheus(result, unread))
    elif form == "nagios":
        click.echo(json_and_monitoring.nagios(result, mask(unread)))
        exit_with_problems([*missing, *unread], json_and_monitoring.status_of(result, unread).value)
    else:
        screen.print_paged("\n".join(terminal.lines(result, options.terminal(language), everything=everything)), pager=pager)  # fmt: skip
    problems = [*missing, *unread]
    if check and not result.scenarios:
        problems.append(_NOT_REHEARSED)
    if check and result.is_incomplete:
        problems.append(sentences.not_checked_sentence(result))
    if check and sentences.worst_level(result) is CheckLevel.WILL_FAIL:
        exit_with_problems(problems, CHECK_FAILED)
    exit_with_problems(problems)


@contextmanager
def _sources_or_fresh_bundle(
    sources: Sequence[str], login: Login, *, try_addresses: bool
) -> Iterator[tuple[Sequence[str], list[str]]]:
    """Yield `sources`, or else a temporary bundle of this cluster, together with what could not be collected."""
    if sources:
        yield sources, []
        return
    arguments = [*_COLLECT_ARGUMENTS, "--try-addresses"] if try_addresses else [*_COLLECT_ARGUMENTS]
    with temporary_folder() as folder:
        try:
            manifest = collect_quickly(folder / "cluster", login, arguments)
        except NotANode as error:
            raise NotANode(
                f"{login.from_node or 'This machine'} is not a node of a cluster.\n"
                "Run the audit on a node, or give a SOURCE: a bundle of `ha-report collect`, a sosreport or a CIB."
            ) from error
        yield [str(folder / "cluster")], manifest.missing_without_limit_hints()


def _query_fence_devices(data: ClusterData, login: Login) -> list[FenceTrial]:
    """Query the fence devices one at a time, since many allow only one login."""
    access, trials = login.access, []
    answers = {
        fence_trial.ON: FenceTrialResult.ON,
        fence_trial.OFF: FenceTrialResult.OFF,
        None: FenceTrialResult.NOT_ASKED,
    }
    for device, agent, target, node, plug, parameters, timeout_s in power_queries(data):
        remote_node = None if node == this_node() and not login.from_node else node
        status, output = fence_trial.ask(
            access, remote_node, device, agent, target, plug=plug, parameters=parameters, timeout_s=timeout_s
        )
        answer = answers.get(status, FenceTrialResult.FAILED)
        detail = output if isinstance(output, Phrase) else shortened(output)
        failure_detail = "" if answer in (FenceTrialResult.ON, FenceTrialResult.OFF) else detail
        trials.append(FenceTrial(device, target, node, answer, failure_detail))
    return trials


def _writable_page_path(dest: Path, sources: Sequence[str | Path], *, force: bool) -> Path:
    is_page = dest.suffix.lower() in (".html", ".htm") and not dest.is_dir()
    page = dest if is_page else dest / "audit.html"
    refuse_links(dest, page)
    if not is_page and dest.exists() and not dest.is_dir():
        refuse_sources([dest], sources)
        raise DestinationExists(
            f"{dest} exists and is not a directory.\nGive -o a directory, or a name that ends in .html."
        )
    click.get_current_context().with_resource(reserved(page))
    refuse_sources([page], sources)
    if page.exists() and not force:
        raise DestinationExists(f"{page} already exists.\nChoose another name with -o, or replace it with -Z/--force.")
    return page


def _write_audit_page(page: Path, result: Audit, language: str) -> None:
    write_page(page, render(result, language))
    click.echo(f"Wrote {page}: {language_of(language).text(sentences.headline(result))}", err=True)
