"""The document of the Application view: what it draws, what it folds, and what it never reveals."""

import re
from base64 import b64encode
from dataclasses import replace

import pytest
from django.urls import reverse

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.lib.kube.errors import AlreadyExists
from core.lib.kube.objects import clone, owner_reference
from core.lib.kube.resources import REGISTRY
from core.simulator.faults import act
from core.teaching.exercise_format.loading.loader import read_lab
from core.web.common.access.rights import Permission
from core.web.dashboard.application.cards import Cards
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.fields import field_row, field_rows
from core.web.dashboard.application.objects import objects_of, subject_of
from core.web.dashboard.inspect.panel_access import as_seen
from core.web.dashboard.recording.page import content_of
from core.web.dashboard.recording.period import period_of
from tests.support.kinds import examples, row_of
from tests.support.soak import in_soak
from tests.support.teaching.labs.catalog import CATALOGUE
from tests.support.teaching.labs.pictures import Pictures, text_of
from tests.support.upgrade.clusters import run
from tests.support.web.dashboard.hand import kubectl
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

# Each marker has a capital Z, which no generated name has, and is too short for a recording's search for values.
MANIFEST = b"""
{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {PASSWORD: Zs1}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {GREETING: Zv1, page: Zf1}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      volumes: [{name: db, secret: {secretName: db}}, {name: settings, configMap: {name: settings}}]
      initContainers: [{name: prepare, image: "busybox:1.37", command: ["true"]}]
      containers:
        - name: nginx
          image: nginx:1.27
          envFrom: [{secretRef: {name: db}}]
          env:
            - {name: GREETING, valueFrom: {configMapKeyRef: {name: settings, key: GREETING}}}
            - {name: URL, value: "Zl1:$(PASSWORD)"}
            - {name: EXTRA, valueFrom: {configMapKeyRef: {name: extra, key: a, optional: true}}}
          volumeMounts: [{name: db, mountPath: /db}, {name: settings, mountPath: /page, subPath: page}]
          readinessProbe: {httpGet: {port: 80, path: "/?Zp1"}}
"""
INGRESS = "object/ingresses.networking.k8s.io/default/shop"


@played_once
def _changed_configuration():
    world = World(members=1, workers=2)
    kubectl(world, "apply -f -", stdin=MANIFEST)
    kubectl(world, "create ingress shop --rule=shop.example/*=web:80 --rule=shop.example/api=api:80")
    world.run(40)
    kubectl(world, """patch configmap settings -p '{"data": {"GREETING": "Zv2", "page": "Zf2"}}'""")
    kubectl(world, """patch secret db -p '{"stringData": {"PASSWORD": "Zs2"}}'""")
    return world


@pytest.fixture
def world():
    world = _changed_configuration()
    run(world, 1)
    return world


def drawn(world, *focus, **query):
    return document_of(ClusterView.of(world.cluster), Query(focus, **query))


def pods_in(document):
    return [card for card in document.cards if card.object.startswith("pods/")]


def joined(document, state):
    rows = {(card.id, row.id): f"{row.key} {row.value}" for card in document.cards for row in card.rows}
    ends = [
        (edge.source, edge.source_row, edge.target, edge.target_row) for edge in document.edges if edge.state == state
    ]
    return {(rows.get(each[:2], each[0]), rows.get(each[2:], each[2])) for each in ends}


def every_document(view):
    """The overview and the focus on each card, with all cards closed and with all open."""
    cards = document_of(view, Query()).cards
    focuses = [[], *([card.subject] for card in cards)]
    return [
        document_of(view, Query(focus, opened)) for focus in focuses for opened in ([], [card.id for card in cards])
    ]


def markers(documents):
    assert not any(b64encode(value).decode() in repr(documents) for value in (b"Zs1", b"Zs2"))
    return set(re.findall(r"Z[a-z]\d", repr(documents)))


def test_a_stale_variable_is_joined_to_its_key(world):
    assert ("GREETING: Zv2", "$GREETING Zv1") in joined(drawn(world, "object/configmaps/default/settings"), "stale")


