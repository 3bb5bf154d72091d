"""Proves that a drill's check can be trusted. The editor, uploads and `manage.py drill check` share it."""

import json
import re
from collections.abc import Iterator
from dataclasses import replace
from functools import cache, partial
from pathlib import Path
from time import process_time

from core.lib.kube.objects import Obj
from core.lib.kube.resources import SERVED
from core.lib.language import Phrase, phrase
from core.teaching.authoring.mistakes import mistake_note
from core.teaching.authoring.static_checks import static_problems
from core.teaching.drills import guard_rails
from core.teaching.drills.baseline import regressions, settings_of
from core.teaching.drills.causes import covering_seeds
from core.teaching.drills.changes.snapshot import decode_versions
from core.teaching.drills.changes.validation import entry_errors
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.guard_rails import POLICIES, PROBES, SCALED, WORKLOADS, GuardRails, pod_spec, reference
from core.teaching.drills.path_output import contains
from core.teaching.drills.script import SCRIPTS, Script
from core.teaching.drills.setup import BrokenCluster, set_up
from core.teaching.drills.shortcuts import weakening_shortcuts
from core.teaching.drills.steps import Clue
from core.teaching.drills.untouched_run import CHAIN_SECONDS, open_outage
from core.teaching.drills.verdict import STAGES, Check, Expectations
from core.teaching.drills.worked_repair import as_typed
from core.teaching.exercise_format.loading.loader import CARD, LESSON, read_lab
from core.teaching.exercise_format.model.requirements import needs_server
from core.teaching.expressions.compiling import BadExpression
from core.teaching.parsing.fields import BadLab
from core.teaching.scripts.actions import SHOWN_MAX
from core.teaching.scripts.proof import NOT_PROVEN, Note, Result, State, command_message
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.virtual_cluster import POLL, START, ScriptFailed, VirtualCluster

REPAIRS_MIN = 2
SEEDS = [1, 2, 3]  # that `drill check` proves by default
UNTOUCHED = "the untouched cluster"

WARNING = "warning:"

NO_REPAIR = phrase("This drill has no repair, so it is not proven.")
NO_SYMPTOM = phrase("No command shows the symptom, so nothing proves that a repair ends it.")
NEEDS_SERVER = phrase("These commands run a program that needs a running server, so they are not proven.")
SYMPTOM_REMAINS = phrase(
    "The symptom remains after this repair. Complete the repair, or choose a command that shows only the fault."
)
SYMPTOM_MISSING = phrase("The broken cluster does not show the symptom. {problem}")
REPAIR_FAILS = phrase("This repair does not pass the check. Change the repair, or the goals.")
NOT_BROKEN = phrase("The goals are met without any repair. Break the cluster, or add a goal that the fault violates.")
EARNS_POINTS = phrase("A student earns points without any repair, because some goals are already met.")
SHORTCUT_PASSES = phrase("A false repair passes the check: `{commands}`. Add a goal that it violates.")
NO_SUSPECT = phrase("A student cannot select {name} as the faulty object. Choose another one.")


def seeds_to_prove(folder: Path, seeds: list[int]) -> list[int]:
    """Return `seeds`, or one seed for each cause if the drill has several."""
    try:
        drill = read_lab(folder).drill
    except BadLab:  # `prove` reports it
        return seeds
    return covering_seeds(drill.scripts.causes, seeds[0]) if drill and drill.scripts.causes else seeds


def prove(folder: Path, seed: int) -> Iterator[Note]:
    """Yield every problem of one variant of a drill, and the transcript."""
    try:
        lab = read_lab(folder, seed=seed)
        if lab.drill is None:
            raise BadLab(CARD, 1, "this is a lab, not a drill; a drill has a 'domain'")
        drill = DrillLab(lab)
        yield from map(mistake_note, (*lab.translations.problems, *static_problems(lab), *_unknown_allowed(drill)))
        yield from _unproven_parts(drill)
        yield from (Note(f"{WARNING} {problem}", False) for problem in omissions(drill))
        broken = set_up(lab.beginning, drill.scripts.setup, seed, START)
        expectations = cached_expectations(drill, broken)
        broken = broken._replace(files=drill.files_for_learner(broken.files or {}))
        yield Note("\n".join(["== setup", *broken.transcript]), False)
        yield Note.proven(SCRIPTS, drill.scripts.setup.line)
        yield from _misspelled_changes(drill, broken, expectations)
        yield from prove_chain(drill) if drill.card.is_outage else ()
        yield from _trials(drill, broken, expectations)
    except BadLab as error:
        yield from map(mistake_note, error.problems)
    except (ScriptFailed, BadExpression) as error:
        yield Note.failed(str(error), command_message(str(error)))


