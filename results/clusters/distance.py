"""How far apart two samples are."""
import math
import random
from statistics import median


def quantile(sample, share):
    """The smallest value that at least this share of the sample does not exceed."""
    return sorted(sample)[max(0, math.ceil(share * len(sample)) - 1)]


def distance(one, other):
    """Kolmogorov and Smirnov's distance: the largest difference between the shares that any time limit cuts off."""
    one, other = sorted(one), sorted(other)
    i = j = 0
    longest = 0.0
    while i < len(one) and j < len(other):
        value = min(one[i], other[j])
        while i < len(one) and one[i] == value:
            i += 1
        while j < len(other) and other[j] == value:
            j += 1
        longest = max(longest, abs(i / len(one) - j / len(other)))
    return longest


def chance(count, other_count):
    """The distance that samples of the same distribution exceed in one of 1000 comparisons."""
    return math.sqrt(-math.log(0.001 / 2) / 2 * (count + other_count) / (count * other_count))


def ratio_of_medians(one: list[float], other: list[float]) -> tuple[float, float, float]:
    """The ratio, and the ends of its 95 % interval by the percentile bootstrap. Two medians of 0 have the ratio 1."""
    def ratio(above: list[float], below: list[float]) -> float:
        top, bottom = median(above), median(below)
        return top / bottom if bottom else math.inf if top else 1.0

    draws = random.Random(1)
    ratios = [ratio(draws.choices(one, k=len(one)), draws.choices(other, k=len(other))) for _ in range(1000)]
    return ratio(one, other), quantile(ratios, 0.025), quantile(ratios, 0.975)
