"""Typed access to the parts of a lab that is a drill."""

from dataclasses import replace
from functools import partial
from typing import cast

from core.linux.kernel.inodes import Tree
from core.teaching.drills.baseline import ACCESS, VERSIONS, Setting
from core.teaching.drills.drill import Drill
from core.teaching.drills.exemptions import ReferenceRepairs
from core.teaching.drills.script import Script
from core.teaching.drills.setup import BrokenCluster
from core.teaching.drills.steps import Cause, Debrief, Repair, Ticket
from core.teaching.drills.verdict import Expectations
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.goals.home_files import mentioned_files


class DrillLab:
    """`lab` must be a drill."""

    def __init__(self, lab: Lab) -> None:
        assert lab.drill is not None, "callers pass only drills"
        self.card: Drill = lab.drill
        self.lab, self.scripts = lab, self.card.scripts
        self.ticket = cast("Ticket", lab.steps[0])
        self.repair, self.debrief = cast("tuple[Repair, Debrief]", lab.steps[-2:])

    @property
    def cause(self) -> Cause:
        """The diagnosis, which a task does not have."""
        step = self.lab.steps[1]
        assert isinstance(step, Cause), "callers test `card.is_task` first"
        return step

    @property
    def faulty_objects(self) -> tuple[str, ...]:
        """The objects that a correct diagnosis can name."""
        return () if self.card.is_task else self.cause.objects

    @property
    def uses_hosts_file(self) -> bool:
        """Whether entries in a hosts file are part of the exercise."""
        commands = [script.commands for script in (self.scripts.setup, *self.scripts.repairs)]
        goals = [each.commands for each in self.repair.criteria.conditions]
        text = repr((self.ticket.text, self.lab.beginning.objects, commands, goals))
        return "hostAliases" in text or "/etc/hosts" in text

    @property
    def checked_symptom(self) -> Script | None:
        """The commands that show the fault. Those without any expected output would also succeed after a repair."""
        has_output = any(each.expected for each in self.scripts.symptom.commands)
        return self.scripts.symptom if has_output and not self.card.is_task else None

    def files_for_learner(self, files: Tree) -> Tree:
        """Select from the set-up's files. In a repair drill, one that the ticket does not name could reveal the cause."""
        return files if self.card.is_task else mentioned_files(files, self.ticket.text)

    def baseline_to_store(self, baseline: frozenset[Setting] | None) -> list[list[str]]:
        """Return the settings that the checks of a run read."""
        criteria = self.repair.criteria
        is_read = {ACCESS: any(each.access for each in criteria.conditions), VERSIONS: criteria.changes is not None}
        return sorted(list(each) for each in baseline or () if is_read.get(each.rail, not self.card.is_task))

    def expectations(
        self, opened: float, baseline: frozenset[Setting] | None = None, broken: BrokenCluster | None = None
    ) -> Expectations:
        """Return what a check needs, for a run that opened at this virtual time. `broken` saves a set-up."""
        repairs = ReferenceRepairs(self.lab.beginning, self.scripts, self.card.seed, broken)
        expectations = Expectations(self.repair.criteria, self.lab.beginning.objects, self.card.namespace, opened)
        expectations = replace(expectations, own_overrides=repairs.own_overrides, uses_hosts_file=self.uses_hosts_file)
        expectations = replace(expectations, access_snapshot=partial(repairs.access_snapshot, baseline))
        versions = next((each.detail for each in baseline or () if each.rail == VERSIONS), "")
        expectations = replace(expectations, initial_versions=versions)
        expectations = replace(expectations, symptom=self.checked_symptom, is_symptom_reliable=repairs.end_symptom)
        if self.card.is_task or not baseline:
            return expectations
        return replace(expectations, baseline=baseline, exemptions=repairs.exemptions)
