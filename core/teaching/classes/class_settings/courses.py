"""Creates, finds, ends and deletes classes."""

import secrets

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils.crypto import salted_hmac

from core.lib.language import marked
from core.models import Cluster, Course, Exam
from core.models.prepared import prepared
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.loop.control import pause
from core.teaching.classes.class_settings.course_lock import locked as locked
from core.teaching.classes.expiry.orphans import delete_orphans
from core.teaching.classes.live_drills.deletion import delete_live_drill
from core.teaching.classes.student_work import runs
from core.teaching.classes.submissions import closing
from core.teaching.exams import ending, timing

LETTERS = "ABCDEFGHJKMNPQRSTUVWXYZ23456789"  # none that another looks like
CODE_LENGTH = 5  # 28 million codes
SALT = "core.classroom.courses"

UNKNOWN = marked("there is no class {code}; check the code and try again")


def create(name: str = "", time_zone: str = "UTC", teacher: User | None = None, *, request_key: str = "") -> Course:
    """Create a class. The code is derived from `request_key`, so a repeated request finds the same class."""
    digest = salted_hmac(SALT, request_key or secrets.token_hex(), algorithm="sha256").digest()
    code = "".join(LETTERS[byte % len(LETTERS)] for byte in digest[:CODE_LENGTH])
    fields = {"name": name, "time_zone": time_zone, "teacher": teacher, "opened": WallClock().wall()}
    fields["is_private"] = teacher is not None
    with turn():
        course, is_new = Course.objects.get_or_create(code=code, defaults=fields)
    is_repeated = bool(request_key) and (course.name, course.teacher) == (name, teacher)
    return course if is_new or is_repeated else create(name, time_zone, teacher)


def find(code: str) -> Course | None:
    """Return the class with this code, open or ended, ignoring case and punctuation."""
    return next(iter(_with_code(Course.normalize_code(code))), None)


@prepared
def _with_code(code: str) -> QuerySet[Course]:
    return Course.objects.filter(code=code)


def close(course: Course) -> None:
    """End the class: no new student can join, and the clocks pause. Idle clusters of other assignments are left alone."""
    course.closed = course.closed or WallClock().wall()
    course.save(update_fields=["closed"])
    timing.set_paused(Exam.objects.filter(student__classroom__course=course, is_paused=True), is_paused=False)
    clusters = Cluster.objects.filter(student__classroom__course=course)
    for cluster in clusters.filter(Q(asleep=None) | Q(student__classroom=course.current)):
        pause(cluster)
    ending.close_all(Exam.objects.filter(student__classroom__course=course), course.closed)
    closing.wake()


def delete(course: Course) -> None:
    """Delete the class with all that is stored about its students. Clusters go first, so that a crash leaves no orphan."""
    for assignment in course.assignments.all():
        runs.delete_all(assignment)
    for live in course.live_drills.all():
        delete_live_drill(live)
    with turn(), transaction.atomic():
        _keep_forks_private(course)
        course.delete()
    delete_orphans()


def _keep_forks_private(course: Course) -> None:
    """The staff's forks outlive the class, and still show the work of its students."""
    if course.is_private and course.teacher is not None:
        for fork in course.forks.all():
            fork.instructors.add(course.teacher, *course.co_teachers.all())
