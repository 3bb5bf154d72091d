"""Staff review the work that earned a grade, whatever the student does afterward."""

import base64
import gzip
import io
import shutil
import time
from contextlib import suppress
from functools import partial
from importlib import import_module
from types import SimpleNamespace

import pytest
import yaml
from django.db import connection
from django.urls import reverse

from core.journal.actors import author
from core.lib.confidential import Value
from core.models import (
    Assignment,
    AssignmentWork,
    Cluster,
    Course,
    Edition,
    Enrollment,
    Exam,
    ExamTask,
    FrozenSubmission,
    LabRun,
)
from core.models.refusals import FULL, NotWritable
from core.models.secret_attempts import record_attempt
from core.simulator.engine.creation import clusters
from core.simulator.engine.history import clusterfile, forks
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import personal_data
from core.teaching.classes.expiry import retention
from core.teaching.classes.grading import grade_changes, scores
from core.teaching.classes.student_work import runs
from core.teaching.classes.submissions import closing, contents
from core.teaching.drills import jobs
from core.teaching.drills.verdict import Verdict
from core.teaching.exams import ending
from core.teaching.exercise_format.loading.registry import editions_folder
from core.teaching.runs.result import lab_of
from core.teaching.runs.written_answers import written_answers
from core.teaching.scripts import checks
from core.teaching.scripts.virtual_cluster import VirtualCluster
from tests.support.teaching.classroom.assignments import GOAL, QUESTION, Assigned, folder, in_hours
from tests.support.teaching.classroom.staff import staffed
from tests.support.teaching.classroom.submissions import (
    Killed,
    check,
    failing,
    hand_in,
    one_task,
    review,
    work_on,
    write,
)
from tests.support.teaching.labs.custom_lab import CARD, home, write_lab
from tests.support.teaching.labs.drills.exams import outcomes
from tests.support.teaching.labs.drills.tasks import NAME, PARTIAL

__all__ = ["folder", "home", "one_task"]

pytestmark = pytest.mark.django_db(transaction=True)


def assert_shows(work, word, other):
    page = review(work)
    for text in (f"&lt;i&gt;answer-{word}", f"script-{word}", f"sh h.sh {word}"):
        assert text in page.text
    whole = work.teacher.get(f"{work.base}submissions/{page.context['cards'][0]['submission'].pk}/").text
    assert f">map-{word}<" in whole
    assert other not in page.text + whole
    return page.text


def test_staff_read_an_exam_while_its_debriefs_are_held():
    work = Assigned("exam/cka", debriefs_open=in_hours(5))
    page = work.open()
    work_on("alpha")
    work.browser.post(f"{page}end")
    outcomes()
    work.do("over")
    work_on("omega")
    text = assert_shows(work, "alpha", "omega")
    for part in ("The file has the cluster IP", "&lt;b&gt;mine", "the-answer", "1.5 of 2", "~/publish/address.txt"):
        assert part in text
    assert "the-answer" not in work.browser.get(page).text + str(personal_data.export(Enrollment.objects.get()))
    clusters.delete(Cluster.objects.get())
    assert "the-answer" in assert_shows(work, "alpha", "omega")
    assert "The file has the cluster IP" not in review(work, headers={"Accept-Language": "de"}).text
    FrozenSubmission.objects.all().delete()
    assert "no frozen submission" in review(work).text
    assert "1.5 of 2" in review(work).text


def test_review_shows_the_best_check_and_not_the_last(monkeypatch):
    work = Assigned(f"drill/{NAME}")
    work.open()
    work_on("alpha")
    monkeypatch.setattr(jobs, "judge", lambda *_: write("/h.sh", "omega") or PARTIAL)
    check(work)
    work.do("over")
    work_on("omega")
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict("now", (), (False,) * 3, 0, 4))
    check(work)
    hand_in(work)
    assert work.exported()[0] == "3"
    assert "the-answer" in assert_shows(work, "alpha", "omega")
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict(met=(True,) * 3))
    check(work)
    assert_shows(work, "omega", "script-alpha")
    assert [each.reason for each in FrozenSubmission.objects.all()] == ["check", "hand-in", "check"]
    forks.unpack(io.BytesIO(contents.cluster_file(FrozenSubmission.objects.last())))


ENDINGS = {
    "hand-in": hand_in,
    "collection": lambda work: work.configure("collect"),
    "closing date": lambda work: work.configure(closes="2020-01-01T10:00"),
    "end of class": lambda work: courses.close(Course.objects.get()),
}


