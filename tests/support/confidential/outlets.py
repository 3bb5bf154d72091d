"""Reads each outlet: each way in which a cluster's content reaches a reader who may not see its Secrets.

A function in `OUTLETS` types the commands of a `Planting`, and yields each route or command with what it shows.
"""

from collections.abc import Callable, Iterator
from contextlib import closing
from io import BytesIO
from itertools import product
from urllib.parse import quote
from zipfile import ZipFile

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from core.analysis.resilience.results import Options
from core.lib.releases import CURRENT_RELEASE
from core.models import AssignmentWork, Cluster, Enrollment, ExerciseDraft, FrozenSubmission, Projection, ResilienceRun
from core.simulator.jobs.protocol import LOCAL
from core.teaching.classes.submissions.contents import objects_of
from core.web.common.access.rights import Permission
from core.web.common.access.staff import StaffRole
from core.web.common.guards.permissions import CLUSTERS
from core.web.dashboard.feed.scribe import mark_watched
from core.web.dashboard.inspect.registry import PANELS
from core.web.dashboard.parts.rendering import part_names
from core.web.reports import jobs as report_jobs
from core.web.reports.runs import Scope
from tests.support.confidential.planting import Command, Planting
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.live_debrief import PLAIN_DRILL, Debriefing
from tests.support.teaching.classroom.people import address_of
from tests.support.teaching.classroom.submissions import hand_in
from tests.support.teaching.classroom.watching import HTMX, assistant, flush, shells_in
from tests.support.teaching.labs.saving_demos import wait
from tests.support.terminal.workstation.learner import learner_at
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.web.dashboard.routes.policies import HTTP_ROUTES, POLICIES
from tests.support.world import World

Pages = Iterator[tuple[str, str]]

OF_VIEWERS = [route for route in HTTP_ROUTES if POLICIES[route.name].permission == Permission.LOOK]
OF_ASSISTANTS = [route for route in HTTP_ROUTES if POLICIES[route.name].read_role == StaffRole.ASSISTANT]
"""The test reads all of these, so a new route needs no entry."""


def world_after(commands: list[Command]) -> World:
    """Return a paused cluster in whose terminal the local user has typed the commands."""
    world = World("demo", members=1, workers=1)
    mark_watched(world.cluster)
    with learner_at(world) as shell:
        for command, status in commands:
            wait(world, 1)
            assert shell.run(command).status == status, command
    flush()
    wait(world, 20)
    return world


def link(planting: Planting) -> Pages:
    world_after(planting.commands)
    yield _page(Client(), "/clusters/demo/link")


def saved_demo(planting: Planting) -> Pages:
    world, browser = world_after(planting.commands), Client()
    browser.post(reverse("material-new"), {"kind": "demo", "cluster": world.cluster.name})
    draft = ExerciseDraft.objects.get()
    response = browser.post(reverse("material-do", args=[draft.pk, "past-commands"]))
    assert response.status_code == 200, response.text
    with ZipFile(BytesIO(browser.get(reverse("material-download", args=[draft.pk])).content)) as archive:
        yield "material-download", "\n".join(archive.read(name).decode() for name in archive.namelist())


def read_only_view(planting: Planting) -> Pages:
    world, browser = world_after(planting.commands), Client()
    with in_virtual_time(world):
        prefix = browser.get(address_of(world.cluster)).url.rstrip("/")
        for name, address in _addresses_in(world):
            yield name, browser.get(prefix + address).text


def _addresses_in(world: World) -> Iterator[tuple[str, str]]:
    view = view_of(world)
    samples = {name: ["demo"] for name in CLUSTERS} | {"kind": sorted(PANELS), "subject": ["default/carrier"]}
    yield from ((name, f"{address}?from=0&q=carrier") for name, address in _addresses(OF_VIEWERS, samples))
    yield from (("part", f"/clusters/demo/part?name={quote(name)}") for name in part_names(view, 20))
    rows = world.cluster.objects_now.filter(name__regex="^(carrier|token|login|pull|teas)")
    subjects = []
    for resource, namespace, name in rows.exclude(resource="events").values_list("resource", "namespace", "name"):
        path = "/".join(filter(None, (resource, namespace, name)))
        subjects += [f"{panel}/{path}" for panel in ("object", "versions", "keys", "follow")]
        if resource == "pods":
            subjects += [f"pod/default/{name}", *(f"container/default/{name}/{each}" for each in ("web", "printer"))]
    yield from (("inspect-subject", f"/clusters/demo/inspect/{subject}") for subject in subjects)


