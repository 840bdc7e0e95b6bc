"""Measurement and output helpers for the benchmarks."""

import statistics
import time


def timed(work):
    began = time.perf_counter()
    work()
    return time.perf_counter() - began


def median(work, rounds):
    """Return the median in milliseconds."""
    return statistics.median(timed(work) for _ in range(rounds)) * 1000


def percentile(times, which):
    return statistics.quantiles(times, n=100, method="inclusive")[which - 1] * 1000


def percentiles(times):
    return f"{percentile(times, 50):.1f} / {percentile(times, 99):.1f}"


def head(title, other):
    print(f"\n{title:<46}{other:>12}{'Convenor':>10}{'ratio':>8}{'aim':>6}")


def row(what, theirs, ours, aim):
    ratio = ours / theirs
    missed = "  missed" if ratio > aim else ""
    print(f"{what:<46}{theirs:>12.1f}{ours:>10.1f}{ratio:>8.2f}{aim:>6}{missed}")
