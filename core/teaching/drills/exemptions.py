"""Exempts from a check's protections whatever a drill's own repairs do, such as draining a node."""

from contextlib import suppress
from dataclasses import dataclass, replace

from core.simulator.jobs.work import metered_separately
from core.teaching.drills.baseline import ACCESS, Exemptions, Setting, regressions
from core.teaching.drills.changes.machines import watched_settings
from core.teaching.drills.script import DrillScripts
from core.teaching.drills.setup import AFTER, BrokenCluster, set_up
from core.teaching.drills.tampering.override import ADOPTION, ANNOTATIONS, DESCRIPTIONS, IMAGES, MUTATION
from core.teaching.drills.tampering.protection import overrides_in
from core.teaching.drills.verdict import Check, Expectations
from core.teaching.exercise_format.model.lab import Beginning
from core.teaching.scripts.virtual_cluster import START, ScriptFailed


@dataclass(frozen=True, slots=True)
class ReferenceRepairs:
    """What it takes to replay the repairs of one variant."""

    beginning: Beginning
    scripts: DrillScripts
    seed: int
    broken: BrokenCluster | None = None  # the set-up at START, if the caller has it

    def _set_up(self) -> BrokenCluster:
        return self.broken or set_up(self.beginning, self.scripts.setup, self.seed, START)

    def access_snapshot(self, baseline: frozenset[Setting] | None) -> str:
        """Return the snapshot in a baseline. For a run that began without access goals, repeat the set-up."""
        if not any(each.rail == ACCESS for each in baseline or ()):
            baseline = self._set_up().baseline
        return next(each.detail for each in baseline or () if each.rail == ACCESS)

    def exemptions(self) -> Exemptions:
        """This costs a set-up, so call it only for a repair that would otherwise fail."""
        broken, found = self._set_up(), set[str]()
        for script in self.scripts.repairs:
            with broken.restore() as cluster, suppress(ScriptFailed):
                cluster.play(script)
                cluster.run(AFTER)
                current = watched_settings(cluster, self.beginning.objects)
                found |= {f"{each.rail} {each.reference}" for each in regressions(broken.baseline or current, current)}
        return Exemptions(frozenset(found), broken.baseline or frozenset())

    def end_symptom(self, expectations: Expectations) -> bool:
        """Return whether the symptom is gone after every repair that passes, of which there must be one.

        Otherwise it says nothing about a learner's repair. This costs a set-up, and a check of each repair.
        """
        with metered_separately():
            broken, has_passed = self._set_up(), False
        strict = replace(expectations, opened=broken.state.time, is_symptom_reliable=bool)
        strict = replace(strict, baseline=frozenset(), initial_versions="")  # those describe the learner's run
        for script in self.scripts.repairs:
            with metered_separately(), broken.restore() as cluster, suppress(ScriptFailed):
                cluster.play(script)
                check = Check(cluster, strict)
                has_passed |= not check.run().problems
                if check.is_symptom_left:
                    return False
        return has_passed

    def own_overrides(self) -> set[str]:
        """Return the keys of the set-up's overrides, and the category of each that a repair adds. This costs a set-up.

        Without a repair, nothing shows that the learner is not meant to change the simulation.
        """
        broken, originals = self._set_up(), self.beginning.objects
        with broken.restore() as cluster:
            found = {each.key for each in overrides_in(cluster, originals)}
        for script in self.scripts.repairs:
            with broken.restore() as cluster:
                with suppress(ScriptFailed):
                    cluster.play(script)
                cluster.run(AFTER)
                found |= {each.category for each in overrides_in(cluster, originals) if each.key not in found}
        if self.scripts.repairs:
            return found
        return found | {ADOPTION, ANNOTATIONS, DESCRIPTIONS, IMAGES, MUTATION}
