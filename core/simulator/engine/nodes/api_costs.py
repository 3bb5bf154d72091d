"""Learns the status and estimates the cost of an API request that steady load repeats, by sending it once in a while."""

from collections import Counter, defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field
from math import floor

from core.kubernetes.apiserver.counting import RequestCounts, Series
from core.linux.kernel.interfaces import Cost, Reply
from core.linux.kernel.system_servers import TOO_MANY_REQUESTS
from core.linux.kernel.traces import status_of

CPU_PER_REQUEST, CPU_PER_KIB = 0.5e-3, 0.1e-3  # seconds; encoding the response is most of a list's work
AGE_MIN, UNUSED_MAX = 5.0, 60.0  # virtual seconds
BYTES_PER_SECOND = 32 << 10  # of responses that are computed again, in virtual time
OK = 200


@dataclass(slots=True)
class Sample:
    """`series` count the request in `apiserver_request_total`, and `fractions` are the uncounted rest by status."""

    cost: Cost
    series: list[Series]
    size: int
    expires: float = 0.0
    used: float = 0.0
    fractions: dict[int, float] = field(default_factory=lambda: defaultdict(lambda: 0.5))


class ApiCosts:
    """`call` responds to a request without storing anything, or with the status 429 if it is called too often."""

    def __init__(self, call: Callable[[str, float], Reply | None], counts: RequestCounts) -> None:
        self._call, self._counts = call, counts
        self._samples: dict[str, Sample] = {}

    def cost_of(self, data: str, now: float) -> Cost:
        """The more and the larger the responses are, the longer each is kept."""
        sample = self._samples.get(data)
        if sample is None or now >= sample.expires:
            self._samples = {key: each for key, each in self._samples.items() if now - each.used < UNUSED_MAX}
            sample = self._samples[data] = self._take(data, now)
            seconds = sum(1 + each.size / BYTES_PER_SECOND for each in self._samples.values())
            sample.expires = now + max(seconds, AGE_MIN)
        sample.used = now
        return sample.cost

    def count(self, data: str, status: int, requests: float) -> None:
        """Add requests of steady load to the API server's metrics."""
        if (sample := self._samples.get(data)) is None:
            return
        exact = sample.fractions[status] + requests
        sample.fractions[status] = exact % 1
        for series in sample.series if exact >= 1 else ():
            self._counts.own[*series[:5], False, status] += floor(exact)

    def _take(self, data: str, now: float) -> Sample:
        before = Counter(self._counts.own)
        reply = self._call(data, now)
        counted = self._counts.own - before
        self._counts.own -= counted
        status, size = (status_of(reply.data), len(reply.data)) if reply else (OK, 0)  # it waits for a webhook
        if status == TOO_MANY_REQUESTS and (similar := self._samples.get(data) or self._similar(data)):
            return Sample(similar.cost, similar.series, similar.size)
        return Sample(Cost(status, CPU_PER_REQUEST + CPU_PER_KIB * (size >> 10)), list(counted)[:1], size)

    def _similar(self, data: str) -> Sample | None:
        """The replicas of a client send the same request with different tokens."""
        line = data.partition("\n")[0]
        return next((each for key, each in self._samples.items() if key.startswith(line)), None)
