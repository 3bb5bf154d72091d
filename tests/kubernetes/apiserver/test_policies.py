"""ValidatingAdmissionPolicies and MutatingAdmissionPolicies, with the messages of a real API server."""

from unittest.mock import patch

import orjson
import pytest
from django.db import connection

from core.lib.apimachinery import cel, steps, validation
from core.lib.kube.errors import ApiError
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import ADMISSION, CRDS, REGISTRY
from core.models import ClusterObject
from core.simulator.engine.history.clusterfile.consistency import can_be_stored
from tests.support.kubernetes.apiserver.customresources.widgets import definition
from tests.support.kubernetes.apiserver.objects import namespace, pod
from tests.support.kubernetes.apiserver.users import ALICE
from tests.support.kubernetes.apiserver.warnings import send
from tests.support.told import answers, watch

DENIED = "ValidatingAdmissionPolicy 'p' with binding 'p' denied request: "
NEVER = [{"expression": "false", "message": "no"}]
BROKEN = [{"expression": "object.foo == 1"}]


def rules(resource="configmaps", operation="*", group="*", version="*"):
    rule = {"apiGroups": [group], "apiVersions": [version], "operations": [operation], "resources": [resource]}
    return {"resourceRules": [rule]}


def install(world, kind, name, spec, binding):
    watch(world.host.server)
    meta = {"name": name}
    world.create(
        f"{kind}admissionpolicies.{ADMISSION}", {"metadata": meta, "spec": {"matchConstraints": rules()} | spec}
    )
    world.create(
        f"{kind}admissionpolicybindings.{ADMISSION}", {"metadata": meta, "spec": {"policyName": name} | binding}
    )


def validate(world, validations, binding=None, name="p", **spec):
    spec["validations"] = validations
    install(world, "validating", name, spec, {"validationActions": ["Deny"]} | (binding or {}))


def mutate(world, name, expression, **spec):
    is_patch = expression.startswith("[")
    kind, field = ("JSONPatch", "jsonPatch") if is_patch else ("ApplyConfiguration", "applyConfiguration")
    mutations = [{"patchType": kind, field: {"expression": expression}}]
    install(world, "mutating", name, {"reinvocationPolicy": "Never", "mutations": mutations} | spec, {})


def create(world, name="c", where="default", **data):
    """Return the new ConfigMap or the error."""
    return send(world, "create", "configmaps", where, body={"metadata": {"name": name}, "data": data})[0]


def verdicts(world):
    lines = answers(world.host.server)[-1].stages
    return [(line.who.partition(" ")[2], line.verdict) for line in lines if "AdmissionPolicy" in line.who]


def test_a_denial_has_the_status_of_kubernetes(world):
    validate(world, [{"expression": " 1 == 2 "}])
    validate(world, [{"expression": "true"}], name="q")
    error, message = create(world), DENIED + "failed expression: 1 == 2"
    assert (error.code, error.reason, error.message) == (422, "Invalid", f'configmaps "c" is forbidden: {message}')
    assert error.details == {"name": "c", "kind": "configmaps", "causes": [{"message": message}]}
    assert verdicts(world) == [("q", "admitted"), ("p", f"refused: {error.message}")]


@pytest.mark.parametrize(
    ("validations", "spec", "message"),
    [
        (BROKEN, {}, "expression 'object.foo == 1' resulted in error: no such key: foo"),
        (BROKEN, {"failurePolicy": "Ignore"}, None),
        (NEVER, {"failurePolicy": "Ignore"}, "no"),
        (NEVER, {"matchConditions": [BROKEN[0] | {"name": "a"}, {"name": "b", "expression": "false"}]}, None),
        (NEVER, {"matchConstraints": rules(operation="UPDATE")}, None),
        (NEVER, {"matchConstraints": rules() | {"excludeResourceRules": rules("*")["resourceRules"]}}, None),
        (NEVER, {"matchConstraints": rules() | {"objectSelector": {"matchLabels": {"a": "b"}}}}, None),
        ([NEVER[0] | {"messageExpression": "request.name + namespaceObject.metadata.name"}], {}, "cdefault"),
        ([NEVER[0] | {"messageExpression": "string(object.foo)"}], {}, "no"),
        ([{"expression": "has(object.metadata.creationTimestamp) && oldObject == null"}], {}, None),
        (
            [{"expression": "variables.v == 1"}],
            {"variables": [{"name": "v", "expression": "object.foo"}]},
            "expression 'variables.v == 1' resulted in error: composited variable \"v\" fails to evaluate: no such key: foo",
        ),
    ],
)
def test_what_decides_a_validation(world, validations, spec, message):
    validate(world, validations, **spec)
    answer = create(world)
    assert (answer.message.partition(DENIED)[2] if isinstance(answer, ApiError) else None) == message


