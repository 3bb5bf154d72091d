"""Django admin: a read-only view of the database tables, except for the learners' home directories.

Each table has invariants that only the code that writes it maintains: a committed revision never changes, an object
matches its revisions, a member's log follows Raft, and a component's state change increments the cluster's topology. Write
objects with kubectl, and clusters and faults with the dashboard, `manage.py` or `/api/`. Each list names its writer.

The tables grow to millions of rows, so no page asks a question whose cost grows with them: what is listed comes newest first
by the primary key, rows are counted up to a bound, searches look at the newest rows only, and filters offer what the code
knows, not what the table has.
"""

import json
from collections.abc import Callable, Iterable
from typing import Any, ClassVar

from django.contrib import admin
from django.contrib.admin.views.main import ChangeList
from django.core.paginator import Paginator
from django.db.models import Max, Model, QuerySet
from django.http import HttpRequest
from django.utils.functional import cached_property
from django.utils.html import format_html

from core.admin_access import VisibleClusters, visible_rows
from core.lib.instance.paths import COMMAND
from core.lib.kube.times import timestamp
from core.models import (
    ApiToken,
    Assignment,
    AssignmentWork,
    AuditBatch,
    ChallengeRun,
    ChaosExperiment,
    Cluster,
    ClusterObject,
    Component,
    Container,
    Course,
    DemoRun,
    DrillEvent,
    Enrollment,
    EtcdMember,
    Exam,
    ExamTask,
    ExperimentRun,
    Failure,
    Fault,
    Image,
    ImageRecord,
    JournalEntry,
    KernelTable,
    LabRun,
    LiveDrill,
    LogChunk,
    OwnPoll,
    Prediction,
    Revision,
    RoleState,
    Sandbox,
    SavedCheckpoint,
    ServerLoad,
    Team,
    TimedFault,
    ViewLink,
    VolumeContent,
    WaitingStudent,
    WebhookCall,
)

COUNTED = 10_000  # rows counted for the pages below a list; more are not paged through
SEARCHED = 100_000  # rows a search looks at, newest first
PER_PAGE = 50
JSON = (
    "value",
    "data",
    "memory",
    "runs",
    "groups",
    "admission",
    "etcd",
    "agenda",
    "hides",
    "guess",
    "bill",
    "steps",
)  # fields shown indented, and in no list
# Shown to nobody: with them one signs in as any service account or as a student, or reads a Secret.
SECRET = ("signing_key", "word", "packed_values")
BYTES = ("packed",)  # a file of its own

admin.site.site_header = admin.site.site_title = "cluster-viz"
admin.site.index_title = "Database tables (read-only)"


def newest(queryset: QuerySet[Any]) -> QuerySet[Any]:
    """As much of it as a search or a filter looks at."""
    last = queryset.model._default_manager.aggregate(last=Max("pk"))["last"] or 0
    return queryset.filter(pk__gt=last - SEARCHED)


class NewestFirst(ChangeList):
    """A list in the order of the primary key, whatever the address asks for: any other order reads the whole table."""

    def get_ordering(self, request: HttpRequest, queryset: QuerySet[Any]) -> list[Any]:
        return ["-pk"]


class BoundedPaginator(Paginator):  # type: ignore[type-arg]
    """Pages of the first rows: a count of all would read the whole table."""

    @cached_property
    def count(self) -> int:
        found: QuerySet[Any] = self.object_list  # type: ignore[assignment]
        return found[:COUNTED].count()


class Choice(admin.SimpleListFilter):
    """A filter over values the code knows. They are asked for late: this module is imported by every process."""

    def known(self) -> Iterable[str]:
        raise NotImplementedError

    def lookups(self, request: HttpRequest, model_admin: Any) -> list[tuple[str, str]]:
        return [(value, value) for value in self.known()]

    def queryset(self, request: HttpRequest, queryset: QuerySet[Any]) -> QuerySet[Any]:
        return newest(queryset).filter(**{str(self.parameter_name): self.value()}) if self.value() else queryset


class ByKind(Choice):
    title = parameter_name = "kind"

    def known(self) -> Iterable[str]:
        from core.journal import KINDS

        return KINDS


class ByResource(Choice):
    title = parameter_name = "resource"

    def known(self) -> Iterable[str]:
        from core.lib.kube.resources import TABLE

        return sorted({row.name for row in TABLE})


