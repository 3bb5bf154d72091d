"""Reads a description, checks it, and applies the overrides of a tag."""

import re
import tomllib
from fnmatch import fnmatchcase
from typing import Any

from core.kubernetes.runtime.descriptions.entries import needs_shell, runs_server, to_entry
from core.kubernetes.runtime.descriptions.keys import DESCRIPTION, OF_ALIAS, OF_SERVER
from core.kubernetes.runtime.descriptions.values import QUOTED_MAX, InvalidValue, Path
from core.lib.apimachinery.pasting import toml_message

PREFIX, KEY, SIZE_MAX = "image.", "image.toml", 64 << 10
LINE_MARK = "--at-line-"


def configmap_name(repository: str) -> str:
    """Return the name of the ConfigMap that can describe an image."""
    return PREFIX + repository.rpartition("/")[2].replace("_", "-")


def parse(description: str) -> dict[str, Any]:
    """Return a description's converted values. Raises ValueError, which names the key and its line."""
    if len(description) > SIZE_MAX:
        raise ValueError(f"it is larger than {SIZE_MAX >> 10} KiB")
    description = description.removeprefix("\ufeff")
    try:
        given: dict[str, Any] = DESCRIPTION(tomllib.loads(description))
        _check_tags(given)
        _check_server(given)
    except tomllib.TOMLDecodeError as error:
        raise ValueError(toml_message(description, error)) from None
    except RecursionError:
        raise ValueError("it is nested too deeply") from None
    except InvalidValue as error:
        raise ValueError(f"line {line_of(description, error.path)}: {dotted(error.path)} {error.problem}") from None
    return given


def entry_of(description: str, tag: str = "") -> dict[str, Any]:
    """Return the catalog entry for one tag of a described image. Raises ValueError."""
    given = parse(description)
    for pattern, override in given.pop("by_tag", {}).items():
        if fnmatchcase(tag, pattern):
            given = _overridden(given, override)
    return given if "behaves_as" in given else to_entry(given)


def _overridden(given: dict[str, Any], override: dict[str, Any]) -> dict[str, Any]:
    """A tag adds to tables, puts its responses first, and replaces all other values."""
    merged = given | override
    for key, value in override.items():
        if isinstance(value, dict):
            merged[key] = given.get(key, {}) | value
        elif key == "responses":
            merged[key] = [*value, *given.get(key, ())]
    return merged


def _check_tags(given: dict[str, Any]) -> None:
    for pattern in given.get("by_tag", ()) if "tags" in given else ():
        if not any(fnmatchcase(tag, pattern) for tag in given["tags"]):
            raise InvalidValue("matches none of the image's tags", "by_tag", pattern)


def _check_server(given: dict[str, Any]) -> None:
    """Refuse keys that would have no effect. A tag's own script may replace the server of the other tags."""
    parts: dict[Path, dict[str, Any]] = {(): given}
    for tag, part in given.get("by_tag", {}).items():
        parts["by_tag", tag] = part
    for path, part in parts.items():
        if "behaves_as" in given | part:
            for key in (key for key in given | part if key not in OF_ALIAS):
                where = path if key in part else ()
                raise InvalidValue('has no effect together with "behaves_as"', *where, key)
        unused = [key for key in OF_SERVER if key in part]
        if unused and not runs_server(given | part):
            raise InvalidValue('has no effect unless the script runs the command "server"', *path, unused[0])
        if (given | part).get("distroless") and (needs_shell(given) or needs_shell(part)):
            where = path if "distroless" in part else ()
            raise InvalidValue('leaves no shell for "script", "commands" or "run"', *where, "distroless")


def dotted(path: Path) -> str:
    """Return a path as a message shows it."""
    steps = (f"[{step}]" if isinstance(step, int) else f".{step[:QUOTED_MAX]}" for step in path)
    return "".join(steps).removeprefix(".")


def line_of(description: str, path: Path) -> int:
    """Return the line of the last key in `path`.

    tomllib reports no positions. So this appends the line number to each key of that name, and parses the text again.
    """
    if not path:
        return 1
    *above, name = path
    if isinstance(name, str):
        key = re.compile(rf"(?<![\w-]){re.escape(name)}(?=[\"']?[ \t]*[=.\]])")
        lines = [key.sub(rf"\g<0>{LINE_MARK}{at}", line) for at, line in enumerate(description.split("\n"), 1)]
        try:
            parent: Any = tomllib.loads("\n".join(lines))
            for step in above:
                parent = parent[step]
            return next(int(each.rpartition("-")[2]) for each in parent if each.startswith(name + LINE_MARK))
        except ValueError, LookupError, StopIteration:
            pass
    return line_of(description, tuple(above))
