"""Draws the description of a thumbnail as SVG. `thumbnails.yaml` explains the format."""

import math
import re
from collections.abc import Callable
from functools import cache
from html import escape

WIDTH, HEIGHT = 160, 100
POD_RADIUS = 11
POD_STATES = ("starting", "failed", "ended")
HUES = {"gray": 1, "purple": 2, "teal": 5}  # the workloads' colors in marks.css
SIGNS = {"ok": "m-3.5 0 2.5 2.8 4.5-5.3", "bad": "m-3-3 6 6m0-6-6 6"}
NUMBER = re.compile(r"[\d.]+")

Numbers = list[float]
Words = list[str]


@cache
def draw(description: str, sprite: str) -> str:
    """Return the picture. Raises KeyError for an unknown shape, and ValueError for bad numbers."""
    statements = filter(str.strip, re.split(r"[;\n]", description))
    body = "".join(map(_shape, statements)).replace('href="#', f'href="{escape(sprite)}#')
    return f'<svg class="thumbnail" viewBox="0 0 {WIDTH} {HEIGHT}" aria-hidden="true">{body}</svg>'


def _shape(statement: str) -> str:
    name, *arguments = statement.split()
    numbers = [float(each) for each in arguments if NUMBER.fullmatch(each)]
    words = [each for each in arguments if not NUMBER.fullmatch(each)]
    return f'<g data-shape="{name}">{SHAPES[name](numbers, words)}</g>'


def _tag(name: str, styles: Words, content: str = "", **attributes: float | str) -> str:
    values = {"data-style": " ".join(styles)} if styles else {}
    for key, value in attributes.items():
        values[key] = value if isinstance(value, str) else f"{value:.4g}"
    pairs = "".join(f' {key}="{escape(value)}"' for key, value in values.items())
    return f"<{name}{pairs}>{content}</{name}>"


def _path(points: list[complex]) -> str:
    return "M" + " ".join(f"{point.real:.1f} {point.imag:.1f}" for point in points)


def _turned(degrees: float) -> complex:
    return complex(math.cos(math.radians(degrees)), math.sin(math.radians(degrees)))


def _pod(numbers: Numbers, words: Words) -> str:
    x, y, radius = [*numbers, POD_RADIUS][:3]
    state = next((word for word in words if word in POD_STATES), "ready")
    hue = next((HUES[word] for word in words if word in HUES), 0)
    corners = [complex(x, y) + radius * _turned(angle) for angle in range(30, 360, 60)]
    body = f'<path class="replica-shape" d="{_path(corners)}z"></path>'
    if state == "failed":
        ends = [complex(x, y) + radius / 2 * _turned(angle) for angle in (45, 225, 135, 315)]
        body += f'<path class="replica-cross" d="{_path(ends[:2])}{_path(ends[2:])}"></path>'
    age = " is-old" if "old" in words else ""
    return f'<g class="replica workload-{hue}{age}" data-pod-state="{state}">{body}</g>'


def _box(numbers: Numbers, words: Words) -> str:
    x, y, width, height = numbers
    return _tag("rect", words, x=x, y=y, width=width, height=height, rx=6)


def _node(numbers: Numbers, words: Words) -> str:
    x, y, *_ = numbers
    name = "server-off" if "bad" in words else "server"
    return _box(numbers, words) + _icon([x + 10, y + 10, 11], [name, *words])


def _icon(numbers: Numbers, words: Words) -> str:
    x, y, size = [*numbers, 22][:3]
    name, *styles = words
    left, top = x - size / 2, y - size / 2
    return _tag("use", styles, href=f"#{name}", x=left, y=top, width=size, height=size)


def _card(numbers: Numbers, words: Words) -> str:
    x, y = numbers
    return _box([x - 16, y - 14, 32, 28], words[1:]) + _icon([x, y, 18], words)


def _member(numbers: Numbers, words: Words) -> str:
    x, y, radius = [*numbers, 13][:3]
    crown = _icon([x, y, radius * 1.15], ["crown", "inverse"]) if "leader" in words else ""
    return _tag("circle", words, cx=x, cy=y, r=radius) + crown


def _points(numbers: Numbers) -> list[complex]:
    return [complex(x, y) for x, y in zip(numbers[::2], numbers[1::2], strict=True)]


def _line(numbers: Numbers, words: Words) -> str:
    return _tag("path", words, d=_path(_points(numbers)))


def _arrow(numbers: Numbers, words: Words) -> str:
    *_, before, tip = _points(numbers)
    back = 6 * (before - tip) / abs(before - tip)
    head = _path([tip + back * _turned(35), tip, tip + back * _turned(-35)])
    return _line(numbers, words) + _tag("path", [*words, "solid"], d=head)


def _flow(numbers: Numbers, words: Words) -> str:
    return _line(numbers, [*words, "band"]) + _line(numbers, [*words, "dots"])


def _gauge(numbers: Numbers, words: Words) -> str:
    x, y, width, share = numbers
    track = _tag("rect", ["track"], x=x, y=y, width=width, height=7, rx=2.5)
    return track + _tag("rect", words, x=x, y=y, width=width * share, height=7, rx=2.5)


def _sign(numbers: Numbers, words: Words) -> str:
    x, y = numbers
    (tone,) = words
    return _tag("circle", words, cx=x, cy=y, r=8) + _tag("path", [], d=f"M{x:g} {y:g}{SIGNS[tone]}")


def _text(numbers: Numbers, words: Words) -> str:
    x, y = numbers
    text, *styles = words
    return _tag("text", styles, escape(text.strip('"')), x=x, y=y)


SHAPES: dict[str, Callable[[Numbers, Words], str]] = {
    "pod": _pod,
    "box": _box,
    "node": _node,
    "icon": _icon,
    "card": _card,
    "member": _member,
    "line": _line,
    "arrow": _arrow,
    "flow": _flow,
    "gauge": _gauge,
    "sign": _sign,
    "text": _text,
}
