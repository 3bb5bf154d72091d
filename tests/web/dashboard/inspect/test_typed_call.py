"""A failed call that you type gets an explanation and a path, and is no incident."""

import json
from dataclasses import replace

import pytest
from django.utils.html import escape

from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.journal.events import CallTyped
from core.lib.kube.ingresses import CONTROLLER_ADDRESS
from core.models import Cluster
from core.web.dashboard.application.call_path import call_document
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.feed.batches import Position
from core.web.dashboard.feed.reading import read_batch
from core.web.dashboard.incident_feed.reporter import TRAFFIC, pause_after
from core.web.dashboard.inspect.read_only_view import read_only_view
from core.web.dashboard.inspect.selection import select_panel
from core.web.dashboard.outlook import report_of
from core.web.dashboard.recording.redacted_view import redacted_view
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.outlook import get
from tests.support.analysis.why.typed_calls import BLOCK_EGRESS, EXEC, typed, with_client
from tests.support.soak import in_soak
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db
RUN = "kubectl run once --rm -i --restart=Never --image=busybox --"
WEB_IP = "$(kubectl get svc web -o jsonpath={.spec.clusterIP})"
CASES = {
    # the command, the first cards of its path, and a part of the explanation
    "lookup": (f"{EXEC} nslookup wbe", "client DNS", "wbe"),
    "port": (f"{EXEC} nc -z -w 1 web 81", "client web", "81"),
    "404": (f"for i in 1 2 3; do {EXEC} curl web/missing; done", "client web web", "/missing"),
    "policy": (f"{BLOCK_EGRESS}; for i in 1 2 3; do {EXEC} curl -m2 web; sleep 12; done", "client egress", "team=db"),
    "shell": ("echo 'curl wbe' | kubectl exec -i client -- sh", "client DNS", "wbe"),
    "run": (f"{RUN} wget wbe", "once DNS", "web"),
    "run-shell": (f"{BLOCK_EGRESS}; echo sleep 9\\; wget -T1 {WEB_IP} | {RUN} sh", "once web egress", "egress"),
    "workstation": (f"curl {CONTROLLER_ADDRESS}/store", "Terminal Ingress", "/shop"),
    "forward": ("kubectl port-forward web 8080:81 & sleep 2; curl localhost:8080", "Terminal web", "listens on 80"),
    "node": (f"ssh worker-1 curl -m1 {WEB_IP}:81", "worker-1 web", "which worker-1 calls"),
    "node-name": ("ssh worker-1 curl web.default.svc.cluster.local", "worker-1 DNS", "Only Pods"),
    "node-404": (f"ssh worker-1 curl {WEB_IP}/missing", "worker-1 web web", "/missing"),
    "node-rule": (f"ssh worker-1 curl {CONTROLLER_ADDRESS}/store", "worker-1 Ingress", "/shop"),
    "certificate": (f"{EXEC} curl https://kubernetes", "client kubernetes", "certificate"),
    "outside-certificate": (f"curl https://{CONTROLLER_ADDRESS}/shop", "Terminal", "certificate"),
    "outside-name": ("curl web.default.svc.cluster.local", "Terminal DNS", "Only Pods"),
    "outside-silent": (
        "kubectl run a --image=busybox -- sh -c 'sleep 99 | nc -l -p 80'; sleep 8;"
        "kubectl port-forward a 8080:80 & sleep 2; curl -m1 localhost:8080; sleep 1",
        "Terminal a",
        "sent no response",
    ),
    "token": ("kubectl get pods --token wrong", "Terminal kubernetes", "invalid or expired"),
    "pod-ip": (
        f"{EXEC} curl web; {EXEC} curl $(kubectl get pod web -o jsonpath={{.status.podIP}}):81",
        "client web",
        "listens on 80",
    ),
    "read": ("kubectl get pods --as jane", "jane API", "list pods"),
    "write": ("kubectl create cm a --as system:serviceaccount:default:default", "default API", "create configmaps"),
}


def is_offered(world):
    return "typed_call" in get(world).json()


CHECKED = ("lookup", "404", "policy", "run", "workstation", "forward", "node", "certificate", "token", "write")


