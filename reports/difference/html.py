"""The differences of two incidents as one self-contained page, in the style of a report."""

from reports.control_characters import encodable
from reports.difference.compare import Difference
from reports.difference.text import SIGNS
from reports.html.environment import environment
from reports.html.page import asset

STYLES = ("page.css", "cards.css", "tables.css", "difference.css", "print.css")


def render(difference: Difference) -> str:
    """Return the text of the page."""
    template = environment().get_template("difference.html.j2")
    return encodable(template.render(difference=difference, signs=SIGNS, styles=[asset(name) for name in STYLES]))
