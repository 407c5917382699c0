"""The parts of the suite."""

CI_PARTS = ("quick", "long", "cases", "cluster", "browser")
PARTS = (*CI_PARTS, "sweeps", "installers", "translations", "weekly")


def part_with(markers):
    """Return the part of a test that has these markers."""
    for part in ("translations", "installers", "weekly", "sweeps", "cluster", "browser"):
        if part in markers:
            return part
    if "commands" in markers:
        return "cluster"
    if markers.isdisjoint({"long", "bulk"}):
        return "quick"
    return "long" if markers.isdisjoint({"cases", "corpus", "field", "lab"}) else "cases"
