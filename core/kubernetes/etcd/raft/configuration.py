"""The membership of a Raft group, which changes by one member at a time.

If two sets of voters differ by one member, every majority of one overlaps every majority of the other. So two leaders
cannot be elected in one term, whichever configuration each member uses (thesis §4.1). That is why a change must be
committed before the next one begins.
"""

from typing import NamedTuple


class Configuration(NamedTuple):
    """The member IDs of a Raft group. Voters count toward the quorum, and learners only replicate the log."""

    voters: tuple[int, ...] = ()
    learners: tuple[int, ...] = ()

    @property
    def members(self) -> tuple[int, ...]:
        """The IDs of all voters and learners."""
        return self.voters + self.learners

    def with_learner(self, id: int) -> Configuration:
        """Return a copy with `id` added as a learner."""
        return Configuration(self.voters, (*self.learners, id))

    def with_voter(self, id: int) -> Configuration:
        """Return a copy in which `id` is a voter, and no longer a learner."""
        return Configuration(tuple(sorted((*self.voters, id))), _without(self.learners, id))

    def without(self, id: int) -> Configuration:
        """Return a copy with the member `id` removed."""
        return Configuration(_without(self.voters, id), _without(self.learners, id))


ConfigurationEntry = tuple[int, Configuration]
"""The log index of a membership change, and the resulting configuration. The initial one has index 0."""


def _without(ids: tuple[int, ...], gone: int) -> tuple[int, ...]:
    return tuple(id for id in ids if id != gone)
