"""Lists the free text that an anonymised configuration still has, for a person to read."""

import re
from collections.abc import Iterator

from collectors.redaction.common_words import SYSTEM_USERS, is_common
from collectors.redaction.pseudonyms import PSEUDONYM_WORD
from collectors.redaction.settings.keywords import is_keyword
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations
from ha_report.files.masked_values import MASKED
from ha_report.reporting.sharing.latest_configuration import SET_BY_CLUSTER, latest_configuration

_FREE_ATTRIBUTES = (
    "value",
    "path",
    "image",
    "options",
    "run-command",
    "source-dir",
    "source-dir-root",
    "target-dir",
    "ticket",
)
_REPLACED = rf"iqn\.2000-01\.invalid|(?i:{PSEUDONYM_WORD})(?:\.example)?|{MASKED.pattern}|\b(?:[0-9a-f]{{0,4}}:){{2,7}}[0-9a-f]{{0,4}}\b"
_WORD_OR_LONG_NUMBER = r"\b(?=\w{8})(?:[A-Za-z]{1,2}\d+){2}\w*|[^\W\d_]{3,}|[^\W\x00-\x7f]+|[0-9a-f]{8,}"
_USUAL_WORDS = frozenset("bin dev etc ext home lib mnt opt sbin srv tmp usr".split())


def values_that_stay(data: ClusterData) -> list[str]:
    """Return the values that have more than keywords, numbers, masks and pseudonyms, each once and as NAME=VALUE."""
    settings: dict[str, str] = {}
    for name, value in dict.fromkeys(_settings(data)):
        if name not in SET_BY_CLUSTER and _is_free_text(value):
            settings.setdefault(value, f"{name}={value}")
    return sorted(settings.values())


def _settings(data: ClusterData) -> Iterator[tuple[str, str]]:
    for element in latest_configuration(data).iter():
        for key in filter(element.get, _FREE_ATTRIBUTES):
            yield element.get("name", element.tag) if key == "value" else key, element.attrib[key]
    for configuration in configurations(data):
        tables = [table for resource in configuration.resources for table in (resource.parameters, resource.meta)]
        for table in (*tables, configuration.properties, *configuration.nodes.values()):
            yield from table.items()


def _is_free_text(value: str) -> bool:
    words = re.findall(_WORD_OR_LONG_NUMBER, re.sub(_REPLACED, " ", value))
    return not all(map(_is_usual, words))


def _is_usual(word: str) -> bool:
    return word in _USUAL_WORDS or is_keyword(word) or is_common(word.encode()) or word.encode() in SYSTEM_USERS
