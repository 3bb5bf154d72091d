"""Names the student's write that has broken a `never` goal."""

from dataclasses import replace

from core.lib.kube.objects import is_deleting
from core.lib.language import noted
from core.teaching.attribution.teacher_writes import SYSTEM
from core.teaching.exercise_format.clauses import Never
from core.teaching.goals.advice.behavior import Behavior
from core.teaching.goals.advice.changes import last_change
from core.teaching.goals.advice.near_misses import Advice
from core.teaching.goals.advice.reactions import reaction

BROKEN_BY = {
    "created": noted("This goal failed when you created the {kind} {name}."),
    "changed": noted("This goal failed when you changed the {kind} {name}."),
    "deleted": noted("This goal failed when you deleted the {kind} {name}."),
}


def violation(behavior: Behavior, goal: Never) -> list[Advice]:
    """Return the write and what has come of it, or nothing if the student's write was not the first match."""
    context = behavior.context
    match = replace(context, is_invariant=True).ask(goal.what)[0]
    if match.get("did") not in BROKEN_BY or match["by"].startswith(SYSTEM):
        return []
    address = match["resource"], match["namespace"], match["name"]
    if (write := behavior.last_write(address)) is None:
        return []
    did = "deleted" if is_deleting(match["object"]) else match["did"]
    texts = [BROKEN_BY[did].format(kind=match["object"]["kind"], name=match["name"])]
    if text := reaction(context, write, is_visitor=behavior.is_visitor):
        texts = [text] if write.is_deletion else [*texts, text]  # that sentence names the deletion itself
    elif change := last_change(context, write, goal.what.text, address[1], is_visitor=behavior.is_visitor):
        texts.append(change.text)
    return [Advice(text, (text,)) for text in texts]
