"""The lines that Pod Security, policies and webhooks add to a request's trace, each with its verdict.

A line names its plugin and then the level, policy or webhook: `ValidatingAdmissionPolicy replica-limit`. The line of a
refusal is the last one.
"""

from dataclasses import dataclass

from core.journal.events import Line
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.trace import Stage, shortened
from core.lib.kube.errors import ApiError
from core.lib.language import noted

ADMITTED = noted("admitted")
MUTATED = noted("changed the object")
SKIPPED = noted("skipped: match condition {name} is false")
IGNORED = noted("error ignored by failurePolicy: {message}")
WARNED = noted("warning: {message}")
AUDITED = noted("audit annotation: {message}")
DENIED = noted("denied: {message}")


@dataclass(frozen=True, slots=True)
class Verdicts:
    """Records the verdicts of one admission plugin in a request's trace."""

    batch: Batch
    stage: Stage
    plugin: str

    def note(self, name: str, verdict: str) -> None:
        """Record the verdict of the level, policy or webhook `name`."""
        self.batch.trace.note(self.stage, shortened(verdict), f"{self.plugin} {name}")

    def warn(self, name: str, message: str) -> None:
        """Send the client a warning, and record it."""
        warnings = self.batch.trace.request.warnings
        if message not in warnings:
            warnings.append(message)
        self.note(name, WARNED.format(message=message))

    def audit(self, name: str, key: str, value: str) -> None:
        """Record an audit annotation, for the trace and the audit log."""
        self.batch.trace.annotations += ((key, value),)
        self.note(name, AUDITED.format(message=f"{key}={value}"))

    def refuse(self, name: str, error: ApiError) -> ApiError:
        """Record that `name` refused the request, and return the error for the caller to raise."""
        self.batch.trace.refuse(self.stage, error.message, f"{self.plugin} {name}")
        return error


def plugin_of(who: str) -> str:
    """Return the plugin that a line of the trace names."""
    return who.partition(" ")[0]


def is_policy_line(line: Line) -> bool:
    """Return whether a trace line is the verdict of a Pod Security level, a policy or a webhook."""
    return line.stage in (Stage.MUTATING, Stage.VALIDATING) and " " in line.who
