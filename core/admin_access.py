"""Keeps an instructor out of other instructors' classes, clusters, exams and logins in Django admin."""

from typing import Any

from django.contrib import admin
from django.contrib.auth.admin import UserAdmin
from django.contrib.auth.models import User
from django.db.models import QuerySet
from django.http import HttpRequest

from core.models import Cluster, Course, Exam, Upload
from core.models.class_clusters import closed_clusters
from core.models.cluster_ownership import unclaimed_clusters
from core.web.common.access import staff

TO_COURSE = {
    "course": "course",
    "classroom": "classroom__course",
    "student": "student__classroom__course",
    "live_drill": "live_drill__course",
    "exam": "exam__student__classroom__course",
}
"""The lookup that leads from a row to its class, by the foreign key that the row has."""
TO_CLUSTER = {"cluster": "cluster", "run": "run__cluster"}
TO_EXAM = {"exam": "exam"}


def visible_rows(request: HttpRequest, rows: QuerySet[Any]) -> QuerySet[Any]:
    """Leave out the classes that the user does not teach, with their students, and the work of other instructors."""
    assert isinstance(request.user, User), "Django admin requires a login"
    courses = staff.closed_courses(request.user, staff.StaffRole.CO_TEACHER)
    clusters, unclaimed = closed_clusters(request.user.pk), unclaimed_clusters()
    exams = Exam.objects.filter(owner__is_staff=True).exclude(owner=request.user)
    if not courses and not any(each.exists() for each in (clusters, unclaimed, exams)):
        return rows
    keys = {field.name for field in rows.model._meta.concrete_fields if field.is_relation}
    rules = (
        (Course, TO_COURSE, courses),
        (Cluster, TO_CLUSTER, staff.clusters_in(courses)),
        (Cluster, TO_CLUSTER, clusters),
        (Cluster, TO_CLUSTER, unclaimed),
        (Exam, TO_EXAM, exams),
    )
    for model, lookups, closed in rules:
        for lookup in ["pk"] if rows.model is model else [lookups[key] for key in keys & lookups.keys()]:
            rows = rows.exclude(**{f"{lookup}__in": closed})
    return rows


class VisibleClusters(admin.RelatedFieldListFilter):
    """Filters a list by cluster."""

    def field_choices(self, field: Any, request: HttpRequest, model_admin: Any) -> list[tuple[Any, Any]]:
        """Offer only the clusters whose rows the user can see."""
        return list(visible_rows(request, Cluster.objects.order_by("name")).values_list("pk", "name"))


admin.site.unregister(User)


@admin.register(User)
class Users(UserAdmin):  # type: ignore[type-arg]
    """Every instructor is a superuser, and could otherwise take over a class by setting its owner's password."""

    def has_change_permission(self, request: HttpRequest, obj: User | None = None) -> bool:
        """Refuse the login of another instructor."""
        return not _is_protected(request, obj) and super().has_change_permission(request, obj)

    def has_delete_permission(self, request: HttpRequest, obj: User | None = None) -> bool:
        """Refuse the login of another instructor."""
        return not _is_protected(request, obj) and super().has_delete_permission(request, obj)


def _is_protected(request: HttpRequest, user: User | None) -> bool:
    if user is None or user == request.user:
        return False
    if user.is_staff or Cluster.objects.filter(instructors=user).exists():
        return True
    return Course.objects.filter(teacher=user).exists() or Upload.objects.filter(teacher=user).exists()
