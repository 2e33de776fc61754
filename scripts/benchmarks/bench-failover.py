#!/usr/bin/env python3
"""Measures what a failed replica costs Pbft under `mommie run` (docs/benchmarks.md). It needs an idle machine.

Exits with 1 if a failed backup costs more than a tenth of the throughput or pauses calls for 500 ms, or if a failed
primary pauses them for more than 1.5 s beyond the request timeout.
"""
import sys
from typing import Any

from benchmarking import fail, mommie

TIMEOUT_MS = 2000
LEAST_SHARE = 0.9
LONGEST_PAUSE_MS = {"backup": 500, "primary": TIMEOUT_MS + 1500}
FAULTS = (
    ("backup", "--stop", "r4@5s+10s"),
    ("backup", "--kill", "r4@5s"),
    ("backup", "--partition", "r4/r1,r2,r3@5s+10s"),
    ("primary", "--stop", "r1@5s+10s"),
    ("primary", "--kill", "r1@5s"),
    ("primary", "--partition", "r1/r2,r3,r4@5s+10s"),
)


def throughput(report: dict[str, Any], start: float, end: float) -> float:
    """Answers a second between two moments of a run."""
    intervals = [interval for interval in report["timeline"] if start <= interval["start"] < end]
    return sum(interval["answers"] for interval in intervals) / sum(interval["seconds"] for interval in intervals)


def main() -> int:
    is_met = True
    for victim, option, fault in FAULTS:
        report = mommie(
            "run", "specs/Pbft/Pbft.mommie", "--deployment", "specs/Pbft/mixed.deploy", "--seconds", 16,
            "--timeout", f"requestTimeout={TIMEOUT_MS}ms,newViewTimeout=1s", option, fault,
        ) or fail(f"the run with {option} {fault} failed")
        before, during, pause = throughput(report, 1, 5), throughput(report, 5.5, 15), report["longestGap"]
        print(f"{victim:7} {option:11} {before:6,.0f} requests/s before {during:6,.0f} during {pause:6,.0f} ms longest pause")
        is_met &= pause <= LONGEST_PAUSE_MS[victim] and (victim == "primary" or during >= LEAST_SHARE * before)
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
