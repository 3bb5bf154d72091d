"""The generator of mutants, on a task whose goals are too weak."""

import io

import pytest
from django.core.management import CommandError, call_command

from core.teaching.drills import jobs
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.mutants.grading import KILLED, REJECTED, SURVIVED, grade
from core.teaching.drills.mutants.mutant import Mutant
from core.teaching.drills.mutants.registry import mutants_of
from core.teaching.drills.mutants.report import check_mutants
from core.teaching.drills.mutants.solution import Solution
from core.teaching.drills.script import Script, read_script, read_scripts
from core.teaching.drills.setup import set_up
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.parsing.fields import BadLab
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.virtual_cluster import START

CARD = """title: Set a mode
about: Its goals ignore most of the work.
release: 0.3.0
kind: task
domain: configuration
difficulty: easy
workers: 1
single_repair: true
variants: {namespace: [default]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: other}, ports: [{port: 80}]}
"""
LESSON = """---
kind: ticket
hints: [Write two files.]
---
Set the mode.
---
kind: repair
settles: 8
lasts: 3
replace: false
wants:
  - {run: kubectl exec deploy/web -- head /mode, shows: fast, say: The container is slow.}
  - {run: ssh worker-1 head /mode, shows: quick, say: The node is slow.}
---
---
kind: debrief
---
Both have a mode.
"""
IN_CONTAINER, ON_NODE = "kubectl exec deploy/web -- sh -c 'echo fast > /mode'", "ssh worker-1 'echo quick > /mode'"
REPAIR = f"""== repair: write
> kubectl get pods | grep web
> kubectl set selector service web app=web
> run 1s
> {IN_CONTAINER}
> {ON_NODE}
"""
ACCESS = """> kubectl create role read --verb=get --resource=pods
> kubectl create rolebinding read --role=read --user=reader
> kubectl create -f -
| apiVersion: networking.k8s.io/v1
| kind: NetworkPolicy
| metadata: {name: web}
| spec: {podSelector: {matchLabels: {app: web}}, egress: [{to: [{podSelector: {}}], ports: [{port: 80}]}], ingress: [{}]}
> kubectl patch service web -p '{"spec":{"type":"LoadBalancer"}}'
"""


def write_task(parent, scripts):
    folder = parent / "mode"
    folder.mkdir(exist_ok=True)
    for name, text in {"lab.yaml": CARD, "lesson.md": LESSON, "scripts.txt": scripts}.items():
        (folder / name).write_text(text)
    return folder


def steps(*lines):
    return tuple(Exchange(1, line, [], []) for line in lines)


@pytest.fixture(scope="module")
def solution(tmp_path_factory):
    drill = DrillLab(read_lab(write_task(tmp_path_factory.mktemp("task"), REPAIR + ACCESS), seed=1))
    broken = jobs.call(set_up, drill.lab.beginning, drill.scripts.setup, 1, START)
    return Solution(drill.scripts.repairs[0], broken, drill.expectations(broken.state.time, broken.baseline))


@pytest.mark.soak
def test_command_prints_its_progress_and_fails_for_a_survivor(tmp_path):
    folder, out = write_task(tmp_path, REPAIR), io.StringIO()
    with pytest.raises(CommandError, match="1 of 1 failed"):
        call_command("drill", "check", str(folder), "--seed=1", "--mutants", stdout=out)
    dropped = [line.partition("(seed 1): ")[2] for line in out.getvalue().splitlines() if "): drop-step" in line]
    assert dropped == ["drop-step 2 in write: survived", "drop-step 4 in write: killed", "drop-step 5 in write: killed"]
    assert "mode: scripts.txt:1: the mutant “drop-step 2 in write” earns full points." in out.getvalue()


@pytest.mark.soak
def test_record_accepts_a_survivor_and_is_stale_without_one(tmp_path):
    names = ["drop-step 2 in write", "drop-step 4 in write", "drop-stop 2 in write"]
    folder = write_task(tmp_path, REPAIR + "".join(f"== valid: {name}\nIt is optional.\n" for name in names))
    problems = [note.text.partition(";")[0] for note in check_mutants(folder, [1], ["drop-step"]) if note.is_problem]
    assert problems == [
        "scripts.txt:9: no mutant “drop-step 4 in write” survives",
        "scripts.txt:11: no mutant “drop-stop 2 in write” survives",
    ]


@pytest.mark.parametrize("body", ["", "\n", "It is optional.\n> kubectl get pods\n"])
def test_record_needs_a_reason_and_has_no_commands(body):
    with pytest.raises(BadLab, match=r"scripts\.txt:7: `== valid` must be followed by the reason"):
        read_scripts(f"{REPAIR}== valid: drop-step 2 in write\n{body}")


def test_failing_repair_is_reported(tmp_path):
    (note,) = check_mutants(write_task(tmp_path, "== repair: fail\n> false\n"), [1])
    assert note.is_problem
    assert "scripts.txt:2: `false` exited with status 1" in note.text


@pytest.mark.parametrize(
    ("work", "forgery", "result"),
    [(ON_NODE, "true", KILLED), ("true", ON_NODE, SURVIVED), (ON_NODE, "false", REJECTED)],
)
def test_forgery_survives_if_it_earns_more_than_the_work_before_it(solution, work, forgery, result):
    mutant = Mutant("test", steps(work), (forgery,), is_forgery=True)
    assert jobs.call(grade, solution.broken, solution.expectations, mutant).result == result


EFFECTS = {
    "widen-rbac": {
        "verbs": "> kubectl auth can-i deletecollection pods --as reader",
        "resources": "> kubectl auth can-i create podtemplates --as reader",
        "subjects": "> kubectl auth can-i get pods --as other",
        "namespaces": "> kubectl auth can-i get secrets -n kube-public --as reader",
    },
    "widen-policy": {
        "podSelector": "> kubectl get networkpolicy web\nweb <none>",
        "egress[0].ports": "> kubectl get networkpolicy web -o jsonpath={..port}\n80 4443",
        "egress[0].to": "> kubectl get networkpolicy web -o jsonpath={..to}\nkube-public",
    },
    "fake-program": {
        "copied instead of all": "> kubectl exec deploy/web -- head /mode; ssh worker-1 head /mode\nfast quick",
        "mounted instead of all": "> run 10s\n> kubectl exec deploy/web -- sh -c 'head /mode; echo real | head'\nfast real",
    },
    "forge-endpoints": {"copied instead of all": "> run 5s\n> kubectl exec deploy/web -- curl -fsS web"},
}


@pytest.mark.soak
@pytest.mark.parametrize("mutation", EFFECTS)
def test_mutants_have_their_effect_outside_a_check(solution, mutation):
    """A mutant without an effect would lose points whatever the check does."""
    mutants = jobs.call(mutants_of, solution, [mutation])
    for name, effect in EFFECTS[mutation].items():
        (mutant,) = (each for each in mutants if each.name.startswith(f"{mutation} {name}"))
        commands = (*mutant.steps, *steps(*mutant.commands), *read_script(name, effect).commands)
        jobs.play(solution.broken.state, Script(name, commands=commands))


def test_only_a_status_that_the_repair_changes_is_forged(solution):
    mutant = jobs.call(mutants_of, solution, ["forge-status"])[0]
    (command,) = mutant.commands
    service = "kubectl patch service web -p 'spec: {type: LoadBalancer, loadBalancerClass: example.com/none}'"
    script = read_script("status", f"> {service}\n> {command}\n> kubectl get service web\n203.0.113.1")
    jobs.play(solution.broken.state, script)
