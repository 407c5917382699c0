"""A path that somebody has just entered is to be installed or created, not restored."""

import pytest

from tests.diagnosis.causes.two_nodes import paths
from tests.history.changes.logged_changes import saved
from tests.support.excerpts import controller
from tests.support.outputs import printed, unwrapped


def shown(folder, path, **before):
    """Return the screen after web, which had the parameters `before`, failed to start without `path`."""
    node = folder / "red"
    (node / "pengine").mkdir(parents=True)
    cibs = [saved(1, 5, **before), saved(10, 6, source=path)]
    for number, text in enumerate(cibs):
        (node / "pengine" / f"pe-input-{number}").write_text(text)
    (node / "cib.xml").write_text(cibs[-1])
    result = f"Result of start operation for web on red: error (cannot open {path}: No such file or directory)"
    (node / "messages").write_text(controller(12, "red", result))
    (node / "paths.txt").write_text(paths(path))
    return unwrapped(printed("show", "--all", folder))


@pytest.mark.parametrize(
    ("path", "step"),
    [
        ("/opt/shop/bin/serve", "Install /opt/shop/bin/serve on red."),
        ("/srv/stock", "Create /srv/stock on red, with the content that web needs."),
    ],
)
def test_a_path_that_was_just_entered_is_not_restored(tmp_path, path, step):
    text = shown(tmp_path, path, source="/srv/old")
    assert step in text
    assert "Restore /" not in text


def test_a_path_is_restored_if_another_setting_was_changed(tmp_path):
    assert "Restore /srv/stock on red" in shown(tmp_path, "/srv/stock", source="/srv/stock", colour="red")
