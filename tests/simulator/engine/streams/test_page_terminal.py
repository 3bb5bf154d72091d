"""The built-in `kubectl exec` of the page's terminal."""

import pytest

from tests.support.simulator.engine.streams.inline import with_pods
from tests.support.terminal.workstation.learner import learner_at

pytestmark = pytest.mark.quick

PRINTED = {
    "box -- echo hello": "hello\n",
    "box -c c -- sh -c 'echo no >&2; exit 3'": "no\ncommand terminated with exit code 3\n",
    "svc/web -- hostname": "web\n",
    "box ls": "error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead\n"
    "See 'kubectl exec -h' for help and examples\n",
    "done -- ls": "error: cannot exec into a container in a completed pod; current phase is Succeeded\n",
    "box -c x -- ls": "Error from server (BadRequest): container x is not valid for pod box\n",
}


def test_exec_prints_what_kubectl_prints_and_needs_permission(transactional_db):
    world = with_pods()
    rule = {"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}
    meta, role = {"name": "reader", "namespace": "default"}, {"kind": "Role", "name": "reader"}
    world.create("roles.rbac.authorization.k8s.io", {"metadata": meta, "rules": [rule]})
    binding = {"metadata": meta, "roleRef": role, "subjects": [{"kind": "User", "name": "reader"}]}
    world.create("rolebindings.rbac.authorization.k8s.io", binding)
    with learner_at(world) as shell:
        assert {line: shell.run(f"builtin kubectl exec {line}").out for line in PRINTED} == PRINTED
        assert 'cannot create resource "pods/exec"' in shell.run("builtin kubectl exec box --as reader -- ls").out