def test_a_broken_reference_shows_both_values_or_its_missing_target(world):
    for document in (drawn(world), drawn(world, INGRESS)):
        assert joined(document, "broken") == {
            ("targetPort: 8080", "listens on 80"),
            ("/api → api:80", "service/default/api"),
        }
        assert [card.name for card in document.cards if card.is_missing] == ["api"]


def test_a_probe_of_the_wrong_port_shows_both_ports_on_one_card(world):
    container = {"name": "nginx", "image": "nginx:1.27", "readinessProbe": {"tcpSocket": {"port": 81}}}
    world.create("pods", {"metadata": {"name": "lone", "namespace": "default"}, "spec": {"containers": [container]}})
    run(world, 10)
    document = drawn(world, "container/default/lone/nginx")
    assert [row.value for row in document.cards[0].rows if row.tone == "bad"] == [":81", "80"]
    assert document.notes == ["lone: The Pod listens on 80, not on 81."]


def test_the_line_from_a_service_to_an_unready_pod_waits(world):
    kubectl(world, "expose deployment web --name=front --port=80")
    kubectl(world, "run unready --image=nginx:missing --labels=app=web")
    run(world, 5)
    document = drawn(world, "service/default/front", "pod/default/*")
    edges = [
        edge for edge in document.edges if edge.source == "service/default/front" and "selector" in edge.source_row
    ]
    assert {(edge.target == "pod/default/unready", edge.state) for edge in edges} == {(True, "waiting"), (False, "met")}
    assert [card.name for card in drawn(world, "service/default/front").cards if card.is_subject] == ["front"]


def test_equal_pods_are_a_stack_until_they_differ(world):
    (stack,) = pods_in(drawn(world))
    assert (stack.kind, stack.name) == ("3 Pods of Deployment", "web")
    assert "object/deployments.apps/default/web" in stack.subjects
    world.api("delete", *stack.object.split("/"))
    run(world, 100)
    assert sorted(card.count for card in pods_in(drawn(world))) == [1, 2]


def test_an_open_stack_shows_each_pod_and_the_containers_in_start_order(world):
    pods = pods_in(drawn(world, opened=[pods_in(drawn(world))[0].id]))
    (rows,) = (card.rows for card in pods if card.is_open)
    assert len(pods) == 3
    assert [row.key for row in rows if row.is_heading] == ["Init container prepare", "Container nginx"]
    assert [row.note for row in rows if row.is_heading] == ["Completed", "Running"]
    assert {"$URL", "$PASSWORD", "/db/PASSWORD", "readinessProbe:"} <= {row.key for row in rows}


def test_a_failed_node_adds_no_owners_to_the_overview(world):
    act(world.cluster, "kill", "node/worker-2", now=world.clock.now)
    run(world, 2)
    document = drawn(world)
    tones = {card.id: card.tone for card in pods_in(document)}
    assert len(tones) == 2
    assert "bad" in tones.values()
    assert not {"Deployment", "ReplicaSet"} & {card.kind for card in document.cards}
    assert not [edge for edge in document.edges if edge.source in tones and edge.target in tones]


def test_a_rollout_shows_both_replicasets(world):
    kubectl(world, "set image deployment/web nginx=nginx:1.72")
    run(world, 20)
    document = drawn(world, "object/deployments.apps/default/web")
    assert [card.kind for card in document.cards].count("ReplicaSet") == 2
    assert {(card.count, card.tone) for card in pods_in(document)} == {(3, ""), (1, "bad")}


@pytest.mark.parametrize("options", [{}, in_soak({"layout": "kubeadm"})])
def test_system_objects_are_drawn_only_as_subjects(options):
    world = World(members=1, workers=1, **options)
    run(world, 5)
    assert [card.id for card in drawn(world).cards] == []
    assert [card.name for card in drawn(world, "service/default/kubernetes").cards] == ["kubernetes"]


