"""A copied link gives the same incidents in a new cluster, and reveals neither a Secret nor a hidden cause."""

import re
from base64 import b64encode
from hashlib import sha256
from html import unescape
from random import Random

import pytest

from core.analysis.incidents.grouping import incidents
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.instance.paths import ROOT
from core.models import ChaosExperiment, Cluster, Exam, LabRun
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.history_scripts.timeline import Step, with_waits
from core.teaching.links.description import parse_description
from core.teaching.links.fragments import cluster_fragment
from core.teaching.links.setup import set_up
from core.teaching.scripts.virtual_cluster import START, ScriptFailed, VirtualCluster
from tests.support.soak import cases
from tests.support.teaching.classroom.people import student_in
from tests.support.teaching.links import cluster_after, link_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

APPLICATION = """\
> kubectl create namespace shop
> kubectl -n shop create secret generic db --from-literal=password=hunter-2000
> kubectl -n shop create deployment web --image=nginx:1.27 --replicas=2
> kubectl -n shop expose deployment web --port=80
> kubectl -n shop create deployment cache --image=redis:7
> kubectl -n shop set env deployment/cache --from=secret/db URL=redis://:hunter-2000@cache
> run 30s
> node=$(kubectl -n shop get pods -l app=cache -o jsonpath='{.items[0].spec.nodeName}')
> pod=$(kubectl -n shop get pods -l app=web -o jsonpath='{.items[1].metadata.name}')
"""
MISTAKES = (
    "kubectl -n shop set image deployment/web nginx=nginx:1.72",
    "kubectl -n shop set selector service/web app=wbe",
    "kubectl -n shop set resources deployment/web --requests=cpu=64",
    "kubectl -n shop run job --image=busybox:1.36 -- false",
    "kubectl -n shop create deployment api --image=nginx:lates",
    """kubectl -n shop patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'""",
    "kubectl -n shop create quota small --hard=pods=3 && kubectl -n shop scale deployment web --replicas=4",
)
FAULTS = (
    "kill node/$node",
    "kill node/$node\n> run 400s",
    "kill kubelet/$node",
    "partition node/$node apiserver",
    "kill scheduler\n> kubectl -n shop scale deployment cache --replicas=3",
    "kill controller-manager\n> kubectl -n shop scale deployment cache --replicas=2",
    "kill etcd-0\n> kill etcd-1",
    "exhaust node/$node disk",
    "delay pod/shop/$pod 300ms",
    "pause kube-proxy/$node",
)
NETWORK_CHAOS = """\
> kubectl apply -f /usr/share/addons/chaos-mesh.yaml
> run 5s
> kubectl apply -f -
| apiVersion: chaos-mesh.org/v1alpha1
| kind: NetworkChaos
| metadata: {name: slow, namespace: shop}
| spec: {action: delay, mode: all, selector: {labelSelectors: {app: web}}, delay: {latency: 200ms}}
> run 20s
"""
STATEFUL = """\
> kubectl apply -f -
| apiVersion: apiextensions.k8s.io/v1
| kind: CustomResourceDefinition
| metadata: {name: teas.example.com}
| spec:
|   group: example.com
|   scope: Namespaced
|   names: {kind: Tea, plural: teas}
|   versions:
|   - name: v1
|     served: true
|     storage: true
|     schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
| ---
| apiVersion: apps/v1
| kind: StatefulSet
| metadata: {name: db}
| spec:
|   replicas: 2
|   selector: {matchLabels: {app: db}}
|   template:
|     metadata: {labels: {app: db}}
|     spec: {containers: [{name: db, image: "redis:7", volumeMounts: [{name: data, mountPath: /data}]}]}
|   volumeClaimTemplates:
|   - metadata: {name: data}
|     spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
> run 60s
> echo '{"apiVersion":"example.com/v1","kind":"Tea","metadata":{"name":"sencha"}}' | kubectl create -f -
> node=$(kubectl get pod db-1 -o jsonpath='{.spec.nodeName}')
> kill node/$node
> take-over scheduler
> run 70s
"""
FILE_EDITS = """\
> ssh control-plane-1 "sudo sed -i 's|/scheduler.conf|/schedular.conf|' /etc/kubernetes/manifests/kube-scheduler.yaml"
> ssh worker-1 "sudo sed -i 's|pki/ca.crt|pki/cb.crt|' /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"
> run 90s
"""


