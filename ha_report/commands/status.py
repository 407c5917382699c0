"""The command `status`: asks the cluster for its CIB, collects logs if something is wrong, and prints what `show` would."""

import shlex
from contextlib import ExitStack, suppress
from pathlib import Path

import click

from ha_report import __version__
from ha_report.answer.subject import Question
from ha_report.commands import options
from ha_report.commands.help_groups import GroupedCommand
from ha_report.commands.incomplete_input import print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.live_cluster import BUNDLE_FOLDER, collected_logs, logs_scope, problems_without_logs
from ha_report.commands.login_options import Login, with_login
from ha_report.commands.show import Printout, ViewOptions, answer_on, print_and_exit
from ha_report.commands.status_close_look import close_look
from ha_report.commands.status_concerns import unconcerned_resources
from ha_report.commands.status_first_line import (
    deadline_parts,
    has_changed,
    maintenance_note,
    state_line,
    state_parts,
)
from ha_report.commands.status_look import Look, has_suspect_address, looked_at
from ha_report.commands.status_old_failures import old_failure_lines, old_failures
from ha_report.commands.status_queries import LiveState, live_state, state_of_quorate_peer
from ha_report.commands.status_samples import has_running_address, has_suspect_answer, only_files
from ha_report.commands.status_scope import Scope, may_overwrite_copy, needs_look_at_nodes, shows_failure
from ha_report.commands.status_second_sample import confirmed_bundle, is_changing
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.engine import findings_of
from ha_report.errors import CHECK_FAILED, UserError
from ha_report.files.bundle_format import ADDRESS_TRIES_FILE, DATABASES_FILE
from ha_report.files.destination import temporary_folder
from ha_report.files.reservation import reserved
from ha_report.incidents.choice import chosen_incident
from ha_report.incidents.service_state import undated_service_state
from ha_report.masking.mask import Mask
from ha_report.views.build_summary import build_summary
from reports.terminal.brief_view import state_and_headline
from reports.terminal.state_lines import state_lines
from reports.text.local_times import in_zone
lazy from ha_report.commands import status_saving


@click.command(cls=GroupedCommand, context_settings={"help_option_names": ["-h", "--help"]})
@click.option("-f", "--from", "--since", "begin", metavar="TIME", callback=options.note_months,
              help='Read the logs of all nodes since TIME, even if nothing is wrong now: 2pm, 30min, yesterday, "1 hour ago".')  # fmt: skip
@click.option("--save", "archive", metavar="FILE", type=click.Path(path_type=Path, readable=False),
              help="Keep what was read as a bundle with masked secrets, in a new file such as outage.tar.gz.")  # fmt: skip
@click.option("--ask-databases/--no-ask-databases", default=True,
              help="Ask PostgreSQL, Redis and Galera for their status with a read-only query (the default). Applies only to the text format.")  # fmt: skip
@click.option("--check-addresses/--no-check-addresses", default=True,
              help="Check on the nodes that each IP address leads to its server (the default). Applies only to the text format. No packet is sent to a service.")  # fmt: skip
