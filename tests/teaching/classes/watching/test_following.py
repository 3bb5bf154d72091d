"""The staff follow a student, and the room sees that student's terminal only with consent."""

import json
import re
from html import unescape

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from core.models import AssignmentWork, Cluster, Enrollment, Projection
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigning import assignments
from core.teaching.classes.enrollment import roster
from core.teaching.classes.live_drills import lifecycle
from core.teaching.classes.student_work.notices.versions import PageKey, read_versions
from core.teaching.classes.watching import commands, following, projection
from core.terminal.workstation.watched_output import cleaned
from core.web.common.access.rights import MAY, Role
from core.web.dashboard.socket_guard import admitted
from tests.support.teaching.classroom.assignments import Assigned, folder
from tests.support.teaching.classroom.help_requests import follow_link
from tests.support.teaching.classroom.live import OUTAGE, LiveRoom
from tests.support.teaching.classroom.watching import (
    HTMX,
    add_command,
    assistant,
    flush,
    no_background_jobs,
    redis,
    shells_in,
)
from tests.support.teaching.labs.custom_lab import home

__all__ = ["folder", "home", "no_background_jobs", "redis"]

pytestmark = pytest.mark.django_db(transaction=True)

PASSWORD = "correct-horse-9"


class Followed(Assigned):
    """The student has opened a lab, and a command has failed."""

    def __init__(self):
        super().__init__()
        self.open()
        self.student = Enrollment.objects.get()
        self.address = f"{self.base}students/{self.student.pk}/"
        self.review = f"{self.base}runs/{AssignmentWork.objects.get().pk}/review/"
        self.status = f"/me/watching/{self.student.course.code}/?cluster={Cluster.objects.get().pk}"
        add_command("kubectl expose deployment <hello>", 1, output="Error (AlreadyExists): <hello>")

    def ask(self):
        return self.teacher.post(f"{self.address}project", follow=True).text

    def answer(self, consent, **fields):
        form = {"projection": Projection.objects.get().pk, "answer": consent} | fields
        return self.browser.post(self.status, form, headers=HTMX).text

    def room(self):
        return self.teacher.get(f"{self.base}room/").text

    def work_elsewhere(self):
        """Run a command in a second assignment, and return its cluster."""
        other = assignments.add(self.student.course, "cluster", "managed", assignments.Schedule(title="Homework"))
        self.browser.post(f"/me/assignments/{other.pk}/open")
        cluster = other.students.get().cluster
        add_command("kubectl get elsewhere", cluster=cluster)
        return cluster

    def ask_on(self, address):
        """Select *Ask to project* on a page, and return the page that follows."""
        action = re.search(r'id="ask-to-project"[^>]*formaction="([^"]+)"', self.teacher.get(address).text)[1]
        return self.teacher.post(action, follow=True).text

    def create_secret(self):
        with shells_in(Cluster.objects.get(), self.student) as (shell,):
            assert shell.run(f"kubectl create secret generic db --from-literal=password={PASSWORD}").status == 0
        add_command(f"echo {PASSWORD}", output=f"the password is {PASSWORD}")
        add_command("kubectl create secret generik --from-literal='key=never stored' -n shop", 1)


def version(key, part):
    return read_versions([key], WallClock().wall())[key][part]


@pytest.fixture
def work(redis):
    return Followed()


def test_an_instructor_sees_commands_statuses_and_output_as_text(work):
    page = work.teacher.get(f"{work.address}follow/").text
    assert "kubectl expose deployment &lt;hello&gt;" in page
    assert "exit 1" in page
    assert "Error (AlreadyExists): &lt;hello&gt;" in page
    assert f'href="{work.open()}"' in page
    assert work.browser.get(f"{work.address}follow/").status_code == 403


def test_the_review_of_a_running_lab_and_the_students_page_list_the_last_commands(work):
    for address in (work.review, work.address):
        page = work.teacher.get(address).text
        assert "kubectl expose deployment &lt;hello&gt;" in page
        assert "exit 1" in page


