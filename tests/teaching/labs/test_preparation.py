"""Preparing a step from the solution, through the lab page's views and with real jobs."""

import io
import shutil
from contextlib import closing
from functools import partial

import pytest
from django.core.management import call_command

from core.kubernetes.apiserver.access import tokens
from core.linux.kernel.inodes import FILE, Inode
from core.models import Assignment, AssignmentWork, Cluster, ClusterObject, HomeFile, JournalEntry, LabRun, Revision
from core.simulator.engine.history import checkpoints
from core.teaching.authoring.checking import check_lab
from core.teaching.authoring.solutions import preparation
from core.teaching.authoring.solutions.proofs import prove
from core.teaching.authoring.solutions.replay import replay
from core.teaching.classes.submissions.answer_regrading import judged_records
from core.teaching.exercise_format.answer_types import BadAnswer
from core.teaching.exercise_format.loading.registry import DRILLS, GAME_DAYS, lab_named
from core.teaching.runs import prepared_state
from core.teaching.runs.grading import grade
from core.teaching.runs.lab_run import LabSession
from core.teaching.scripts import checks, jobs
from core.teaching.scripts.scenario import Exchange
from core.terminal.workstation import backups
from core.terminal.workstation.home import OWN_DIRECTORY
from core.terminal.workstation.task_files import learner_files, learner_home
from core.web.dashboard.actions import put_back
from core.web.dashboard.gallery import furnish
from tests.support.soak import in_soak
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.submissions import hand_in, review
from tests.support.teaching.labs.custom_lab import CARD, Learner, home, write_lab
from tests.support.teaching.labs.preparing import prepare_now
from tests.support.teaching.labs.virtual_learner import VirtualLearner

__all__ = ["home"]
pytestmark = pytest.mark.django_db(transaction=True)

PREPARED = f"{CARD}release: 0.5.0\nprepare: true\n"
PAUSE = """---
kind: act
title: Pause
hints: [An idea., The exact command.]
result: Nothing is scheduled.
if_skipped: The scheduler keeps running.
wants: [{that: "parts.scheduler == 'paused'", say: It is paused.}]
---
"""
RESUME = """---
kind: act
title: Resume
after: Pause
wants: [{that: "parts.scheduler == 'running'", say: It runs.}]
---
"""
CREATE = """---
kind: act
title: Create
wants: [{that: "objects.configmaps.exists(c, c.metadata.name == 'made')", say: It exists.}]
---
"""
COUNT = """---
kind: observe
title: Count
ask: How many writes?
number: {unit: writes}
when: history.exists(h, h.name == 'made')
truth: history.filter(h, h.name == 'made').size()
---
"""
GUESS = COUNT.replace("observe", "predict").replace("Count", "Guess\nname: guess")
SAVE = "---\nkind: act\ntitle: Save\nwants: [{file: site/a.txt, contains: theirs, say: It is saved.}]\n---\n"
NAME = "---\nkind: write\ntitle: Name it\nask: Which?\naccept: [kine]\n---\n"
ORDER = "---\nkind: order\ntitle: Sort\nask: Which?\norder: {a: One, b: Two}\nbefore: [a < b]\n---\n"
FIND = "---\nkind: diagnose\ntitle: Find\nverb: pause\ntargets: [scheduler]\n---\n"
BUILD = """---
kind: build
title: Program
keys: configmaps
code: "def reconcile(key, api): pass"
worlds: [{name: One, wants: [{that: objects.pods.size() == 0, say: no Pods}]}]
---
"""
PLANT = CREATE.replace(
    "wants:", "setup: |\n  > kubectl create cm planted\n  > kubectl create cm gone\n  > kubectl delete cm gone\nwants:"
)
END = "---\nkind: explain\ntitle: End\n---\n"
SOLUTIONS = {
    "Pause": "> pause scheduler",
    "Resume": "> resume scheduler",
    "Create": "> kubectl create configmap made",
    "Count": "> answer 1",
    "Guess": "> answer 7",
    "Save": "> mkdir site; echo theirs > site/a.txt",
    "Name it": "> answer kine",
    "Sort": "> answer a b",
    "Find": "> answer scheduler\n> resume scheduler",
    "Program": "> answer def reconcile(key, api): return None",
    "End": "",
}


def write(home, *steps, card=PREPARED, **solutions):
    folder = write_lab(home, "".join(steps), card)
    titles = (step.partition("title: ")[2].partition("\n")[0] for step in steps)
    (folder / "solution.txt").write_text("".join(f"{(SOLUTIONS | solutions)[title]}\n> next\n" for title in titles))
    return folder


