"""Predicts the impact of a fault to the end."""

from core.analysis.incidents.predictions.forecast import estimates


def last_estimate(state, fault, **options):
    *_, last = estimates(state, fault, **options)
    return last
