"""The end of a container's log, which often names the cause of a failure."""

import re
from collections.abc import Iterator

from core.analysis.why.answer import Clause, holds
from core.analysis.why.shared_sentences import LAST_LOG_LINE
from core.analysis.why.view import View
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.logs import last_lines
from core.kubernetes.runtime.records import Container
from core.lib.language import tr, trc

LINES_READ, LINE_MAX = 10, 400
ERROR = re.compile(
    r"(?i)\b(emerg|fatal|panic|error|denied|not found|no such|refused|can't|cannot|bad address|already\sin\suse)\b"
)
LOOKUP_PHRASES = ("resol[vu]", "bad address", "not known", "host not found", "no such host", "command timed out")
LOOKUP_ERROR = "(?i)" + "|".join(LOOKUP_PHRASES)
EXEC_WRAPPING = re.compile(r"rpc error: .*unable to start container process: ")
"""What the runtime puts before the reason why it could not run the command of a probe or hook."""


def last_line(view: View, disk: Disk, container: Container, *, finds_error: bool = False) -> Iterator[Clause]:
    """Quote the last line without Secret values. With `finds_error`, first quote the last error, if that is another."""
    namespace, _, name = container.pod.partition("/")
    pod, subject = view.objects.get("pods", namespace, name), f"container/{container.pod}/{container.name}"
    lines = [line.strip() for line in last_lines(disk, container, view.now, LINES_READ) if line.strip()]
    lines = [(view.secrets.masked_output(pod, line) if pod else line)[:LINE_MAX] for line in lines]
    error = next(filter(ERROR.search, reversed(lines)), "")
    if finds_error and error and error != lines[-1]:
        text = tr("The last error in its log: “{line}”", line=error)
        yield holds(text, subject, trc("a proof", "its log"), message=error)
    if lines:
        yield quoted_line(lines[-1], subject)


def quoted_line(line: str, subject: str) -> Clause:
    """Return the clause for the last line in the log of `subject`."""
    return holds(tr(LAST_LOG_LINE, line=line), subject, trc("a proof", "its log"), message=line)
