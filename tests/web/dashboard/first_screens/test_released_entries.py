"""Whatever the first screens and *Menu* of release 0.6.0 offered is still on them."""

from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from django.test import Client
from django.urls import resolve

from tests.support.web.dashboard.markup import Element, parse
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)
RELEASED = Path(__file__).with_name("released_entries.txt")
TARGETS = ("href", "action", "formaction", "hx-post")


def route_of(url: str) -> str:
    """Return the route's name in place of the path, and the names of the query's fields."""
    _, _, path, query, fragment = urlsplit(url)
    route = resolve(path).url_name if path else ""
    return route + (query and f"?{query.partition('=')[0]}") + (fragment and f"#{fragment}")


def entries_of(root: Element) -> Iterator[str]:
    """Yield the targets of links and forms, each form's fields, and what each button does."""
    for element in root.all("a", "form", "button"):
        attributes = element.attributes
        yield from (route_of(attributes[name]) for name in TARGETS if name in attributes)
        if element.tag == "button":
            for name in (name for name in attributes if name.startswith("data-")):
                yield name if name == "data-copy" else f"{name}={attributes[name]}"
        if element.tag == "form" and "action" in attributes:
            fields = {each.attributes.get("name") for each in element.all("input", "select")}
            for name in fields - {None, "csrfmiddlewaretoken"}:
                yield f"{route_of(attributes['action'])} field {name}"


def current_entries(client: Client) -> set[str]:
    World("test", members=1, workers=0)
    lab = client.post("/labs/why-three/").headers["Location"]
    places = {
        "pages": [parse(client.get(path).text).all("main")[0] for path in ("/", "/learn/", "/demos/", "/drills/")],
        "menu": [parse(client.get("/clusters/test/").text).by_id("menu")],
        "lab's menu": [parse(client.get(lab).text).by_id("menu")],
    }
    return {f"{place}: {entry}" for place, roots in places.items() for root in roots for entry in entries_of(root)}


def test_every_released_entry_and_form_field_is_still_offered(client: Client) -> None:
    assert set(RELEASED.read_text().splitlines()) - current_entries(client) == set()
