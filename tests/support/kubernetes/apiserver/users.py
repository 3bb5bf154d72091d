"""A user who has no role bindings of her own."""

from core.lib.kube.requests import User

ALICE = User("alice", ("devs", "system:authenticated"))
