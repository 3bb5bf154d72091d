"""A member that is put down and taken up again: only its owner can tell."""

from collections import deque

import pytest

from core.kubernetes.etcd.raft import HardState, Memory, Message, Raft, Role

pytestmark = pytest.mark.quick

IDS = (1, 2, 3)


class Trio:
    """Three members on whole wires. `is_handed_on`: after each tick others go on with their memory."""

    def __init__(self, *, is_handed_on: bool) -> None:
        self.is_handed_on = is_handed_on
        self.members = {id: Raft(id, IDS, seed="trio") for id in IDS}
        self.silent: set[int] = set()

    def tick(self) -> list[tuple[HardState, Memory]]:
        """One tick of everybody who is not silent; what each has on its disk and in its memory then."""
        for id, member in self.members.items():
            if id not in self.silent:
                member.tick()
                self.carry(member)
        if self.is_handed_on:
            self.members = {id: taken_up(member) for id, member in self.members.items()}
        return [(member.hard_state, member.memory) for member in self.members.values()]

    def carry(self, speaker: Raft) -> None:
        line: deque[Message] = deque(said_by(speaker))
        while line:
            message = line.popleft()
            if not {message.sender, message.receiver} & self.silent:
                self.members[message.receiver].step(message)
                line.extend(said_by(self.members[message.receiver]))


def said_by(member: Raft) -> tuple[Message, ...]:
    ready = member.ready()
    return ready.messages if ready is not None else ()


def taken_up(old: Raft) -> Raft:
    term, vote, _, blank = old.hard_state
    return Raft(old.id, IDS, seed=old.seed, log=old.log, term=term, vote=vote, blank=blank, memory=old.memory)


def test_a_member_taken_up_again_goes_on_as_it_was() -> None:
    kept, handed_on = Trio(is_handed_on=False), Trio(is_handed_on=True)
    terms = set()
    for tick in range(200):
        if tick % 50 == 49:  # so that there are elections, lost leaders and members that return
            newest = max(kept.members.values(), key=lambda member: (member.role is Role.LEADER, member.term))
            kept.silent = handed_on.silent = {newest.id}
        state = kept.tick()
        assert state == handed_on.tick()
        terms.add(max(hard.term for hard, _ in state))
    assert len(terms) > 3


def test_without_its_memory_a_member_starts_as_a_follower() -> None:
    alone = Raft(1, (1,), seed="alone")
    alone.campaign()
    assert alone.memory.role is Role.LEADER
    assert Raft(1, (1,), seed="alone", log=alone.log, term=alone.term).memory.role is Role.FOLLOWER


def test_who_holds_a_memory_cannot_give_it_another_role() -> None:
    memory = Raft(1, (1,), seed="alone").memory
    with pytest.raises(AttributeError):
        memory.role = Role.LEADER  # type: ignore[misc]
