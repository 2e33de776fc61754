#!/usr/bin/env python3
"""Compares the nodes of specs/Services after a load and after one ten times as long (docs/benchmarks.md).

Exits with 1 if live heap, directory size, restart time or CPU time per call grew by more than a quarter.
"""
import argparse
import sys

from benchmarking import mommie

TOLERANCE = 1.25
PROTOCOLS = {
    "raft2": ("RaftService2", "r3"),
    "pbft2": ("PbftService2", "r4"),
}


def run(protocol: str, calls: int, replica_down: bool) -> dict:
    program, last_replica = PROTOCOLS[protocol]
    return mommie(
        "run", f"specs/Services/{program}.mommie", "--deployment", f"specs/Services/{protocol}.deploy",
        "--clients", 64, "--requests", calls, "--restart", "r2@end",
        *(["--kill", f"{last_replica}@0s"] if replica_down else []),
    ) or sys.exit(1)


def figures(report: dict, calls: int) -> dict[str, float]:
    """A restarted process has not seen the load, so its heap and CPU time are left out."""
    (restarted,) = (p for p in report["processes"] if p["restartSeconds"] is not None)
    loaded = [p for p in report["processes"] if p is not restarted]
    return {
        "live heap, MB": sum(p["liveHeapBytes"] for p in loaded) / 1e6,
        "directories, MB": sum(p["directoryBytes"] for p in report["processes"]) / 1e6,
        "restart, s": restarted["restartSeconds"],
        "CPU per call, ms": 1e3 * sum(p["cpuSeconds"] for p in loaded) / calls,
    }


def compare(protocol: str, calls: int, replica_down: bool) -> bool:
    short, long = (figures(run(protocol, n, replica_down), n) for n in (calls, 10 * calls))
    print(f"{protocol}{', one replica down' if replica_down else ''}: after {calls:,} and {10 * calls:,} calls")
    for name, before in short.items():
        print(f"  {name:18}{before:9.3f}{long[name]:9.3f}{long[name] / before:7.2f}x", flush=True)
    return all(long[name] <= TOLERANCE * before for name, before in short.items())


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("protocol", choices=PROTOCOLS)
    parser.add_argument("--calls", type=int, default=200_000, help="the shorter load (default: %(default)s)")
    parser.add_argument("--replica-down", action="store_true", help="kill one replica when the load begins")
    options = parser.parse_args()
    return 0 if compare(options.protocol, options.calls, options.replica_down) else 1


if __name__ == "__main__":
    sys.exit(main())
