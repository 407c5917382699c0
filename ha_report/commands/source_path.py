"""The type of the arguments that name input: a path, or an installed sample such as `sample:morning`."""

import os
from typing import Any
lazy import glob

import click
lazy from click.shell_completion import CompletionItem

from ha_report import demo

_AS_TYPED = "sources as typed"  # a key in the context's `meta`


class SourcePath(click.Path):
    """Gives a command the path of a sample in place of its name."""

    def convert(self, value: str | os.PathLike[str], param: click.Parameter | None, ctx: click.Context | None) -> Any:
        """Return the path to read, and remember how the user wrote it."""
        typed = os.fspath(value)
        path = demo.resolve(typed)
        if ctx:
            ctx.meta.setdefault(_AS_TYPED, {})[path] = typed
        return super().convert(path, param, ctx)

    def shell_complete(self, ctx: click.Context, param: click.Parameter, incomplete: str) -> list[CompletionItem]:
        """Offer the samples that begin with `incomplete`, or else let the shell offer paths."""
        return sample_completions(incomplete) or super().shell_complete(ctx, param, incomplete)


def sample_completions(incomplete: str) -> list[CompletionItem]:
    """Return the samples that begin with `incomplete`, unless a path does: a shell offers either words or paths.

    bash splits words at a colon, and replaces only the part after it.
    """
    if not incomplete or glob.glob(f"{glob.escape(incomplete)}*"):  # noqa: PTH207 - pathlib takes no absolute pattern
        return []
    words = (
        os.environ.get("COMP_WORDS", "").split()[: int(os.environ.get("COMP_CWORD", "0") or 0) + 1]
        if _is_bash()
        else []
    )
    is_after_prefix = words[-2:] == ["sample", ":"] or words[-3:-1] == ["sample", ":"]
    prefix, typed = ("", incomplete.removeprefix(":")) if is_after_prefix else (demo.PREFIX, incomplete)
    return [
        CompletionItem(prefix + name, help=summary)
        for name, summary in demo.SAMPLES.items()
        if (prefix + name).startswith(typed)
    ]


def _is_bash() -> bool:
    return os.environ.get("_HA_REPORT_COMPLETE") == "bash_complete"


def as_typed(path: str) -> str:
    """Return a source of the running command as the user wrote it."""
    typed: dict[str, str] = click.get_current_context().meta.get(_AS_TYPED, {})
    return typed.get(path, path)
