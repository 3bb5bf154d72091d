"""What a scene draws if the script names no level and no focus."""

from pathlib import Path

import pytest

from core.teaching.labs.demos.script import parse_script
from core.teaching.labs.demos.virtual import VirtualDemo
from core.teaching.labs.parsing.presentation import Presentation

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
    ("> kubectl delete pod -l app=web", "application object/pods/default/web-*"),
    ("> kubectl delete -f a.yaml", f"application {MAPS}/default/a"),
    ("> ssh worker-1 true", "components node/worker-1"),
    ("> kill node/worker-1", "components node/worker-1"),
    ("> kill etcd-2", "components etcd member/etcd-2"),
    ("", "components etcd member/etcd-2"),
    ("> kubectl get deployment web", f"application {WEB}"),
    ("> kubectl get pods\n> focus service/default/web", "application service/default/web"),
    ("> level overview\n> kill scheduler", "overview scheduler/"),
]


def pictures(options: str, scenes: list[str]) -> list[Presentation]:
    paragraphs = ["# Title\n# About.", f"> cluster --workers 1 {options}"]
    paragraphs += [f"{lines}\n# Caption.".lstrip() for lines in scenes]
    with VirtualDemo(parse_script(Path("own.txt"), "\n\n".join(paragraphs))) as demo:
        return [demo.playback.presentation for _ in filter(None, demo.steps())]


def test_scene_draws_what_its_commands_touched() -> None:
    shown = pictures("--release 0.5.0", [lines for lines, _ in SCENES])
    assert [" ".join([each.level, *each.parts, *each.focus]) for each in shown] == [text for _, text in SCENES]


def test_released_script_keeps_its_picture() -> None:
    shown = pictures("", ["> kubectl create configmap a", "", "> $ kubectl create configmap b", "> kill etcd-2"])
    assert shown == [Presentation(level="internals", focus=(f"{MAPS}/*/a",)), *[Presentation(level="internals")] * 3]


def test_read_is_journaled_before_the_next_line() -> None:
    condition = "journal.exists(e, e.kind == 'request' && e.resource == 'secrets')"
    assert pictures("--release 0.5.0", [f"> kubectl get secrets\n> within 0s {condition}"])
