"""Whatever is saved in whatever form: the text layer and the readers behind it never fail, and lose no line uncounted."""

import sys
from pathlib import Path

import pytest
from hypothesis import HealthCheck, assume, given, settings
from hypothesis import strategies as st

from parsers.text.file_head import read_head
from parsers.text.restored_text import restore
from tests.reading.saved_forms import LOG, OF_BOTH, STATUS

sys.path.insert(0, str(Path(__file__).parent))

import fuzz_targets
import mangling

pytestmark = pytest.mark.bulk

FILES = mangling.seeds()
READERS = (fuzz_targets.log, fuzz_targets.document, fuzz_targets.any_reader)


def saved_as(form, text):
    """Return the bytes of a text in one of the forms, if that can hold all of its characters."""
    try:
        data = OF_BOTH[form](text)
        return data if isinstance(data, bytes) else data.encode()
    except UnicodeEncodeError:
        assume(False)


def restored_in(folder, data):
    """Return what the text layer makes of a file: its text, and the lines and bytes that it counted; None for plain text."""
    path = folder / "saved"
    path.write_bytes(data)
    head, _ = read_head(path)
    number = len(list(folder.iterdir()))
    found = restore(path, head, folder / f"text{number}") if head else None
    return (found.path.read_bytes(), found) if found else (data, None)


@settings(max_examples=250, suppress_health_check=list(HealthCheck), derandomize=True, deadline=None)
@given(
    st.sampled_from(sorted(OF_BOTH)), st.sampled_from([LOG.encode(), STATUS.encode(), *FILES]), st.integers(0, 2**32)
)
@pytest.mark.long
def test_no_mangled_text_in_any_form_stops_a_reader(tmp_path_factory, form, sample, seed):
    chance = mangling.chance_of(1, seed)
    text = mangling.mangled(chance, sample, FILES) if seed % 2 else sample
    data = saved_as(form, text.decode("utf-8", "replace"))
    data = data if seed % 2 else mangling.mangled(chance, data, FILES)
    restored, found = restored_in(tmp_path_factory.mktemp("saved"), data)
    for reader in READERS:
        reader(restored)
    if found:
        originals = [found.lines.original(number) for number in range(1, restored.count(b"\n") + 1)]
        assert found.size.bytes == len(data)
        assert all(1 <= original <= found.size.lines for original in originals)


MESSAGE = st.text("abcxyz 0189()[]=:;,./-_'\"<>#@%", max_size=120)


@pytest.mark.parametrize("form", OF_BOTH)
@settings(max_examples=8, suppress_health_check=list(HealthCheck), derandomize=True, deadline=None)
@given(messages=st.lists(MESSAGE, max_size=30))
def test_every_line_of_a_log_comes_back(tmp_path_factory, form, messages):
    lines = [f"Nov 23 02:01:37 node02 app[{number}]: line{number}. {text}" for number, text in enumerate(messages)]
    data = saved_as(form, LOG + "".join(f"{line}\n" for line in lines))
    restored, _ = restored_in(tmp_path_factory.mktemp("saved"), data)
    assert [number for number in range(len(lines)) if f"line{number}.".encode() not in restored] == []
