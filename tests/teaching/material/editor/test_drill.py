"""Making a drill in the editor, from a recording to a live drill."""

from html import unescape
from pathlib import Path

import pytest
from django.urls import reverse

from core.lib.language import translate_noted
from core.models import Cluster, ExerciseDraft
from core.teaching.classes.live_drills.board import Status
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.reading import DrillFormat
from core.teaching.exercise_format.loading.loader import read_lab, read_objects
from core.teaching.history_scripts.capture import Capture
from core.teaching.material import drafts, proofs, publishing
from core.teaching.material.folders.on_disk import written
from core.teaching.material.folders.opening import new_files
from tests.support.teaching.classroom.live import LiveRoom
from tests.support.teaching.classroom.live_clusters import LiveClusters
from tests.support.teaching.drafts import no_uploads  # noqa: F401
from tests.support.teaching.editor import Author
from tests.support.teaching.folders import files_in
from tests.support.teaching.labs.saving_demos import wait
from tests.support.web.dashboard.hand import kubectl
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

QUIZ = Path(__file__).parents[4] / "docs/examples/quiz"
API = "http://quiz.example.com/api/"
RESTART = "kubectl rollout restart deployment front"
BUILT_IN = sorted(path.parent.name for path in DrillFormat.catalog.glob("*/lab.yaml"))
SAMPLE = ("37-service-unreachable", "85-pod-stays-pending", "100-publish-a-web-server")


class DrillAuthor(Author):
    def completes(self, fault, repair):
        def store(folder):
            return folder.with_script("setup", fault).with_script("repair", repair)

        drafts.change(self.draft, store)
        assert "refusal" not in self.does("complete", "repair")

    def drill(self, seed=1):
        with written("quiz", self.folder.files) as path:
            return DrillLab(read_lab(path, seed=seed))

    def proof(self):
        self.draft.refresh_from_db()
        proof = proofs.prove_now(self.draft)
        return {key: (part.state, *part.problems) for key, part in proof.parts.items() if part.state != "proven"}


def quiz_author(client, pattern="*.yaml"):
    manifests = "\n---\n".join(path.read_text() for path in sorted(QUIZ.glob(pattern)))
    manifests = manifests.replace("imagePullPolicy: Never", "").replace("quiz-api:dev", "example.com/quiz/api:1")
    manifests = manifests.replace("postgresql/data}", "postgresql/data, subPath: data}")
    objects = list(read_objects("quiz.yaml", manifests, 1))
    for obj in objects:
        obj["metadata"]["namespace"] = "default"
    files = new_files("drill", "quiz", "The quiz is down", Capture(1, 2, "classroom", objects=objects))
    return DrillAuthor(client, drafts.create(None, "drill", files))


def with_api(directive):
    locations = f"location /api/ {{ {directive}; }} location / {{ return 200; }}"
    return f"""kubectl patch configmap front -p '{{"data":{{"default.conf":"server {{ listen 80; {locations} }}"}}}}'"""


def test_a_drill_tests_the_route_that_fails_and_has_users_there(client):
    author = quiz_author(client, "front.yaml")
    fault, repair = (f"> {with_api(f'return {status}')}\n> {RESTART}" for status in (500, 200))
    drafts.change(author.draft, lambda folder: folder.with_script("setup", fault).with_script("repair", repair))
    author.does("add-address", "repair", address="quiz.example.com/api/")
    drill = author.drill()
    (goal,) = drill.repair.criteria.wants
    assert goal.run.endswith(API)
    assert drill.card.sets_up_users
    assert drill.scripts.symptom.commands[0].expected[0] == "500 Internal Server Error"


def test_a_drill_without_a_ticket_is_not_published(client):
    author = quiz_author(client, "front.yaml")
    with pytest.raises(publishing.NotPublished) as refusal:
        publishing.publish(author.draft)
    assert refusal.value.problems == (("Write what the users report.", "ticket", "Ticket"),)


