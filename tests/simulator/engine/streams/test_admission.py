"""Policies and webhooks decide about exec, attach, port-forward and proxy requests, however they arrive."""

import asyncio

import pytest

from core.lib.kube.errors import ApiError
from core.lib.kube.requests import ADMIN, Request
from core.lib.kube.resources import ADMISSION
from core.lib.kube.streams import Exec
from core.web.dashboard.terminal.container_shell import _reach
from tests.support.kubernetes.apiserver.webhooks.cluster import configure, error_of, hook, submit, with_server
from tests.support.simulator.engine.streams.api import PODS, WebSocket
from tests.support.terminal.workstation.learner import learner_at

ONLY_ECHO = "object.?command.orValue([''])[0] == 'echo' || object.?path.orValue('') == '/index.html'"


@pytest.fixture
def guarded(live):
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CONNECT"], "resources": ["*/*"]}
    validation = {"expression": ONLY_ECHO, "messageExpression": "'no ' + request.kind.kind"}
    policy = {"matchConstraints": {"resourceRules": [rule]}, "validations": [validation]}
    binding = {"policyName": "p", "validationActions": ["Deny"]}
    live.create(f"validatingadmissionpolicies.{ADMISSION}", {"metadata": {"name": "p"}, "spec": policy})
    live.create(f"validatingadmissionpolicybindings.{ADMISSION}", {"metadata": {"name": "p"}, "spec": binding})
    return live


def test_a_policy_decides_about_connections_over_https(guarded, api):
    async def connect(path):
        async with WebSocket(api, path, "v5.channel.k8s.io") as socket:
            return (await socket.refusal())[1] if "status" in socket.first else await socket.rest()

    assert b"\x01ran\n" in asyncio.run(connect("box/exec?command=echo&command=ran&stdout=1"))
    assert asyncio.run(connect("box/exec?command=sh&stdout=1")).endswith("denied request: no PodExecOptions")
    assert asyncio.run(connect("tty/attach?stdout=1")).endswith("no PodAttachOptions")
    assert asyncio.run(connect("web/portforward?ports=80")).endswith("no PodPortForwardOptions")
    assert b"Welcome to nginx" in api.get(f"{PODS}/web/proxy/index.html").body
    assert b"nginx" in api.request("DELETE", f"{PODS}/web/proxy/index.html").body
    assert b"no PodProxyOptions" in api.request("POST", f"{PODS}/web/proxy/").body
    assert b"no ServiceProxyOptions" in api.get("/api/v1/namespaces/default/services/web:http/proxy/").body
    assert b"no NodeProxyOptions" in api.get("/api/v1/nodes/worker-1/proxy/stats/summary").body
    assert api.request("GET", f"{PODS}/web/proxy/index.html", headers={"impersonate-user": "ada"}).code == 403


def test_a_policy_decides_about_connections_from_the_dashboard(guarded):
    with learner_at(guarded) as shell:
        assert shell.run("kubectl exec box -- echo ran") == ("ran\n", 0)
        for command in ("exec box -- id", "attach tty", "port-forward web 8000:80", "cp box:/etc/passwd copy"):
            assert "denied request: no Pod" in shell.run(f"kubectl {command}").out
        with pytest.raises(ApiError, match="no PodExecOptions"):
            _reach(guarded.cluster.name, "", Exec("default", "box", "box", ("sh",)))


def test_a_webhook_denies_a_connection_unless_it_has_an_object_selector(db):
    world = with_server()
    unlabeled = {"matchExpressions": [{"key": "a", "operator": "DoesNotExist"}]}
    configure(
        world,
        hook("/always-deny", resource="pods/exec"),
        hook("/always-deny", "b", "pods/attach", objectSelector=unlabeled),
    )
    run, attach = (
        Request("create", "pods", "default", "a", part, user=ADMIN, connect_options={}) for part in ("exec", "attach")
    )
    assert error_of(world, run).endswith("this webhook denies all requests")
    assert submit(world, attach)["status"] == "Success"
