"""The end of a container's log, which often names the cause of a failure."""

from collections.abc import Iterator

from core.analysis.why.answer import Clause, holds
from core.analysis.why.view import View
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.logs import last_lines
from core.kubernetes.runtime.records import Container
from core.lib.language import tr, trc


def last_line(view: View, disk: Disk, container: Container) -> Iterator[Clause]:
    """Yield a clause that quotes the last line, if the log has one."""
    if lines := last_lines(disk, container, view.now, 1):
        yield quoted_line(lines[-1].strip(), f"container/{container.pod}/{container.name}")


def quoted_line(line: str, subject: str) -> Clause:
    """Return the clause for the last line in the log of `subject`."""
    return holds(tr("Its last log line: “{line}”", line=line), subject, trc("a proof", "its log"))
