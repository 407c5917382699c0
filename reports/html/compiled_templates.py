"""Compiles templates to Python files for the wheel, since users often cannot write a cache into an installation.

Python source suits every interpreter, and installers turn it into bytecode like any module.  The build runs this file
by itself, so it imports nothing of ha-report.
"""

import hashlib
from collections.abc import Callable
from pathlib import Path
from typing import Any, NoReturn

import jinja2
from jinja2.nodes import Filter


def bare_environment(templates: Path, finalize: Callable[[Any], Any]) -> jinja2.Environment:
    """Return an environment with all settings that shape the compiled code."""
    return jinja2.Environment(
        loader=jinja2.FileSystemLoader(templates),
        autoescape=True,
        undefined=jinja2.StrictUndefined,
        finalize=finalize,
        trim_blocks=True,
        lstrip_blocks=True,
    )


def compiled_path(templates: Path, name: str, source: str) -> Path:
    """Return the place of a template's code.  It changes with the source, and with each feature release of Jinja."""
    release = jinja2.__version__.split(".")[:2]
    digest = hashlib.sha256(" ".join((*release, name, source)).encode()).hexdigest()
    return templates / "compiled" / f"{name.partition('.')[0]}_{digest[:16]}.py"


def compile_templates(templates: Path, destination: Path) -> None:
    """Write the code of all templates of a folder, for a copy of that folder at `destination`."""
    jinja = bare_environment(templates, finalize=lambda constant: constant)  # Jinja has escaped it already
    for template in sorted(templates.glob("*.j2")):
        source = template.read_text(encoding="utf-8")
        tree = jinja.parse(source, template.name)
        for used in tree.find_all(Filter):
            jinja.filters.setdefault(used.name, _filter_of_a_page)
        path = compiled_path(destination, template.name, source)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(jinja.compile(tree, template.name, raw=True), encoding="utf-8")


def _filter_of_a_page(*_arguments: object, **_options: object) -> NoReturn:
    """Stand in for a filter that a page adds.  Jinja tries filters on constants, and postpones those that fail."""
    raise NotImplementedError
