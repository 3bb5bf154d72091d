"""Warning headers: for fields without effect, for pods and pod templates, for other kinds, and for strict decoding."""

import json
from pathlib import Path

import pytest
import yaml

from core.lib.kube.missing_kinds import MISSING
from core.lib.kube.pods import TEMPLATES
from core.lib.kube.resources import REGISTRY, TABLE
from core.lib.kubeadm import pki
from tests.support.kubernetes.apiserver.customresources.widgets import definition, version, widget
from tests.support.kubernetes.apiserver.http.client import Client
from tests.support.soak import sweep

CASES = yaml.safe_load(Path(__file__).with_name("warnings.yaml").read_text())
MERGE = {"content-type": "application/merge-patch+json", "user-agent": "kubectl"}


def path_of(row) -> str:
    return f"/{'apis' if row.group else 'api'}/{row.api_version}{'/namespaces/default' * row.namespaced}/{row.plural}"


def texts_of(reply) -> list[str]:
    texts = [json.loads(header.removeprefix("299 - ")) for header in reply.all_headers("warning")]
    return [text for text in texts if "has no effect in this simulator" not in text]


def create(api: Client, case: dict):
    """Return the response, and the path of the object."""
    body = {name: value for name, value in case.items() if name not in ("name", "annotations", "owners", "warnings")}
    name = case.get("name", "x")
    body["metadata"] = {"name": name, "annotations": case.get("annotations"), "ownerReferences": case.get("owners")}
    path = path_of(next(row for row in TABLE if row.kind == case["kind"]))
    return api.post(path, body, user_agent="kubectl"), f"{path}/{name}"


@pytest.mark.parametrize("case", sweep(CASES.values(), checked=list(CASES.values())[::3]), ids=CASES)
def test_a_new_object_gets_the_warnings_of_kubernetes(api: Client, case: dict) -> None:
    reply, _ = create(api, case)
    assert (reply.code, texts_of(reply)) == (201, case["warnings"])


def test_an_update_repeats_only_some_warnings(api: Client) -> None:
    repeated = {}
    for name in ("external IPs", "class annotation", "EndpointSlice", "ServiceAccount", "CustomResourceDefinition"):
        _, path = create(api, CASES[name])
        repeated[name] = texts_of(api.request("PATCH", path, {"metadata": {"labels": {"a": "b"}}}, MERGE))
    assert [name for name, texts in repeated.items() if texts] == ["external IPs"]


def test_a_tls_secret_gets_a_warning_only_if_its_key_is_another(api: Client) -> None:
    own, other = (pki.new_authority(name, "seed", 1e9) for name in ("own", "other"))
    secret = {"kind": "Secret", "type": "kubernetes.io/tls"}
    right, _ = create(api, secret | {"stringData": {"tls.crt": own.certificate, "tls.key": own.key}})
    wrong, _ = create(api, secret | {"name": "y", "stringData": {"tls.crt": own.certificate, "tls.key": other.key}})
    assert (texts_of(right), texts_of(wrong)) == ([], ["tls: private key does not match public key"])


def test_reading_component_statuses_gets_a_warning(api: Client) -> None:
    assert texts_of(api.get("/api/v1/componentstatuses")) == ["v1 ComponentStatus is deprecated in v1.19+"]


def test_a_request_for_a_missing_kind_says_that_the_simulator_lacks_it(api: Client) -> None:
    for row in MISSING:
        reply = api.get(path_of(row))
        message = f"cluster-viz: {row.kind} is part of Kubernetes, but this simulator does not have it"
        assert (reply.code, reply.json["message"]) == (404, message)


def test_client_is_warned_once(api: Client) -> None:
    body = {"metadata": {"name": "np"}, "driverName": "a.example.com", "parameters": {"a": "b"}}
    path = "/apis/storage.k8s.io/v1/volumeattributesclasses"
    made = api.post(path, body, user_agent="kubectl")
    assert (
        "VolumeAttributesClass is stored but has no effect in this simulator: simulated disks have no modifiable attributes"
        in made.header("warning")
    )
    labelled = api.patch(f"{path}/np", {"metadata": {"labels": {"a": "b"}}})
    assert labelled.header("warning") in ("", None)


