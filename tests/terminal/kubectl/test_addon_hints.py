"""The hint that follows an error of the real kubectl."""

import json

from tests.support.lib.chaos_mesh.objects import delay
from tests.support.terminal.kubectl.programs import run


async def test_a_missing_chaos_mesh_kind_names_the_add_on(cluster, recorder):
    recorder.program.write_text("#!/bin/sh\nexit 1\n")
    process, status = await run(cluster, "kubectl apply -f -", stdin=json.dumps(delay()).encode())
    assert status == 1
    assert process.stderr.endswith(b"kubectl apply -f /usr/share/addons/chaos-mesh.yaml\n")
