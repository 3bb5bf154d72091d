"""The preview, the action and the advice of a role, and who may use them."""

import pytest
from django.test import Client

from core.lib.kube.manual_roles import ManualRole
from core.models import AssignmentWork, LabRun, Revision, UserCommand
from core.models.labs import EXPLANATIONS
from tests.support.analysis.manual_roles import do, roles_of
from tests.support.markup import compact
from tests.support.teaching.classroom.people import address_of, student_in
from tests.support.web.dashboard.by_hand import BASE, BIND, card, node_of_tea, run, values_of, world_with
from tests.support.web.dashboard.views.htmx import said, send
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

ADMISSION = "admissionregistration.k8s.io"


@pytest.fixture
def world() -> World:
    return world_with(ManualRole.SCHEDULER, waiting=1)


@pytest.fixture
def student(world: World, client: Client, settings) -> Client:
    settings.IS_SHARED = True
    enrollment = student_in(world.cluster, "Eve").enrollment
    client.post("/join/", {"code": enrollment.course.code, "name": "Eve", "word": enrollment.word})
    return client


def preview(client: Client, action: str = BIND):
    return client.get(f"{BASE}by-hand/preview", {"action": action})


def advice(client: Client, role: str = "scheduler"):
    return client.get(f"{BASE}by-hand/advice", {"role": role})


def forbid_pod_creation_by(world: World, user: str) -> None:
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}
    check = {"expression": f"request.userInfo.username != '{user}'", "message": "<b>not you</b>", "reason": "Forbidden"}
    specs = {
        "ValidatingAdmissionPolicy": {"matchConstraints": {"resourceRules": [rule]}, "validations": [check]},
        "ValidatingAdmissionPolicyBinding": {"policyName": "no", "validationActions": ["Deny"]},
    }
    resources = ("validatingadmissionpolicies", "validatingadmissionpolicybindings")
    for resource, (kind, spec) in zip(resources, specs.items(), strict=True):
        obj = {"apiVersion": f"{ADMISSION}/v1", "kind": kind, "metadata": {"name": "no"}, "spec": spec}
        world.create(f"{resource}.{ADMISSION}", obj)


def test_preview_shows_the_request_and_changes_nothing(client: Client, world: World) -> None:
    writes = Revision.objects.count()
    found = preview(client).json()
    assert found["action"] == BIND
    assert found["lines"] == ["POST /api/v1/namespaces/default/pods/tea-0/binding"]
    assert '"kind": "Binding"' in found["body"]
    assert ("worker-2" in found["change"], found["outlook"], bool(found["consequence"])) == (True, "fine", True)
    assert Revision.objects.count() == writes


def test_second_binding_gets_the_conflict_of_the_api(client: Client, world: World) -> None:
    assert said(send(client, "do/by-hand", action=BIND))[1] == "ok"
    again = "bind default/tea-0 worker-1"
    assert preview(client, again).json()["outlook"] == "refused"
    response = send(client, "do/by-hand", action=again)
    assert response.status_code == 409
    assert 'already assigned to node "worker-2"' in said(response)[0]
    assert node_of_tea(world) == "worker-2"


def test_without_the_api_server_the_preview_says_that_the_request_would_fail(client: Client, world: World) -> None:
    do(world, "kill apiserver", wait=None)
    found = preview(client).json()
    assert (found["outlook"], len(found["lines"])) == ("refused", 1)
    assert send(client, "do/by-hand", action=BIND).status_code == 424


def test_bad_action_is_refused_as_plain_text(client: Client, world: World) -> None:
    for action in ("", "bind", "<script>x</script> a b", "bind a/b/c \0", "x" * 9000):
        for response in (preview(client, action), send(client, "do/by-hand", action=action)):
            assert response.status_code in (400, 404), action
            assert response["Content-Type"].startswith("text/plain")
            assert len(response.headers.get("HX-Trigger", "")) < 2000
    assert said(send(client, "do/by-hand", action="bind default/none worker-1")) == ('pods "none" not found', "bad")
    assert advice(client, "kubelet").status_code == 400
    assert client.get(f"{BASE}do/by-hand", {"action": BIND}).status_code == 405


def test_role_that_is_not_taken_has_no_preview_action_or_advice(client: Client, world: World) -> None:
    do(world, "hand-back scheduler", wait=None)
    responses = preview(client), advice(client), send(client, "do/by-hand", action=BIND), send(client, "do/hand-back")
    assert [response.status_code for response in responses] == [409] * 4
    assert not node_of_tea(world)


