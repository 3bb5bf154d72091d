"""A kustomization as the input of a report, with and without kubectl."""

import shutil
import socket

import pytest

from core.analysis.resilience.baseline.deployment import plan_for
from core.analysis.resilience.manifests import BadInput
from core.analysis.resilience.results import Options
from tests.support.analysis.resilience.inputs.samples import PASSWORD, lines_with, read, web


@pytest.fixture(params=[False, pytest.param(True, marks=pytest.mark.system)])
def is_real(request, settings):
    settings.KUBECTL = shutil.which("kubectl") if request.param else ""
    return request.param


def build(fields, app=None, **files):
    return read({"kustomization.yaml": f"resources: [a.yaml, b]\n{fields}", "a.yaml": app or web(), "b": "", **files})


def test_objects_keep_their_lines_and_texts(is_real):
    patch = "apiVersion: v1\nkind: Service\nmetadata:\n  name: web\n  annotations:\n    a: |\n      b\n---\n"
    found = build("replicas: [{name: web, count: 3}]\npatches: [{path: p}]", web("args: [😀, 'on']"), p=patch)
    service, deployment = found.documents
    spec = deployment.obj["spec"]
    assert (deployment.file, deployment.line_of("spec.replicas"), spec["replicas"], service.line) == (
        "a.yaml",
        5,
        3,
        18,
    )
    assert spec["template"]["spec"]["containers"][0]["args"] == ["😀", "on"]
    assert service.obj["metadata"]["annotations"] == {"a": "b\n"}
    assert lines_with(found.assumptions, "built-in Kustomize") == ([] if is_real else [1])


def test_some_fields_need_kubectl(is_real):
    fields = "vars: []\nimages: [{name: 'acme/w.*', tagSuffix: -x}]"
    if is_real:
        assert "acme/web:1-x" in str(build(fields).documents[1].obj)
        return
    with pytest.raises(BadInput, match=r":3: .*tagSuffix; pass the output"):
        build(fields)


def test_a_kubectl_that_does_not_work_is_not_used(settings, tmp_path):
    settings.KUBECTL = str(tmp_path / "kubectl")
    assert lines_with(build("").assumptions, "built-in Kustomize") == [1]


def test_an_upload_reaches_no_file_and_no_server(is_real, tmp_path):
    file = tmp_path / "private.yaml"
    file.write_text(web(replicas=2))
    fields = ("bases: [@]", "Bases: [@]", "transformers: [@]", "patches: [{path: @}]", "helmCharts: [{repo: @}]")
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.setblocking(False)
        for path in (file, "../" * 20 + str(file), f"http://127.0.0.1:{server.getsockname()[1]}/a"):
            for field in (*fields, "configMapGenerator: [{name: a, files: [@]}]"):
                with pytest.raises(BadInput):
                    build(field.replace("@", f"'{path}'"))
        with pytest.raises(BlockingIOError):
            server.accept()


@pytest.mark.parametrize(
    "field", ["patches: [{patch: 'stringData: {a: @}'}]", "secretGenerator: [{name: a, literals: [@]}]"]
)
def test_an_error_quotes_no_secret(is_real, field):
    with pytest.raises(BadInput) as raised:
        build(field.replace("@", PASSWORD))
    assert PASSWORD not in str(raised.value)


def test_a_missing_file_of_secrets_gets_placeholders(is_real):
    env = [{"name": key, "valueFrom": {"secretKeyRef": {"name": "db", "key": key}}} for key in "AB"]
    found = build("secretGenerator: [{name: db, envs: [.env], literals: [A=1]}]", web(f"env: {env}"))
    (secret,) = plan_for(found, Options())[0].of_kind("Secret")
    assert (secret.obj["data"], secret.obj["stringData"]) == ({"A": "MQ=="}, {"B": "placeholder"})
    assert lines_with(found.assumptions, ".env is missing") == [2]


def test_a_patch_keeps_the_port_of_another_protocol_or_the_report_warns(is_real):
    patch = "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {ports: [{port: 80, protocol: UDP}]}"
    found = build("patches: [{path: p}]", web().replace("port: 80", "port: 80, protocol: TCP"), p=patch)
    if is_real:
        assert {port["protocol"] for port in found.documents[0].obj["spec"]["ports"]} == {"TCP", "UDP"}
    else:
        assert lines_with(found.assumptions, "Its result can differ") == [1]
