"""One rollout through a real instance, with nothing but Python: the API, Celery's workers, Redis and the feed."""

import json

import pytest
import requests
from kubernetes import client, config, watch
from websockets.sync.client import connect

pytestmark = [pytest.mark.quick, pytest.mark.timeout(180)]

DEPLOYMENT = {
    "metadata": {"name": "web"},
    "spec": {
        "replicas": 2,
        "selector": {"matchLabels": {"app": "web"}},
        "template": {
            "metadata": {"labels": {"app": "web"}},
            "spec": {"containers": [{"name": "web", "image": "nginx:1.27"}]},
        },
    },
}


def test_the_client_and_the_feed_see_the_same_rollout(empty_machine):
    cluster = empty_machine.create_cluster("client", workers=2, profile="instant")
    address = f"127.0.0.1:{empty_machine.port}"
    revision, sequence = requests.get(f"http://{address}/clusters/client/snapshot.json", timeout=60).json()["at"]
    feed_url = f"ws://{address}/ws/clusters/client/?since={revision}.{sequence}"
    with (
        connect(feed_url, origin=f"http://{address}") as feed,
        config.new_client_from_config(str(cluster.kubeconfig)) as connection,
    ):
        apps = client.AppsV1Api(connection)
        apps.create_namespaced_deployment("default", DEPLOYMENT)
        events = watch.Watch().stream(apps.list_namespaced_deployment, "default", timeout_seconds=120)
        assert any(event["object"].status.ready_replicas == 2 for event in events)
        events.close()

        pods = client.CoreV1Api(connection).list_namespaced_pod("default").items
        expected = {f"default/{pod.metadata.name}": pod.spec.node_name for pod in pods}
        assert len(expected) == 2
        shown = {}
        while shown != expected:
            for resource, key, state, *_ in json.loads(feed.recv(60)).get("objects", []):
                if resource == "pods" and key.startswith("default/"):
                    shown[key] = state.get("node")
