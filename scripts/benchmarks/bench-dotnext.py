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

PEERS = "tests/Mommie.Peers/bin/Release/net11.0/Mommie.Peers.dll"
LOADS = {f"{kind}{count}": (kind, count) for kind in ("write", "read") for count in (1, 256)}
DOTNEXT_LOGS = 4
ATTEMPTS = 3  # A slice fails if its leader is deposed.
ELECTIONS = 10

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

    def __init__(self, command: list[str], stack: ExitStack) -> None:
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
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

    def elect(self, index: int) -> None:
        """Pauses every other leader until this replica is elected."""
        for _ in range(ELECTIONS):
            leader = self.caller(at_leader=True)
            if leader is self.replicas[index]:
                return
            leader.process.send_signal(signal.SIGSTOP)
            deadline = time.monotonic() + 10
            others = [replica for replica in self.replicas if replica is not leader]
            while time.monotonic() < deadline and not any(replica.ask("leads")["leads"] for replica in others):
                time.sleep(0.05)
            leader.process.send_signal(signal.SIGCONT)
            time.sleep(1)  # It learns that it was deposed.
        fail(f"r{index + 1} is never elected")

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


@dataclass
class Column:
    """A cluster, and the replica whose process calls it."""

    title: str
    cluster: Cluster
    at_leader: bool


def program(clone: Path) -> list[str]:
    if not (clone / PEERS).is_file():
        fail(f"{clone} has no Release build of tests/Mommie.Peers")
    return ["dotnet", str(clone / PEERS)]


def mommie(clone: Path, data: Path, port: int, stack: ExitStack) -> Cluster:
    subprocess.run([*program(clone), "keys", str(data), str(port)], check=True)
    return Cluster([[*program(clone), "mommie", str(data), f"r{i + 1}"] for i in range(3)], stack)


def dotnext(data: Path, port: int, log: int, stack: ExitStack) -> Cluster:
    return Cluster([[*program(ROOT), "dotnext", str(data), str(i), str(port), str(log)] for i in range(3)], stack)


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


def compare(columns: list[Column], options: argparse.Namespace) -> None:
    """Prints each column's figures, and its ratio to the first."""
    print("| load | system | calls/s | ratio | p50 / p99, ms | CPU, µs/call |\n|---|---|---|---|---|---|")
    for load in map(LOADS.__getitem__, options.loads):
        slices: dict[str, list[Slice]] = {column.title: [] for column in columns}
        for turn in range(options.warm_up + options.rounds):
            for column in columns[:: -1 if turn % 2 else 1]:
                measured = column.cluster.run(load, options.seconds, column.at_leader)
                if turn >= options.warm_up:
                    slices[column.title].append(measured)
        for column in columns:
            print_row(load, column.title, slices[column.title], slices[columns[0].title])


def start(data: Path, options: argparse.Namespace, stack: ExitStack) -> tuple[Cluster, list[Column]]:
    """This clone's cluster, and all columns."""
    port, columns = free_ports(40)[0], list[Column]()
    if not options.no_dotnext:
        log = fastest_log(data, port + 15) if options.dotnext_log is None else options.dotnext_log
        print(f"dotNext's log: setting {log}\n")
        columns.append(Column("dotNext", dotnext(data / "dotnext", port + 10, log, stack), at_leader=True))
    clusters = {"baseline": mommie(options.baseline, data / "baseline", port + 30, stack)} if options.baseline else {}
    clusters["MOMMIE"] = mommie(ROOT, data / "mommie", port, stack)
    for cluster in clusters.values():
        cluster.elect(options.leader - 1)
    columns += [Column(f"{name} at the leader", cluster, at_leader=True) for name, cluster in clusters.items()]
    if not options.leader_only:
        columns += [Column(f"{name} at a follower", cluster, at_leader=False) for name, cluster in clusters.items()]
    return clusters["MOMMIE"], columns


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--warm-up", type=int, default=1, metavar="ROUNDS", help="of each load, which are not counted")
    parser.add_argument("--loads", nargs="+", choices=LOADS, default=list(LOADS))
    parser.add_argument("--baseline", type=Path, metavar="DIR", help="also run the build of this clone")
    parser.add_argument("--no-dotnext", action="store_true", help="leave dotNext out; ratios are then to the baseline")
    # r1 loses the elections after a failure: it times out first, while the others still refuse a pre-vote.
    parser.add_argument("--leader", type=int, choices=(2, 3), default=2, help="of MOMMIE; r2 has two lanes, and r3 one")
    parser.add_argument("--leader-only", action="store_true", help="do not also call from a follower's process")
    parser.add_argument("--seconds", type=float, default=1.2, help="of each slice")
    parser.add_argument("--dotnext-log", type=int, choices=range(DOTNEXT_LOGS), help="see DotNextNode.cs; default: the fastest")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with tempfile.TemporaryDirectory(prefix="bench-dotnext-") as scratch, ExitStack() as stack:
        os.environ["TMPDIR"] = scratch
        ours, columns = start(Path(scratch), options, stack)
        compare(columns, options)
        if not ours.agrees():
            fail("MOMMIE's replicas differ")


if __name__ == "__main__":
    main()
