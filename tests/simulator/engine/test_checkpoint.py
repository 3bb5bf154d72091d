"""A cluster as a value: what it is made of, and that a copy goes on as the original would."""

import json

import pytest
from django.apps import apps

from core.models import (
    ApiToken,
    AssignmentWork,
    AttemptedValue,
    AuditBatch,
    ChallengeRun,
    Cluster,
    ClusterObject,
    DemoRun,
    ExerciseDraft,
    Failure,
    FrozenSubmission,
    LabRun,
    OtherCluster,
    Projection,
    ResilienceRun,
    RoleState,
    SavedCheckpoint,
    StudentCommand,
    Team,
    UserCommand,
    ViewLink,
    WatchedCommand,
    WebhookCall,
)
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from tests.support.builders import make_pod
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]

COPIES_GET_THEIR_OWN = (
    OtherCluster,
    ApiToken,
    RoleState,
    Failure,
    FrozenSubmission,
    SavedCheckpoint,
    LabRun,
    DemoRun,
    ChallengeRun,
    AssignmentWork,
    StudentCommand,
    UserCommand,
    WatchedCommand,
    Projection,
    Team,
    ViewLink,
    AttemptedValue,
    AuditBatch,
    ResilienceRun,
    WebhookCall,
    ExerciseDraft,
)


def test_no_model_of_a_cluster_is_forgotten():
    found = apps.get_app_config("core").get_models()
    of_a_cluster = {model for model in found if any(field.name == "cluster" for field in model._meta.fields)}
    assert of_a_cluster == {*checkpoint.PARTS, *COPIES_GET_THEIR_OWN}


def test_a_copy_goes_on_as_the_original_does():
    world = World(workers=2)
    world.create("pods", make_pod("web").obj())
    world.run(2)  # on its way: bound, and its image being pulled
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True)
    copy = checkpoint.put(checkpoint.take(world.cluster), "copy")
    clock = ManualClock(world.now)
    Driver(Host(copy.pk, clock, "other")).drive(until=world.now + 30)
    world.run(30)
    assert objects(copy).keys() == objects(world.cluster).keys()
    ours, theirs = (objects(cluster)["/registry/pods/default/web"] for cluster in (world.cluster, copy))
    assert theirs["status"]["phase"] == "Running"
    assert (theirs["metadata"]["uid"], theirs["spec"]) == (ours["metadata"]["uid"], ours["spec"])


def objects(cluster):
    rows = ClusterObject.objects.filter(cluster=cluster).values_list("key", "value")
    return {key: json.loads(value) for key, value in rows}