@pytest.fixture
def start(client, home):
    def start(*steps, **options):
        write(home, *steps, **options)
        return Learner(client)

    return start


@pytest.fixture(autouse=True)
def queue(monkeypatch):
    """Holds what a thread would run."""
    queued = []
    monkeypatch.setattr(checks, "submit", lambda _, work, **__: queued.append(work))
    return queued


def session(**options):
    return LabSession(LabRun.objects.get(), lab_named("mine"), **options)


def prepare(*, completes=False):
    prepare_now(now := session(), completes=completes)
    assert not now.record(now.step).preparation_error


def supply():
    prepare(completes=True)


def create(name):
    furnish(LabRun.objects.get().cluster, [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}}])


def exists(name):
    return ClusterObject.objects.filter(name=name).exists()


def restore(checkpoint=None):
    put_back(LabRun.objects.get().cluster, checkpoint and checkpoint.pk, by="")


def graded(learner):
    result = grade(io.BytesIO(learner.submission()))
    assert all(abs(row.seconds or 0) < 60 for row in result.rows)  # a replay starts 61 s later
    return [row.points for row in result.rows], list(result.notes)


def save(path, text, mtime=0):
    directory = learner_home(LabRun.objects.get(), creates=True)
    directory.add({path.rpartition("/")[0]: OWN_DIRECTORY, path: Inode(FILE, text, mtime=mtime)})
    directory.save()


def files():
    return {path: inode.data for path, inode in learner_files(LabRun.objects.get()).items() if inode.kind == FILE}


def test_supplied_task_earns_points_only_after_a_return(start):
    learner = start(PAUSE, RESUME, END)
    column = learner.column()
    assert "only if you return" in column
    assert not any(text in column for text in ("Skip", "The exact command", "Nothing is scheduled", "keeps running"))
    supply()
    assert all(text in learner.column() for text in ("The exact command", "Nothing is scheduled", "Do it myself"))
    assert "The exact command" in learner.column().partition("Hint for this step:")[2]
    assert "Go back and pass" not in learner.do("on")
    learner.fault("resume", "scheduler")
    learner.column()
    assert "Done for you" in learner.do("on")
    assert graded(learner) == ([0, 1, 0], ["“Pause” was supplied by the lab, so it earns no points"])
    learner.do("to", 0)
    prepare()
    assert ('data-standing="open"' in learner.column(), learner.points) == (True, 1)
    learner.do("over")
    learner.fault("pause", "scheduler")
    assert graded(learner) == ([1, 1, 0], [])
    assert "You have finished" in learner.do("to", 2)


@pytest.mark.parametrize("route", ["checkpoint", "later step", "later working state"])
def test_no_restore_earns_a_supplied_task(start, route):
    learner = start(CREATE, PAUSE)
    supply()
    learner.do("on")
    learner.do("to", 0)
    prepare()
    assert not exists("made")
    if route == "checkpoint":
        cluster = learner.run.cluster
        restore(cluster.checkpoints.filter(about=prepared_state.OWN_STATE).last())
    else:
        learner.do("on")
        learner.do("over") if route == "later step" else prepare()
    assert exists("made")
    JournalEntry.objects.all().delete()  # as retention does
    assert "Do it myself" in learner.do("to", 0)
    assert (learner.points, graded(learner)[0]) == (0, [0, 0])


def test_request_that_overlaps_the_preparation_stores_no_pass(start):
    learner = start(CREATE)
    stale = session()
    supply()
    stale.judge()
    assert learner.points == 0


def test_later_task_does_not_pass_in_an_earlier_state(start):
    learner = start(CREATE, PAUSE, RESUME)
    learner.do("on")
    assert "The solution also does “Pause”" in learner.do("on")
    prepare()
    learner.do("to", 0)
    prepare()
    assert "returned to an earlier step" in learner.do("to", 2)
    learner.do("over")
    assert learner.points == 0
    learner.fault("resume", "scheduler")
    assert graded(learner)[0] == [0, 0, 1]


