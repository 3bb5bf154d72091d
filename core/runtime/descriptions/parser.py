"""Reads a description, and turns it into an entry like those of the catalog."""

import re
import tomllib
from typing import Any

from core.runtime.descriptions.keys import BASE, IMAGE
from core.runtime.descriptions.values import QUOTED_MAX, InvalidValue, Path, table

KEY, SIZE_MAX = "image.toml", 64 << 10
LINE_MARK = "--at-line-"


def configmap_name(repository: str) -> str:
    """Return the name of the ConfigMap that can describe an image."""
    return "image." + repository.rpartition("/")[2].replace("_", "-")


def parse(description: str) -> dict[str, Any]:
    """Return a description's converted values. Raises ValueError, which names the key and its line."""
    if len(description) > SIZE_MAX:
        raise ValueError(f"it is larger than {SIZE_MAX >> 10} KiB")
    try:
        given: dict[str, Any] = table(IMAGE)(tomllib.loads(description))
    except RecursionError:
        raise ValueError("it is nested too deeply") from None
    except InvalidValue as error:
        raise ValueError(f"line {_line_of(description, error.path)}: {_dotted(error.path)} {error.problem}") from None
    return given


def entry_of(description: str) -> dict[str, Any]:
    """Return the catalog entry for a description. Raises ValueError."""
    given = parse(description)
    rules = [{"when": {name: ""}, "message": f"error: {name} is not set"} for name in given.get("required", ())]
    fixed = {"base": BASE, "size": 10, "layers": 2, "has": ["bash", "curl"], "env_errors": rules}
    return given | fixed | {"entrypoint": ["docker-entrypoint.sh"], "cmd": ["server"], "program": "server"}


def _dotted(path: Path) -> str:
    steps = (f"[{step}]" if isinstance(step, int) else f".{step[:QUOTED_MAX]}" for step in path)
    return "".join(steps).removeprefix(".")


def _line_of(description: str, path: Path) -> int:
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
            parent = tomllib.loads("\n".join(lines))
            for step in above:
                parent = parent[step]
            return next(int(each.rpartition("-")[2]) for each in parent if each.startswith(name + LINE_MARK))
        except (ValueError, LookupError, StopIteration):
            pass
    return _line_of(description, tuple(above))