class ByComponent(Choice):
    title = parameter_name = "kind"

    def known(self) -> Iterable[str]:
        from core.simulator.engine.components import CONTROL_LOOPS

        return ("apiserver", *CONTROL_LOOPS, "node", "runtime")


def as_time(seconds: float | None) -> str:
    """Seconds since the Unix epoch as people read them; whatever else is there, as it is."""
    if seconds is None:
        return "never"
    try:
        return timestamp(seconds)
    except ValueError, OverflowError, OSError:
        return f"{seconds:g} s"


def time_column(name: str, about: str) -> Callable[[Model], str]:
    """A column of the time in the field `name`."""

    @admin.display(description=about)
    def column(row: Model) -> str:
        return as_time(getattr(row, name))

    return column


def indented(name: str) -> Callable[[Model], str]:
    """The JSON in the field `name`, to be read."""

    @admin.display(description=name.replace("_", " "))
    def field(row: Model) -> str:
        value = getattr(row, name)
        if value is None:
            return "empty: a tombstone, or an entry without a change"
        try:
            found = json.loads(value) if isinstance(value, str) else value
        except ValueError:
            return str(value)
        return format_html("<pre>{}</pre>", json.dumps(found, indent=2, ensure_ascii=False))

    return field


INDENTED = {name: indented(name) for name in JSON}


class LookOnly(admin.ModelAdmin):  # type: ignore[type-arg]
    """A read-only table. `written_by` names what writes its rows."""

    written_by = ""
    list_per_page = PER_PAGE
    list_select_related: ClassVar[tuple[str, ...]] = ("cluster",)
    show_full_result_count = False
    paginator = BoundedPaginator
    show_facets = admin.ShowFacets.NEVER
    sortable_by = ()
    actions = None

    def get_changelist(self, request: HttpRequest, **more: Any) -> type[ChangeList]:
        return NewestFirst

    def has_add_permission(self, request: HttpRequest) -> bool:
        return False

    def has_change_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return False

    def has_delete_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return False

    def get_fields(self, request: HttpRequest, obj: Model | None = None) -> list[Any]:
        names = [field.name for field in self.model._meta.concrete_fields if field.name not in ("id", *SECRET, *BYTES)]
        return [INDENTED.get(name, name) for name in names]

    def get_readonly_fields(self, request: HttpRequest, obj: Model | None = None) -> list[Any]:
        return self.get_fields(request, obj)

    def get_list_filter(self, request: HttpRequest) -> list[Any]:
        return [("cluster", VisibleClusters) if each == "cluster" else each for each in self.list_filter]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        names = {field.name for field in self.model._meta.concrete_fields}
        return visible_rows(request, super().get_queryset(request)).defer(
            *names.intersection((*JSON, *BYTES))
        )  # read when a row is opened, not in lists

    def changelist_view(self, request: HttpRequest, extra_context: dict[str, Any] | None = None) -> Any:
        return super().changelist_view(
            request, {**(extra_context or {}), "title": f"Read-only; written by {self.written_by}"}
        )

    def get_search_results(
        self, request: HttpRequest, queryset: QuerySet[Any], search_term: str
    ) -> tuple[QuerySet[Any], bool]:
        queryset = newest(queryset) if search_term else queryset
        return super().get_search_results(request, queryset, search_term)


@admin.register(Cluster)
class Clusters(LookOnly):
    written_by = f"the home page, `{COMMAND} cluster`, /api/clusters"
    list_select_related = ("owner",)
    list_display = ("name", "owner", "profile", "revision", "speed", "paused", "created_at")
    list_filter = ("profile", "paused")
    search_fields = ("name",)


@admin.register(ClusterObject)
class ClusterObjects(LookOnly):
    written_by = "the API server, for example through kubectl"
    list_display = ("key", "cluster", "resource", "namespace", "name", "revision", "version")
    list_filter = ("cluster", ByResource)
    search_fields = ("namespace", "name", "uid")


@admin.register(Revision)
class Revisions(LookOnly):
    written_by = "etcd, and never changed afterward"
    list_display = ("index", "cluster", "term", "revision", "key", "version", "actor", time_column("time", "when"))
    list_filter = ("cluster", ByResource)
    search_fields = ("key", "actor")


@admin.register(EtcdMember)
class EtcdMembers(LookOnly):
    written_by = "Raft"
    list_display = ("name", "cluster", "state", "term", "vote", "commit", "applied", "blank")
    list_filter = ("cluster", "state")
    search_fields = ("name",)