@options.try_addresses
@options.length
@options.incident
@options.report_form
@options.scripts
@options.check
@options.secrets
@options.language
@options.pager
@with_login
@with_knowledge
def status(
    begin: str | None,
    archive: Path | None,
    ask_databases: bool,
    check_addresses: bool,
    try_addresses: bool,
    brief: bool,
    everything: bool,
    choice: str | None,
    form: str,
    scripts: Path | None,
    check: bool,
    secrets: tuple[str, ...],
    login: Login,
    language: str,
    pager: bool,
) -> None:
    """Say what is wrong with this cluster now, why, and what to do.

    Run it on a node. It reads the CIB, and checks the IP addresses and databases on the nodes. If that shows a
    problem, it reads the logs of that time. It changes nothing, and leaves no files unless you add --save or --scripts.

    \b
    ha-report status
    ha-report status --from 2pm
    ha-report status --try-addresses
    ha-report status --save outage.tar.gz
    ha-report status --from-node node01 -u root
    """  # noqa: D301 - click needs a literal backspace
    view = ViewOptions(
        form,
        language,
        brief=brief,
        everything=everything,
        check=check,
        pager=pager,
        is_live=True,
        scripts=scripts,
        secrets=secrets,
    )
    view.validate(has_choice=choice is not None)
    if try_addresses and not check_addresses:
        raise click.UsageError("Give --try-addresses or --no-check-addresses, not both.")
    options.window_of(begin, None, None)
    if archive:
        status_saving.check_destination(archive)  # first, as no directory is made; the file is never replaced
        click.get_current_context().with_resource(reserved(archive))
    asked = Scope(begin, ask_databases=ask_databases and form == "text", secrets=secrets)
    look = Look(try_addresses or (check_addresses and form == "text"), try_addresses, asked.ask_databases)
    with ExitStack() as stack:
        login = stack.enter_context(login.with_password())
        login = stack.enter_context(login.shared_with([login.from_node] if login.from_node else []))
        folder = stack.enter_context(temporary_folder())
        if live := stack.enter_context(live_state(folder, login)):
            if begin is None and choice is None:
                view = view._replace(asked_us=live.time_us)
            if view.asked_us and not archive and _may_read_less(live, view):
                old = old_failures(live.data, live.time_us)
                view, asked = view._replace(old_failures=old), asked._replace(close_look=close_look(live.data, old))
            look = _fitting_look(look, live, view)
            live = stack.enter_context(looked_at(folder, live, look))
            asked = asked._replace(
                ask_databases=asked.ask_databases and not look.databases,
                earlier_files=only_files(live.files, DATABASES_FILE, ADDRESS_TRIES_FILE),
            )
            answer, problems = _examine(folder, live, asked, view, choice)
        else:
            print_problems(["the addresses were not tried: Pacemaker does not answer"] if try_addresses else [])
            answer, problems = _from_logs(folder, login, asked, None, view, choice)
        if archive:
            failures = status_saving.save(folder, live, archive, secrets)
            problems = [*problems, *failures]
            if not failures:
                answer = _with_note(answer, Phrase("Saved as {file}.", file=str(archive)), view)
    print_and_exit(answer, view, problems)


def _may_read_less(live: LiveState, view: ViewOptions) -> bool:
    """Say whether the question is only what is wrong now, and the CIB can be trusted to show that."""
    return view.form == "text" and not (view.everything or live.is_own_view)


def _fitting_look(wanted: Look, live: LiveState, view: ViewOptions) -> Look:
    """Return what to look at before the first line.  If the CIB has worse news, that need not wait for the nodes."""
    addresses = wanted.tries or (wanted.addresses and has_running_address(live.data) and _is_quiet(live))
    databases = wanted.databases and view.asked_us is not None and (addresses or not _needs_logs(live, view))
    return wanted._replace(addresses=addresses, databases=databases)


def _is_quiet(live: LiveState) -> bool:
    return not (live.is_own_view or is_changing(live.data) or undated_service_state(live.data).outages)


def _examine(
    folder: Path, live: LiveState, asked: Scope, view: ViewOptions, choice: str | None
) -> tuple[Printout, list[str]]:
    """Return the answer and what it lacks.  The text format gets the state at once, as the logs can take a minute."""
    if view.asked_us and (healthy := _healthy_answer(live, view)):
        if view.old_failures:
            return _with_old_failures(healthy, live, view, with_steps=True), live.problems
        note = Phrase("The logs were not read. To check them, add a time such as --from 2pm.")
        return _with_note(healthy, note, view), live.problems
    _print_state(live, view)
    login = live.login
    with ExitStack() as open_files:
        if live.is_own_view and (quorate := open_files.enter_context(state_of_quorate_peer(folder, live))):
            live = quorate
            _print_state(live, view)
        if not maintenance_note(live):
            view = view._replace(told=(*state_parts(live), *deadline_parts(live)))
        answer, problems = _explanation(folder, login, live, asked, view, choice)
        if view.asked_us and _is_extra_look(live):
            print_problems(f"not looked at in full: {each}" for each in problems if each not in live.problems)
            problems = live.problems
        if view.old_failures:
            answer = _with_old_failures(answer, live, view, with_steps=False)
        if view.form == "text":
            answer = _with_later_state(folder, live.without_look, answer._replace(text=f"\n{answer.text}"), view)
        return answer, problems


def _with_old_failures(answer: Printout, live: LiveState, view: ViewOptions, *, with_steps: bool) -> Printout:
    """Add the old failures.  To --check, they are errors like any other."""
    command = shlex.join(["ha-report", "status", *live.login.arguments()]) if with_steps else None
    lines = old_failure_lines(live.data, view.old_failures, view.terminal, command)
    text = "\n".join([answer.text, "", *lines])
    return answer._replace(text=text, exit_status=CHECK_FAILED if view.check else answer.exit_status)


