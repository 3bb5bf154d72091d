"""`kubectl apply --force` replaces an object that the API server refuses to patch."""

import pytest

from tests.support.terminal.workstation.learner import learner_at
from tests.support.terminal.workstation.transcript import check
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]

CONFIGMAP = '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"immutable":true,"data":{"%s":""}}'
APPLY = f"echo '{CONFIGMAP}' | kubectl apply -f - %s"
TRANSCRIPT = [
    (APPLY % ("old", "--force"), "created", 0),
    (APPLY % ("new", ""), "immutable", 1),
    (APPLY % ("new", "--force --dry-run=server"), "cannot be used", 1),
    (APPLY % ("new", "--force --server-side"), "cannot be used", 1),
    (APPLY % ("new", "--force"), "configured", 0),
    (APPLY % ("bad key", "--force"), "invalid", 1),
    ("kubectl get configmap a -o jsonpath={.data}", '^{"new":""}', 0),
]


def test_apply_with_force_replaces_an_object_or_restores_it():
    with learner_at(World(members=1, workers=1)) as shell:
        check(shell, TRANSCRIPT)