def test_earned_points_and_the_own_state_stay(start, client):
    learner = start(CREATE, COUNT, PAUSE)
    create("made")
    create("mine")
    learner.column()
    learner.do("on")
    learner.do("answer", "1")
    learner.do("on")
    prepare()
    assert (graded(learner), exists("mine"), learner.run.cluster.paused) == (([1, 1, 0], []), False, True)
    assert "before the lab replaced your work" in client.get("/clusters/mine/inspect/moments/").text
    restore(learner.run.cluster.checkpoints.get(about=prepared_state.OWN_STATE))
    assert (graded(learner), exists("mine")) == (([1, 1, 0], []), True)


@pytest.mark.parametrize("guess", ["", "1"])
def test_questions_see_the_replayed_history_but_get_no_answers(start, guess):
    learner = start(GUESS, CREATE, COUNT, Create="> kubectl create configmap made\nother output")
    assert "cannot prepare" in learner.do("supply")
    learner.do("answer", guess)
    learner.do("on")
    supply()
    learner.do("on")
    assert "Correct." in learner.do("answer", "1")
    assert "locked" in learner.do("to", 0)
    assert learner.run.steps["Guess"]["given"] == (1 if guess else None)
    assert graded(learner)[0] == [bool(guess), 0, 1]


@pytest.mark.parametrize(
    ("step", "shown", "answer"),
    [
        (COUNT, "1 writes", "1"),
        (NAME, "kine", "kine"),
        (ORDER, "One → Two", "a b"),
        (FIND, "<strong>scheduler", "scheduler"),
        (BUILD, "return None", "def reconcile(key, api): pass"),
    ],
    ids=["observe", "write", "order", "diagnose", "build"],
)
def test_revealed_answer_earns_nothing_and_the_lab_can_end(start, step, shown, answer):
    learner = start(CREATE, step)
    create("made")
    learner.column()
    assert shown not in learner.do("on")
    supply()
    assert all(text in learner.column() for text in (shown, "You have finished", "Answer revealed"))
    assert learner.run.fog == {}
    prepare()
    learner.do("over")
    assert "takes no answer" in learner.do("answer", answer)
    assert graded(learner)[0] == [1, 0]
    assert judged_records(learner.run.steps, lab_named("mine"), lab_named("mine")) == learner.run.steps


@pytest.mark.parametrize("is_hidden", [False, True])
@pytest.mark.parametrize("before", [in_soak(()), (PAUSE,)], ids=["first", "second"])
def test_setup_runs_once_and_a_hidden_one_leaves_no_history(start, before, is_hidden):
    learner = start(*before, PLANT.replace("setup:", f"hide_setup: {is_hidden}\nsetup:"), COUNT)
    if before:
        learner.do("on")
    for action in (prepare, supply):
        action()
        assert "could not prepare" not in learner.column()
        assert (exists("planted"), Revision.objects.filter(key__endswith="/gone").exists()) == (True, not is_hidden)
        assert JournalEntry.objects.filter(kind="fault").exists() == bool(before and not is_hidden)
        setup = JournalEntry.objects.get(data__how="setup")  # it keeps the set-up out of incidents
        assert bool(setup.data.get("base")) == bool(before and not is_hidden)
    learner.do("on")
    assert "Correct." in learner.do("answer", "1")
    cluster = learner.run.cluster
    restore(cluster.checkpoints.filter(about=prepared_state.OWN_STATE).first())
    learner.do("to", len(before))
    assert learner.run.steps["Create"]["setup_error"] == ""


def test_files_get_backups_and_a_return_takes_the_supplied_ones_away(start):
    learner = start(SAVE)
    own = {"/site/a.txt": "mine", "/.kube/config-mine": "changed"}
    for path, text in (own | {"/site/b.txt": "other"}).items():
        save(path, text)
    supply()
    kept = {f"/backup-1{path}": text for path, text in own.items()} | {"/site/b.txt": "other"}
    assert files() == kept | {"/site/a.txt": "theirs\n"}
    assert "~/backup-1/site/a.txt" in learner.column()
    prepare()
    assert (files(), graded(learner)[0]) == (kept, [0])


def test_credentials_belong_to_the_learners_cluster(start):
    learner = start(SAVE, Save=SOLUTIONS["Save"] + "; kubectl create token default > token")
    key, seed = tokens.signing_key(learner.run.cluster), learner.run.cluster.seed
    supply()
    assert (learner.run.cluster.signing_key, learner.run.cluster.seed) == (key, seed)
    token, cluster = files()["/token"].strip(), learner.run.cluster
    assert tokens.verify(cluster, token, tokens.unverified_claims(token)["aud"], cluster.clock_base)


