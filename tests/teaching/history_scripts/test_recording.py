"""What an author does after a mark becomes a script that plays on another cluster."""

import json
import re
from base64 import b64decode

import pytest

from core.journal.events import ClockSet
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.wellknown import ZONE
from core.models import UserCommand
from core.simulator.engine.history import forks
from core.simulator.engine.injection.node_drain import drain
from core.simulator.engine.lifecycle.checkpoint import take
from core.simulator.faults import act
from core.teaching.history_scripts import timeline
from core.teaching.history_scripts.history import Write
from core.teaching.history_scripts.jobs import Refused, secret_filter
from core.teaching.history_scripts.own_writes import own_writes
from core.teaching.history_scripts.recording import lines_since, mark_of, recorded_since
from core.teaching.history_scripts.starts import describe_start
from core.teaching.history_scripts.typed_commands import Typed
from tests.support.teaching.labs.saving_demos import enter, wait
from tests.support.teaching.recordings import played_in_demo, played_in_drill, played_in_lab
from tests.support.terminal.workstation.learner import learner_at
from tests.support.web.dashboard.hand import kubectl
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

SETTINGS = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {color: red}\n"


class Author:
    """Works in a cluster, which has the objects of some kubectl commands when the recording begins."""

    def __init__(self, request, *commands, **shape):
        self.request, self.world = request, World(**{"members": 1, "workers": 2, "seed": 7} | shape)
        self.cluster = self.world.cluster
        for command in commands:
            kubectl(self.world, command)
        wait(self.world, 20)
        self.mark = mark_of(self.cluster)
        self.state = take(self.cluster)

    def start(self):
        return describe_start(self.state, secret_filter(self.request, self.cluster))

    def outside(self, command):
        """Write as the editor pane or a button does."""
        wait(self.world, 10)
        kubectl(self.world, command)
        wait(self.world, 10)

    def pod(self):
        return self.world.all("pods", "default")[0]

    def lines(self, files=None):
        return lines_since(self.request, self.cluster, self.mark, files)

    def recorded(self, **options):
        return recorded_since(self.request, self.cluster, self.mark, **options)


@pytest.fixture
def author_with(rf):
    return lambda *commands, **shape: Author(rf.post("/"), *commands, **shape)


def test_a_session_plays_in_every_kind_of_exercise(author_with, tmp_path):
    author = author_with("create deployment web --image=nginx:1.27", "expose deployment web --port=80")
    world, address = author.world, author.pod()["status"]["podIP"]
    with learner_at(world) as shell:
        enter(world, shell, "kubctl get pods", "kubectl get pdos", "clear", "mkdir app", "cd app", "vi settings.yaml")
        shell.save(SETTINGS)
        enter(world, shell, "kubectl apply -f settings.yaml", "kubectl edit configmap settings")
        shell.save(shell.editing.text.replace("red", "blue"))
        enter(world, shell, f"kubectl exec -it {author.pod()['metadata']['name']} -- sh", "cd /tmp")
        enter(world, shell, f"curl -s {address} > page", "grep title page", "exit")
        enter(world, shell, "kubectl get pods -o go-template='{{range .items}}{{.kind}}{{end}}'", "vi notes.txt")
        shell.save("last\n")
        author.outside(f"delete pod {author.pod()['metadata']['name']} --wait=false")
        author.outside("scale deployment web --replicas=2")
        author.outside("create service nodeport other --tcp=80")
    act(world.cluster, "kill", "scheduler", now=world.clock.now)
    wait(world, 5)
    recorded, for_demo = author.recorded(), author.recorded(is_demo=True)
    assert recorded.omitted == []
    assert not re.search(rf"kubctl|pdos|clear|vi |edit|{address}|web-\w|\{{\{{end", recorded.script)
    assert recorded.script.endswith("> settle\n")
    plays = [(play, recorded) for play in (played_in_lab, played_in_drill, played_in_demo)]
    for play, each in [*plays, (played_in_demo, for_demo)]:
        with play(tmp_path, author.start(), each.script) as (cluster, output):
            assert "Welcome to nginx" in output
            assert [is_ready(pod) for pod in cluster.all("pods", "default")] == [True, True]
            assert {"color": "blue"} in [each.get("data") for each in cluster.all("configmaps", "default")]
            assert len(cluster.all("services", "default")) == 3
            assert not cluster.look().parts["scheduler"].runs


@pytest.mark.quick
def test_each_write_has_one_line(author_with):
    author = author_with(workers=0)
    with learner_at(author.world) as shell:
        shell.run("kubectl create configmap typed")
        kubectl(author.world, "label configmap typed by=button")
        shell.run("kubectl get configmaps")
        kubectl(author.world, "delete configmap typed")
    assert author.lines() == [
        "kubectl create configmap typed",
        """kubectl patch configmap/typed -n default --type=merge -p '{"metadata":{"labels":{"by":"button"}}}'""",
        "kubectl get configmaps",
        "kubectl delete configmap/typed -n default --wait=false",
    ]


