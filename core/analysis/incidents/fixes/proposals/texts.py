"""Finds and replaces an address in the commands, variables and ConfigMaps of a Pod."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.incidents.fixes.proposals.model import Proposal
from core.analysis.references.inputs import PODS, Inputs
from core.analysis.references.model import Address, Field, Path
from core.analysis.references.names import CONFIGMAPS, used_by
from core.analysis.why.corrections.fields import fields_in
from core.lib.kube.objects import Obj, key_of


class Text(NamedTuple):
    """A field that a program reads."""

    address: Address
    path: Path
    text: str


def texts_of(inputs: Inputs, pod: Obj) -> Iterator[Text]:
    """Yield the commands, arguments and variables of a Pod, and the values of its ConfigMaps."""
    for path, value in fields_in(pod["spec"], ("spec",)):
        if {"command", "args", "value"} & {*path[-2:]}:
            yield Text(Field.of(PODS, pod).address, path, str(value))
    for resource, _, name in (each.rstrip("?").partition("/") for each in used_by(pod)):
        if resource == CONFIGMAPS and (obj := inputs.get(resource, key_of(pod).namespace, name)):
            address = Field.of(resource, obj).address
            yield from (Text(address, *each) for each in fields_in(obj.get("data") or {}, ("data",)))


def replaced_host(inputs: Inputs, caller: Obj, old: str, new: str) -> Iterator[Proposal]:
    """Replace a host in the Pod or in a ConfigMap. Outside a URL, a word that occurs twice need not be the host."""
    texts = list(texts_of(inputs, caller))
    word = rf"{re.escape(old)}(?![\w.=@-]|://)"
    in_url = re.compile(rf"(?:(?<=://)|(?<=@)){word}|(?<![\w./-]){word}(?=:\d)")
    for pattern in (in_url, re.compile(rf"(?<![\w./$-]){word}")):
        found = [each for each in texts if pattern.search(each.text)]
        if found and (pattern is in_url or len(found) == 1):
            for owner in {each.address for each in found}:
                yield Proposal(
                    owner, {each.path: pattern.sub(new, each.text) for each in found if each.address == owner}
                )
            return
