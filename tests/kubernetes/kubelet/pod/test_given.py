"""What the kubelet writes into volumes itself, and when it writes it anew."""

import base64

import pytest

from core.kubernetes.kubelet.pod.projected import Files, atomic_layout, files_in, files_of, projected_volumes
from core.kubernetes.runtime.trees import real_path
from core.lib.kube.objects import Obj
from core.linux.kernel.inodes import DIRECTORY, FILE, Inode

pytestmark = pytest.mark.quick

CONFIG = {"data": {"color": "blue\n", "size": "9"}, "binaryData": {"logo": base64.b64encode(b"\xff\xfe").decode()}}
SECRET = {"data": {"password": base64.b64encode(b"s3cret").decode()}}
OBJECTS = {("configmaps", "settings"): CONFIG, ("secrets", "pass"): SECRET}
META = {
    "name": "web",
    "namespace": "shop",
    "uid": "u",
    "labels": {"b": "2", "a": "1"},
    "annotations": {"note": 'say "hi"'},
}
LIMITS = {"name": "c", "resources": {"limits": {"memory": "64Mi"}}}
TOKENS = {"v/token": "eyJ"}


def files(volume: Obj, **spec: object) -> Files | None:
    pod = {"metadata": META, "spec": {"containers": [LIMITS], **spec}}
    return files_of(pod, {"name": "v", **volume}, lambda *wanted: OBJECTS.get(wanted), TOKENS)


def file(data: str, mode: int = 0o644) -> Inode:
    return Inode(FILE, data, mode)


def source(kind: str, **asked: object) -> Obj:
    return {kind: asked}


@pytest.mark.parametrize(
    ("volume", "found"),
    [
        pytest.param(
            source("configMap", name="settings"),
            {"color": file("blue\n", 0o644), "size": file("9", 0o644), "logo": file("\xff\xfe")},
            id="all-keys",
        ),
        pytest.param(
            source(
                "configMap",
                name="settings",
                defaultMode=0o400,
                items=[{"key": "size", "path": "ui/size", "mode": 0o755}],
            ),
            {"ui/size": file("9", 0o755)},
            id="chosen-keys",
        ),
        pytest.param(
            source("secret", secretName="pass", defaultMode=0o400), {"password": file("s3cret", 0o400)}, id="a-secret"
        ),
        pytest.param(source("secret", secretName="gone"), None, id="missing"),
        pytest.param(source("secret", secretName="gone", optional=True), {}, id="missing-but-optional"),
        pytest.param(
            source("configMap", name="settings", optional=True, items=[{"key": "x", "path": "x"}]),
            {},
            id="optional-key",
        ),
        pytest.param(
            source(
                "downwardAPI",
                items=[
                    {"path": "labels", "fieldRef": {"fieldPath": "metadata.labels"}},
                    {"path": "notes", "fieldRef": {"fieldPath": "metadata.annotations"}},
                    {
                        "path": "memory",
                        "resourceFieldRef": {"containerName": "c", "resource": "limits.memory", "divisor": "1Mi"},
                    },
                ],
            ),
            {
                "labels": file('a="1"\nb="2"', 0o644),
                "notes": file('note="say \\"hi\\""', 0o644),
                "memory": file("64", 0o644),
            },
            id="fields-of-the-pod",
        ),
        pytest.param(
            source(
                "projected",
                sources=[
                    {"secret": {"name": "pass"}},
                    {"serviceAccountToken": {"path": "token", "expirationSeconds": 3607}},
                    {"downwardAPI": {"items": [{"path": "where", "fieldRef": {"fieldPath": "metadata.namespace"}}]}},
                ],
            ),
            {"password": file("s3cret", 0o644), "token": file("eyJ"), "where": file("shop", 0o644)},
            id="projected",
        ),
    ],
)
def test_what_belongs_into_a_volume(volume: Obj, found: Files | None) -> None:
    assert files(volume) == found


def test_a_group_that_the_pod_names_can_read() -> None:
    found = files(source("secret", secretName="pass", defaultMode=0o400), securityContext={"fsGroup": 2000})
    assert found == {"password": Inode(FILE, "s3cret", 0o440, gid=2000)}


def test_files_lie_behind_a_link_that_is_turned_at_once() -> None:
    wanted = {"color": file("blue"), "ui/size": file("9")}
    tree = atomic_layout(wanted, {"metadata": META, "spec": {}}, 1_767_225_600.0)
    folder = tree["/..data"].data
    assert folder.startswith("..2026_01_01_00_00_00.")
    assert (tree["/color"].data, tree["/ui"].data, tree[f"/{folder}/ui"].kind) == (
        "..data/color",
        "..data/ui",
        DIRECTORY,
    )
    assert files_in(tree) == wanted
    assert real_path(tree.get, "ui/size", is_root=False) == f"/{folder}/ui/size"


@pytest.mark.parametrize(
    ("context", "token"),
    [
        ({"runAsUser": 1000}, Inode(FILE, "eyJ", 0o600, uid=1000)),
        ({"fsGroup": 2000}, Inode(FILE, "eyJ", 0o640, gid=2000)),
    ],
)
def test_a_token_is_readable_only_by_the_user_or_group_of_the_pod(context: Obj, token: Inode) -> None:
    volume = source("projected", sources=[{"serviceAccountToken": {"path": "token"}}])
    assert files(volume, securityContext=context) == {"token": token}


def test_the_service_account_s_volume_and_unused_ones_are_not_written() -> None:
    account = {"projected": {"sources": [{"serviceAccountToken": {}}, {"configMap": {}}, {"downwardAPI": {}}]}}
    volumes = [{"name": name, **account} for name in ("kube-api-access-x", "own", "unused")]
    containers = [{"name": "c", "volumeMounts": [{"name": "kube-api-access-x"}, {"name": "own"}]}]
    assert [each["name"] for each in projected_volumes({"spec": {"containers": containers, "volumes": volumes}})] == [
        "own"
    ]
