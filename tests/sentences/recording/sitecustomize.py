"""Starts the recorder in a Python that a test runs, if and when it imports `Phrase`; this folder is on its PYTHONPATH."""

import sys
from importlib.machinery import PathFinder, SourceFileLoader

# Not lazily: multiprocessing replaces sys.path in the workers that it spawns.
from template_recorder import start_recording


class RecordingLoader(SourceFileLoader):
    def exec_module(self, module):
        super().exec_module(module)
        start_recording(module.Phrase)


class Finder:
    @staticmethod
    def find_spec(name, path, _target=None):
        spec = PathFinder.find_spec(name, path) if name == "ha_report.common.translation" else None
        if spec and isinstance(spec.loader, SourceFileLoader):
            spec.loader = RecordingLoader(name, spec.origin)
        return spec


sys.meta_path.insert(0, Finder)
