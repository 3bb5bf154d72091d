"""Jobs: one row a rule, with what a real server says."""

from typing import Any

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import GONE, Table, cases, changed, container, created, updated

AT_LEAST_0 = "must be greater than or equal to 0"
JOB: Obj = {
    "metadata": {"name": "j", "uid": "u"},
    "spec": {
        "selector": {"matchLabels": {"batch.kubernetes.io/controller-uid": "u"}},
        "template": {
            "metadata": {
                "labels": {
                    "batch.kubernetes.io/controller-uid": "u",
                    "controller-uid": "u",
                    "batch.kubernetes.io/job-name": "j",
                    "job-name": "j",
                }
            },
            "spec": {"restartPolicy": "Never", "containers": [container()]},
        },
    },
}
FAILS = "spec.podFailurePolicy.rules[0]"
JOBS: Table = {
    "plain": ({},),
    "negative": (
        {"spec.parallelism": -1, "spec.backoffLimit": -1},
        f"spec.parallelism: Invalid value: -1: {AT_LEAST_0}",
        f"spec.backoffLimit: Invalid value: -1: {AT_LEAST_0}",
    ),
    "always": (
        {"spec.template.spec.restartPolicy": "Always"},
        'spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"',
    ),
    "indexed without completions": (
        {"spec.completionMode": "Indexed", "spec.parallelism": 2},
        "spec.completions: Required value: when completion mode is Indexed",
    ),
    "indexed": ({"spec.completionMode": "Indexed", "spec.completions": 3},),
    "completion mode": (
        {"spec.completionMode": "X"},
        'spec.completionMode: Unsupported value: "X": supported values: "NonIndexed", "Indexed"',
    ),
    "limit per index": (
        {"spec.backoffLimitPerIndex": 1},
        "spec.backoffLimitPerIndex: Invalid value: 1: requires indexed completion mode",
    ),
    "failure rule": (
        {"spec.podFailurePolicy": {"rules": [{"action": "FailJob", "onExitCodes": {"operator": "In", "values": [3]}}]}},
    ),
    "failure by zero": (
        {"spec.podFailurePolicy": {"rules": [{"action": "FailJob", "onExitCodes": {"operator": "In", "values": [0]}}]}},
        f"{FAILS}.onExitCodes.values[0]: Invalid value: 0: must not be 0 for the In operator",
    ),
    "managed by": (
        {"spec.managedBy": "mine"},
        'spec.managedBy: Invalid value: "mine": must be a domain-prefixed path (such as "acme.io/foo")',
    ),
    "own selector": (
        {"spec.manualSelector": False, "spec.selector": {"matchLabels": {"app": "web"}}},
        'spec.selector: Invalid value: {"matchLabels":{"app":"web"}}: `selector` not auto-generated',
        'spec.template.metadata.labels: Invalid value: {"batch.kubernetes.io/controller-uid":"u",'
        '"batch.kubernetes.io/job-name":"j","controller-uid":"u","job-name":"j"}: `selector` does not match'
        " template `labels`",
    ),
    "managed": ({"spec.managedBy": "example.com/queue"},),
    "managed by whom": (
        {"spec.managedBy": ""},
        "spec.managedBy: Required value",
    ),
    "managed by a long name": (
        {"spec.managedBy": "example.com/" + "q" * 60},
        "spec.managedBy: Too long: may not be more than 63 bytes",
    ),
    "success without indexes": (
        {"spec.successPolicy": {"rules": [{"succeededCount": 1}]}},
        'spec.successPolicy: Invalid value: {"Rules":[{"SucceededIndexes":null,"SucceededCount":1}]}:'
        " requires indexed completion mode",
    ),
    "replaced when": (
        {"spec.podReplacementPolicy": "X"},
        'spec.podReplacementPolicy: Unsupported value: "X": supported values: "Failed", "TerminatingOrFailed"',
    ),
    "budget of no index": (
        {"spec.maxFailedIndexes": 1},
        "spec.backoffLimitPerIndex: Required value: when maxFailedIndexes is specified",
        "spec.maxFailedIndexes: Invalid value: 1: requires indexed completion mode",
    ),
    "restarts": (
        {"spec.template.spec.restartPolicy": "X"},
        'spec.template.spec.restartPolicy: Unsupported value: "X": supported values: "Always", "OnFailure", "Never"',
        'spec.template.spec.restartPolicy: Unsupported value: "X": supported values: "OnFailure", "Never"',
    ),
    "restarts under a policy": (
        {"spec.template.spec.restartPolicy": "OnFailure", "spec.podFailurePolicy": {"rules": []}},
        'spec.template.spec.restartPolicy: Invalid value: "OnFailure": only "Never" is supported when'
        " podFailurePolicy is specified",
    ),
}
INDEXED = changed(JOB, {"spec.completionMode": "Indexed", "spec.completions": 3, "spec.parallelism": 3})
JOB_CHANGES: Table = {
    "parallelism": ({"spec.parallelism": 2},),
    "completions alone": (
        {"spec.completions": 4},
        "spec.completions: Invalid value: 4: can only be modified in tandem with spec.parallelism",
    ),
    "both": ({"spec.completions": 4, "spec.parallelism": 4},),
    "mode": (
        {"spec.completionMode": "NonIndexed"},
        'spec.completionMode: Invalid value: "NonIndexed": field is immutable',
    ),
    "suspended": ({"spec.suspend": True},),
    "selector": (
        {"spec.selector": {"matchLabels": {"app": "other"}}},
        'spec.selector: Invalid value: {"matchLabels":{"app":"other"}}: `selector` not auto-generated',
        'spec.template.metadata.labels: Invalid value: {"batch.kubernetes.io/controller-uid":"u",'
        '"batch.kubernetes.io/job-name":"j","controller-uid":"u","job-name":"j"}: `selector` does not match'
        " template `labels`",
        'spec.selector: Invalid value: {"matchLabels":{"app":"other"}}: field is immutable',
    ),
    "policies": (
        {"spec.backoffLimitPerIndex": 3, "spec.managedBy": "example.com/queue"},
        "spec.backoffLimitPerIndex: Invalid value: 3: field is immutable",
        'spec.managedBy: Invalid value: "example.com/queue": field is immutable',
    ),
}
MANY = changed(
    JOB,
    {"spec.completionMode": "Indexed", "spec.completions": 5, "spec.parallelism": 2, "spec.backoffLimitPerIndex": 1},
)
INDEXED_JOBS: Table = {
    "plain": ({},),
    "no end": (
        {"spec.completions": GONE},
        "spec.completions: Required value: when completion mode is Indexed",
    ),
    "long host names": (
        {"metadata.name": "long-" * 12 + "ab", "spec.manualSelector": True},
        'metadata.name: Invalid value: "long-long-long-long-long-long-long-long-long-long-long-long-ab":'
        " will not able to create pod with invalid DNS label:"
        " long-long-long-long-long-long-long-long-long-long-long-long-ab-4",
    ),
    "too many at once": (
        {"spec.parallelism": 100_001},
        "spec.parallelism: Invalid value: 100001: must be less than or equal to 100000 when completion mode is Indexed",
    ),
    "more failures than indexes": (
        {"spec.maxFailedIndexes": 6},
        "spec.maxFailedIndexes: Invalid value: 6: must be less than or equal to completions",
    ),
    "very many": (
        {"spec.completions": 100_001, "spec.parallelism": 10_001},
        "spec.maxFailedIndexes: Required value: must be specified when completions is above 100000",
        "spec.parallelism: Invalid value: 10001: must be less than or equal to 10000 when completions are"
        " above 100000 and used with backoff limit per index",
    ),
    "very many failures": (
        {"spec.completions": 200_000, "spec.maxFailedIndexes": 100_001},
        "spec.maxFailedIndexes: Invalid value: 100001: must be less than or equal to 100000",
        "spec.maxFailedIndexes: Invalid value: 100001: must be less than or equal to 10000 when completions"
        " are above 100000 and used with backoff limit per index",
    ),
}
RULE = "spec.podFailurePolicy.rules[0]"