@pytest.mark.parametrize(
    ("activity", "end"),
    [*(("cluster/managed", end) for end in ENDINGS), ("lab/mine", "end of class"), (f"drill/{NAME}", "closing date")],
)
def test_each_ending_freezes_the_work_once(activity, end, wall_clock):
    work = Assigned(activity)
    work.open()
    work_on("alpha")
    write("/diary.txt", "private-file", age=3600)
    closing.freeze_due()
    assert "script-alpha" not in review(work).text
    for _ in range(2):
        ENDINGS[end](work)
        closing.freeze_due()
    work_on("omega")
    assert "private-" not in assert_shows(work, "alpha", "omega")
    assert FrozenSubmission.objects.count() == 1


@pytest.mark.parametrize(("extension", "count"), [(None, 0), (-600, 0), (600, 1)])
def test_work_that_closed_before_the_upgrade_is_not_frozen(extension, count, wall_clock):
    work = Assigned("cluster/managed")
    work.open()
    work.configure(closes=in_hours(-1))
    AssignmentWork.objects.update(extension=extension and time.time() + extension)
    migration = import_module("core.migrations.0049_frozen_submissions")
    apps = SimpleNamespace(get_model=lambda app, name: Assignment)  # the migration uses the model's earlier name
    migration.skip_closed_work(apps, connection.schema_editor())
    wall_clock.advance(900)
    closing.freeze_due()
    assert FrozenSubmission.objects.count() == count
    assert ("no frozen submission" in review(work).text) == (not count)


def test_handing_in_after_the_closing_does_not_replace_the_work():
    work = Assigned("cluster/managed")
    work.open()
    work_on("alpha")
    work.configure(closes=in_hours(-1))
    closing.freeze_due()
    work_on("omega")
    hand_in(work)
    work.configure("collect")
    assert_shows(work, "alpha", "omega")


def test_points_for_a_written_answer_reach_its_submission(home):
    write_lab(home, QUESTION.replace("accept: [etcd]\n", ""))
    work = Assigned()
    work.open()
    for count, text in enumerate(("first thought", "second thought"), 1):
        work.do("answer", text)
        run = LabRun.objects.get()
        (answer,) = written_answers(run, lab_of(run))
        award = partial(grade_changes.grade_answer, AssignmentWork.objects.get(), run, answer)
        award(4, answer.digest, grade_changes.Reason("grace"))
        page = review(work).text
        assert ("4 of 5" in page, text in page, "no frozen" in page) == (True, True, False)
        assert FrozenSubmission.objects.count() == count
        award(None, answer.digest, grade_changes.Reason("grace"))


def test_an_extension_freezes_the_work_again(wall_clock):
    work = Assigned("cluster/managed")
    work.open()
    work_on("alpha")
    work.configure(closes=in_hours(-1))
    closing.freeze_due()
    AssignmentWork.objects.update(extension=time.time() + 600)
    closing.freeze_due()
    work_on("omega")
    wall_clock.advance(900)
    closing.freeze_due()
    assert_shows(work, "omega", "script-alpha")


def test_a_lab_keeps_its_best_attempt_through_a_regrade_and_the_loss_of_its_files(home):
    write_lab(home, QUESTION + GOAL.replace("parts.scheduler == 'stopped'", "size(objects.nodes) == 77"))
    work = Assigned(attempts=2)
    work.open()
    work.do("answer", "etcd")
    work.do("answer", "changed my mind")
    work.do("on")
    runs.end_attempt(AssignmentWork.objects.get(), 1)
    work.open()
    work.do("answer", "omega")
    hand_in(work)
    write_lab(home, QUESTION.replace("5", "20") + GOAL)
    work.configure("regrade")
    shutil.rmtree(editions_folder())
    Edition.objects.all().delete()
    text = review(work).text
    for part in ("20 of 20", ">etcd<", "changed my mind", "It is down."):
        assert part in text
    assert "<samp>77" not in text
    assert "omega" not in text


def test_points_that_outlive_their_cluster_keep_their_verdicts():
    work = Assigned()
    work.open()
    work.do("answer", "etcd")
    clusters.delete(Cluster.objects.get())
    work.configure("collect")
    assert "5 of 5" in work.teacher.get(f"{work.base}runs/{AssignmentWork.objects.get().pk}/", follow=True).text
    url = f"{work.base}submissions/{FrozenSubmission.objects.get().pk}/"
    assert [work.teacher.get(url + rest).status_code for rest in ("", "cluster.cvz")] == [200, 404]


