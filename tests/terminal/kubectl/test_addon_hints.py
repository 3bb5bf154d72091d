"""The hint that follows an error of the real kubectl."""

import json

import pytest

from tests.support.lib.chaos_mesh.objects import delay
from tests.support.terminal.kubectl.programs import run

pytestmark = pytest.mark.quick


async def test_a_missing_chaos_mesh_kind_names_the_add_on(cluster, recorder):
    recorder.program.write_text("#!/bin/sh\nexit 1\n")
    process, status = await run(cluster, "kubectl apply -f -", stdin=json.dumps(delay()).encode())
    assert status == 1
    assert process.stderr.endswith(b"kubectl apply -f /usr/share/addons/chaos-mesh.yaml\n")


@pytest.mark.parametrize("program", ["kubectl", "builtin"])
async def test_a_gateway_names_the_add_on(cluster, recorder, program):
    recorder.program.write_text("#!/bin/sh\nexit 1\n")
    gateway = {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway", "metadata": {"name": "a"}}
    process, _ = await run(cluster, f"{program} apply -f -", stdin=json.dumps(gateway).encode())
    assert b"kubectl apply -f /usr/share/addons/gateway-api.yaml" in process.stderr


@pytest.mark.parametrize("program", ["kubectl", "builtin"])
@pytest.mark.parametrize("words", ["apply -f -", "get clustertrustbundles", "describe clustertrustbundle/a"])
async def test_a_kind_that_the_simulator_lacks_is_named(cluster, recorder, program, words):
    recorder.program.write_text("#!/bin/sh\nexit 1\n")
    bundle = {"apiVersion": "certificates.k8s.io/v1", "kind": "ClusterTrustBundle", "metadata": {"name": "a"}}
    process, status = await run(cluster, f"{program} {words}", stdin=json.dumps(bundle).encode())
    assert status == 1
    assert b"cluster-viz: ClusterTrustBundle is part of Kubernetes, but this simulator does not" in process.stderr