@pytest.mark.parametrize(
    ("patch", "message"),
    [
        (None, "nothing has changed"),
        ((prepared_state, "asdict", None), "nothing has changed"),
        ((backups, "HOME_BYTES", 1), "is full"),
    ],
    ids=["solution", "crash", "quota"],
)
def test_failure_changes_nothing(start, monkeypatch, patch, message):
    learner = start(SAVE, END, **({} if patch else {"Save": "> echo private"}))
    create("mine")
    if patch:
        monkeypatch.setattr(*patch)
    prepare_now(session(), completes=True)
    assert all(text in learner.column() for text in (message, "Skip"))
    assert (exists("mine"), HomeFile.objects.count(), learner.run.cluster.checkpoints.count()) == (True, 0, 1)
    assert not learner.run.steps["Save"]["was_supplied"]


@pytest.mark.parametrize("action", ["cancel", "on", "over"])
def test_result_of_a_withdrawn_request_is_dropped(start, queue, monkeypatch, action):
    learner, run_job = start(CREATE, END), preparation._run_job
    assert "<progress" in learner.do("supply")
    monkeypatch.setattr(preparation, "_run_job", lambda *given: (run_job(*given), learner.do(action))[0])
    queue[0]()
    assert not exists("made")
    assert "<progress" not in learner.do("to", 0)


def test_double_click_restart_and_stale_page_prepare_once(start, queue):
    learner = start(CREATE)
    learner.do("supply", "0")
    learner.do("supply", "0")
    queue.clear()  # the server restarts
    learner.column()
    learner.column()
    for work in queue:
        work()
    assert "<progress" not in learner.do("prepare", "0")
    assert learner.run.cluster.checkpoints.filter(about=prepared_state.OWN_STATE).count() == 1


def test_lab_without_the_field_keeps_its_solution_private(start, queue):
    learner = start(PAUSE, END, card=CARD)
    for action in ("supply", "prepare"):
        assert all(text in learner.do(action) for text in ("cannot prepare", "Skip", "The scheduler keeps running"))
    assert queue == []


def test_assignment_can_refuse_and_shows_supplied_steps(home, queue, settings, tmp_path_factory):
    settings.DATA_DIR = tmp_path_factory.mktemp("data")
    write(home, SAVE, PAUSE)
    work = Assigned(refuses_preparation="on")
    work.open()
    assert "cannot prepare" in work.do("supply")
    work.configure()
    assert Assignment.objects.get().changes.latest("pk").get_action_display() == "Do it for me turned on"
    with pytest.raises(BadAnswer):
        prepare_now(session(is_read_only=True))
    work.do("supply")
    queue[0]()
    assert (list(files()), AssignmentWork.objects.get().points) == (["/site/a.txt"], 0)
    assert "supplied by the lab" in work.teacher.get(work.base).text
    hand_in(work)
    assert "supplied by the lab" in review(work).text
    Assignment.objects.update(closes=1)
    assert "is closed" in work.do("prepare")


def test_check_needs_a_solution_for_any_seed(home):
    folder = write(home, FIND.replace("[scheduler]", "[controller-manager, scheduler]"))
    (problem,) = (note.text for note in prove(folder) if note.is_problem)
    assert "any seed" in problem
    (folder / "solution.txt").unlink()
    assert "'prepare' needs a solution.txt" in str(check_lab(folder)[1][0])


@pytest.mark.parametrize(
    "original", [DRILLS / "37-service-unreachable", GAME_DAYS / "1-losing-a-node"], ids=["drill", "game day"]
)
def test_only_a_lab_can_opt_in(home, original):
    card = shutil.copytree(original, home / "mine") / "lab.yaml"
    card.write_text(f"prepare: true\n{card.read_text()}")
    assert any("only a lab can" in str(problem) for problem in check_lab(card.parent)[1])


def test_repeated_work_does_not_count_for_the_next_step(start):
    again = PAUSE.replace("parts.scheduler == 'paused'", "history.exists(h, h.name == 'made')")
    learner = start(CREATE, again)
    supply()
    learner.do("on")
    learner.do("to", 0)
    prepare()
    create("made")
    learner.column()
    learner.do("on")
    assert learner.points == 1


def test_skipped_question_keeps_its_answer_until_the_learner_returns(start):
    count = COUNT.replace("ask:", "result: It was one.\nask:")
    learner = start(GUESS, CREATE, count, PAUSE)
    for _ in range(3):
        learner.do("on")
    assert "also does “Guess”" in learner.column()
    prepare()
    assert "It was one" not in learner.do("to", 2)
    prepare()
    assert "It was one" in learner.do("answer", "1")
    assert graded(learner)[0] == [0, 0, 1, 0]