def test_a_full_disk_and_a_crash_do_not_use_up_the_copies_of_an_exam():
    work = Assigned("exam/cka")
    work.open()
    work_on("alpha")
    with failing("INSERT", Killed), pytest.raises(Killed):
        ending.end(Exam.objects.get())
    with failing("INSERT", NotWritable(FULL)):
        for _ in range(ending.COPY_ATTEMPTS + 1):
            ending.end_due_exams()
    assert ExamTask.objects.get().outcome == "open"
    ending.end_due_exams()
    assert outcomes() == [(False, "partial")]
    assert_shows(work, "alpha", "omega")


def test_an_exam_is_graded_from_its_submission_after_a_crash(monkeypatch):
    work = Assigned("exam/cka")
    work.open()
    work_on("alpha")
    monkeypatch.setattr(checks, "submit", lambda _, grade, **options: grade())
    with failing("UPDATE", Killed), pytest.raises(Killed):
        ending.end(Exam.objects.get())
    assert ExamTask.objects.get().outcome == "waiting"
    clusters.delete(Cluster.objects.get())
    ending.end_due_exams()
    assert work.exported()[0] == "1.5"
    assert "the-answer" in assert_shows(work, "alpha", "omega")


@pytest.mark.parametrize("error", [Killed(), NotWritable(FULL)], ids=["crash", "full disk"])
@pytest.mark.parametrize("statement", ["INSERT", "UPDATE"])
@pytest.mark.parametrize("is_collected", [True, False])
def test_the_job_finishes_an_interrupted_freeze(statement, error, is_collected):
    work = Assigned("cluster/managed")
    work.open()
    work_on("alpha")
    with failing(statement, error), suppress(type(error)):
        if is_collected:
            scores.collect(AssignmentWork.objects.get().classroom)
        else:
            work.configure(closes=in_hours(-1))
            closing.freeze_due()
    assert not FrozenSubmission.objects.filter(is_pending=False).exists()
    closing.freeze_due()
    assert_shows(work, "alpha", "omega")
    assert (FrozenSubmission.objects.count(), work.exported()[2]) == (1, "handed in")


def test_a_new_attempt_waits_for_the_copy_of_the_last_one():
    work = Assigned("cluster/managed", attempts=2)
    work.open()
    with failing("UPDATE", NotWritable(FULL)), pytest.raises(NotWritable):
        runs.end_attempt(AssignmentWork.objects.get(), 1)
    assert (Cluster.objects.count(), AssignmentWork.objects.get().attempt) == (1, 1)


def test_only_the_staff_of_the_class_get_the_cluster():
    work, colleague, assistant, outsider = staffed("cluster/managed")
    work_on("alpha")
    kubeconfig = work.browser.get(f"/clusters/{Cluster.objects.get().name}/kubeconfig").text
    token = yaml.safe_load(kubeconfig)["users"][0]["user"]["token"]
    write("/copy.yaml", kubeconfig)
    hand_in(work)
    submission = FrozenSubmission.objects.get()
    url = f"{work.base}submissions/{submission.pk}/"
    (obj,) = (each for each in contents.objects_of(submission) if each["metadata"]["name"] == "map-alpha")
    page = assistant.get(url, {"object": obj["metadata"]["uid"]}).text
    assert "name: map-alpha" in page
    assert "copy.yaml" in page
    assert token not in page
    assert {each.get(f"{url}cluster.cvz").status_code for each in (assistant, outsider, work.browser)} == {403}
    assert outsider.get(f"/class/{courses.create().code}/submissions/{submission.pk}/").status_code == 404
    assert b"map-alpha" in gzip.decompress(colleague.get(f"{url}cluster.cvz").content)
    (copy,) = {colleague.post(f"{url}copy").url for _ in range(2)}
    assert [each.get(copy).status_code for each in (colleague, outsider, work.browser)] == [200, 403, 403]
    FrozenSubmission.objects.update(cluster=b"damaged")
    assert "script-alpha" in colleague.get(f"{url}cluster.cvz", follow=True).text


