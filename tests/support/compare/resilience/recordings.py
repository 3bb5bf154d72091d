"""Lists the designs, and stores their outcomes on a real cluster."""

from dataclasses import asdict
from pathlib import Path

import yaml

from tests.support.compare.resilience.agreement import Outcome

DESIGNS = {path.stem: path for path in sorted(Path(__file__).with_name("designs").glob("*.yaml"))}
FOLDER = Path(__file__).parent / "recorded"
HEADER = "# Measured on a real cluster. `python -m tests.support.compare.resilience` replaces this file.\n"


def read(fault: str) -> dict[str, Outcome]:
    entries = yaml.safe_load((FOLDER / f"{fault}.yaml").read_text())
    return {design: Outcome(**fields) for design, fields in entries.items()}


def write(fault: str, outcomes: dict[str, Outcome]) -> None:
    entries = {design: asdict(outcome) for design, outcome in outcomes.items()}
    text = yaml.safe_dump(entries, sort_keys=False, default_flow_style=None)
    FOLDER.mkdir(exist_ok=True)
    (FOLDER / f"{fault}.yaml").write_text(HEADER + text)


def as_table() -> str:
    columns = [read(fault) for fault in ("node", "drain", "rollout")]
    lines = ["| Design | Lost node | Drain | Rollout |", "|---|---|---|---|"]
    for design, path in DESIGNS.items():
        title = path.read_text().splitlines()[0].strip("# .")
        cells = " | ".join(_cell(column[design]) for column in columns)
        lines.append(f"| {title} | {cells} |")
    return "\n".join(lines)


def _cell(outcome: Outcome) -> str:
    if outcome.kind != "outage":
        return outcome.kind.capitalize()
    adjusted = f" ({outcome.outage_s - outcome.allowance_s} s)" if outcome.allowance_s else ""
    return f"{outcome.outage_s} s{adjusted}"
