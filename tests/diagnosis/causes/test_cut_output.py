"""A quotation shows where Pacemaker's log has cut off an agent's output."""

import pytest

from tests.support.outputs import printed, unwrapped
from tests.support.timed_logs import line, started, write

OUTPUT = "pacemaker-controld[9]:  notice: shop_start_0@node01 output [ error: cannot open the stock of /srv/sho"


@pytest.mark.parametrize(("end", "quoted"), [("...", "/srv/sho…”"), ("p... ]", "/srv/shop”"), ("p ]", "/srv/shop”")])
def test_only_an_output_without_its_closing_bracket_is_marked(tmp_path, end, quoted):
    log = [*started(60, "node01", "error"), line(61, OUTPUT + end)]
    assert quoted in unwrapped(printed("show", write(tmp_path, {"messages": log})))
