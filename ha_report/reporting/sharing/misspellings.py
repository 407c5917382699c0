"""Gives a misspelt word of an agent a stand-in that is a misspelling, too, so that the archive keeps the cause.

The stand-in is made of the agent's word alone.  All that it tells of the real one is that the two were a letter apart.
"""

from collections.abc import Collection, Iterator

from collectors.redaction.vocabulary.stand_ins import plain_form
from collectors.redaction.vocabulary.tokens import words_and_compounds_in
from collectors.redaction.vocabulary.words import software_words
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configured_resources
from ha_report.cluster.config.typos import similar_names
from ha_report.knowledge.stock_agents import stock_parameters, stock_values


def misspelt_stand_ins(data: ClusterData, replaced: Collection[str]) -> dict[str, str]:
    """Return a stand-in for each of the `replaced` words that misspells a parameter, or a value, of an agent in `data`."""
    stand_ins: dict[str, str] = {}
    taken = set(map(plain_form, replaced))
    for text, known in _texts_and_known_names(data):
        words = [word for word in words_and_compounds_in(text) if word in replaced]
        meant = similar_names(text, known)
        if len(words) != 1 or not meant or words[0] in stand_ins:
            continue
        before, word, after = text.partition(words[0])
        for typo in _typos_of(meant[0].removeprefix(before).removesuffix(after)):
            is_new = typo.lower() not in taken and typo.lower() not in software_words().free
            if is_new and meant[0] in similar_names(before + typo + after, known):
                stand_ins[word] = typo
                taken.add(typo.lower())
                break
    return stand_ins


def _texts_and_known_names(data: ClusterData) -> Iterator[tuple[str, Collection[str]]]:
    """Yield the name and the values of each configured parameter in `data`, with those that the stock agent knows."""
    for resource in configured_resources(data):
        names, values = stock_parameters(resource.agent), stock_values(resource.agent)
        for name, value in resource.parameters.items():
            yield name, names
            known = values.get(name, {})
            for entry in value.split(",") if known.get("is_list") else [value]:
                yield entry, known.get("only") or known.get("usual", ())


def _typos_of(word: str) -> Iterator[str]:
    """Yield `word` with one letter doubled, the last first."""
    for end in range(len(word), 0, -1):
        if word[end - 1].isalpha():
            yield word[:end] + word[end - 1 :]
