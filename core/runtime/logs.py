"""`kubectl logs`: what a container printed by now, in the CRI's line format or plain. Computed from its record on demand."""

from contextlib import suppress

from core.kube.times import micro_timestamp
from core.runtime.disk import Disk
from core.runtime.images import resolve
from core.runtime.records import Container
from core.runtime.workloads import START_ERROR, behaviour_of, command_line, effective, is_own, played_by
from core.runtime.world import NotUnderstood

LINES_MAX = 2000  # the newest lines of a container that are kept
NOT_FOUND = (
    "unable to retrieve container logs for containerd://{0}: "
    'an error occurred when try to find container "{0}": not found'
)


class NoSuchContainer(LookupError):
    """The node does not have the container; the message is the real one's."""


def logs(
    disk: Disk,
    container_id: str,
    now: float,
    *,
    tail: int | None = None,
    timestamps: bool = False,
    since: float = 0.0,
    clock_offset: int = 0,
) -> str:
    """The text; `tail` its last lines only, `since` a virtual time. Raises NoSuchContainer.

    `clock_offset` is added to the timestamps.
    """
    container = disk.containers.get(container_id)
    if container is None:
        raise NoSuchContainer(NOT_FOUND.format(container_id))
    lines = [(moment + clock_offset, line) for moment, line in output(container, now) if moment >= since]
    if tail is not None:
        lines = lines[-tail:] if tail > 0 else []
    return "".join(f"{micro_timestamp(moment)} {line}\n" if timestamps else f"{line}\n" for moment, line in lines)


def output(container: Container, now: float) -> list[tuple[float, str]]:
    """What a container printed by `now`: (virtual time, line), the newest `LINES_MAX`."""
    started = container.started_at
    if started is None or now < started or container.reason == START_ERROR:
        return []
    end = now if container.exits_at is None else min(now, container.exits_at)
    image, config = resolve(container.image), container.config
    lines: list[tuple[float, str]] = []
    if is_own(image, effective(image, command_line(image, config)), bool(config.command or config.args)):
        lines = [*behaviour_of(container).lines] or [(0.0, line) for line in image.log]
    else:
        with suppress(NotUnderstood):
            lines = played_by(container, end).lines
    return [(started + offset, line) for offset, line in lines[-LINES_MAX:] if started + offset <= end]