def _print_state(live: LiveState, view: ViewOptions) -> None:
    if view.form == "text":
        deadlines = in_zone(Mask(live.data, patterns=view.secrets)(deadline_parts(live)), live.data.zone)
        for line in (maintenance_note(live) or state_line(live), *(deadline.full_text for deadline in deadlines)):
            click.echo("\n".join(options.terminal(view.language).wrapped(line, "", "  ")))


def _explanation(
    folder: Path, login: Login, live: LiveState, asked: Scope, view: ViewOptions, choice: str | None
) -> tuple[Printout, list[str]]:
    """Return the answer from the logs.  If none can be had, it rests on the CIB."""
    scope = logs_scope(folder, login, live, None if asked.begin is None else asked, view.old_failures)
    scope = scope._replace(ask_databases=asked.ask_databases, earlier_files=asked.earlier_files, secrets=asked.secrets)
    if view.asked_us and not view.everything and not live.is_own_view:
        scope = scope._replace(unconcerned=unconcerned_resources(live.data, view.old_failures))
    if not (has_suspect_answer(live.data) or has_suspect_address(live.data)):
        scope = scope._replace(close_look=asked.close_look)
    try:
        return _from_logs(folder, login, scope, live, view, choice)
    except UserError as error:
        if choice is not None:
            raise
        return answer_on(live.data, view), problems_without_logs(live, error)


def _with_later_state(folder: Path, first: LiveState, answer: Printout, view: ViewOptions) -> Printout:
    """Ask the cluster again, and add its state if that has changed."""
    with suppress(UserError), live_state(folder, first.login) as later:
        if later and has_changed(first, later):
            note = Phrase("The state has changed while the logs were read. {state}", state=state_line(later))
            return _with_note(answer._replace(text=f"{answer.text}\n"), note, view)
    return answer


def _needs_logs(live: LiveState, view: ViewOptions) -> bool:
    is_unsure = needs_look_at_nodes(live.data, if_pending=view.form not in ("nagios", "prometheus"))
    has_news = any(failure not in view.old_failures for failure in live.data.failed_operations)
    return has_news or live.is_own_view or is_unsure


def _is_extra_look(live: LiveState) -> bool:
    """Say whether the nodes are asked only for what Pacemaker cannot see.  Lack of access then changes no exit status."""
    if live.is_own_view or shows_failure(live.without_look.data):
        return False
    return needs_look_at_nodes(live.data) or has_suspect_answer(live.data) or has_suspect_address(live.data)


def _healthy_answer(live: LiveState, view: ViewOptions) -> Printout | None:
    """Return the answer if the CIB shows nothing wrong: by default, only the state and the headline."""
    data = live.data
    if _needs_logs(live, view) or has_suspect_answer(data):
        return None
    findings = findings_of(data)
    if view.form not in ("nagios", "prometheus") and may_overwrite_copy(data, findings):
        return None
    question = Question(old_failures=view.old_failures)
    summary = build_summary(data, findings, version=__version__, question=question, is_short=True)
    if not summary.headline.is_healthy:
        return None
    if view.form != "text" or view.everything or summary.headline.reminder or summary.answer.other_troubles:
        return answer_on(data, view)
    mask = Mask(data, patterns=view.secrets)
    summary = mask(summary)
    print_problems(mask.warnings)
    terminal = options.terminal(view.language)
    if view.old_failures:
        return Printout("\n".join(state_lines(summary.in_local_time, terminal)), None)
    return Printout("\n".join(state_and_headline(summary, terminal, may_cut=view.brief)), None)


def _from_logs(
    folder: Path, login: Login, scope: Scope, live: LiveState | None, view: ViewOptions, choice: str | None
) -> tuple[Printout, list[str]]:
    with (
        collected_logs(folder, login, scope, live.cib if live else None) as (collected, problems, manifest),
        confirmed_bundle(folder / BUNDLE_FOLDER, collected, login, live) as data,
    ):
        answer = answer_on(data, view, None if choice is None else chosen_incident(data, choice))
    if scope.end or (manifest.not_examined and manifest.not_examined.periods):
        answer = _with_note(answer, Phrase("Only the logs around the failure were read; --from reads up to now."), view)
    if stopped := manifest.stopped_nodes():
        answer = _with_note(answer, Phrase("Pacemaker is not running on {nodes}.", nodes=listed(stopped)), view)
    return answer, problems


def _with_note(answer: Printout, note: str, view: ViewOptions) -> Printout:
    """Add a line to the outputs that people read."""
    if view.form not in ("text", "markdown"):
        return answer
    return answer._replace(text="\n".join([answer.text, *options.terminal(view.language).wrapped(note)]))
