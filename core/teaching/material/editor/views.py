"""The editor's page, its list, and the requests that change the draft."""

from http import HTTPStatus
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_POST

from core.lib.language import translate_noted
from core.simulator.jobs.protocol import JobFailed
from core.teaching.history_scripts.starts import Refused
from core.teaching.material import drafts, working_cluster
from core.teaching.material.editor import fields, recording
from core.teaching.material.editor.edit import Edit
from core.teaching.material.editor.editor import Editor
from core.teaching.material.editor.outline import PROVING
from core.teaching.material.editor.registry import EDITORS
from core.teaching.material.folders.folder import CARD_KEY, CannotEdit, ExerciseFolder
from core.teaching.material.proofs import proof_of
from core.web.common.pages import waits_for_job
from core.web.dashboard.views.dashboard import context_of

REFUSALS = (CannotEdit, Refused, JobFailed)


@waits_for_job
@never_cache
@ensure_csrf_cookie
@require_GET
def page(request: HttpRequest, pk: int) -> HttpResponse:
    """Show the dashboard of the working cluster, with the list beside it."""
    edit, editor = _edit(request, pk, CARD_KEY)
    if edit.draft.cluster_id is None:
        _open_start(edit, editor)
    cluster = working_cluster.ensure(edit.draft)
    edit.key = request.GET.get("part", recording.current(edit).get("key", CARD_KEY))
    return render(request, "material/editor/page.html", context_of(request, cluster) | _list_context(edit, editor))


def _open_start(edit: Edit, editor: Editor) -> None:
    """If the start cannot be played, the cluster stays empty and has no position, so that the editor still opens."""
    try:
        editor.open(edit)
    except working_cluster.NotOpened as error:
        edit.notice = str(error)
    if edit.notice:
        messages.warning(edit.request, edit.notice)


@never_cache
@require_GET
def part_list(request: HttpRequest, pk: int) -> HttpResponse:
    """Return the list, with one entry open."""
    edit, editor = _edit(request, pk, request.GET.get("part", CARD_KEY))
    return render(request, "material/editor/list.html", _list_context(edit, editor))


@require_POST
def save(request: HttpRequest, pk: int) -> HttpResponse:
    """Store one text field.

    In the response, `kept` is the text of another tab that now precedes it. The next save starts from `stored`, because
    a file may not hold the text exactly.
    """
    edit, editor = _edit(request, pk, request.POST.get("part", CARD_KEY))
    field = editor.field(request.POST.get("field", ""))
    if field is None:
        raise Http404
    result = {"kept": "", "stored": edit.value}

    def store(folder: ExerciseFolder) -> ExerciseFolder:
        changed, result["kept"] = fields.saved(folder, edit.key, field, edit.value, request.POST.getlist("known"))
        if changed is not folder or result["kept"]:
            result["stored"] = field.normalized(field.read(changed, edit.key))
        return changed

    try:
        edit.change(store)
    except REFUSALS as error:
        return _refusal(error)
    return JsonResponse({"version": edit.draft.version, **result})


@waits_for_job
@require_POST
def perform(request: HttpRequest, pk: int, action: str) -> HttpResponse:
    """Perform an action. The response names the entry to open."""
    edit, editor = _edit(request, pk, request.POST.get("part", CARD_KEY))
    actions = editor.actions()
    if action not in actions:
        raise Http404
    try:
        actions[action](edit)
    except REFUSALS as error:
        return _refusal(error)
    return JsonResponse({"part": edit.key, "notice": edit.notice})


def _edit(request: HttpRequest, pk: int, key: str) -> tuple[Edit, Editor]:
    draft = drafts.of_request(request, pk)
    return Edit(request, draft, key), EDITORS[draft.kind]


def _refusal(error: Exception) -> HttpResponse:
    return JsonResponse({"refusal": translate_noted(str(error))}, status=HTTPStatus.CONFLICT)


def _list_context(edit: Edit, editor: Editor) -> dict[str, Any]:
    entries = editor.entries(edit)
    keys = [entry.key for entry in entries]
    if edit.key not in keys:
        edit.key = CARD_KEY
    proof = proof_of(edit.draft)
    for entry in entries:
        found = proof.parts.get(entry.key)
        if found and editor.shows_proof(edit, entry.key):
            is_shown = proof.is_current or found.state == "proven"  # the author may have just corrected a problem
            entry.state, entry.problems = (found.state, found.problems) if is_shown else (PROVING, [])
    following = keys if edit.key == CARD_KEY else keys[keys.index(edit.key) + 1 :]
    running = recording.current(edit)
    return {
        "draft": edit.draft,
        "folder": edit.folder,
        "editor": editor,
        "key": edit.key,
        "entries": entries,
        "next_key": following[0] if following else None,
        "proof": proof,
        "recording": running,
        "recorded_lines": recording.lines(edit) if running else [],
        "undoable": translate_noted(edit.undoable),
        "needs_opening": editor.needs_opening(edit),
        "view": editor.view(edit),
    } | editor.context(edit)
