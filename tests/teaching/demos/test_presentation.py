"""What a scene draws if the script names no level and no focus."""

from pathlib import Path

import pytest

from core.teaching.demos.script import parse_script
from core.teaching.demos.virtual import VirtualDemo
from core.teaching.parsing.presentation import Presentation
from core.web.dashboard.application.document import Query, document_of

pytestmark = pytest.mark.django_db(transaction=True)

MAP = "{{apiVersion: v1, kind: ConfigMap, metadata: {{name: {}}}}}"
WEB, MAPS = "object/deployments.apps/default/web", "object/configmaps"
SCENES = [  # the lines, and then the level, the open parts and the focus
    ("> APP=web; kubectl create deployment $APP --image=nginx", f"application {WEB}"),
    ("", f"application {WEB}"),
    ("> echo hello", f"application {WEB}"),
    ("> kubectl expose deployment web --port=80 | cat", "application object/services/default/web"),
    ("> kubectl logs deploy/$APP", f"application {WEB}"),
    ("> kubectl exec deploy/web -- curl -s web", f"application {WEB} service/default/web"),
    ("> kubectl rollout status deployment web", f"application {WEB}"),
    (f"> file a.yaml\n| {MAP.format('a')}\n> kubectl apply -f a.yaml", f"application {MAPS}/default/a"),
    (f"> kubectl apply -n kube-public -f -\n| {MAP.format('b')}", f"application {MAPS}/kube-public/b"),
    (
        "> file kustomization.yaml\n| {resources: [a.yaml], namePrefix: x-}\n> kubectl apply -k .",
        f"application {MAPS}/default/x-a",
    ),
    ("> kubectl -n kube-public get cm b -o yaml", f"application {MAPS}/kube-public/b"),
    ("> kubectl get po,no -A", "application object/pods/*/* object/nodes/*"),
    ("> kubectl delete pod -l app=web --wait=false", "application object/pods/default/web-*"),
    ("> kubectl delete -f a.yaml", f"application {MAPS}/default/a"),
    ("> ssh worker-1 true", "components node/worker-1"),
    ("> kill node/worker-1", "components node/worker-1"),
    ("> kill etcd-2", "components etcd member/etcd-2"),
    ("", "components etcd member/etcd-2"),
    ("> kubectl get deployment web", f"application {WEB}"),
    ("> kubectl get pods\n> focus service/default/web", "application service/default/web"),
    ("> level overview\n> kill scheduler", "overview scheduler/"),
]


def pictures(scenes: list[str]) -> list[Presentation]:
    paragraphs = ["# Title\n# About.", "> cluster --workers 1"]
    paragraphs += [f"{lines}\n# Caption.".lstrip() for lines in scenes]
    with VirtualDemo(parse_script(Path("own.txt"), "\n\n".join(paragraphs))) as demo:
        return [demo.playback.presentation for _ in filter(None, demo.steps())]


@pytest.mark.soak
def test_scene_draws_what_its_commands_touched() -> None:
    shown = pictures([lines for lines, _ in SCENES])
    assert [" ".join([each.level, *each.parts, *each.focus]) for each in shown] == [text for _, text in SCENES]


def drawn(*scenes: str) -> list[list[str]]:
    """Return the cards of each scene as text, or its level if that has no cards."""
    start = "kubectl create deployment web --image=nginx --replicas=2"
    text = "# Title\n# About.\n\n> cluster --members 1 --workers 2 --release 0.5.0"
    text += "".join(f"\n\n> {lines}\n# Caption." for lines in (start, *scenes))
    found = []
    with VirtualDemo(parse_script(Path("own.txt"), text)) as demo:
        for _ in filter(None, demo.steps()):
            shown = demo.playback.presentation
            cards = [
                " ".join([card.kind, card.status, *(f"{row.key} {row.value}{row.note}" for row in card.rows)])
                for card in document_of(demo.driver.look(), Query(shown.focus)).cards
            ]
            found.append(sorted(cards) if shown.level == "application" else [shown.level])
    return found[1:]


def test_drain_draws_the_blocking_budget_or_the_nodes() -> None:
    wide, _, blocked, drained = drawn(
        "kubectl get pods -o wide",
        "kubectl create pdb web --selector=app=web --min-available=2",
        "kubectl drain worker-1 --timeout=6s || true",
        "kubectl delete pdb web\n> kubectl drain worker-1",
    )
    assert wide == drained == ["components"]
    assert [card.split()[0] for card in blocked] == ["2", "PodDisruptionBudget"]


def test_scene_draws_the_outcome_of_its_command() -> None:
    dry, refused, labeled, replaced, orphaned = drawn(
        "kubectl create deployment other --image=nginx --dry-run=client",
        "kubectl label pod A-POD app=debug || true",
        "kubectl label pod A-POD a=b",
        "kubectl delete pod A-POD",
        "kubectl delete deployment web --cascade=orphan",
    )
    assert "not found" not in str(dry)
    assert "labels: app=web" in str(refused)
    assert "a=b" in str(labeled)
    assert [card.partition(" Running")[0] for card in replaced] == ["Pod not found", *["Pod of Deployment"] * 2]
    assert [card.split()[0] for card in orphaned] == ["2", "Deployment", "ReplicaSet"]


def test_stack_states_only_what_all_its_pods_share() -> None:
    template = "{metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: nginx}]}}"
    spec = f"{{selector: {{matchLabels: {{a: b}}}}, template: {template}}}"
    manifest = f"{{apiVersion: apps/v1, kind: DaemonSet, metadata: {{name: a}}, spec: {spec}}}"
    linked, named = drawn(
        f"kubectl apply -f -\n| {manifest}\n> focus node/worker-1", "focus pod/default/web-*#nodeName+image"
    )
    assert "nodeAffinity: varies by Pod" in str(linked)
    assert all(f"nodeName: {node}" in str(named) for node in ("worker-1", "worker-2"))
    assert "image: nginx" in str(named)


def test_read_is_journaled_before_the_next_line() -> None:
    condition = "journal.exists(e, e.kind == 'request' && e.resource == 'secrets')"
    assert pictures([f"> kubectl get secrets\n> within 0s {condition}"])