@pytest.mark.parametrize(
    ("line", "path", "reason"), [case if name in CHECKED else in_soak(*case) for name, case in CASES.items()], ids=CASES
)
def test_a_failed_call_is_explained_and_is_no_incident(line, path, reason):
    world = typed(with_client(), line)
    report = get(world).json()
    assert not report.get("incidents")
    assert json.loads(why(world, "--json")) == []
    (call,) = json.loads(why(world, "call/", "--json"))
    assert call["title"] == report["typed_call"]["title"]
    step = next(each for each in call["steps"] if reason in each)
    assert why(world).count(step) == why(world, "call/").count(step) == 1
    assert "service/default/web: Why" not in why(world)
    assert escape(step) in (panel := get(world, "inspect/call/").text)
    assert "This explanation uses the current objects" in panel
    document = document_of(view_of(world), Query(["call/"]))
    assert " ".join(card.name for card in document.cards).startswith(path)
    assert [edge.state for edge in document.edges].count("broken") == 1


@pytest.mark.parametrize(
    ("failure", "check", "success"),
    [
        (f"{EXEC} curl web/missing", f"{EXEC} nslookup web", f"{EXEC} curl web"),
        ("kubectl get pods --token wrong", "true", "kubectl get pods"),
        (f"{EXEC} curl https://kubernetes", "true", f"{EXEC} curl -k https://kubernetes/version"),
        (f"{EXEC} nslookup wbe", "kubectl get svc", f"{EXEC} nslookup web"),
        (
            "kubectl get pods --as jane",
            "kubectl create rolebinding b --clusterrole view --user jane; kubectl get pods",
            "kubectl get pods --as jane",
        ),
    ],
)
def test_the_offer_lasts_until_a_call_succeeds(failure, check, success):
    world = typed(with_client(), f"{failure}; {check}")
    assert is_offered(world)
    row = Cluster.read(world.cluster.pk)
    assert not is_offered(typed(world, success))
    assert "There is no failed call to explain" in get(world, "inspect/call/").text
    assert pause_after(read_batch(world.driver.host.server, Position(row.revision, row.journal_seq))) == TRAFFIC


def test_a_failed_typed_call_replaces_the_line_of_a_healthy_cluster():
    world = with_client()
    assert json.loads(why(world, "call/", "--json")) == []
    text = why(typed(world, f"{EXEC} curl wbe"))
    assert "wbe" in text
    assert "nothing is waiting or failing" not in text


def test_background_clients_neither_make_nor_end_the_offer():
    loop = "while sleep 2; do kubectl get pods; curl wbe; curl web; done"
    world = typed(with_client(), f"kubectl run loop --image=bitnami/kubectl --command -- sh -c '{loop}'; sleep 15")
    assert {each.call.cause for each in view_of(world).failure_series["default/loop"]} == {"forbidden", "no-such-name"}
    assert not is_offered(world)
    assert is_offered(typed(world, f"{EXEC} curl web/missing; sleep 9"))


def test_only_the_owner_sees_a_typed_name_and_only_outside_exercises():
    view = view_of(typed(with_client(), f"{EXEC} curl private-name"))
    assert "private-name" in repr(document_of(view, Query()))
    for closed in (read_only_view(view), *(replace(view, hidden={key: "hidden"}) for key in (CAUSES, EXPLANATIONS))):
        report = report_of(closed, may_work=not closed.is_shared)
        assert "typed_call" not in report
        assert call_document(closed) is None
        assert "private-name" not in repr((report, select_panel(closed, "call", ""), document_of(closed, Query())))


def test_a_shared_view_has_no_typed_request():
    world = typed(
        with_client(),
        f"kubectl create secret generic db --from-literal HOST=private-name; {EXEC} curl private-name/private-path",
    )
    view = view_of(world)
    assert "private-name" in view.journal(CallTyped, most=1)[0].event.failures[0].request
    for shared in (read_only_view(view), redacted_view(view)):
        assert "private-" not in repr(shared.journal(CallTyped, most=1))


def test_a_name_from_a_secret_is_masked_after_its_pod_is_gone():
    world = typed(
        with_client(),
        "kubectl create secret generic db --from-literal HOST=private-name;"
        "kubectl run a --image=busybox --dry-run=client -o yaml -- sleep 1d"
        " | sed 's/^    name: a$/&\\n    envFrom: [{secretRef: {name: db}}]/' | kubectl create -f -; sleep 9;"
        "kubectl exec a -- sh -c 'wget $HOST'; kubectl delete pod a --now",
    )
    assert is_offered(world)
    assert "private-name" not in why(world) + repr(call_document(view_of(world)))