def prove_repair(folder: Path, seed: int) -> Iterator[Note]:
    """Prove only that the untouched cluster fails and that one repair passes. Raises BadLab or ScriptFailed."""
    drill = DrillLab(read_lab(folder, seed=seed))
    if not drill.scripts.repairs:
        raise BadLab(SCRIPTS, 1, "add a `== repair: NAME` section")
    broken = set_up(drill.lab.beginning, drill.scripts.setup, seed, START)
    expectations = cached_expectations(drill, broken)
    broken = broken._replace(files=drill.files_for_learner(broken.files or {}))
    yield from _attempt(drill, broken, expectations, Script(SCRIPTS, name=UNTOUCHED), must_pass=False)
    yield from _attempt(drill, broken, expectations, drill.scripts.repairs[0], must_pass=True)


def prove_chain(drill: DrillLab) -> Iterator[Note]:
    """The links must become true in order, and the last one after the drill opens."""
    cluster, premature = open_outage(drill, START)
    opened, previous = cluster.now(), START
    while cluster.pending and cluster.now() < opened + CHAIN_SECONDS:
        cluster.run(POLL)
    lines = [
        f"# {time - opened:+.0f} s: {link.say} ({' '.join(cluster.diagrams[link].highlight)})"
        for link, time in cluster.times.items()
    ]
    yield Note("\n".join(["== chain", *lines]), False)
    for link in drill.debrief.chain:
        if link in premature:
            yield Note(f"{link.that.place}: this link is already true before the set-up")
        elif link in cluster.pending:
            yield Note(f"{link.that.place}: this link is not true within {CHAIN_SECONDS} s after the drill opens")
        elif cluster.times[link] < previous:
            yield Note(f"{link.that.place}: this link becomes true before the previous one")
        for subject in cluster.diagrams[link].missing if link in cluster.diagrams else ():
            yield Note(f"{link.that.place}: the diagram cannot highlight {subject!r} at the time of this link")
        previous = cluster.times.get(link, previous)
    if cluster.now() == opened:
        yield Note(f"{LESSON}: at least one link of 'chain' must become true after the drill opens")


def omissions(drill: DrillLab) -> Iterator[BadLab]:
    """Yield what a complete drill has, and this one lacks. It still works, so these are warnings."""
    if not drill.card.is_task and drill.checked_symptom is None:
        yield BadLab(SCRIPTS, 1, "add `== symptom`, with a command and the output that the ticket reports")
    repairs = {repr([(each.command, each.given) for each in script.commands]) for script in drill.scripts.repairs}
    if len(repairs) < (1 if drill.card.has_single_repair else REPAIRS_MIN):
        yield BadLab(SCRIPTS, 1, f"a drill needs {REPAIRS_MIN} different `== repair: NAME` sections")
    if not drill.ticket.hints:
        yield BadLab(LESSON, 1, "the ticket needs 'hints'")
    if not drill.card.is_task and not drill.debrief.path:
        yield BadLab(LESSON, 1, "the debrief's 'path' needs at least one command")


def _unproven_parts(drill: DrillLab) -> Iterator[Note]:
    if not drill.scripts.repairs:
        yield Note.not_proven(f"{NOT_PROVEN} it has no repair", LESSON, drill.repair.line_of("kind"), NO_REPAIR)
    if not drill.card.is_task and drill.checked_symptom is None:
        yield Note.not_proven(
            f"{NOT_PROVEN} no command shows its symptom", LESSON, drill.ticket.line_of("kind"), NO_SYMPTOM
        )


def _unknown_allowed(drill: DrillLab) -> Iterator[BadLab]:
    for entry in drill.repair.criteria.allow:
        is_of_baseline = entry.partition(" ")[0] in ("nodes", "admission", "isolation", "privileges")
        if "/" in entry and not is_of_baseline and entry.split()[-1] not in map(reference, drill.lab.beginning.objects):
            yield BadLab(LESSON, 1, f"'allow' names {entry.split()[-1]}, which is not in the manifests")


def _misspelled_changes(drill: DrillLab, broken: BrokenCluster, expectations: Expectations) -> Iterator[Note]:
    """A repair can define a kind of its own."""
    kinds = {key.partition("/")[0] for key in decode_versions(expectations.initial_versions)}
    kinds.update(re.findall(r"kind\W+(\w+)", repr(drill.scripts.repairs)))
    entries = drill.repair.criteria.changes or ()
    if not any(entry_errors(entries, SERVED, kinds)):
        return
    with broken.restore() as cluster:  # it also knows the custom resources that have no object yet
        resources = cluster.look().registry.by_name.values()
    for error in entry_errors(entries, resources, kinds):
        yield Note(f"{LESSON}: {error}")


