"""Which exercises are private. A student reaches those only through an assignment."""

from collections.abc import Iterable, Mapping
from pathlib import Path

from django.http import HttpRequest

from core.lib.language import tr
from core.models import Cluster, Upload
from core.models.turns import turn
from core.teaching.exercise_format.loading.loader import lab_name
from core.teaching.exercise_format.loading.registry import UnknownLab, uploads_folder
from core.web.common.access.staff import role_in
from core.web.common.access.visitor import visitor_of


def hidden_from(request: HttpRequest) -> set[str]:
    """Return the names of the exercises that the visitor may not list, start or assign."""
    visitor = visitor_of(request)
    may_be_staff = visitor.is_host or visitor.user is not None
    return _names_in(each for each in _private_uploads() if not (may_be_staff and role_in(each, visitor.user)))


def visible[Value](request: HttpRequest, by_name: Mapping[str, Value]) -> dict[str, Value]:
    """Leave out the hidden exercises. A key is the name of an exercise or of its folder."""
    hidden = hidden_from(request)
    return {name: value for name, value in by_name.items() if hidden.isdisjoint((name, lab_name(Path(name))))}


def check_visible(request: HttpRequest, name: str) -> None:
    """Raise UnknownLab if the exercise is hidden from the visitor."""
    if name in hidden_from(request):
        raise UnknownLab(tr("this exercise is private; ask its owner for access"))


def restrict_unowned_runs() -> None:
    """Keep the runs of private exercises that were started without a login within the staff of their uploads."""
    unowned = Cluster.objects.filter(owner=None, guest=False, instructors=None, forked_in=None)
    for upload in _private_uploads():
        assert upload.teacher is not None, "a private upload has an owner"
        with turn():
            for cluster in unowned.filter(run__lab__in=_names_in([upload])):
                cluster.instructors.add(upload.teacher, *upload.co_teachers.all(), *upload.assistants.all())


def _private_uploads() -> Iterable[Upload]:
    if not any(uploads_folder().glob("[!.]*")):
        return ()
    return Upload.objects.filter(is_private=True).exclude(teacher=None)


def _names_in(uploads: Iterable[Upload]) -> set[str]:
    paths = (path for upload in uploads for path in (uploads_folder() / upload.name).glob("*"))
    return {lab_name(path) if path.is_dir() else path.name for path in paths}
