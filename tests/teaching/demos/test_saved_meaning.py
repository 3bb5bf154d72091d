"""A demo of past commands keeps the result of each command, and lists whatever it leaves out."""

import json
import re
from random import Random

import pytest

from core.lib.kube.cluster_options import ClusterOptions
from core.models import ImageRecord, UserCommand
from core.simulator.engine.creation.beginning import Beginning
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.lifecycle.checkpoint import take
from core.simulator.faults import act
from core.teaching.history_scripts import demo_job
from core.teaching.history_scripts.capture import capture
from core.teaching.scripts.virtual_cluster import START, VirtualCluster
from core.terminal.workstation import user_log
from tests.support.teaching.labs.saving_demos import (
    enter,
    omissions,
    past_commands,
    played,
    save,
    saved_in_this_process,
    wait,
)
from tests.support.terminal.workstation.learner import learner_at
from tests.support.web.dashboard.hand import kubectl
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

SERVICE = """kubectl apply -f - <<EOF
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 5432}]}
EOF"""
SETTINGS = "--from-literal=port=5432 --from-literal=type=NodePort --from-literal=name=web --from-literal=app=web"
REFUSAL = re.compile(r"rror|is invalid")  # kubectl reports an invalid object without the word "error"


def failing(response):
    return re.findall(r"^# `(.*)` fails\.$", response.text, re.MULTILINE)


def listed(response):
    return [each.partition(": ")[0] for each in omissions(response)]


def test_log_has_the_status_of_each_command_in_each_terminal():
    world = World(members=1, workers=1)
    with learner_at(world) as shell:
        other = shell.new_tab()
        shell.run("read; (exit 3)")
        other.run("kubectl get pod none; true")
        shell.run("typed")
        enter(world, shell, "", "false \\\n a", "ssh worker-1", "true", "ls /none", "exit 4")
    assert list(UserCommand.objects.exclude(text__startswith="PS1").values_list("text", "status", "has_error")) == [
        ("read; (exit 3)", 3, False),
        ("kubectl get pod none; true", 0, True),
        ("false \\\n a", 1, False),
        ("ssh worker-1", 4, False),
        ("worker-1# true", 0, False),
        ("worker-1# ls /none", 2, False),
        ("worker-1# exit 4", None, False),
    ]


def test_setting_in_a_secret_does_not_break_a_manifest(client, tmp_path):
    world = World(members=1, workers=0)
    with learner_at(world) as shell:
        enter(world, shell, f"kubectl create secret generic db {SETTINGS} --from-literal=password=hunter-1", SERVICE)
        enter(world, shell, "kubectl get service web -o wide")
    response = save(client, world)
    (secret, _), _, (_, table) = played(response, tmp_path)
    assert re.search(r"web +NodePort .* 5432:.*app=web", table)
    assert (secret.partition(" db ")[2], omissions(response)) == (
        f"{SETTINGS} --from-literal=password=REDACTED0001",
        [],
    )


@pytest.mark.soak
def test_node_pool_in_the_script_is_not_listed_as_omitted():
    world = World(members=1, workers=1, options=ClusterOptions(autoscale=(1, 2)))
    with learner_at(world) as shell:
        enter(world, shell, "kubectl get nodepools")
    response = saved_in_this_process(world)
    assert "kind: NodePool" in response.text
    assert omissions(response) == []


@pytest.mark.soak
def test_only_a_command_that_failed_becomes_a_failing_scene(client, tmp_path):
    world = World(members=1, workers=0)
    with learner_at(world) as shell:
        enter(world, shell, "kubectl get pod none", "kubectl get pod other | cat")
        kubectl(world, "create configmap outside")
        world.cluster.revisions.filter(key__endswith="/outside").update(actor="system:serviceaccount:default:operator")
        enter(world, shell, "kubectl get cm outside", "kubectl get cm outside | cat", "A=$(kubectl get cm outside)")
        enter(world, shell, "kubectl create cm outside", "kubectl get pod old", "B=1")
    UserCommand.objects.filter(text__endswith="old").update(status=None)
    response = save(client, world)
    assert failing(response) == ["kubectl get pod none"]
    assert [line for line, _ in played(response, tmp_path)][1:] == [
        *("kubectl get pod other | cat", "kubectl create cm outside", "B=1")
    ]
    assert sorted(listed(response)) == [
        *("A=…", "kubectl get cm outside", "kubectl get cm outside | cat", "kubectl get pod old"),
        "the failure of `kubectl create cm outside`, which succeeds in the script",
    ]


def test_script_is_played_after_its_last_substitution(tmp_path, monkeypatch):
    def break_command(scenes, *_):
        scenes[-1].command = "false"

    monkeypatch.setattr(demo_job, "inline_variables", break_command)
    world = World(members=1, workers=0)
    with learner_at(world) as shell:
        enter(world, shell, "echo kept")
    assert played(saved_in_this_process(world), tmp_path) == [("echo kept", "kept")]