def failing(**rule: Any) -> dict[str, Any]:
    """A Job with a rule for what happens when a pod fails."""
    return {"spec.podFailurePolicy": {"rules": [{"action": "FailJob", **rule}]}}


CODES = {"operator": "In", "values": [1, 2]}
FAILURE_POLICIES: Table = {
    "codes": (failing(onExitCodes=CODES),),
    "conditions": (failing(onPodConditions=[{"type": "DisruptionTarget", "status": "True"}]),),
    "neither": (
        failing(),
        "spec.podFailurePolicy.rules[0]: Invalid value: specifying one of OnExitCodes and OnPodConditions is required",
    ),
    "both": (
        failing(onExitCodes=CODES, onPodConditions=[{"type": "Ready", "status": "True"}]),
        "spec.podFailurePolicy.rules[0]: Invalid value: specifying both OnExitCodes and OnPodConditions is"
        " not supported",
    ),
    "no action": (
        failing(action="", onExitCodes=CODES),
        'spec.podFailurePolicy.rules[0].action: Required value: valid values: ["Count" "FailIndex" "FailJob" "Ignore"]',
    ),
    "action": (
        failing(action="X", onExitCodes=CODES),
        'spec.podFailurePolicy.rules[0].action: Unsupported value: "X": supported values: "Count",'
        ' "FailIndex", "FailJob", "Ignore"',
    ),
    "index without a budget": (
        {"spec.backoffLimitPerIndex": GONE, **failing(action="FailIndex", onExitCodes=CODES)},
        'spec.podFailurePolicy.rules[0].action: Invalid value: "FailIndex": requires the'
        " backoffLimitPerIndex to be set",
    ),
    "too many rules": (
        {"spec.podFailurePolicy": {"rules": [{"action": "Count", "onExitCodes": CODES}] * 21}},
        "spec.podFailurePolicy.rules: Too many: 21: must have at most 20 items",
    ),
    "no operator": (
        failing(onExitCodes={"operator": "", "values": [1]}),
        'spec.podFailurePolicy.rules[0].onExitCodes.operator: Required value: valid values: ["In" "NotIn"]',
    ),
    "operator": (
        failing(onExitCodes={"operator": "X", "values": [1]}),
        'spec.podFailurePolicy.rules[0].onExitCodes.operator: Unsupported value: "X": supported values: "In", "NotIn"',
    ),
    "container": (
        failing(onExitCodes=CODES | {"containerName": "z"}),
        'spec.podFailurePolicy.rules[0].onExitCodes.containerName: Invalid value: "z": must be one of the'
        " container or initContainer names in the pod template",
    ),
    "no codes": (
        failing(onExitCodes={"operator": "In", "values": []}),
        "spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: []: at least one value is required",
    ),
    "codes twice and in no order": (
        failing(onExitCodes={"operator": "NotIn", "values": [3, 1, 1]}),
        "spec.podFailurePolicy.rules[0].onExitCodes.values[2]: Duplicate value: 1",
        "spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: [3,1,1]: must be ordered",
    ),
    "too many codes": (
        failing(onExitCodes={"operator": "In", "values": list(range(1, 257))}),
        "spec.podFailurePolicy.rules[0].onExitCodes.values: Too many: 256: must have at most 255 items",
    ),
    "condition of no state": (
        failing(onPodConditions=[{"type": "a b", "status": ""}]),
        f'spec.podFailurePolicy.rules[0].onPodConditions[0].type: Invalid value: "a b": {formats.QUALIFIED}',
    ),
    "condition of some state": (
        failing(onPodConditions=[{"type": "Ready", "status": "X"}]),
        'spec.podFailurePolicy.rules[0].onPodConditions[0].status: Unsupported value: "X": supported'
        ' values: "False", "True", "Unknown"',
    ),
    "too many conditions": (
        failing(onPodConditions=[{"type": "Ready", "status": "True"}] * 21),
        "spec.podFailurePolicy.rules[0].onPodConditions: Too many: 21: must have at most 20 items",
    ),
}


