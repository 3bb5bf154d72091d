"""The typed verbs: what each asks, and what comes back."""

import pytest

from core.kubernetes.client.calls import Client, create_request, delete_request, update_request
from core.lib.kube.errors import Conflict, NotFound
from core.lib.kube.requests import PatchType, Request, User
from tests.support.kubernetes.client.script import answered, pod

pytestmark = pytest.mark.quick

ME = User("me")
POD = pod("a")


@pytest.mark.parametrize(
    ("call", "expected"),
    [
        (lambda me: me.get("pods", "default", "a"), Request("get", "pods", "default", "a")),
        (lambda me: me.get("pods", "default", "a", "status"), Request("get", "pods", "default", "a", "status")),
        (lambda me: me.list("pods", limit=5), Request("list", "pods", options={"limit": 5})),
        (lambda me: me.create("pods", POD), Request("create", "pods", "default", body=POD)),
        (
            lambda me: me.create("pods", POD, name="a", subresource="binding"),
            Request("create", "pods", "default", "a", "binding", POD),
        ),
        (lambda me: me.update("pods", POD), Request("update", "pods", "default", "a", body=POD)),
        (
            lambda me: me.update_status(
                "pods", POD | {"status": {"phase": "Running"}}
            ),  # a spec would not be looked at
            Request(
                *("update", "pods", "default", "a", "status"),
                {"metadata": POD["metadata"], "status": {"phase": "Running"}},
            ),
        ),
        (
            lambda me: me.patch("pods", "default", "a", {}, patch_type=PatchType.STRATEGIC),
            Request("patch", "pods", "default", "a", body={}, patch_type=PatchType.STRATEGIC),
        ),
        (
            lambda me: me.delete("pods", "default", "a", gracePeriodSeconds=0),
            Request("delete", "pods", "default", "a", options={"gracePeriodSeconds": 0}),
        ),
    ],
    ids=["get", "get a part", "list", "create", "post to a part", "update", "update the status", "patch", "delete"],
)
def test_a_verb_asks_in_its_users_name(call, expected):
    asked = []
    answer = answered(call(Client(ME)), lambda request: asked.append(request) or POD)
    expected.user = ME
    assert asked == [expected]
    assert answer is POD


def test_a_refusal_is_raised():
    with pytest.raises(NotFound):
        answered(Client(ME).get("pods", "default", "a"), lambda request: NotFound("gone"))


def test_of_many_requests_each_has_its_own_answer():
    answers = {"create": POD, "update": Conflict("changed"), "delete": NotFound("gone")}
    requests = [create_request("pods", POD), update_request("pods", POD), delete_request("pods", "default", "a")]
    got = answered(Client(ME).batch(requests), lambda request: answers[request.verb])
    assert got == list(answers.values())


def test_work_goes_on_with_what_was_answered():
    async def work(me):
        found = await me.get("pods", "default", "a")
        try:
            await me.update("pods", found)
        except Conflict as error:
            return found["metadata"]["name"], error.message

    answers = {"get": POD, "update": Conflict("changed")}
    assert answered(work(Client(ME)), lambda request: answers[request.verb]) == ("a", "changed")
