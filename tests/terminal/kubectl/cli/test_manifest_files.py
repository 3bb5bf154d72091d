"""The built-in kubectl reads large documents, and continues after a file that it cannot use."""

import pytest

from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def config_map(name: str, size: int = 1) -> bytes:
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata: {{a: {'x' * size}}}\n".encode()


@pytest.mark.parametrize("source", ["--filename=/tmp/a/large.yaml", "--kustomize=/tmp/a"])
def test_a_document_can_be_larger_than_a_yaml_request(source: str) -> None:
    files = {"/tmp/a/large.yaml": config_map("large", 300_000), "/tmp/a/kustomization.yaml": b"resources: [large.yaml]"}
    assert run_kubectl(World(workers=0), ["create", source], files=files).output == "configmap/large created\n"


@pytest.mark.parametrize(("verb", "bad"), [("create", b"kind: ConfigMap"), ("apply", b"a: [")])
def test_a_bad_file_does_not_stop_the_others(verb: str, bad: bytes) -> None:
    files = {"/tmp/a/1.yaml": config_map("one"), "/tmp/a/2.yaml": bad, "/tmp/a/3.yaml": config_map("three")}
    result = run_kubectl(World(workers=0), [verb, "-f", "/tmp/a"], files=files)
    assert (result.stdout, result.status) == ("configmap/one created\nconfigmap/three created\n", 1)
    assert "2.yaml" in result.stderr


def test_only_a_kind_of_the_core_group_is_found_without_an_api_version() -> None:
    world = World(workers=0)
    run_kubectl(world, ["create", "-f", "-"], stdin=config_map("a"))
    text = b"kind: ConfigMap\nmetadata: {name: a}\n---\nkind: Deployment\nmetadata: {name: a}\n"
    assert "ConfigMap" not in run_kubectl(world, ["diff", "-f", "-"], stdin=text).stderr
    result = run_kubectl(world, ["delete", "-f", "-"], stdin=text)
    assert result.stdout.startswith('configmap "a" deleted')
    assert 'no matches for kind "Deployment" in version ""' in result.stderr
