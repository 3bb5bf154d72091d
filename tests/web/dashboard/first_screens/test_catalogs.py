"""Topics and demos have pictures, and long lists are grouped by topic."""

import re

import pytest
from django.test import Client

from core.lib.instance.paths import STATIC
from core.teaching.demos.script_registry import demo_scripts
from core.teaching.drills import practice
from core.teaching.drills.drill import DOMAINS
from core.teaching.exercise_format.loading.registry import drill_catalog
from core.teaching.learning_path.overview import Overview
from core.teaching.topics.topics import topic_of, topics
from core.web.dashboard.thumbnails import descriptions, thumbnail
from tests.support.web.dashboard.markup import Element, parse

pytestmark = pytest.mark.django_db(transaction=True)
PICTURES = [thumbnail(group, name, "") for group, names in descriptions().items() for name in names]


def drill_groups(client: Client, query: str = "") -> list[Element]:
    return parse(client.get(f"/drills/{query}").text).by_class("drill-group")


def drills_in(group: Element) -> list[str]:
    return [title.all("a")[0].attributes["href"].split("/")[2] for title in group.all("h3")]


def test_every_topic_and_demo_has_a_picture_of_its_own() -> None:
    assert set(descriptions()["topic"]) == {topic.name for topic in topics()}
    assert set(descriptions()["demo"]) == {script.name for script in demo_scripts()}
    assert len(set(PICTURES)) == len(PICTURES)


def test_every_icon_and_style_of_a_picture_exists() -> None:
    drawn = "".join(PICTURES)
    icons = re.findall(r'<symbol id="([\w-]+)"', (STATIC / "vendor/icons.svg").read_text())
    styles = re.findall(r'data-style~="(\w+)"', (STATIC / "css/thumbnails.css").read_text())
    assert set(re.findall(r'href="#(.*?)"', drawn)) <= set(icons)
    assert set(" ".join(re.findall(r'data-style="(.*?)"', drawn)).split()) <= set(styles)


def test_a_teachers_demo_gets_a_plain_cluster() -> None:
    assert thumbnail("demo", "my-own", "") == thumbnail("page", "other", "")


def test_learn_shows_a_picture_for_each_topic_and_says_where_to_start(client: Client) -> None:
    page = parse(client.get("/learn/").text)
    tiles = page.by_class("topic-tiles")[0].all("li")
    titles = [tile.all("b")[0].label for tile in tiles]
    assert titles == ["How Kubernetes works", *(each.title for each in topics()), "Be the control plane"]
    current = [each for tile in tiles for each in tile.walk() if "aria-current" in each.attributes]
    assert current == tiles[0].all("button")
    assert all(tile.by_class("thumbnail") for tile in tiles)
    assert page.by_class("lab-progress")[0].all("i")[0].attributes["data-standing"] == "next"
    assert "Start here" in page.by_class("up-next")[0].label


def test_only_the_introduction_gets_its_picture(client: Client, monkeypatch) -> None:
    def next_picture() -> list[str]:
        picture = parse(client.get("/").text).by_id("way-learn").by_class("thumbnail")[0]
        return [icon.attributes["href"] for icon in picture.all("use")]

    introduction = next_picture()
    monkeypatch.setattr(Overview, "next_topic", None)  # as for a drill during an exam
    client.post("/labs/basics-pods/")
    assert next_picture() != introduction


def test_demos_have_pictures_and_come_before_the_upload_form(client: Client) -> None:
    html = client.get("/demos/").text
    cards = parse(html).by_class("demo-card")
    assert all(card.by_class("thumbnail") for card in cards)
    started = sorted(card.all("form")[0].attributes["action"] for card in cards)
    assert started == sorted(f"/scripts/{script.name}/" for script in demo_scripts())
    assert html.rindex("demo-card") < html.index('type="file"')


def test_each_drill_is_folded_into_the_group_of_its_topic(client: Client) -> None:
    groups = drill_groups(client)
    listed = [name for group in groups for name in drills_in(group)]
    assert sorted(listed) == sorted(drill_catalog().labs)
    for group in groups:
        assert "open" not in group.attributes
        titles = {topic_of(name).title if topic_of(name) else "Real outages" for name in drills_in(group)}
        assert titles == {group.all("h2")[0].label}


@pytest.mark.parametrize("query", ["?q=pod", "?domain=storage"])
def test_a_search_or_a_short_list_opens_its_groups(client: Client, query: str) -> None:
    assert {"open" in group.attributes for group in drill_groups(client, query)} == {True}


def test_during_an_exam_no_group_names_or_shows_a_topic(client: Client, monkeypatch) -> None:
    monkeypatch.setattr(practice, "is_in_exam", lambda request: True)
    groups = drill_groups(client)
    assert [group.all("h2")[0].label for group in groups] == list(DOMAINS.values())
    icons = {tuple(use.attributes["href"] for use in group.all("use")) for group in groups}
    assert len(icons) == 1
    assert not [a for group in groups for a in group.all("a") if "/learn/" in a.attributes["href"]]