def succeeding(**rule: Any) -> dict[str, Any]:
    """A Job with a rule for when enough is done."""
    return {"spec.successPolicy": {"rules": [rule]}}


SUCCESS_POLICIES: Table = {
    "some": (succeeding(succeededIndexes="0,2-4"),),
    "some of some": (succeeding(succeededIndexes="0,2-4", succeededCount=2),),
    "no rules": (
        {"spec.successPolicy": {"rules": []}},
        "spec.successPolicy.rules: Required value: at least one rules must be specified when the"
        " successPolicy is specified",
    ),
    "too many rules": (
        {"spec.successPolicy": {"rules": [{"succeededCount": 1}] * 21}},
        "spec.successPolicy.rules: Too many: 21: must have at most 20 items",
    ),
    "nothing": (
        succeeding(),
        "spec.successPolicy.rules[0]: Required value: at least one of succeededCount or succeededIndexes"
        " must be specified",
    ),
    "more than there are": (
        succeeding(succeededCount=6),
        "spec.successPolicy.rules[0].succeededCount: Invalid value: 6: must be less than or equal to 5 (the"
        " number of specified completions)",
    ),
    "more than are named": (
        succeeding(succeededIndexes="0,1", succeededCount=3),
        "spec.successPolicy.rules[0].succeededCount: Invalid value: 3: must be less than or equal to 2 (the"
        " number of indexes in the specified succeededIndexes field)",
    ),
    "less than nothing": (
        succeeding(succeededCount=-1),
        "spec.successPolicy.rules[0].succeededCount: Invalid value: -1: must be greater than or equal to 0",
    ),
    "index that is none": (
        succeeding(succeededIndexes="a"),
        'spec.successPolicy.rules[0].succeededIndexes: Invalid value: "a": error parsing succeededIndexes:'
        ' cannot convert string to integer for index: "a"',
    ),
    "index beyond": (
        succeeding(succeededIndexes="9"),
        'spec.successPolicy.rules[0].succeededIndexes: Invalid value: "9": error parsing succeededIndexes:'
        ' too large index: "9"',
    ),
    "backwards": (
        succeeding(succeededIndexes="3-1"),
        'spec.successPolicy.rules[0].succeededIndexes: Invalid value: "3-1": error parsing'
        " succeededIndexes: non-increasing order, previous: 3, current: 1",
    ),
    "three limits": (
        succeeding(succeededIndexes="1-2-3"),
        'spec.successPolicy.rules[0].succeededIndexes: Invalid value: "1-2-3": error parsing'
        ' succeededIndexes: the fragment "1-2-3" violates the requirement that an index interval can have'
        " at most two parts separated by '-'",
    ),
}
WAITING = changed(JOB, {"spec.suspend": True})
WAITING_CHANGES: Table = {
    "sent elsewhere": (
        {
            "spec.template.spec.nodeSelector": {"zone": "a"},
            "spec.template.spec.affinity": {"nodeAffinity": {}},
            "spec.template.metadata.annotations": {"queue": "q"},
            "spec.template.spec.containers[0].resources": {"requests": {"cpu": "1"}},
        },
    ),
}
RUN = changed(JOB, {"status": {"startTime": "2026-01-01T00:00:00Z", "active": 1, "failed": 1}})
BEGUN, ENDED = "2026-01-01T00:00:00Z", "2026-01-01T00:05:00Z"


