"""What an author is told about a drill, and the parts of the format that the two samples do not use."""

import io
import json
import shutil
import zipfile

import pytest
from django.core.management import CommandError, call_command

from core.teaching.authoring import uploads
from core.teaching.drills.session import DrillSession, lab_of
from core.teaching.drills.starting import start_drill
from core.teaching.exercise_format.loading.loader import read_lab, source_texts
from core.teaching.exercise_format.loading.registry import DRILLS, drill_catalog, lab_catalog
from core.teaching.exercise_format.loading.translatable import texts_of
from core.teaching.parsing.fields import BadLab
from tests.support.soak import sweep
from tests.support.teaching.labs.drills.proving import FOLDERS

SAMPLE = DRILLS / "37-service-unreachable"
FILES = {
    "lab.yaml": """title: Nothing starts
about: New Pods wait.
domain: architecture
difficulty: hard
workers: 1
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
""",
    "lesson.md": """---
kind: ticket
---
New Pods wait.
---
kind: cause
object: [component/scheduler, pod/missing]
cause: a
others: [b, c, d]
---
---
kind: repair
wants:
  - {request: "http://{{node}}:30080", from: outside, times: 1, say: No answer.}
  - {that: "objects.configmaps.all(c, c.metadata.name != 'forbidden')", say: Forbidden.}
---
---
kind: debrief
path:
  - {run: kubectl get pods -A, shows: Running, say: One runs.}
  - {run: kubectl get pods -A, shows: Evicted, say: None is evicted.}
prevention: Watch it.
---
""",
    "scripts.txt": """== setup
> kill scheduler
== symptom
> kubectl create -f - && kubectl get pod late
| {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "late"},
|  "spec": {"containers": [{"name": "c", "image": "nginx"}]}}
late 0/1 Pending
! Running
== repair: restart
> restart scheduler
> within 30s parts.scheduler == 'running'
== repair: nothing
> run 1s
== shortcut: crash later
> restart scheduler
> kubectl patch deploy {{app}} -n {{namespace}} -p "$(cat)"
| {"spec": {"template": {"metadata": {"annotations": {"cluster-viz.dev/exit-after": "75"}}}}}
> fails did not last
== shortcut: with another sentence
> kubectl create configmap forbidden
> fails No answer
== shortcut: with a typo
> kubectl gte pods
> fails anything
""",
}


@pytest.mark.soak
def test_check_reports_all_problems_in_one_run(tmp_path):
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)
    with pytest.raises(CommandError, match="1 of 1 failed"):
        call_command("drill", "check", str(tmp_path), "--seed", "4", stdout=(out := io.StringIO()))
    lines = [line for line in out.getvalue().splitlines() if not line.startswith(" ")]
    lines.remove(f"{tmp_path.name}: warning: lesson.md:1: the ticket needs 'hints'")
    problems = [line.partition("(seed 4): ")[2] for line in lines]
    expected = [
        "'object' names pod/missing",
        "`kubectl get pods -A` did not print 'Evicted'",
        "the repair “restart” must end the symptom",  # a new Pod is Pending at first, with or without a scheduler
        "scripts.txt:12: the repair “nothing” must pass. The repair did not survive when the Pods were replaced",
        "must fail with 'No answer'. The problem is not solved yet: Forbidden.",
        "scripts.txt:23: `kubectl gte pods` exited with status 1",
    ]
    assert len(problems) == len(expected), problems
    assert [problem for problem, part in zip(problems, expected, strict=True) if part not in problem] == []


@pytest.mark.django_db(transaction=True)
def test_uploaded_drill_is_listed_as_a_drill_and_hides_its_suspects_until_the_diagnosis(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    with zipfile.ZipFile(packed := io.BytesIO(), "w") as archive:
        for name, text in FILES.items():
            archive.writestr(f"nothing-starts/{name}", text)
    uploads.install(io.BytesIO(packed.getvalue()), "mine.zip")
    call_command("drill", "list", "--json", stdout=(out := io.StringIO()))
    assert [entry["name"] for entry in json.loads(out.getvalue())] == list(drill_catalog().labs)
    assert list(drill_catalog().labs)[-1] == "nothing-starts"
    assert "nothing-starts" not in lab_catalog().labs

    run = start_drill("nothing-starts")
    assert run.cluster.components.get(target="scheduler").state == "stopped"
    session = DrillSession(run, lab_of(run))
    session.hint()
    assert run.fog.keys() == {"explanations", "internals"}
    session.diagnose("0 node/worker-1")
    assert run.fog.keys() == {"explanations"}


@pytest.mark.parametrize(
    ("name", "old", "new", "error"),
    [
        ("lab.yaml", "networking", "net", r"lab.yaml:4: unknown domain 'net'"),
        ("lab.yaml", "A Service is", "The {{app}} is", "cannot contain a variable"),
        ("lab.yaml", "web, frontend, public, edge", "web", "must have at least 2 values"),
        ("lab.yaml", "port: {{port}}", "port: {{prot}}", r"lab.yaml:29: unknown variable \{\{prot"),
        ("lesson.md", "kind: repair\n", "kind: repair\nallow: [probe]\n", "unknown guard rail 'probe'"),
        ("lesson.md", "  - The Pods fail their readiness probe.\n", "", "at least 3 different"),
        ("lesson.md", "kind: ticket", "kind: explain\ntitle: Read", "must have these steps"),
        ("scripts.txt", "== symptom", "== symptoms", "scripts.txt:4: expected `== setup`"),
        ("scripts.txt", "== setup\n", "== setup\n> run 5\n", "scripts.txt:2: '5' is not a duration"),
        ("scripts.txt", "> fails do not get an answer\n", "", "must end with `> fails"),
    ],
)
def test_errors_name_their_place(tmp_path, name, old, new, error):
    folder = shutil.copytree(SAMPLE, tmp_path / "mine")
    (folder / name).write_text((folder / name).read_text().replace(old, new))
    with pytest.raises(BadLab, match=error):
        read_lab(folder)


def test_translator_sees_the_variables():
    assert any("`{{namespace}}` refuses connections on port {{port}}" in text.words for text in source_texts(SAMPLE))


@pytest.mark.parametrize("folder", sweep(FOLDERS, FOLDERS[:3]), ids=lambda folder: folder.name)
def test_translator_sees_every_text_of_a_built_in_exercise(folder):
    lab = read_lab(folder)
    extracted = {lab.drill.variant.fill(text.words) for text in source_texts(folder)}
    assert {text.words for text in texts_of(lab)} <= extracted
