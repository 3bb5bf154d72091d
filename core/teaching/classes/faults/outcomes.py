"""Counts the clusters that got a fault, and the reasons why the others did not."""

from collections import Counter
from dataclasses import dataclass, field

from core.lib.language import noted, tr, translate_noted, trn

APPLIED_TO_NONE = noted("{who} could not apply “{verb} {target}” to any cluster")
APPLIED_TO_ONE = noted("{who} applied “{verb} {target}” to 1 cluster")
APPLIED = noted("{who} applied “{verb} {target}” to {count} clusters")
SKIPPED = noted("skipped {number}: {why}")
SKIPPED_OTHERS = noted("skipped {count} in total")


@dataclass(slots=True)
class Outcome:
    """`skipped` counts the clusters by the reason, which is a `noted` sentence."""

    applied: int = 0
    skipped: Counter[str] = field(default_factory=Counter)

    def add(self, refusal: str) -> None:
        """Count one cluster. Without a refusal, it got the fault."""
        if refusal:
            self.skipped[refusal] += 1
        else:
            self.applied += 1

    def message(self) -> str:
        """Return the result in the reader's language."""
        done = trn("applied to {count} cluster", "applied to {count} clusters", self.applied)
        others = (tr(SKIPPED, number=number, why=translate_noted(why)) for why, number in self.skipped.most_common())
        return "; ".join([done, *others])

    def log_entry(self, who: str, verb: str, target: str, length_max: int) -> str:
        """Return the sentence to store for all consoles. It has the reasons only if they fit."""
        sentence = {0: APPLIED_TO_NONE, 1: APPLIED_TO_ONE}.get(self.applied, APPLIED)
        done = sentence.format(who=who, verb=verb, target=target, count=self.applied)
        reasons = [SKIPPED.format(number=number, why=why) for why, number in self.skipped.most_common()]
        entry = "; ".join([done, *reasons])
        if reasons and len(entry) > length_max:
            return f"{done}; {SKIPPED_OTHERS.format(count=self.skipped.total())}"
        return entry
