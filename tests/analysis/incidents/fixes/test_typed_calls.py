"""A copy repeats the call that you typed, and a fix counts only if that call then succeeds."""

import pytest

from core.analysis.incidents.fixes.client import can_have_fix, find_fix_for_inline
from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.typed_call import CALL, last_failure
from tests.support.analysis.incidents.fix_cases import play, policy, workload
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

EXEC = "kubectl exec shell --"
SUCCEEDED = "Your request succeeded on the copy."
WRONG_TARGET = """patch svc web -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'"""


@played_once
def cluster():
    steps = workload("Deployment", "web"), "expose deploy web --port=80 --type=NodePort"
    return play(World(members=1, workers=1), 5, *steps, "run shell --image=curlimages/curl --command -- sleep 1d", 20)


def admitting(label):
    return policy("Ingress", ingress=[{"from": [{"podSelector": {"matchLabels": {"run": label}}}]}])


def after(line, *steps):
    world = play(cluster(), *steps)
    on_workstation(world, line)
    world.run(1)
    assert last_failure(view_of(world))
    return world


def titles(result):
    assert result.fix, result
    return [each.title for each in result.fix.diff]


def test_a_single_typed_call_gets_a_fix():
    view = view_of(after(f"{EXEC} curl -m 2 web", admitting("shel")))
    assert not incidents(view)
    assert can_have_fix(view, CALL)
    result = find_fix_for_inline(view, CALL)
    assert titles(result) == ["Change NetworkPolicy default/deny"]
    assert result.fix.result.endswith(SUCCEEDED)


@pytest.mark.parametrize(
    "line",
    [
        f"{EXEC} curl web",
        "kubectl run tmp --rm -i --restart=Never --image=busybox -- wget -O- web",
        "kubectl port-forward svc/web 8080:80 & sleep 2; curl localhost:8080",
        "curl worker-1:$(kubectl get svc web -o jsonpath='{.spec.ports[0].nodePort}')",
        "ssh worker-1 curl $(kubectl get svc web -o jsonpath='{.spec.clusterIP}')",
    ],
    ids=["exec", "removed Pod", "port-forward", "workstation", "node"],
)
def test_a_call_is_repeated_from_the_same_kind_of_origin(line):
    result = find_fix_for_inline(view_of(after(line, WRONG_TARGET, 70)), CALL)
    assert titles(result) == ["Change Service default/web"]
    assert result.fix.result.endswith(SUCCEEDED)
