"""Warning headers: for fields without effect, for pods and pod templates, and for strict decoding."""

import pytest

from core.lib.kube.pods import TEMPLATES
from core.lib.kube.resources import REGISTRY
from tests.support.kubernetes.apiserver.http.client import Client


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