def test_an_assistant_gets_masked_commands_and_no_output_and_cannot_project(work):
    work.create_secret()
    browser = assistant()
    for address in (f"{work.address}follow/", work.address, work.review):
        page = browser.get(address).text
        assert "echo •••" in page
        assert not any(text in page for text in (PASSWORD, "never", "stored&", "AlreadyExists"))
    (failed,) = commands.last_failed([Cluster.objects.get().pk], is_masked=True).values()
    assert failed.text == "kubectl create secret generik --from-literal='key=•••' -n shop"
    assert PASSWORD in work.teacher.get(f"{work.address}follow/").text
    assert browser.post(f"{work.address}project").status_code == 403


def test_an_assistant_can_open_the_followed_cluster(work):
    browser = assistant()
    link = re.search(r'href="([^"]+)">View the live cluster', browser.get(f"{work.address}follow/").text)[1]
    assert browser.get(link).status_code == 200


def test_an_assistants_console_does_not_read_the_secrets_on_each_refresh(work, wall_clock):
    cluster = Cluster.objects.get()
    add_command(f"login {PASSWORD}", 1)

    def last_failed():
        (failed,) = commands.last_failed([cluster.pk], is_masked=True).values()
        return failed.text

    assert last_failed() == f"login {PASSWORD}", "no Secret has this value yet"
    with CaptureQueriesContext(connection) as queries:
        last_failed()
    assert len(queries) == 1
    with shells_in(cluster, work.student) as (shell,):
        assert shell.run(f"kubectl create secret generic db --from-literal=password={PASSWORD}").status == 0
    wall_clock.advance(30)
    assert last_failed() == "login •••"


def test_the_student_sees_who_is_following_now(work, wall_clock):
    assert "following" not in work.browser.get(work.status).text
    work.teacher.get(f"{work.address}follow/")
    wall_clock.advance(following.FOLLOWING_SECONDS - 1)
    assistant().get(f"{work.address}follow/")
    assert "grace is following" in work.browser.get(work.status).text
    wall_clock.advance(2)
    status = work.browser.get(work.status).text
    assert "assistant is following" in status
    assert "grace" not in status


def test_only_the_followed_cluster_shows_who_is_following(work):
    lab, homework = Cluster.objects.get(), work.work_elsewhere()
    status = work.status.partition("?")[0]
    work.teacher.get(f"{work.address}follow/?cluster={lab.pk}")
    assert "following" not in work.browser.get(f"{status}?cluster={homework.pk}").text
    work.teacher.get(f"{work.address}follow/?cluster={homework.pk}")
    for address in (f"{status}?cluster={lab.pk}", f"{status}?cluster={homework.pk}", status):
        assert work.browser.get(address).text.count("grace is following") == 1


@pytest.mark.soak
def test_an_open_page_is_notified_of_a_follower_and_of_a_request(work, wall_clock):
    key = PageKey(Cluster.objects.get().pk, AssignmentWork.objects.get().pk)
    changes = (
        lambda: work.teacher.get(f"{work.address}follow/"),
        work.ask,
        lambda: work.answer("named"),
        lambda: wall_clock.advance(following.FOLLOWING_SECONDS),
        lambda: wall_clock.advance(projection.VALID_SECONDS),
    )
    for change in changes:
        before = version(key, "watching")
        assert version(key, "watching") == before
        change()
        assert version(key, "watching") != before


def test_the_room_sees_a_terminal_only_while_its_student_agrees(work):
    assert "can reveal the solution" in work.teacher.get(f"{work.address}follow/").text
    assert "Waiting for the consent of Ada" in work.ask()
    assert "masks Secrets" in work.browser.get(work.status).text
    assert "expose" not in work.room()

    assert "without your name" in work.answer("unnamed")
    work.ask()
    assert "AlreadyExists" in work.room()
    assert "Ada" not in work.room()
    work.answer("named")
    assert "Ada" in work.room()
    assert "Stop projecting" in work.teacher.get(work.base).text

    assert "projector" not in work.answer("refused")
    work.answer("named")
    assert "expose" not in work.room()
    assert "does not want" in work.teacher.get(f"{work.address}follow/").text


def test_consent_counts_only_for_the_request_that_its_student_saw(work):
    work.ask()
    earlier = Projection.objects.get().pk
    work.teacher.post(f"{work.base}stop-projecting")
    work.ask()
    work.answer("named", projection=earlier)
    classmate = Client()
    classmate.post("/join/", {"code": work.student.course.code, "name": "Student 2"})
    assert "projector" not in classmate.get(work.status).text
    classmate.post(work.status, {"projection": Projection.objects.get().pk, "answer": "named"})
    assert Projection.objects.get().consent == "asked"


