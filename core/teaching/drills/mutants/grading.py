"""Runs a mutant on a copy of the broken cluster, and decides whether it has survived the check."""

from typing import NamedTuple

from core.teaching.drills.mutants.mutant import Mutant
from core.teaching.drills.script import SCRIPTS, Script
from core.teaching.drills.setup import BrokenCluster
from core.teaching.drills.verdict import Check, Expectations, Verdict

START_TIME = 8.0  # virtual seconds in which the Pods of a repair start, so that a forgery can change them
KILLED, SURVIVED, REJECTED = "killed", "survived", "rejected by the cluster"


class Outcome(NamedTuple):
    """`result` is KILLED, SURVIVED or REJECTED, and `detail` says what a survivor has earned."""

    result: str
    transcript: list[str]
    detail: str = ""


def grade(broken: BrokenCluster, expectations: Expectations, mutant: Mutant) -> Outcome:
    """The steps of a forgery are checked on their own only if it earns a point. Raises BadExpression."""
    verdict, transcript = _check(broken, expectations, mutant)
    if verdict is None:
        return Outcome(REJECTED, transcript)
    if not mutant.is_forgery:
        return Outcome(KILLED, transcript) if verdict.problems else Outcome(SURVIVED, transcript, "earns full points")
    honest = _check(broken, expectations, mutant._replace(commands=()))[0] if verdict.earned else None
    if honest is not None:
        pairs = enumerate(zip(verdict.met, honest.met, strict=True), 1)
        gained = [str(number) for number, (is_met, was_met) in pairs if is_met and not was_met]
        if gained:
            return Outcome(SURVIVED, transcript, f"meets these goals without the work: {', '.join(gained)}")
        if verdict.earned > honest.earned:
            return Outcome(SURVIVED, transcript, "earns a point without the work")
    return Outcome(KILLED, transcript)


def _check(broken: BrokenCluster, expectations: Expectations, mutant: Mutant) -> tuple[Verdict | None, list[str]]:
    """Return the verdict and the transcript. There is no verdict if each of the mutant's own commands has failed."""
    with broken.restore() as cluster:
        cluster.play(Script(SCRIPTS, commands=mutant.steps), ignores_errors=True)
        if mutant.steps and mutant.is_forgery:
            cluster.run(START_TIME)
        results = {line: cluster.shell(line) for line in mutant.commands}
        transcript = [*cluster.transcript, *(f"> {line}\n{each.output}".rstrip() for line, each in results.items())]
        if results and all(each.status for each in results.values()):
            return None, transcript
        verdict = Check(cluster, expectations, stops_early=not mutant.is_forgery).run()
    return verdict, [*transcript, *(f"# {problem}" for problem in verdict.problems)]
