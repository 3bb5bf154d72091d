"""The home directory is stored at once, and shared by the clusters of its learner."""

import pytest
from django.db import OperationalError

from core.linux.kernel.inodes import FILE, Inode
from core.models import DemoRun, Exam, Home, HomeFile
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.classes.student_work import runs
from core.terminal.workstation.home import OWN_DIRECTORY, HomeDirectory
from core.terminal.workstation.limits import HOME_BYTES, HOME_FILES
from core.terminal.workstation.task_files import encode_files
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def stored(path):
    return [bytes(row.content) for row in HomeFile.objects.filter(path=path)]


def test_files_are_stored_before_their_output_and_shared_between_clusters():
    with learner_at(World("one", workers=0)) as one, learner_at(World("two", workers=0)) as two:
        one.run("mkdir d; printf '\\377\\0x' > d/ä; chmod 700 d/ä; ln -s d link; echo written; cat", until="written")
        assert stored("/d/Ã¤") == [b"\xff\0x"]
        one.interrupt()
        one.run("kubectl config set-context --current --namespace only-in-one; touch /tmp/own")
        assert (
            two.run("stat -c %a link/ä; ls /tmp; mv d e; kubectl get pods").out
            == "700\nNo resources found in default namespace.\n"
        )
        assert one.run("ls -d ?; kubectl get pods").out == "e\nNo resources found in only-in-one namespace.\n"
        assert (stored("/d/Ã¤"), stored("/e/Ã¤")) == ([], [b"\xff\0x"])


def test_files_of_a_demo_follow_its_scene_and_leave_the_stored_files_alone():
    first = {"/app": Inode(FILE, "first\n", 0o644)}
    second = {"/app": Inode(FILE, "second\n", 0o644), "/base": OWN_DIRECTORY, "/base/a": first["/app"]}
    world = World("shown", workers=0)
    scenes = {"0": {"files": encode_files(first)}, "1": {"files": encode_files(second)}}
    DemoRun.objects.create(cluster=world.cluster, script="any", acts=scenes)
    with learner_at(world) as demo, learner_at(World("other", workers=0)) as other:
        other.run("echo own > app")
        assert demo.run("cat app").out == "first\n"
        assert "a copy is in ~/backup-1/app" in demo.run("echo draft > app", until="a copy").out
        assert demo.run("echo edited > app").out == ""
        assert stored("/backup-1/app") == [b"edited\n"]
        assert other.run("cat app; touch note").out == "own\n"
        assert demo.run("cat app note").out == "edited\n"
        DemoRun.objects.update(act=1)
        assert demo.run("cat app base/a; mv app copy").out == "second\nfirst\n"
        DemoRun.objects.update(act=0)
        assert demo.run("cat app; echo *").out == "first\napp backup-1 copy note\n"
        assert other.run("cat app copy; echo *").out == "own\nsecond\napp backup-1 copy note\n"
        demo.run("echo again > app", until="a copy")
        assert (stored("/backup-1/app"), stored("/backup-2/app")) == ([b"edited\n"], [b"again\n"])


def test_a_full_home_directory_says_so_and_keeps_the_old_text():
    full = "your home directory can hold 2 MiB in 500 files"
    with learner_at(World(workers=0)) as shell:
        shell.run("echo old > note")
        assert full in shell.run(f"truncate -s {HOME_BYTES} big").out
        assert full in shell.loop.run(shell.terminal.save("note", "x" * HOME_BYTES))
        assert stored("/note") == [b"old\n"]
        assert full in shell.run(f"touch $(seq {HOME_FILES})").out
        assert HomeFile.objects.count() == HOME_FILES
        assert shell.run("rm *; touch again").status == 0


def test_changes_wait_for_the_database_and_the_shell_ends_with_its_home(monkeypatch):
    def fail(self):
        raise OperationalError

    with learner_at(World(workers=0)) as shell:
        with monkeypatch.context() as patch:
            patch.setattr(HomeDirectory, "save", fail)
            assert "not stored yet" in shell.run("echo kept > note", until="stored").out
            assert "not stored yet" in shell.loop.run(shell.terminal.save("other", "text"))
        shell.run("echo again", until="again")
        assert stored("/note") == [b"kept\n"]
        Home.objects.all().delete()
        assert shell.run("touch late", until="never").status == 137
        assert not HomeFile.objects.exists()


@pytest.mark.parametrize("state", [{"is_paused": True}, {"ended": 1}, {"deadline": 1}], ids=str)
def test_no_terminal_changes_files_while_an_exam_is_paused_or_not_copied_yet(state):
    assignment = assignments.add(courses.create(), "exam", "cka", assignments.Schedule())
    student = runs.work_in(assignment, roster.admit(assignment.course, "Ada"))
    exam = Exam.objects.create(name="cka", seed=1, student=student, started=0, deadline=1e12)
    exam.tasks.create(number=1, seed=1)
    with learner_at(World(workers=0)) as shell:
        Home.objects.update(exam=exam)
        shell.run("echo early > answer")
        Exam.objects.update(**state)
        assert "read-only" in shell.loop.run(shell.terminal.save("answer", "late"))
        assert "read-only" in shell.run("echo late > answer", until="discarded").out
        shell.run("echo $((6 * 7))", until="42")
        assert (stored("/answer"), stored("/backup-1/answer")) == ([b"early\n"], [b"late\n"])
        exam.tasks.update(outcome="waiting")
        shell.run("echo more >> answer; echo $((7 * 7))", until="49")
        assert stored("/answer") == [b"early\nmore\n"]
