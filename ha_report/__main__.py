"""The entry point of `ha-report` and `python -m ha_report`."""

import atexit
import gc
import os
import signal
import sys

# Lazy, so that Ctrl-C during the imports is handled.
lazy from ha_report.commands.main import main as commands
lazy from ha_report.commands.screen import replace_unknown_characters
lazy from ha_report.files.read_ahead import start_early

# With the default threshold of 700, the garbage collector rescans a million rows many times.  A small report never
# reaches this threshold.
GC_THRESHOLD = 300_000
# These commands leave next to no cyclic garbage, and end soon.  A collection takes 0.2 s.
_REPORT_COMMANDS = ("analyze", "collect", "lines", "list", "share", "show", "status")
_REPORT_GC_THRESHOLD = 2_000_000
# These use only a part of the modules that they import, and loading is most of their time on a small input.  The other
# commands wait for nodes meanwhile, or run for so long that an upgrade could replace the files.
_LAZY_COMMANDS = ("analyze", "audit", "diff", "lines", "list", "redact", "rules", "share", "show", "why")
# Other libraries may rely on what their imports do.
_LAZY_PACKAGES = frozenset({"ha_report", "collectors", "parsers", "reports", *sys.stdlib_module_names})

# Nothing here multiplies matrices; numpy's library for it would start a thread for each core, and they spin.
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")


def main() -> None:
    """Run the command that the user gave, and end the process."""
    statuses: list[int] = []
    atexit.register(_exit_without_cleanup, statuses)  # registered first, so it runs after all other exit handlers
    try:
        _run()
    except KeyboardInterrupt:  # raised outside click, which would print this itself
        print("\nAborted!", file=sys.stderr)  # noqa: T201
        sys.exit(1)
    except SystemExit as end:
        if isinstance(end.code, int):
            statuses.append(end.code)
        raise


def _exit_without_cleanup(statuses: list[int]) -> None:
    """Exit without the interpreter's cleanup, which takes 3 % of a small report; do nothing if there is no status."""
    for status in statuses:
        for stream in filter(None, (sys.stdout, sys.stderr)):
            stream.flush()
        os._exit(status)


def _run() -> None:
    command = sys.argv[1] if len(sys.argv) > 1 else None
    gc.set_threshold(_REPORT_GC_THRESHOLD if command in _REPORT_COMMANDS else GC_THRESHOLD)
    if command in _LAZY_COMMANDS:
        _import_on_first_use()
    _treat_signals_as_interrupts()
    _start_unpacking(sys.argv[1:])
    if sys.stdout is None:  # closed by the caller; the next file to be opened would become standard output
        sys.stdout = open(os.devnull, "w", encoding="utf-8")  # noqa: PTH123, SIM115 - open to the end
    replace_unknown_characters()
    try:
        commands(prog_name="ha-report")
    except SystemExit:
        sys.stdout.flush()
        raise
    except MemoryError:
        _print_error("out of memory. Give fewer files, or a shorter window (--from, --to).")
        sys.exit(1)
    except OSError as problem:  # such as a full disk
        if not isinstance(problem, BrokenPipeError):  # a reader such as head may close the pipe early
            what = problem.filename or "the output could not be written"
            _print_error(f"{what}: {problem.strerror}.")
        os._exit(1)  # without another attempt to write


def _import_on_first_use() -> None:
    """Make all further imports lazy, which saves a tenth of the time for a paste."""
    sys.set_lazy_imports_filter(lambda importer, *_: (importer or "").partition(".")[0] in _LAZY_PACKAGES)
    sys.set_lazy_imports("all")


def _start_unpacking(arguments: list[str]) -> None:
    """Let other cores decompress the first two archives of a report while this one loads the modules."""
    archives = [word for word in arguments if word.endswith((".tar.xz", ".txz"))]
    if archives and arguments[0] in ("analyze", "show", "audit", "why"):
        start_early(archives[:2])


def _print_error(sentence: str) -> None:
    print(f"Error: {sentence}", file=sys.stderr)  # noqa: T201


def _treat_signals_as_interrupts() -> None:
    """Raise KeyboardInterrupt on SIGTERM, SIGHUP and SIGQUIT, so that unpacked private logs are removed."""

    def interrupt(number: int, _frame: object) -> None:
        signal.signal(number, signal.SIG_IGN)  # a terminal that closes may send it twice
        raise KeyboardInterrupt

    for name in ("SIGTERM", "SIGHUP", "SIGQUIT"):
        number = getattr(signal, name, None)  # only POSIX has the last two
        if number and signal.getsignal(number) == signal.SIG_DFL:  # nohup ignores SIGHUP
            signal.signal(number, interrupt)


if __name__ == "__main__":
    main()