@admin.register(Component)
class Components(LookOnly):
    written_by = f"fault injection: the dashboard, `{COMMAND} fault`, /api/"
    list_display = ("target", "cluster", "kind", "node", "state", "starts", time_column("since", "since"))
    list_filter = ("cluster", "state", ByComponent)
    search_fields = ("target",)


@admin.register(Fault)
class Faults(LookOnly):
    written_by = f"fault injection: the dashboard, `{COMMAND} fault`, /api/"
    list_display = ("kind", "cluster", "target", "peer", time_column("since", "since"), time_column("healed", "healed"))
    list_filter = ("cluster",)
    search_fields = ("kind", "target", "peer")


@admin.register(SavedCheckpoint)
class SavedCheckpoints(LookOnly):
    written_by = "the engine: periodically, before a fault or a reset, and on request"
    list_display = ("revision", "cluster", "why", "about", "size", time_column("time", "when"))
    list_filter = ("cluster", "why")


@admin.register(JournalEntry)
class JournalEntries(LookOnly):
    written_by = "every component that records a journal event"
    list_display = ("seq", "cluster", "kind", "actor", "revision", time_column("time", "when"))
    list_filter = ("cluster", ByKind)
    search_fields = ("kind", "actor")


@admin.register(RoleState)
class RoleStates(LookOnly):
    written_by = "the Celery worker that runs the cluster"
    list_display = ("cluster", "owner", "epoch", "seen_revision", time_column("driven_at", "driven"))
    list_filter = ("cluster",)
    search_fields = ("owner",)


@admin.register(WebhookCall)
class WebhookCalls(LookOnly):
    written_by = "the API server while it waits for a webhook, and the worker that runs the nodes"
    list_display = ("id", "cluster", time_column("time", "when"))
    list_filter = ("cluster",)


@admin.register(AuditBatch)
class AuditBatches(LookOnly):
    written_by = "the API server while it has an audit log"
    list_display = ("id", "cluster", "from_client")
    list_filter = ("cluster",)


@admin.register(ApiToken)
class ApiTokens(LookOnly):
    written_by = f"`{COMMAND} kubeconfig`; only the token's hash is stored"
    list_display = ("username", "cluster", time_column("expires", "expires"))
    list_filter = ("cluster",)
    search_fields = ("username",)


@admin.register(ViewLink)
class ViewLinks(LookOnly):
    written_by = "the Share button on a cluster's dashboard"
    list_display = ("door", "cluster")


@admin.register(Sandbox)
class Sandboxes(LookOnly):
    written_by = "the container runtime of its node"
    list_display = ("sandbox_id", "cluster", "node", "pod_uid")
    list_filter = ("cluster",)
    search_fields = ("node", "sandbox_id", "pod_uid")


@admin.register(Container)
class Containers(LookOnly):
    written_by = "the container runtime of its node"
    list_display = ("name", "cluster", "node", "container_id", "sandbox_id")
    list_filter = ("cluster",)
    search_fields = ("name", "node", "container_id", "sandbox_id")


@admin.register(Image)
class Images(LookOnly):
    written_by = "the container runtime of its node"
    list_display = ("reference", "cluster", "node")
    list_filter = ("cluster",)
    search_fields = ("reference", "node")


@admin.register(KernelTable)
class KernelTables(LookOnly):
    written_by = "the daemons of its node"
    list_display = ("name", "cluster", "node")
    list_filter = ("cluster",)
    search_fields = ("name", "node")


@admin.register(LogChunk)
class LogChunks(LookOnly):
    written_by = "the container runtime of its node"
    list_display = ("key", "cluster", "node")
    list_filter = ("cluster",)
    search_fields = ("node", "container_id")


@admin.register(VolumeContent)
class VolumeContents(LookOnly):
    written_by = "containers that have the volume mounted"
    list_display = ("key", "cluster", "node")
    list_filter = ("cluster",)
    search_fields = ("key", "node")


@admin.register(ImageRecord)
class ImageRecords(LookOnly):
    written_by = "docker and podman in the terminal"
    list_display = ("name", "kind", "cluster")
    list_filter = ("cluster", "kind")
    search_fields = ("name",)


@admin.register(Failure)
class Failures(LookOnly):
    written_by = "the worker that runs the failing control loop"
    list_display = ("component", "cluster", "node", "loop", "key", "tries", time_column("since", "since"))
    list_filter = ("cluster",)


@admin.register(LabRun)
class LabRuns(LookOnly):
    written_by = "the lab page"
    list_display = ("lab", "cluster", "step", time_column("moved", "at this step since"))
    list_filter = ("lab",)