def test_students_with_the_same_start_get_different_keys(start, home):
    learner = start(SAVE, Save=SOLUTIONS["Save"] + "; openssl genrsa -out key 2048")
    first = checkpoints.opened(learner.run.cluster.checkpoints.get())
    states = [jobs.call(replay, home / "mine", first, Cluster(pk=pk, name="copy-1"), 0, True, False) for pk in (1, 2)]
    assert states[0].files["/key"].data != states[1].files["/key"].data


def pass_pause(learner):
    learner.fault("pause", "scheduler")
    learner.column()


@pytest.mark.parametrize("is_supplied", [in_soak(False), True])
@pytest.mark.parametrize("way_back", ["over", "checkpoint", "working state"])
def test_reset_does_not_pass_a_task_that_undoes_another(start, is_supplied, way_back):
    learner = start(PAUSE, RESUME)
    supply() if is_supplied else pass_pause(learner)
    learner.do("on")
    stale = session()
    restore()
    stale.judge()
    assert "returned to an earlier step" in learner.column()
    if way_back == "checkpoint":
        restore(learner.run.cluster.checkpoints.latest("pk"))
    else:
        learner.do("over") if way_back == "over" else prepare()
    assert graded(learner)[0] == [not is_supplied, 0]
    learner.fault("resume", "scheduler")
    assert graded(learner)[0] == [not is_supplied, 1]


def test_task_that_was_reset_can_be_repeated_without_preparation(start):
    learner = start(PAUSE, RESUME, card=CARD)
    pass_pause(learner)
    call_command("cluster", "reset", "mine")
    assert "Go back and pass" in learner.do("on")
    learner.do("to", 0)
    pass_pause(learner)
    learner.do("on")
    learner.fault("resume", "scheduler")
    assert graded(learner)[0] == [1, 1]


def test_reset_removes_supplied_work(start):
    learner = start(CREATE, END)
    supply()
    restore()
    assert all(text in learner.column() for text in ("Do it myself", "Do it for me"))
    prepare()
    restore()
    create("made")
    assert graded(learner)[0] == [1, 0]


def test_preparation_works_after_checkpoints_were_pruned(start, monkeypatch):
    monkeypatch.setattr(checkpoints, "surplus", partial(checkpoints.surplus, bytes_max=0))
    learner = start(CREATE, PAUSE, RESUME)
    create("mine")
    learner.do("on")
    learner.do("on")
    prepare()
    assert (exists("made"), exists("mine"), learner.run.cluster.checkpoints.count()) == (True, False, 2)


@pytest.mark.parametrize("is_assigned", [False, True])
def test_file_from_an_earlier_run_earns_nothing(client, home, settings, tmp_path_factory, is_assigned):
    settings.DATA_DIR = tmp_path_factory.mktemp("data")
    write(home, SAVE)
    work = Assigned() if is_assigned else None

    def begin():
        if work is None:
            return Learner(client)
        work.open()
        return work

    begin()
    save("/site/a.txt", "theirs")
    Cluster.objects.get().delete()
    learner = begin()
    assert "from before you started" in learner.do("over")
    assert LabRun.objects.get().steps["Save"]["passed"] is None
    save("/site/a.txt", "theirs", mtime=1)
    assert 'data-standing="passed"' in learner.do("hint")


def test_check_finds_a_step_that_needs_the_shell_of_an_earlier_one(home):
    folder = write(home, PAUSE, CREATE, Pause="> pause scheduler\n> name=made", Create="> kubectl create cm $name")
    (problem,) = (note.text for note in prove(folder) if note.is_problem)
    assert "a new shell in each step" in problem


def test_images_and_contexts_are_supplied(client, home, monkeypatch):
    build = "echo 'FROM nginx:1.27' > site/Dockerfile; docker build -t built:1 site"
    write(home, SAVE, Save=f"{SOLUTIONS['Save']}; {build}; kubectl config set-context --current --namespace=shop")
    learner = VirtualLearner(client, monkeypatch, lab_named("mine"), 1)
    learner.do("supply")
    with closing(learner.terminal) as terminal:
        output, _ = terminal.execute(Exchange(1, "docker images; kubectl config get-contexts", [], []))
    assert ("built" in output, "shop" in output) == (True, True), output