def ending(*kinds: str, **status: Any) -> dict[str, Any]:
    """The status of a Job with these conditions."""
    conditions = [{"type": kind, "status": "True"} for kind in kinds]
    return {"status": {"startTime": BEGUN, "failed": 1, "conditions": conditions, **status}}


JOB_STATUS: Table = {
    "done": (ending("SuccessCriteriaMet", "Complete", completionTime=ENDED, succeeded=1),),
    "failed": (ending("FailureTarget", "Failed"),),
    "both": (
        ending("SuccessCriteriaMet", "Complete", "FailureTarget", "Failed", completionTime=ENDED),
        "status.conditions: Invalid value: cannot set Complete=True and Failed=true conditions",
        "status.conditions: Invalid value: cannot set Complete=True and FailureTarget=true conditions",
        "status.conditions: Invalid value: cannot set SuccessCriteriaMet=True and Failed=true conditions",
    ),
    "done without a reason": (
        ending("Complete", completionTime=ENDED),
        "status.conditions: Invalid value: cannot set Complete=True condition without the"
        " SuccessCriteriaMet=true condition",
    ),
    "done at no time": (
        ending("SuccessCriteriaMet", "Complete"),
        "status.completionTime: Required value: completionTime is required for Complete jobs",
    ),
    "done before it began": (
        ending("SuccessCriteriaMet", "Complete", completionTime="2025-01-01T00:00:00Z"),
        'status.completionTime: Invalid value: "2025-01-01T00:00:00Z": completionTime cannot be set before startTime',
    ),
    "an end but not done": (
        ending(completionTime=ENDED),
        'status.completionTime: Invalid value: "2026-01-01T00:05:00Z": cannot set completionTime when there'
        " is no Complete=True condition",
    ),
    "done though it never began": (
        ending("SuccessCriteriaMet", "Complete", completionTime=ENDED, startTime=None),
        "status.startTime: Required value: startTime is required for finished job",
    ),
    "done and at work": (
        ending("FailureTarget", "Failed", active=1, terminating=1),
        "status.active: Invalid value: 1: active>0 is invalid for finished job",
        "status.terminating: Invalid value: 1: terminating>0 is invalid for finished job",
    ),
    "fewer failures": (
        {"status.failed": 0},
        "status.failed: Invalid value: 0: cannot decrease the failed counter",
    ),
    "more ready than active": (
        {"status.ready": 2},
        "status.ready: Invalid value: 2: cannot set more ready pods than active",
    ),
    "negative": (
        {"status.active": -1},
        "status.active: Invalid value: -1: must be greater than or equal to 0",
        "status.ready: Invalid value: 0: cannot set more ready pods than active",
    ),
}
OVER = changed(JOB, ending("SuccessCriteriaMet", "Complete", completionTime=ENDED, succeeded=1))
OVER_STATUS: Table = {
    "alive again": (
        ending(succeeded=1),
        "status.conditions: Invalid value: cannot disable the terminal Complete=True condition",
        "status.conditions: Invalid value: cannot disable the terminal SuccessCriteriaMet=True condition",
    ),
    "another end": (
        ending("SuccessCriteriaMet", "Complete", completionTime="2026-01-01T00:06:00Z", succeeded=1),
        'status.completionTime: Invalid value: "2026-01-01T00:06:00Z": completionTime cannot be mutated',
    ),
}


@cases(
    job=("jobs.batch", JOB, JOBS),
    indexed=("jobs.batch", MANY, INDEXED_JOBS),
    failure_policy=("jobs.batch", MANY, FAILURE_POLICIES),
    success_policy=("jobs.batch", MANY, SUCCESS_POLICIES),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    job=("jobs.batch", INDEXED, JOB_CHANGES),
    waiting=("jobs.batch", WAITING, WAITING_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes


@cases(
    job=("jobs.batch", RUN, JOB_STATUS),
    ended=("jobs.batch", OVER, OVER_STATUS),
)
def test_a_status(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes, "status") == causes
