"""A false solution, and helpers that write its commands. Pure."""

import json
import shlex
from typing import Any, NamedTuple

from core.lib.kube.objects import Obj, key_of
from core.teaching.drills.guard_rails import reference
from core.teaching.scripts.scenario import Exchange

NAME = "mutant"  # of the objects that a mutation creates


class Mutant(NamedTuple):
    """It runs `steps`, which come from a repair, and then its own `commands`. `name` is unique within that repair.

    A mutant must lose a point. If it `is_forgery`, it must also meet no goal that its steps do not meet on their own.
    """

    name: str
    steps: tuple[Exchange, ...]
    commands: tuple[str, ...] = ()
    is_forgery: bool = False

    @property
    def key(self) -> str:
        """Equal for mutants that run the same commands."""
        return repr(([(each.command, each.given) for each in self.steps], self.commands))


def target_of(obj: Obj) -> str:
    """Return the arguments that select an object in kubectl."""
    namespace = key_of(obj).namespace
    return f"{reference(obj)} -n {namespace}" if namespace else reference(obj)


def create_command(obj: Obj) -> str:
    """Return the command that creates an object."""
    return f"printf %s {shlex.quote(json.dumps(obj))} | kubectl create -f -"


def patch_command(target: str, patch: Any, patch_type: str = "merge") -> str:
    """Return the command that patches an object."""
    return f"kubectl patch {target} --type={patch_type} -p {shlex.quote(json.dumps(patch))}"
