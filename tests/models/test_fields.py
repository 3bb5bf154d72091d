"""Any text fits a JSON column. `tests/e2e/system/test_postgres.py` repeats these tests on PostgreSQL."""

import base64
import json

import pytest
from django.apps import apps
from django.db import connection, models
from hypothesis import given
from hypothesis import strategies as st

from core.lib.kube.errors import Invalid
from core.lib.kube.requests import User
from core.lib.kube.storage import DISK_DRIVER
from core.models import Cluster, Container, Fault, JournalEntry, VolumeContent
from core.models.fields import JSONField, dump_json, load_json
from tests.support.builders import make_pod
from tests.support.upgrade.clusters import log, reimport, run
from tests.support.world import World

TRICKY = st.lists(st.sampled_from(["\0", "\x1a", "\\", "u0000", "u001a", "NUL", "SUB", '"', "ü"])).map("".join)


@pytest.mark.quick
def test_every_json_column_has_the_same_field_type():
    fields = [field for model in apps.get_app_config("core").get_models() for field in model._meta.fields]
    assert [str(field) for field in fields if type(field) is models.JSONField] == [], "use core.models.fields.JSONField"
    assert sum(isinstance(field, JSONField) for field in fields) >= 20


@given(TRICKY)
def test_text_is_stored_without_nul_and_read_back(text):
    stored = dump_json({text: [text]})
    assert "\0" not in "".join(json.loads(stored))
    assert load_json(stored) == {text: [text]}


@pytest.mark.parametrize("text", ["\x1a", "\\u0000", "\\u001aNUL", "NUL", "\0", "😀"])
def test_rows_of_earlier_versions_are_read_unchanged(text):
    assert load_json(json.dumps([text])) == [text]


def test_values_that_orjson_refuses_are_stored():
    assert json.loads(dump_json(["a\ud800", 2**70])) == ["a\ufffd", 2**70]


@pytest.mark.django_db
def test_the_orm_writes_reads_and_finds_any_text():
    cluster = World(workers=0).cluster
    row = {"cluster": cluster, "seq": 10**6, "time": 0, "revision": 1, "kind": "fault"}
    JournalEntry.objects.create(**row, data={"target": "a\0b\x1a", "peer": "\udc80"})
    found = JournalEntry.objects.filter(data__target="a\0b\x1a")
    assert found.get().data == {"target": "a\0b\x1a", "peer": "\ufffd"}
    Fault.objects.create(cluster=cluster, kind="kill", target="a\0b", since=0)
    assert Fault.objects.get(target="a\0b").target == ("a\0b" if connection.vendor == "sqlite" else "a\ufffdb")


def reader(name, script, **fields):
    """A pod that has the Secret as a file."""
    pod = make_pod(name).image("busybox").obj()
    pod["spec"] |= {"restartPolicy": "Never", "volumes": [{"name": "key", "secret": {"secretName": "key"}}]}
    pod["spec"]["containers"][0] |= {
        "command": ["sh", "-c", script],
        "volumeMounts": [{"name": "key", "mountPath": "/key"}],
        "terminationMessagePolicy": "FallbackToLogsOnError",
        **fields,
    }
    return pod


@pytest.mark.django_db
def test_a_secret_with_a_nul_stops_no_kubelet_and_survives_an_export():
    world = World(workers=2)
    data = {"KEY": base64.b64encode(b"ab\0cd").decode()}
    world.create("secrets", {"metadata": {"name": "key", "namespace": "default"}, "data": data})
    world.create("pods", reader("file", "cat /key/KEY; echo; sleep 999"))
    world.create("pods", reader("variable", "env", envFrom=[{"secretRef": {"name": "key"}}]))
    world.create("pods", reader("last-words", "cat /key/KEY; echo; exit 1"))
    world.create("pods", make_pod("bystander").obj())
    run(world, 10)

    for model in (Container, VolumeContent):
        with connection.cursor() as cursor:
            cursor.execute(f"SELECT data FROM {model._meta.db_table}")
            stored = "".join(data for (data,) in cursor.fetchall())
        assert r"\u0000" not in stored
    for each in (world, reimport(world, "copy")):
        assert log(each, "file") == ["ab\0cd"]
        assert each.get("pods", "default", "bystander")["status"]["phase"] == "Running"
        assert each.get("pods", "default", "last-words")["status"]["phase"] == "Failed"
        (status,) = each.get("pods", "default", "variable")["status"]["containerStatuses"]
        assert status["state"]["terminated"]["reason"] == "StartError"


@pytest.mark.django_db
def test_values_longer_than_their_column_stop_no_kubelet():
    world = World(workers=1)
    world.create("pods", make_pod("long-image").image(f"registry.example/{'a' * 600}").obj())
    spec = {"accessModes": ["ReadWriteOnce"], "storageClassName": ""}
    csi = {"driver": DISK_DRIVER, "volumeHandle": "h" * 300}
    world.create(
        "persistentvolumes", {"metadata": {"name": "disk"}, "spec": spec | {"capacity": {"storage": "1Gi"}, "csi": csi}}
    )
    claim = spec | {"resources": {"requests": {"storage": "1Gi"}}}
    world.create("persistentvolumeclaims", {"metadata": {"name": "disk", "namespace": "default"}, "spec": claim})
    pod = reader("long-handle", "echo hello > /key/file")
    pod["spec"]["volumes"] = [{"name": "key", "persistentVolumeClaim": {"claimName": "disk"}}]
    world.create("pods", pod)
    world.create("pods", make_pod("bystander").obj())
    run(world, 20)
    assert reimport(world, "copy").get("pods", "default", "bystander")["status"]["phase"] == "Running"


@pytest.mark.django_db
def test_long_names_of_users_and_roles_fit_or_are_refused():
    world = World(workers=0)
    Cluster.objects.update(watched_until=world.now + 60)
    user = User("u" * 300, ("system:masters",))
    world.api("create", "configmaps", "default", body={"metadata": {"name": "one"}}, user=user)
    with pytest.raises(Invalid, match="no more than 253 characters"):
        world.create("clusterroles.rbac.authorization.k8s.io", {"metadata": {"name": "r" * 300}})
    run(world, 1)
    assert reimport(world, "copy").get("configmaps", "default", "one")
