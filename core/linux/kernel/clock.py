"""The kernel counts time in whole microseconds, so that adding a period many times equals multiplying it."""

SECOND = 1_000_000


def microseconds(time: float) -> int:
    """Convert a virtual time. The result, divided by SECOND, is never later than `time`."""
    rounded = round(time * SECOND)
    return rounded if rounded / SECOND <= time else rounded - 1
