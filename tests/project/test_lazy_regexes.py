"""An expression that is compiled at its first use would otherwise show a typing error only to a user."""

import subprocess
import sys

import pytest

from tests.project.product_modules import SOURCES, module_of

pytestmark = pytest.mark.bulk

COMPILE_ALL = """
import gc, importlib, sys
from ha_report.common.safe_regex import lazy_compile
for module in sys.argv[1:]:
    importlib.import_module(module)
kind = type(lazy_compile(""))
print(len([each.search for each in gc.get_objects() if type(each) is kind]))
"""


def test_every_expression_compiles():
    modules = [module_of(path) for path in SOURCES if b"lazy_compile" in path.read_bytes()]
    done = subprocess.run([sys.executable, "-c", COMPILE_ALL, *modules], check=False, capture_output=True, text=True)
    assert done.stderr == ""
    assert int(done.stdout) > 500
