"""Reads a page as a tree of elements, and tells which of them a closed `<details>` hides."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from html.parser import HTMLParser

VOID = {"br", "hr", "img", "input", "link", "meta", "wbr"}


@dataclass(eq=False)
class Element:
    tag: str
    attributes: dict[str, str]
    parent: Element | None = field(default=None, repr=False)
    children: list[Element] = field(default_factory=list, repr=False)
    text: str = ""

    def walk(self) -> Iterator[Element]:
        for child in self.children:
            yield child
            yield from child.walk()

    def all(self, *tags: str) -> list[Element]:
        return [each for each in self.walk() if each.tag in tags]

    def by_id(self, name: str) -> Element:
        (found,) = [each for each in self.walk() if each.attributes.get("id") == name]
        return found

    def by_class(self, name: str) -> list[Element]:
        return [each for each in self.walk() if name in each.attributes.get("class", "").split()]

    @property
    def label(self) -> str:
        return " ".join(self.text.split())

    @property
    def is_folded(self) -> bool:
        if self.parent is None:
            return False
        is_closed = self.parent.tag == "details" and "open" not in self.parent.attributes
        return (is_closed and self.tag != "summary") or self.parent.is_folded


class _Parser(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.open = [Element("document", {})]

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        element = Element(tag, {name: value or "" for name, value in attrs}, self.open[-1])
        self.open[-1].children.append(element)
        if tag not in VOID:
            self.open.append(element)

    def handle_endtag(self, tag: str) -> None:
        if tag not in VOID:
            assert self.open.pop().tag == tag, f"</{tag}> in line {self.getpos()[0]}"

    def handle_data(self, data: str) -> None:
        for element in self.open[1:]:
            element.text += data


def parse(html: str) -> Element:
    parser = _Parser()
    parser.feed(html)
    return parser.open[0]
