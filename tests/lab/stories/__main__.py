"""The command line: `python -m tests.lab.stories --help`, from the root of the checkout."""

import os
from pathlib import Path

import click

from tests.lab.live import Lab
from tests.lab.stories.drawing import MEMBERS, NODES, ON_A_NODE, ON_THE_SERVICE, Move, Setup, draw
from tests.lab.stories.recording import play
from tests.lab.truth.lab import LabBroke
from tests.lab.truth.seeds import seeds_in


def move_in(text: str, setup: Setup) -> Move:
    verb, _, node = text.partition(" ")
    if not ((verb in ON_A_NODE and node in NODES) or (verb in ON_THE_SERVICE and not node)):
        raise click.UsageError(
            f"{text!r} is no move. These take a node: {', '.join(ON_A_NODE)}. These take none: {', '.join(ON_THE_SERVICE)}."
        )
    if verb == "member-fails" and not setup.member:
        raise click.UsageError("member-fails needs --member.")
    if verb == "stop-fails" and setup.member != "lsb":
        raise click.UsageError("stop-fails needs --member lsb.")
    return Move(verb, node)


@click.command()
@click.argument("out", type=click.Path(file_okay=False, resolve_path=True, path_type=Path))
@click.argument("seeds", nargs=-1, required=True)
@click.option("--pause", default=15, show_default=True, help="The least seconds between two moves.")
@click.option("--move", "moves", multiple=True, help="Make this move, such as 'dies node01', and draw nothing.")
@click.option("--member", type=click.Choice(list(MEMBERS)), help="With --move: group the address with this.")
@click.option("--threshold", type=click.IntRange(1), help="With --move: the migration-threshold.")
@click.option("--stickiness", default=0, help="With --move: the resource-stickiness.")
@click.option("--fencing", is_flag=True, help="With --move: enable fencing.")
@click.option("--dry-run", is_flag=True, help="Only print the stories.")
def main(out: Path, seeds: tuple[str, ...], pause: int, moves: tuple[str, ...], *, dry_run: bool, **settings) -> None:
    """Play the stories of SEEDS, such as 100-119, each into a folder in OUT.  Needs root."""
    chosen_setup = Setup(home=NODES[0], **settings)
    chosen_moves = [move_in(text, chosen_setup) for text in moves]
    lab = Lab(f"/run/halab-story-{os.getpid()}", len(NODES))
    discarded = []
    for seed in seeds_in(seeds):
        setup, story_moves = (chosen_setup, chosen_moves) if chosen_moves else draw(seed)
        name = f"{seed:02}-{'_'.join(move.verb for move in story_moves)}"
        click.echo(f"{name}: {', '.join(' '.join(move).strip() for move in story_moves)}; {setup}")
        if dry_run:
            continue
        try:
            play(lab, out / name, seed, (setup, story_moves), pause)
        except LabBroke as problem:
            click.echo(f"{name}: discarded, as the lab broke: {problem}")
            discarded.append(name)
    if discarded:
        raise click.ClickException(f"Not recorded: {', '.join(discarded)}.")


if __name__ == "__main__":
    main(prog_name="python -m tests.lab.stories")
