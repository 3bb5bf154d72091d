"""Chooses, uploads and solves the tasks of an assigned exam."""

import csv
import io

from core.linux.kernel.inodes import FILE, Inode
from core.models import Enrollment, Exam, ExamTask
from core.simulator.engine.clock import ManualClock
from core.teaching.exercise_format.loading.registry import DRILLS, lab_named
from core.terminal.workstation.home import HomeDirectory, home_of_exam, home_of_student
from tests.support.teaching.classroom.staff import upload
from tests.support.world import World

TASK = "publish-a-web-server"


def choose(work, *names, minutes=""):
    url = f"{work.base}assignments/{work.number}/tasks/"
    return work.teacher.post(url, {"task": names, "minutes": minutes}, follow=True).text


def short_scripts():
    """Return the task's set-up and first repair. An upload plays every section."""
    text = (next(DRILLS.glob(f"*{TASK}")) / "scripts.txt").read_text()
    return "\n== ".join(text.split("\n== ")[:2])


def upload_task(browser, changes=None):
    files = {f"unseen/{path.name}": path.read_text() for path in next(DRILLS.glob(f"*{TASK}")).iterdir()}
    files["unseen/scripts.txt"] = short_scripts()
    response = upload(browser, files | (changes or {}))
    assert response.status_code == 302
    browser.get(response.url)  # which shows the upload's messages


def write_answer(text):
    home = HomeDirectory(home_of_exam(Exam.objects.get()) or home_of_student(Enrollment.objects.get()))
    home.reload()
    home.add({"/publish/address.txt": Inode(FILE, text)})
    home.save()


def create_service():
    """Return the cluster IP, which is the answer to the third goal."""
    task, world = ExamTask.objects.get(number=1), World.__new__(World)
    values = lab_named(task.drill, task.seed).drill.variant.values
    world._live_in(task.run.cluster, ManualClock(task.run.cluster.clock_base))
    metadata = {"namespace": values["namespace"], "name": values["app"]}
    return world.create("services", {"metadata": metadata, "spec": {"ports": [{"port": 80}]}})["spec"]["clusterIP"]


def results(work):
    text = work.teacher.get(f"{work.base}results.csv?assignment={work.number}").text
    return [(row["outcome"], row["goals_met"], row["points"]) for row in csv.DictReader(io.StringIO(text))]
