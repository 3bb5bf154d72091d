"""Compares the students in a roster file with those in a class, and applies the difference.

An import never removes a student or changes an access word, so an instructor can import a newer file at any time.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field

from core.lib.language import tr
from core.models import Course, Enrollment, Identity
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import names, new_names, recovery_words
from core.teaching.classes.enrollment.roster import ACCESS_WORDS, ID_TAKEN, STUDENTS_MAX
from core.teaching.classes.enrollment.roster_file import Entry
from core.teaching.classes.name_masking import former_names
from core.web.common.errors import BadRequest


@dataclass(frozen=True, slots=True)
class Plan:
    """What an import would do. `absent` are in the class but not in the file; they stay."""

    new: list[Entry] = field(default_factory=list)
    changed: list[tuple[Entry, Enrollment]] = field(default_factory=list)
    unchanged: list[Entry] = field(default_factory=list)
    absent: list[Enrollment] = field(default_factory=list)

    @property
    def problem(self) -> str:
        """Why the plan cannot be applied, or an empty string."""
        count = len(self.new) + len(self.changed) + len(self.unchanged) + len(self.absent)
        if count <= STUDENTS_MAX:
            return ""
        return tr("the class would have {count} students, but can have at most {most}", count=count, most=STUDENTS_MAX)


def plan(entries: Sequence[Entry], enrollments: Sequence[Enrollment]) -> Plan:
    """Match by student ID, or by name where one side has no ID. Pure.

    A person who joined by name never matches: anybody could have typed that name.
    """
    by_id = {names.key(each.student_id): each for each in enrollments if each.student_id}
    ids = {names.key(entry.student_id) for entry in entries if entry.student_id}
    by_name: dict[str, list[Enrollment]] = {}
    for each in enrollments:
        if each.is_on_roster and names.key(each.student_id) not in ids:
            by_name.setdefault(names.key(each.name), []).append(each)
    result, matched = Plan(), set()
    for entry in entries:
        match = by_id.get(names.key(entry.student_id))
        if match is None:
            namesakes = (each for each in by_name.get(names.key(entry.name), ()) if each.pk not in matched)
            match = next((each for each in namesakes if not (entry.student_id and each.student_id)), None)
        if match is None:
            result.new.append(entry)
            continue
        matched.add(match.pk)
        if (match.name, match.student_id) == (entry.name, entry.student_id or match.student_id):
            result.unchanged.append(entry)
        else:
            result.changed.append((entry, match))
    result.absent.extend(each for each in enrollments if each.pk not in matched)
    return result


def apply(course: Course, entries: Sequence[Entry]) -> Plan:
    """Import the entries in one transaction. The first import ends joining by name. Raises BadRequest."""
    with courses.locked(course) as row:
        enrollments = list(row.enrollments.order_by("pk"))
        changes = plan(entries, enrollments)
        if changes.problem:
            raise BadRequest(changes.problem)
        for entry, enrollment in changes.changed:
            if entry.name != enrollment.name:
                former_names.retire_name(enrollment)
            enrollment.name, enrollment.student_id = entry.name, entry.student_id or enrollment.student_id
            enrollment.save(update_fields=["name", "student_id"])
        matched = Identity.objects.filter(enrollment__course=row).exclude(enrollment__in=changes.absent)
        matched.filter(basis=Identity.Basis.NEW).update(basis=Identity.Basis.CLAIM)
        new_names.approve(row, [each.pk for each in enrollments if each not in changes.absent])
        Enrollment.objects.bulk_create(_enrollment(row, entry) for entry in changes.new)
        if not any(each.is_on_roster for each in enrollments):
            Course.objects.filter(pk=row.pk).update(is_roster_only=True)
    return changes


def add(course: Course, name: str, student_id: str) -> Enrollment:
    """Add one student, or return the one who has this name and ID. It never renames anybody. Raises BadRequest."""
    if not names.key(name):
        raise BadRequest(tr("enter a name"))
    with courses.locked(course) as row:
        enrollments = list(row.enrollments.all())
        for other in enrollments:
            if other.is_on_roster and names.key(other.student_id) == names.key(student_id):
                if names.key(other.name) == names.key(name):
                    other.identities.filter(basis=Identity.Basis.NEW).update(basis=Identity.Basis.CLAIM)
                    new_names.approve(row, [other.pk])
                    return other
                if student_id:
                    raise BadRequest(tr(ID_TAKEN, name=other.name, id=student_id))
        entry = Entry(1, student_id, name)
        if problem := Plan(new=[entry], absent=enrollments).problem:
            raise BadRequest(problem)
        enrollment = _enrollment(row, entry)
        enrollment.save()
    return enrollment


def _enrollment(course: Course, entry: Entry) -> Enrollment:
    word = recovery_words.generate(ACCESS_WORDS)
    return Enrollment(course=course, name=entry.name, student_id=entry.student_id, word=word, is_on_roster=True)
