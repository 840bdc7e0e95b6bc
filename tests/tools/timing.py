"""Measurement and output helpers for the benchmarks."""

import statistics
import time


def timed(function):
    start = time.perf_counter()
    function()
    return time.perf_counter() - start


def median(function, rounds):
    """Return the median in milliseconds."""
    return statistics.median(timed(function) for _ in range(rounds)) * 1000


def percentile(times, rank):
    return statistics.quantiles(times, n=100, method="inclusive")[rank - 1] * 1000


def percentiles(times):
    return f"{percentile(times, 50):.1f} / {percentile(times, 99):.1f}"


def print_header(title, other):
    print(f"\n{title:<46}{other:>12}{'Convenor':>10}{'ratio':>8}{'aim':>6}")


def print_row(label, baseline, ours, aim):
    ratio = ours / baseline
    missed = "  missed" if ratio > aim else ""
    print(f"{label:<46}{baseline:>12.1f}{ours:>10.1f}{ratio:>8.2f}{aim:>6}{missed}")