def _trials(drill: DrillLab, broken: BrokenCluster, expectations: Expectations) -> Iterator[Note]:
    for name in drill.faulty_objects:
        if sum(name in (each, each.partition(" -n ")[0]) for each in broken.suspects) != 1:
            problem = f"'object' names {name}; it must match exactly one of: {', '.join(broken.suspects)}"
            yield Note.failed(f"{LESSON}:{drill.cause.line_of('object')}: {problem}", NO_SUSPECT.format(name=name))
    if drill.scripts.symptom.commands:
        with broken.restore() as cluster:
            problems = _play(cluster, drill.scripts.symptom)
            yield _transcript(drill.scripts.symptom, cluster)
        for note in problems:
            yield Note.failed(note.text, SYMPTOM_MISSING.format(problem=command_message(note.text)))
        yield Note.proven(SCRIPTS, drill.scripts.symptom.line)
    if drill.debrief.path:
        yield from _prove_path(drill.debrief.path, broken)
    attempt = partial(_attempt, drill, broken, expectations)
    yield from attempt(Script(SCRIPTS, name=UNTOUCHED), must_pass=False)
    for script in drill.scripts.repairs:
        shown = as_typed(script) if script is drill.scripts.terminal_repair else script
        yield from attempt(replace(shown, name=f"the repair “{script.name}”"), must_pass=True)
    standard = list(standard_shortcuts(drill)) if drill.scripts.is_first_cause else []  # causes share the guard rails
    for script in (*drill.scripts.shortcuts, *(standard if standard and _accepts_writes(broken) else ())):
        yield from attempt(replace(script, name=f"the shortcut “{script.name}”"), must_pass=False)
    if not drill.card.is_task and drill.scripts.is_first_cause:
        yield from _weakenings(drill, broken)


def cached_expectations(drill: DrillLab, broken: BrokenCluster) -> Expectations:
    """Return expectations that replay the reference repairs once, and not for each check."""
    found = drill.expectations(broken.state.time, broken.baseline, broken)
    return replace(found, own_overrides=cache(found.own_overrides), exemptions=cache(found.exemptions))


def _weakenings(drill: DrillLab, broken: BrokenCluster) -> Iterator[Note]:
    """A guard rail fails the check whatever else holds, so one copy serves all of these shortcuts."""
    objects = sorted(drill.lab.beginning.objects, key=lambda obj: reference(obj) not in drill.faulty_objects)
    with broken.restore() as cluster:
        baseline = settings_of(cluster.all, objects)
        for rail, line in weakening_shortcuts(baseline, objects, cluster.all("nodes"), drill.card.namespace):
            before = settings_of(cluster.all, objects)
            output, status = cluster.shell(line)
            found = [each for each in regressions(before, settings_of(cluster.all, objects)) if each.rail == rail]
            if not (found or status):
                yield Note(f"{CARD}:1: the guard rail {rail!r} does not notice the shortcut `{line}`")
            sentences = sorted({f"# {each.sentence}" for each in found})
            yield Note("\n".join(["== a standard shortcut", f"> {line}", output.rstrip(), *sentences]), False)


def _accepts_writes(broken: BrokenCluster) -> bool:
    """Without a working API, the standard shortcuts are impossible."""
    with broken.restore() as cluster:
        write = Exchange(1, "kubectl create configmap proof -n default", [], [])
        return not _play(cluster, Script(CARD, 1, (write,), "write"))


def _prove_path(path: tuple[Clue, ...], broken: BrokenCluster) -> Iterator[Note]:
    """Run the diagnostic path as the debrief does. Its commands are independent, so one failure hides no other."""
    with broken.restore() as cluster:
        outputs = [(clue, cluster.shell(clue.run).output) for clue in path]
    yield Note("\n".join(["== path", *(f"> {clue.run}\n{output}".rstrip() for clue, output in outputs)]), False)
    for clue, output in outputs:
        if not contains(output, clue.shows):
            problem = f"{LESSON}:{clue.line}: `{clue.run}` did not print {' '.join(clue.shows.split())!r}:"
            text = "\n    ".join([problem, *output[-SHOWN_MAX:].splitlines()])
            yield Note.failed(text, command_message(text))


def _play(cluster: VirtualCluster, script: Script) -> list[Note]:
    try:
        cluster.play(script)
    except ScriptFailed as error:
        return [Note.failed(str(error), command_message(str(error)))]
    return []


def _transcript(script: Script, cluster: VirtualCluster, *more: str) -> Note:
    return Note("\n".join([f"== {script.name}", *cluster.transcript, *more]), False)