def test_a_waiting_command_does_not_take_the_write_of_a_button(author_with):
    author = author_with(workers=0)
    with learner_at(author.world) as shell:
        shell.run("kubectl get namespaces -w", until="NAME")
        kubectl(author.world, "create namespace clicked")
        shell.interrupt()
    assert author.lines()[0].startswith("kubectl apply -f -\napiVersion: v1\nkind: Namespace")


def test_a_failure_stays_unless_it_is_a_typo(author_with, tmp_path):
    author = author_with(workers=0)
    with learner_at(author.world) as shell:
        enter(author.world, shell, "kubectl get secrets --as=nobody", "echo a | grep b # none", "cat missing", "open x")
        enter(author.world, shell, "kubectl create configmap a && kubectl get pdos")
        shell.run("kubectl get configmaps -w", until="NAME")
        shell.interrupt()
    recorded = author.recorded()
    assert recorded.omitted == ["Not included: kubectl get configmaps -w: it is interactive or does not end."]
    with played_in_lab(tmp_path, author.start(), recorded.script) as (_, output):
        assert "Forbidden" in output
        assert "configmap/a created" in output
        assert "missing" not in output


def test_a_drain_a_lost_node_and_a_skip_have_their_effect(author_with, tmp_path):
    author = author_with("create deployment web --image=nginx:1.27 --replicas=2", workers=3)
    world = author.world
    drain(world.host.server, "worker-1")
    wait(world, 40)
    act(world.cluster, "kill", "node/worker-2", now=world.clock.now)
    forks.record_at(world.cluster, ClockSet(False, 30, skip_to=world.now + 400), world.now)
    wait(world, 400)
    script = author.recorded().script
    assert script == "> drain node/worker-1\n> settle\n> kill node/worker-2\n> run 400s\n> settle\n"
    with played_in_lab(tmp_path, author.start(), script) as (cluster, _):
        assert [node_of(pod) for pod in cluster.all("pods", "default") if is_ready(pod)] == ["worker-3"] * 2


def test_a_pod_is_looked_up_in_any_zone(author_with):
    author = author_with(f"label node worker-1 {ZONE}=a", "create deployment web --image=nginx:1.27", workers=1)
    assert author.pod()["metadata"]["labels"][ZONE] == "a"
    author.outside(f"delete pod {author.pod()['metadata']['name']} --wait=false")
    assert " -l app=web --no-headers " in author.recorded().script


def test_a_skip_includes_the_time_before_it(author_with):
    author = author_with()
    world = author.world
    for _ in range(2):
        wait(world, 10)
        forks.record_at(world.cluster, ClockSet(False, 30, skip_to=world.now + 20), world.now)
        wait(world, 20)
    assert re.findall(r"run \d+s", author.recorded().script) == ["run 30s", "run 30s"]


@pytest.mark.parametrize(("effect", "until"), [(20, 100), (99, 114), (102, 117), (125, 100)])
def test_a_replay_waits_beyond_the_effect_at_which_a_skip_ended(effect, until):
    assert timeline.end_of_skip(100, 120, [effect]) == until


def test_the_script_waits_as_the_author_has(author_with):
    author = author_with("create deployment web --image=nginx:1.27 --replicas=3", profile="classroom")
    kubectl(author.world, "set image deployment/web nginx=nginx:1.28")
    wait(author.world, 2)
    kubectl(author.world, "rollout pause deployment/web")
    wait(author.world, 60)
    act(author.cluster, "kill", f"node/{node_of(author.pod())}", now=author.world.clock.now)
    wait(author.world, 500)
    waits = re.findall(r"^> (run \d+|settle)", author.recorded().script, re.MULTILINE)
    assert waits[:2] == ["run 2", "settle"]
    assert 300 < int(waits[2].removeprefix("run ")) < 400


def test_a_secret_has_one_placeholder_in_the_start_and_in_each_step(author_with, tmp_path):
    author = author_with("create secret generic first --from-literal=password=hunter-0", workers=0)
    with learner_at(author.world) as shell:
        enter(author.world, shell, "kubectl create secret generic typed --from-literal=password=hunter-1")
        first, author.mark = author.recorded().script, mark_of(author.cluster)
        enter(
            author.world,
            shell,
            "kubectl create secret generic both --from-literal=a=hunter-1 --from-literal=b=hunter-0",
        )
        author.outside("create secret generic pane --from-literal=password=hunter-1 --from-literal=token=hunter-2")
    start, script = author.start(), first + author.recorded().script
    assert not re.search("hunter|aHVudGVy", script + json.dumps(start.objects))
    with played_in_lab(tmp_path, start, script) as (cluster, _):
        data = {secret["metadata"]["name"]: secret["data"] for secret in cluster.all("secrets", "default")}
    assert data["both"] == {"a": data["typed"]["password"], "b": data["first"]["password"]}
    assert data["pane"]["password"] == data["typed"]["password"] != data["pane"]["token"]
    placeholder = b64decode(data["first"]["password"]).decode()

    author.mark = mark_of(author.cluster)
    command = f"kubectl create secret generic kept --from-literal=a={placeholder} --from-literal=b=from-the-text"
    with learner_at(author.world) as shell:
        shell.run(command)
    assert author.lines({"lesson.md": b"The password is `from-the-text`."}) == [command]
    (replaced,) = author.lines()
    assert "from-the-text" not in replaced
    assert author.lines({"lesson.md": b"Use from-the-text.", "solution.txt": replaced.encode()}) == [replaced]


