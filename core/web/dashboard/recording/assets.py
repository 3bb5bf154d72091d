"""Collects the dashboard's current modules and styles for a recording. `static/js/recording/loader.js` runs them.

Each import becomes the module's path below `static/`, which the loader's import map resolves. A module in
`js/recording/replacements/` takes the place of the one with its name in `js/`, and only it can import the original.
"""

import posixpath
import re
from base64 import b64encode

from django.templatetags.static import static

from core.lib.instance.paths import STATIC
from core.web.common.static import served_bytes

ENTRY, STYLES = "js/recording/page.js", "css/recording.css"
REPLACEMENTS = "js/recording/replacements/"
NEED_A_SERVER = ("js/browser/", "js/export/", "js/editor/", "js/links/", "js/matrix/view.js", "js/terminal/")
UNUSED_LIBRARIES = ("codemirror", "htmx", "xterm")
ICON_PREFIX = "icon-"  # some icons have the ID of an element of the page

IMPORT = re.compile(r"""(\bfrom ?|\bimport[ (]?)['"](\.\.?/[\w./-]+\.js)['"]""")
STYLE_URL = re.compile(r"new URL\('([\w./-]+\.css)', import\.meta\.url\)")
SPRITE_URL = "new URL('../vendor/icons.svg', import.meta.url).pathname"  # fails in a blob: URL
STYLE_IMPORT = re.compile(r'@import "([\w-]+\.css)";')
FONT_URL = re.compile(r'url\("\.\./([\w/-]+\.woff2)"\)')


def source_of(path: str) -> str:
    """Return a static file as the server sends it."""
    return served_bytes(STATIC / path).decode()


def player_files(entry: str = ENTRY, styles: str = STYLES) -> dict[str, str]:
    """Return the text of each file that the player can load, by its path."""
    files: dict[str, str] = {}
    waiting = [entry, styles]
    while waiting:
        path = waiting.pop()
        if path not in files and not path.startswith(NEED_A_SERVER):
            files[path], used = (inlined_styles(path), []) if path.endswith(".css") else _module(path)
            waiting += used
    return files


def _module(path: str) -> tuple[str, list[str]]:
    """Return the module's text, and the paths that it refers to."""
    used = []

    def resolve(relative: str) -> str:
        target = posixpath.normpath(posixpath.join(posixpath.dirname(path), relative))
        replacement = REPLACEMENTS + target.removeprefix("js/")
        used.append(replacement if replacement != path and (STATIC / replacement).is_file() else target)
        return used[-1]

    text = IMPORT.sub(lambda found: f"{found[1]}'{resolve(found[2])}'", source_of(path).replace(SPRITE_URL, "''"))
    return STYLE_URL.sub(lambda found: f"import.meta.resolve('{resolve(found[1])}')", text), used


def inlined_styles(path: str) -> str:
    """Return a style sheet with its imports and fonts."""
    text = STYLE_IMPORT.sub(lambda found: inlined_styles(f"css/{found[1]}"), source_of(path))
    return FONT_URL.sub(lambda found: f'url("data:font/woff2;base64,{_base64(found[1])}")', text)


def _base64(path: str) -> str:
    return b64encode((STATIC / path).read_bytes()).decode()


def icon_sprite() -> str:
    """Return the icons as inline SVG."""
    return source_of("vendor/icons.svg").replace('<symbol id="', f'<symbol id="{ICON_PREFIX}')


def with_inline_icons(html: str) -> str:
    """Point the icons in rendered HTML at `icon_sprite`."""
    return html.replace(f"{static('vendor/icons.svg')}#", f"#{ICON_PREFIX}")


def licenses() -> str:
    """Return the licenses of the fonts, icons and libraries that a recording contains."""
    folder = STATIC / "vendor" / "LICENSES"
    paths = (path.relative_to(folder) for path in sorted(folder.rglob("*")) if path.is_file())
    used = (path for path in paths if path.parts[0] not in UNUSED_LIBRARIES)
    return "\n\n".join(f"{path}\n\n{(folder / path).read_text(encoding='utf-8')}" for path in used)