def test_warn_and_audit_admit_the_request(world):
    annotations = [{"key": "name", "valueExpression": "request.name"}]
    validate(world, NEVER, {"validationActions": ["Warn", "Audit"]}, auditAnnotations=annotations)
    stored, warnings = send(world, "create", "configmaps", "default", body={"metadata": {"name": "c"}})
    assert stored["kind"] == "ConfigMap"
    assert warnings == ["Validation failed for ValidatingAdmissionPolicy 'p' with binding 'p': no"]
    assert [verdict for _, verdict in verdicts(world)] == [
        "audit annotation: p/name=c",
        f"warning: {warnings[0]}",
        'audit annotation: validation.policy.admission.k8s.io/validation_failure=[{"message":"no","policy":"p",'
        '"binding":"p","expressionIndex":0,"validationActions":["Warn","Audit"]}]',
    ]


def test_a_binding_selects_namespaces_and_can_always_be_deleted(world):
    world.create("namespaces", namespace("other"))
    selector = {"matchLabels": {"kubernetes.io/metadata.name": "other"}}
    validate(world, NEVER, {"matchResources": {"namespaceSelector": selector}}, matchConstraints=rules("*"))
    assert create(world)["kind"] == "ConfigMap"
    assert create(world, where="other").code == 422
    world.api("delete", f"validatingadmissionpolicybindings.{ADMISSION}", "", "p")
    assert create(world, where="other")["kind"] == "ConfigMap"


def test_a_custom_resource_is_a_parameter(world):
    reference = {"paramRef": {"selector": {}, "parameterNotFoundAction": "Deny"}}
    crd = definition()
    kind = {"apiVersion": f"{crd['spec']['group']}/v1", "kind": crd["spec"]["names"]["kind"]}
    validate(world, [{"expression": "request.name != params.metadata.name"}], reference, paramKind=kind)
    assert "'p' denied request: failed to configure policy: failed to find resource" in create(world).message
    world.create(CRDS, crd)
    world.run()
    assert create(world).message.endswith("no params found for policy binding with `Deny` parameterNotFoundAction")
    for name in "ab":
        world.create(crd["metadata"]["name"], kind | {"metadata": {"name": name, "namespace": "default"}})
    assert [isinstance(create(world, name), ApiError) for name in "abc"] == [True, True, False]


def test_the_authorizer_answers_for_the_user(world, allow, refused):
    allow(ALICE, "edit", "default")
    validate(
        world, [{"expression": "authorizer.group('').resource('nodes').check('get').allowed()", "reason": "Forbidden"}]
    )
    assert create(world)["kind"] == "ConfigMap"
    error = refused("create", "configmaps", "default", body={"metadata": {"name": "d"}}, user=ALICE)
    assert (error.code, DENIED in error.message) == (403, True)


def test_subresources_are_admitted_as_their_own_kinds(world, refused):
    spec = {"selector": {"a": "b"}, "template": {"metadata": {"labels": {"a": "b"}}, "spec": pod("a")["spec"]}}
    world.create("replicationcontrollers", {"metadata": {"name": "r", "namespace": "default"}, "spec": spec})
    world.create("pods", pod("a"))
    validate(
        world, [{"expression": "object.kind == 'Scale' && object.spec.replicas < 3"}], matchConstraints=rules("*/scale")
    )
    validate(world, NEVER, name="q", matchConstraints=rules("pods", "DELETE"))
    scale = {"subresource": "scale", "patch_type": PatchType.MERGE}
    world.api("patch", "replicationcontrollers", "default", "r", {"spec": {"replicas": 2}}, **scale)
    assert refused("patch", "replicationcontrollers", "default", "r", {"spec": {"replicas": 3}}, **scale).code == 422
    assert refused("delete", "pods", "default", "a").code == 422
    assert world.api("create", "pods", "default", "a", {}, subresource="eviction")["status"] == "Success"


def test_an_equivalent_version_is_converted(world):
    constraints = rules("events", group="events.k8s.io")
    validate(world, [{"expression": "object.note != 'bad'"}], matchConstraints=constraints)
    validate(world, NEVER, name="exact", matchConstraints=constraints | {"matchPolicy": "Exact"})
    event = {"metadata": {"name": "e"}, "involvedObject": {"namespace": "default"}}
    assert DENIED in send(world, "create", "events", "default", body=event | {"message": "bad"})[0].message
    assert send(world, "create", "events", "default", body=event | {"message": "ok"})[0]["kind"] == "Event"


def test_expressions_are_bounded_and_run_outside_the_transaction(world, monkeypatch):
    locked, original = [], cel.Program.__init__

    def record(*arguments, **more):
        locked.append(connection.in_atomic_block)
        original(*arguments, **more)

    monkeypatch.setattr(cel.Program, "__init__", record)
    monkeypatch.setattr(steps, "STEPS_MAX", 20_000)
    validate(world, [{"expression": "object.data.a.split('').all(x, object.data.a.split('').all(y, x == y))"}])
    assert create(world, a="a" * 1000).message.endswith("operation cancelled: actual cost limit exceeded")
    assert locked == [False]


