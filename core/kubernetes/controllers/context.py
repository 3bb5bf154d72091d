"""What a control loop of the controller manager is given."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Protocol

from core.kubernetes.client import Context


class Authority(Protocol):
    """The cluster's certificate authority. Whoever drives a loop keeps the key; the loop may have something signed."""

    @property
    def pem(self) -> str:
        """The certificate that clients of the API server are to trust (--root-ca-file)."""

    def sign(self, request: str, usages: Sequence[str], seconds: int) -> str:
        """A certificate in PEM for a request in PEM, good for `usages` and so many seconds (--cluster-signing-key-file).
        Raises ValueError."""


@dataclass(slots=True, frozen=True)
class ManagerContext(Context):
    """With the `authority`, which only kube-controller-manager is started with."""

    authority: Authority