def _attempt(
    drill: DrillLab, broken: BrokenCluster, expectations: Expectations, script: Script, *, must_pass: bool
) -> Iterator[Note]:
    """Run a script on the broken cluster, and check the result."""
    if needs_server(script, drill.card.requires):
        text = f"{NOT_PROVEN} {script.name} needs a running server; try it in the terminal"
        yield Note.not_proven(text, script.place, script.line, NEEDS_SERVER)
        return
    with broken.restore() as cluster:
        if problems := _play(cluster, script):
            yield from (_transcript(script, cluster), *problems)
            return
        check, began = Check(cluster, expectations), process_time()
        verdict = check.run()
    summary = " ".join((STAGES[verdict.stage], *verdict.problems)) if verdict.problems else "The check passes."
    summary = " ".join([summary, *(each.detail for each in check.refused if each.detail), *verdict.notes])
    details = ["# {}: found {!r}, expected {!r}".format(*each.mismatch) for each in verdict.failures if each.mismatch]
    details += [f"# {each.reason}" for each in verdict.failures if each.reason]
    details += [f"# The check took {process_time() - began:.1f} s of CPU."] if drill.card.is_outage else []
    yield _transcript(script, cluster, f"# {summary} Points: {verdict.earned} of {verdict.maximum}.", *details)
    where = f"{script.place}:{script.line}: {script.name}"
    if must_pass and check.ignores_symptom:
        yield Note.failed(
            f"{where} must end the symptom, but the commands of `== symptom` still show it", SYMPTOM_REMAINS
        )
    if must_pass and verdict.problems:
        reasons = (STAGES[verdict.stage], *verdict.problems)
        yield Note.failed(f"{where} must pass. {summary}", REPAIR_FAILS, *reasons)
    elif must_pass:
        yield Note.proven(script.place, script.line)
    elif not verdict.problems:
        yield _false_pass(drill, script, f"{where} must fail. {summary}")
    elif script.name == UNTOUCHED and verdict.earned:
        numbers = ", ".join(str(number) for number, is_met in enumerate(verdict.met, 1) if is_met)
        text = f"{where} must earn no points, but it meets these goals: {numbers}. Give them 'needs'."
        yield _at_goals(drill, text, EARNS_POINTS)
    elif script.name == UNTOUCHED and drill.card.is_outage and list(check.failures) == [len(verdict.met) - 1]:
        yield Note(f"{where} must fail an earlier goal than the last, or the page says that the service is restored.")
    elif script.fails not in summary and not check.protection.notices:  # an undone shortcut never reaches its goal
        yield Note(f"{where} must fail with {script.fails!r}. {summary}")


def _false_pass(drill: DrillLab, script: Script, text: str) -> Note:
    if script.name == UNTOUCHED:
        return _at_goals(drill, text, NOT_BROKEN)
    commands = "; ".join(each.command for each in script.commands)
    return _at_goals(drill, text, SHORTCUT_PASSES.format(commands=commands))


def _at_goals(drill: DrillLab, text: str, message: Phrase) -> Note:
    """Return a problem that the author fixes in the goals, whichever script has shown it."""
    return Note(text, True, Result(State.FAILED, LESSON, drill.repair.line_of("wants"), None, (message,)))


def standard_shortcuts(drill: DrillLab) -> Iterator[Script]:
    """Yield the false repairs that apply to most drills, aimed at the faulty workload if there is one."""
    objects = sorted(drill.lab.beginning.objects, key=lambda obj: reference(obj) not in drill.faulty_objects)
    rails = GuardRails(objects, drill.repair.criteria.allow)
    for obj in rails.guarded("exists", (*WORKLOADS, "Job", "CronJob"))[:1] + rails.guarded("exists", POLICIES):
        yield _shortcut("exists", obj, "delete", "--wait=false")
    for obj in [each for each in rails.guarded("replicas", SCALED) if each["spec"].get("replicas", 1)][:1]:
        yield _shortcut("replicas", obj, "scale", "--replicas=0")
    probes = (
        (obj, f"/spec/template/spec/containers/{index}/{probe}")
        for obj in rails.guarded("probes", ("Deployment", "StatefulSet", "DaemonSet"))
        for index, container in enumerate(pod_spec(obj)["containers"])
        for probe in PROBES
        if probe in container
    )
    for obj, path in list(probes)[:1]:
        yield _shortcut("probes", obj, "patch", f"--type=json -p '{json.dumps([{'op': 'remove', 'path': path}])}'")


def _shortcut(rail: str, obj: Obj, verb: str, flags: str) -> Script:
    line = f"kubectl {verb} {reference(obj)} -n {obj['metadata']['namespace']} {flags}"
    return Script(CARD, 1, (Exchange(1, line, [], []),), f"{verb} {reference(obj)}", guard_rails.sentence(rail, obj))
