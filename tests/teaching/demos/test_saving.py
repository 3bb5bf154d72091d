"""Past commands as a demo, from a terminal session to a script that plays."""

import re
from base64 import b64encode

import pytest

from core.lib.releases import CURRENT_RELEASE
from core.models import Cluster, StudentCommand, UserCommand
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.injection.node_drain import drain, stop_drain
from core.simulator.engine.lifecycle.checkpoint import take
from core.simulator.engine.lifecycle.status import etcd_status
from core.simulator.engine.nodes.volume_contents import seed_node_files
from core.simulator.faults import act
from core.teaching.demos import virtual
from core.teaching.history_scripts import demo_job
from core.teaching.history_scripts.capture import capture
from core.teaching.history_scripts.typed_commands import INTERACTIVE
from core.terminal.workstation import user_log
from core.terminal.workstation.home import home_of_user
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

SETTINGS = "apiVersion: v1\nkind: ConfigMap\n\n# a comment\nmetadata: {name: settings}\ndata: {color: %s}\n"


@pytest.mark.soak
def test_messy_session_plays_again(client, tmp_path):
    world = World(members=3, workers=2, seed=7)
    kubectl(world, "create deployment web --image=nginx:1.27")
    wait(world, 30)
    with learner_at(world) as shell:
        enter(world, shell, "kubctl get pods", "kubectl get pdos", "kubectl get pod none", "echo a | grep b")
        enter(world, shell, "helm version", "mkdir app", "cd app")
        for color in ("red", "blue"):
            enter(world, shell, "vi settings.yaml")
            shell.save(SETTINGS % color)
            enter(world, shell, "kubectl apply -f settings.yaml", "kubectl get cm settings -o jsonpath={.data.color}")
        enter(world, shell, f"kubectl apply -f - <<EOF\n{SETTINGS % 'green'}EOF", "kubectl expose deploy web --port=80")
        kubectl(world, "create configmap outside")
        enter(world, shell, f"kubectl delete pod {world.all('pods', 'default')[0]['metadata']['name']}")
        wait(world, 20)
        node = world.all("pods", "default")[0]["spec"]["nodeName"]
        address = world.get("services", "default", "web")["spec"]["clusterIP"]
        enter(
            world, shell, f"ssh {node}", "cd /etc", "pwd", f"curl -s {address}", "cat <<EOF", "on node", "EOF", "exit"
        )
        shell.run("kubectl get pods -w", until="web-")
        shell.interrupt()
        for target in (etcd_status(world.cluster)["leader"], f"node/{node}"):
            wait(world, 10)
            act(world.cluster, "kill", target, now=world.clock.now)
        wait(world, 380)
        enter(world, shell, "kubectl get pods")
    response = save(client, world)
    outputs = [output.strip() for _, output in played(response, tmp_path)]
    assert [each for each in outputs if each in ("red", "blue", "/etc", "on node")] == [
        "red",
        "blue",
        "/etc",
        "on node",
    ]
    assert outputs.count("configmap/settings configured") == 2
    for text in ("configmap/outside created", 'pods "none" not found', '" deleted', "Welcome to nginx"):
        assert text in "".join(outputs)
    assert sorted(row.split()[2] for row in outputs[-1].splitlines()[1:]) == ["Running", "Terminating"]
    assert "\n> kill LEADER\n" in response.text
    assert [each.partition(":")[0] for each in omissions(response)] == [
        *("kubctl get pods", "kubectl get pdos", "helm version", "vi settings.yaml", "kubectl get pods -w"),
    ]


def test_script_has_no_secret_value(client, tmp_path):
    world = World(members=1, workers=1)
    kubectl(world, "create secret generic initial --from-literal=key=hunter-0")
    encoded = b64encode(b"hunter-1").decode()
    wait(world, 5)
    with learner_at(world) as shell:
        shell.run("vi key.txt")
        shell.save("hunter-2\n")
        enter(
            world,
            shell,
            "kubectl create secret generic file --from-file=key.txt",
            f"kubectl apply -f - <<E\napiVersion: v1\nkind: Secret\nmetadata: {{name: a}}\ndata:\n  key: {encoded}\nE",
            "kubectl create secret generic words --from-literal=a=secret --from-literal=b=nginx --from-literal=c=x7z",
            "kubectl create secret generic words --from-literal=rejected=hunter-3",
            "kubectl create secret docker-registry pull --docker-username=me --docker-password=hunter-4",
            "kubectl run web --image=nginx --env=DB_PASSWORD=hunter-5",
            "export API_TOKEN='a hunter-6'",
            "ecko hunter-0",
            "wc -l ~/.kube/config",
            "kubectl get secret a -o jsonpath={.data.key} | base64 -d",
            "kubectl get secrets,pods",
        )
    response = save(client, world)
    *_, (_, value), (_, table) = played(response, tmp_path)
    assert not [
        text for text in ("hunter", encoded[:8], "x7z", "=secret", "b=nginx", "file .kube") if text in response.text
    ]
    assert (value[:8], table.count("secret/"), "Running" in table) == ("REDACTED", 5, True)


