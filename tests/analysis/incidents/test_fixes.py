"""What the search for a fix accepts and refuses. `test_fix_commands.py` has the range of mistakes."""

import json
from base64 import b64encode
from dataclasses import replace
from functools import partial
from io import StringIO

import pytest
from django.core.management import call_command

from core.analysis.incidents.fixes import client as fix_client
from core.analysis.incidents.fixes import search
from core.analysis.incidents.fixes.applying import apply_fix
from core.analysis.incidents.fixes.client import find_fix_inline
from core.analysis.incidents.fixes.model import Edit
from core.analysis.incidents.grouping import CauseState, Origin, incidents
from core.lib.kube.errors import Forbidden, NotAuthorized
from core.lib.kube.objects import clone
from core.models import Cluster
from core.simulator.faults import NothingToDo
from tests.support.analysis.incidents import fix_cases as cases
from tests.support.analysis.incidents.fix_cases import base, play
from tests.support.analysis.incidents.readers import why
from tests.support.linux.kernel.load.shop import fault
from tests.support.soak import in_soak
from tests.support.terminal.kubectl.virtual import client_of
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def result_in(world, **changed):
    view = view_of(world)
    return find_fix_inline(view, replace(incidents(view)[0], **changed))


@pytest.mark.soak
def test_why_prints_the_fix_and_changes_nothing():
    world = play(base(), *cases.TWO_FAULTS, "run a --image=busybox -- false", 30)
    Cluster.objects.update(paused=True, clock_base=world.now)
    revision, out, text, progress = Cluster.objects.get().revision, StringIO(), StringIO(), StringIO()
    call_command("why", "demo", "--fix", "--json", stdout=out, stderr=progress)
    web, pod = json.loads(out.getvalue())
    assert sorted(web["fix"]["commands"]) == [
        """kubectl -n default patch service/web -p '{"spec":{"selector":{"v":null}}}'""",
        "kubectl -n default scale deployment/web --replicas=1",
    ]
    assert (web["fix"]["rollback"], pod["fix"]) == (True, None)
    assert "Try 1 of at most 16" in progress.getvalue()
    call_command("why", "demo", "service/web", "--fix", stdout=text, stderr=progress)
    assert "\nFix for Service default/web\n  This is a rollback" in text.getvalue()
    assert all(
        each in text.getvalue() for each in ("To apply the fix, run:", "+ spec.replicas: 1", *web["fix"]["commands"])
    )
    assert Cluster.objects.get().revision == revision


def test_a_fix_is_refused_before_any_write():
    world = play(base(), *cases.TWO_FAULTS, 30)
    fix, send = result_in(world).fix, client_of(world).send

    def without_permission(error, request):
        if request.verb == "patch" and request.resource == fix.edits[-1].resource:
            raise error("forbidden")
        return send(request)

    for error in (NotAuthorized, Forbidden):
        with pytest.raises(error):
            apply_fix(fix, partial(without_permission, error))
    play(world, f"annotate {fix.edits[-1].resource} web a=b")
    with pytest.raises(NothingToDo, match="has changed since"):
        apply_fix(fix, send)
    assert world.get(*fix.edits[0][:3]) == fix.edits[0].before


@pytest.mark.soak
def test_a_new_status_does_not_make_a_fix_stale_but_applying_it_does():
    world = play(base(), "rollout restart deploy/web", 30, cases.BAD_IMAGE, "set env deploy/web COLOR=blue", 30)
    fix = result_in(world).fix
    world.run(610)
    assert world.get(*fix.edits[0][:3])["status"] != fix.edits[0].before["status"]
    apply_fix(fix, client_of(world).send)
    assert "blue" in str(world.get(*fix.edits[0][:3])["spec"])
    with pytest.raises(NothingToDo):
        apply_fix(fix, client_of(world).send)


def test_a_secret_is_restored_without_showing_its_values():
    good, bad = (cases.manifest("v1", "Secret", "s", stringData={"P": each}) for each in ("sesame", "mistaken"))
    command = ["sh", "-c", "test ${#P} = 6 && exec sleep 9999"]
    app = cases.workload("Deployment", "a", command=command, envFrom=[{"secretRef": {"name": "s"}}])
    world = play(base(), good, app, 90, bad, "rollout restart deploy/a", 30)
    result = result_in(world)
    assert result.fix.diff[0].rows == (("data.P", "•••", "•••"),)
    assert not any(
        each.decode() in repr(result) for word in (b"sesame", b"mistaken") for each in (word, b64encode(word))
    )
    apply_fix(result.fix, client_of(world).send)
    assert not incidents(view_of(play(world, 60)))


def test_the_search_says_when_it_gives_up_and_what_still_fails(monkeypatch):
    monkeypatch.setattr(search, "TRIES_MAX", 1)
    result = result_in(play(base(), *cases.TWO_FAULTS, 30))
    assert (result.fix, result.gave_up, result.tries) == (None, True, 1)
    assert "gave up" in result.reason
    assert result.still_failing == ("Service default/web: no ready endpoints",)