@admin.register(DrillEvent)
class DrillEvents(LookOnly):
    written_by = "a drill"
    list_select_related = ("run__cluster",)
    list_display = ("run", "kind", "revision")
    list_filter = ("kind",)


@admin.register(Exam)
class Exams(LookOnly):
    written_by = "the exam page"
    list_select_related = ("owner",)
    list_display = ("name", "owner", "student", time_column("started", "started"))


@admin.register(ExamTask)
class ExamTasks(LookOnly):
    written_by = "the exam page"
    list_select_related = ("exam",)
    list_display = ("exam", "number", "drill", "outcome")
    list_filter = ("outcome",)

    def get_fields(self, request: HttpRequest, obj: Model | None = None) -> list[Any]:
        return [name for name in super().get_fields(request, obj) if name != "state"]  # a cluster file


@admin.register(ExperimentRun)
class ExperimentRuns(LookOnly):
    written_by = "the page of a game day"
    list_select_related = ("run__cluster",)
    list_display = ("run", "number", "is_over")


@admin.register(DemoRun)
class DemoRuns(LookOnly):
    written_by = "the controls of a demo"
    list_display = ("script", "cluster", "act", "problem")
    list_filter = ("script",)


@admin.register(ChallengeRun)
class ChallengeRuns(LookOnly):
    written_by = "the page of a challenge"
    list_display = ("challenge", "cluster", "seed")


@admin.register(Course)
class Courses(LookOnly):
    written_by = "/class/"
    list_select_related = ("teacher",)
    list_display = ("code", "name", "teacher", time_column("opened", "opened"), time_column("closed", "closed"))


@admin.register(Assignment)
class Assignments(LookOnly):
    written_by = "/class/"
    list_select_related = ("course",)
    list_display = ("lab", "kind", "course", time_column("opens", "opens"), time_column("due", "due"))
    list_filter = ("lab",)


@admin.register(Enrollment)
class Enrollments(LookOnly):
    written_by = "/join/ and the import of a roster"
    list_select_related = ("course",)
    list_display = ("name", "student_id", "course", time_column("joined", "joined"), time_column("seen", "seen"))
    search_fields = ("name", "student_id")


@admin.register(AssignmentWork)
class AssignmentWorks(LookOnly):
    written_by = "/join/ and /me/"
    list_select_related = ("cluster", "enrollment", "classroom__course")
    list_display = (
        "name",
        "classroom",
        "cluster",
        "points",
        time_column("joined", "joined"),
        time_column("seen", "seen"),
    )
    search_fields = ("enrollment__name",)


@admin.register(WaitingStudent)
class WaitingStudents(LookOnly):
    written_by = "/join/ and /me/"
    list_select_related = ("student__enrollment", "student__classroom__course")
    list_display = ("student", time_column("polled", "polled"))


@admin.register(ServerLoad)
class ServerLoads(LookOnly):
    written_by = "the web processes"
    list_select_related = ()
    list_display = ("running", "slow", "page_wait", time_column("strained_at", "strained"))


@admin.register(OwnPoll)
class OwnPolls(LookOnly):
    written_by = "/class/"
    list_select_related = ("course",)
    list_display = ("question", "course", "phase")


@admin.register(LiveDrill)
class LiveDrills(LookOnly):
    written_by = "/class/"
    list_select_related = ("course",)
    list_display = ("exercise", "course", "state", time_column("created", "created"))


@admin.register(Team)
class Teams(LookOnly):
    written_by = "/class/ and /me/"
    list_select_related = ("cluster", "live_drill__course")
    list_display = ("number", "live_drill", "cluster")


@admin.register(ChaosExperiment)
class ChaosExperiments(LookOnly):
    written_by = "users who start and stop chaos experiments"
    list_display = ("title", "cluster", time_column("began", "began"), time_column("ended", "ended"))
    list_filter = ("cluster",)
    search_fields = ("title",)


@admin.register(TimedFault)
class TimedFaults(LookOnly):
    written_by = "/class/ and the cluster's worker"
    list_display = ("verb", "target", "peer", "cluster", "state", time_column("starts", "starts"))
    list_filter = ("cluster",)
    search_fields = ("target",)


@admin.register(Prediction)
class Predictions(LookOnly):
    written_by = "users who predict the effect of a fault"
    list_display = ("verb", "target", "peer", "cluster", time_column("time", "time"))
    list_filter = ("cluster",)
    search_fields = ("target",)
