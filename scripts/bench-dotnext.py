#!/usr/bin/env python3
"""Compares Mommie.Replication with dotNext's Raft, in alternating time slices on loopback (docs/benchmarks.md).

Needs Linux, a temporary directory on a disk, and a Release build of tests/Mommie.Peers.
"""
import argparse
import json
import os
import select
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections import Counter
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from benchmarking import ROOT, cpu_seconds, fail, free_ports, percentile

PROGRAM = ["dotnet", str(ROOT / "tests/Mommie.Peers/bin/Release/net10.0/Mommie.Peers.dll")]
LOADS = [("write", 1), ("write", 256), ("read", 1), ("read", 256)]
DOTNEXT_LOGS = 4
ATTEMPTS = 3  # A slice fails if its leader is deposed.

Load = tuple[str, int]


class OrderError(Exception):
    """A replica could not carry out an order."""


@dataclass
class Slice:
    latencies: Counter[int]  # nanoseconds -> calls
    seconds: float
    cpu: float

    def rate(self) -> float:
        return self.latencies.total() / self.seconds


class Replica:
    """A process that obeys Driver.cs."""

    def __init__(self, arguments: list[str], stack: ExitStack) -> None:
        self.process = subprocess.Popen(PROGRAM + arguments, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
        stack.callback(self.process.wait)
        stack.callback(self.process.kill)

    def answer(self) -> dict[str, Any]:
        assert self.process.stdout
        if not select.select([self.process.stdout], [], [], 60)[0]:
            fail("a replica does not answer")
        reply = json.loads(self.process.stdout.readline() or '{"error": "the process has ended"}')
        if "error" in reply:
            raise OrderError(reply["error"])
        return reply

    def ask(self, order: str) -> dict[str, Any]:
        assert self.process.stdin
        self.process.stdin.write(order.encode() + b"\n")
        return self.answer()

    def cpu(self) -> float:
        return cpu_seconds(self.process.pid)


class Cluster:
    """Three replicas, filled with 10,000 keys."""

    def __init__(self, commands: list[list[str]], stack: ExitStack) -> None:
        self.replicas = [Replica(command, stack) for command in commands]
        for replica in self.replicas:
            replica.answer()
        self.ask("fill", at_leader=True)

    def caller(self, at_leader: bool) -> Replica:
        for _ in range(400):
            leads = [replica.ask("leads")["leads"] for replica in self.replicas]
            if any(leads):
                return self.replicas[leads.index(at_leader)]
            time.sleep(0.05)
        fail("no leader")

    def ask(self, order: str, at_leader: bool) -> tuple[dict[str, Any], float]:
        """The answer, and the CPU time of all replicas."""
        for _ in range(ATTEMPTS):
            caller, before = self.caller(at_leader), self.cpu()
            try:
                reply = caller.ask(order)
            except OrderError as error:
                print(f"{order}: {error}", file=sys.stderr)
                continue
            time.sleep(0.05)  # Followers finish.
            return reply, self.cpu() - before
        fail(f"`{order}` keeps failing")

    def run(self, load: Load, seconds: float, at_leader: bool = True) -> Slice:
        reply, cpu = self.ask(f"load {load[0]} {load[1]} {seconds}", at_leader)
        return Slice(Counter({int(ns): count for ns, count in reply["latencies"].items()}), reply["seconds"], cpu)

    def cpu(self) -> float:
        return sum(replica.cpu() for replica in self.replicas)

    def agrees(self) -> bool:
        time.sleep(1)
        return len({replica.ask("digest")["digest"] for replica in self.replicas}) == 1


def mommie(data: Path, port: int, stack: ExitStack) -> Cluster:
    subprocess.run([*PROGRAM, "keys", str(data), str(port)], check=True)
    return Cluster([["mommie", str(data), f"r{i + 1}"] for i in range(3)], stack)


def dotnext(data: Path, port: int, log: int, stack: ExitStack) -> Cluster:
    return Cluster([["dotnext", str(data), str(i), str(port), str(log)] for i in range(3)], stack)


def fastest_log(data: Path, port: int) -> int:
    """The setting of dotNext's log with the best product of its rates with 1 and 256 writes open."""
    scores = []
    for log in range(DOTNEXT_LOGS):
        with ExitStack() as stack:
            cluster = dotnext(data / f"log{log}", port + 3 * log, log, stack)
            cluster.run(("write", 256), 1)
            scores.append(cluster.run(("write", 1), 1).rate() * cluster.run(("write", 256), 1).rate())
    return scores.index(max(scores))


def percentile_ms(latencies: Counter[int], share: float) -> float:
    return percentile(latencies, share) / 1e6


def print_row(load: Load, title: str, slices: list[Slice], peer: list[Slice]) -> None:
    rates = [s.rate() for s in slices]
    rate, latencies = statistics.median(rates), sum((s.latencies for s in slices), Counter[int]())
    print(
        f"| {load[0]}, {load[1]} open | {title} | {rate:,.0f} ±{(max(rates) - min(rates)) / 2 / rate:.0%} "
        f"| {rate / statistics.median(s.rate() for s in peer):.2f} "
        f"| {percentile_ms(latencies, 0.5):.2f} / {percentile_ms(latencies, 0.99):.2f} "
        f"| {sum(s.cpu for s in slices) / latencies.total() * 1e6:.1f} |"
    )


def compare(ours: Cluster, peer: Cluster, options: argparse.Namespace) -> None:
    columns = [("dotNext", peer, True), ("MOMMIE at the leader", ours, True), ("MOMMIE at a follower", ours, False)]
    print("| load | system | calls/s | ratio | p50 / p99, ms | CPU, µs/call |\n|---|---|---|---|---|---|")
    for load in LOADS:
        slices: dict[str, list[Slice]] = {title: [] for title, _, _ in columns}
        for turn in range(1 + options.rounds):  # The first warms up.
            for title, cluster, at_leader in columns[:: -1 if turn % 2 else 1]:
                slices[title].append(cluster.run(load, options.seconds, at_leader))
        for title, measured in slices.items():
            print_row(load, title, measured[1:], slices["dotNext"][1:])
    if not ours.agrees():
        fail("MOMMIE's replicas differ")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=float, default=1.2, help="of each slice")
    parser.add_argument("--dotnext-log", type=int, choices=range(DOTNEXT_LOGS), help="see DotNextNode.cs; default: the fastest")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with tempfile.TemporaryDirectory(prefix="bench-dotnext-") as scratch, ExitStack() as stack:
        data, port = Path(scratch), free_ports(30)[0]
        os.environ["TMPDIR"] = scratch
        log = fastest_log(data, port + 15) if options.dotnext_log is None else options.dotnext_log
        print(f"dotNext's log: setting {log}\n")
        compare(mommie(data / "mommie", port, stack), dotnext(data / "dotnext", port + 10, log, stack), options)


if __name__ == "__main__":
    main()
