"""What is asked before something is deleted."""

from collections import Counter

from core.lib.language import tr, trn
from core.terminal.kubectl.target import Target
from core.web.dashboard.inspect.deletion.facts import Deletion
from core.web.dashboard.inspect.panel import Why, well, wrong


def why(found: Deletion) -> Why:
    """The sentence on top."""
    if not found.owned and not found.others:
        return well(tr("What else is deleted? Nothing: this object has no dependents."))
    if not found.owned:
        return wrong(tr("What else is deleted? {objects}.", objects=sums(found.others)))
    owned = tr(
        "{objects}. The garbage collector follows owner references and deletes objects whose owner is gone",
        objects=sums(found.owned),
    )
    if not found.others:
        return wrong(tr("What else is deleted? {objects}.", objects=owned))
    return wrong(tr("What else is deleted? {owned}. Also deleted: {others}.", owned=owned, others=sums(found.others)))


def sums(targets: tuple[Target, ...]) -> str:
    """`1 ReplicaSet and 4 Pods`."""
    *first, last = [
        trn("{count} {kind}", "{count} {kind}s", count, kind=kind)
        for kind, count in Counter(one.row.kind for one in targets).items()
    ]
    return tr("{first} and {last}", first=", ".join(first), last=last) if first else last
