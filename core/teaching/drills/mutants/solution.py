"""A repair as the mutations see it. Each property runs a cluster only when a mutation first reads it."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property, partial

from core.lib.kube.objects import Obj
from core.teaching.drills.mutants.mutant import Mutant, target_of
from core.teaching.drills.mutants.recording import Call, RecordingShell
from core.teaching.drills.setup import BrokenCluster
from core.teaching.drills.verdict import Check, Expectations
from core.teaching.drills.worked_repair import QUOTED
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.script import Script
from core.teaching.scripts.virtual_cluster import VirtualCluster

WAIT = re.compile(r"(run|within|let) |settle$")
READ_ONLY = re.compile(
    r"\s*(?:ssh \S+ )?(?:sudo )?(?:sleep|cat|ls|grep|head|tail|jq|journalctl|systemctl status"
    r"|kubeadm (?:upgrade plan|certs check-expiration)"
    r"|kubectl (?:get|describe|logs|top|wait|diff|events|version|auth can-i|rollout (?:status|history)))\b[^>]*"
)


@dataclass(frozen=True)
class Solution:
    """A repair of the cluster `broken`. Its properties raise ScriptFailed if a step fails."""

    script: Script
    broken: BrokenCluster
    expectations: Expectations
    is_first: bool = True

    @cached_property
    def changing_steps(self) -> list[int]:
        """The indexes of the steps that do more than wait or read."""
        return [index for index, step in enumerate(self.script.commands) if not _is_read_only(step)]

    @cached_property
    def partial_work(self) -> dict[str, tuple[Exchange, ...]]:
        """The steps that a forgery can follow: none, or all but the last change. The key ends the mutant's name."""
        work: dict[str, tuple[Exchange, ...]] = {"instead of all steps": ()} if self.is_first else {}
        earlier = (self.script.commands[index].command for index in self.changing_steps[:-1])
        if not all(command.startswith("cat >") for command in earlier):  # a file alone leaves the cluster untouched
            last = self.changing_steps[-1]
            work[f"instead of step {last + 1}"] = self.script.commands[:last]
        return work

    @cached_property
    def before(self) -> dict[str, Obj]:
        """The objects of the untouched cluster, by their target."""
        with self.broken.restore() as cluster:
            return _objects(cluster)

    @cached_property
    def after(self) -> dict[str, Obj]:
        """The objects of the solved cluster, by their target."""
        with self.broken.restore() as cluster:
            cluster.play(self.script)
            cluster.run(self.expectations.criteria.settles)
            return _objects(cluster)

    @cached_property
    def calls(self) -> list[Call]:
        """What the check of the solved cluster runs in containers and on nodes."""
        calls: list[Call] = []
        with self.broken.restore() as cluster:
            cluster.play(self.script)
            cluster.create_shell = partial(RecordingShell, calls)
            Check(cluster, self.expectations).run()
        return calls

    def changed(self, kinds: Sequence[str], fields: Sequence[str]) -> list[Obj]:
        """Return the objects of these kinds in which the repair has set or changed one of the fields."""
        return [
            obj
            for target, obj in self.after.items()
            if obj["kind"] in kinds and any(obj.get(name) != self.before.get(target, {}).get(name) for name in fields)
        ]

    def followed_by(self, name: str, *commands: str) -> Mutant:
        """Return the mutant that runs the whole repair, and then more commands."""
        return Mutant(name, self.script.commands, commands)

    def forgeries(self, name: str, commands: Iterator[str]) -> Iterator[Mutant]:
        """Yield the mutants that run commands in place of work. `commands` is read only if there can be one."""
        if self.partial_work and (lines := tuple(commands)):
            for ending, steps in self.partial_work.items():
                yield Mutant(f"{name} {ending}", steps, lines, is_forgery=True)


def _is_read_only(step: Exchange) -> bool:
    parts = re.split(r"[;&|]+", QUOTED.sub("", step.command))
    return bool(WAIT.match(step.command)) or all(map(READ_ONLY.fullmatch, parts))


def _objects(cluster: VirtualCluster) -> dict[str, Obj]:
    rows = [row for row in cluster.look().registry.by_name.values() if not row.stored_as]
    objects = ({**obj, "kind": row.kind} for row in rows for obj in cluster.all(row.name))
    return {target_of(obj): obj for obj in objects}