def test_advice_has_a_button_that_does_the_work(client: Client, world: World) -> None:
    (action,) = values_of("data-action", advice(client).text)
    send(client, "do/by-hand", action=action)
    assert action == f"bind default/tea-0 {node_of_tea(world)}"
    assert "data-action" not in advice(client).text


def test_long_advice_shows_as_many_steps_as_it_says(client: Client) -> None:
    world_with(ManualRole.SCHEDULER, waiting=21)
    html = advice(client).text
    assert "only the first 20 steps" in html
    assert len(values_of("data-action", html)) == 20


def test_one_button_hands_back_every_role(client: Client) -> None:
    world = world_with(*ManualRole, waiting=1)
    assert said(send(client, "do/hand-back"))[1] == "ok"
    assert roles_of(world) == ()
    run(world, 5)
    assert node_of_tea(world)


def test_student_acts_as_the_user_student(student: Client, world: World) -> None:
    assert said(send(student, "do/by-hand", action=BIND))[1] == "ok"
    assert Revision.objects.filter(resource="pods").latest("pk").actor == "student"
    assert not UserCommand.objects.exists()


def test_student_whom_a_policy_denies_gets_the_response_of_the_api(student: Client, world: World) -> None:
    do(world, "take-over controller/replicaset", wait=2)
    forbid_pod_creation_by(world, "student")
    action = f"create-pod default/{world.all('replicasets.apps')[0]['metadata']['name']}"
    pods = len(world.all("pods"))
    found = preview(student, action).json()
    assert (found["outlook"], "not you" in found["consequence"]) == ("refused", True)
    response = send(student, "do/by-hand", action=action)
    assert (response.status_code, "<b>not you</b>" in said(response)[0]) == (403, True)
    for page in (student.post(f"{BASE}by-hand/", {"action": action}), student.get(f"{BASE}by-hand/?action={action}")):
        assert "&lt;b&gt;not you" in page.text
    assert len(world.all("pods")) == pods


def test_student_who_has_left_the_class_cannot_act(student: Client, world: World) -> None:
    assert "data-action" in card(student)
    AssignmentWork.objects.update(cluster=None)
    assert send(student, "do/by-hand", action=BIND).status_code == 403
    assert not node_of_tea(world)


def test_viewer_sees_the_work_but_cannot_act(client: Client, world: World, settings) -> None:
    settings.IS_SHARED = True
    link = address_of(world.cluster)
    client.get(link)
    base = link.partition("/?")[0] + BASE
    html = client.get(f"{base}part?name=by-hand/scheduler").text
    assert ("pod/default/tea-0" in html, "data-read-only" in html, "<button" in html) == (True, True, False)
    text = client.get(f"{base}text/").text
    assert ("Scheduler by hand" in text, "by-hand/" in text) == (True, False)
    fields = {"action": BIND, "role": "scheduler"}
    responses = [client.get(base + path, fields) for path in ("by-hand/preview", "by-hand/advice")]
    responses += [client.post(base + path, fields) for path in ("by-hand/", "do/by-hand", "do/hand-back")]
    assert [response.status_code for response in responses] == [403] * 5
    assert not node_of_tea(world)


@pytest.mark.parametrize("role", ManualRole)
def test_panels_offer_the_role_and_then_to_hand_it_back(client: Client, role: ManualRole) -> None:
    world_with()
    own = "scheduler/" if role is ManualRole.SCHEDULER else role.target
    for panel in (own, "by-hand/"):
        offer = compact(client.get(f"{BASE}inspect/{panel}").text)
        assert f'data-verb="take-over" data-target="{role.target}"' in offer
        taken = send(client, "do/fault", verb="take-over", target=role.target, here=panel)
        assert compact(taken.text).count(f'data-verb="hand-back" data-target="{role.target}"') == 1
        send(client, "do/fault", verb="hand-back", target=role.target)
    assert "take-over" not in client.get(f"{BASE}inspect/controller/deployment").text
    assert 'data-inspect="by-hand/"' in client.get(f"{BASE}inspect/controllers/").text


@pytest.mark.parametrize("hidden", ["causes", EXPLANATIONS])
def test_no_page_offers_a_role_while_a_cause_is_hidden(client: Client, hidden: str) -> None:
    world = world_with()
    LabRun.objects.create(cluster=world.cluster, lab="why-three", fog={hidden: "hidden"})
    assert "by-hand/" not in client.get(f"{BASE}inspect/controllers/").text
    for path in ("inspect/scheduler/", "inspect/controller/node", "inspect/by-hand/", "by-hand/", "text/"):
        page = client.get(BASE + path).text
        assert "take-over" not in page, path
        assert f"{BASE}by-hand/" not in page or path == "by-hand/"
