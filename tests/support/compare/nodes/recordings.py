"""Stores the results of a real cluster, and presents them in the manual."""

from pathlib import Path
from typing import Any

import yaml

FOLDER = Path(__file__).parent / "recorded"
SUMMARY = "summary"


class _Dumper(yaml.SafeDumper):
    def represent_scalar(self, tag: str, value: str, style: str | None = None) -> yaml.ScalarNode:
        return super().represent_scalar(tag, value, "|" if "\n" in value else style)


def read(name: str, folder: Path = FOLDER) -> dict[str, Any]:
    path = folder / f"{name}.yaml"
    return (yaml.safe_load(path.read_text()) or {}) if path.exists() else {}


def update(name: str, entries: dict[str, Any], folder: Path = FOLDER) -> None:
    text = yaml.dump(read(name, folder) | entries, Dumper=_Dumper, sort_keys=False)
    folder.mkdir(parents=True, exist_ok=True)
    (folder / f"{name}.yaml").write_text(f"# Written by `make compare NAME=nodes OPTIONS=--record`.\n{text}")


def as_tables() -> str:
    summary = read(SUMMARY)
    lines = [f"The real nodes ran {summary.pop('versions')}.", "", "| Area | Cases |", "|---|---|"]
    areas = sorted(path.stem for path in sorted(FOLDER.glob("*.yaml")) if path.stem != SUMMARY)
    lines += [f"| {area.capitalize()} | {len(read(area))} |" for area in areas]
    lines += ["", "| Disruption | Figure | Real | Simulated |", "|---|---|---|---|"]
    for name, sides in summary.items():
        title = name.replace("-", " ").capitalize()
        lines += [
            f"| {title} | {figure} | {real} s | {sides['simulated'][figure]} s |"
            for figure, real in sides["real"].items()
        ]
    return "\n".join(lines)
