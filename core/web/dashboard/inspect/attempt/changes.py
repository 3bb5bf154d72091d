"""What can be changed in thought before the scheduler decides again: something of a node, or what the pod asks for.

Words are read as kubectl reads them: `zone=a`, `dedicated=db:NoSchedule`, and `zone-` takes it off.
"""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from core.analysis.why.view import Objects
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.quantities import BadQuantity, canonical
from core.lib.kube.taints import taints_of
from core.lib.language import marked, tr
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.verbs.tainting import changed, read

NODES, PODS = "nodes", "pods"
NO_LABEL = marked("{text!r} is not a valid label: enter name=value to set a label, or name- to remove it")
NO_AMOUNT = marked("{text!r} is not a valid quantity of {what}: enter a value such as 4, 500m or 16Gi")


class NotSo(ValueError):
    """Nothing can be changed like that; the message explains why."""


def label(node: Obj, text: str) -> Obj:
    """Put one on, or take it off."""
    name, is_on, value = text.partition("=")
    if not name or (not is_on and not name.endswith("-")):
        raise NotSo(tr(NO_LABEL, text=text))
    labels = {**labels_of(node), name: value}
    if not is_on:
        labels = {known: value for known, value in labels_of(node).items() if known != name[:-1]}
    return {**node, "metadata": {**node["metadata"], "labels": labels}}


def taint(node: Obj, text: str) -> Obj:
    """Put one on, or take it off."""
    try:
        taints = changed(key_of(node).name, taints_of(node), [read(text)], overwrite=True)
    except Failed as error:
        raise NotSo(str(error).removeprefix("error: ")) from None
    return {**node, "spec": {**(node.get("spec") or {}), "taints": taints}}


def room(resource: str) -> Callable[[Obj, str], Obj]:
    """Give the node another amount of it for its pods."""

    def give(node: Obj, text: str) -> Obj:
        try:
            amount = canonical(text)
        except BadQuantity:
            raise NotSo(tr(NO_AMOUNT, text=text, what=resource)) from None
        status = node.get("status") or {}
        return {**node, "status": {**status, "allocatable": {**(status.get("allocatable") or {}), resource: amount}}}

    return give


def modest(pod: Obj, text: str) -> Obj:
    """It asks for nothing."""
    spec = {name: value for name, value in pod["spec"].items() if name not in ("resources", "overhead")}
    for group in ("initContainers", "containers"):
        if group in spec:
            spec[group] = [{**container, "resources": {}} for container in spec[group]]
    return {**pod, "spec": spec}


class Change(NamedTuple):
    """
    title     in the list of the form
    template  what was changed: of which node, and to what
    make      of the object and what was typed the object as it would be. Raises NotSo
    """

    title: str
    template: str
    make: Callable[[Obj, str], Obj]
    of: str = NODES


CHANGES = {
    # word in the address → what it stands for
    "label": Change(marked("the label"), marked("{node} had the label {text}"), label),
    "taint": Change(marked("the taint"), marked("{node} had the taint {text}"), taint),
    "cpu": Change(marked("this many CPUs"), marked("{node} had {text} allocatable CPU"), room("cpu")),
    "memory": Change(marked("this much memory"), marked("{node} had {text} of allocatable memory"), room("memory")),
    "pods": Change(marked("this Pod capacity"), marked("{node} had capacity for {text} Pods"), room("pods")),
    "requests": Change(
        marked("no resource requests on the Pod"), marked("the Pod had no resource requests"), modest, PODS
    ),
}
TAKEN_OFF = {
    "label": marked("{node} did not have the label {text}"),
    "taint": marked("{node} did not have the taint {text}"),
}


class Thought(NamedTuple):
    """One change: its word in CHANGES, of which node, and what was typed."""

    node: str
    change: str
    text: str

    @property
    def description(self) -> str:
        """`worker-1 had the label zone=a`, to be read behind "if"."""
        if self.change in TAKEN_OFF and self.text.endswith("-"):
            return tr(TAKEN_OFF[self.change], node=self.node, text=self.text[:-1])
        return tr(CHANGES[self.change].template, node=self.node, text=self.text)


class Changed:
    """`objects` with one of them in the place of another."""

    def __init__(self, objects: Objects, resource: str, obj: Obj) -> None:
        self.objects, self.resource, self.obj = objects, resource, obj

    def all(self, resource: str) -> list[Obj]:
        """Every object of `resource`."""
        found: Iterable[Obj] = self.objects.all(resource)
        if resource != self.resource:
            return list(found)
        return [self.obj if key_of(one) == key_of(self.obj) else one for one in found]


def think(objects: Objects, pod: str, thought: Thought) -> Changed:
    """The objects as they would be. Raises NotSo."""
    change = CHANGES.get(thought.change)
    if change is None:
        raise NotSo(tr("unknown change {name!r}; choose from: {known}", name=thought.change, known=", ".join(CHANGES)))
    namespace, _, name = pod.partition("/") if change.of == PODS else ("", "", thought.node)
    obj = objects.get(change.of, namespace, name)
    if obj is None:
        raise NotSo(tr("{name} did not exist at that time", name=name) if name else tr("no node was selected"))
    return Changed(objects, change.of, change.make(obj, thought.text))
