"""etcd's space quota: filling the database, and the three steps that end the NOSPACE alarm."""

from collections.abc import Callable
from contextlib import suppress

from core.kubernetes.etcd import space
from core.kubernetes.etcd.membership import Refused
from core.lib.impairments import ETCD
from core.lib.language import noted
from core.simulator.faults.acts import Act, NothingToDo


def fill(act: Act) -> str:
    """Fill every member's database to its quota with simulated old revisions."""
    if space.alarms(act.cluster):
        raise act.refuse(noted("etcd has already raised the NOSPACE alarm"))
    _ask_etcd(lambda: space.fill(act.transaction))
    return noted(
        "{filled}: etcd raised the NOSPACE alarm, and accepts only reads and deletions",
        filled=noted("etcd was filled to its quota with simulated old revisions"),
    )


def compact(act: Act) -> str:
    """Discard all revisions but the newest."""
    _ask_etcd(lambda: space.compact(act.transaction))
    return noted("etcd was compacted; its database files keep their size until you defragment them")


def defragment(act: Act) -> str:
    """Shrink the database file of a member, or of every running member."""
    members = [member for member in act.transaction.members if member.runs] if act.target == ETCD else [act.member]
    if not any(member.runs for member in members):
        raise act.refuse(noted("{target} is not running, so it cannot be defragmented"))
    for member in members:
        space.defragment(act.transaction, member)
    return noted("{target} was defragmented", target=act.target)


def disarm(act: Act) -> str:
    """Clear the alarm."""
    _check_alarm(act)
    _ask_etcd(lambda: space.disarm(act.transaction))
    return noted("the NOSPACE alarm was disarmed; the next write raises it again if a database is still too large")


def reclaim(act: Act) -> str:
    """Compact, defragment and disarm in one step."""
    _check_alarm(act)
    with suppress(Refused):  # it may be compacted already
        space.compact(act.transaction)
    defragment(Act(act.transaction, act.verb, ETCD, ""))
    _ask_etcd(lambda: space.disarm(act.transaction))
    return noted("etcd was compacted and defragmented, and the NOSPACE alarm was disarmed")


def _check_alarm(act: Act) -> None:
    if not space.alarms(act.cluster):
        raise act.refuse(noted("etcd has no active alarm"))


def _ask_etcd(request: Callable[[], None]) -> None:
    try:
        request()
    except Refused as error:
        raise NothingToDo(str(error)) from None


VERBS = {"fill": fill, "compact": compact, "defrag": defragment, "disarm": disarm, "reclaim": reclaim}
