"""Compares the fields and types of two JSON documents."""

from collections import defaultdict

KEYED_BY_DATA = (".fail_counts", ".versions")  # their keys are nodes and packages


def types_in(value, path=""):
    """Yield each path in a document with its type."""
    yield path, "number" if type(value) in (int, float) else type(value).__name__
    if isinstance(value, dict) and not path.endswith(KEYED_BY_DATA):
        for key, item in value.items():
            yield from types_in(item, f"{path}.{key}")
    elif isinstance(value, list):
        for item in value:
            yield from types_in(item, f"{path}[]")


def shape_of(document):
    shape = defaultdict(set)
    for path, kind in types_in(document):
        shape[path].add(kind)
    return dict(shape)


def broken_fields(old, new):
    """Yield the fields that are gone or have another type.  An empty list or a null says nothing of what it would hold."""
    after = shape_of(new)
    for path, kinds in shape_of(old).items():
        if path in after:
            was, now = kinds - {"NoneType"}, after[path] - {"NoneType"}
            if was and not now <= was:
                yield f"{path} was {' or '.join(sorted(was))}, and is {' or '.join(sorted(now))}"
        elif not path.endswith("[]") and "dict" in after.get(path.rpartition(".")[0], ()):
            yield f"{path} is gone"