def test_a_fault_is_undone_unless_an_exercise_hides_it():
    fault(world := base(), "kill", "scheduler")
    assert result_in(play(world, 30)).fix.undo.name.startswith("scheduler")
    with pytest.raises(NothingToDo):
        result_in(world, cause_state=CauseState.HIDDEN)
    with pytest.raises(NothingToDo):
        find_fix_inline(replace(view_of(world), hidden={"causes": ""}), incidents(view_of(world))[0])


@pytest.mark.parametrize(
    "steps",
    [
        in_soak(["create deploy a --image=busybox -- sh -c 'sleep 50; exit 1'", 100]),
        in_soak(["create deploy a --image=busybox --replicas=0 -- false", 60, "scale deploy a --replicas=1"]),
        ["create job a --image=busybox -- sh -c 'sleep 45; exit 1'"],
    ],
)
def test_deleting_stopping_or_restarting_what_fails_is_no_fix(steps):
    assert result_in(play(base(), *steps, 60), origin=Origin.CHANGE).fix is None


def test_silencing_the_caller_is_no_fix(monkeypatch):
    world = play(base(), cases.policy("Ingress"), 60)
    silent = clone(pod := world.get("pods", "default", "visitor"))
    silent["spec"]["containers"][0]["args"] = ["sleep", "9999"]
    monkeypatch.setattr(fix_client, "propose_edit", lambda *_: Edit("pods", "default", "visitor", pod, silent))
    result = result_in(world, origin=Origin.NEW)
    assert (result.fix, result.still_failing) == (None, ("Pod default/visitor: calls do not succeed",))


@pytest.mark.soak
def test_a_policy_that_is_older_than_its_caller_is_not_deleted():
    world = play(base(), "delete pod visitor", cases.policy("Ingress"), 30, cases.client("a", "-T 2 http://web/"), 60)
    fix = result_in(world, origin=Origin.CHANGE, healthy_at=1.0).fix
    assert fix is None or all(edit.after for edit in fix.edits)


def test_a_bound_claim_is_not_recreated(monkeypatch):
    world = play(base(), cases.claim(None), cases.DATABASE, 30, cases.BAD_IMAGE, 30)
    other = clone(claim := world.get("persistentvolumeclaims", "default", "data"))
    other["spec"]["accessModes"] = ["ReadWriteMany"]
    edit = Edit("persistentvolumeclaims", "default", "data", claim, other)
    monkeypatch.setattr(fix_client, "propose_edit", lambda *_: edit)
    monkeypatch.setattr(search, "propose_edit", lambda *_: None)
    assert "immutable" in result_in(world, origin=Origin.NEW).reason


@pytest.mark.soak
@pytest.mark.parametrize("selector", ["app=web", "app=other"])
def test_a_proxy_that_keeps_the_address_of_a_recreated_service_is_restarted(selector):
    text = "server { listen 80; location / { proxy_pass http://web; } }"
    site = cases.manifest("v1", "ConfigMap", "proxy", data={"default.conf": text})
    mount = {"name": "site", "mountPath": "/etc/nginx/conf.d"}
    proxy = cases.workload(
        "Deployment", "proxy", [{"name": "site", "configMap": {"name": "proxy"}}], volumeMounts=[mount]
    )
    world = play(base(), site, proxy, "expose deploy proxy --port=80", cases.client("a", "-T 2 http://proxy/"), 90)
    play(world, "delete svc web", f"expose deploy web --port=80 --selector={selector}", 60)
    assert result_in(world).fix.diff[-1].title == "Restart Deployment default/proxy"


def test_a_recreated_object_is_compared_with_the_deleted_one():
    world = play(base(), *cases.CASES["recreated"][0], 60)
    (incident,) = json.loads(why(world, "--json"))
    diff = {row["field"]: (row["old"], row["new"]) for row in incident["cause"]["diff"]}
    assert diff["spec.template.spec.containers[nginx].image"] == ("nginx:1.27", "nginx:1.277")
    assert all(field.startswith(("spec.template", "metadata.labels")) for field in diff), diff


@pytest.mark.soak
def test_a_fix_edits_each_workload_that_shares_a_mistake():
    names = [f"app{number}" for number in range(search.PROPOSALS_MAX + 1)]
    misspelled = [cases.workload("Deployment", name, envFrom=[{"configMapRef": {"name": "setings"}}]) for name in names]
    world = play(World("demo", members=1, workers=1), "create configmap settings", *misspelled, 70)
    assert sorted(edit.name for edit in result_in(world).fix.edits) == names


@pytest.mark.soak
@pytest.mark.parametrize("label", ['"v":"2"', '"app":"shop"'])
def test_a_service_that_worked_is_not_pointed_at_another_workload(label):
    patch = f"""patch svc web -p '{{"spec":{{"selector":{{{label}}}}}}}'"""
    world = play(base(), f"create deploy other {cases.NGINX}", patch, "scale deploy web --replicas=0", 120)
    selectors = [each.after["spec"]["selector"] for each in result_in(world).fix.edits if each.resource == "services"]
    assert selectors == [{"app": "web"}]
