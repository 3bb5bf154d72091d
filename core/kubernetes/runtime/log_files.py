"""/var/log/pods and /var/log/containers, as the processes of a node see them. Each file is generated when it is read."""

from functools import partial
from operator import itemgetter

from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.procfs import Entry
from core.kubernetes.runtime.records import Container, LogChunk
from core.lib.kube.times import micro_timestamp
from core.linux.kernel.clock import SECOND, microseconds
from core.linux.kernel.encoding import from_text
from core.linux.kernel.inodes import FILE, SYMLINK, Inode
from core.linux.kernel.limits import STEPS_PER_UNIT
from core.linux.kernel.log import newest
from core.linux.kernel.scheduler import Kernel
from core.linux.kernel.task import Task

PODS, CONTAINERS = "/var/log/pods", "/var/log/containers"
LINES_PER_UNIT = 4


class LogFiles:
    """The log files on `disk`, for the processes of `reader`."""

    def __init__(self, reader: Task, disk: Disk, kernel: Kernel) -> None:
        self.reader, self.disk, self.kernel = reader, disk, kernel
        self._last: tuple[tuple[str, int, int, int], Inode] | None = None

    def pods(self) -> Entry:
        """Return /var/log/pods."""
        found: dict[str, dict[str, dict[str, Entry]]] = {}
        for each in self._containers():
            pod, name, file = _names(each)
            found.setdefault(pod, {}).setdefault(name, {})[file] = partial(self._file, each)
        return found

    def containers(self) -> Entry:
        """Return /var/log/containers, which has a link to each file."""
        links = {}
        for each in self._containers():
            namespace, _, pod = each.pod.partition("/")
            target = "/".join((PODS, *_names(each)))
            links[f"{pod}_{namespace}_{each.name}-{each.id}.log"] = Inode(SYMLINK, target, 0o777, mtime=each.created_at)
        return links

    def _containers(self) -> list[Container]:
        self.reader.overlay.steps += 4 * len(self.disk.containers)
        return [each for each in self.disk.containers if each.task is not None and not each.is_removed]

    def _file(self, container: Container) -> Inode:
        """The kernel does not record a line's stream, so all are marked as standard output."""
        assert container.task is not None
        if (task := self.kernel.tasks.get(container.id)) is not None and task.pod is not self.reader.pod:
            self.kernel.enter(task.pod, self.kernel.now / SECOND)
        log = container.task.log
        version = container.id, self.kernel.now, log.total, len(log.lines[-1][1]) if log.lines else 0
        if self._last is None or self._last[0] != version:
            stored = self.disk.log_chunks(container.id) if log.chunks else {}
            chunks = filter(None, (stored.get(LogChunk.key_of(container.id, number)) for number, _, _ in log.chunks))
            lines = newest([*(line for chunk in chunks for line in chunk.lines), *log.lines])
            rendered = self.disk.read_component_log(container, 0.0)
            lines = sorted([*lines, *([microseconds(at), from_text(text)] for at, text in rendered)], key=itemgetter(0))
            text = "".join(_line(at, each) for at, each in lines)
            self._last = (
                version,
                Inode(FILE, text, 0o640, mtime=lines[-1][0] / SECOND if lines else container.created_at),
            )
            self.reader.overlay.steps += len(lines) * STEPS_PER_UNIT // LINES_PER_UNIT
        return self._last[1]


def _names(container: Container) -> tuple[str, str, str]:
    return f"{container.pod.replace('/', '_')}_{container.pod_uid}", container.name, f"{container.attempt}.log"


def _line(at: int, text: str) -> str:
    moment = micro_timestamp(at / SECOND).replace("Z", "000Z")
    return f"{moment} stdout F {text}" if text.endswith("\n") else f"{moment} stdout P {text}\n"
