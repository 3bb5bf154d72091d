"""Raft by hand: delivering and dropping the messages in flight, forcing timeouts, transferring leadership, PreVote."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from core.kubernetes.etcd import latency
from core.kubernetes.etcd.envelopes import Envelope
from core.lib.impairments import ETCD
from core.lib.impairments.impairment import usage_error
from core.lib.language import noted, noted_n
from core.models import HOLD, NO_PREVOTE, Fault
from core.simulator.faults import impairing
from core.simulator.faults.acts import Act, NothingToDo

ALL = "all"


def release(act: Act) -> str:
    """End `hold`. The messages in flight arrive, and the members' timers run again."""
    if not Fault.open(act.cluster.pk).filter(kind=HOLD).exists():
        raise act.refuse(noted("the Raft messages are not held"))
    return impairing.clear(Act(act.transaction, act.verb, ETCD, HOLD))


def deliver(act: Act) -> str:
    """Deliver the messages that the argument selects. Their responses are in flight afterward."""
    messages = _handle(act, act.transaction.deliver)
    if len(messages) > 1:
        return noted_n("{count} message was delivered", "{count} messages were delivered", len(messages))
    return noted("{type} from {sender} was delivered to {receiver}", **messages[0])


def discard(act: Act) -> str:
    """Drop the messages that the argument selects."""
    messages = _handle(act, act.transaction.drop)
    if len(messages) > 1:
        return noted_n("{count} message was dropped", "{count} messages were dropped", len(messages))
    return noted("{type} from {sender} to {receiver} was dropped", **messages[0])


def campaign(act: Act) -> str:
    """Let the member's timer expire: a leader sends heartbeats, and any other member starts an election."""
    was_leader = act.member.leads
    with _refusals():
        act.transaction.force_timeout(act.target)
    if was_leader:
        return noted("{target} was made to send heartbeats", target=act.target)
    return noted("{target} was forced to time out", target=act.target)


def transfer(act: Act) -> str:
    """Have the leader hand over to the member."""
    with _refusals():
        has_taken_over = act.transaction.transfer_leadership(act.target)
    if has_taken_over:
        return noted("leadership was transferred to {target}", target=act.target)
    return noted("the leader began to transfer its leadership to {target}", target=act.target)


def propose(act: Act) -> str:
    """Have a member that considers itself the leader append an empty entry."""
    with _refusals():
        act.transaction.propose_empty(act.target)
    return noted("{target} appended an empty entry to its log", target=act.target)


def switch_pre_vote(act: Act) -> str:
    """Turn PreVote `on` or `off` in all members."""
    disabled = Fault.open(act.cluster.pk).filter(kind=NO_PREVOTE)
    if act.peer not in ("on", "off"):
        raise act.refuse(usage_error("prevote etcd on|off"))
    if disabled.exists() == (act.peer == "off"):
        raise act.refuse(
            noted("PreVote is already enabled") if act.peer == "on" else noted("PreVote is already disabled")
        )
    if not disabled.update(healed=act.now):
        Fault.objects.create(cluster=act.cluster, kind=NO_PREVOTE, target=ETCD, since=act.now)
    act.transaction.transport.load()
    return noted("PreVote was enabled") if act.peer == "on" else noted("PreVote was disabled")


def _handle(act: Act, action: Callable[[int], None]) -> list[dict[str, str]]:
    """Apply `action` to the selected messages, and return the type, sender and receiver of each."""
    names = {member.id: member.name for member in act.transaction.members}
    in_flight = sorted(latency.in_flight(act.transaction.transport.by_id), key=lambda envelope: envelope.id)
    if not in_flight:
        raise act.refuse(noted("no Raft message is in flight; use `hold etcd` to keep them waiting"))
    selected = [each for each in in_flight if act.peer in ("", ALL, str(each.id), ":".join(_ends(each, names)))]
    if not selected:
        raise act.refuse(noted("no message in flight matches {peer!r}; give an ID, SENDER:RECEIVER or all"))
    handled = []
    for envelope in selected if act.peer == ALL else selected[:1]:
        with _refusals():
            action(envelope.id)
        sender, receiver = _ends(envelope, names)
        handled.append({"type": envelope.message.type, "sender": sender, "receiver": receiver})
    return handled


def _ends(envelope: Envelope, names: dict[int, str]) -> tuple[str, str]:
    return names.get(envelope.message.sender, "?"), names.get(envelope.message.receiver, "?")


@contextmanager
def _refusals() -> Iterator[None]:
    try:
        yield
    except ValueError as error:
        raise NothingToDo(str(error)) from None


GROUP_VERBS = {"release": release, "deliver": deliver, "discard": discard, "prevote": switch_pre_vote}
MEMBER_VERBS = {"campaign": campaign, "transfer": transfer, "propose": propose}