def test_an_assistant_reviews_work_without_its_secrets():
    work, colleague, assistant, _ = staffed("cluster/managed")
    world = work_on("alpha")
    world.create("secrets", {"metadata": {"name": "login", "namespace": "default"}, "stringData": {"a": "planted-1"}})
    container = {"name": "app", "image": "busybox:1.36", "envFrom": [{"secretRef": {"name": "login"}}]}
    world.create("pods", {"metadata": {"name": "login", "namespace": "default"}, "spec": {"containers": [container]}})
    event = {"reason": "Unhealthy", "message": "Readiness probe failed: PLANTED"}
    event["involvedObject"] = {"kind": "Pod", "namespace": "default", "name": "login"}
    world.create("events", {"metadata": {"name": "login", "namespace": "default"}, **event})
    write("/secret.txt", "a: planted-1")
    hand_in(work)
    goal = {"name": "Responds", "status": "wrong", "reason": "A request got this response: PLANTED"}
    timeline = [{"kind": "symptom", "seconds": 0, "text": "PLANTED"}]
    timeline.append({"kind": "command", "seconds": 1, "text": "echo planted-1"})
    FrozenSubmission.objects.update(reports={"en": {"verdicts": [{"goals": [goal]}]}}, timelines={"en": timeline})
    submission = FrozenSubmission.objects.get()
    uids = [obj["metadata"]["uid"] for obj in contents.objects_of(submission) if obj["metadata"]["name"] == "login"]
    urls = [f"submissions/{submission.pk}/?object={uid}" for uid in uids] + [f"runs/{submission.student_id}/review/"]

    def shown(browser):
        pages = "".join(browser.get(work.base + url).text for url in urls)
        return [text for text in ("planted", "PLANTED", "cGxhbnRl", "echo •••", "uses a Secret") if text in pages]

    assert shown(colleague) == ["planted", "PLANTED", "cGxhbnRl"]
    FrozenSubmission.objects.update(cluster=None)  # the copy is late
    assert shown(assistant) == ["echo •••", "uses a Secret"]
    submission.save()
    clusters.delete(Cluster.objects.get())
    assert shown(assistant) == ["echo •••", "uses a Secret"]


@pytest.mark.parametrize("has_copy", [True, False])
def test_an_assistant_sees_no_attempted_value_after_the_cluster_is_deleted(has_copy):
    work, colleague, assistant, _ = staffed("cluster/managed")
    world = work_on("alpha")
    record_attempt(world.cluster.pk, {Value(text, "a") for text in ("planted-1", "planted-2", "unrepeated-3")})
    data = {"a": base64.b64encode(b"planted-1").decode()}
    world.create("configmaps", {"metadata": {"name": "copy", "namespace": "default"}, "data": data})
    world.create("configmaps", {"metadata": {"name": "app-planted-1", "namespace": "default"}})
    write("/note.txt", "try planted-2")
    hand_in(work)
    submission = FrozenSubmission.objects.get()
    (uid,) = (obj["metadata"]["uid"] for obj in contents.objects_of(submission) if obj["metadata"]["name"] == "copy")
    if not has_copy:
        FrozenSubmission.objects.update(cluster=None)
    clusters.delete(Cluster.objects.get())

    def shown(browser):
        page = browser.get(f"{work.base}submissions/{submission.pk}/?object={uid}").text
        return [text for text in ("planted", "cGxhbnRl", "try •••") if text in page]

    assert "planted" in shown(colleague)
    assert shown(assistant) == ["try •••"]
    assert b"unrepeated" not in bytes(FrozenSubmission.objects.get().packed_values)


@pytest.mark.parametrize("is_expired", [True, False])
def test_submissions_are_exported_and_deleted_with_the_student(is_expired, settings):
    work = Assigned("cluster/managed")
    work.open()
    work_on("alpha")
    hand_in(work)
    work_on("omega")
    (exported,) = work.browser.get("/me/?as=json").json()["assignments"][0]["frozen_submissions"]
    assert base64.b64decode(exported["files"]["~/h.sh"]) == b"script-alpha"
    assert b"map-alpha" in gzip.decompress(base64.b64decode(exported["cluster"]))
    if is_expired:
        settings.KEEP_CLASSES = -1
        retention.forget_the_old()
    else:
        work.browser.post("/me/", {"deed": "forget"})
    assert not FrozenSubmission.objects.exists()


@pytest.mark.parametrize("is_whole_class", [True, False])
def test_the_staffs_copy_is_deleted_with_the_student(is_whole_class):
    work = Assigned("cluster/managed")
    work.open()
    hand_in(work)
    submission = FrozenSubmission.objects.get()
    namesake = forks.unpack(io.BytesIO(contents.cluster_file(submission)))
    urls = {work.teacher.post(f"{work.base}submissions/{submission.pk}/copy").url for _ in range(2)}
    if is_whole_class:
        courses.delete(Course.objects.get())
    else:
        work.browser.post("/me/", {"deed": "forget"})
    assert list(Cluster.objects.all()) == [namesake]
    assert len(urls) == 1


