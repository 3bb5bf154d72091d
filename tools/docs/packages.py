"""Generates the map of the packages in docs/internals/packages.md.

The first sentence of a package's docstring says what the package is. `Start with:` names the file to read first.
"""

import ast
import re
import tomllib
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
CORE = ROOT / "core"
CONTRACTS: list[dict[str, Any]] = tomllib.loads((ROOT / "pyproject.toml").read_text())["tool"]["importlinter"][
    "contracts"
]


@dataclass(frozen=True, slots=True)
class Manual:
    """The fixed fields of a package's docstring. A missing one is ''."""

    about: str
    start: str


def manual_of(package: Path) -> Manual:
    """Read from the folder's `__init__.py`, which is not imported."""
    text = " ".join((ast.get_docstring(ast.parse((package / "__init__.py").read_text())) or "").split())
    about = re.match(r".+?\.(?= |$)", text)
    start = re.search(r"Start with: `([^`]+)`", text)
    return Manual(about[0] if about else "", start[1] if start else "")


def packages_in(container: str) -> list[str]:
    """Return the packages that a contract orders in `container`, the highest first."""
    layers = [layer for each in CONTRACTS if each.get("containers") == [container] for layer in each["layers"]]
    names = [name for layer in layers for name in layer.split(" | ")]
    return [name for name in names if ROOT.joinpath(*container.split("."), name).is_dir()]


def as_table() -> str:
    """Return a table of the folders of `core` and their packages."""
    rows = ["| Package | Purpose | Start with |", "|---|---|---|"]
    for folder in packages_in("core"):
        manual = manual_of(CORE / folder)
        rows.append(f"| **`core/{folder}`** | {manual.about} | `{manual.start}` |")
        for name in packages_in(f"core.{folder}"):
            manual = manual_of(CORE / folder / name)
            rows.append(f"| `core/{folder}/{name}` | {manual.about} | `{manual.start}` |")
    return "\n".join(rows)