@pytest.mark.soak
def test_a_wrong_port_behind_one_route_becomes_a_live_drill_with_a_board(client):
    author = quiz_author(client)
    author.records("setup", with_api("proxy_pass http://api:8081"), RESTART)
    author.saves("ticket", "text", "The quiz shows no questions.", "")
    author.records("repair", with_api("proxy_pass http://api:8080"), RESTART)
    drill = author.drill()
    (goal,) = drill.repair.criteria.wants
    assert goal.run.endswith(API)
    assert (drill.cause.objects, drill.cause.cause) == (
        ("configmap/front -n default",),
        "An application has a wrong setting.",
    )
    symptom, evidence = drill.debrief.path
    assert (symptom.shows, "api:8081" in evidence.shows) == ("curl: (28)", True)
    visible = [drill.lab.about, *drill.ticket.hints, goal.say, goal.name, drill.scripts.symptom.commands[0].command]
    assert not [word for word in ("configmap", "front", "808", "port") if word in " ".join(visible).lower()]

    assert author.proof() == {}
    client.post(reverse("material-publish", args=[author.draft.pk]))
    clusters = LiveClusters(LiveRoom("the-quiz-is-down", students=2, team_size=1))
    try:
        clusters.run_to(20)
        assert {row.status for row in clusters.board().rows} == {Status.FAILING}
        clusters.repair(1)
        clusters.run_to(120)
        assert [row.status for row in clusters.board().rows] == [Status.RESTORED, Status.FAILING]
    finally:
        clusters.close()


@pytest.mark.soak
def test_the_author_adds_an_address_and_keeps_their_own_text(client):
    author = quiz_author(client)
    assert author.proof()["cause"][0] == "failed"
    assert "Failed" not in author.sees("").html
    assert author.does("add-address", "repair", address="front")["refusal"] == "Record a repair first."
    author.completes("> kubectl set selector service api app=old", "> kubectl set selector service api app=api")
    author.saves("cause", "cause", "My cause.", author.folder.part("cause").fields["cause"])
    assert "does not answer" in author.does("add-address", "repair", address="other.test/x")["refusal"]
    assert "such as" in author.does("add-address", "repair", address="ftp://a")["refusal"]
    author.does("add-address", "repair", address="api/v2/it's?a=1")
    url = "http://api.default:8080/v2/it's?a=1"
    assert (author.drill().repair.criteria.wants[1].request, author.drill().cause.cause) == (url, "My cause.")
    assert author.folder.setup.users.count("> kubectl annotate") == 2
    assert author.proof() == {}
    author.does("toggle-users", "repair", url, checked="false")
    author.does("toggle-address", "repair", "http://quiz.example.com/", checked="false")
    assert (author.folder.setup.users, len(author.drill().repair.criteria.wants)) == ("", 1)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("fault", "repair", "faulty", "cause", "allow"),
    [
        (
            "kubectl set image deployment/front nginx=nginx:1.72",
            "kubectl set image deployment/front nginx=nginxinc/nginx-unprivileged:1.27",
            "deployment/front -n default",
            "wrong image",
            ("containers deployment/front",),
        ),
        (
            "kubectl delete service api",
            f"kubectl expose deployment api\n> {RESTART}",
            "deployment/api -n default",
            "missing",
            (),
        ),
        ("kill node/worker-1\n> run 60s", "restart node/worker-1", "node/worker-1", "unavailable", ()),
        (
            "kubectl scale statefulset db --replicas=0",
            "kubectl scale statefulset db --replicas=1",
            "statefulset/db -n default",
            "too few replicas",
            (),
        ),
    ],
)
def test_the_defaults_fit_other_faults(client, fault, repair, faulty, cause, allow):
    author = quiz_author(client)
    author.completes(f"> {fault}", f"> {repair}")
    drill = author.drill()
    assert (drill.cause.objects, drill.repair.criteria.allow) == ((faulty,), allow)
    assert cause in drill.cause.cause
    assert author.proof() == {}


