"""Paths of files on the page, without the folders that all of them have in common."""

from collections.abc import Callable, Sequence
from functools import partial
from itertools import takewhile

from markupsafe import Markup

from reports.html.markup import breakable


def common_folder(paths: Sequence[str]) -> str:
    """Return the folder that contains all files, with "/" at its end; "" if there is none."""
    folders = [path.split("/")[:-1] for path in paths]
    containers = {"/".join(names[:end]) for names in folders for end in range(1, len(names) + 1)}
    # An archive is listed with the files in it.
    files = [names for path, names in zip(paths, folders, strict=True) if path not in containers]
    shared = takewhile(lambda names: len(set(names)) == 1, zip(*files, strict=False))
    folder = "".join(f"{names[0]}/" for names in shared)
    return "" if folder == "/" else folder


def path_printer(folder: str) -> Callable[[str], Markup]:
    """Return the function that prints a path without `folder`, with places where it may break."""
    return partial(_without, folder=folder)


def _without(path: str, folder: str) -> Markup:
    return breakable(path.removeprefix(folder))
