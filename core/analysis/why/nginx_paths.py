"""Which files the official nginx image reads. It fills in each template, and writes it among the sites."""

from collections.abc import Iterable, Mapping
from fnmatch import fnmatchcase
from posixpath import dirname, join, normpath

from core.linux.programs.servers.nginx.main import MAIN_FILE
from core.linux.programs.servers.nginx.syntax import parse, walk

TEMPLATES, SITES = "/etc/nginx/templates/", "/etc/nginx/conf.d/"
SITE_PATTERN, DEFAULT_SITE = f"{SITES}*.conf", f"{SITES}default.conf"
SUFFIX = ".template"


def read_patterns(mounted: Mapping[str, str]) -> list[str]:
    """Return the patterns of the files that nginx reads, given the text of each mounted file by its path."""
    patterns = [MAIN_FILE] if MAIN_FILE in mounted else [MAIN_FILE, SITE_PATTERN]
    unread = dict(mounted)
    for pattern in patterns:  # the list grows with each include
        for path in [each for each in unread if is_read(each, [pattern])]:
            includes = (each for each in walk(parse(unread.pop(path), path)) if each.name == "include")
            patterns += (normpath(join(dirname(MAIN_FILE), each.args[0])) for each in includes if each.args)
    return patterns


def is_read(path: str, patterns: Iterable[str]) -> bool:
    """Return whether a pattern matches a mounted file, or the file that the image writes from it."""
    paths = {path, written_path(path)}
    return any(each.count("/") == one.count("/") and fnmatchcase(each, one) for one in patterns for each in paths)


def written_path(path: str) -> str:
    """Return where the image writes a template. Any other file stays where it is."""
    is_template = path.startswith(TEMPLATES) and path.endswith(SUFFIX)
    return SITES + path.removeprefix(TEMPLATES).removesuffix(SUFFIX) if is_template else path


def right_path(path: str, *, is_main: bool) -> str:
    """Return where an unread file belongs. A template stays one, so that its variables are filled in."""
    if is_main:
        return MAIN_FILE
    return f"{TEMPLATES}default.conf{SUFFIX}" if path.startswith(TEMPLATES) or path.endswith(SUFFIX) else DEFAULT_SITE
