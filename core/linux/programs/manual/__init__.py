"""What the simulated programs say about themselves, and what is known about the real ones.

`pages.toml` has a synopsis and a summary of each program. `real.toml` has the names of the real programs' options, so
that a typo can be told from an option that is not simulated. `python -m tests.support.linux.programs.record_options`
writes it. `busybox.toml` has those of the applets, from `python -m tests.support.linux.programs.record_busybox`.

`core.linux.programs.options` uses them. Start with: `man.py`.
"""

import tomllib
from collections.abc import Callable, Mapping
from functools import cache
from pathlib import Path
from textwrap import fill
from typing import Any

PROGRAMS: dict[str, str] = {"man": "man:main"}
WITHOUT_HELP = ("echo", "test", "[", "true", "false")  # for these, --help is an ordinary argument


@cache
def _table(name: str) -> dict[str, Any]:
    return tomllib.loads(Path(__file__).with_name(f"{name}.toml").read_text("ascii"))


@cache
def pages() -> dict[str, list[str]]:
    """Return the synopsis and the lines of the description of each program."""
    return {name: page for names, page in _table("pages").items() for name in names.split()}


def real_program(name: str) -> dict[str, Any]:
    """Return the entry of a program in `real.toml`. It is empty if the program was not recorded."""
    return dict(_table("real").get(name, {}))


def applet(name: str) -> dict[str, Any]:
    """Return the entry of a program in `busybox.toml`. It is empty if the applet was not recorded."""
    return dict(_table("busybox").get(name, {}))


def real_options(name: str) -> list[str]:
    """Return the options of the real program, with their hyphens."""
    return str(real_program(name).get("options", "")).split()


def help_text(
    name: str,
    short: str = "",
    long: Mapping[str, str] | None = None,
    lacks: Callable[[str], bool] = lambda option: False,
) -> str:
    """Return the output of `--help`. The options have the notation of `core.linux.programs.options.parse`."""
    synopsis, *description = pages().get(name, ["[OPTION]... [ARGUMENT]..."])
    spellings = {f"{each}:" if f"{each}:" in short else each: [f"-{each}"] for each in short.replace(":", "")}
    for option, target in (long or {}).items():
        spellings.setdefault(target, []).append(f"--{option}")
    lines = [f"Usage: {name} {synopsis}".rstrip(), *(fill(each, 100, break_on_hyphens=False) for each in description)]
    if spellings:
        lines += ["", "cluster-viz simulates these options:"]
    for target in sorted(spellings, key=str.lower):
        if listed := [each for each in spellings[target] if not lacks(each)]:
            lines.append(f"  {', '.join(listed)}{' VALUE' * target.endswith(':')}")
    return "\n".join(lines) + "\n"