def test_every_kind_has_a_card(world):
    webhook = {"name": "check.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"]}
    webhook["clientConfig"] = {"service": {"namespace": "default", "name": "web"}}
    for example in examples():
        obj = example | {"webhooks": [webhook]} if example["kind"].endswith("WebhookConfiguration") else example
        try:
            world.create(row_of(obj).name, obj)
        except AlreadyExists:
            continue
    view = ClusterView.of(world.cluster)
    described = set()
    for address in {address[0]: address for address in objects_of(view)}.values():
        subject = subject_of(address)
        (card,) = (card for card in document_of(view, Query([subject], [subject])).cards if card.subject == subject)
        if card.status or any(row.path[:1] != ("metadata",) for row in card.rows):
            described.add(address[0])
    creatable = {name for name, row in REGISTRY.items() if row.is_stored and not row.stored_as}
    assert creatable - described == {"events", "serviceaccounts"}  # an account is little more than its name


def test_a_focus_chooses_fields_but_cannot_name_a_hidden_one(world):
    (card,) = pods_in(drawn(world, "pod/default/web-*#readinessProbe+$GREETING"))
    assert [row.key for row in card.rows] == ["Container nginx", "$GREETING", "readinessProbe:"]
    assert not markers(drawn(world, "object/secrets/default/db#data+metadata+annotations")) & {"Zs1", "Zs2"}


def test_a_label_keeps_its_key(world):
    kubectl(world, "label configmap settings name=a key=b value=c")
    (card,) = drawn(world, "object/configmaps/default/settings#labels").cards
    assert {(row.key, row.value) for row in card.rows} == {("name:", "a"), ("key:", "b"), ("value:", "c")}


def test_a_field_of_a_controlled_pod_leads_to_the_template(world):
    (card,) = pods_in(drawn(world, "pod/default/web-*#nodeName+readinessProbe"))
    *nodes, _, probe = card.rows
    assert [node.object.replace("pods/", "pod/") for node in nodes] == [pod.subject for pod in card.pods]
    assert {node.path for node in nodes} == {("spec", "nodeName")}
    assert probe.object == "deployments.apps/default/web"
    assert probe.path == ("spec", "template", "spec", "containers", 0, "readinessProbe")


@pytest.mark.soak
@pytest.mark.system
def test_the_helm_lab_draws_a_release_with_its_revisions():
    """Its solution needs the real Helm, so this test creates the objects of the step `break`."""
    world = World(members=1, workers=2)
    kubectl(world, "create namespace shop")
    kubectl(world, "create deployment site -n shop --image=nginx:1.28")
    kubectl(world, "expose deployment site -n shop --port=80")
    for kind in ("deployment", "service"):
        kubectl(world, f"annotate {kind} site -n shop meta.helm.sh/release-name=site")
    for number, status in enumerate(["superseded", "superseded", "deployed"], 1):
        labels = {"owner": "helm", "name": "site", "status": status}
        metadata = {"name": f"sh.helm.release.v1.site.v{number}", "namespace": "shop", "labels": labels}
        world.create("secrets", {"metadata": metadata, "type": "helm.sh/release.v1"})
    step = next(step for step in read_lab(CATALOGUE / "admin-helm").steps if step.id == "break")
    pictures = Pictures("admin-helm")
    for moment, image in (("begin", "nginx"), ("end", "ngnix")):
        kubectl(world, f"set image deployment/site -n shop nginx={image}:1.28")
        run(world, 20)
        pictures.add(step, ClusterView.of(world.cluster), moment)
    assert pictures.problems() == []
    assert "Helm release site.v3 deployed" in text_of(pictures.documents["break", "end"])
    assert "superseded" not in text_of(drawn(world))


def test_long_values_many_keys_and_a_cycle_of_owners_fold(world):
    data = {f"{'k' * 200}{number}": "<b>\n" * 200 for number in range(300)}
    maps = [
        world.create("configmaps", {"metadata": {"name": name * 250, "namespace": "default"}, "data": data})
        for name in "ab"
    ]
    for obj, owner in (maps, maps[::-1]):
        patch = {"metadata": {"ownerReferences": [owner_reference(owner)]}}
        world.patch("configmaps", "default", obj["metadata"]["name"], patch)
    document = drawn(world, "object/configmaps/default/a*")
    assert (len(document.cards), len(document.edges)) == (2, 2)
    card = document.cards[0]
    assert card.rows[-1].key == "and 294 more"
    assert len(card.name) == len("gateways.gateway.networking.k8s.io")
    assert max(len(text) for row in card.rows for text in (row.key, row.value)) <= 32


