"""The worker roles `control-plane` and `nodes`, which stored data names.

One worker runs a whole cluster. It writes the same values for both roles: two `RoleState` rows, two clock limits, two
`relist` journal events, and two `Failure` rows if the cluster cannot run.
"""

CONTROL_PLANE, NODES = "control-plane", "nodes"
ROLES = (CONTROL_PLANE, NODES)


def role_of(node: str) -> str:
    """Return the role under which a component is stored. `node` is empty for a component of the control plane."""
    return NODES if node else CONTROL_PLANE
