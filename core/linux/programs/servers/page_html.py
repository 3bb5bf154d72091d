"""The one template of the pages that servers give to a browser. Pure.

A page has no script and loads nothing, because the *Browser* pane allows neither. Its sizes follow those of the frame,
so it fits a small pane and fills a projector. All values are text: this module escapes and shortens them.
"""

import re
from dataclasses import dataclass
from html import escape
from zlib import crc32

from core.lib.language import language, tr

COLORS = {
    "brown": "#7a5230",
    "blue": "#1d5fd1",
    "green": "#18753c",
    "teal": "#0b7080",
    "orange": "#b45309",
    "purple": "#7339c9",
    "pink": "#b0278c",
    "gray": "#4b5870",
}
"""Each has a contrast of at least 4.5 with white. Red is only for errors. In this order, 1.0 is blue and 2.0 is green."""
ERROR_COLOR = "#c01c28"
TEXT_MAX, ITEMS_MAX, LONG_TITLE = 300, 8, 18
VERSION_NUMBERS = re.compile(r"v?(\d{1,9})(?:\.(\d{1,9}))?(?:\.(\d{1,9}))?", re.ASCII)
POD_SUFFIX = re.compile(r"(.*-)([a-z0-9]{1,5})")

STYLE = """
*{box-sizing:border-box;margin:0;padding:0}
html{color-scheme:light dark;font:clamp(15px,min(4.6vw,4.6vh),40px)/1.3 system-ui,sans-serif}
body{display:flex;flex-direction:column;min-height:100vh;overflow-wrap:anywhere;
background:light-dark(#fff,#191c22);color:light-dark(#1c2029,#f0f2f6)}
body>*{padding-inline:1.2rem}
header{flex:1;display:grid;align-content:center;justify-items:start;gap:.3rem;padding-block:.8rem;color:#fff;
background:radial-gradient(circle at 100% 0,#0002 7rem,#0000 7.03rem),var(--header)}
h1{font-size:2.3rem;line-height:1.1;letter-spacing:-.02em}
h1.long{font-size:1.6rem}
header p{white-space:pre-line}
.badge{padding:.05rem .6rem;border:1px solid;border-radius:1rem;font-size:.8rem;font-weight:600}
main{display:grid;gap:.4rem;padding-top:.7rem}
main:empty{display:none}
ul{display:flex;flex-wrap:wrap;gap:.4rem;list-style:none}
li{padding:.3rem .7rem;border-radius:.5rem;background:light-dark(#eef0f4,#2a2f39)}
h2,dt,footer,.hint{font-size:.8rem;font-weight:400;color:light-dark(#525a68,#aeb5c2)}
.problem{color:light-dark(#a3121d,#ff9ba1);font-size:.9rem}
dl{display:flex;gap:1.5rem;padding-block:.7rem}
dl div:first-child{flex:none;max-width:45%}
dd{font-size:.8rem;line-height:1.15}
dd b{font-size:1.8rem}
dd b.long{font-size:1.1rem}
.version{display:inline-block;padding:0 .5rem;border-radius:.4rem;color:#fff;background:var(--version)}
footer{padding-block:.4rem;border-top:1px solid light-dark(#dfe2e8,#343a46)}
form{display:flex;gap:.4rem}
input{flex:1;min-width:0}
input,button{padding:.2rem .6rem;font:inherit}
.hint{display:none}
@media(max-height:260px){html{font-size:12px}h1{font-size:2rem}}
@media(scripting:none){form{display:none}.hint{display:block}}
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Page:
    """What a page says, as Unicode text.

    color    a key of COLORS, by default that of the version
    badge    a short label above the title;  caption  a label above the items
    problem  what does not work;  note  what is simulated about the page
    field    the name of a query parameter that the page has a form for
    """

    title: str
    text: str = ""
    items: tuple[str, ...] = ()
    color: str = ""
    badge: str = ""
    caption: str = ""
    problem: str = ""
    note: str = ""
    field: str = ""


def color_of(version: str) -> str:
    """Return the color of a version, or of any other text. Consecutive versions get different colors."""
    if found := VERSION_NUMBERS.match(version):
        major, minor, patch = (int(number or 0) for number in found.groups())
        index = major + 3 * minor + 5 * patch
    else:
        index = crc32(version.encode(errors="replace"))
    return list(COLORS)[index % len(COLORS)]


def render(page: Page, *, version: str, pod: str, is_error: bool = False) -> str:
    """Return the HTML document, in the current language."""
    color = COLORS[page.color or color_of(version)]
    colors = f"--version:{color};--header:{ERROR_COLOR if is_error else color}"
    return (
        f'<!DOCTYPE html>\n<html lang="{language()}">\n<head>\n<meta charset="utf-8">\n'
        '<meta name="viewport" content="width=device-width, initial-scale=1">\n'
        f"{_element('title', page.title)}\n<style>:root{{{colors}}}{STYLE}</style>\n</head>\n<body>\n"
        f"<header>{_header(page)}</header>\n"
        f"<main>{_main(page)}</main>\n"
        f"<dl>{_version(version)}{_pod(pod)}</dl>\n"
        f"{_element('footer', page.note)}\n</body>\n</html>\n"
    )


def _header(page: Page) -> str:
    size = "long" if len(page.title) > LONG_TITLE else ""
    return _element("p", page.badge, "badge") + _element("h1", page.title, size) + _element("p", page.text)


def _main(page: Page) -> str:
    shown = page.items[:ITEMS_MAX]
    if left_out := len(page.items) - len(shown):
        shown += (f"+{left_out}",)
    items = "".join(_element("li", item) for item in shown)
    parts = [
        _element("p", page.problem, "problem"),
        _element("h2", page.caption),
        f"<ul>{items}</ul>" if items else "",
        _form(page.field) if page.field else "",
    ]
    return "".join(parts)


def _form(field: str) -> str:
    """A sandbox that blocks scripts also blocks forms, so the style shows a hint there instead."""
    label, hint = (
        escape(tr("Your message")),
        tr("To write a message, add {query} to the address.", query=f"?{field}=Hi"),
    )
    control = f'<input name="{escape(field)}" aria-label="{label}" placeholder="{label}" required>'
    return f"<form>{control}{_element('button', tr('Send'))}</form>{_element('p', hint, 'hint')}"


def _version(version: str) -> str:
    value = _element("b", version, "version long" if len(version) > 8 else "version")
    return f"<div>{_element('dt', tr('Version'))}<dd>{value}</dd></div>"


def _pod(name: str) -> str:
    """The replicas of a workload differ only in the end of their names, so that part is large."""
    found = POD_SUFFIX.fullmatch(name)
    start, end = found.groups() if found else ("", name)
    value = escape(start) + _element("b", end, "long" if len(end) > LONG_TITLE else "")
    return f"<div><dt>Pod</dt><dd>{value}</dd></div>"


def _element(tag: str, text: str, classes: str = "") -> str:
    """Return nothing for an empty text."""
    if not text:
        return ""
    shortened = text if len(text) <= TEXT_MAX else f"{text[:TEXT_MAX]}…"
    attribute = f' class="{classes}"' if classes else ""
    return f"<{tag}{attribute}>{escape(shortened)}</{tag}>"
