"""The page of an audit: on a laptop, on a phone and on paper."""

import re

import pytest

from ha_report import demo
from ha_report.audit.audit import audit_of
from reports.audit import page, sentences
from tests.audit.clusters import bundle, cib
from tests.browser.axe import AXE, RUN
from tests.browser.pages import found, screen, seen, texts
from tests.browser.takeaways import letters, paper_text
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.browser


@pytest.fixture(scope="module")
def audits(tmp_path_factory):
    """The audit of two samples, each with the address of its page."""
    made = {}
    for name in ("morning", "nic"):
        with data_of(demo.path(name)) as data:
            audit = audit_of(data)
        path = tmp_path_factory.mktemp("audit") / "audit.html"
        path.write_text(page.render(audit), encoding="utf-8")
        made[name] = audit, path.as_uri()
    return made


def test_the_first_screen_names_the_problem_to_fix_first(each_browser, audits):
    each_browser.get(audits["nic"][1])
    label, first, *_ = texts(each_browser, "h1 + .worst > *")
    assert (label, first[:28]) == ("Fix first", "r_ip cannot start on node02:")
    [link, *_] = found(each_browser, ".worst a")
    [steps] = texts(each_browser, f"{link.get_dom_attribute('href')} .steps")
    assert steps.startswith("Give node02 an interface")


def test_paper_has_every_check_and_all_that_is_folded(each_browser, audits):
    audit, address = audits["morning"]
    each_browser.get(address)
    paper = letters(paper_text(each_browser))
    failures = [sentences.condition_text(scenario) for scenario in audit.scenarios if scenario.resources]
    expected = [*(check.title for check in audit.passed + audit.not_made), *failures]
    assert audit.not_made
    assert failures
    assert [text for text in expected + [problem.why for problem in audit.problems] if letters(text) not in paper] == []


def test_paper_has_or_between_the_commands_for_crm_and_pcs_and_the_screen_has_one_of_them(browser, tmp_path):
    with data_of(bundle(tmp_path / "in", cib())) as data:
        (tmp_path / "audit.html").write_text(page.render(audit_of(data)), encoding="utf-8")
    browser.get((tmp_path / "audit.html").as_uri())
    assert (len(seen(browser, "#problem-1 .command")), seen(browser, ".shell-name")) == (1, [])
    paper = letters(paper_text(browser))
    parts = [letters(text) for text in ("with crm", "crm resource param st", "or with pcs", "pcs stonith update st")]
    assert sorted(parts, key=paper.index) == parts


def test_paper_has_margins(browser, audits):
    browser.get(audits["morning"][1])
    boxes = paper_text(browser, "-bbox")
    for edge in ("xMin", "yMin"):
        assert min(map(float, re.findall(rf'{edge}="([\d.]+)"', boxes))) > 28  # points: a centimetre


def test_a_phone_shows_each_loss_for_each_service_and_the_key_of_the_chart(browser, audits):
    screen(browser, 390, 800)
    browser.get(audits["morning"][1])
    labels = [cell.get_attribute("data-label") for cell in seen(browser, ".matrix tr:last-child td")]
    assert labels == ["If node01 is lost", "If node02 is lost", "If it fails itself"]
    assert any("not affected" in text for text in texts(browser, ".matrix tr:last-child td"))
    [head] = found(browser, ".margins thead")
    assert head.size["width"] > 200
    assert browser.execute_script("return document.documentElement.scrollWidth") <= 390


def test_the_legend_gives_each_sign_one_meaning(browser, audits):
    browser.get(audits["nic"][1])
    meanings = dict(text.split(" ", 1) for text in texts(browser, ".signs li"))
    assert len(set(meanings.values())) == len(meanings) == len(page.Sign)
    cells = {text[0]: text for text in texts(browser, ".matrix td") if text}
    assert {"✕", "∅"} <= set(cells) <= set(meanings)
    assert "Fencing is turned off" in cells["∅"]
    browser.execute_script(AXE)
    assert browser.execute_async_script(RUN) == []


def test_references_are_told_apart(browser, audits, tmp_path):
    audit, _ = audits["nic"]
    problem = audit.problems[0]._replace(references=("One book", "Another"))
    (tmp_path / "audit.html").write_text(page.render(audit._replace(problems=(problem,))), encoding="utf-8")
    browser.get((tmp_path / "audit.html").as_uri())
    assert texts(browser, ".references")[0].endswith("One book; Another")
