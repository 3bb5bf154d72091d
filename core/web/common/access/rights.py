"""The permissions of each role. Pages, WebSockets, the control API and buttons all use this table."""

from collections.abc import Mapping
from enum import StrEnum

from core.lib.language import marked

LOOKS_ON = marked("this link is read-only, so you cannot change the cluster")


class Permission(StrEnum):
    """The first three permissions are site-wide. The others apply to one cluster."""

    ENTER = "enter"
    """Log in, join a class, and see the server's status banner."""
    MAKE = "make"
    """List your clusters, create clusters, and start labs."""
    TEACH = "teach"
    """Run classes, and browse the tables in Django admin."""
    LOOK = "look"
    """View the dashboard, its panels and its history, but not the data of Secrets."""
    WORK = "work"
    """Inject faults, read and change every object, and download the cluster file and kubeconfig."""
    KEEP = "keep"
    """Share, fork and delete the cluster."""


class Role(StrEnum):
    """A visitor's role, site-wide or in one cluster."""

    HOST = "host"
    """An instructor, or any visitor of an instance that requires no login."""
    OWNER = "owner"
    """The user who created the cluster."""
    MEMBER = "member"
    """Any other user who is logged in."""
    ASSISTANT = "assistant"
    """An assistant of a class, in the clusters of its students."""
    STUDENT = "student"
    """A student, in the clusters of the student's own assignments."""
    VIEWER = "viewer"
    """A visitor who opened the cluster's share link."""
    STRANGER = "stranger"
    """A visitor without a login, or a student or viewer outside their cluster."""


MAY: Mapping[Role, frozenset[Permission]] = {
    Role.HOST: frozenset(Permission),
    Role.OWNER: frozenset({Permission.ENTER, Permission.MAKE, Permission.LOOK, Permission.WORK, Permission.KEEP}),
    Role.MEMBER: frozenset({Permission.ENTER, Permission.MAKE}),
    Role.ASSISTANT: frozenset({Permission.ENTER, Permission.MAKE, Permission.LOOK}),
    Role.STUDENT: frozenset({Permission.ENTER, Permission.LOOK, Permission.WORK}),
    Role.VIEWER: frozenset({Permission.ENTER, Permission.LOOK}),
    Role.STRANGER: frozenset({Permission.ENTER}),
}
