"""The page *Save as drill*.

The form carries the captured cluster, signed. So the instructor can try a repair in the cluster while the form is open.
"""

import io
import re
import tempfile
from collections.abc import Iterator
from dataclasses import asdict
from http import HTTPStatus
from itertools import count
from pathlib import Path

from django.contrib import messages
from django.core import signing
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_http_methods

from core.lib.language import tr, translate_noted
from core.models import TAKEN_OVER, Cluster, Fault
from core.simulator.jobs.protocol import JobStalled
from core.teaching.authoring.ownership import install_as
from core.teaching.authoring.uploads import NOT_WRITTEN, BadPack, zipped
from core.teaching.drills import jobs
from core.teaching.drills.proofs import SEEDS, UNTOUCHED
from core.teaching.drills.reading import WORKERS_MAX
from core.teaching.drills.saving.files import Draft, drill_files, script_sections
from core.teaching.drills.saving.forms import DrillForm
from core.teaching.drills.script import SCRIPTS
from core.teaching.exercise_format.loading.loader import LESSON, lab_name
from core.teaching.exercise_format.loading.registry import folders, uploads_folder
from core.teaching.history_scripts.capture import Capture, capture
from core.teaching.history_scripts.jobs import hidden_fault_refusal
from core.teaching.scripts.virtual_cluster import state_of
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import visitor_of
from core.web.common.found import cluster_named

SALT = "core.labs.drills.saving.views"
NAME_MAX = 34  # characters, which leaves room for a number
PLACE = re.compile(r"([\w.]+):(\d+): (.*)", re.DOTALL)


@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def save(request: HttpRequest, name: str) -> HttpResponse:
    """Show the form. A POST proves the drill, and adds it to the uploaded labs."""
    cluster = cluster_named(name)
    if Permission.TEACH not in visitor_of(request).rights():
        return _refusal(request, cluster, tr("Only an instructor can save a drill."), HTTPStatus.FORBIDDEN)
    found = _captured(request, cluster)
    if isinstance(found, str):
        return _refusal(request, cluster, found, HTTPStatus.CONFLICT)
    form = DrillForm(found, request.POST or None)
    if form.is_valid() and _install(request, found, form):
        messages.info(request, tr("The drill “{title}” has passed its checks, and is saved.", title=form.draft().title))
        return redirect("material")
    context = {
        "cluster": cluster,
        "form": form,
        "found": found,
        "signed": signing.dumps(asdict(found), salt=SALT, compress=True),
    }
    return render(request, "drills/save.html", context, status=HTTPStatus.BAD_REQUEST if form.errors else HTTPStatus.OK)


def _refusal(request: HttpRequest, cluster: Cluster, reason: str, status: HTTPStatus) -> HttpResponse:
    return render(request, "drills/save.html", {"cluster": cluster, "refusal": reason}, status=status)


def _captured(request: HttpRequest, cluster: Cluster) -> Capture | str:
    """Return the cluster as it was when the form opened, or why it cannot be saved."""
    try:
        if request.method == "POST":
            return Capture(**signing.loads(request.POST.get("captured", ""), salt=SALT))
        if refusal := hidden_fault_refusal(cluster):
            return refusal
        if Fault.active(cluster.pk, TAKEN_OVER):
            return tr("A drill offers no role. Hand back what you have taken over, and then save the cluster.")
        found = jobs.call(capture, state_of(cluster))
    except signing.BadSignature:
        return tr("This form is no longer valid. Open it again from the cluster's menu.")
    except jobs.JobFailed as error:
        return translate_noted(str(error))
    if found.has_node_aliases:
        return tr("A drill cannot have the node names of a course kit. Use a cluster without them.")
    return found if found.workers <= WORKERS_MAX else tr("A drill can have at most {most} workers.", most=WORKERS_MAX)


def _install(request: HttpRequest, found: Capture, form: DrillForm) -> bool:
    """Prove the drill as `drill check` does, and install it. Otherwise add the problems to the form."""
    draft = form.draft()
    files = drill_files(found, draft)
    try:
        with tempfile.TemporaryDirectory() as home:
            (folder := Path(home, "drill")).mkdir()
            for file, text in files.items():
                (folder / file).write_text(text, encoding="utf-8")
            for field, problem in _problems(folder, found, draft):
                form.add_error(field or None, problem)
        if not form.errors:
            name = _free_name(draft.title)
            install_as(
                visitor_of(request).user,
                io.BytesIO(zipped({f"{name}/{file}": text.encode() for file, text in files.items()})),
                f"{name}.zip",
            )
    except BadPack as error:
        form.add_error(None, str(error))
    except JobStalled as error:
        form.add_error(None, translate_noted(str(error)))
    except OSError as error:
        form.add_error(None, NOT_WRITTEN.format(why=error.strerror).translated())
    return not form.errors


def _problems(folder: Path, found: Capture, draft: Draft) -> Iterator[tuple[str, str]]:
    """Yield the problems of the first seed that has any, each with the form field that it concerns."""
    fields = [field for field, text in script_sections(found, draft) for _ in text.split("\n")]
    attempts = ([note.text for note in jobs.prove(folder, seed) if note.is_problem] for seed in SEEDS)
    for text in next(filter(None, attempts), []):
        place = PLACE.fullmatch(text)
        if place and place[3].startswith(f"{UNTOUCHED} must"):
            yield (
                "healthy",
                tr("Everything that you selected is healthy without a repair. Select something that is broken."),
            )
        elif place and place[1] == SCRIPTS:
            yield fields[int(place[2]) - 1], _in_form(place[3])
        elif not (place and place[1] == LESSON and place[3].startswith("`")):  # the path repeats the symptom's command
            yield "", text


def _in_form(problem: str) -> str:
    _, failed, verdict = problem.partition(" must pass. ")
    if not failed:
        return problem
    sentences = " ".join(map(translate_noted, re.split(r"(?<=[.:]) (?=[A-Z])", verdict)))
    return tr(
        "This repair does not pass the check. {verdict} Change the repair, or what must be healthy.", verdict=sentences
    )


def _free_name(title: str) -> str:
    wanted = re.sub(r"^[\d-]+", "", lab_name(Path(title.replace("/", " "))))[:NAME_MAX].strip("-") or "drill"
    taken = {*map(lab_name, folders()), *(path.name for path in uploads_folder().glob("*"))}
    return next(name for number in count(1) if (name := f"{wanted}-{number}" if number > 1 else wanted) not in taken)
