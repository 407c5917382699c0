"""Hatchling's hook that adds the compiled templates to the wheel, from which all other packages are made."""

import runpy
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

TEMPLATE_FOLDERS = ("reports/templates", "ha_report/fleet/templates")


class CompiledTemplatesHook(BuildHookInterface):  # type: ignore[type-arg]  # its parameters vary between releases
    """Compiles into a temporary folder, so that the checkout stays clean."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Compile the templates, except for an editable installation, which caches them on first use."""
        self._scratch = TemporaryDirectory()
        if version == "editable":
            return
        compiler = runpy.run_path(str(Path(self.root, "reports/html/compiled_templates.py")))
        for folder in TEMPLATE_FOLDERS:
            destination = Path(self._scratch.name, folder)
            compiler["compile_templates"](Path(self.root, folder), destination)
            build_data["force_include"][str(destination / "compiled")] = f"{folder}/compiled"

    def finalize(self, _version: str, _build_data: dict[str, Any], _artifact_path: str) -> None:
        """Remove the temporary folder."""
        self._scratch.cleanup()