@pytest.mark.soak
def test_a_cluster_that_is_already_broken_needs_only_a_repair(client):
    world = World(members=1, workers=1)
    for line in (
        "create deployment web --image=nginx:1.27",
        "create configmap page --from-literal=text={{name}}",
        "label node worker-1 rack=a",
        "set image deployment/web nginx=nginx:1.72",
    ):
        wait(world, 10)
        kubectl(world, line)
    wait(world, 10)
    client.post(reverse("material-new"), {"kind": "drill", "cluster": world.cluster.name, "title": "404: Größe"})
    author = DrillAuthor(client, ExerciseDraft.objects.get())
    author.records("repair", "kubectl rollout undo deployment/web")
    author.records("repair", "kubectl set image deployment/web nginx=nginx:1.28", purpose="another-repair")
    drill = author.drill()
    assert (drill.lab.title, drill.lab.beginning.objects[0]["data"]) == ("404: Größe", {"text": "{{name}}"})
    assert [each.command.split()[2] for each in drill.scripts.setup.commands] == ["node/worker-1", "deployment/web"]
    assert (len(drill.scripts.repairs), drill.repair.criteria.wants, author.proof()) == (2, (), {})

    (row, *_) = author.sees("repair").values["toggle-goal"]
    author.does("toggle-goal", "repair", row, checked="true")
    assert "web" not in translate_noted(author.drill().repair.criteria.wants[0].say)
    author.does("toggle-goal", "repair", row, checked="false")
    author.saves("ticket", "script", "> kubectl get pods\nNothing like this", author.folder.part("ticket").script)
    drafts.change(author.draft, lambda folder: folder.with_repair(1, "> kubectl scale deployment web --replicas=0"))
    problems = author.proof()
    assert "does not show the symptom" in problems["ticket"][1]
    assert "has fewer replicas" in " ".join(problems["repair"])


@pytest.mark.soak
def test_a_recording_in_a_copy_fits_every_variant(client):
    author = DrillAuthor(client, drafts.create(None, "drill", files_in(DrillFormat.catalog / SAMPLE[0]), "copy"))
    values, lesson = author.drill(seed=0).card.variant.values, author.folder.files["lesson.md"]
    author.records("repair", "kubectl set selector service {app} -n {namespace} app={app}".format_map(values))
    assert "service {{app}} -n {{namespace}} app={{app}}" in author.folder.part("repair").script
    assert (author.folder.files["lesson.md"], author.proof()) == (lesson, {})
    client.post(reverse("material-publish", args=[author.draft.pk]))
    assert "A Service is unreachable" in unescape(client.get(reverse("drills")).text)


@pytest.mark.parametrize(
    "name", [name if name in SAMPLE else pytest.param(name, marks=pytest.mark.soak) for name in BUILT_IN]
)
def test_saving_every_untouched_field_changes_no_byte(client, name):
    files = files_in(DrillFormat.catalog / name)
    author = Author(client, drafts.create(None, "drill", files, "copy"))
    for key in ["", *(part.key for part in author.folder.parts)]:
        for field, text in author.sees(key).texts.items():
            assert author.saves(key, field, text.replace("\n", "\r\n"), "another start")["kept"] == ""
    assert author.folder.files == files


def test_the_card_the_diagnosis_and_the_path_are_editable(client):
    author = quiz_author(client, "api.yaml")
    author.does("choose-difficulty", "", "hard")
    author.does("choose-domain", "", "networking")
    assert "refusal" in author.does("choose-domain", "", "other")
    assert "refusal" in author.does("delete", "ticket")
    author.saves("cause", "others", "A: b\n\n- c\nno", author.sees("cause").texts["others"])
    for field, text in {"path.0.run": "ls", "path.0.say": "Files.", "path.1.run": "pwd"}.items():
        author.saves("debrief", field, text, "")
    author.does("delete-clue", "debrief", "pwd")
    drill = author.drill()
    assert (drill.card.difficulty, drill.card.domain) == ("hard", "networking")
    assert drill.cause.others == ("A: b", "- c", "no")
    assert [(clue.run, clue.say) for clue in drill.debrief.path] == [("ls", "Files.")]


def test_the_owner_of_a_cluster_must_be_an_instructor(client, settings, django_user_model):
    settings.IS_SHARED = True
    client.force_login(owner := django_user_model.objects.create_user("owner"))
    name = World(members=1, workers=0).cluster.name
    Cluster.objects.update(owner=owner)
    assert "New drill" not in client.get(f"/clusters/{name}/").text
    assert client.post(reverse("material-new"), {"kind": "drill", "cluster": name}).status_code == 403