class WithPods:
    def __init__(self, objects, pods):
        self.objects, self.pods, self.get = objects, pods, objects.get

    def all(self, resource, namespace=""):
        return self.pods if resource == "pods" else self.objects.all(resource, namespace)


@pytest.mark.soak
@pytest.mark.parametrize("has_owner", [True, False])
def test_a_thousand_pods_fold_and_the_failed_one_stays_in_sight(world, has_owner):
    view = ClusterView.of(world.cluster)
    pods = [clone(view.objects.all("pods", "default")[0]) for _ in range(1000)]
    for number, pod in enumerate(pods):
        pod["metadata"] |= {"name": f"web-{number}"} | ({} if has_owner else {"ownerReferences": []})
    pods[-1]["status"] = {"phase": "Failed"}
    cards = pods_in(document_of(replace(view, objects=WithPods(view.objects, pods)), Query()))
    assert len(cards) == (2 if has_owner else 14)
    assert sum(card.count for card in cards) == 1000
    assert [card.name for card in cards if card.tone == "bad"] == ["web-999"]


def test_no_document_has_a_secret_and_a_viewer_gets_no_file(world):
    view, in_objects = ClusterView.of(world.cluster), {"Zv2", "Zf2", "Zl1", "Zp1"}
    assert markers(every_document(view)) == in_objects | {"Zv1", "Zf1"}
    assert in_objects <= markers(every_document(as_seen(view, frozenset({Permission.LOOK})))) <= in_objects | {"Zv1"}


def test_a_recording_has_the_cards_without_their_values(world):
    documents = [each["documents"] for each in content_of(period_of(world.cluster, "", ""))["explanations"]]
    assert {"settings", "db", "web", "api"} <= {card["name"] for card in documents[-1]["application"]["cards"]}
    edges = documents[-1]["application"]["edges"]
    assert {edge["state"] for edge in edges if edge["source"] == "service/default/web"} == {"met"}
    assert markers(documents) == set()


@pytest.mark.parametrize("key", [EXPLANATIONS, CAUSES])
def test_an_exercise_that_hides_its_cause_marks_no_field(world, key):
    documents = every_document(replace(ClusterView.of(world.cluster), hidden={key: "hidden"}))
    cards = [card for document in documents for card in document.cards]
    assert {(edge.state, edge.message) for document in documents for edge in document.edges} == {("unknown", "")}
    assert not any(card.is_missing or any(row.tone in ("bad", "wait") for row in card.rows) for card in cards)
    assert not re.search("listens on|Zv1|Zf1", repr(documents))
    if key == EXPLANATIONS:
        assert not re.search(r"endpoint|Row\(", repr(documents))


def test_no_label_answers_a_prediction_before_the_value_changes(world):
    assert any(edge.label for edge in drawn(world, "object/configmaps/default/settings").edges)
    kubectl(world, "rollout restart deployment/web")
    run(world, 60)
    assert {edge.label + edge.message for edge in drawn(world, "object/configmaps/default/settings").edges} == {""}


def test_the_route_serves_the_present_and_the_past(world, client):
    url, query = reverse("application", args=[world.cluster.name]), {"focus": "object/configmaps/default/settings"}
    response = client.get(url, query)
    assert "Zv2" in response.text
    assert client.get(url, query, headers={"If-None-Match": response["ETag"]}).status_code == 304
    assert markers(client.get(url, query | {"at": world.now - world.cluster.started - 10}).text) == {"Zv1", "Zf1"}
    assert client.get(url, {"focus": ["[", "object/", "pod/*/*/*"], "open": "x", "namespace": "<"}).json()["notes"]
    assert client.get(url, {"focus": "*" * 1000}).status_code == 400


def test_a_long_pod_name_keeps_the_name_of_its_workload(world):
    kubectl(world, "create deployment shipping-calculator --image=nginx:1.27")
    run(world, 2)
    (card,) = pods_in(drawn(world, "pod/default/shipping-*"))
    assert card.name == f"shipping-calculator {card.object[-5:]}"