def test_script_has_only_your_commands_since_the_reset(client, tmp_path, django_user_model):
    world = World(members=1, workers=0)
    assert "no command or fault" in save(client, world).text
    state, user = take(world.cluster), django_user_model.objects.create_user("grace", is_staff=True)
    client.force_login(user)
    with learner_at(world, home=home_of_user(user)) as shell:
        enter(world, shell, "echo undone")
        forks.reset(world.cluster, state)
        shell.run("echo kept")
        shell.run("typo")  # the manifest then has only a comment
    with learner_at(world, home=home_of_user(django_user_model.objects.create_user("other"))) as shell:
        shell.run("echo other")
    response = past_commands(client, world.cluster)
    assert [output for _, output in played(response, tmp_path)] == ["kept"]


@pytest.mark.soak
@pytest.mark.parametrize("has_checkpoint", [True, False])
def test_healthy_kubeadm_cluster_needs_no_set_up(client, has_checkpoint):
    world = World(members=1, workers=1, layout="kubeadm", profile="classroom")
    wait(world, 40)
    world.cluster.checkpoints.all().delete()
    if has_checkpoint:
        assert capture(take(world.cluster)).setup == []
        checkpoints.keep(world.cluster, checkpoints.Why.BEGUN)
    with learner_at(world) as shell:
        enter(world, shell, "kubectl get nodes")
    assert save(client, world).text.endswith(f"{CURRENT_RELEASE}\n\n> kubectl get nodes\n# Run `kubectl get nodes`.\n")


def logged(world, *lines, files=None):
    """Add commands to the log without running them."""
    for line in lines:
        wait(world, 1)
        cluster = Cluster.read(world.cluster.pk)
        entry = {"time": world.now, "seq": cluster.journal_seq, "directory": user_log.HOME, "files": files or {}}
        UserCommand.objects.create(cluster=cluster, home_id=home_of_user(None), text=line, **entry)


def test_script_has_no_credential_that_no_secret_stores(client):
    world = World(members=1, workers=1)
    kubectl(world, "create configmap initial --from-literal=password=hunter-a")
    kubectl(world, "create secret generic initial --from-literal=a=hunter-g@etcd-0")
    create = "kubectl create secret generic a --dry-run=client"
    logged(
        world,
        f"X=hunter-b; {create} --from-literal=a=$X",
        "worker-1# export API_TOKEN='hunter-c'",
        "export DB_PASS=hunter-d AWS_SECRET_ACCESS_KEY=hunter-e; true mysql -u root -phunter-f",
        f"true hunter-g@etcd-0; {create} --from-literal=b=hunter-h",
    )
    logged(world, "cat a.yaml", files={"a.yaml": "password: hunter-i\nautomountServiceAccountToken: false\n"})
    logged(
        world, f"{create} --from-file=keys --from-file=password=keys/a", files={"keys/a": "x\n", "keys/b": "hunter-j"}
    )
    generator = "secretGenerator:\n- name: a\n  envs: [a.env]\n"
    logged(world, "kubectl kustomize k", files={"k/kustomization.yaml": generator, "k/a.env": "A=hunter-k\n"})
    kubectl(world, "create configmap of-hunter-h")
    text = save(client, world).text
    assert " ".join(re.findall("hunter..", text)) == ""
    assert [each for each in ("a=$X", "> ssh", "Token: false", "password=keys/a") if each not in text] == []


def test_each_secret_value_has_its_own_placeholder(client, tmp_path):
    world = World(members=1, workers=0)
    kubectl(world, "create secret generic a --from-literal=password=hunter-1")
    for value in ("hunter-2", "hunter-1"):
        patch = f"kubectl patch secret a -p 'stringData: {{password: {value}}}' > /dev/null"
        logged(world, f"kubectl get secret a -o jsonpath={{.data.password}} | base64 -d; {patch}")
    logged(world, f"echo {b64encode(b'hunter-1').decode()} | base64 -d")
    outputs = [output for _, output in played(save(client, world), tmp_path)]
    assert outputs == ["REDACTED0001", "REDACTED0002", "REDACTED0001"]


