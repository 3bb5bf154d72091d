"""How long to wait before what failed is tried again: longer each time, so that nobody is overrun, and never for ever."""


def backoff(first: float, most: float, failures: int) -> float:
    """Seconds after so many failures in a row: `first`, then twice as many each time, up to `most`."""
    return min(first * 2.0 ** min(max(failures - 1, 0), 60), most)
