"""Sets of TCP, UDP and SCTP ports. Kubernetes does not define what a NetworkPolicy does to other protocols."""

from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass

PROTOCOLS = ("tcp", "udp", "sctp")
PORT_MAX = 65535
STRIDE = PORT_MAX + 1


@dataclass(frozen=True, slots=True)
class Ports:
    """All protocols share one number line. `bounds` alternates between the start of a range and the number after it.

    No set contains port 0, so the ranges of two protocols never merge.
    """

    bounds: tuple[int, ...] = ()

    @classmethod
    def of(cls, ranges: Iterable[tuple[str, int, int]]) -> Ports:
        """Return the union of ranges, each as a protocol, its first port and its last port."""
        bounds: list[int] = []
        numbered = [(_number(each, max(first, 1)), _number(each, last) + 1) for each, first, last in ranges]
        for start, end in sorted(numbered):
            if bounds and start <= bounds[-1]:
                bounds[-1] = max(bounds[-1], end)
            elif start < end:
                bounds += [start, end]
        return cls(tuple(bounds))

    def ranges(self) -> Iterator[tuple[str, int, int]]:
        """Yield the ranges in the form that `of` takes."""
        for start, end in zip(self.bounds[::2], self.bounds[1::2], strict=True):
            yield PROTOCOLS[start // STRIDE], start % STRIDE, (end - 1) % STRIDE

    def __contains__(self, port: tuple[str, int]) -> bool:
        return self._has(_number(*port))

    def __bool__(self) -> bool:
        return bool(self.bounds)

    def __and__(self, other: Ports) -> Ports:
        return self if not self or other is ALL_PORTS else self._combine(other, lambda own, theirs: own and theirs)

    def __or__(self, other: Ports) -> Ports:
        return self._combine(other, lambda own, theirs: own or theirs) if self else other

    def __sub__(self, other: Ports) -> Ports:
        return self._combine(other, lambda own, theirs: own and not theirs) if self and other else self

    def __str__(self) -> str:
        """Return a text such as `80/TCP, 5000-5010/UDP`."""
        return ", ".join(
            f"{first}/{protocol.upper()}" if first == last else f"{first}-{last}/{protocol.upper()}"
            for protocol, first, last in self.ranges()
        )

    def _has(self, number: int) -> bool:
        return bisect_right(self.bounds, number) % 2 == 1

    def _combine(self, other: Ports, keeps: Callable[[bool, bool], bool]) -> Ports:
        bounds: list[int] = []
        for number in sorted({*self.bounds, *other.bounds}):
            is_in_range = len(bounds) % 2 == 1
            if keeps(self._has(number), other._has(number)) != is_in_range:
                bounds.append(number)
        return Ports(tuple(bounds))


def _number(protocol: str, port: int) -> int:
    return PROTOCOLS.index(protocol) * STRIDE + port


NO_PORTS = Ports()
ALL_PORTS = Ports.of((protocol, 1, PORT_MAX) for protocol in PROTOCOLS)
