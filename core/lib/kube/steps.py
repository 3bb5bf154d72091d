"""Limits a computation over users' objects by its steps, so that the result does not depend on the machine."""

from core.lib.kube.unreadable import ControlFlow


class TooComplex(ControlFlow):
    """The objects need more work than one request may take."""


class StepLimit:
    """The steps that one computation has left."""

    def __init__(self, steps: int) -> None:
        self.left = steps

    def count(self, steps: int) -> None:
        """Raises TooComplex if too few are left."""
        self.left -= steps
        if self.left < 0:
            raise TooComplex
