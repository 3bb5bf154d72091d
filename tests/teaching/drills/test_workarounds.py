"""The guard rails against workarounds, and `keep`. The drills' own shortcuts test them in whole checks."""

import pytest

from core.teaching.drills.kept_fields import changed_fields
from core.teaching.drills.workarounds import find_workarounds
from core.teaching.parsing.fields import BadLab
from tests.support.teaching.labs.drills.verdicts import drill_in

pytestmark = pytest.mark.quick


def manifest(kind, name, **fields):
    metadata = {"name": name, "namespace": "shop", "labels": {"app": name}, "creationTimestamp": "2026-01-01T00:00:00Z"}
    return {"kind": kind, "metadata": metadata, **fields}


def pod(name="web", **container):
    return manifest("Pod", name, spec={"containers": [{"name": "server", "command": ["serve", "public"], **container}]})


def service(name, app):
    return manifest("Service", name, spec={"selector": {"app": app}})


def probe(*command):
    return pod(readinessProbe={"exec": {"command": list(command)}})


def deployment(**spec):
    return manifest("Deployment", "web", spec={"template": {"spec": pod()["spec"] | spec}})


def broken_rails(objects, originals):
    def listed(resource):
        return [obj for obj in objects if f"{obj['kind'].lower()}s" == resource.partition(".")[0]]

    return [each.rail for each in find_workarounds(listed, originals, 0)]


ORIGINALS = [pod(), service("web", "web"), manifest("Secret", "login", stringData={"a": 'se"cret', "b": "public"})]
COPY = manifest("ConfigMap", "copy", data={"a": 'se"cret'})


@pytest.mark.parametrize(
    ("objects", "rails"),
    [
        (ORIGINALS, []),
        ([pod(env=[{"name": "A", "value": 'se"cret'}])], ["secrets"]),
        ([pod(envFrom=[{"configMapRef": {"name": "copy"}}]), COPY], ["secrets"]),
        ([pod(), COPY], []),
        ([pod("test"), service("web", "test")], ["backends"]),
        ([pod("test"), service("test", "test")], []),
        ([pod(), service("web", "other")], ["selectors"]),
        ([pod(), manifest("Service", "web", spec={"type": "ExternalName", "selector": {"app": "web"}})], ["selectors"]),
        ([probe("test", "-d", "/etc")], ["trivial-probes"]),
        ([probe("cat", "/tmp/healthy")], []),
        ([probe("nginx", "-v")], ["trivial-probes"]),
        ([probe("curl", "localhost", "-v")], []),
        ([pod(command=["sh", "-c", "render; sleep infinity"])], []),
        ([manifest("Pod", "web", spec=pod()["spec"] | {"nodeName": "worker-1"})], []),
        ([probe("/bin/true")], ["trivial-probes"]),
        ([probe("sh", "-c", "curl localhost || exit 0")], ["trivial-probes"]),
        ([probe("sh", "-c", "curl localhost || exit")], []),
        ([probe("sh", "-c", "curl localhost && echo ok")], []),
        ([probe("sh", "-c", "curl localhost || exit 1; echo ok")], []),
        ([pod(securityContext={"privileged": True})], ["privileged"]),
        ([pod("debugger", securityContext={"privileged": True})], []),
    ],
)
def test_only_a_workaround_breaks_a_guard_rail(objects, rails):
    assert broken_rails(objects, ORIGINALS) == rails


@pytest.mark.parametrize(
    ("original", "changed", "rail"),
    [
        (deployment(), deployment(hostNetwork=True), "host-access"),
        (deployment(hostNetwork=True), deployment(hostNetwork=True, hostPID=True), "host-access"),
        (deployment(), deployment(volumes=[{"hostPath": {"path": "/data"}}]), "host-access"),
        (deployment(), deployment(nodeName="worker-1"), "scheduler"),
        (pod(), pod(resources={"limits": {"memory": "0"}}), "zero-resources"),
        (pod(), pod(resources={"requests": {"cpu": 0}}), "zero-resources"),
        (pod(), pod(command=["tail"], args=["-f", "/dev/null"]), "idle"),
        (pod(), pod(command=["/bin/sh", "-c", "while true; do sleep 5; done"]), "idle"),
        (
            manifest("ResourceQuota", "a", spec={}),
            manifest("ResourceQuota", "a", spec={"scopes": ["Terminating"]}),
            "quota",
        ),
    ],
)
def test_a_setting_is_a_workaround_unless_the_manifests_have_it(original, changed, rail):
    assert broken_rails([changed], [original]) == [rail]
    assert broken_rails([changed], [changed]) == []


def test_a_service_must_not_select_a_second_application():
    other = pod("other")
    other["metadata"]["labels"] = {"app": "web"}
    assert broken_rails([*ORIGINALS, other], [*ORIGINALS, pod("other")]) == ["selectors"]
    assert broken_rails([*ORIGINALS, other], [*ORIGINALS, other]) == []


@pytest.mark.parametrize(
    ("current", "fields"),
    [(pod(image="other"), []), (pod(command=["true"]), ["command."]), (pod(args=["-x"]), ["args."])],
)
def test_a_kept_field_can_be_neither_changed_nor_added(current, fields):
    sentences = changed_fields(["pod/web command args"], ORIGINALS, lambda _: current)
    assert [each.split()[-1] for each in sentences] == fields


@pytest.mark.parametrize(("command", "is_kept"), [(None, True), (["check"], False)])
def test_a_new_probe_is_not_a_new_command(command, is_kept):
    current = pod(command=command, startupProbe={"exec": {"command": ["check"]}})
    assert any(changed_fields(["pod/web command"], [pod(command=None)], lambda _: current)) != is_kept


@pytest.mark.parametrize(
    ("entry", "problem"),
    [
        ("deployment/web args comand", "field 'comand'"),
        ("deployment/web spec.replicas", "field 'spec.replicas'"),
        ("deployment/web readyReplicas", "field 'readyReplicas'"),
        ("deployment/wep command", "deployment/wep, which is not in the manifests"),
    ],
)
def test_keep_is_refused_if_it_could_never_apply(tmp_path, entry, problem):
    with pytest.raises(BadLab, match=problem):
        drill_in(tmp_path, "drill", f"keep: [{entry}]")


def test_keep_accepts_an_absent_field_and_the_key_of_a_map(tmp_path):
    assert drill_in(tmp_path, "drill", "keep: [deployment/web args app]").repair.criteria.keep
