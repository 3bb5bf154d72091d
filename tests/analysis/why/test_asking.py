"""How a chain is made, and how things are named."""

import ast
import re
from pathlib import Path

import pytest

import core.analysis.why
from core.analysis.why.chains import DEPTH_MAX, ask
from core.analysis.why.deletion import FINALIZERS
from core.analysis.why.questions import QUESTIONS
from core.analysis.why.rollout import LOOPS as KEPT_UP
from core.analysis.why.subjects import UnknownSubject, named
from core.analysis.why.text_output import as_text
from core.lib.kube.gateways import GATEWAYS, HTTP_ROUTES
from core.lib.kube.objects import Obj
from core.lib.kube.resources import REGISTRY
from core.web.dashboard.inspect.controller.facts import LOOPS
from tests.support.analysis.why.asked import asked
from tests.support.analysis.why.leases import lease
from tests.support.builders import make_node, make_pod
from tests.support.web.dashboard.scene import scene, stamp

NAMES = {
    "pod/default/web-0": "pod/default/web-0",
    "pod/web-0": "pod/default/web-0",
    "deployment/web": "object/deployments.apps/default/web",
    "deploy/shop/web": "object/deployments.apps/shop/web",
    "statefulsets.apps/db": "object/statefulsets.apps/default/db",
    "pvc/data": "claim/default/data",
    "claim/shop/data": "claim/shop/data",
    "svc/web": "service/default/web",
    "ns/shop": "object/namespaces/shop",
    "node/worker-1": "node/worker-1",
    "etcd": "etcd/",
    "etcd-0": "member/etcd-0",
    "scheduler": "scheduler/",
    "apiserver": "apiserver/",
    "component/kubelet/worker-1": "component/kubelet/worker-1",
    "object/jobs.batch/default/sum": "object/jobs.batch/default/sum",
}


@pytest.mark.parametrize(("text", "address"), NAMES.items())
def test_things_are_named_as_to_kubectl_or_by_their_panels(text: str, address: str) -> None:
    assert named(text) == address


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("pod", "specify which pod, in the form pod/NAMESPACE/NAME"),
        ("node", "specify which node, in the form node/NAME"),
        (
            "unicorn/a",
            "unknown kind 'unicorn'; use a form such as pod/NAMESPACE/NAME, deployment/NAME, node/NAME or etcd",
        ),
    ],
)
def test_name_that_means_nothing_is_told_what_would(text: str, says: str) -> None:
    with pytest.raises(UnknownSubject) as error:
        named(text)
    assert says in str(error.value)


@pytest.mark.parametrize(
    ("address", "says"),
    [
        ("pod/default/web", "pods default/web not found"),
        ("object/unicorns/a", "unicorns a not found"),
        ("member/etcd-9", "member/etcd-9 does not exist in this cluster"),
        ("workers/", "workers does not exist in this cluster"),
    ],
)
def test_thing_that_is_not_there_is_said(address: str, says: str) -> None:
    with pytest.raises(UnknownSubject) as error:
        ask(scene(), address)
    assert says in str(error.value)


def deleted(name: str, owner: str) -> Obj:
    """Waits for what `owner` names, which waits for it."""
    reference = {"apiVersion": "v1", "kind": "ConfigMap", "name": owner, "uid": owner, "blockOwnerDeletion": True}
    meta = {"name": name, "namespace": "default", "uid": name, "deletionTimestamp": stamp(5)}
    meta |= {"finalizers": ["foregroundDeletion"], "ownerReferences": [reference]}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta}


def test_circle_of_reasons_ends_where_it_began() -> None:
    text, _ = asked(scene(deleted("a", "b"), deleted("b", "a")), "object/configmaps/default/a")
    assert text.count("Blocked by") == 2


def test_long_chain_ends_somewhere() -> None:
    many = [deleted(f"c{number}", f"c{number - 1}") for number in range(2 * DEPTH_MAX)]
    text, _ = asked(scene(*many), "object/configmaps/default/c0")
    assert text.count("Blocked by") == DEPTH_MAX


def test_what_was_said_is_not_said_again() -> None:
    text, _ = asked(scene(make_pod("web").obj(), states={"scheduler": "stopped"}), "pod/default/web")
    assert text.count("the scheduler has been stopped") == 1


def test_terminal_has_a_line_for_each_clause_and_each_proof() -> None:
    moment = scene(make_node("worker-1").obj(), lease(15), states={"node/worker-1": "stopped"})
    lines = as_text("node/worker-1", ask(moment, "node/worker-1")).splitlines()
    assert lines[:3] == [
        "node/worker-1: Why is it not responding?",
        "  ✕ The machine worker-1 has been stopped for 1 min.",
        "      node/worker-1 its state",
    ]
    assert lines[-1].startswith("  → In ")
    assert as_text("etcd", ask(moment, "etcd/")) == "etcd: nothing is pending or failing"


def test_questions_are_about_things_that_exist() -> None:
    others = {"etcd", "member", "apiserver", "scheduler", "controllers", "component", "packet", GATEWAYS, HTTP_ROUTES}
    assert {kind for question in QUESTIONS for kind in question.about} <= REGISTRY.keys() | others


def test_each_question_is_a_file_and_a_row() -> None:
    paths = Path(core.analysis.why.__file__).parent.rglob("*.py")
    modules = [(path.stem, ast.parse(path.read_text())) for path in paths]
    asking = {
        name: (ast.get_docstring(tree) or "").partition(":")[0].lower()
        for name, tree in modules
        if any(isinstance(node, ast.FunctionDef) and node.name == "why" for node in tree.body)
    }
    assert asking == {question.why.__module__.rpartition(".")[2]: question.name for question in QUESTIONS}


def test_control_loops_are_called_by_their_names() -> None:
    modules = Path(core.analysis.why.__file__).parent.glob("*.py")
    linked = {name for path in modules for name in re.findall(r'"controller/([a-z-]+)"', path.read_text())}
    assert linked | {keeper.loop for keeper in FINALIZERS.values()} | set(KEPT_UP.values()) <= LOOPS.keys()