def recording(planting: Planting) -> Pages:
    world_after(planting.commands)
    yield _page(Client(), "/clusters/demo/recording.html?from=0")


def exported_demo(planting: Planting) -> Pages:
    lines = []
    for command, status in planting.commands:
        lines.append("> " + command.replace("\n", "\n| "))
        lines += [f"exit status {status}"] if status else []
    lines += ["> run 20s", "> kubectl logs deployment/carrier -c printer", "> open object/configmaps/default/carrier"]
    start = f"> cluster --members 1 --workers 1 --release {CURRENT_RELEASE}\n"
    script = "\n".join(["# Copies\n# Values.\n", start, *lines, "# The end.\n"])
    response = Client().post("/demos/export", {"file": SimpleUploadedFile("copies.txt", script.encode())})
    assert response.status_code == 200, response.text
    yield "export-demo", response.text


def report(planting: Planting) -> Pages:
    world, browser = world_after(planting.commands), Client()
    report_jobs.start(Scope(world.cluster, None), LOCAL, {}, Options(faults=("drain",), advice=False))
    for thread in list(report_jobs.threads.values()):
        thread.join()
    run = ResilienceRun.objects.get()
    assert run.is_finished, run.report
    fault = run.report["rows"][0]["fault"]
    for page in ("", "report.html", "replay.html"):
        yield _page(browser, f"/clusters/demo/resilience/{page}?run={run.number}&fault={quote(fault)}")


def watched_terminal(planting: Planting) -> Pages:
    work = _assignment_after(planting)
    student = Enrollment.objects.get()
    work.teacher.post(f"{work.base}students/{student.pk}/project")
    consent = {"projection": Projection.objects.get().pk, "answer": "unnamed"}
    work.browser.post(f"/me/watching/{student.course.code}/", consent, headers=HTMX)
    yield _page(work.teacher, f"{work.base}room/")
    yield from _pages_of_assistant()


def command_log(planting: Planting) -> Pages:
    work = _assignment_after(planting)
    hand_in(work)
    submission, browser = FrozenSubmission.objects.get(), assistant()
    yield from _pages_of_assistant(browser)
    for obj in objects_of(submission):
        if obj["metadata"]["name"].startswith(("carrier", "token", "login", "pull", "teas")):
            yield _page(browser, f"{work.base}submissions/{submission.pk}/?object={obj['metadata']['uid']}")


def _assignment_after(planting: Planting) -> Assigned:
    work = Assigned("cluster/managed")
    work.open()
    _type_as(Enrollment.objects.get(), AssignmentWork.objects.get().cluster, planting)
    return work


def _type_as(student: Enrollment, cluster: Cluster, planting: Planting) -> None:
    with shells_in(cluster, student) as (shell,):
        shell.run("kubectl create serviceaccount default")  # no controller runs
        for command, status in planting.commands:
            assert shell.run(command).status == status, command
    flush()


def _pages_of_assistant(browser: Client | None = None) -> Pages:
    browser, student = browser or assistant(), Enrollment.objects.get()
    numbers = {student.pk, *AssignmentWork.objects.values_list("pk", flat=True)}
    numbers.update(FrozenSubmission.objects.values_list("pk", flat=True))
    samples = {"code": [student.course.code], "number": sorted(numbers), "form": ["csv"]}
    yield from ((name, browser.get(address).text) for name, address in _addresses(OF_ASSISTANTS, samples))


def debrief(planting: Planting) -> Pages:
    room = Debriefing(PLAIN_DRILL, teams=1)
    with closing(room.clusters):
        _type_as(room.room.enrollment(1), room.room.cluster(1), planting)
        yield _page(assistant(), room.room.base + "live/")
        room.end()
        room.wait_for_chain()
        yield from (("room-view", room.go(step)) for step in room.step_keys())
        yield from (("live-drill-download", room.download(form)) for form in ("html", "csv"))


def _addresses(routes: list, samples: dict[str, list]) -> Iterator[tuple[str, str]]:
    for route in routes:
        names = list(route.pattern.converters)
        for arguments in product(*(samples.get(name, ["1"]) for name in names)):
            yield route.name, reverse(route.name, kwargs=dict(zip(names, arguments, strict=True)))


def _page(browser: Client, address: str) -> tuple[str, str]:
    response = browser.get(address)
    assert response.status_code == 200, address
    return response.resolver_match.url_name, response.text


OUTLETS: dict[str, Callable[[Planting], Pages]] = {
    read.__name__: read
    for read in (
        link,
        saved_demo,
        read_only_view,
        recording,
        exported_demo,
        report,
        watched_terminal,
        command_log,
        debrief,
    )
}
