"""The explanation of a refusal has the fields that decided, and the object that almost fits."""

import pytest

from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import story_of
from core.analysis.references.model import Kind
from core.analysis.references.table import references_of
from core.analysis.why.chains import ask
from core.analysis.why.subjects import named
from core.lib.kube.wellknown import HOSTNAME
from core.web.dashboard.application.fields import field_row
from tests.support.analysis.incidents.fix_cases import play, workload
from tests.support.builders import make_pod
from tests.support.simulator.engine.faults import fault
from tests.support.traffic.clusters import view_of
from tests.support.volumes import make_claim
from tests.support.web.dashboard.scene import scene
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def story_in(world):
    view = view_of(world)
    return story_of(view, incidents(view)[0])


def test_a_rollout_without_a_spare_node_needs_max_unavailable():
    web = workload("Deployment", "web")
    web["spec"]["replicas"] = 3
    web["spec"]["template"]["spec"]["affinity"] = make_pod().apart(HOSTNAME, app="web").spec["affinity"]
    world = play(World(members=1, workers=3), web, 20, "set image deploy/web nginx=nginx:1.28", 100)
    story = story_in(world)
    assert story.advice == "Set maxUnavailable to 1, so that the rollout removes an old Pod first."
    assert "The rollout adds a Pod before it removes one" in story.summary
    assert "Found instead" not in str(story.steps)
    assert field_row(story.mismatches[-1].field.path, "app=web").key == "podAntiAffinity:"
    world.patch("deployments.apps", "default", "web", {"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": 1}}}})
    assert ask(view_of(play(world, 60)), named("deployment/web")) is None


def test_a_lost_node_is_named_only_if_the_pod_would_fit_there():
    web = workload("Deployment", "web", resources={"requests": {"cpu": "1500m"}})
    web["spec"]["replicas"] = 6
    world = play(World(members=1, workers=3), web, 20)
    fault(world, "terminate node/worker-3")
    story = story_in(play(world, 180))
    assert story.advice == "Add a node to replace worker-3."
    assert "The cluster has lost the node worker-3" in story.summary
    play(world, workload("Deployment", "big", resources={"requests": {"cpu": "64"}}), 5)
    assert "has lost" not in str(ask(view_of(world), named("deployment/big")))


def test_a_full_quota_blocks_a_rollout():
    steps = "create quota q --hard=pods=1", workload("Deployment", "web"), 20, "rollout restart deploy/web", 5
    view = view_of(play(World(members=1, workers=1), *steps))
    clause = ask(view, named("deployment/web")).clauses[-1]
    assert "A rollout needs quota for an extra Pod" in clause.mismatch.advice
    assert {("spec", "hard", "pods"), ("spec", "strategy")} <= {each.path for each in clause.fields}


@pytest.mark.parametrize("is_tainted", [False, True])
def test_a_deleted_node_is_named_unless_its_taint_kept_the_pod_away(is_tainted):
    web = workload("Deployment", "web", resources={"requests": {"cpu": "1500m"}})
    web["spec"]["replicas"] = 4
    taint = ["taint node worker-2 gpu:NoSchedule"] if is_tainted else []
    world = play(World(members=1, workers=2), *taint, web, 20)
    fault(world, "kill kubelet/worker-2")  # otherwise it registers the Node again
    play(world, 1, "delete node worker-2", 180)
    clauses = ask(view_of(world), named("deployment/web")).clauses
    assert ("has lost the node worker-2" in str(clauses)) != is_tainted


def test_a_claim_of_a_statefulset_breaks_its_quota():
    db = workload("StatefulSet", "db")
    db["spec"]["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": make_claim()["spec"]}]
    view = view_of(play(World(members=1, workers=1), "create quota q --hard=requests.storage=1Mi,pods=5", db, 10))
    (broken,) = (each for each in references_of(view, Kind.QUOTA) if each.is_problem)
    assert broken.desired == "requests.storage=1Gi"
    assert ask(view, named("statefulset/db")).clauses[-1].mismatch.field.path == ("spec", "hard", "requests.storage")


@pytest.mark.parametrize(
    ("message", "broken"),
    [
        ("exceeded quota: q, requested: cpu=1100m, used: cpu=0, limited: cpu=1", ["cpu=1100m"]),
        ("failed quota: q: must specify cpu for: proxy", ["cpu"]),
        ("exceeded quota: q, requested: cpu=900m, used: cpu=0, limited: cpu=500m", []),
        ("exceeded quota: q, requested: cpu=much, used: cpu=0, limited: cpu=1", []),
        ("exceeded quota: other, requested: cpu=2, used: cpu=0, limited: cpu=1", []),
    ],
)
def test_an_injected_sidecar_breaks_a_quota(message, broken):
    web = workload("Deployment", "web", resources={"requests": {"cpu": "100m"}})
    web["metadata"]["namespace"] = "default"
    web["status"] = {"conditions": [{"type": "ReplicaFailure", "status": "True", "message": message}]}
    meta = {"name": "q", "namespace": "default"}
    quota = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": meta, "spec": {"hard": {"cpu": "1"}}}
    assert [each.desired for each in references_of(scene(web, quota), Kind.QUOTA) if each.is_problem] == broken
