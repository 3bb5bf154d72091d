"""What the result of a step depends on besides its lab run, so that the step is judged again only after that has changed."""

from dataclasses import dataclass, field
from typing import NamedTuple

from core.journal.events import Intervened
from core.models import Cluster
from core.models.homes import homes_with_id
from core.models.prepared import prepared_cursor
from core.teaching.attribution import authors
from core.teaching.expressions.compiling import Expression, stored_name
from core.teaching.expressions.last_command import TypedCommand, last_command
from core.teaching.expressions.query_filters import only
from core.terminal.workstation.command_errors import error_of
from core.terminal.workstation.home import history_of

LATER_WRITE = "SELECT MIN(revision) FROM core_revision WHERE cluster_id = %s AND revision > %s AND resource = %s"
LATER_ENTRY = "SELECT MIN(seq) FROM core_journalentry WHERE cluster_id = %s AND seq > %s AND kind = %s"
TERMINAL = "terminal"
"""Tells the page to request the step after each command (static/js/asking.js)."""
TRACKED = frozenset({"objects", "history", "journal", "began", "answers", "manual_roles"})
"""The variables that change only with a write, a journal entry, a reset or the lab run."""


class CommandInput(NamedTuple):
    """The last command in the history of a home directory, from the wall time `since`, and its error."""

    home_id: int
    since: float
    command: TypedCommand | None
    error: str

    @classmethod
    def read(cls, home_id: int, history: str, since: float) -> CommandInput:
        """Find the command in the content of the history, and add its error."""
        command = last_command(history, since)
        error = error_of(home_id, command.line, command.time) if command else ""
        return cls(home_id, since, command, error)

    def has_changed(self) -> bool:
        """Read the history again. A command that only looks at the cluster does not count."""
        return self.read(self.home_id, history_of(self.home_id), self.since) != self


@dataclass(slots=True)
class Inputs:
    """Collects what is read while a step is judged.

    resources    the resources whose objects or history were read
    kinds        the kinds of journal entry that were read
    has_actions  whether it matters if a person writes an object or injects a fault
    has_requests  whether it matters if the student sends a write that changes nothing
    has_instructor  whether an instructor has acted in the cluster, so that any write by a person matters
    is_volatile  whether something else was read, such as the time, the status or the network
    home         the id and the revision of the home directory, if it was read
    command      the student's last command, if the shell history was read
    """

    resources: set[str] = field(default_factory=set)
    kinds: set[str] = field(default_factory=set)
    has_actions: bool = False
    has_requests: bool = False
    has_instructor: bool = False
    is_volatile: bool = False
    home: tuple[int, int] | None = None
    command: CommandInput | None = None

    def add(self, expression: Expression) -> None:
        """Record the variables of an expression that is evaluated."""
        self.is_volatile |= not expression.names <= TRACKED
        self.resources.update(map(stored_name, expression.resources))
        if "manual_roles" in expression.names:
            self.kinds.add(Intervened.kind)
        for variable, name, values in (("history", "resource", self.resources), ("journal", "kind", self.kinds)):
            if variable in expression.names:
                wanted = only(expression.filters[variable], name)
                self.is_volatile |= wanted is None
                values.update(wanted or ())

    def have_changed(self, cluster: Cluster, revision: int, seq: int) -> bool:
        """Whether an input that is not volatile may have changed between this position and that of the row `cluster`."""
        if self.home and self.home not in [(each.pk, each.revision) for each in homes_with_id(self.home[0])]:
            return True
        if self.command and self.command.has_changed():
            return True
        has_writes, has_entries = cluster.revision != revision, cluster.journal_seq != seq
        writes = [(LATER_WRITE, revision, resource) for resource in self.resources if has_writes]
        entries = [(LATER_ENTRY, seq, kind) for kind in self.kinds if has_entries]
        return (
            _any_exists(cluster.pk, writes + entries)
            or (self.has_actions and (has_writes or has_entries) and authors.has_acted(cluster, revision, seq))
            or (self.has_requests and has_entries and bool(authors.student_requests(cluster, seq)))
            or (self.has_instructor and has_writes and authors.has_client_write(cluster, revision))
        )


def _any_exists(cluster_id: int, queries: list[tuple[str, int, str]]) -> bool:
    """Return whether any query finds a row, in one round trip. Each has its SQL, a position and a name."""
    if not queries:
        return False
    condition = " OR ".join(f"({sql}) IS NOT NULL" for sql, _, _ in queries)
    parameters: list[int | str] = [value for _, after, name in queries for value in (cluster_id, after, name)]
    with prepared_cursor() as cursor:
        cursor.execute(f"SELECT {condition}", parameters)
        return bool(cursor.fetchone()[0])
