"""Webhooks and policies of admission: one row a rule."""

from typing import Any

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import GONE, Table, cases, changed, created

HOOKS: Obj = {
    "metadata": {"name": "w"},
    "webhooks": [
        {
            "name": "a.example.com",
            "clientConfig": {"url": "https://example.com/"},
            "sideEffects": "None",
            "admissionReviewVersions": ["v1"],
            "rules": [{"operations": ["*"], "apiGroups": ["*"], "apiVersions": ["*"], "resources": ["pods"]}],
        }
    ],
}
H = "webhooks[0]"
WEBHOOKS: Table = {
    "plain": ({},),
    "name": (
        {f"{H}.name": "a"},
        f'{H}.name: Invalid value: "a": should be a domain with at least three segments separated by dots',
    ),
    "effects": (
        {f"{H}.sideEffects": "Some"},
        f'{H}.sideEffects: Unsupported value: "Some": supported values: "None", "NoneOnDryRun"',
    ),
    "timeout": (
        {f"{H}.timeoutSeconds": 60},
        f"{H}.timeoutSeconds: Invalid value: 60: the timeout value must be between 1 and 30 seconds",
    ),
    "nobody": (
        {f"{H}.clientConfig": {}},
        f"{H}.clientConfig: Required value: exactly one of url or service is required",
    ),
    "plain text": (
        {f"{H}.clientConfig.url": "http://a.b/"},
        f"{H}.clientConfig.url: Invalid value: \"http\": 'https' is the only allowed URL scheme; desired format:"
        " https://host[/path]",
    ),
    "operation": (
        {f"{H}.rules[0].operations": ["X"]},
        f'{H}.rules[0].operations[0]: Unsupported value: "X": supported values: "*", "CONNECT", "CREATE", "DELETE",'
        ' "UPDATE"',
    ),
    "all and more": (
        {f"{H}.rules[0].apiGroups": ["*", "apps"]},
        f'{H}.rules[0].apiGroups: Invalid value: ["*","apps"]: if \'*\' is present, must not specify other API groups',
    ),
    "version": (
        {f"{H}.admissionReviewVersions": ["v9"]},
        f'{H}.admissionReviewVersions: Invalid value: ["v9"]: must include at least one of v1, v1beta1',
    ),
    "no name": (
        {f"{H}.name": ""},
        "webhooks[0].name: Required value",
    ),
    "one name twice": (
        {"webhooks[1]": HOOKS["webhooks"][0]},
        'webhooks[1].name: Duplicate value: "a.example.com"',
    ),
    "no version": (
        {f"{H}.admissionReviewVersions": []},
        "webhooks[0].admissionReviewVersions: Required value: must specify one of v1, v1beta1",
    ),
    "one version twice": (
        {f"{H}.admissionReviewVersions": ["v1", "v1"]},
        'webhooks[0].admissionReviewVersions[1]: Invalid value: "v1": duplicate version',
    ),
    "no word on effects": (
        {f"{H}.sideEffects": GONE},
        "webhooks[0].sideEffects: Required value: must specify one of None, NoneOnDryRun",
    ),
    "failure policy": (
        {f"{H}.failurePolicy": "X"},
        'webhooks[0].failurePolicy: Unsupported value: "X": supported values: "Fail", "Ignore"',
    ),
    "match policy": (
        {f"{H}.matchPolicy": "X"},
        'webhooks[0].matchPolicy: Unsupported value: "X": supported values: "Equivalent", "Exact"',
    ),
    "selectors": (
        {f"{H}.objectSelector": {"matchLabels": {"a b": "c"}}},
        f'webhooks[0].objectSelector.matchLabels: Invalid value: "a b": {formats.QUALIFIED}',
    ),
    "no groups": (
        {f"{H}.rules[0].apiGroups": []},
        "webhooks[0].rules[0].apiGroups: Required value",
    ),
    "empty version of a rule": (
        {f"{H}.rules[0].apiVersions": [""]},
        "webhooks[0].rules[0].apiVersions[0]: Required value",
    ),
    "no resources": (
        {f"{H}.rules[0].resources": []},
        "webhooks[0].rules[0].resources: Required value",
    ),
    "all parts and more": (
        {f"{H}.rules[0].resources": ["*/*", "pods"]},
        'webhooks[0].rules[0].resources: Invalid value: ["*/*","pods"]: if \'*/*\' is present, must not'
        " specify other resources",
    ),
    "all resources and more": (
        {f"{H}.rules[0].resources": ["*", "pods"]},
        'webhooks[0].rules[0].resources: Invalid value: ["*","pods"]: if \'*\' is present, must not specify'
        " other resources without subresources",
    ),
    "a part that is covered": (
        {f"{H}.rules[0].resources": ["pods/*", "pods/status"]},
        "webhooks[0].rules[0].resources[1]: Invalid value: \"pods/status\": if 'pods/*' is present, must not"
        " specify pods/status",
    ),
    "a resource that is covered": (
        {f"{H}.rules[0].resources": ["*/status", "pods/status"]},
        "webhooks[0].rules[0].resources[1]: Invalid value: \"pods/status\": if '*/status' is present, must"
        " not specify pods/status",
    ),
    "empty resource": (
        {f"{H}.rules[0].resources": [""]},
        "webhooks[0].rules[0].resources[0]: Required value",
    ),
    "scope": (
        {f"{H}.rules[0].scope": "X"},
        'webhooks[0].rules[0].scope: Unsupported value: "X": supported values: "*", "Cluster", "Namespaced"',
    ),
    "two clients": (
        {f"{H}.clientConfig.service": {"name": "s", "namespace": "n"}},
        "webhooks[0].clientConfig: Required value: exactly one of url or service is required",
    ),
    "no host": (
        {f"{H}.clientConfig.url": "https:///x"},
        'webhooks[0].clientConfig.url: Invalid value: "": host must be specified; desired format: https://host[/path]',
    ),
    "a user in the address": (
        {f"{H}.clientConfig.url": "https://u:p@a.b/"},
        'webhooks[0].clientConfig.url: Invalid value: "u:p": user information is not permitted in the URL',
    ),
    "question and fragment": (
        {f"{H}.clientConfig.url": "https://a.b/?c#d"},
        'webhooks[0].clientConfig.url: Invalid value: "d": fragments are not permitted in the URL',
        'webhooks[0].clientConfig.url: Invalid value: "c": query parameters are not permitted in the URL',
    ),
    "service": ({f"{H}.clientConfig": {"service": {"name": "s", "namespace": "n", "path": "/x"}}},),
    "service without a name": (
        {f"{H}.clientConfig": {"service": {"port": 70000, "path": "x"}}},
        "webhooks[0].clientConfig.service.name: Required value: service name is required",
        "webhooks[0].clientConfig.service.namespace: Required value: service namespace is required",
        "webhooks[0].clientConfig.service.port: Invalid value: 70000: port is not valid: must be between 1"
        " and 65535, inclusive",
        "webhooks[0].clientConfig.service.path: Invalid value: \"x\": must start with a '/'",
    ),
}
MUTATING: Table = {
    "plain": ({},),
    "again": ({f"{H}.reinvocationPolicy": "IfNeeded"},),
    "again somehow": (
        {f"{H}.reinvocationPolicy": "X"},
        'webhooks[0].reinvocationPolicy: Unsupported value: "X": supported values: "IfNeeded", "Never"',
    ),
}
POLICY: Obj = {
    "metadata": {"name": "p"},
    "spec": {
        "matchConstraints": {"resourceRules": HOOKS["webhooks"][0]["rules"]},
        "validations": [{"expression": "object.spec.replicas < 5"}],
    },
}
POLICIES: Table = {
    "plain": ({},),
    "failure policy": (
        {"spec.failurePolicy": "X"},
        'spec.failurePolicy: Unsupported value: "X": supported values: "Fail", "Ignore"',
    ),
    "parameters of no kind": (
        {"spec.paramKind": {}},
        "spec.paramKind.apiVersion: Required value",
        "spec.paramKind.kind: Required value",
    ),
    "matches nothing": (
        {"spec.matchConstraints": GONE},
        "spec.matchConstraints: Required value",
    ),
    "no rules": (
        {"spec.matchConstraints": {}},
        "spec.matchConstraints.resourceRules: Required value",
    ),
    "match policy": (
        {"spec.matchConstraints.matchPolicy": "X"},
        'spec.matchConstraints.matchPolicy: Unsupported value: "X": supported values: "Equivalent", "Exact"',
    ),
    "selector": (
        {"spec.matchConstraints.namespaceSelector": {"matchLabels": {"a b": "c"}}},
        f'spec.matchConstraints.namespaceSelector.matchLabels: Invalid value: "a b": {formats.QUALIFIED}',
    ),
    "checks nothing": (
        {"spec.validations": []},
        "spec.validations: Required value: validations or auditAnnotations must contain at least one item",
        "spec.auditAnnotations: Required value: validations or auditAnnotations must contain at least one item",
    ),
    "not Boolean": (
        {"spec.validations": [{"expression": "object.x"}]},
        'spec.validations[0].expression: Invalid value: "object.x": must evaluate to bool but got dyn',
    ),
    "typed variables": (
        {
            "spec.variables": [{"name": "a", "expression": "request.dryRun"}],
            "spec.validations": [{"expression": "variables.a", "messageExpression": "'a' + object.kind"}],
        },
    ),
    "later variable": (
        {"spec.variables": [{"name": "a", "expression": "variables.z"}, {"name": "z", "expression": "1"}]},
        'spec.variables[0].expression: Invalid value: "variables.z": compilation failed: ERROR: <input>:1:10: undefined'
        " field 'z'\n | variables.z\n | .........^",
    ),
    "match conditions": (
        {"spec.matchConditions": [{"name": "c", "expression": "1"}, {"name": "c", "expression": "true"}]},
        'spec.matchConditions[0].expression: Invalid value: "1": must evaluate to bool but got int',
        'spec.matchConditions[1].name: Duplicate value: "c"',
    ),
    "audit annotation": (
        {"spec.auditAnnotations": [{"key": "a", "valueExpression": "1"}]},
        'spec.auditAnnotations[0].valueExpression: Invalid value: "1": must evaluate to one of [string null_type] but got'
        " int",
    ),
    "empty expression": (
        {"spec.validations": [{"expression": " "}]},
        "spec.validations[0].expression: Required value: expression is not specified",
    ),
}
BINDING: Obj = {"metadata": {"name": "b"}, "spec": {"policyName": "p", "validationActions": ["Deny"]}}
R = "spec.paramRef"
BINDINGS: Table = {
    "plain": ({},),
    "no policy": (
        {"spec.policyName": ""},
        "spec.policyName: Required value",
    ),
    "policy": (
        {"spec.policyName": "A"},
        f'spec.policyName: Invalid value: "A": {formats.SUBDOMAIN}',
    ),
    "no action": (
        {"spec.validationActions": []},
        "spec.validationActions: Required value: at least one validation action is required",
    ),
    "action": (
        {"spec.validationActions": ["X"]},
        'spec.validationActions[0]: Unsupported value: "X": supported values: "Audit", "Deny", "Warn"',
    ),
    "action twice": (
        {"spec.validationActions": ["Audit", "Audit"]},
        'spec.validationActions[1]: Duplicate value: "Audit"',
    ),
    "denied and warned": (
        {"spec.validationActions": ["Deny", "Warn"]},
        'spec.validationActions: Invalid value: ["Deny","Warn"]: must not contain both Deny and Warn'
        " (repeating the same validation failure information in the API response and headers serves no"
        " purpose)",
    ),
    "parameters": ({R: {"name": "c", "parameterNotFoundAction": "Deny"}},),
    "no parameters": (
        {R: {"parameterNotFoundAction": "Deny"}},
        "spec.paramRef: Required value: one of name or selector must be specified",
    ),
    "parameters twice": (
        {R: {"name": "c", "selector": {}, "parameterNotFoundAction": "Deny"}},
        "spec.paramRef.name: Forbidden: name and selector are mutually exclusive",
        "spec.paramRef.selector: Forbidden: name and selector are mutually exclusive",
    ),
    "parameters not found": (
        {R: {"name": "c"}},
        "spec.paramRef.parameterNotFoundAction: Required value",
    ),
    "parameters not found somehow": (
        {R: {"name": "c", "parameterNotFoundAction": "X"}},
        'spec.paramRef.parameterNotFoundAction: Unsupported value: "X": supported values: "Deny", "Allow"',
    ),
    "where": (
        {"spec.matchResources": {"matchPolicy": "X"}},
        'spec.matchResources.matchPolicy: Unsupported value: "X": supported values: "Equivalent", "Exact"',
    ),
}


@cases(
    webhook=("validatingwebhookconfigurations.admissionregistration.k8s.io", HOOKS, WEBHOOKS),
    mutating=("mutatingwebhookconfigurations.admissionregistration.k8s.io", HOOKS, MUTATING),
    policy=("validatingadmissionpolicies.admissionregistration.k8s.io", POLICY, POLICIES),
    binding=("validatingadmissionpolicybindings.admissionregistration.k8s.io", BINDING, BINDINGS),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes
