"""Shortens a name by leaving out the words that tell it least from the names beside it."""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator

from core.analysis.references.model import Address
from core.lib.kube.grouping import group_by
from core.lib.kube.resources import WORKLOADS
from core.web.dashboard.application.fields import shortened
from core.web.dashboard.application.model import Card
from core.web.dashboard.application.status import NAME_MAX

KIND_WORDS = frozenset({"deployment", "deploy", "depl", "statefulset", "daemonset", "service", "svc"})
LENGTH_KEPT = 12  # characters that fit on the narrowest card
OMITTED = re.compile(r"-?…(?:-…)*-?")


class ShortNames:
    """Compares the names of one resource in one namespace. All workloads count as one resource."""

    def __init__(self, addresses: Iterable[Address]) -> None:
        self._groups = group_by((each for each in addresses if each[0] != "replicasets.apps"), _group_of)
        self._counts: dict[tuple[str, str], Counter[str]] = {}
        self._form_counts: dict[tuple[tuple[str, str], frozenset[str]], Counter[str]] = {}

    def name_card(self, card: Card, address: Address) -> None:
        """Give a card the name of an object, and the forms for a card with less room."""
        name = address[2]
        card.short_names = list(self._forms(address)) if len(name) > LENGTH_KEPT else []
        fitting = (each for each in (name, *card.short_names) if len(each) <= NAME_MAX)
        card.name = next(fitting, "") or shortened([name, *card.short_names][-1], NAME_MAX)

    def _forms(self, address: Address) -> Iterator[str]:
        """Yield ever shorter forms, while they still differ from the forms that other names can have."""
        words, group = address[2].split("-"), _group_of(address)
        names = [name for _, _, name in self._groups.get(group, ())]
        if group not in self._counts:
            self._counts[group] = Counter(word for name in names for word in set(name.split("-")))
        counts = self._counts[group]
        most = max(1, len(names) / 2)
        common = (word for word in reversed(words) if word in KIND_WORDS or counts[word] > most)
        omitted: set[str] = set()
        for word in sorted(dict.fromkeys(common), key=lambda each: (each not in KIND_WORDS, -counts[each])):
            form = _without(address[2], omitted | {word})
            if form != "…" and not self._is_form_of_another(address, form, KIND_WORDS | omitted | {word}):
                omitted.add(word)
                yield form

    def _is_form_of_another(self, address: Address, form: str, omitted: frozenset[str]) -> bool:
        """Most names omit the same words, so the forms are counted once for each set of words."""
        group = _group_of(address)
        members = self._groups.get(group, ())
        if (group, omitted) not in self._form_counts:
            names = {name for _, _, name in members}
            self._form_counts[group, omitted] = Counter(_without(name, omitted) for name in names)
        is_own = address in members and _without(address[2], omitted) == form
        return self._form_counts[group, omitted][form] > int(is_own)


def _without(name: str, omitted: Collection[str]) -> str:
    return OMITTED.sub("…", "-".join("…" if word in omitted else word for word in name.split("-")))


def _group_of(address: Address) -> tuple[str, str]:
    return "workloads" if address[0] in WORKLOADS else address[0], address[1]
