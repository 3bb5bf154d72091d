"""The sender of a request: a user, a student, the holder of a share link, or an anonymous visitor.

On an instance that has no logins and that other machines cannot reach, an anonymous visitor has every permission.
"""

from dataclasses import dataclass, field

from django.conf import settings
from django.contrib.auth.models import User
from django.db.models import QuerySet
from django.http import HttpRequest

from core.journal.actors import STUDENT, TEACHER
from core.lib.language import trc
from core.models import AssignmentWork, Cluster, Enrollment, TeamMember, ViewLink
from core.models.class_clusters import closed_clusters, is_closed
from core.models.cluster_ownership import Ownership, ownership_named, unclaimed_clusters
from core.models.running_exams import RunningExam, closing_exam
from core.simulator.jobs.protocol import Requester
from core.web.common.access import staff
from core.web.common.access.rights import MAY, Permission, Role

__all__ = ["STUDENT", "TEACHER", "Visitor", "visitor_of"]

EDITING = "editing_student"  # the session key of `Visitor.editing`
IN_STUDENT_CLUSTER = {staff.StaffRole.NONE: Role.MEMBER, staff.StaffRole.ASSISTANT: Role.ASSISTANT}


@dataclass(frozen=True, slots=True)
class Visitor:
    """At most one of `user`, `enrollment` and `link` is set.

    `work` is the enrolled student's work on the assignment that the request is about, or else on the one used last.
    `member` replaces `work` if the request is about the cluster of the student's team.
    `editing` is the `Ownership.editing_key` of the clusters in which an instructor has selected *Allow changes*.
    `exams` are the class exams that the browser's student is taking.
    `must_log_in` is the result of `requires_login` for an anonymous visitor. It is stored, because sockets cannot query.
    """

    user: User | None = None
    work: AssignmentWork | None = None
    link: ViewLink | None = None
    enrollment: Enrollment | None = None
    editing: int | str | None = field(default=None, compare=False)
    exams: tuple[RunningExam, ...] = ()
    member: TeamMember | None = None
    is_projected: bool = field(default=False, kw_only=True)  # see `projector.py`
    must_log_in: bool = field(default=False, compare=False)

    @property
    def own_cluster(self) -> Cluster | None:
        """The cluster of `member` or of `work`, as the permission check has read it."""
        if self.member is not None:
            return self.member.team.cluster
        return self.work.cluster if self.work else None

    @property
    def is_watchable(self) -> bool:
        """Whether others can read the commands that the visitor runs in `own_cluster`. An exam is never watched."""
        return self.member is not None or (self.work is not None and self.work.classroom.kind != "exam")

    @property
    def exam_closing_work(self) -> RunningExam | None:
        """The exam during which the visitor has no rights in the clusters of `work`, `member` or `link`."""
        return closing_exam(self.exams, self.work.pk if self.work else None) if self.exams else None

    @property
    def name(self) -> str:
        """The visitor's name for the journal and the API server. Empty for anonymous visitors and viewers."""
        if self.enrollment is not None:
            return STUDENT
        name = self.user.get_username() if self.user is not None else ""
        return f"user:{name}" if name == STUDENT else name

    @property
    def is_host(self) -> bool:
        """Whether the visitor may teach (see `Role.HOST`). Ask `rights` about a cluster."""
        if self.enrollment or self.work or self.link:
            return False
        return self.user.is_staff if self.user is not None else not (settings.IS_SHARED or self.must_log_in)

    def role(self, name: str = "") -> Role:
        """Return the role in the cluster `name`, or the site-wide role if `name` is empty."""
        role = self._role_outside_classes(name)
        if role != Role.HOST or not self.user or not name:
            return role
        if ownership := ownership_named(name):
            in_class = staff.role_in(ownership.course, self.user) if ownership.course else staff.StaffRole.NONE
            return IN_STUDENT_CLUSTER.get(in_class, role)
        return Role.MEMBER if is_closed(name, self.user.pk) else role

    def _role_outside_classes(self, name: str) -> Role:
        if self.is_host:
            return Role.HOST
        if self.exam_closing_work:
            return Role.STRANGER
        if self.link is not None:
            return Role.VIEWER if self.link.cluster.name == name else Role.STRANGER
        if self.member is not None:
            own = self.own_cluster
            return Role.STUDENT if own is not None and own.name == name else Role.STRANGER
        if self.work is not None and name:
            own = self.work.cluster
            is_own = (own is not None and own.name == name) or self.work.other_clusters.filter(name=name).exists()
            return Role.STUDENT if is_own else Role.STRANGER
        return Role.STRANGER if self.user is None else self._as_member(self.user, name)

    def _as_member(self, user: User, name: str) -> Role:
        """A cluster without an owner belongs to the instructors."""
        owner = Cluster.objects.filter(name=name).values_list("owner", flat=True).first() if name else None
        return Role.OWNER if owner == user.pk else Role.MEMBER

    def rights(self, name: str = "") -> frozenset[Permission]:
        """Return the permissions in the cluster `name`, or the site-wide ones if `name` is empty."""
        rights = MAY[self.role(name)]
        return rights & MAY[Role.ASSISTANT] if self.is_projected and name else rights

    def reviewed(self, name: str) -> Ownership | None:
        """Return the student or the team that works in the cluster `name`, if the visitor is there as an instructor."""
        ownership = None if self.enrollment or self.work or self.link else ownership_named(name)
        return ownership if ownership and ownership.is_for_students else None

    def is_read_only(self, name: str) -> bool:
        """Return whether the cluster is a student's or a team's, and the visitor has not chosen to change it."""
        ownership = self.reviewed(name)
        return ownership is not None and (self.editing is None or ownership.editing_key != self.editing)

    def may_change(self, name: str) -> bool:
        """Return whether the visitor may change the cluster now."""
        return Permission.WORK in self.rights(name) and not self.is_read_only(name)

    def offered(self, name: str) -> str:
        """Return the permissions for a page's `data-may`, which hides unavailable controls (static/css/side.css)."""
        withheld = {Permission.WORK} if self.is_read_only(name) else set()
        return " ".join(sorted(self.rights(name) - withheld))

    def clusters(self) -> QuerySet[Cluster]:
        """Return the clusters that the visitor may open, ordered by name."""
        every = Cluster.objects.select_related("owner", "forked_from", "student").order_by("name")
        if self.user:
            every = every.exclude(pk__in=unclaimed_clusters())
        if closed := staff.closed_courses(self.user):
            every = every.exclude(pk__in=staff.clusters_in(closed))
        if self.is_host and self.user:
            every = every.exclude(pk__in=closed_clusters(self.user.pk))
        if self.is_host or self.user is None:
            return every if self.is_host else every.none()
        return every.filter(owner=self.user)

    def whose(self, cluster: Cluster) -> str:
        """Return the name of the cluster's owner. Empty if it has none, or if the visitor owns it."""
        if getattr(cluster, "student", None) is not None:
            return "" if self.work is not None else trc("whose a cluster is", "a student")
        if cluster.guest and cluster.owner_id is None and hasattr(cluster, "team"):
            return "" if self.member is not None else trc("whose a cluster is", "a team")
        return cluster.owner.get_username() if cluster.owner is not None and cluster.owner != self.user else ""


def visitor_of(request: HttpRequest) -> Visitor:
    """Return the visitor that `core.web.common.guards.middleware` identified."""
    found: Visitor = getattr(request, "visitor", Visitor())
    return found


def requester_for(visitor: Visitor) -> Requester:
    """Return whose share a visitor's jobs use. As for pages, only a host has no limit."""
    if visitor.enrollment:
        return Requester(f"student {visitor.enrollment.pk}", is_limited=True)
    return Requester(f"user {visitor.user.pk}" if visitor.user else "local", is_limited=not visitor.is_host)
