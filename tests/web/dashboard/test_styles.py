"""Every page loads the styles of what it shows."""

import re
from itertools import combinations
from math import dist
from pathlib import Path

import pytest
from django.conf import settings
from django.test import Client

from core.web.common.static import IMPORT
from tests.support.web.dashboard.demo import working_world

pytestmark = pytest.mark.django_db(transaction=True)

STYLES = Path(settings.BASE_DIR) / "static" / "css"
PANELS = (
    "member/etcd-0",
    "apiserver/",
    "scheduler/",
    "controllers/",
    "node/worker-1",
    "service/default/web",
    "workers/",
    "by-hand/",
)


def classes_of(sheet: str) -> set[str]:
    """The classes that a stylesheet speaks of."""
    selectors = re.sub(r"\{[^{}]*\}", " ", (STYLES / sheet).read_text())
    return set(re.findall(r"\.([a-zA-Z][\w-]*)", selectors))


def used(page: str) -> set[str]:
    return {name for names in re.findall(r'class="([^"]*)"', page) for name in names.split()}


@pytest.mark.parametrize(
    "path", ["/", "/clusters/lab/", "/clusters/lab/text/", "/clusters/lab/by-hand/", "/api/docs", "/clusters/none/"]
)
def test_page_loads_the_styles_of_its_classes(client: Client, path: str) -> None:
    working_world("lab")
    page = client.get(path).content.decode()
    shown = used(page)
    if path == "/clusters/lab/":
        shown |= {name for panel in PANELS for name in used(client.get(f"{path}inspect/{panel}").content.decode())}
    loaded = set(re.findall(r"css/([\w-]+\.css)", page))
    loaded |= {name.decode() for sheet in loaded for name in IMPORT.findall((STYLES / sheet).read_bytes())}
    known = {name for sheet in loaded for name in classes_of(sheet)}
    elsewhere = {name for sheet in STYLES.glob("*.css") for name in classes_of(sheet.name)}
    assert shown & elsewhere <= known


# -- One colour has one meaning -----------------------------------------------------------------------------------------

GROUNDS = ("bg", "panel", "raise", "soft")
CONTRAST = 4.5  # WCAG 2.2, 1.4.3 (AA)
APART = 0.08  # in OKLab, where equal distances look equal: two colours side by side are told apart from about 0.02 on
SCHEMES = {"light": 0, "dark": 1}

Rgb = tuple[float, float, float]


def colours(scheme: str) -> dict[str, Rgb]:
    """The tokens of one scheme, in linear light."""
    tokens = re.findall(r"--(\w+): light-dark\((#\w{6}), (#\w{6})\)", (STYLES / "tokens.css").read_text())
    return {name: linear(both[SCHEMES[scheme]]) for name, *both in tokens}


def table() -> dict[str, list[str]]:
    """The systems and the phases, as tokens.css has them."""
    who, how = re.findall(r"/\* (?:who|how): [^*]*\*/(.*?)\n\n", (STYLES / "tokens.css").read_text(), re.DOTALL)
    return {"who": re.findall(r"--(\w+):", who), "how": re.findall(r"--(\w+):", how)}


MEANINGS = [name for names in table().values() for name in names]


def linear(colour: str) -> Rgb:
    red, green, blue = (int(colour[at : at + 2], 16) / 255 for at in (1, 3, 5))
    return curve(red), curve(green), curve(blue)


def curve(part: float) -> float:
    return part / 12.92 if part <= 0.04045 else ((part + 0.055) / 1.055) ** 2.4


def contrast(one: Rgb, other: Rgb) -> float:
    dark, light = sorted(0.2126 * red + 0.7152 * green + 0.0722 * blue for red, green, blue in (one, other))
    return (light + 0.05) / (dark + 0.05)


def oklab(colour: Rgb) -> Rgb:
    """Björn Ottosson, A perceptual color space for image processing, 2020."""
    red, green, blue = colour
    long = (0.4122214708 * red + 0.5363325363 * green + 0.0514459929 * blue) ** (1 / 3)
    middle = (0.2119034982 * red + 0.6806995451 * green + 0.1073969566 * blue) ** (1 / 3)
    short = (0.0883024619 * red + 0.2817188376 * green + 0.6299787005 * blue) ** (1 / 3)
    return (
        0.2104542553 * long + 0.7936177850 * middle - 0.0040720468 * short,
        1.9779984951 * long - 2.4285922050 * middle + 0.4505937099 * short,
        0.0259040371 * long + 0.7827717662 * middle - 0.8086757660 * short,
    )


@pytest.mark.parametrize("scheme", SCHEMES)
@pytest.mark.parametrize("name", [*MEANINGS, "ink", "mute", "link"])
def test_words_in_every_colour_can_be_read_on_every_ground(name: str, scheme: str) -> None:
    known = colours(scheme)
    assert {ground for ground in GROUNDS if contrast(known[name], known[ground]) < CONTRAST} == set()


@pytest.mark.parametrize("scheme", SCHEMES)
def test_no_two_meanings_have_colours_that_look_alike(scheme: str) -> None:
    known = {name: oklab(colours(scheme)[name]) for name in MEANINGS}
    assert len(known) == 13
    assert [pair for pair in combinations(known, 2) if dist(known[pair[0]], known[pair[1]]) < APART] == []


@pytest.mark.parametrize("scheme", SCHEMES)
def test_workload_colours_are_legible_and_differ_from_the_others_in_the_diagram(scheme: str) -> None:
    rules = re.findall(r"\.(workload-\d) { --hue: light-dark\((#\w+), (#\w+)\)", (STYLES / "marks.css").read_text())
    workloads = {name: linear(both[SCHEMES[scheme]]) for name, *both in rules}
    known = colours(scheme) | workloads
    drawn = set(re.findall(r"var\(--(\w+)\)", (STYLES / "diagram.css").read_text())) & {*table()["who"], "wait", "bad"}
    pairs = combinations([*workloads, *drawn], 2)
    assert len(workloads) == 6
    assert [name for name in workloads if contrast(known[name], known["raise"]) < CONTRAST] == []
    assert [pair for pair in pairs if dist(oklab(known[pair[0]]), oklab(known[pair[1]])) < APART] == []


def test_no_selector_makes_the_browser_restyle_the_whole_page_after_each_change() -> None:
    """A `:has()` that searches the whole page is checked again whenever an element changes, which takes most of a frame."""
    searches_the_page = re.compile(r"(?:\b(?:html|body)|:root|#panes|#diagram|#stage)[^\s,]*:has\((?!>)")
    selects_any_element = re.compile(r":has\(.*\)[\s>~+]+(?:\*|:not\([^()]*\))\s*[,{]")
    lines = [line for sheet in STYLES.glob("*.css") for line in sheet.read_text().splitlines()]
    assert [line for line in lines if searches_the_page.search(line) or selects_any_element.search(line)] == []


def test_each_user_select_has_the_prefix_that_safari_needs():
    rules = [rule for sheet in STYLES.rglob("*.css") for rule in re.findall(r"\{[^{}]*\}", sheet.read_text())]
    found = [(rule, value) for rule in rules for value in re.findall(r"(?<!-)user-select:\s*([\w-]+)", rule)]
    assert found
    assert [rule for rule, value in found if f"-webkit-user-select: {value}" not in rule] == []
