"""Plays a lab with an instructor's faults, and reads its goals and grade."""

import io
from dataclasses import replace
from functools import cache

from core.simulator.engine.lifecycle import checkpoint
from core.simulator.faults import act
from core.teaching.authoring.solutions.player import Player
from core.teaching.exercise_format.clauses import Must
from core.teaching.expressions.compiling import Expression
from core.teaching.runs.grading import grade
from core.teaching.scripts.virtual_cluster import VirtualCluster
from core.web.common.access.visitor import TEACHER
from tests.support.teaching.labs import words
from tests.support.teaching.labs.catalog import CATALOGUE


def play(desk, *lines):
    """`push VERB TARGET [PEER]` is the teacher's fault."""
    for line in lines:
        verb, *rest = line.split()
        if verb == "push":
            desk.at.run.has_teacher_faults = True
            act(desk.on.cluster, *words.named(rest, desk.look), by=TEACHER, now=lambda _: desk.on.now)
        else:
            words.execute(desk, line.split(), "")
    return desk


def desk_for(number):
    return words.Desk(next(CATALOGUE.glob(f"{number:02}-*")))


def begun(number, *lines):
    return play(desk_for(number), "begin", *lines)


@cache
def _state_after(number, lines):
    desk = begun(number, *lines)
    desk.on.host.server.flush_traces()
    state = checkpoint.take(desk.on.cluster, now=desk.on.now)
    desk.close()
    desk.on.cluster.delete()
    return state


def begun_after(number, *lines):
    """Begin a lab in a copy of the cluster that `lines` leave. They are played once, and must not answer a step."""
    state = _state_after(number, lines)
    desk = desk_for(number)
    cluster = VirtualCluster(checkpoint.put(state, "test"), state.time)
    desk.player = Player(desk.lab, cluster)
    desk.world = words.PlayedWorld(cluster)
    return desk


def goals(desk):
    """The standing of each `that` clause, and whether a `never` clause is broken."""
    found = list(zip(desk.at.step.wants, desk.at.judge().findings, strict=True))
    ticks = [finding.standing == "passed" for clause, finding in found if isinstance(clause, Must)]
    return ticks, any(finding.standing == "wrong" for clause, finding in found if not isinstance(clause, Must))


def graded(desk):
    return grade(io.BytesIO(words.handed_in(desk)))


def with_goals(desk, *conditions):
    """Replace the goals of the current step."""
    wants = tuple(Must("It holds.", Expression(condition)) for condition in conditions)
    steps = (replace(step, wants=wants) if step.id == "Pull the plug" else step for step in desk.at.lab.steps)
    desk.at.lab = replace(desk.at.lab, steps=tuple(steps))