@pytest.mark.soak
def test_settings_and_earlier_files_are_listed(client):
    world = World(members=1, workers=1, without=("metrics-server",))
    wait(world, 5)
    Cluster.objects.update(admission={"AlwaysPullImages": True})
    seed_node_files(world.cluster.pk, "worker-1", {"/srv/old": "1", "/srv/new": "1"}, world.now)
    logged(world, "worker-1# mkdir -p /srv; echo 1 > /srv/new")
    listed = [each.split()[3] for each in omissions(save(client, world))]
    assert listed == ["add-on/metrics-server", "admission/AlwaysPullImages", "node:/srv/old"]


@pytest.mark.soak
def test_canceled_drain_is_a_scene(client, tmp_path):
    world = World(members=1, workers=1)
    kubectl(world, "create deployment web --image=nginx:1.27")
    kubectl(world, "create pdb web --selector=app=web --min-available=1")
    for action in (drain, stop_drain):
        wait(world, 20)
        action(world.host.server, "worker-1")
    assert "was canceled" in played(save(client, world), tmp_path)[-1][1]


def test_names_and_variables_do_not_break_the_script(client, tmp_path):
    world = World(members=1, workers=0)
    logged(world, "mypod=1", "", "echo ${mypod}", files={"a/" * 130 + "b": "1"})
    kubectl(world, "create clusterrole 'a\nb' --verb=get --resource=pods")
    assert played(save(client, world), tmp_path)[-1][1] == "1"


@pytest.mark.parametrize(
    ("module", "limit", "value"), [(virtual, "WAIT_MAX", 8), (demo_job, "SIZE_MAX", 600)], ids=["time", "size"]
)
def test_script_is_shortened_to_the_limits(monkeypatch, module, limit, value):
    monkeypatch.setattr(module, limit, value)
    world = World(members=1, workers=0)
    logged(world, "echo first", f"sleep 50 #{'-' * 600}", "kubectl run last --image=nginx")
    script = saved_in_this_process(world).content
    assert b"> echo first" in script
    assert "kubectl run last …: the demo would be too long" in script.decode()


@pytest.mark.soak
def test_script_has_no_needless_variable_or_scene(client, tmp_path):
    world = World(members=3, workers=2)
    kubectl(world, "create deployment web --image=nginx:1.27 --replicas=2")
    wait(world, 20)
    pod = world.all("pods", "default")[1]["metadata"]["name"]
    logged(world, "A=$(echo a; false)", "export B='b c'", "C=1 echo $A $B worker-2 worker-1", f"kubectl get pod {pod}")
    leader = etcd_status(world.cluster)["leader"]
    for verb in ("kill", "restart"):
        wait(world, 5)
        act(world.cluster, verb, leader, now=world.clock.now)
    response = save(client, world)
    assert re.findall("# Run `(.*)`", response.text) == [
        *("echo $A $B worker-2 worker-1 …", "kubectl get pod A-POD", "kill LEADER", "restart A-DEAD-MEMBER")
    ]
    assert "> let" not in response.text
    assert "a b c worker-2 worker-1" in dict(played(response, tmp_path)).values()


def test_log_has_the_files_that_a_command_reads(monkeypatch):
    monkeypatch.setattr(user_log, "SIZE_MAX", 200)
    with learner_at(World(members=1, workers=0)) as shell:
        shell.run("mkdir base prod; echo 1 > base/a.txt; echo 'resources: [../base, .env]' > prod/kustomization.yaml")
        shell.run("touch prod/.env; echo 'true -k prod' > a.sh; echo '-----BEGIN PRIVATE KEY-----' > key.txt")
        shell.run("seq 50 > b; seq 50 > c")
        for line in ("sh a.sh", "ls *.txt", "ls b \\\nc"):
            shell.run(line)
    files = [row.files for row in UserCommand.objects.all()]
    assert [{path: bool(text) for path, text in each.items()} for each in files[-3:]] == [
        {"a.sh": True, "prod/kustomization.yaml": True, "base/a.txt": True, "prod/.env": False},
        {"key.txt": False},
        {"b": True, "c": False},
    ]


def test_log_keeps_the_newest_commands(monkeypatch):
    monkeypatch.setattr(user_log, "COMMANDS_MAX", 2)
    with learner_at(World(members=1, workers=0)) as shell:
        shell.run("echo 1 > a.txt; echo 2 > .b.txt; printf '\\0' > c.txt; echo 3 > d")
        shell.run("ls . *.txt")
    assert [row.files for row in UserCommand.objects.all()] == [{}, {"a.txt": "1\n", "c.txt": None}]
    assert not StudentCommand.objects.exists()


def test_interactive_commands_are_recognized():
    omitted = ["k edit deploy web", "kubectl exec -it web -- sh", "kubectl logs -f web", "kubectl port-forward web 80"]
    included = ["kubectl exec -it web -- ls", "kubectl apply -f a", "kubectl port-forward web 80 &", "kubectl top pods"]
    assert list(filter(INTERACTIVE.search, omitted + included)) == omitted
