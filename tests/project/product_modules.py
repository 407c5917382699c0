"""The product's source files and their module names."""

from tests.support.paths import ROOT

SOURCES = sorted(
    path for package in ("ha_report", "collectors", "parsers", "reports") for path in (ROOT / package).rglob("*.py")
)


def module_of(path):
    return ".".join(path.relative_to(ROOT).with_suffix("").parts).removesuffix(".__init__")
