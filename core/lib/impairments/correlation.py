"""The effect of netem's correlation on a probability.

netem compares the probability with a weighted mean of a new random number and the previous result. Such means cluster
around one half, so correlation makes a rare event rarer, and a frequent one more frequent. The simulator applies that
long-run rate to each packet independently, so it has no bursts.
"""

from bisect import bisect_left
from functools import lru_cache
from random import Random

SAMPLES = 5000


@lru_cache(maxsize=1024)
def effective_rate(probability: float, correlation: float) -> float:
    """Return the share of the packets that are affected. A correlation of 1 keeps the first number, which is uniform."""
    if not 0 < correlation < 1:
        return probability
    draw, means = Random(0), [0.5]
    while len(means) < SAMPLES:
        means.append(correlation * means[-1] + (1 - correlation) * draw.random())
    return bisect_left(sorted(means), probability) / SAMPLES
