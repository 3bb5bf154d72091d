"""`kubectl taint`: adds and removes node taints. Reference: kubectl `pkg/cmd/taint/{taint,utils}.go`."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType
from core.lib.kube.taints import NO_EXECUTE, NO_SCHEDULE, PREFER_NO_SCHEDULE, taints_of
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Output
from core.terminal.kubectl.cli.output import report, send_patch

TAINT = re.compile(r"([^=:]+)(?:=([^=:]*))?(?::([^=:-]+))?(-)?")
EFFECTS = (NO_SCHEDULE, PREFER_NO_SCHEDULE, NO_EXECUTE)

NO_TAINTS = "error: at least one taint update is required"
ONLY_NODES = "error: invalid resource type {kind}, only node(s) is supported"
BAD_SPEC = "error: invalid taint spec: {word}"
BAD_EFFECT = "error: invalid taint effect: {effect}, unsupported taint effect"
IS_THERE = "error: node {node} already has {keys} taint(s) with same effect(s) and --overwrite is false"
NOT_THERE = 'error: taint "{taint}" not found'


class TaintChange(NamedTuple):
    """A taint to add, or to remove if its argument ends in `-`. A removal without an effect matches every effect."""

    key: str
    value: str
    effect: str
    is_off: bool

    def means(self, taint: Obj) -> bool:
        """Of a key there may be one taint for each effect."""
        return taint["key"] == self.key and self.effect in ("", taint["effect"])

    @property
    def taint(self) -> Obj:
        """As it stands in a node."""
        return {"key": self.key, "effect": self.effect} | ({"value": self.value} if self.value else {})


def taint(call: Invocation) -> Output:
    """`taint node worker-1 dedicated=db:NoSchedule` adds a taint, and `dedicated-` removes it."""
    words, overwrite = call.command.names, call.command.has("overwrite")
    specs = [word for word in words[1:] if "=" in word or ":" in word or word.endswith("-")]
    if not specs:
        raise Failed(NO_TAINTS)
    changes = [read(word) for word in specs]
    for target in call.with_names(word for word in words if word not in specs).targets():
        if target.row.name != "nodes":
            raise Failed(ONLY_NODES.format(kind=target.row.singular))
        node = call.get(target)
        taints = changed(target.name, taints_of(node), changes, overwrite=overwrite)
        node = send_patch(call, target, node, {"spec": {"taints": taints or None}}, PatchType.MERGE)
        yield report(call, node, did(changes, overwrite=overwrite))


def read(word: str) -> TaintChange:
    """`key=value:Effect`, `key:Effect`, `key:Effect-`, `key-`. Raises Failed."""
    key, value, effect, off = found.groups("") if (found := TAINT.fullmatch(word)) else ("", "", "", "")
    if key.endswith("-"):  # a key may have such signs within
        key, off = key[:-1], "-"
    if not key or not (effect or off):
        raise Failed(BAD_SPEC.format(word=word))
    if effect and effect not in EFFECTS:
        raise Failed(BAD_EFFECT.format(effect=effect))
    return TaintChange(key, value, effect, bool(off))


def changed(node: str, taints: Sequence[Obj], wanted: Sequence[TaintChange], *, overwrite: bool) -> list[Obj]:
    """The node's taints afterwards: new ones first, as kubectl has them. Pure. Raises Failed."""
    new = [each for each in wanted if not each.is_off]
    there = [each.key for each in new if any(each.means(taint) for taint in taints)]
    if there and not overwrite:
        raise Failed(IS_THERE.format(node=node, keys=",".join(there)))
    for each in wanted:
        if each.is_off and not any(each.means(taint) for taint in taints):
            raise Failed(NOT_THERE.format(taint=f"{each.key}:{each.effect}" if each.effect else each.key))
    return [each.taint for each in new] + [taint for taint in taints if not any(each.means(taint) for each in wanted)]


def did(wanted: Sequence[TaintChange], *, overwrite: bool) -> str:
    """In kubectl's words."""
    ways = {each.is_off for each in wanted}
    if overwrite or len(ways) > 1:
        return "modified"
    return "untainted" if True in ways else "tainted"
