"""The admission plugin PodSecurity: what each mode does to Pods, workloads and namespaces."""

import pytest

from core.lib.apimachinery.podsecurity.labels import PREFIX
from core.lib.kube.errors import Forbidden, Invalid
from core.lib.kube.requests import PatchType
from tests.support.kubernetes.apiserver.objects import pod
from tests.support.kubernetes.apiserver.warnings import send
from tests.support.told import answers, watch

pytestmark = pytest.mark.quick

VIOLATION = 'PodSecurity "baseline:latest": host namespaces (hostPID=true)'


def label(world, **levels):
    body = {"metadata": {"labels": {PREFIX + mode: level for mode, level in levels.items()}}}
    return send(world, "patch", "namespaces", "", "default", body=body, patch_type=PatchType.MERGE)


def unsafe(name):
    obj = pod(name)
    obj["spec"]["hostPID"] = True
    return obj


def test_enforce_rejects_pods_and_warns_of_templates(world):
    label(world, enforce="baseline")
    watch(world.host.server)
    error, warnings = send(world, "create", "pods", "default", body=unsafe("web"))
    assert (error.code, error.message, warnings) == (403, f'pods "web" is forbidden: violates {VIOLATION}', [])
    assert answers(world.host.server)[-1].stages[-1].who == "PodSecurity baseline:latest"
    template = {"metadata": {"name": "web"}, "template": {"spec": unsafe("web")["spec"]}}
    stored, warnings = send(world, "create", "podtemplates", "default", body=template)
    assert (stored["kind"], warnings) == ("PodTemplate", [f"would violate {VIOLATION}"])


def test_warn_and_audit_admit_the_pod(world):
    label(world, warn="baseline", audit="baseline")
    watch(world.host.server)
    stored, warnings = send(world, "create", "pods", "default", body=unsafe("web"))
    assert (stored["kind"], warnings) == ("Pod", [f"would violate {VIOLATION}"])
    verdicts = [line.verdict for line in answers(world.host.server)[-1].stages]
    assert f"audit annotation: {PREFIX}audit-violations=would violate {VIOLATION}" in verdicts


def test_a_stricter_level_names_existing_pods_and_blocks_only_their_new_images(world):
    for name in "cab":
        world.create("pods", unsafe(name))
    assert label(world, enforce="baseline")[1] == [
        'existing pods in namespace "default" violate the new PodSecurity enforce level "baseline:latest"',
        "a (and 2 other pods): host namespaces",
    ]
    assert label(world, audit="baseline")[1] == []
    world.patch("pods", "default", "a", {"metadata": {"labels": {"tier": "web"}}})
    new_image = [{"op": "replace", "path": "/spec/containers/0/image", "value": "httpd"}]
    with pytest.raises(Forbidden, match="host namespaces"):
        world.patch("pods", "default", "a", new_image, PatchType.JSON)


def test_an_invalid_label_is_rejected(world):
    error, _ = label(world, warn="strict")
    assert isinstance(error, Invalid)
    assert error.message == (
        f'Namespace "default" is invalid: metadata.labels[{PREFIX}warn]: Invalid value: "strict": must be one of'
        " privileged, baseline, restricted"
    )
