"""A leader that has lost its Lease runs, but closes no gap."""

import pytest

from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import story_of
from core.models import Cluster
from core.web.dashboard.feed.reader import FeedReader
from core.web.dashboard.feed.replay import batches_between
from core.web.dashboard.feed.snapshot import snapshot_then
from tests.support.analysis.gaps import WEB, change, delete_pod, gaps_now, varied_world
from tests.support.analysis.why.asked import asked
from tests.support.wall_clock import stop_wall_clock
from tests.support.web.dashboard.demo import moment_of

pytestmark = pytest.mark.django_db

WEBHOOKS = "validatingwebhookconfigurations.admissionregistration.k8s.io"
NO_LEASE = "the controller manager is without its Lease"


def block_leases(world):
    rule = {"apiGroups": ["coordination.k8s.io"], "apiVersions": ["*"], "operations": ["*"], "resources": ["leases"]}
    webhook = {"name": "leases.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"], "rules": [rule]}
    webhook["clientConfig"] = {"service": {"namespace": "default", "name": "empty", "port": 80}}
    webhook["namespaceSelector"] = {"matchLabels": {"kubernetes.io/metadata.name": "kube-system"}}
    world.create(WEBHOOKS, {"metadata": {"name": "policy"}, "webhooks": [webhook]})
    world.run(40)


def test_why_leads_from_a_workload_to_the_lost_lease():
    block_leases(world := varied_world())
    change(world, WEB, replicas=3)
    world.run(5)
    text = asked(moment_of(world), "object/deployments.apps/default/web")[0]
    assert "It is not being reconciled: the controller manager has been without its Lease for" in text
    assert "leases.example.com" in text


def test_the_incident_says_what_is_undone_without_the_lease():
    block_leases(world := varied_world())
    delete_pod(world, "web")
    world.run(5)
    view = moment_of(world)
    undone = [step.text for incident in incidents(view) for step in story_of(view, incident).undone]
    assert any("Deployment web wants 2 Pods and has 1" in text for text in undone)


def test_the_feed_and_the_past_name_the_lost_lease_until_it_is_acquired():
    world = varied_world()
    server, start = world.host.server, world.now
    reader = FeedReader(server)

    def holders(status):
        return [gap["held_by"] and gap["held_by"]["text"] for gap in status["gaps"]["open"]]

    def read():
        Cluster.objects.update(clock_base=world.now, clock_anchor=stop_wall_clock().time)
        return holders(reader.read()["status"])

    assert read() == []
    block_leases(world)
    change(world, WEB, replicas=3)
    world.run(5)
    assert read() == [NO_LEASE]
    then = world.now
    world.api("delete", WEBHOOKS, "", "policy")
    world.run(30)
    assert read() == gaps_now(world) == []
    assert holders(snapshot_then(server, then)["status"]) == [NO_LEASE]
    statuses = [batch.get("status", {}) for batch in batches_between(server, start, then, 1.0)]
    assert holders([each for each in statuses if "gaps" in each][-1]) == [NO_LEASE]