def test_every_kind_with_a_pod_spec_gets_the_warnings_for_pods(api: Client) -> None:
    labels = {"app": "web"}
    container = {"name": "c", "image": "nginx", "resources": {"requests": {"memory": "900m"}}}
    for resource, steps in ({"pods": ()} | TEMPLATES).items():
        row = REGISTRY[resource]
        policy = "Never" if row.group == "batch" else "Always"
        body = {"metadata": {"labels": labels}, "spec": {"containers": [container], "restartPolicy": policy}}
        for step in reversed(steps):
            body = {step: body}
        if row.group == "apps":
            body["spec"]["selector"] = {"matchLabels": labels}
        if row.kind == "CronJob":
            body["spec"]["schedule"] = "@daily"
        path = f"/{'apis' if row.group else 'api'}/{row.api_version}/namespaces/default/{row.plural}"
        created = api.post(path, body | {"metadata": {"name": "web"}}, user_agent="kubectl")
        field = ".".join((*steps, "spec.containers[0].resources.requests[memory]"))
        expected = [f'299 - "{field}: fractional byte value \\"900m\\" is invalid, must be an integer"']
        assert (created.code, created.all_headers("warning")) == (201, expected)
        if row.group == "apps":
            headers = {"content-type": "application/merge-patch+json", "user-agent": "kubectl"}
            labelled = api.request("PATCH", f"{path}/web", {"metadata": {"labels": {"a": "b"}}}, headers)
            changed = api.request("PATCH", f"{path}/web", {"spec": {"template": {"spec": {"hostname": "h"}}}}, headers)
            assert (labelled.all_headers("warning"), changed.all_headers("warning")) == ([], expected)


def test_warnings_stop_at_4096_characters(api: Client) -> None:
    container = {"name": "c", "image": "nginx", "env": [{"name": "A"}] * 99}
    body = {"metadata": {"name": "web"}, "spec": {"containers": [container]}}
    warnings = api.post("/api/v1/namespaces/default/pods", body, user_agent="kubectl").all_headers("warning")
    assert len(warnings) == 42  # 9 of 97 characters and 33 of 98: the last one crosses the limit


@pytest.mark.parametrize(
    ("fields", "errors"),
    [
        ('"typo":1,"data":{},"data":{}', 'unknown field "typo", duplicate field "data"'),
        ('"data":{},"data":{},"typo":1', 'duplicate field "data", unknown field "typo"'),
        ('"data":{},"typo":{"a":1,"a":2},"data":{},"typo":1', 'unknown field "typo", duplicate field "data"'),
    ],
)
def test_strict_decoding_reports_fields_in_the_order_of_the_text(api: Client, fields: str, errors: str) -> None:
    body = f'{{"metadata":{{"name":"x"}},{fields}}}'.encode()
    reply = api.post("/api/v1/namespaces/default/configmaps?fieldValidation=Strict", body)
    assert reply.json["message"].endswith(f"strict decoding error: {errors}")


def test_a_negative_grace_period_becomes_one_second_in_a_pod_and_a_warning_in_a_template(api: Client) -> None:
    pod = {"metadata": {"name": "web"}, "spec": {"containers": [{"name": "c", "image": "nginx"}]}}
    pod["spec"]["terminationGracePeriodSeconds"] = -5
    created = api.post("/api/v1/namespaces/default/pods", pod, user_agent="kubectl")
    assert (created.json["spec"]["terminationGracePeriodSeconds"], created.all_headers("warning")) == (1, [])
    body = {"metadata": {"name": "web"}, "template": pod}
    template = api.post("/api/v1/namespaces/default/podtemplates", body, user_agent="kubectl")
    assert "will be treated as 1" in template.header("warning")


def test_a_custom_object_gets_warnings_for_its_version_and_its_finalizers(api: Client) -> None:
    api.post("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition(version(deprecated=True)))
    body = widget()
    body["metadata"]["finalizers"] = ["mine"]
    warnings = api.post("/apis/example.com/v1/namespaces/default/widgets", body).all_headers("warning")
    assert "example.com/v1 Widget is deprecated" in warnings[0]
    assert "prefer a domain-qualified finalizer name" in warnings[1]