def test_a_restore_drops_only_the_commands_that_it_has_undone(author_with):
    author = author_with(workers=0)
    with learner_at(author.world) as shell:
        enter(author.world, shell, "kubectl create configmap kept")
        checkpoint = take(author.cluster)
        shell.run("kubectl create configmap undone")
        shell.run("export COLOR=red")
        kubectl(author.world, "create configmap clicked")
        forks.reset(author.cluster, checkpoint)
        shell.run("kubectl create configmap later")
    recorded = author.recorded()
    assert author.lines() == ["kubectl create configmap kept", "export COLOR=red", "kubectl create configmap later"]
    assert [note.split(": ")[1] for note in recorded.omitted] == ["kubectl create configmap undone"]


def test_a_restore_to_before_the_mark_ends_the_recording(author_with):
    author = author_with(workers=0)
    author.outside("create configmap earlier")
    author.mark = mark_of(author.cluster)
    forks.reset(author.cluster, author.state)
    with pytest.raises(Refused, match="restored"):
        author.recorded()
    assert author.lines()[0].startswith("# The cluster was restored")


@pytest.mark.soak
def test_work_on_a_node_plays(author_with, tmp_path):
    author = author_with(workers=1, layout="kubeadm")
    manifest = "/etc/kubernetes/manifests/kube-scheduler.yaml"
    with learner_at(author.world) as shell:
        enter(author.world, shell, "ssh control-plane-1", "sudo -i", f"vi {manifest}")
        shell.save(shell.editing.text.replace("- kube-scheduler", "- kube-shedular"))
        enter(author.world, shell, "exit", "exit", "ssh worker-1", "sudo systemctl stop kubelet", "exit")
    wait(author.world, 60)
    recorded = author.recorded()
    assert recorded.omitted == []
    with played_in_demo(tmp_path, author.start(), recorded.script) as (cluster, _):
        parts = cluster.look().parts
        assert not parts["scheduler"].runs
        assert not parts["kubelet/worker-1"].runs


@pytest.mark.parametrize(
    ("line", "elsewhere", "recorded"),
    [
        ("kubectl scale deploy web --replicas=2", "create namespace clicked", "kubectl apply"),
        ("kubectl scale deploy web --replicas=2", "scale deploy web --replicas=3", "kubectl scale deployment"),
        ("kubectl logs deploy/web", "scale deploy web --replicas=3", "kubectl scale deployment"),
    ],
)
def test_a_write_from_elsewhere_during_a_command_is_recorded(author_with, line, elsewhere, recorded):
    author = author_with("create deployment web --image=nginx:1.27")
    line += "; echo wait''ing; kubectl wait --for=create configmap/end"
    with learner_at(author.world) as shell:
        shell.run(line, until="waiting")
        kubectl(author.world, elsewhere)
        kubectl(author.world, "create configmap end")
        assert shell.wait().status == 0
    typed, other, *_ = author.lines()
    assert typed == line
    assert other.startswith(recorded)


@pytest.mark.parametrize(
    ("line", "files", "own"),
    [
        ("kubectl exec -it $POD -- sh -c 'a; b' 2>&1 | grep c", {}, []),
        ("kubectl create configmap a && kubectl rollout status deploy/b", {}, ["a"]),
        ("kubectl apply -f app.yaml", {"app.yaml": "metadata: {name: b}"}, ["b"]),
        ("kubectl apply -f - <<EOF\nmetadata:\n  name: b\nEOF", {}, ["b"]),
        ("kubectl apply -f - <<EOF\nmetadata:\n  name: b\nEOF\n./more.sh", {}, ["a", "b"]),
        ("kubectl apply -f /tmp/app.yaml", {}, ["a", "b"]),
        ("kubectl get cm -o yaml | kubectl replace -f -", {}, ["a", "b"]),
        ("kubectl label configmaps --all x=y", {}, ["a", "b"]),
        ('kubectl label configmap "$NAME" x=y', {}, ["a", "b"]),
        ("kubectl label $(kubectl get cm -o name) x=y", {}, ["a", "b"]),
        ('echo "$(helm install x ./chart)"', {}, ["a", "b"]),
    ],
)
def test_a_command_owns_the_writes_that_its_text_allows(line, files, own):
    row = UserCommand(text=line, files=files)
    objects = [{"metadata": {"name": name, "namespace": "default"}} for name in "ab"]
    during = [Write(number, 0, "configmaps", number, None, obj) for number, obj in enumerate(objects)]
    assert [write.obj["metadata"]["name"] for write in own_writes(Typed(row, row, line, line), during)] == own
