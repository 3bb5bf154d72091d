"""Fixes that delete an object, or delete it and create it again."""

import pytest

from core.analysis.incidents.fixes.applying import apply_fix
from core.analysis.incidents.fixes.client import find_fix_inline
from core.analysis.incidents.fixes.model import Fix, Verb
from core.analysis.incidents.grouping import incidents
from core.lib.kube.errors import Forbidden
from core.lib.kube.manifests import manifest_of
from core.lib.kube.objects import controller_of, is_true
from tests.support.analysis.incidents import fix_cases as cases
from tests.support.analysis.incidents.fix_cases import base, play
from tests.support.analysis.incidents.manifests import manifest
from tests.support.soak import in_soak
from tests.support.terminal.kubectl.virtual import client_of
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

CRONJOB = "create cronjob a --schedule='* * * * *' --image={} -- true"
ON_WORKER = """--overrides='{"spec":{"nodeName":"worker-2"}}'"""
FORBID = """patch cronjob a -p '{"spec":{"concurrencyPolicy":"Forbid"}}'"""


def fix_in(world: World) -> Fix:
    view = view_of(world)
    result = find_fix_inline(view, incidents(view)[0])
    assert result.fix, result
    return result.fix


@pytest.mark.soak
@pytest.mark.parametrize(
    "steps",
    [
        [CRONJOB.format("busybx"), FORBID],
        [CRONJOB.format("busybx")],
        [CRONJOB.format("busybox"), 90, "set image cronjob/a a=busybx"],
    ],
    ids=["one-job", "several-jobs", "worked-before"],
)
def test_the_stuck_jobs_of_a_cronjob_are_recreated_from_its_corrected_template(steps):
    world = play(base(), *steps, 155)
    apply_fix(fix_in(world), client_of(world).send)
    jobs = play(world, 20).all("jobs.batch")
    assert {(controller_of(job)["name"], is_true(job, "Complete")) for job in jobs} == {("a", True)}
    assert not incidents(view_of(play(world, 120)))


@pytest.mark.soak
@pytest.mark.parametrize(
    "limits", ["default: {cpu: '64'}", "default: {memory: 1Mi}", "maxLimitRequestRatio: {cpu: '2'}"]
)
def test_a_limitrange_is_deleted_with_the_pods_that_have_its_defaults(limits):
    limit_range = manifest("LimitRange", "limits", f"spec: {{limits: [{{type: Container, {limits}}}]}}")
    world = play(base(), limit_range, "delete pod -l app=web", 60)
    fix = fix_in(world)
    assert fix.commands[0] == "kubectl -n default delete limitrange/limits"
    apply_fix(fix, client_of(world).send)
    assert not incidents(view_of(play(world, 60)))


@pytest.mark.parametrize(
    "steps",
    [
        in_soak([CRONJOB.format("busybx"), FORBID, 60]),
        in_soak([cases.client(f"a {ON_WORKER}", "-T 2 http://wbe/")]),
        cases.CASES["new-claim"][0],
    ],
    ids=["owner", "node", "claim"],
)
def test_a_rejected_recreation_restores_the_old_object(steps):
    world = play(base(), *steps, 60)
    fix, send = fix_in(world), client_of(world).send
    _, edit, body, _ = next(each for each in fix.operations if each.verb == Verb.REPLACE)

    def rejecting(request):
        if request.body == body and not request.options:
            raise Forbidden("rejected")
        return send(request)

    with pytest.raises(Forbidden, match="rejected"):
        apply_fix(fix, rejecting)
    restored = world.get(*edit[:3])
    assert restored["metadata"]["uid"] != edit.before["metadata"]["uid"]
    assert manifest_of(restored) == manifest_of(edit.before)
    assert controller_of(restored) == controller_of(edit.before)
    assert restored["spec"].get("nodeName") == edit.before["spec"].get("nodeName")


@pytest.mark.parametrize(
    "obstacle",
    [in_soak("label namespace default pod-security.kubernetes.io/enforce=restricted"), "create quota q --hard=pods=1"],
)
def test_an_object_that_cannot_be_created_again_is_not_deleted(obstacle):
    world = play(base(), *cases.CASES["new-pod"][0], 60)
    fix = fix_in(world)
    with pytest.raises(Forbidden):
        apply_fix(fix, client_of(play(world, obstacle)).send)
    assert world.get("pods", "default", "a")
