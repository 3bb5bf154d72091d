"""Who belongs to a group, and the steps by which that changes: one member at a time.

Where two sets of voters differ by one member, any majority of the one shares somebody with any of the other: so nobody can
be elected or commit anything beside the rest, whichever of the two a member lives by (thesis §4.1). That is why a change
must be committed before the next one begins.
"""

from typing import NamedTuple


class Configuration(NamedTuple):
    """Ids of members. Voters make majorities; learners are sent everything, and count for nothing until promoted."""

    voters: tuple[int, ...] = ()
    learners: tuple[int, ...] = ()

    @property
    def members(self) -> tuple[int, ...]:
        """All whom a leader sends to."""
        return self.voters + self.learners

    def with_learner(self, id: int) -> "Configuration":
        """After `id` has joined."""
        return Configuration(self.voters, (*self.learners, id))

    def with_voter(self, id: int) -> "Configuration":
        """After the learner `id` was promoted."""
        return Configuration(tuple(sorted((*self.voters, id))), _without(self.learners, id))

    def without(self, id: int) -> "Configuration":
        """After `id` was removed."""
        return Configuration(_without(self.voters, id), _without(self.learners, id))


ConfigurationEntry = tuple[int, Configuration]
"""The index of the entry that brought a configuration, and the configuration. Index 0: the group began with it."""


def _without(ids: tuple[int, ...], gone: int) -> tuple[int, ...]:
    return tuple(id for id in ids if id != gone)