def test_a_projection_ends_by_itself_and_with_its_student(work, wall_clock):
    work.ask()
    work.answer("named")
    wall_clock.advance(projection.VALID_SECONDS)
    assert "expose" not in work.room()
    assert "projector" not in work.browser.get(work.status).text
    roster.forget(work.student)
    assert not Projection.objects.exists()


def test_the_projector_masks_secrets_even_where_an_output_is_cut(work):
    work.create_secret()
    long = PASSWORD + "." * 4083
    assert cleaned(long, is_cut=False).startswith(f"…{PASSWORD[5:]}")
    add_command("cat long", output=long)
    work.ask()
    work.answer("unnamed")
    room = work.room()
    assert "the password is •••" in room
    assert not any(text in room for text in (PASSWORD[-6:], "never stored"))


def test_no_reader_gets_the_values_of_a_secret_that_was_never_stored(work):
    work.ask()
    work.answer("unnamed")
    manifest = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\ndata: {word: other-Up7731x}"
    with shells_in(Cluster.objects.get(), work.student) as (shell,):
        dry_run = shell.run("kubectl create secret generic db --from-literal=word=madeUp7731x --dry-run=client -o yaml")
        assert "bWFkZVVwNzczMXg=" in dry_run.out
        shell.run(
            "kubectl create secret generic db --from-literal=word=$(echo third)-7731 --dry-run=client -o yaml | grep word"
        )
        assert shell.run(f"kubectl apply -f - <<EOF\n{manifest}\nEOF").status == 1
        flush()
    browser = assistant()
    for page in (work.room(), browser.get(f"{work.address}follow/").text, browser.get(work.base).text):
        assert "data: {word: •••}" in page
        assert not re.search("Up7731x|bWFkZVVwNzczMXg|dGhpcmQtNzczMQ", page)
    assert work.room().count("  word: •••") == 2


def test_the_room_gets_no_output_that_a_program_has_rewritten(work):
    work.ask()
    work.answer("unnamed")
    add_command("echo plain | rev", output="nialp")
    assert "nialp" in work.room(), "the cluster has no Secret yet"
    work.create_secret()
    read = "kubectl get secret db -o jsonpath={.data.password} | base64 -d"
    with shells_in(Cluster.objects.get(), work.student) as (shell,):
        assert "ect-h" in shell.run(f"{read} | fold -w 9 | rev | rev; {read} | cut -c5-9").out
        shell.run(f"{read} | rev > backward.txt")
        assert PASSWORD[::-1] in shell.run("cat backward.txt").out
        shell.run("kubectl get secrets | grep db")
        flush()
    room = work.room()
    assert not any(text in room for text in ("correct-h", "ect-h", PASSWORD[::-1]))
    assert "The output is left out" in room
    assert "Opaque" in room


def test_a_terminal_without_a_name_does_not_show_it_in_a_command(work):
    add_command("kubectl run ada-test --image nginx", output="pod/ada-test created")
    work.ask()
    work.answer("unnamed")
    assert "pod/•••-test created" in work.room()
    assert "ada-test" not in work.room()
    work.answer("named")
    assert "pod/ada-test created" in work.room()


def test_the_room_gets_the_view_of_the_diagram_that_the_student_has(work):
    work.ask()
    work.answer("unnamed", level="application")
    assert "?beside=1&amp;level=application" in work.room()
    work.answer("", level="components")
    assert "?beside=1&amp;level=components" in work.room()
    work.answer("", level="closed")
    assert "<iframe" not in work.room()


def test_the_diagram_in_the_room_has_only_the_rights_of_an_assistant(work):
    work.create_secret()
    cluster = Cluster.objects.get()
    with shells_in(cluster, work.student) as (shell,):
        assert shell.run(f"kubectl create configmap copy --from-literal=word={PASSWORD}").status == 0
    work.ask()
    work.answer("unnamed", level="application")
    (address,) = map(unescape, re.findall(r'<iframe[^>]*src="([^"]*)"', work.room()))
    assert work.teacher.get(address).status_code == 200
    panel = f"/clusters/{cluster.name}/inspect/object/configmaps/default/copy"
    assert PASSWORD in work.teacher.get(panel).text
    projected = work.teacher.get(panel, headers={"Referer": f"http://testserver{address}"}).text
    assert "•••" in projected
    assert PASSWORD not in projected

    cookies = {name: cookie.value for name, cookie in work.teacher.cookies.items()}
    scope = {"path": f"/ws/clusters/{cluster.name}/", "cookies": cookies}
    assert admitted(scope | {"query_string": b"since=1.1"}).rights(cluster.name) > MAY[Role.ASSISTANT]
    assert admitted(scope | {"query_string": b"since=1.1&projected=1"}).rights(cluster.name) == MAY[Role.ASSISTANT]