@pytest.mark.soak
def test_what_came_before_the_reset_is_kept_or_listed(client, tmp_path):
    world = World(members=1, workers=1)
    act(world.cluster, "add", "node/extra-9", now=world.clock.now)
    act(world.cluster, "switch", "kube-proxy/worker-1", "userspace", now=world.clock.now)
    ImageRecord.objects.create(cluster=world.cluster, kind="pushed", name="registry.local/app:1", content="{}")
    wait(world, 30)
    kubectl(world, "label node extra-9 disk=ssd")
    with learner_at(world) as shell:
        enter(world, shell, "COLOR=red", "alias l=ls", "kubectl config set-context --current --namespace=default", "ls")
        wait(world, 5)
        forks.reset(world.cluster, take(world.cluster, past=checkpoints.PAST))
        shell.run("echo $COLOR; kubectl get nodes")
    response = past_commands(client, world.cluster)
    assert "extra-9" in played(response, tmp_path)[-1][1], response.text
    assert "\n> switch kube-proxy/worker-1 userspace\n" in response.text
    assert [each.removeprefix("a change to ").split()[0] for each in listed(response)] == [
        *("COLOR=…", "l=…", "kubectl", "minions/extra-9", "image:registry.local/app:1")
    ]


def test_changed_and_deleted_files_of_a_node_are_listed(client):
    world = World(members=1, workers=1)
    with learner_at(world) as shell:
        enter(world, shell, "ssh worker-1 'echo 1 > /etc/a; echo 1 > /etc/b; echo 1 > /etc/c; echo 1 > /etc/d'")
        enter(world, shell, "ssh worker-1 'echo 2 > /etc/a; rm /etc/b /etc/hostname; chmod 600 /etc/c'")
    UserCommand.objects.last().delete()
    assert [each.split()[3] for each in omissions(save(client, world))] == [
        *("node:/etc/a", "node:/etc/b", "node:/etc/c", "node:/etc/hostname")
    ]


def test_a_plain_word_in_a_secret_leaves_a_scheme_alone(client):
    world = World(members=1, workers=0)
    with learner_at(world) as shell:
        enter(world, shell, "kubectl create secret generic db --from-literal=protocol=http", "echo curl http://web")
    response = save(client, world)
    assert "> echo curl http://web\n" in response.text
    assert omissions(response) == []


def test_typed_input_is_listed(client):
    world = World(members=1, workers=1)
    kubectl(world, "run web --image=nginx:1.27")
    wait(world, 20)
    with learner_at(world) as shell:
        enter(world, shell, "kubectl exec -it web -- sh", "touch /tmp/a", "echo password=hunter-1", "exit")
        shell.run("read NAME")
        enter(world, shell, "hunter-2", "echo end")
    response = save(client, world)
    assert listed(response) == ["read NAME"]
    assert "| kubectl exec -i web -- sh\n" in response.text
    assert "hunter" not in response.text


def test_what_exceeds_the_limits_of_the_log_is_listed(monkeypatch):
    for name, limit in (("SIZE_MAX", 60), ("FILES_MAX", 2), ("NAMES_MAX", 3), ("COMMANDS_MAX", 3)):
        monkeypatch.setattr(user_log, name, limit)
    world = World(members=1, workers=0)
    with learner_at(world) as shell:
        enter(world, shell, "mkdir m; for n in 1 2 3 4 5; do echo $n > m/$n; done", "cat m/*", f"echo {'a' * 80}")
    assert listed(saved_in_this_process(world)) == [
        *("m/3", "cat …", "echo " + "a" * 55, "any commands before your last 3"),
    ]


def random_session(random):
    """Yield commands with a unique marker, and None for a write from another client."""
    for number in range(12):
        name, value = random.choice("abc"), random.choice(["5432", "web", "shop", "hunter-1", "TCP"])
        command = random.choice(
            [
                f"kubectl create secret generic {name} --from-literal={random.choice(['port', 'name'])}={value}",
                f"kubectl create configmap {name} --from-literal=name={value}",
                f"kubectl get configmap {name}",
                f"kubectl delete configmap {name}",
                f"kubectl create service clusterip {value.lower()} --tcp=5432",
                f'kubectl run {name} --image=nginx --overrides=\'{{"spec":{{"hostname":"{value}"}}}}\'',
                f"kubectl get service {value.lower()}",
                None,
            ]
        )
        yield name, command and f"true n{number}; {command}"


@pytest.mark.soak
@pytest.mark.parametrize("seed", range(40))
def test_each_command_of_a_random_session_keeps_its_result_or_is_listed(client, tmp_path, seed):
    world, statuses = World(members=1, workers=0), {}
    with learner_at(world) as shell:
        for name, command in random_session(Random(seed)):
            wait(world, 1)
            if command:
                statuses[command.partition(";")[0]] = shell.run(command).status
            elif name not in [each["metadata"]["name"] for each in world.all("configmaps", "default")]:
                kubectl(world, f"create configmap {name}")
    response = save(client, world)
    results = {line.partition(";")[0]: bool(REFUSAL.search(output)) for line, output in played(response, tmp_path)}
    for marker, status in statuses.items():
        is_listed = any(f"{marker};" in note for note in omissions(response))
        assert results.get(marker) == bool(status) or (is_listed and not results.get(marker)), response.text


@pytest.mark.soak
def test_edit_of_cluster_info_is_captured_with_the_new_authority():
    world = World(members=1, workers=0, layout="kubeadm")
    wait(world, 40)
    edited = world.get("configmaps", "kube-public", "cluster-info")["data"]["kubeconfig"].replace(":6443", ":7443")
    kubectl(world, f"patch cm cluster-info -n kube-public -p '{json.dumps({'data': {'kubeconfig': edited}})}'")
    (command,) = capture(take(world.cluster)).setup
    read = "kubectl get cm cluster-info -n kube-public -o jsonpath={.data.kubeconfig}"
    with VirtualCluster.create(Beginning(1, 0, "instant", (), "kubeadm"), 5, START) as new:
        new.run(40)
        before = new.shell(read).output
        assert new.shell(command).status == 0
        assert new.shell(read).output == before.replace(":6443", ":7443") != before
