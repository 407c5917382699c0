"""The bundles that an assistant can choose from; each is read on first use."""

from collections.abc import Callable, Sequence
from contextlib import ExitStack
from pathlib import Path

from ha_report.assistant.answers import BadArgument, paged_answer, unknown_name_error
from ha_report.assistant.open_bundle import BundleOptions, OpenBundle, open_bundle
from ha_report.errors import UserError
from ha_report.fleet.bundle_sources import bundles_at
from ha_report.masking.input_paths import short_names, shortener
from ha_report.reading.read_sources import source_base_name
from reports.text.control_characters import encodable


def choices_in(sources: Sequence[str], *, anonymous: bool) -> dict[str, list[str]]:
    """Return the sources of each bundle by its name.

    A folder of several bundles offers each bundle, and also all of them together, since they may come from the nodes
    of one cluster.  All other sources are read together, as for `show`.
    """
    bundles_by_source = {source: list(bundles_at(Path(source))) for source in sources}
    folders = [source for source in bundles_by_source if len(bundles_by_source[source]) > 1]
    others = [source for source in bundles_by_source if source not in folders]
    named = [(source_base_name(others[0]), others)] if others else []
    named += [(str(path.relative_to(folder)), [str(path)]) for folder in folders for path in bundles_by_source[folder]]
    named += [(f"{source_base_name(folder)}/*", [folder]) for folder in folders]
    choices: dict[str, list[str]] = {}
    for number, (name, paths) in enumerate(named, 1):
        if not anonymous:
            shown = encodable(name)
        elif name.endswith("/*"):
            shown = f"bundle{number}/*"
        else:
            shown = f"bundle{number}"
        unique_name = f"{number}-{shown}" if shown in choices else shown
        choices[unique_name] = paths
    return choices


class BundleCatalogue:
    """Opens bundles, and keeps them open until `stack` is closed."""

    def __init__(
        self,
        choices: dict[str, list[str]],
        options: BundleOptions,
        stack: ExitStack,
        on_read: Callable[[str | None], None],
    ) -> None:
        """`on_read` is called after each bundle was read, with the problem if that failed."""
        self._choices, self._options, self._stack, self._on_read = choices, options, stack, on_read
        self._open_bundles: dict[str, OpenBundle] = {}

    @property
    def has_choice(self) -> bool:
        """Whether there is more than one bundle."""
        return len(self._choices) > 1

    def listing(self, skip: int) -> str:
        """Return the answer that names the bundles."""
        remark = (
            "A name that ends in /* reads all bundles of a directory as one incident: use it if each is of one node."
        )
        return paged_answer(
            "Give one of these names as `bundle` to the other tools.", [*self._choices], skip, "bundles", remark
        )

    def __getitem__(self, argument: str) -> OpenBundle:
        name = self._resolve_name(argument)
        if name not in self._open_bundles:
            self._open_bundles[name] = self._read(self._choices[name])
            self._on_read(None)
        return self._open_bundles[name]

    def _resolve_name(self, argument: str) -> str:
        if not argument and self.has_choice:
            raise BadArgument("There are several bundles: give one as `bundle`. The tool `bundles` lists them.")
        matches = [name for name in self._choices if argument in ("", name)]
        matches = matches or [name for name in self._choices if name.startswith(f"{argument}.")]
        if len(matches) != 1:
            raise unknown_name_error("bundle", argument, self._choices)
        return matches[0]

    def _read(self, sources: list[str]) -> OpenBundle:
        try:
            return self._stack.enter_context(open_bundle(sources, self._options))
        except (UserError, OSError) as error:
            problem = error.message if isinstance(error, UserError) else str(error.strerror)
            self._on_read(problem)
            if self._options.pseudonyms:  # none were learnt, and the message has real names
                problem = "The reason is in the server's log, for the user to read."
            raise UserError(f"The bundle cannot be read. {shortener(short_names(sources))(problem)}") from error
