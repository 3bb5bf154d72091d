"""Decides which mutating policies or webhooks run in the second pass of mutating admission.

One with `reinvocationPolicy: IfNeeded` runs again if the object changed after it ran. There is never a third pass.
Reference: apiserver `pkg/admission/reinvocation.go`, `plugin/webhook/mutating/reinvocationcontext.go`.
"""

from collections.abc import Hashable
from dataclasses import dataclass, field

from core.lib.kube.objects import Obj, clone


@dataclass(slots=True)
class Reinvocation:
    """Tracks which of a plugin's mutating policies or webhooks must run again for one request. A key identifies each.

    has_changed   the plugin changed the object, so all mutating plugins get a second pass
    output        the object at the end of the first pass; None until then
    """

    has_changed: bool = False
    output: Obj | None = None
    _eligible: set[Hashable] = field(default_factory=set)
    _due: set[Hashable] = field(default_factory=set)

    def begin(self, obj: Obj) -> None:
        """Start a pass of mutating admission. If the object has changed since the first pass, mark reinvocations as due."""
        if self.output is not None and self.output != obj:
            self._due |= self._eligible

    def is_due(self, key: Hashable) -> bool:
        """Return whether the policy or webhook `key` runs in this pass."""
        return self.output is None or key in self._due

    def record(self, key: Hashable, reinvocation_policy: str | None, *, has_changed: bool) -> None:
        """Record that a policy or webhook ran. If it changed the object, earlier `IfNeeded` ones must run again."""
        if has_changed:
            self.has_changed = True
            self._due |= self._eligible
        if reinvocation_policy == "IfNeeded":
            self._eligible.add(key)

    def end(self, obj: Obj) -> None:
        """Finish a pass of mutating admission, and keep a copy of the object to detect later changes."""
        self.output = clone(obj)
