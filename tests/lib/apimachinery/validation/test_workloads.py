"""Workloads: one row a rule, with what a real server says."""

from typing import Any

import pytest

from core.lib.apimachinery.validation import workloads as messages
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import (
    GONE,
    Table,
    cases,
    changed,
    container,
    created,
    updated,
    workload,
)

AT_LEAST_0 = "must be greater than or equal to 0"
ROLLING = "spec.strategy.rollingUpdate"
DEPLOYMENTS: Table = {
    "plain": ({},),
    "replicas": ({"spec.replicas": -1}, f"spec.replicas: Invalid value: -1: {AT_LEAST_0}"),
    "selector missing": (
        {"spec.selector": GONE},
        "spec.selector: Required value",
        'spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`',
    ),
    "selector empty": (
        {"spec.selector": {}},
        "spec.selector: Invalid value: {}: empty selector is invalid for deployment",
    ),
    "selector of others": (
        {"spec.selector.matchLabels": {"app": "b"}},
        'spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`',
    ),
    "strategy": (
        {"spec.strategy": {"type": "X"}},
        'spec.strategy: Unsupported value: {"Type":"X","RollingUpdate":null}: supported values: "Recreate",'
        ' "RollingUpdate"',
    ),
    "recreate and rolling": (
        {"spec.strategy": {"type": "Recreate", "rollingUpdate": {"maxSurge": 1}}},
        f"{ROLLING}: Forbidden: may not be specified when strategy `type` is 'Recreate'",
    ),
    "too much unavailable": (
        {ROLLING: {"maxUnavailable": "999999%"}},
        f'{ROLLING}.maxUnavailable: Invalid value: "999999%": must not be greater than 100%',
    ),
    "nothing rolls": (
        {ROLLING: {"maxUnavailable": 0, "maxSurge": 0}},
        f"{ROLLING}.maxUnavailable: Invalid value: 0: may not be 0 when `maxSurge` is 0",
    ),
    "a large surge": ({ROLLING: {"maxSurge": "200%"}},),
    "deadline": (
        {"spec.progressDeadlineSeconds": 5, "spec.minReadySeconds": 5},
        "spec.progressDeadlineSeconds: Invalid value: 5: must be greater than minReadySeconds",
    ),
    "history": ({"spec.revisionHistoryLimit": -1}, f"spec.revisionHistoryLimit: Invalid value: -1: {AT_LEAST_0}"),
    "restart policy": (
        {"spec.template.spec.restartPolicy": "Never"},
        'spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"',
    ),
    "deadline of pods": (
        {"spec.template.spec.activeDeadlineSeconds": 5},
        "spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in ReplicaSet is not Supported",
    ),
    "selector that is none": (
        {"spec.selector": {"matchExpressions": [{"key": "a", "operator": "X"}]}},
        'spec.selector.matchExpressions[0].operator: Invalid value: "X": not a valid selector operator',
        'spec.selector: Invalid value: {"matchExpressions":[{"key":"a","operator":"X"}]}: invalid label selector',
    ),
    "surge": (
        {"spec.strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": "-5%", "maxUnavailable": 1}}},
        'spec.strategy.rollingUpdate.maxSurge: Invalid value: "-5%": a valid percent string must be a'
        " numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is"
        " '[0-9]+%')",
    ),
}
DAEMON = "spec.updateStrategy.rollingUpdate"
DAEMONSETS: Table = {
    "plain": ({},),
    "surge and unavailable": (
        {DAEMON: {"maxSurge": 1, "maxUnavailable": 1}},
        f"{DAEMON}.maxSurge: Invalid value: 1: may not be set when maxUnavailable is non-zero",
    ),
    "neither": (
        {DAEMON: {"maxSurge": 0, "maxUnavailable": 0}},
        f"{DAEMON}.maxUnavailable: Required value: cannot be 0 when maxSurge is 0",
    ),
    "all at once": (
        {"spec.updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0, "maxUnavailable": "101%"}}},
        'spec.updateStrategy.rollingUpdate.maxUnavailable: Invalid value: "101%": must not be greater than 100%',
    ),
    "updates somehow": (
        {"spec.updateStrategy": {"type": "X"}},
        'spec.updateStrategy: Unsupported value: {"Type":"X","RollingUpdate":null}: supported values:'
        ' "RollingUpdate", "OnDelete"',
    ),
}
CLAIM = {
    "metadata": {"name": "d"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
}
STATEFULSETS: Table = {
    "plain": ({},),
    "management": (
        {"spec.podManagementPolicy": "X"},
        "spec.podManagementPolicy: Invalid value: \"X\": must be 'OrderedReady' or 'Parallel'",
    ),
    "partition": (
        {"spec.updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": -1}}},
        f"spec.updateStrategy.rollingUpdate.partition: Invalid value: -1: {AT_LEAST_0}",
    ),
    "first ordinal": ({"spec.ordinals": {"start": -1}}, f"spec.ordinals.start: Invalid value: -1: {AT_LEAST_0}"),
    "retention": (
        {"spec.persistentVolumeClaimRetentionPolicy": {"whenDeleted": "X"}},
        'spec.persistentVolumeClaimRetentionPolicy.whenDeleted: Unsupported value: "X": supported values: "Retain",'
        ' "Delete"',
    ),
    "claims": (
        {
            "spec.volumeClaimTemplates": [CLAIM],
            "spec.template.spec.containers": [container(volumeMounts=[{"name": "d", "mountPath": "/d"}])],
        },
    ),
    "no management": ({"spec.podManagementPolicy": ""},),
    "strategy": (
        {"spec.updateStrategy": {"type": "X"}},
        'spec.updateStrategy: Invalid value: {"Type":"X","RollingUpdate":null}: must be \'RollingUpdate\' or'
        " 'OnDelete'",
    ),
    "partition of nothing": (
        {"spec.updateStrategy": {"type": "OnDelete", "rollingUpdate": {"partition": 1}}},
        'spec.updateStrategy.rollingUpdate: Invalid value: {"Partition":1,"MaxUnavailable":null}: only'
        " allowed for updateStrategy 'RollingUpdate'",
    ),
    "none unavailable": (
        {"spec.updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 0}}},
        "spec.updateStrategy.rollingUpdate.maxUnavailable: Invalid value: 0: cannot be 0",
    ),
}
FIXED = f"spec: Forbidden: {messages.STATEFULSET_FIXED}"
STATEFULSET_CHANGES: Table = {
    "replicas": ({"spec.replicas": 3},),
    "service": ({"spec.serviceName": "x"}, FIXED),
    "claims": ({"spec.volumeClaimTemplates": [CLAIM]}, FIXED),
}
FIXED_SELECTOR = 'spec.selector: Invalid value: {"matchLabels":{"app":"b"}}: field is immutable'
DEPLOYMENT_CHANGES: Table = {
    "selector": (
        {"spec.selector.matchLabels": {"app": "b"}, "spec.template.metadata.labels": {"app": "b"}},
        FIXED_SELECTOR,
    ),
    "replicas": ({"spec.replicas": 9},),
}
REVISIONS: Table = {
    "no data": ({"data": GONE}, "data: Required value: data is mandatory"),
    "negative": ({"revision": -1}, f"revision: Invalid value: -1: {AT_LEAST_0}"),
    "plain": ({},),
}
REVISION: Obj = {"metadata": {"name": "r"}, "revision": 1, "data": {"a": "b"}}
RC: Obj = {
    "metadata": {"name": "web"},
    "spec": {"selector": {"app": "web"}, "template": workload()["spec"]["template"]},
}
REPLICATIONCONTROLLERS: Table = {
    "plain": ({},),
    "selects others": (
        {"spec.selector": {"app": "other"}},
        'spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`',
    ),
    "selects nothing": (
        {"spec.selector": {}, "spec.template.metadata.labels": {}},
        "spec.selector: Required value",
    ),
    "negative": (
        {"spec.replicas": -1, "spec.minReadySeconds": -1},
        "spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0",
        "spec.replicas: Invalid value: -1: must be greater than or equal to 0",
    ),
    "restarts": (
        {"spec.template.spec.restartPolicy": "Never"},
        'spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"',
    ),
}
REVISION_CHANGES: Table = {
    "number": ({"revision": 2},),
    "data": (
        {"data": {"b": "c"}},
        'data: Invalid value: {"b":"c"}: field is immutable',
    ),
}


@cases(
    deployment=("deployments.apps", workload(), DEPLOYMENTS),
    daemon_set=("daemonsets.apps", workload(), DAEMONSETS),
    stateful_set=("statefulsets.apps", workload(serviceName="s"), STATEFULSETS),
    revision=("controllerrevisions.apps", REVISION, REVISIONS),
    replication_controller=("replicationcontrollers", RC, REPLICATIONCONTROLLERS),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    deployment=("deployments.apps", workload(), DEPLOYMENT_CHANGES),
    replica_set=("replicasets.apps", workload(), DEPLOYMENT_CHANGES),
    daemon_set=("daemonsets.apps", workload(), DEPLOYMENT_CHANGES),
    stateful_set=("statefulsets.apps", workload(serviceName="s"), STATEFULSET_CHANGES),
    revision=("controllerrevisions.apps", REVISION, REVISION_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes


@pytest.mark.parametrize("name", ["deployments.apps", "replicasets.apps", "statefulsets.apps"])
def test_counts_of_a_status_fit_together(name: str) -> None:
    ready = {"status.replicas": 2, "status.readyReplicas": 2, "status.availableReplicas": 1}
    assert updated(name, workload(), ready, "status") == []
    ready["status.readyReplicas"] = 3
    assert updated(name, workload(), ready, "status") == [
        "status.readyReplicas: Invalid value: 3: cannot be greater than status.replicas"
    ]


def test_what_was_wrong_before_may_stay() -> None:
    """An object from the time before a rule: changing something else must be possible."""
    old = changed(workload(), {"spec.strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": "999%"}}})
    assert created("deployments.apps", old)
    assert updated("deployments.apps", old, {"spec.replicas": 3}) == []
    assert updated("deployments.apps", old, {"spec.replicas": -3}) == [
        f"spec.replicas: Invalid value: -3: {AT_LEAST_0}"
    ]
