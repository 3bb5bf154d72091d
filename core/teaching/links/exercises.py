"""Resumes or starts the exercise, demo or starting point that a link names.

A link never changes a run or a file. If no run has the link's seed or scene, it starts a new one.
"""

from dataclasses import replace

from django.contrib import messages
from django.http import Http404, HttpRequest
from django.urls import reverse

from core.analysis.why.formatting import short_list
from core.lib.language import noted, tr
from core.models import Cluster, DemoRun
from core.simulator.engine.creation.clusters import BadCluster
from core.simulator.jobs.protocol import JobFailed
from core.teaching.demos.script_registry import script_named
from core.teaching.demos.views import start_demo
from core.teaching.drills.starting import WouldOverwrite, parse_seed, set_up_error, start_drill
from core.teaching.exercise_format.loading.private_uploads import check_visible
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.labs.forms import parse_index
from core.teaching.learning_path.continue_views import open_item
from core.teaching.runs.progress import progress_of
from core.teaching.topics.topics import DEMO
from core.web.dashboard import gallery

UNKNOWN = noted("this site has no exercise or demo named “{name}”")
NO_SCENE = noted("this demo has the scenes 1 to {count}")


def open_exercise(request: HttpRequest, name: str, seed_text: str = "") -> str:
    """Return the page of a lab, a game day or a drill. Only a drill has a seed. Raises BadCluster or WouldOverwrite."""
    try:
        check_visible(request, name)
        lab = lab_named(name)
    except Http404:
        raise BadCluster(UNKNOWN.format(name=name[:80])) from None
    item = progress_of(request).item(lab.kind, name)
    seed = parse_seed(seed_text) if lab.drill else None
    if seed is not None:
        attempts = [each for each in item.attempts if each.cluster and each.run.cluster.seed == seed]
        item = replace(item, attempts=attempts)
    try:
        if item.can_resume or not lab.drill:
            return open_item(item)
        return reverse("lab", args=[start_drill(name, seed, may_overwrite=False).cluster.name])
    except JobFailed as error:
        raise BadCluster(set_up_error(name, error)) from None


def confirmation_page(request: HttpRequest, name: str, seed_text: str, error: WouldOverwrite) -> str:
    """Return the drill's start page, which then names the files that starting it overwrites."""
    paths = short_list([path.removeprefix("/") for path in error.paths])
    warning = tr("If you start this exercise, it overwrites these files in your home directory: {paths}", paths=paths)
    messages.warning(request, f"{warning}. {tr('Your versions move to ~/backup-N.')}")
    return reverse("begin-drill", args=[name], query={"seed": seed_text} if seed_text else None)


def open_demo(request: HttpRequest, name: str, scene_text: str = "") -> str:
    """Return the page of a demo. Its first scene has the number 1. Raises BadCluster."""
    try:
        script = script_named(name, request)
    except Http404:
        raise BadCluster(UNKNOWN.format(name=name[:80])) from None
    item = progress_of(request).item(DEMO, script.name)
    if not scene_text:
        return open_item(item)
    scene = (parse_index(scene_text) or 0) - 1
    if not 0 <= scene < len(script.acts):
        raise BadCluster(NO_SCENE.format(count=len(script.acts)))
    runs = DemoRun.objects.filter(cluster__name__in=[each.cluster for each in item.attempts], edition=script.edition)
    if run := runs.filter(act=scene, request="", is_off_script=False).last():
        return reverse("showing", args=[run.cluster.name])
    cluster = start_demo(script)
    if scene:
        DemoRun.objects.filter(cluster=cluster).update(request=str(scene))  # its page then makes the jump
    return reverse("showing", args=[cluster.name])


def open_start(name: str) -> Cluster:
    """Create a cluster from a starting point of the gallery. Raises BadCluster."""
    try:
        return gallery.begin_with_free_name(gallery.start_named(name), name)
    except gallery.UnknownStart as error:
        raise BadCluster(str(error)) from None