def incidents_of(cluster):
    """Return the problems of each incident. Generated names, times and the stages of a back-off can differ."""

    def comparable(problem):
        text = re.sub(r"-[a-z0-9]{6,10}-[a-z0-9]{5}\b", "", problem.text)
        return re.sub(r"\d+ (s|min)\b", "", text).replace("ErrImagePull", "ImagePullBackOff")

    cluster.cluster.reread()
    view = ClusterView.bare(cluster.cluster, cluster.now())
    return sorted(sorted(map(comparable, each.problems)) for each in incidents(view))


def assert_same_incidents(original):
    with original:
        expected = incidents_of(original)
        copy = link_of(original)
    assert expected
    assert cluster_fragment(copy.text)
    assert "hunter-2000" not in copy.text
    assert b64encode(b"hunter-2000").decode() not in copy.text
    with VirtualCluster.restore(set_up(parse_description(copy.text), START + 86_400)) as opened:
        assert incidents_of(opened) == expected, copy.text.partition("---")[0]
    assert (copy.missing, copy.added, copy.differences) == ([], [], [])
    return copy


@pytest.mark.parametrize("seed", cases(1, 20))
def test_a_link_gives_the_same_incidents_in_a_new_cluster(seed):
    random = Random(seed)
    mistake, fault = MISTAKES[seed % len(MISTAKES)], FAULTS[seed % len(FAULTS)]
    script = f"{APPLICATION}> {mistake}\n> run {random.randint(40, 90)}s\n> {fault}\n> run {random.randint(60, 120)}s"
    copy = assert_same_incidents(cluster_after(script, seed=random.randrange(10_000), workers=random.randint(2, 4)))
    assert copy.omitted == ["The data of Secrets, which is replaced with placeholders"]


@pytest.mark.soak
def test_a_link_repeats_an_experiment_of_chaos_mesh():
    assert_same_incidents(cluster_after(APPLICATION + NETWORK_CHAOS, members=1, workers=1))


def test_a_link_has_custom_resources_volumes_and_roles():
    copy = assert_same_incidents(cluster_after(STATEFUL, members=1))
    assert "name: sencha" in copy.text
    assert "> take-over scheduler" in copy.text
    assert copy.omitted == []


def test_the_example_in_the_manual_opens():
    example = re.search(r"```yaml\n(.*?)```", (ROOT / "docs/reference/links.md").read_text(), re.DOTALL)[1]
    with VirtualCluster.restore(set_up(parse_description(example), START)) as cluster:
        assert "Node worker-1: not responding" in incidents_of(cluster)[0]


@pytest.mark.soak
def test_a_link_repeats_the_edits_of_a_node_s_files():
    copy = assert_same_incidents(cluster_after(FILE_EDITS, members=1, workers=1, layout="kubeadm"))
    assert "schedular.conf" in copy.text
    assert copy.omitted == []


def test_what_a_new_cluster_refuses_is_omitted_and_named():
    script = "> kubectl create namespace shop\n> run 5s\n> kubectl -n shop run root --image=nginx:lates\n> run 40s\n"
    script += "> kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted"
    with cluster_after(script, members=1, workers=1) as original:
        copy = link_of(original)
    assert copy.omitted[0].startswith("Pod root, which a new cluster rejects")
    assert copy.missing[0].startswith("Pod shop/root")
    assert set_up(parse_description(copy.text), START)


def test_a_placeholder_in_a_failing_deployment_starts_no_rollout():
    script = "> kubectl create secret generic db --from-literal=password=hunter-2000\n"
    script += "> kubectl create deployment api --image=nginx:lates -- serve --password=hunter-2000\n> run 40s"
    copy = assert_same_incidents(cluster_after(script, members=1, workers=1))
    assert "kubectl patch" not in copy.text


def test_the_dialog_does_not_call_the_failed_requests_of_the_original_new(client):
    script = "> kubectl create deployment web --image=nginx:1.27 --replicas=2\n"
    script += "> kubectl expose deployment web --port=80\n> kubectl annotate service web cluster-viz.dev/users=12\n"
    script += "> run 40s\n> kill node/worker-2\n> run 20s"
    with cluster_after(script, members=1, workers=2) as original:
        assert "% of requests fail" in str(incidents_of(original))
        original.save()
        Cluster.objects.update(clock_base=original.now(), paused=True)
        copy = client.get(f"/clusters/{original.cluster.name}/link").context["copy"]
    assert (copy.missing, copy.added) == ([], [])


