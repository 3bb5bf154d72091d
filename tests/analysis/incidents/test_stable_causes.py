"""An incident names the right cause at every moment, also if the effect is delayed or the symptoms flap."""

import json
import shlex
from collections import defaultdict
from typing import Any, NamedTuple

import pytest

from core.analysis.incidents import onsets
from core.analysis.incidents.grouping import Incident, incidents
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Clause
from tests.support.analysis.why.outlook import inject
from tests.support.linux.kernel.load.shop import shop
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def patch(target: str, **body: Any) -> str:
    return f"patch {target} -p '{json.dumps(body)}'"


def container(volumes: Any = None, **fields: Any) -> str:
    spec = {"containers": [{"name": "nginx", **fields}]} | ({"volumes": volumes} if volumes else {})
    return patch("deploy web", spec={"template": {"spec": spec}})


def site(text: str) -> str:
    return patch("cm site", data={"a.conf": f"server {{ {text} return 200 ok; }}"})


def visitor(host: str) -> str:
    return f"run visitor --image=busybox -- sh -c 'while sleep 4; do wget -q -T 2 -O /dev/null http://{host}/; done'"


WEB = ["create deploy web --image=nginx:1.27", "expose deploy web --port 80"]
BASE = [*WEB, visitor("web")]
MOUNT = container(
    [{"name": "site", "configMap": {"name": "site"}}], volumeMounts=[{"name": "site", "mountPath": "/etc/nginx/conf.d"}]
)
SITE = ["create cm site --from-literal='a.conf=server { listen 80; return 200 ok; }'", *BASE, MOUNT]
CRASH = "create deploy web --image=busybox -- sh -c 'sleep %s; exit 1'"
TYPO, UPGRADE = "create deploy web --image=nginx:1.277", "set image deploy/web nginx=nginx:1.28"
STOP, START, RESTART = "scale deploy web --replicas=0", "scale deploy web --replicas=1", "rollout restart deploy/web"
READER = "run a --image=bitnami/kubectl --command -- sh -c 'while sleep 5; do kubectl get pods; done'"
ROLE = ["create role r --verb=list --resource=pods", "create rolebinding r --role=r --serviceaccount=NS:default"]
POLICY = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {policyTypes: [%s]}}"
POLICIES = {f"/{each}": f"---\n{POLICY % each}".encode() for each in ("Ingress", "Egress")}


class Case(NamedTuple):
    """The commands of each stage, and the incident afterward. A number is the stage of a change."""

    stages: list[list[str]]
    expected: str


NEW = {
    "crash": Case([[CRASH % 5]], "new: create Deployment web 0"),
    "slow-crash": Case([[CRASH % 25]], "new: create Deployment web 0"),
    "scaled": Case([[TYPO], [STOP], [START]], "new: create Deployment web 0"),
    "restarted": Case([[CRASH % 5, WEB[1]], [RESTART], ["set env deploy/web A=b"]], "new: create Deployment web 0"),
    "same-typo": Case([[TYPO], [], ["delete deploy web", TYPO]], "new: create Deployment web 2"),
    "ingress": Case(
        [WEB, [], ["create ingress a --rule=a.example/app1*=web:80 --annotation='cluster-viz.dev/users=5 /app1'"]],
        "new: create Ingress a 2",
    ),
}
CHANGED = {
    "syntax": Case(
        [SITE, [site("listen 80")], [UPGRADE]], "change: update ConfigMap site 1, then update Deployment web 2"
    ),
    "port": Case(
        [SITE, [site("listen 8080;")], [RESTART]], "change: update ConfigMap site 1, then update Deployment web 2"
    ),
    "harmless": Case(
        [SITE, [site("listen  80;")], [container(command=["sh", "-c", "exit 1"])]], "change: update Deployment web 2"
    ),
    "recreated": Case([BASE, [], ["delete deploy web", TYPO]], "change: update Deployment web 2"),
    "recreated-service": Case(
        [BASE, [], ["delete svc web", f"{WEB[1]} --target-port 81"]], "change: update Service web 2"
    ),
    "two": Case(
        [BASE, [patch("svc web", spec={"selector": {"v": "2"}})], [STOP]],
        "change: update Service web 1, and update Deployment web 2",
    ),
    "probe": Case(
        [BASE, [container(livenessProbe={"tcpSocket": {"port": 9}})], [UPGRADE]], "change: update Deployment web 1"
    ),
    "memory": Case(
        [BASE, ["set resources deploy/web --limits memory=2Mi"], [UPGRADE]], "change: update Deployment web 1"
    ),
    "quota": Case(
        [BASE, ["create quota q --hard=memory=1Gi"], [RESTART]],
        "change: create ResourceQuota q 1, then update Deployment web 2",
    ),
}
CALLS = {
    "egress": Case([BASE, ["create -f /Egress"], [UPGRADE]], "change: create NetworkPolicy deny 1"),
    "isolated": Case([BASE, ["create -f /Ingress"], [UPGRADE]], "change: create NetworkPolicy deny 1"),
    "deleted": Case([BASE, ["delete svc web"], [UPGRADE]], "change: delete Service web 1"),
    "host": Case([WEB, [visitor("wbe")], [UPGRADE]], "new: create Pod visitor 1"),
    "no-role": Case([[READER], WEB], "new: create Pod a 0"),
    "unbound": Case([[*ROLE, READER], ["delete rolebinding r"], WEB], "change: delete RoleBinding r 1"),
    "role": Case(
        [
            [*ROLE, READER, "create role other --verb=get --resource=pods"],
            [patch("role r", rules=[]), "delete role other"],
        ],
        "change: update Role r 1",
    ),
}
STAGE_SECONDS = 100


