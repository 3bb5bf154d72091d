"""The page *Save as demo*."""

from functools import partial
from http import HTTPStatus

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_http_methods

from core.lib.language import language, tr, translate_noted
from core.models import UserCommand
from core.models.secret_attempts import attempts_in
from core.simulator.engine.lifecycle.checkpoint import take_with_short_lock
from core.simulator.jobs import positions
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.teaching.drills.saving.views import hidden_fault_refusal
from core.terminal.workstation import line_batches
from core.terminal.workstation.home import home_of_user
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import requester_for, visitor_of
from core.web.common.found import cluster_named
from core.web.common.pages import is_connected, waits_for_job

TEXT = "text/plain; charset=utf-8"


@waits_for_job
@require_http_methods(["GET", "POST"])
def save(request: HttpRequest, name: str) -> HttpResponse:
    """Show the page. A POST returns the script as a download, or the error as plain text."""
    cluster, visitor = cluster_named(name), visitor_of(request)
    is_instructor = Permission.TEACH in visitor.rights()
    refusal = hidden_fault_refusal(cluster) if is_instructor else tr("Only an instructor can save a demo.")
    if refusal or request.method == "GET":
        status = HTTPStatus.FORBIDDEN if refusal else HTTPStatus.OK
        return render(request, "labs/save_demo.html", {"cluster": cluster, "refusal": refusal}, status=status)
    line_batches.store(home := home_of_user(visitor.user))
    saved = cluster.checkpoints.all()
    commands = UserCommand.objects.filter(cluster=cluster, home=home)
    client = JobClient("save-demo", requester_for(visitor), is_connected)
    publish = partial(positions.publish, kind=positions.SCENE)

    def arguments() -> tuple[object, ...]:
        state = take_with_short_lock(cluster)
        return state, list(saved), list(commands), language(), attempts_in(cluster.pk).values

    try:
        script = client.file(arguments, publish)
    except JobFailed as error:
        return HttpResponse(translate_noted(str(error)), TEXT, HTTPStatus.BAD_REQUEST)
    finally:
        publish(0)
    return HttpResponse(script, TEXT, headers={"Content-Disposition": f'attachment; filename="{name}.txt"'})
