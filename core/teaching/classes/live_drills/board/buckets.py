"""The users' requests and their failures over time. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple, overload


class Bucket(NamedTuple):
    """The users' requests in `BUCKET` seconds, or in less at the end. `requests` is 0 if they are unknown."""

    requests: float
    failed: float

    @property
    def share(self) -> float:
        """The share of the requests that failed, from 0 to 1."""
        return self.failed / self.requests if self.requests else 0.0


@dataclass(frozen=True, slots=True)
class Buckets(Sequence[Bucket]):
    """Consecutive buckets as two columns, so that a refresh of the board creates no object for each bucket."""

    requests: list[float]
    failed: list[float]

    def __len__(self) -> int:
        return len(self.requests)

    def __iter__(self) -> Iterator[Bucket]:
        return map(Bucket, self.requests, self.failed, strict=False)

    @overload
    def __getitem__(self, index: int) -> Bucket: ...

    @overload
    def __getitem__(self, index: slice) -> Buckets: ...

    def __getitem__(self, index: int | slice) -> Bucket | Buckets:
        if isinstance(index, slice):
            return Buckets(self.requests[index], self.failed[index])
        return Bucket(self.requests[index], self.failed[index])
