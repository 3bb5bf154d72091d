"""The pure parts of a live drill's debrief: names, the command behind a write, and what fits on a slide."""

import pytest

from core.models import WatchedCommand
from core.teaching.classes.live_drills.board.buckets import Bucket
from core.teaching.classes.live_drills.board.chart import mark_at
from core.teaching.classes.live_drills.board.status import first_recovery
from core.teaching.classes.live_drills.debrief.changes import changes_of, key_changes
from core.teaching.classes.live_drills.debrief.comparison import LABEL_WIDTH, labels_of
from core.teaching.classes.live_drills.debrief.results import Write
from core.teaching.classes.name_masking.name_filter import NameFilter
from core.teaching.expressions.last_command import can_write_objects

pytestmark = pytest.mark.quick


def write(seconds, name="web"):
    return Write(10 * seconds + 1, seconds, "changed", "Deployment", f"shop/{name}")


def command(seconds, text, student=1):
    return WatchedCommand(enrollment_id=student, time=seconds, revision=10 * seconds, text=text)


def senders(writes, commands):
    return [change.command and change.command.text for change in changes_of(writes, commands, 0)]


@pytest.mark.parametrize(
    ("text", "masked"),
    [
        ("echo Schüler Fünf", "echo •••"),
        ("kubectl run schueler-fuenf", "kubectl run •••"),
        ("kubectl run schulerfunf2", "kubectl run •••2"),
        ("kubectl label pod web by=FU\u0308NF", "kubectl label pod web by=•••"),
        ("echo funf.schuler@example.com", "echo •••@example.com"),
        ("echo xy a(b", "echo ••• •••"),
        ("kubectl get pods -n funfair --proxy=1", "kubectl get pods -n funfair --proxy=1"),
    ],
)
def test_a_name_is_masked_in_any_spelling(text, masked):
    assert NameFilter(["Schüler Fünf", "Xy", "a(b"]).text(text) == masked


@pytest.mark.parametrize(
    ("name", "text", "masked"),
    [
        ("Max Muster", "kubectl autoscale deploy max --min=1 --max=5", "kubectl autoscale deploy ••• --min=1 --max=5"),
        ("Max", "curl --max-time 2 web/max --user=max", "curl --max-time 2 web/••• --user=•••"),
        ("Max Muster", "echo --max-muster", "echo --•••"),
        ("Min Li", "limits:\n- min: {cpu: 1}\n  owner: min", "limits:\n- min: {cpu: 1}\n  owner: •••"),
        ("Job de Vries", "kubectl delete job/vries job/job-1", "kubectl delete job/••• job/•••-1"),
        ("Job de Vries", "Job", "Job"),
        ("Ping Wu", "kubectl exec ping -- ping web; ping db", "kubectl exec ••• -- ping web; ping db"),
        ("Ann Patch", "kubectl -n shop patch cm patch", "kubectl -n shop patch cm •••"),
        ("Ida Kind", "kind: Pod\nname: kind", "kind: Pod\nname: •••"),
    ],
)
def test_a_flag_a_kind_a_program_or_a_field_is_no_name(name, text, masked):
    assert NameFilter([name]).text(text) == masked


def test_a_class_without_students_masks_nothing():
    assert NameFilter([]).text("kubectl get pods") == "kubectl get pods"


@pytest.mark.parametrize(
    ("text", "can_write"),
    [
        ("k -n shop scale deploy web --replicas=3", True),
        ("kubectl get deploy web -o yaml | sed s/a/b/ | kubectl apply -f -", True),
        ("for p in a b; do kubectl delete pod $p; done", True),
        ("kubectl apply -f - <<EOF\n# it's open\nEOF", True),
        ("kubectl patch cm web -p '\ndata: {a: b}'", True),
        ("./fix.sh", True),
        ("kubectl get pods > pods.txt", False),
        ("kubectl rollout status deploy/web", False),
        ("kubectl create deploy web --image=nginx --dry-run=client", False),
        ("kubectl exec web -- cat /etc/hosts", False),
        ("vi web.yaml", False),
    ],
)
def test_only_some_commands_can_write(text, can_write):
    assert can_write_objects(text) == can_write


def test_a_write_belongs_to_the_teammate_whose_command_names_its_object():
    commands = [
        command(10, "kubectl edit deploy web", student=1),
        command(58, "kubectl scale deploy cache --replicas=2", student=2),
        command(59, "kubectl get deploy web", student=3),
    ]
    assert senders([write(58, "cache"), write(60)], commands) == [commands[1].text, commands[0].text]


def test_a_write_gets_no_command_that_has_ended_or_starts_later():
    ended = [command(1, "kubectl edit deploy web"), command(5, "ls"), command(7, "kubectl delete deploy web")]
    assert senders([write(6)], ended) == [None]
    assert senders([write(60)], [command(1, "kubectl scale deploy web --replicas=2")]) == [None]


def test_the_writes_of_one_command_are_one_change():
    writes = [write(1, f"web-{index}") for index in range(200)]
    (change,) = changes_of(writes, [command(1, "kubectl apply -f .")], 0)
    assert change.sentence(str) == "Changed Deployment shop/web-0, and 199 more objects"


def test_a_slide_has_the_first_change_and_those_that_restored_the_service():
    changes = changes_of([write(10 * index) for index in range(1, 201)], [], 0)
    assert [change.number for change in key_changes(changes, 505, 4)] == [1, 49, 50, 200]
    assert [change.number for change in key_changes(changes, None, 4)] == [1, 198, 199, 200]


@pytest.mark.parametrize("seconds", [0, 50, 100])
def test_labels_do_not_cover_each_other_or_leave_the_chart(seconds):
    labels = labels_of([mark_at(seconds, 100, str(number), "change") for number in range(3)])
    first, second, third = (float(label.x.removesuffix("%")) for label in labels)
    assert second - first == third - second == LABEL_WIDTH
    assert 0 <= first < third <= 100


@pytest.mark.parametrize(
    ("own", "untouched", "seconds"),
    [("xx....xx....", "xxxxxxxxxxxx", 20), ("xx..xxxxxxxx", "xxxxxxxxxxxx", None), ("xx....", "xx....", None)],
)
def test_the_first_recovery_counts_only_while_doing_nothing_fails(own, untouched, seconds):
    buckets = [[Bucket(10, 10 * (each == "x")) for each in series] for series in (own, untouched)]
    assert first_recovery(*buckets) == seconds
