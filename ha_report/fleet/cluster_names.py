"""Short names of clusters for tables: one without a name is labelled with the names of its nodes, which can be long."""

from collections import Counter
from collections.abc import Iterable, Iterator

LONGEST_NODES = 24  # characters of a list of nodes that needs no shortening
LONGEST_NAME = 48  # the same of a name that somebody chose


def short_names(labels: Iterable[str]) -> dict[str, str]:
    """Return for each label the shortest form that no other cluster has, too."""
    forms = {label: list(dict.fromkeys(_forms(label))) for label in labels}
    counts = Counter(form for candidates in forms.values() for form in candidates)
    return {
        label: next((form for form in candidates if counts[form] == 1), label) for label, candidates in forms.items()
    }


def _forms(label: str) -> Iterator[str]:
    """Yield a label's forms, the shortest first: "db01 +3", "db01+db02+2 more", then all of it."""
    if "+" in label and len(label) > LONGEST_NODES:
        first, *others = label.split("+")
        more = int(others[-1].split()[0]) - 1 if others[-1].endswith(" more") else 0
        yield f"{_host(first)} +{len(others) + more}"
        yield "+".join(map(_host, (first, *others)))
    elif len(label) > LONGEST_NAME:
        yield f"{label[: LONGEST_NAME - 1]}…"
    yield label


def _host(name: str) -> str:
    """Return a host name without its domain; an address stays whole."""
    host = name.partition(".")[0]
    return name if host.isdigit() else host
