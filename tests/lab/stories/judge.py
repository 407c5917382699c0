"""Judges played stories: `python -m tests.lab.stories.judge FOLDER...`, from the root of the checkout."""

from collections import Counter
from pathlib import Path

import click

from tests.lab.stories.properties import faults_of
from tests.lab.stories.story import VIEWS, Story, source_of


@click.command()
@click.argument("folders", nargs=-1, required=True, type=click.Path(exists=True, file_okay=False, path_type=Path))
def main(folders: tuple[Path, ...]) -> None:
    """Print each fault in the reports on the stories in FOLDERS, and how many pass in each view."""
    judged, passed = Counter(), Counter()
    for folder in folders:
        for view in VIEWS:
            if not source_of(folder, view).exists():
                continue
            faults = faults_of(Story(folder, view))
            for name, texts in faults.items():
                click.echo(f"{folder.name} {view} {name}: {'; '.join(texts)}")
            judged[view] += 1
            passed[view] += not faults
    for view, count in judged.items():
        click.echo(f"{view}: {passed[view]} of {count} pass")


if __name__ == "__main__":
    main(prog_name="python -m tests.lab.stories.judge")
