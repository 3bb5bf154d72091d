"""An exercise opens on the cluster that its start was captured from."""

import json

import pytest

from core.lib.kube.pods import is_ready
from core.teaching.history_scripts.exercise_placeholders import SecretFilter
from core.teaching.history_scripts.jobs import Refused
from core.teaching.history_scripts.starts import describe_start, start_of
from tests.support.teaching.applications import QUIZ, imported, outcomes, sentences
from tests.support.teaching.links import cluster_after, link_of, opened
from tests.support.teaching.recordings import played_in_demo, played_in_drill, played_in_lab
from tests.support.web.dashboard.hand import kubectl
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

KINDS = [played_in_lab, *(pytest.param(each, marks=pytest.mark.soak) for each in (played_in_drill, played_in_demo))]
FILTER = SecretFilter(b"key")
OFFERS = """
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: offers.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: offers, kind: Offer}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
---
apiVersion: example.com/v1
kind: Offer
metadata: {name: spring, namespace: shop}
"""
SHOP = """
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: page, namespace: shop}
spec:
  selector: {matchLabels: {app: page}}
  template:
    metadata: {labels: {app: page}}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        volumeMounts: [{name: html, mountPath: /usr/share/nginx/html}]
      volumes: [{name: html, hostPath: {path: /srv/html}}]
---
apiVersion: v1
kind: Service
metadata: {name: page, namespace: shop}
spec: {selector: {app: page}, ports: [{port: 80}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: page, namespace: shop}
spec:
  parentRefs: [{name: front}]
  rules: [{backendRefs: [{name: page, port: 80}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: client, namespace: shop}
spec:
  containers:
  - {name: main, image: busybox, command: [sleep, "9999"], env: [{name: DB_PASSWORD, value: hunter-1}]}
"""


@pytest.mark.parametrize("play", KINDS)
def test_an_imported_application_works_without_its_notes(play, tmp_path):
    with imported(QUIZ | {"merger-plans.yaml": "a: 1"}) as cluster:
        start = describe_start(cluster.state(), FILTER)
    assert "merger-plans" not in json.dumps([start.objects, start.setup])
    with play(tmp_path, start, "> settle\n") as (cluster, _):
        assert all(map(is_ready, cluster.all("pods", "default")))
        assert outcomes(cluster) == {"success"}
        assert sentences(cluster) == []
        cluster.shell("kubectl scale statefulset db --replicas=0")
        assert "success" not in outcomes(cluster), "the stand-in calls the database"


@pytest.mark.soak
def test_a_link_has_the_storage_class_of_an_import():
    with imported(QUIZ) as cluster:
        link = link_of(cluster)
    with opened(link) as cluster:
        assert outcomes(cluster) == {"success"}


@pytest.mark.soak
@pytest.mark.parametrize("play", [played_in_lab, played_in_drill, played_in_demo])
def test_namespaces_add_ons_custom_objects_and_pages_on_nodes_are_kept(play, tmp_path):
    with imported({"shop.yaml": SHOP}) as cluster:
        cluster.shell("kubectl apply -f -", OFFERS.partition("---")[0])
        cluster.shell("kubectl apply -f -", OFFERS)
        cluster.shell("kubectl run late -n shop --image=nginx:1.27 --env=API_TOKEN=hunter-2")
        cluster.run(20)
        start = describe_start(cluster.state(), FILTER)
    assert "hunter" not in json.dumps([start.objects, start.setup])
    with play(tmp_path, start, "> settle\n> kubectl get offers -n shop\n") as (cluster, output):
        assert "spring" in output
        assert [is_ready(pod) for pod in cluster.all("pods", "shop")] == [True] * 3
        assert outcomes(cluster) == {"success"}


@pytest.mark.soak
def test_a_changed_file_of_a_node_is_kept(tmp_path):
    manifest = "/etc/kubernetes/manifests/kube-scheduler.yaml"
    edit = f"> ssh control-plane-1 sudo sed -i s/leader-elect=/leader-elekt=/ {manifest}\n> run 40s\n"
    with cluster_after(edit, members=1, workers=1, layout="kubeadm") as cluster:
        start = describe_start(cluster.state(), FILTER)
    with played_in_demo(tmp_path, start, f"> ssh control-plane-1 sudo cat {manifest}\n") as (_, output):
        assert "leader-elekt" in output


@pytest.mark.soak
def test_the_author_learns_what_a_placeholder_cannot_replace(rf):
    world = World(members=1, workers=0)
    kubectl(world, """create secret generic files --from-literal='config={"user": "hunter-1"}'""")
    start = start_of(rf.post("/"), world.cluster)
    assert "hunter" not in json.dumps(start.objects)
    assert [note.partition(" in ")[0] for note in start.omitted] == ["Not included: The content of config"]


def test_the_author_learns_that_built_images_and_volumes_lose_their_content():
    volume = "{capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /data}}"
    script = f"""\
> echo FROM nginx > Dockerfile; docker build -t mine:1 .
> echo '{{apiVersion: v1, kind: PersistentVolume, metadata: {{name: data}}, spec: {volume}}}' > volume.yaml
> sed -i '1i # A volume' volume.yaml; kubectl apply -f volume.yaml
"""
    with cluster_after(script, members=1, workers=1) as cluster:
        start = describe_start(cluster.state(), FILTER)
    assert start.omitted == ["The images that you have built", "The files in persistent volumes"]


def test_a_hidden_fault_is_not_captured(rf, monkeypatch):
    monkeypatch.setattr("core.teaching.history_scripts.jobs.hidden_in", lambda cluster: {"scheduler": "stopped"})
    with pytest.raises(Refused, match="hides a fault"):
        start_of(rf.post("/"), World(members=1, workers=0).cluster)