@pytest.mark.parametrize("end", ["end of class", "collection"])
def test_the_review_warns_about_work_that_was_frozen_late(end, wall_clock):
    work = Assigned("cluster/managed")
    work.open()
    if end == "collection":
        with failing("INSERT", Killed), pytest.raises(Killed):
            scores.collect(AssignmentWork.objects.get().classroom)
    else:
        ENDINGS[end](work)
    wall_clock.advance(30)
    closing.freeze_due()
    assert "can include later changes" in review(work).text
    FrozenSubmission.objects.update(copied=FrozenSubmission.objects.get().time + 1)
    assert "can include later changes" not in review(work).text


def exported_submission(work):
    return work.browser.get("/me/?as=json").json()["assignments"][0]["frozen_submissions"][0]


def test_the_export_omits_a_cluster_that_the_student_cannot_download_yet():
    work = Assigned(due=in_hours(5))
    work.open()
    hand_in(work)
    assert exported_submission(work)["cluster"] is None
    work.configure(closes=in_hours(-1))
    assert exported_submission(work)["cluster"]


def test_the_export_omits_the_verdicts_of_a_reopened_exam():
    work = Assigned("exam/cka", debriefs_open=in_hours(-1))
    work.browser.post(f"{work.open()}end")
    outcomes()
    assert exported_submission(work)["verdicts"]
    Assignment.objects.update(is_open_book=True)  # or the exam would close the export
    work.change("reopen", minutes=10)
    assert exported_submission(work)["verdicts"] == []


def test_what_staff_do_after_an_exam_does_not_affect_its_check(monkeypatch):
    work, queued = Assigned("exam/cka"), []
    work.open()
    monkeypatch.setattr(checks, "submit", lambda _, grade, **options: queued.append(grade))
    ending.end(Exam.objects.get())
    cluster = Cluster.objects.get()
    forks.go_back(cluster, by=author(cluster, "grace"))
    queued[0]()
    assert work.exported()[0] == "1.5"


@pytest.mark.parametrize("kind", ["copy", "fork"])
def test_a_crash_leaves_no_copy_outside_the_class(kind):
    work = Assigned("cluster/managed")
    work.open()
    hand_in(work)
    original = Cluster.objects.get()
    url = f"{work.base}submissions/{FrozenSubmission.objects.get().pk}/copy"
    create = partial(work.teacher.post, url) if kind == "copy" else partial(forks.fork, original, "fork")
    with failing("INSERT", Killed, "core_course_forks"), pytest.raises(Killed):
        create()
    assert list(Cluster.objects.all()) == [original]


def test_a_double_click_collects_with_one_entry(wall_clock):
    work = Assigned("cluster/managed")
    work.open()
    entries = AssignmentWork.objects.get().classroom.changes.filter(action=grade_changes.Action.COLLECT)
    for seconds, expected in ((0, 1), (1, 1), (600, 2)):
        wall_clock.advance(seconds)
        work.configure("collect")
        assert entries.count() == expected


def test_a_submission_names_the_labs_that_its_lesson_refers_to():
    work = Assigned("lab/basics-deployments")
    work.open()
    work.configure("collect")
    submission = FrozenSubmission.objects.get()
    page = work.teacher.get(reverse("submission", args=[submission.student.classroom.code, submission.pk]))
    assert "(lab <em>Pods" in page.text


def test_a_submission_keeps_its_node_pools(home):
    write_lab(home, QUESTION, f'{CARD}autoscale: "1:3"\n')
    work = Assigned()
    work.open()
    work_on("alpha").run(30)
    hand_in(work)
    clusters.delete(Cluster.objects.get())
    submission = FrozenSubmission.objects.get()
    (pool,) = (obj for obj in contents.objects_of(submission) if obj["kind"] == "NodePool")
    assert (
        "worker-1" in work.teacher.get(f"{work.base}submissions/{submission.pk}/?object={pool['metadata']['uid']}").text
    )
    _, state = clusterfile.read(io.BytesIO(submission.cluster))
    with VirtualCluster.restore(state) as copy:
        copy.shell("kubectl scale nodepool worker --replicas=2")
        copy.run(120)
        assert [node["metadata"]["name"] for node in copy.all("nodes")] == ["worker-1", "worker-2"]
