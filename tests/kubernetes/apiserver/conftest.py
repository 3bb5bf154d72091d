"""A cluster without nodes or controllers at work: only what the API server itself does shows."""

import pytest

from tests.support.world import World


@pytest.fixture
def world(transactional_db):
    return World(workers=0, newborn=True)


@pytest.fixture
def refused(world):
    """The error that a request is answered with."""
    from core.lib.kube.errors import ApiError

    def ask(*args, **more):
        with pytest.raises(ApiError) as caught:
            world.api(*args, **more)
        return caught.value

    return ask


@pytest.fixture
def allow(world):
    """Give a user a ClusterRole everywhere, or in one namespace."""
    world.run()  # a controller gives `view`, `edit` and `admin` their rules

    def grant(user, role, namespace="", kind="ClusterRole"):
        plural = "rolebindings" if namespace else "clusterrolebindings"
        meta = {"name": f"{user.name}-{role}"} | ({"namespace": namespace} if namespace else {})
        world.create(
            f"{plural}.rbac.authorization.k8s.io",
            {
                "apiVersion": "rbac.authorization.k8s.io/v1",
                "kind": "RoleBinding" if namespace else "ClusterRoleBinding",
                "metadata": meta,
                "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": kind, "name": role},
                "subjects": [{"kind": "User", "apiGroup": "rbac.authorization.k8s.io", "name": user.name}],
            },
        )

    return grant
