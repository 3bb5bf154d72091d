"""Renders the site's first page and the manual, and collects the files that they use.

Templates link from the site's root, as they do on an instance. `_render` makes each link relative and lets it name a
file, so that it works under any path prefix and without a server.
"""

import posixpath
import re
from collections.abc import Sequence
from typing import Any

from django.conf import settings
from django.template.loader import render_to_string
from django.utils import translation

from core.lib.instance.paths import STATIC
from core.lib.language import ENGLISH, LANGUAGES, speaking
from core.teaching.demos.script import Script
from core.teaching.demos.script_registry import by_topic
from core.web.dashboard.gallery import WELCOME
from core.web.dashboard.manual.files import attachment_names, path_of
from core.web.dashboard.manual.pages import all_pages, contents, navigation
from core.web.dashboard.manual.query import QUERY_MAX
from core.web.dashboard.recording.assets import licenses
from tools.site.search import search_data

FEATURED = "node"  # the demo that the first page plays
STYLES = ("css/tokens.css", "css/pages.css", "css/manual.css", "css/marks.css", "css/thumbnails.css", "css/site.css")
ASSETS = (*STYLES, "js/site/search.js", "icon.svg", "vendor/inter.woff2", "vendor/jetbrains-mono.woff2")
LINK_PATH = re.compile(r'\b(href|src|action)="(?!\w+:)([^"#?]+)')
INSTANCE_LINK = re.compile(r'<a href="http://127\.0\.0\.1[^>]*>(.*?)</a>')


def language_folder(code: str) -> str:
    """Return the start of the paths of the first page and the demos in this language."""
    return "" if code == ENGLISH else f"{code}/"


def first_pages(scripts: Sequence[Script], offers: dict[str, Any], source: str = "") -> dict[str, bytes]:
    """Return the first page in each language, by its path in the site. `source` is where to get the product."""
    files: dict[str, bytes] = {}
    # Without a server, a browser loads no icon from another file.
    offers = offers | {"inline_sprite": (STATIC / "vendor/icons.svg").read_text(encoding="utf-8"), "start": WELCOME}
    for code in LANGUAGES:
        with speaking(code), translation.override(code):
            context = offers | {"topics": _demos_by_topic(scripts), "featured": FEATURED, "source": source}
            files |= _render(language_folder(code), "site/index.html", context)
    return files


def _demos_by_topic(scripts: Sequence[Script]) -> dict[str, list[Script]]:
    names = {script.name for script in scripts}
    demos = {title: [script for script in offered if script.name in names] for title, offered in by_topic()}
    return {title: found for title, found in demos.items() if found}


def manual_files() -> dict[str, bytes]:
    """Return the manual and the files that all pages share, by their paths in the site."""
    files = {f"static/{name}": (STATIC / name).read_bytes() for name in ASSETS}
    files["licenses.txt"] = licenses().encode()
    files |= {f"manual/{address}": path_of(name).read_bytes() for address, name in attachment_names().items()}
    files |= _render("manual/", "manual/index.html", {})
    files |= _render("manual/search/", "site/search.html", {})
    files["manual/search/data.js"] = search_data()
    for page in all_pages():
        context = {"page": page, "chapters": navigation(page.address)}
        files |= _render(f"manual/{page.address}", "manual/page.html", context)
    return files


def _render(folder: str, template: str, context: dict[str, Any]) -> dict[str, bytes]:
    language = translation.get_language() or settings.LANGUAGE_CODE
    common = {
        "site_layout": "site/base.html",
        "styles": STYLES,
        "query_max": QUERY_MAX,
        "chapters": contents(),
        "play": f"/play/?lang={language}",
        "home": f"/{language_folder(language)}",
        "languages": [(code, name, f"/{language_folder(code)}") for code, name in LANGUAGES.items()],
    }
    html: str = render_to_string(template, common | context)
    html = INSTANCE_LINK.sub(r"<code>\1</code>", html)
    html = LINK_PATH.sub(lambda link: f'{link[1]}="{_relative_file(link[2], folder)}', html)
    return {f"{folder}index.html": html.encode()}


def _relative_file(path: str, folder: str) -> str:
    file = f"{path}index.html" if path.endswith("/") else path
    return posixpath.relpath(posixpath.join("/", folder, file), f"/{folder}")
