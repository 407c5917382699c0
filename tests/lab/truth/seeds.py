"""Reads the seeds on a command line."""

import re

import click


def seeds_in(texts: tuple[str, ...]) -> list[int]:
    seeds: list[int] = []
    for text in texts:
        if not (found := re.fullmatch(r"(\d+)(?:-(\d+))?", text)) or int(found[2] or found[1]) < int(found[1]):
            raise click.UsageError(f"{text!r} is neither a seed nor a range such as 1-20.")
        seeds += range(int(found[1]), int(found[2] or found[1]) + 1)
    return list(dict.fromkeys(seeds))
