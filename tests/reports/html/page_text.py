"""What people see on a page, as plain text."""

import re
from html.parser import HTMLParser
from xml.etree.ElementTree import TreeBuilder

from tests.reports.html.parsed_page import VOID

BLOCKS = {"section", "div", "p", "li", "tr", "h1", "h2", "h3", "h4", "summary", "label", "nav", "header", "footer"}
UNSEEN = {"head", "script", "style", "template", "svg", "dialog"}
AROUND = {"mark": ("«", "»"), "td": ("", " | "), "th": ("", " | "), "span": (" ", " "), "a": (" ", " ")}


class TreeParser(HTMLParser):
    """Makes a tree of a page."""

    def __init__(self):
        super().__init__()
        self.builder = TreeBuilder()

    def handle_starttag(self, tag, attrs):
        self.builder.start(tag, {name: value or "" for name, value in attrs})
        if tag in VOID:
            self.builder.end(tag)

    def handle_endtag(self, tag):
        self.builder.end(tag)

    def handle_data(self, data):
        self.builder.data(data.replace("\n", " "))


def tree_of(html):
    parser = TreeParser()
    parser.feed(html)
    return parser.builder.close()


def classes(element):
    return element.get("class", "").split()


def of_class(element, name):
    return [inner for inner in element.iter() if name in classes(inner)]


def text_lines(element, left_out=frozenset()):
    """Return the lines of text without scripts, marked words in «»; `left_out` are classes and ids."""

    def text(inner):
        if inner.tag in UNSEEN or "hidden" in inner.attrib or {"sr", *left_out} & {inner.get("id"), *classes(inner)}:
            return ""
        before, after = ("\n", "\n") if inner.tag in BLOCKS else AROUND.get(inner.tag, ("", ""))
        content = (inner.text or "") + "".join(text(child) + (child.tail or "") for child in inner)
        return before + (content.replace("\n", " ") if inner.tag == "tr" else content) + after

    return [" ".join(line.split()) for line in text(element).split("\n") if line.strip()]


def timeline_lines(lanes, indent=""):
    """Yield each lane below an element with its bars and marks, and the lanes that are folded into it."""
    for child in lanes:
        if child.tag == "li" and "lane" in classes(child):
            yield indent + " ".join(text_lines(of_class(child, "name")[0]))
            yield from (f"{indent}  {shape_text(shape)}" for shape in child.findall("svg/*"))
            yield from timeline_lines(child, indent + "    ")
        elif "axis" in classes(child):
            yield "axis: " + ", ".join(tick.text for tick in of_class(child, "tick"))
        else:
            yield from timeline_lines(child, indent)


def shape_text(shape):
    """Return a bar or mark: its classes, its tooltip, the texts drawn in it, its first log line, and its link."""
    if "cause" in classes(shape):
        return f"line from a node at {shape.get('data-t')} ms" + ", ends here" * bool(of_class(shape, "tip"))
    drawn = [f'"{text.text}"' + " centred" * ("short" in classes(text)) for text in shape.iter("text") if text.text]
    place = re.match(r"[^\t]*", shape.findtext("desc", ""))[0]
    parts = [f"[{shape.get('class')}]", " ".join(shape.findtext("title").split()), *drawn, place, shape.get("href")]
    return " ".join(filter(None, parts))