def test_mutations_are_defaulted_and_then_validated(world):
    sidecar = "Object{spec: Object.spec{containers: [Object.spec.containers{name: 'proxy', image: 'nginx:1.27'}]}}"
    mutate(world, "a", sidecar, matchConstraints=rules("pods", "CREATE"))
    validate(world, [{"expression": "size(object.spec.containers) == 2"}], matchConstraints=rules("pods"))
    stored = world.create(
        "pods", {"metadata": {"generateName": "w-", "namespace": "default"}, "spec": pod("w")["spec"]}
    )
    proxy = next(container for container in stored["spec"]["containers"] if container["name"] == "proxy")
    assert proxy["imagePullPolicy"] == "IfNotPresent"
    assert proxy["volumeMounts"]  # from the second pass of the plugin ServiceAccount
    assert verdicts(world) == [("a", "changed the object"), ("p", "admitted")]


@pytest.mark.parametrize(("policy", "expected"), [("Never", "xab"), ("IfNeeded", "xaba")])
def test_a_policy_is_reinvoked_once_after_a_later_change(world, policy, expected):
    append = "[JSONPatch{op: 'replace', path: '/data/log', value: object.data.log + '%s'}]"
    mutate(world, "a", append % "a", reinvocationPolicy=policy)
    mutate(world, "b", append % "b")
    assert create(world, log="x")["data"]["log"] == expected


@pytest.mark.soak
@pytest.mark.parametrize(
    ("expression", "message"),
    [
        ("[JSONPatch{op: 'test', path: '/data/a', value: '2'}, JSONPatch{op: 'remove', path: '/data'}]", None),
        (
            "[JSONPatch{op: 'add', path: '/a/b', value: 1}]",
            "policy 'a' with binding 'a' denied request: JSON Patch: add",
        ),
        ("[JSONPatch{op: 'add', path: '/foo', value: 1}]", 'unknown field "foo"'),
        ("[JSONPatch{op: 'add', path: '/data/b', value: 1}]", "cannot unmarshal number"),
        ("Object{foo: 1}", ".foo: field not declared in schema"),
        (
            "Object{metadata: Object.metadata{managedFields: []}}",
            "atomic arrays, maps or structs: .metadata.managedFields",
        ),
        ("Object{metadata: Object.metadata{namespace: 'kube-system'}}", "does not match the namespace"),
    ],
)
def test_a_patch_that_does_not_apply(world, expression, message):
    mutate(world, "a", expression)
    answer = create(world, a="1")
    assert answer["data"] == {"a": "1"} if message is None else message in answer.message


def test_an_ignored_error_leaves_the_object_unchanged(world):
    mutate(world, "a", "Object{data: {'a': string(object.foo)}}", failurePolicy="Ignore")
    assert create(world, a="1")["data"] == {"a": "1"}
    assert verdicts(world)[0][1].startswith("error ignored by failurePolicy: ")


@pytest.mark.parametrize(
    "spec",
    [
        {"validations": [{"expression": "object.spec.replicas <"}]},
        {"validations": [{"expression": "'text'", "messageExpression": "(", "reason": "Other"}]},
        {"validations": NEVER, "variables": [{"name": "", "expression": "("}], "auditAnnotations": [{"key": ""}]},
        {"validations": NEVER, "matchConditions": [{"name": "", "expression": "1 +"}]},
        {"validations": NEVER, "paramKind": {"apiVersion": "a/b/c", "kind": "not a kind"}},
    ],
)
def test_a_policy_that_was_stored_unchecked_can_be_imported_and_fails_closed(world, spec):
    resource = f"validatingadmissionpolicies.{ADMISSION}"
    with patch.dict(validation.RULES, {resource: lambda _: iter(())}):
        validate(world, spec.pop("validations"), **spec)
    row = ClusterObject.objects.get(cluster=world.cluster, resource=resource)
    assert validation.validate_stored(REGISTRY[resource], orjson.loads(row.value))
    assert can_be_stored(row.key, row.value)
    error = create(world)
    assert (error.code, "ValidatingAdmissionPolicy 'p'" in error.message) == (422, True)
    world.api("delete", resource, "", "p")
    assert create(world)["metadata"]["name"] == "c"


def test_an_update_without_a_change_is_validated(world):
    create(world)
    validate(world, NEVER, matchConstraints=rules(operation="UPDATE"))
    with pytest.raises(ApiError, match=DENIED):
        world.patch("configmaps", "default", "c", {})


def test_only_validation_sees_a_generated_name(world):
    mutate(world, "m", "Object{data: {'named': string(has(object.metadata.name))}}")
    validate(world, [{"expression": "object.metadata.name == request.name && size(request.name) == 7"}])
    created = world.create("configmaps", {"metadata": {"generateName": "c-", "namespace": "default"}})
    assert created["data"] == {"named": "false"}
