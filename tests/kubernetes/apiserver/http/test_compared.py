"""Responses in which `make compare` found a difference from a real API server."""

from typing import Any

import pytest

from tests.support.kubernetes.apiserver.http.client import Client

NAMESPACE = "/api/v1/namespaces/default"
META = {"metadata": {"name": "a"}}
TEMPLATE = {"spec": {"restartPolicy": "Never", "containers": [{"name": "c", "image": "busybox"}]}}


def test_put_creates_only_some_kinds(api: Client) -> None:
    lease = "/apis/coordination.k8s.io/v1/namespaces/default/leases/a"
    assert api.put(lease, {"metadata": {"name": "b"}}).code == 400
    assert api.put(lease, META | {"spec": {"holderIdentity": ""}}).code == 201
    assert api.put(f"{NAMESPACE}/configmaps/a", META).code == 404


def test_put_that_creates_needs_the_verb_create(api: Client, alice: Client) -> None:
    rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/default"
    api.put(f"{rbac}/roles/a", META | {"rules": [{"apiGroups": [""], "resources": ["endpoints"], "verbs": ["update"]}]})
    binding = {"roleRef": {"kind": "Role", "name": "a"}, "subjects": [{"kind": "User", "name": "alice"}]}
    api.put(f"{rbac}/rolebindings/a", META | binding)
    assert 'cannot create resource "endpoints"' in alice.put(f"{NAMESPACE}/endpoints/a", META).json["message"]


def test_updates_need_a_name_and_fields_of_the_right_type(api: Client) -> None:
    api.post(f"{NAMESPACE}/configmaps", META)
    assert api.put(f"{NAMESPACE}/configmaps/a", {}).json["message"].endswith("name must be provided")
    reply = api.patch(f"{NAMESPACE}/configmaps/a", {"binaryData": "x"})
    assert (reply.code, reply.json["details"]["causes"][0]["field"]) == (422, "patch")
    assert reply.json["message"].endswith("ConfigMap.binaryData of type map[string][]uint8")


@pytest.mark.parametrize(
    ("query", "message"),
    [
        ("timeout=x", 'invalid timeout specified in the request URL - time: invalid duration "x"'),
        ("sendInitialEvents=true", "sendInitialEvents is forbidden for list"),
        ("resourceVersionMatch=Other", "unless resourceVersion is provided, resourceVersionMatch: Unsupported value"),
        ("includeObject=Other", "must be 'Metadata', 'Object', 'None', or empty"),
    ],
)
def test_bad_list_options(api: Client, query: str, message: str) -> None:
    assert message in api.table(f"{NAMESPACE}/secrets?{query}").json["message"]


def test_references_are_reduced(api: Client) -> None:
    owner = {"apiVersion": "v1", "kind": "Pod", "name": "a", "uid": "1"}
    account = {"metadata": {"name": "a", "ownerReferences": [owner, owner]}, "secrets": [owner]}
    reply = api.post(f"{NAMESPACE}/serviceaccounts", account)
    assert (reply.json["metadata"]["ownerReferences"], reply.json["secrets"]) == ([owner], [{"name": "a"}])
    assert "duplicate UID(s) observed: 1" in reply.header("warning")


def test_defaults_and_warnings(api: Client) -> None:
    job = api.post("/apis/batch/v1/namespaces/default/jobs", META | {"spec": {"template": TEMPLATE}})
    assert job.json["metadata"]["labels"]["job-name"] == "a"
    spec: dict[str, Any] = {"controller": "example.com/a", "parameters": {"kind": "A", "name": "a"}}
    created = api.post("/apis/networking.k8s.io/v1/ingressclasses", META | {"spec": spec})
    assert created.json["spec"]["parameters"]["scope"] == "Cluster"
    service = META | {"spec": {"externalName": "a", "ports": [{"port": 80}]}}
    assert "spec.externalName is ignored" in api.post(f"{NAMESPACE}/services", service, user_agent="a").header(
        "warning"
    )


def test_stateful_set_checks_its_claims_and_its_service_name(api: Client) -> None:
    spec = {"serviceName": "A", "volumeClaimTemplates": [META]}
    reply = api.post("/apis/apps/v1/namespaces/default/statefulsets", META | {"spec": spec})
    fields = {cause["field"] for cause in reply.json["details"]["causes"]}
    assert {"spec.serviceName", "spec.volumeClaimTemplates[0].spec.resources[storage]"} <= fields


def test_a_cron_job_gets_the_default_status_of_a_pod_condition(api: Client) -> None:
    policy = {"rules": [{"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget"}]}]}
    spec = {"schedule": "@daily", "jobTemplate": {"spec": {"template": TEMPLATE, "podFailurePolicy": policy}}}
    assert api.post("/apis/batch/v1/namespaces/default/cronjobs", META | {"spec": spec}).code == 201
