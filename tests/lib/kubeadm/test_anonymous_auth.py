"""An API server with `--anonymous-auth=false`."""

import pytest

from tests.support.lib.kubeadm.apiserver import configure
from tests.support.lib.kubeadm.procedures import FIRST, run
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def test_requests_and_probes_need_a_valid_token():
    world = World(layout="kubeadm", members=1, workers=0)
    token = run(world, "", "kubectl create token default").strip()
    configure(world, {}, {"anonymous-auth": "false"})
    for path in ("livez", "version"):
        curl = f"curl -sk -o /dev/null -w '%{{http_code}} ' https://localhost:6443/{path}"
        line = f'{curl}; for token in wrong {token}; do {curl} -H "Authorization: Bearer $token"; done'
        assert run(world, FIRST, line) == "401 401 200 "
    assert "probe failed with statuscode: 401" in run(world, "", "sleep 10; kubectl events -n kube-system")
