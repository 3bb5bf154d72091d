"""How long an exchange takes on a link that delays and loses packets. TCP sends a lost segment again, as Linux does."""

import random
from math import inf

SYN_TIMEOUT, SYN_TRIES = 1.0, 7  # net.ipv4.tcp_syn_retries is 6
TIMEOUT_MIN, TIMEOUT_MAX, DATA_TRIES = 0.2, 120.0, 16  # net.ipv4.tcp_retries2 is 15


def handshake_time(round_trip: float, loss: float, draw: random.Random) -> float:
    """Return the seconds until a SYN gets its response, or infinity if the sender gives up."""
    return round_trip + _lost_time(SYN_TIMEOUT, SYN_TRIES, loss, draw)


def segment_time(delay: float, loss: float, draw: random.Random) -> float:
    """Return the seconds until data on an open connection arrives, or infinity if the sender gives up."""
    return delay + _lost_time(TIMEOUT_MIN + delay, DATA_TRIES, loss, draw)


def _lost_time(timeout: float, tries: int, loss: float, draw: random.Random) -> float:
    waited = 0.0
    for _ in range(tries):
        if not loss or draw.random() >= loss:
            return waited
        waited, timeout = waited + timeout, min(2 * timeout, TIMEOUT_MAX)
    return inf
