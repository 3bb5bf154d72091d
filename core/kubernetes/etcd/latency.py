"""Computes when Raft messages arrive if links or disks are slow, or if a user holds the messages.

A member sends nothing while it waits for an fsync, not even heartbeats. Entries that it gets meanwhile share the next
fsync. Simplified: etcd's leader sends entries during its own fsync, and this one sends them afterwards.
"""

import random
from collections.abc import Iterator, Mapping

from core.kubernetes.etcd.conditions import Conditions
from core.kubernetes.etcd.envelopes import INBOX_MAX, Envelope
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.raft import Message


def start_fsync(member: Member, seconds: float, time: float) -> None:
    """Write to the member's disk at `time`. The write joins an fsync that has not started, or waits for a new one."""
    if member.synced - seconds < time:
        member.synced = max(member.synced, time) + seconds


def schedule(message: Message, members: Mapping[int, Member], conditions: Conditions, time: float) -> Envelope | None:
    """Number a message that is sent at `time`, and decide when it arrives. Return None if it is lost."""
    sender, receiver = members[message.sender], members[message.receiver]
    if len(receiver.inbox) >= INBOX_MAX:
        return None
    number = max(member.numbered for member in members.values()) + 1
    for member in members.values():
        member.numbered = number
    link, leaves = conditions.link(sender.id, receiver.id), max(time, sender.synced)
    if conditions.is_held:
        return Envelope(number, time, time, message)
    delay = link.delay
    if link.loss or link.jitter:
        draw = random.Random(f"{sender.seed}:message:{number}")
        if draw.random() < link.loss:
            return None
        delay += draw.random() * link.jitter
    return Envelope(number, leaves, leaves + delay, message)


def in_flight(members: Mapping[int, Member]) -> Iterator[Envelope]:
    """Yield every message in flight, in no particular order."""
    return (envelope for member in members.values() for envelope in member.inbox)


def discard_orphans(members: Mapping[int, Member], time: float) -> None:
    """Discard what a killed member had not sent yet, and all messages of a member that was removed or wiped."""

    def survives(envelope: Envelope) -> bool:
        sender = members.get(envelope.message.sender)
        if sender is None or (sender.hard_state.blank and not envelope.message.blank):
            return False
        return sender.raft is not None or envelope.leaves <= time

    for member in members.values():
        if member.inbox:
            member.inbox = list(filter(survives, member.inbox))
