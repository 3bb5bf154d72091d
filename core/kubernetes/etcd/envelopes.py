"""A Raft message in flight, and its JSON form, which is stored in the database row of the receiving member."""

from dataclasses import astuple
from typing import Any, NamedTuple

from core.kubernetes.etcd.raft import Configuration, Message, Type

INBOX_MAX = 256  # messages in flight to one member; like etcd, a sender drops what does not fit into its buffer


class Envelope(NamedTuple):
    """A Raft message in flight, with its ID and delivery times.

    `leaves` is the virtual time at which the sender's fsync ends, and `due` that at which the message arrives.
    """

    id: int
    leaves: float
    due: float
    message: Message

    def stored(self) -> list[Any]:
        """Serialize the envelope as a list of JSON values."""
        *fields, _ = astuple(self.message)
        configurations = [(index, *held) for index, held in self.message.configurations]
        return [self.id, self.leaves, self.due, *fields, configurations]

    @classmethod
    def restored(cls, stored: list[Any]) -> Envelope:
        """Deserialize an envelope from the list that `stored` returned."""
        id, leaves, due, kind, *fields, configurations = stored
        message = Message(Type(kind), *fields)
        message.entries = tuple((term, first, last) for term, first, last in message.entries)
        message.configurations = tuple(
            (index, Configuration(tuple(voters), tuple(learners))) for index, voters, learners in configurations
        )
        return cls(id, leaves, due, message)