def test_the_room_gets_no_logs_while_a_pod_uses_a_secret(work):
    work.create_secret()
    add_command("kubectl logs web", output="in any form")
    work.ask()
    work.answer("unnamed")
    assert "in any form" in work.room()
    container = {"name": "web", "image": "nginx", "envFrom": [{"secretRef": {"name": "db"}}]}
    overrides = json.dumps({"spec": {"containers": [container]}})
    with shells_in(Cluster.objects.get(), work.student) as (shell,):
        assert shell.run(f"kubectl run web --image nginx --overrides '{overrides}'").status == 0
    assert "kubectl logs web" in work.room()
    assert "in any form" not in work.room()


def test_a_volunteer_debugs_a_live_drill_without_showing_a_teammate(redis):
    room = LiveRoom()
    volunteer, cluster = room.enrollment(1), room.cluster(1)
    add_command("kubectl get ingress", student=volunteer, cluster=cluster)
    add_command("kubectl get teammate", student=room.enrollment(2), cluster=cluster)
    page = room.teacher.post(f"{room.base}students/{volunteer.pk}/project", follow=True).text
    assert "Team 1" in page
    form = {"projection": Projection.objects.get().pk, "answer": "unnamed", "level": "overview"}
    room.students[1].post(f"/me/watching/{room.course.code}/?cluster={cluster.pk}", form)
    shown = room.teacher.get(f"{room.base}room/").text
    assert "kubectl get ingress" in shown
    assert "teammate" not in shown
    assert "<iframe" in shown
    volunteer.memberships.update(team=room.live.teams.get(number=2))
    assert "kubectl get ingress" not in room.teacher.get(f"{room.base}room/").text
    assert "The room view shows the terminal" not in room.teacher.get(f"{room.base}live/").text


@pytest.mark.soak
def test_a_teams_page_is_notified_of_its_own_commands_and_their_statuses():
    room = LiveRoom()
    key = PageKey(room.cluster(1).pk, None, room.enrollment(1).memberships.get().pk)
    empty = version(key, "commands")
    add_command("ls", student=room.enrollment(3), cluster=room.cluster(2))
    assert version(key, "commands") == empty
    command = add_command("sleep 5", None, student=room.enrollment(2), cluster=room.cluster(1))
    running = version(key, "commands")
    command.status = 0
    command.save()
    assert empty != running != version(key, "commands")


def polled_part(browser, page, element_id):
    return browser.get(re.search(rf'id="{element_id}"[^>]*hx-get="([^"]+)"', page)[1], headers=HTMX).text


def test_follow_opens_the_cluster_of_the_row_and_stays_there(work):
    opened_before = work.teacher.get(f"{work.address}follow/").text
    work.work_elsewhere()
    pages = [polled_part(work.teacher, opened_before, "followed")]
    pages += [work.teacher.get(follow_link(work.teacher.get(each).text)).text for each in (work.base, work.review)]
    for page in pages:
        assert "kubectl expose" in page
        assert "get elsewhere" not in page
        assert "get elsewhere" in work.teacher.get(follow_link(page)).text


def test_the_room_gets_the_followed_cluster_and_another_one_needs_new_consent(work):
    of_row = follow_link(work.teacher.get(work.base).text)
    work.work_elsewhere()
    assert "kubectl expose" in work.ask_on(of_row)
    assert "Cluster: A" in work.browser.get(work.status).text
    work.answer("named")
    assert ("expose" in work.room(), "elsewhere" in work.room()) == (True, False)

    of_homework = follow_link(work.teacher.get(work.address).text)
    assert "The room view shows the terminal of Ada in “A”" in work.teacher.get(of_homework).text
    assert "Waiting for the consent" in work.ask_on(of_homework)
    assert "Cluster: Homework" in work.browser.get(work.status).text
    assert ("expose" in work.room(), "elsewhere" in work.room()) == (False, False)
    work.answer("unnamed")
    assert ("expose" in work.room(), "elsewhere" in work.room()) == (False, True)


