"""What the first page offers: the exercises and demos of `play/`, and the address of the product."""

import json
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from core.teaching.demos.script_registry import load_script
from core.teaching.exercise_format.loading.curriculum import HEADINGS, PARTS
from core.teaching.exercise_format.loading.demo_files import scripts_in
from core.teaching.exercise_format.loading.loader import lab_name, read_lab
from core.teaching.exercise_format.loading.registry import folders, list_exercises, outage_names
from core.teaching.topics.topics import INTRODUCTION
from tools.site.folder import BuildError

PICTURES = ("pods", "controllers", "control-plane", "storage", "rbac")  # a topic for each of PARTS


def check_source(address: str, variable: str = "SOURCE") -> None:
    """Raise BuildError unless the address in the variable of `make site` is empty or can be published."""
    if address and not re.fullmatch(r"https://[\w-]+(\.[\w-]+)+(:\d+)?(/\S*)?", address):
        raise BuildError(
            f"{variable} must be an address such as https://example.org/k8s/, without a user name or password"
        )


def read_offers(play: Mapping[str, bytes], own: Path | None = None) -> dict[str, Any]:
    """Return the first page's context for the files of `play/`. Without them, it names no exercise."""
    offered = json.loads(play["play/offered.json"]) if play else {}
    reasons = offered.get("exercises", {})
    paths = {lab_name(path): path for path in [*folders(), *(list_exercises(own, "") if own else [])]}
    left = {name: (read_lab(paths[name], is_strict=False), reason) for name, reason in reasons.items()}
    introduction = left.pop(INTRODUCTION, None)
    groups = [[left.pop(name) for name in names if name in left] for names in (outage_names(), *PARTS.values())]
    if introduction:
        groups[1].insert(0, introduction)
    live = [name for name, reason in offered.get("demos", {}).items() if not reason]
    return {
        "introduction": INTRODUCTION if introduction and not reasons[INTRODUCTION] else "",
        "outages": groups[0],
        "parts": list(zip(map(HEADINGS.get, PARTS), PICTURES, groups[1:], strict=True)),
        "others": list(left.values()),
        "live_demos": live,
        "own_demos": [(name, load_script(path)) for name in live if own for path in scripts_in(own, name)],
        "megabytes": round(json.loads(play["play/manifest.json"])["bytes"] / 1e6) if play else 0,
    }