def test_each_path_names_its_host_if_an_ingress_has_several(world):
    kubectl(world, "create ingress sites --rule=a.example/*=web:80 --rule=b.example/*=web:80")
    cards = drawn(world, "object/ingresses.networking.k8s.io/default/sites").cards
    keys = [row.key for card in cards if card.name == "sites" for row in card.rows if "rules" in row.path]
    assert keys == ["a.example/ →", "b.example/ →"]


def test_a_finished_pod_shows_its_empty_dir_and_no_failed_sidecar(world):
    manifest = b"""
    apiVersion: v1
    kind: Pod
    metadata: {name: export}
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      volumes: [{name: logs, emptyDir: {sizeLimit: 1Mi}}]
      initContainers: [{name: shipper, image: "busybox:1.37", command: [sleep, "999"], restartPolicy: Always}]
      containers: [{name: export, image: "busybox:1.37", command: ["true"], volumeMounts: [{name: logs, mountPath: /logs}]}]
    """
    kubectl(world, "apply -f -", stdin=manifest)
    run(world, 20)
    (card,) = pods_in(drawn(world, "pod/default/export"))
    assert [row.tone for row in card.rows if row.is_heading] == ["gone", "gone"]
    assert ("/logs", "emptyDir logs", "1Mi") in [(row.key, row.value, row.note) for row in card.rows]


def test_a_quota_shows_how_much_is_used():
    quota = {"spec": {"hard": {"pods": "4", "secrets": "1"}}, "status": {"used": {"pods": "3"}}}
    rows = field_rows("resourcequotas", quota, is_open=False)
    assert [(row.value, row.note) for row in rows] == [("4", "3 used"), ("1", "")]


def test_a_cronjob_shows_its_schedule_once(world):
    kubectl(world, "create cronjob report --image=busybox:1.37 --schedule=@daily")
    subject = "object/cronjobs.batch/default/report"
    for document in (drawn(world), drawn(world, subject), drawn(world, opened=[subject])):
        assert text_of(document).count("@daily") == 1


def test_pods_with_one_tag_and_two_digests_do_not_share_a_card(world):
    view = ClusterView.of(world.cluster)
    pods = {address: clone(obj) for address, obj in objects_of(view).items() if address[:2] == ("pods", "default")}
    pods[min(pods)]["status"]["containerStatuses"][0]["imageID"] = "docker.io/library/nginx@sha256:other"
    cards = Cards(view, pods, opened=())
    cards.stack_pods([], separate=())
    assert [cards.of(address).count for address in sorted(pods)] == [1, 2, 2]


def test_an_open_node_lists_the_digest_of_each_cached_tag():
    node = {"status": {"images": [{"names": [f"docker.io/cafe/menu@sha256:{'ab' * 32}", "docker.io/cafe/menu:1"]}]}}
    (row,) = field_rows("nodes", node, is_open=True)
    assert (row.key, row.value) == ("menu:1 →", "sha256:abababababab")


def test_a_workload_in_focus_has_its_quota_and_its_disruption_budget():
    world = World(workers=1)
    kubectl(world, "create deployment web --image=nginx --replicas=3")
    kubectl(world, "expose deployment web --port=80")
    kubectl(world, "create quota team --hard=pods=9")
    kubectl(world, "create pdb web --selector=app=web --min-available=2")
    world.run(5)
    document = document_of(ClusterView.of(world.cluster), Query(["object/deployments.apps/default/web"]))
    assert {card.id for card in document.cards if not card.pods} == {
        "object/deployments.apps/default/web",
        "object/poddisruptionbudgets.policy/default/web",
        "object/resourcequotas/default/team",
        "service/default/web",
    }


@pytest.mark.parametrize(
    ("image", "shown"),
    [
        ("gcr.io/google-samples/hello-app:1.0", "…/hello-app:1.0"),
        ("registry.k8s.io/kube-apiserver:v1.34.1", "registry.k8s.io/kube-apiserver:v1.34.1"),
    ],
)
def test_only_an_image_of_the_control_plane_keeps_a_long_registry(image, shown):
    assert field_row(("spec", "containers", 0, "image"), image).value == shown
