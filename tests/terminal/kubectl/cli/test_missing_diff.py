"""The real `kubectl diff` needs the server's `diff`."""

import pytest

from tests.support.terminal.kubectl.programs import run

pytestmark = pytest.mark.quick


async def test_the_built_in_kubectl_compares_if_the_server_has_no_diff(cluster, recorder, settings):
    settings.DIFF = ""
    files = {"/tmp/map.yaml": b"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: colors}"}
    process, status = await run(cluster, "kubectl diff -f /tmp/map.yaml", files)
    assert (status, recorder.calls()) == (1, [])
    assert b"+  name: colors" in process.stdout, process.stderr