def play(cases: dict[str, Case]) -> tuple[World, float]:
    """Run each case in a namespace of its own, and return the time of the first stage."""
    world = World(members=1)
    for name in cases:
        kubectl(world, f"create namespace {name}")
    world.run(1)
    start = world.now
    for stage in range(3):
        for name, case in cases.items():
            for command in case.stages[stage] if stage < len(case.stages) else ():
                result = run_kubectl(world, ["-n", name, *shlex.split(command.replace("NS", name))], files=POLICIES)
                assert result.status == 0, result.output
        for _ in range(0, STAGE_SECONDS if stage < 2 else 20, 5):
            world.run(5)
    return world, start


def describe(incident: Incident, start: float) -> str:
    related = incident.cause.related if incident.cause else ()
    parts = [(": ", incident.cause), (", then ", incident.trigger), *((", and ", each) for each in related)]
    return incident.origin + "".join(
        f"{word}{each.action} {each.kind} {each.name} {int((each.time - start) // STAGE_SECONDS)}"
        for word, each in parts
        if each
    )


def namespace_of(incident: Incident) -> str:
    return incident.problems[0].subject.split("/")[-2]


@pytest.mark.soak
@pytest.mark.parametrize("cases", [NEW, CHANGED, CALLS], ids=["new", "changed", "calls"])
def test_each_moment_has_the_same_incident_in_any_wording(cases, monkeypatch):
    world, start = play(cases)
    found, ids = defaultdict(set), defaultdict(set)
    for seconds in [7] * 14 + [60] * 2:
        world.run(seconds)
        for incident in incidents(view_of(world)):
            found[namespace_of(incident)].add(describe(incident, start))
            ids[namespace_of(incident)].add(incident.id)
    assert {name: found[name] for name, case in cases.items() if found[name] != {case.expected}} == {}
    assert {len(each) for each in ids.values()} == {1}

    expected = [each.cause for each in incidents(view_of(world))]
    for text in ("Reworded.", "web site quota forbidden bad address /etc/nginx/conf.d/a.conf"):
        monkeypatch.setattr(Clause, "text", text)
        assert [each.cause for each in incidents(view_of(world))] == expected


@pytest.mark.soak
@pytest.mark.parametrize(
    "command",
    [
        "set resources deploy/catalog --requests cpu=100m --limits cpu=150m",
        "set image deploy/storefront *=cluster-viz.dev/shop/storefront:1.1",
    ],
    ids=["limit", "release"],
)
def test_an_overload_keeps_its_cause_in_a_new_process_and_in_the_past(command):
    world = shop()
    start, live = world.now, {}
    kubectl(world, command)
    for _ in range(20):
        world.run(4)
        live[world.now] = incidents(view_of(world))
    found = [each for listed in live.values() for each in listed]
    for time in list(live)[::3]:
        onsets._newest.clear()
        found += incidents(ClusterView.at(view_of(world).cluster, time))
    assert {each.cause and each.cause.time for each in found} == {start}
    assert len({each.id for each in found}) == 1


def test_a_patch_after_a_node_failure_is_not_blamed_on_the_creation():
    world = World(members=1)
    start = world.now
    for command in (f"{WEB[0]} --replicas=3", WEB[1]):
        kubectl(world, command)
    world.run(30)
    inject(world, "kill node/worker-1")
    inject(world, "load service/default/web 2")
    world.run(20)
    kubectl(world, patch("svc web", spec={"ports": [{"port": 80, "targetPort": 82}]}))
    world.run(60)
    found = {describe(each, start)[:-2] for each in incidents(view_of(world))}
    assert found == {"fault: fault Node worker-1", "change: update Service web"}


def test_a_budget_is_the_cause_of_a_blocked_drain():
    world = World(members=1, workers=1)
    for command in (WEB[0], "create pdb web --selector app=web --min-available 1"):
        kubectl(world, command)
    world.run(20)
    run_kubectl(world, ["drain", "worker-1", "--ignore-daemonsets", "--timeout=30s"])
    assert [each.cause and each.cause.kind for each in incidents(view_of(world))] == ["PodDisruptionBudget"]
