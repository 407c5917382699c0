"""What a logged command asked of the cluster."""

from collections.abc import Sequence

from ha_report.cluster.model.changes import COMMAND, Change
from ha_report.knowledge.actions import Action
lazy from ha_report.knowledge.typed_commands import meaning_of


def actions_asked_by(change: Change) -> Sequence[Action]:
    """Return what the command of `change` asked of the cluster, if the logs show only the command and not its effect."""
    is_command = change.kind == COMMAND or change.is_unspecified
    meaning = meaning_of(*change.command_text.split()) if is_command else None
    if meaning is None:
        return ()
    return [action._replace(node=change.node) for action in meaning.actions] if meaning.is_local else meaning.actions
