"""Which manifests count as data stores."""

import pytest

from core.analysis.references.stores import is_idle, store_of

pytestmark = pytest.mark.quick

CLAIM = {"mount": "/data", "source": "persistentVolumeClaim"}


def workload(image, name="app", kind="StatefulSet", mount="", source="emptyDir", **container):
    container |= {"name": "main", "image": image, "volumeMounts": [{"name": "v", "mountPath": mount}] * bool(mount)}
    spec = {
        "containers": [container],
        "volumes": [{"name": "v", source: {}}, {"name": "c", "configMap": {"name": "c"}}],
    }
    return {"kind": kind, "metadata": {"name": name}, "spec": {"template": {"spec": spec}}}


@pytest.mark.parametrize(
    ("image", "needs_majority"),
    [
        ("zookeeper:3.9", True),
        ("registry:5000/confluentinc/cp-zookeeper:7@sha256:00", True),
        ("quay.io/coreos/etcd:v3.5", True),
        ("cockroachdb/cockroach:v24", False),
        ("bitnami/mariadb-galera", False),
        ("mariadb:11", False),
        ("hashicorp/vault", False),
        ("apache/kafka", False),
        ("nats:2", False),
        ("elasticsearch:8", False),
        ("redis:7", False),
        ("bitnami/redis-sentinel", False),
    ],
)
def test_which_stores_are_judged_by_their_majority(image, needs_majority):
    assert store_of(workload(image)).needs_majority == needs_majority


@pytest.mark.parametrize(
    "image", ["mongo-express", "acme/redis_exporter", "hashicorp/vault-k8s", "minio/mc", "nats-box", "acme/flask-mysql"]
)
def test_the_tools_of_a_store_are_no_stores(image):
    assert store_of(workload(image)) is None


def test_clients_with_the_image_of_a_store_are_no_stores():
    assert store_of(workload("hashicorp/consul", "consul-client")) is None
    assert store_of(workload("postgres", command=["sleep", "infinity"])) is None
    assert not is_idle(workload("postgres", command=["sh", "-c", "sleep 5; postgres"]))


@pytest.mark.parametrize(
    ("obj", "is_ephemeral", "volume"),
    [
        (workload("postgres:16"), True, ""),
        (workload("postgres:16", mount="/var/run/postgresql"), True, ""),
        (workload("postgres:16", mount="/var/lib/postgresql/data"), True, "v"),
        (workload("postgres:16", mount="/var/lib/postgresql/data", source="persistentVolumeClaim"), False, ""),
        (workload("postgres:16", **CLAIM), True, ""),
        (workload("mysql:8", **CLAIM), True, ""),
        (workload("mongo:7", **CLAIM), False, ""),
        (workload("mysql:8", args=["--datadir=/data"], **CLAIM), False, ""),
        (workload("postgres:16", env=[{"name": "PGDATA", "value": "/data/pg"}], **CLAIM), False, ""),
        (workload("postgres:16", env=[{"name": "PGDATA", "value": "/database"}], **CLAIM), True, ""),
        (workload("postgres:16", env=[{"name": "PGDATA", "value": "$(ROOT)/pg"}], **CLAIM), False, ""),
        (workload("postgres:16", envFrom=[{"secretRef": {"name": "db"}}], **CLAIM), False, ""),
        (workload("redis", mount="/data"), True, "v"),
        (workload("redis", "cache", mount="/data"), False, "v"),
        (workload("redis", mount="/tmp"), False, ""),
        (workload("acme/shop", env=[{"name": "DB", "value": "sqlite:///shop"}]), True, ""),
    ],
)
def test_where_a_store_keeps_its_data(obj, is_ephemeral, volume):
    store = store_of(obj)
    assert (store.is_ephemeral, store.volume) == (is_ephemeral, volume)
