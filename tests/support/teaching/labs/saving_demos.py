"""Enters commands in a terminal, saves them as a demo, and plays that."""

from contextvars import copy_context

from django.core.management import call_command
from django.http import HttpResponse
from django.urls import reverse

from core.models import Cluster, UserCommand
from core.simulator.engine.lifecycle.checkpoint import take
from core.simulator.jobs.protocol import send_result
from core.teaching.demos.script import read_script
from core.teaching.demos.virtual import VirtualDemo
from core.teaching.history_scripts import demo_job
from core.teaching.history_scripts.demos import demo_of
from core.teaching.history_scripts.jobs import Refused


def enter(world, shell, *lines):
    for line in lines:
        wait(world, 5)
        shell.run(line)


def wait(world, seconds):
    world.run(seconds)
    Cluster.objects.filter(pk=world.cluster.pk).update(paused=True, clock_base=world.now)


def save(client, world):
    wait(world, 5)
    return past_commands(client, world.cluster)


def past_commands(client, cluster):
    """Return the script that the editor gets for the client's user, or the refusal with the status 400."""
    request = client.get(reverse("glossary")).wsgi_request
    try:
        return HttpResponse(demo_of(request, cluster))
    except Refused as error:
        return HttpResponse(str(error), status=400)


def saved_in_this_process(world):
    """Like `save`, but patches apply to the job."""
    wait(world, 5)
    (context := copy_context()).run(send_result.set, lambda scene: None)
    commands = list(UserCommand.objects.all())
    return HttpResponse(context.run(demo_job.run_job, take(world.cluster), [], commands, "en", set()))


def played(response, tmp_path):
    """Return the commands of the saved script with their output."""
    assert response.status_code == 200, response.text
    (path := tmp_path / "saved.txt").write_text(response.text)
    call_command("lab", "check", str(path))
    with VirtualDemo(read_script(path)) as demo:
        return [each[:2] for _ in filter(None, demo.steps()) for each in demo.playback.commands]


def omissions(response):
    return [line.partition("Not included: ")[2] for line in response.text.splitlines() if "Not included" in line]