def test_a_fault_that_stops_the_api_comes_last_and_waits_are_limited():
    steps = [Step(0, ("kill etcd-0",), stops_api=True), Step(10, ("kill scheduler",)), Step(5000, ("kill node/a",))]
    expected = ["kill scheduler", "run 60s", "kill node/a", "kill etcd-0", "run 420s"]
    assert list(with_waits(steps, now=9000)) == expected


def paused_world():
    world = World(members=1, workers=1)
    Cluster.objects.update(clock_base=world.now, paused=True)
    return world


def test_the_dialog_shows_the_whole_text_and_its_link_opens(client, settings):
    settings.PLAY_URL = "https://example.edu/play/"
    world = paused_world()
    metadata = {"name": "db", "namespace": "default"}
    world.create("secrets", {"metadata": metadata, "stringData": {"password": "hunter-2000"}})
    world.create("configmaps", {"metadata": {"name": "page", "namespace": "default"}, "data": {"a": "</pre><b>"}})
    assert "Copy a link to this cluster" in client.get("/clusters/test/").text
    page = client.get("/clusters/test/link?view=traffic").text
    text = unescape(re.search(r"<pre[^>]*>(.*)</pre>", page, re.DOTALL)[1])
    assert f'value="https://example.edu/play/#{cluster_fragment(text)}"' in page
    for expected in ("cannot recognize an unmarked password", "The data of Secrets", "Copy embed code"):
        assert expected in page
    assert "<b>" not in page
    assert "seed" not in text
    assert client.post("/link/cluster", {"text": text}).url == "/clusters/link/?level=traffic"


def test_a_state_that_is_too_large_for_a_link_is_offered_as_a_file(client):
    noise = "".join(sha256(bytes([number % 256, number // 256])).hexdigest() for number in range(1000))
    paused_world().create("configmaps", {"metadata": {"name": "big", "namespace": "default"}, "data": {"a": noise}})
    response = client.get("/clusters/test/link")
    assert "too large for a link" in response.text
    assert "Copy link" not in response.text
    assert client.post("/link/cluster", {"text": response.context["copy"].text}).url == "/clusters/link/"


def test_a_cluster_with_too_many_objects_is_refused_with_the_limit(client):
    world = paused_world()
    for number in range(201):
        world.create("secrets", {"metadata": {"name": f"s{number}", "namespace": "default"}})
    assert "a link can have at most 200 objects" in client.get("/clusters/test/link").text


def test_a_repeated_write_counts_against_the_limit_of_pods():
    script = "> kill controller-manager\n> run 5s\n> kubectl create deployment web --image=nginx:1.27 --replicas=5000\n"
    with (
        cluster_after(script, members=1, workers=1) as original,
        pytest.raises(ScriptFailed, match="at most 2000 Pods"),
    ):
        link_of(original)


@pytest.mark.parametrize(
    "kind", ["assignment", "exam", "fork in a class", "hidden fault", "hidden part", "hidden cause"]
)
def test_assigned_work_and_hidden_causes_get_no_link(client, kind):
    cluster = paused_world().cluster
    run = LabRun.objects.create(cluster=cluster, lab="basics-pods")
    if kind == "assignment":
        student_in(cluster, "Ada", "basics-pods")
    elif kind == "exam":
        Exam.objects.create(name="cka", seed=1, started=0, deadline=1).tasks.create(number=1, seed=1, run=run)
    elif kind == "fork in a class":
        cluster.forked_in.create(code="ABCDE", opened=0)
    elif kind == "hidden fault":
        ChaosExperiment.objects.create(cluster=cluster, began=0, hides=["scheduler"])
    elif kind == "hidden cause":  # you have gone back to a step that you skipped, so the run has no fog
        steps = lab_named("why-three").steps
        LabRun.objects.update(lab="why-three", step=[step.hides_cause for step in steps].index(True))
    else:
        LabRun.objects.update(fog={"scheduler": "later"})
    refused = ["link"] if kind.startswith("hidden") else ["link", "exercise-link"]
    for response in (client.get(f"/clusters/test/{route}") for route in refused):
        assert response.status_code == 409
        assert "link-address" not in response.text
        assert "link-text" not in response.text


def test_an_installation_without_a_site_links_to_itself_and_offers_no_embed(client):
    LabRun.objects.create(cluster=paused_world().cluster, lab="basics-pods")
    page = client.get("/clusters/test/exercise-link").text
    assert 'value="http://testserver/link/#check=76e2&amp;lab=basics-pods"' in page
    assert "Copy embed code" not in page
