"""Checks whether the Redis server of the wake-up queue responds."""

from contextlib import suppress

import redis

from core.simulator.processes.wakeups import Wakeups


def answers(line: Wakeups) -> bool:
    with suppress(redis.ConnectionError):
        return bool(line.redis.ping())
    return False
