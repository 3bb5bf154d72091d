"""Counts the results of seeds, and tries the commands of their fixes."""

import json
from collections import Counter
from contextlib import closing

from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.analysis.incidents.clients import are_served
from tests.support.analysis.incidents.corrections import check_proposals
from tests.support.analysis.incidents.generator import Trial
from tests.support.analysis.incidents.readers import why
from tests.support.traffic.clusters import view_of
from tests.support.world import World

COLUMNS = (
    "seeds",
    "incident only",
    "harmful",
    "raised",
    "cause named",
    "wrong cause",
    "searched",
    "right fix",
    "wrong fix",
    "no commands",
    "no fix",
    "reverted",
    "misled",
)


def columns_of(trial: Trial) -> list[str]:
    """An incident without harm can be right: the old Pods of a stuck rollout still serve."""
    applies = {
        "seeds": True,
        "incident only": trial.incidents and not trial.is_harmful,
        "harmful": trial.is_harmful,
        "raised": trial.is_harmful and trial.incidents,
        "cause named": trial.is_harmful and trial.verdict == "named",
        "wrong cause": trial.is_harmful and trial.verdict == "blamed another",
    }
    return [column for column in applies if applies[column]]


def try_fix(world: World, searches: int = 2) -> tuple[str, list[str]]:
    """Run the commands of the first fix. Return the column that counts the result, and the commands.

    If there were several incidents, search again, as a user would.
    """
    check_proposals(view_of(world))
    found = json.loads(why(world, "--fix", "--json"))
    fixes = [each["fix"] for each in found if each["fix"]]
    commands = next((fix["commands"] for fix in fixes if fix["commands"]), [])
    if not commands:
        return "no commands" if fixes else "no fix", []
    if restores_service(world, commands):
        return "right fix", commands
    result, more = try_fix(world, searches - 1) if len(found) > 1 and searches > 1 else ("", [])
    return result if result == "right fix" else "wrong fix", commands + more


def restores_service(world: World, commands: list[str]) -> bool:
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        if any(shell.run(line).status for line in commands):
            return False
    for _ in range(8):
        world.run(20)
        if are_served(world):
            return True
    return False


def seeds_with_symptom(verdicts: Counter[str]) -> int:
    return verdicts.total() - verdicts["harmless"] - verdicts["false alarm"]


def is_accurate(verdicts: Counter[str]) -> bool:
    total = seeds_with_symptom(verdicts)
    return (
        verdicts["named"] >= 0.9 * total and verdicts["blamed another"] <= 0.01 * total and not verdicts["false alarm"]
    )


def ignores_decoys(counts: Counter[str], verdicts: Counter[str]) -> bool:
    return counts["misled"] <= 0.01 * seeds_with_symptom(verdicts)


def table(counts: dict[str, Counter[str]]) -> str:
    rows = [(kind, *(f"{row[column]:{len(column)}}" for column in COLUMNS)) for kind, row in counts.items()]
    return "\n".join("  ".join((f"{kind:9}", *cells)) for kind, *cells in [("kind", *COLUMNS), *rows])
