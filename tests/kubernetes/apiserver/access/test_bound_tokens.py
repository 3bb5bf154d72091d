"""A ServiceAccount token is valid only while the object that it is bound to exists."""

import base64

import pytest

from core.lib.kube.errors import BadRequest, Conflict, NotFound
from tests.support.world import World

INVALIDATED = "[invalid bearer token, service account token has been invalidated]"
NODE_NAME = "authentication.kubernetes.io/node-name"


@pytest.fixture
def cluster(db):
    return World(members=1, workers=1)


def token_for(cluster, kind, name, account="default", **reference):
    spec = {"audiences": ["vault"], "boundObjectRef": {"apiVersion": "v1", "kind": kind, "name": name, **reference}}
    return cluster.api("create", "serviceaccounts", "default", account, {"spec": spec}, subresource="token")["status"][
        "token"
    ]


def review(cluster, token, audiences=("other", "vault")):
    body = {"spec": {"token": token, "audiences": list(audiences)}}
    return cluster.api("create", "tokenreviews.authentication.k8s.io", body=body)["status"]


@pytest.mark.parametrize(("kind", "namespace"), [("Secret", "default"), ("Node", "")])
def test_deleting_the_object_revokes_the_token(cluster, kind, namespace):
    resource, metadata = f"{kind.lower()}s", {"namespace": namespace, "name": "anchor"}
    cluster.create(resource, {"metadata": dict(metadata)})
    token = token_for(cluster, kind, "anchor")
    status = review(cluster, token)
    assert (status["audiences"], NODE_NAME in status["user"]["extra"]) == (["vault"], kind == "Node")
    assert 'audiences ["vault"] is invalid for the target audiences ["a"]' in review(cluster, token, "a")["error"]
    cluster.api("delete", resource, namespace, "anchor")
    assert review(cluster, token) == {"user": {}, "error": INVALIDATED}
    cluster.create(resource, {"metadata": metadata})
    assert "does not match" in review(cluster, token)["error"]


def test_a_finalizer_keeps_a_token_valid_for_only_a_minute(cluster):
    cluster.create("secrets", {"metadata": {"namespace": "default", "name": "a", "finalizers": ["example.com/a"]}})
    token = token_for(cluster, "Secret", "a")
    cluster.api("delete", "secrets", "default", "a")
    assert review(cluster, token)["authenticated"]
    cluster.run(62)
    assert review(cluster, token)["error"] == INVALIDATED


def test_the_token_of_a_pod_names_its_node_and_needs_its_service_account(cluster):
    spec = {"nodeName": "worker-1", "containers": [{"name": "a", "image": "nginx"}]}
    cluster.create("pods", {"metadata": {"namespace": "default", "name": "a"}, "spec": spec})
    cluster.create("serviceaccounts", {"metadata": {"namespace": "default", "name": "other"}})
    token = token_for(cluster, "Pod", "a")
    cluster.api("delete", "nodes", "", "worker-1")
    assert review(cluster, token)["user"]["extra"][NODE_NAME] == ["worker-1"]
    with pytest.raises(BadRequest, match="different serviceaccount name"):
        token_for(cluster, "Pod", "a", "other")
    with pytest.raises(Conflict):
        token_for(cluster, "Pod", "a", uid="1")
    with pytest.raises(NotFound):
        token_for(cluster, "Pod", "b")


def test_a_token_secret_gets_a_token_that_ends_with_it(cluster):
    metadata = {"namespace": "default", "name": "a", "annotations": {"kubernetes.io/service-account.name": "default"}}
    assert "data" not in cluster.create(
        "secrets", {"metadata": metadata, "type": "kubernetes.io/service-account-token"}
    )
    data = cluster.get("secrets", "default", "a")["data"]
    assert set(data) == {"ca.crt", "namespace", "token"}
    token = base64.b64decode(data["token"]).decode()
    assert review(cluster, token, ())["user"]["username"] == "system:serviceaccount:default:default"
    cluster.api("delete", "secrets", "default", "a")
    assert review(cluster, token, ())["error"] == INVALIDATED
