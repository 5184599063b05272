"""Decides whether two samples come from different distributions."""
from bisect import bisect_right
from math import log, sqrt
from statistics import NormalDist, fmean

Z_LIMIT = 3.5
SIGNIFICANCE = 2 * NormalDist().cdf(-Z_LIMIT)
TOLERANCE = 0.01  # a smaller relative gap does not count, however significant it is


def variance_of_mean(sample: list[float]) -> float:
    mean = fmean(sample)
    return fmean((value - mean) ** 2 for value in sample) / (len(sample) - 1)


def means_differ(a: list[float], b: list[float]) -> bool:
    gap = abs(fmean(a) - fmean(b))
    error = sqrt(variance_of_mean(a) + variance_of_mean(b))
    return gap > Z_LIMIT * error and gap > TOLERANCE * max(fmean(a), fmean(b))


def lies_below(a: list[float], b: list[float]) -> bool:
    """One side of the Kolmogorov-Smirnov test."""
    a, b = sorted(a), sorted(b)
    distance = max(bisect_right(a, x) / len(a) - bisect_right(b, x * (1 + TOLERANCE)) / len(b) for x in a)
    return distance > sqrt(-log(SIGNIFICANCE / 2) / 2 * (1 / len(a) + 1 / len(b)))


def differ(a: list[float], b: list[float]) -> bool:
    """Values are not negative. The means show a rare large value, and the distribution functions another shape.

    >>> differ([1, 2, 3] * 30, [3, 2, 1] * 30), differ([1000] * 90, [1005] * 90)
    (False, False)
    >>> differ([0] * 90, [0] * 70 + [9] * 20), differ([2] * 90, [1, 3] * 45)
    (True, True)
    """
    return means_differ(a, b) or lies_below(a, b) or lies_below(b, a)