def test_only_the_page_of_the_projected_cluster_sets_the_view_of_the_diagram(work):
    lab = work.open()
    work.ask()
    homework = f"/clusters/{work.work_elsewhere().name}/"
    for page, has_diagram in ((homework, False), (lab, True)):
        address = re.search(r'hx-get="(/me/watching/[^"]+)"', work.browser.get(page).text)[1]
        action = re.search(r'class="consent"[^>]*hx-post="([^"]+)"', work.browser.get(address).text)[1]
        work.browser.post(action, {"projection": Projection.objects.get().pk, "answer": "named", "level": "overview"})
        assert ("<iframe" in work.room()) == has_diagram


def test_projecting_a_cluster_replaces_a_projected_terminal(work):
    work.ask()
    work.answer("named")
    work.teacher.post(f"{work.base}do/mirror", {"student": AssignmentWork.objects.get().pk})
    assert "room-mirror" in work.room()
    assert "on the projector" not in work.browser.get(work.status).text


def project_terminal(work):
    work.ask()
    work.answer("unnamed")


def prepare_live_drill(work):
    lifecycle.prepare(work.student.course, OUTAGE, 1)


def select_other_assignment(work):
    work.teacher.post(f"{work.base}do/select", {"assignment": work.work_elsewhere().student.classroom_id})


@pytest.mark.parametrize("replace_content", [project_terminal, prepare_live_drill, select_other_assignment])
def test_a_cluster_that_has_left_the_room_view_is_no_longer_called_projected(work, replace_content):
    projected = AssignmentWork.objects.get()
    notice = f"/me/word?class={work.student.course.code}&assignment={projected.classroom_id}"
    work.teacher.post(f"{work.base}do/mirror", {"student": projected.pk})
    assert "Your cluster is on the projector" in work.browser.get(notice).text
    replace_content(work)
    assert "mirrored-" not in work.room()
    assert "Your cluster is on the projector" not in work.browser.get(notice).text


def test_a_projected_cluster_stays_if_nothing_replaces_it(work):
    projected = AssignmentWork.objects.get()
    work.teacher.post(f"{work.base}do/mirror", {"student": projected.pk})
    work.teacher.post(f"{work.base}do/select", {"assignment": projected.classroom_id})
    work.ask()
    work.answer("refused")
    work.answer("named")
    assert "mirrored-" in work.room()


def test_a_new_live_drill_replaces_a_projected_terminal(work):
    project_terminal(work)
    prepare_live_drill(work)
    assert "kubectl expose" not in work.room()


def test_the_end_and_the_finish_of_a_live_drill_replace_a_projected_terminal(redis):
    room = LiveRoom(students=1)
    volunteer, cluster = room.enrollment(1), room.cluster(1)
    add_command("kubectl get ingress", student=volunteer, cluster=cluster)
    for advance in (lifecycle.end, lifecycle.finish):
        room.teacher.post(f"{room.base}students/{volunteer.pk}/project")
        form = {"projection": Projection.objects.get().pk, "answer": "unnamed"}
        room.students[1].post(f"/me/watching/{room.course.code}/?cluster={cluster.pk}", form)
        assert "kubectl get ingress" in room.teacher.get(f"{room.base}room/").text
        is_covered = "terminal covers the debrief" in room.teacher.get(f"{room.base}live/").text
        assert is_covered == (advance is lifecycle.finish)
        advance(room.live)
        assert "kubectl get ingress" not in room.teacher.get(f"{room.base}room/").text


def test_a_cluster_that_is_not_the_students_is_neither_followed_nor_projected(work):
    Client().post("/join/", {"code": work.student.course.code, "name": "Student 2"})
    other = Cluster.objects.get(student__enrollment__name="Student 2")
    for cluster in (other.pk, "x", "9" * 30):
        assert "does not work in this cluster" in work.teacher.get(f"{work.address}follow/?cluster={cluster}").text
        work.teacher.post(f"{work.address}project?cluster={cluster}")
        assert not Projection.objects.exists()
