"""The lines of a proof in context, and links into what is folded, on pages made of real logs."""

import pytest
from selenium.webdriver.common.by import By
from selenium.webdriver.support.ui import WebDriverWait

from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.why.placement_answers import answers_of
from ha_report.reading.read_sources import read_cluster_data
from tests.browser.pages import (
    found,
    lines,
    opened,
    page_of,
    screen,
    seen,
)

pytestmark = pytest.mark.browser
CIB = """<cib validate-with="pacemaker-3.0" have-quorum="1" dc-uuid="1" epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node01"/></nodes>
<resources><primitive id="erp" class="ocf" provider="heartbeat" type="Dummy"/></resources>
<constraints>
<rsc_ticket id="t" rsc="erp" ticket="site-berlin"/>
</constraints></configuration><status>
<node_state id="1" uname="node01" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources/></lrm></node_state>
</status></cib>
"""


def around(browser):
    """Open the context of the line with the result."""
    browser.find_element(By.CSS_SELECTOR, "#verdict .lines > summary").click()
    details = next(line for line in found(browser, "#verdict details.around") if "Result of" in line.text)
    details.find_element(By.TAG_NAME, "summary").click()
    return details


def test_a_click_on_a_line_shows_the_lines_of_all_nodes_around_it_in_its_place(browser, pages):
    opened(browser, pages["demo nic"])
    details = around(browser)
    near = details.find_elements(By.CSS_SELECTOR, "li")
    assert {line.text.partition("/")[0] for line in near} == {"node01", "node02"}
    [quoted] = details.find_elements(By.CSS_SELECTOR, "li.quoted code")
    assert "Result of start operation for r_ip on node02" in quoted.text
    assert len(near) > 5


def test_the_context_fits_a_phone(browser, pages):
    screen(browser, 360, 800)
    opened(browser, pages["demo nic"])
    around(browser)
    assert browser.execute_script("return document.documentElement.scrollWidth") <= 360


def test_the_context_opens_without_scripts(no_scripts, pages):
    no_scripts.get(pages["demo nic"])
    assert seen(no_scripts, "#verdict .around li") == []
    around(no_scripts)
    assert seen(no_scripts, "#verdict .around li code")


def test_every_finding_has_a_url_that_opens_it(browser, pages):
    opened(browser, pages["demo heartbeat"])
    links = [link.get_attribute("href") for link in found(browser, ".finding .permalink")]
    assert len(links) == len(found(browser, ".finding")) > 1
    browser.get(links[-1])
    [target] = seen(browser, "article:target")
    assert 0 <= target.rect["y"] - browser.execute_script("return scrollY") < 768


def test_a_link_in_the_header_opens_its_section(browser, pages):
    opened(browser, pages["demo nic"])
    assert seen(browser, "#inputs td") == []
    browser.find_element(By.LINK_TEXT, "Files").click()
    assert WebDriverWait(browser, 10, 0.02).until(lambda it: seen(it, "#inputs td"))  # "hashchange" follows the click


@pytest.fixture(scope="module")
def without_ticket(tmp_path_factory):
    folder = tmp_path_factory.mktemp("ticket")
    (folder / "cib.xml").write_text(CIB)
    with read_cluster_data((str(folder / "cib.xml"),), None, lambda *_: None) as (data, _):
        return page_of((data, findings_of(data)), folder / "page", explain=answers_of)


def test_why_it_runs_nowhere_lands_on_the_open_answer(no_scripts, without_ticket):
    no_scripts.get(without_ticket)
    found(no_scripts, ".incident .lines > summary")[0].click()
    no_scripts.find_element(By.LINK_TEXT, "Why it is not running").click()
    assert "site-berlin" in seen(no_scripts, "tr:target details p")[0].text


def test_the_search_finds_a_quoted_line_that_is_no_event(browser, without_ticket):
    opened(browser, f"{without_ticket}#q=rsc_ticket")
    assert ["site-berlin" in line for line in lines(browser)] == [True]
