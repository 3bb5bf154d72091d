"""The `setup` field of a step: a script that changes the cluster before the step opens. `setup_runner.py` runs it."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from core.simulator.engine.injection.dispatch import VERBS
from core.teaching.exercise_format.model.hidden_parts import parts_of
from core.teaching.parsing.fields import Fields
from core.teaching.parsing.problems import BadLab, Problems
from core.teaching.scripts.script import Script, read_script

TARGET_KINDS = sorted(
    {"controller", "etcd", "nodes", "pod", "service", *(part.partition("/")[0] for part in parts_of(1))}
)
TARGET_KINDS += ["cluster-autoscaler", "nodepool"]  # with `autoscale`
OTHER_TARGET = re.compile(r"etcd-\d+|(scheduler|controller-manager)-2|.*\{\w+\}.*|\$\w+|[A-Z-]+")


@dataclass(frozen=True, slots=True)
class Setup:
    """If it is hidden, the page shows neither its commands nor what they did.

    An implicit one only waits for the lab's application to start, so the page does not mention it.
    """

    script: Script
    is_hidden: bool
    is_implicit: bool = False

    @property
    def commands(self) -> str:
        """The commands with their input, as the page shows them."""
        return "\n".join(line for each in self.script.commands for line in (each.command, *each.given))


def read_setup(fields: Fields) -> Setup | None:
    """Read `setup` and `hide_setup`."""
    is_hidden, text = fields.take("hide_setup", bool, False), fields.take("setup", str, "")
    if not text.strip():
        if is_hidden:
            fields.report("'hide_setup' needs a 'setup'", "hide_setup")
        return None
    is_block = getattr(fields.nodes.get("setup"), "style", "") == "|"
    script = Script(fields.place)
    with fields.collecting():
        script = read_script(fields.place, text, fields.lines.get("setup", fields.line) + is_block)
        Problems(_unknown_targets(script)).raise_any()
    return Setup(script, is_hidden)


def _unknown_targets(script: Script) -> Iterator[BadLab]:
    """Only the kind of a target is known in advance, because a student can add nodes and Pods."""
    for exchange in script.commands:
        verb, target, *_ = *exchange.command.split(), "", ""
        if verb in VERBS and target.partition("/")[0] not in TARGET_KINDS and not OTHER_TARGET.fullmatch(target):
            problem = f"unknown target {target!r}; use an etcd member or one of: {', '.join(TARGET_KINDS)}"
            yield BadLab(script.place, exchange.line, problem)
