#!/usr/bin/env python3
"""Measures replicated services beside other systems, in alternating time slices on loopback (docs/benchmarks.md).

Needs Linux and Release builds of samples/KeyValueStore and tests/Mommie.Benchmarks. MOMMIE names the tool.
TMPDIR must be on a disk. Install the other systems separately.

  store                          The store on Raft and etcd, under wrk with 256 connections. Both must be on PATH.
  pbft --peer COMMAND            PbftService2 and a peer. Each of 64 clients keeps one 24-byte request to a null service open.
  pbft --clients 1 --calls 256 --log-mode none group --peer COMMAND
                                 The same through one ReplicatedClient with 256 calls open, without and with a WAL.
  pbft --baseline DIR --silent   PbftService2 and that of another clone, each also with one backup stopped.
  pbft --replicas 4 7 13         PbftService2's cost per call by cluster size.
  start                          Each second's throughput from a cold start, of the store and of `mommie run`.

`store --only store`, or `pbft` without a peer, runs ours alone for profiling. `store --baseline DIR` adds the store of
another clone, to measure a change.

CPU time is summed over all processes except wrk. Drift is the last slice's CPU time per request over the first's. If it
is well below 1, use a longer --warm-up.

A peer's COMMAND starts four replicas and a client process, and prints their PIDs on one line, the client's last. After
reading `go` it keeps its requests open. After `stop` it sends no more, and prints the total answered. End of input
stops the system.
"""
import argparse
import base64
import json
import os
import random
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections import Counter
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field, replace
from pathlib import Path

from benchmarking import HOST, MOMMIE, ROOT, cpu_seconds, fail, free_ports, percentile

SERVICES = ROOT / "specs/Services"
CONNECTIONS = 256
KEYS = [f"{i:08}".encode() for i in range(10_000)]
VALUE = b"v" * 256  # With 8-byte keys, the sizes of etcd's own benchmarks.
SETTLE_SECONDS = 0.25  # Replicas outside the quorum finish after the last answer, and their CPU time counts.
CATCH_UP_SECONDS = 1.5  # A replica that was stopped must not catch up during another system's slice.
START_SECONDS = 120
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


@dataclass
class Sample:
    """What one slice measured, or the sum of several."""
    answered: int = 0
    seconds: float = 0
    cpu: float = 0
    client_cpu: float = 0
    failed: int = 0
    latencies: Counter = field(default_factory=Counter)  # microseconds -> requests

    def __add__(self, other: "Sample") -> "Sample":
        return Sample(**{name: value + getattr(other, name) for name, value in vars(self).items()})

    def rate(self) -> float:
        return self.answered / self.seconds

    def percentile_ms(self, share: float) -> float:
        return percentile(self.latencies, share) / 1e3


def require(program: str) -> str:
    return shutil.which(program) or fail(f"{program} is not on PATH")


def built(options: argparse.Namespace, project: str) -> list[str]:
    assembly = options.build / project / "bin/Release/net11.0" / f"{Path(project).name}.dll"
    if not assembly.exists():
        fail(f"{assembly} is missing: run `dotnet build {project} -c Release`")
    return [require("dotnet"), str(assembly.resolve())]


def output_of(command: list) -> str:
    result = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    if result.returncode != 0:
        fail(f"`{shlex.join(map(str, command))}` exited with {result.returncode}\n{result.stdout}")
    return result.stdout


def read_line(process: subprocess.Popen) -> str:
    return process.stdout.readline() or fail(f"`{shlex.join(process.args)}` has exited")


def stop(process: subprocess.Popen):
    """A process that reads orders exits when they end; any other gets SIGTERM."""
    with suppress(BrokenPipeError, subprocess.TimeoutExpired):
        (process.stdin.close if process.stdin else process.terminate)()
        process.wait(10)
    process.kill()
    process.wait()


class Workspace(ExitStack):
    """Owns a benchmark's processes and temporary directories."""

    def directory(self) -> Path:
        return Path(self.enter_context(tempfile.TemporaryDirectory(prefix="bench-peers-")))

    def server(self, command: list[str], log: Path) -> subprocess.Popen:
        with log.open("ab") as output:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        self.callback(stop, process)
        return process

    def driver(self, command: list[str]) -> subprocess.Popen:
        process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1)
        self.callback(stop, process)
        return process


def wait_for(condition, log: Path):
    deadline = time.monotonic() + START_SECONDS
    while time.monotonic() < deadline:
        with suppress(OSError):
            if result := condition():
                return result
        time.sleep(0.1)
    return fail(f"not ready after {START_SECONDS} s:\n{log.read_text()[-2000:]}")


@dataclass
class HttpSystem:
    """Servers under wrk's load. The connections are divided among the ports."""
    name: str
    pids: list[int]
    ports: list[int]
    requests: Path

    def load(self, seconds: int, *script_arguments: str) -> list[list[str]]:
        """Returns the words of each line that wrk printed."""
        loaders = []
        for i, port in enumerate(self.ports):
            connections = len(range(i, CONNECTIONS, len(self.ports)))
            command = [
                require("wrk"), "-t1", f"-c{connections}", f"-d{seconds}s", "--timeout", "60s",
                "-s", str(ROOT / "scripts/benchmarks/bench-peers.lua"), f"http://{HOST}:{port}",
                "--", str(self.requests), str(random.getrandbits(30)), *script_arguments,
            ]
            loaders.append(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
        lines = [line.split() for loader in loaders for line in loader.communicate()[0].splitlines() if line.strip()]
        if any(loader.returncode != 0 for loader in loaders):
            fail(f"wrk failed on {self.name}")
        return lines

    def run(self, seconds: int) -> Sample:
        sample = Sample()
        for tag, *values in self.load(seconds):
            if tag == "total":
                responses, micros, bad_statuses, socket_errors = map(int, values)
                sample.answered += responses - bad_statuses
                sample.failed += bad_statuses + socket_errors
                sample.seconds += micros / 1e6 / len(self.ports)
            elif tag == "latency":
                sample.latencies[int(values[0])] += int(values[1])
        return sample


def write_requests(file: Path, method: str, target_and_body) -> Path:
    """One raw HTTP request for each key, separated by NULs."""
    requests = (
        f"{method} {target} HTTP/1.1\r\nHost: {HOST}\r\nContent-Length: {len(body)}\r\n\r\n{body}"
        for target, body in map(target_and_body, KEYS)
    )
    file.write_bytes("\0".join(requests).encode())
    return file


def start_store(space: Workspace, options: argparse.Namespace) -> HttpSystem:
    directory = space.directory()
    log = directory / "log"
    http, first_replica, *_ = free_ports(4)
    space.server([
        *built(options, "samples/KeyValueStore"), "start", "--protocol", "raft", "--keys", str(directory / "keys"),
        "--http", f"http://{HOST}:{http}", "--addresses", f"{HOST}:{first_replica}",
    ], log)
    wait_for(lambda: " answers, by " in log.read_text(), log)
    pids = [int(pid) for pid in re.findall(r" is process (\d+)", log.read_text())]
    requests = write_requests(directory / "requests", "PUT", lambda key: (f"/{key.decode()}", VALUE.decode()))
    return HttpSystem("store on Raft", pids, [http], requests)


def etcd_leader(ports: list[int]) -> int | None:
    for port in ports:
        with HTTP.open(f"http://{HOST}:{port}/v3/maintenance/status", b"{}", timeout=5) as response:
            status = json.load(response)
        if status.get("leader") == status["header"]["member_id"]:
            return port
    return None


def etcd_put(key: bytes) -> tuple[str, str]:
    body = {"key": base64.b64encode(key).decode(), "value": base64.b64encode(VALUE).decode()}
    return "/v3/kv/put", json.dumps(body, separators=(",", ":"))


def start_etcd(space: Workspace) -> list[HttpSystem]:
    """One cluster under two loads: all connections to the leader, or spread over the members."""
    directory = space.directory()
    log = directory / "log"
    ports = list(free_ports(6))
    client_ports, peer_urls = ports[:3], [f"http://{HOST}:{port}" for port in ports[3:]]
    cluster = ",".join(f"m{i}={url}" for i, url in enumerate(peer_urls))
    pids = [
        space.server([
            require("etcd"), "--name", f"m{i}", "--data-dir", str(directory / f"m{i}"), "--initial-cluster", cluster,
            "--listen-peer-urls", peer_url, "--initial-advertise-peer-urls", peer_url,
            "--listen-client-urls", f"http://{HOST}:{port}", "--advertise-client-urls", f"http://{HOST}:{port}",
            "--logger", "zap", "--log-level", "error",
        ], log).pid
        for i, (port, peer_url) in enumerate(zip(client_ports, peer_urls))
    ]
    leader = wait_for(lambda: etcd_leader(client_ports), log)
    requests = write_requests(directory / "requests", "POST", etcd_put)
    return [HttpSystem("etcd, leader", pids, [leader], requests), HttpSystem("etcd, spread", pids, client_ports, requests)]


@dataclass
class DrivenSystem:
    """A system whose clients, the last process, take the orders `go` and `stop` through the driver."""
    name: str
    pids: list[int]
    driver: subprocess.Popen
    answered: int = 0

    def run(self, seconds: int) -> Sample:
        earlier, cpu, start = self.answered, cpu_seconds(self.pids[-1]), time.monotonic()
        print("go", file=self.driver.stdin)
        time.sleep(seconds)
        print("stop", file=self.driver.stdin)
        self.answered = int(read_line(self.driver))
        return Sample(self.answered - earlier, time.monotonic() - start, client_cpu=cpu_seconds(self.pids[-1]) - cpu)


@dataclass
class PbftSystem(DrivenSystem):
    """Our service. Its clients also report their latencies, unless the build is too old for that."""
    silent: int | None = None  # The process that is stopped during each slice. Its connections stay open.

    def latencies(self) -> Counter:
        print("state", file=self.driver.stdin)
        return Counter(dict(map(int, word.split(":")) for word in read_line(self.driver).split()))

    def run(self, seconds: int) -> Sample:
        print("stop", file=self.driver.stdin)
        self.answered = int(read_line(self.driver))  # Another load may have used the same cluster since.
        with ExitStack() as stopped:
            if self.silent:
                stopped.callback(time.sleep, CATCH_UP_SECONDS)
                stopped.callback(os.kill, self.silent, signal.SIGCONT)
                os.kill(self.silent, signal.SIGSTOP)
            return replace(super().run(seconds), latencies=self.latencies())


def make_pbft_keys(directory: Path, replicas: int, principals: int) -> Path:
    deployment = directory / "pbft.deploy"
    deployment.write_text(re.sub(r"\bf = 1;", f"f = {(replicas - 1) // 3};", (SERVICES / "pbft2.deploy").read_text()))
    output_of([
        MOMMIE, "keys", SERVICES / "PbftService2.mommie", "--deployment", deployment, "-o", directory / "keys",
        "--encrypt", "false",
        "--members", f"R={replicas},C={principals}", "--addresses", f"{HOST}:{free_ports(replicas + principals)[0]}",
    ])
    return directory / "keys"


def start_pbft(space: Workspace, options: argparse.Namespace, replicas: int, log_mode: str) -> PbftSystem:
    # A client object uses four principals by default, and the last one is the operator's.
    keys = make_pbft_keys(space.directory(), replicas, max(options.clients, 4) + 1)
    # As in the service template; the project keeps the JIT's defaults for its other benchmarks.
    jit = ["env", "DOTNET_TieredPGO=0", "DOTNET_TC_QuickJit=0"]
    member = [*jit, *built(options, "tests/Mommie.Benchmarks"), "member", "service", str(keys)]
    log = "log" if log_mode == "group" else "none"
    processes = [space.driver([*member, f"r{i + 1}", log]) for i in range(replicas)]
    for process in processes:
        read_line(process)
    clients = space.driver([*member, "clients", log, str(options.clients), str(options.calls)])
    read_line(clients)
    name = f"PbftService2, {replicas} replicas{', WAL' if log_mode == 'group' else ''}"
    return PbftSystem(name, [process.pid for process in [*processes, clients]], clients)


def start_peer(space: Workspace, command: str) -> DrivenSystem:
    program, *arguments = shlex.split(command)
    driver = space.driver([require(program), *arguments])
    pids = [int(pid) for pid in read_line(driver).split()]
    return DrivenSystem(" ".join([Path(program).name, *arguments]), pids, driver)


def run_slice(system, seconds: int) -> Sample:
    before = sum(map(cpu_seconds, system.pids))
    sample = system.run(seconds)
    time.sleep(SETTLE_SECONDS)
    sample.cpu = sum(map(cpu_seconds, system.pids)) - before
    if sample.answered == 0:
        fail(f"{system.name} answered nothing in {seconds} s")
    return sample


def warm_up(system, seconds: int):
    print(f"{system.name}: processes {' '.join(map(str, system.pids))}", file=sys.stderr, flush=True)
    if seconds > 0:
        run_slice(system, seconds)


def compare(systems: list, options: argparse.Namespace):
    rounds = [[run_slice(system, options.seconds) for system in systems] for _ in range(options.slices)]
    table = [{"system": system.name, **figures(slices)} for system, slices in zip(systems, zip(*rounds))]
    widths = {column: max(len(column), *(len(row.get(column, "")) for row in table)) for each in table for column in each}
    for row in [dict(zip(widths, widths)), *table]:
        print("  ".join(f"{row.get(c, ''):{'<' if c == 'system' else '>'}{width}}" for c, width in widths.items()))


def figures(slices: tuple[Sample, ...]) -> dict[str, str]:
    """The drift is the CPU time per request in the last slice over that in the first: well below 1 means not yet warm."""
    total, first, last = sum(slices, Sample()), slices[0], slices[-1]
    row = {
        "requests/s": f"{total.rate():,.0f}",
        "slices": f"{min(map(Sample.rate, slices)):,.0f} to {max(map(Sample.rate, slices)):,.0f}",
        "CPU us/request": f"{1e6 * total.cpu / total.answered:,.1f}",
        "drift": f"{(last.cpu / last.answered) / (first.cpu / first.answered):.2f}",
    }
    if total.latencies:
        row |= {f"p{p}, ms": f"{total.percentile_ms(p / 100):.1f}" for p in (50, 99)}
    if total.client_cpu:
        return row | {"clients' us": f"{1e6 * total.client_cpu / total.answered:,.1f}"}
    return row | {"failed": f"{total.failed:,}"}


def bench_store(options: argparse.Namespace):
    with Workspace() as space:
        systems = []
        if options.only != "etcd":
            systems.append(start_store(space, options))
            warm_up(systems[-1], options.warm_up)
        if options.baseline:
            systems.append(start_store(space, argparse.Namespace(build=options.baseline)))
            systems[-1].name = "baseline"
            warm_up(systems[-1], options.warm_up)
        if options.only != "store":
            systems += start_etcd(space)
            warm_up(systems[-1], min(options.warm_up, 5))  # Native code: only the keys and the heap need loading.
        compare(systems, options)


def bench_pbft(options: argparse.Namespace):
    with Workspace() as space:
        kinds = [(replicas, mode) for replicas in options.replicas for mode in options.log_mode]
        systems = [start_pbft(space, options, *kind) for kind in kinds]
        if options.baseline:
            baseline = argparse.Namespace(**vars(options) | {"build": options.baseline})
            others = [start_pbft(space, baseline, *kind) for kind in kinds]
            systems += [replace(system, name=f"baseline: {system.name}") for system in others]
        for system in systems:
            warm_up(system, options.warm_up)
        if options.silent:
            # The last replica is not the primary, so there is no view change.
            systems += [replace(system, name=f"{system.name}, one silent", silent=system.pids[-2]) for system in systems]
        for command in options.peer:
            systems.append(start_peer(space, command))
            warm_up(systems[-1], options.warm_up if options.peer_warm_up is None else options.peer_warm_up)
        compare(systems, options)


def cold_store(options: argparse.Namespace) -> Counter:
    with Workspace() as space:
        lines = start_store(space, options).load(options.seconds + 1, "timeline")
    return Counter({int(line[1]): int(line[2]) for line in lines if line[0] == "second"})


def cold_run(options: argparse.Namespace, program: Path, deployment: Path) -> Counter:
    report = json.loads(output_of([
        MOMMIE, "run", program, "--deployment", deployment, "--clients", "64", "--seconds", str(options.seconds),
        "--format", "json",
    ]))
    answers = Counter()
    for interval in report["timeline"]:
        answers[int(interval["start"] + interval["seconds"] / 2)] += interval["answers"]
    return answers


COLD_STARTS = {
    "store": cold_store,
    "run-raft": lambda options: cold_run(options, SERVICES / "RaftService2.mommie", SERVICES / "raft2.deploy"),
    "run-pbft": lambda options: cold_run(options, SERVICES / "PbftService2.mommie", SERVICES / "pbft2.deploy"),
}


def bench_start(options: argparse.Namespace):
    for name in options.only:
        answers = COLD_STARTS[name](options)
        rates = [answers[second] for second in range(options.seconds)]
        steady = sum(rates[-5:]) / 5 or fail(f"{name} answered nothing in its last five seconds")
        print(f"{name}: fifth second {rates[4]:,}, last five {steady:,.0f} requests/s, ratio {rates[4] / steady:.2f}")
        print(f"  each second: {' '.join(map(str, rates))}", flush=True)


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("must be at least 1")
    return int(text)


def parse_options() -> argparse.Namespace:
    build = argparse.ArgumentParser(add_help=False)
    build.add_argument("--build", type=Path, default=ROOT, metavar="DIR", help="the clone whose Release builds run")
    slices = argparse.ArgumentParser(add_help=False, parents=[build])
    slices.add_argument("--warm-up", type=int, default=20, metavar="S", help="unmeasured load first (default: %(default)s)")
    slices.add_argument("--slices", type=positive, default=5, metavar="N", help="per system (default: %(default)s)")
    slices.add_argument("--seconds", type=positive, default=2, metavar="S", help="per slice (default: %(default)s)")

    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(required=True, metavar="BENCHMARK")
    store = commands.add_parser("store", parents=[slices], help="the key-value store and etcd, under wrk")
    store.add_argument("--only", choices=["store", "etcd"])
    store.add_argument("--baseline", type=Path, metavar="DIR", help="also run the store of this clone")
    store.set_defaults(run=bench_store)

    pbft = commands.add_parser("pbft", parents=[slices], help="PbftService2 and other BFT systems")
    pbft.add_argument("--clients", type=positive, default=64, metavar="N", help="client objects (default: %(default)s)")
    pbft.add_argument("--calls", type=positive, default=1, metavar="N", help="open at each client (default: %(default)s)")
    pbft.add_argument("--replicas", type=int, nargs="*", default=[4], metavar="N", help="one cluster of each size")
    pbft.add_argument("--log-mode", nargs="+", choices=["none", "group"], default=["none"], help="one cluster of each")
    pbft.add_argument("--baseline", type=Path, metavar="DIR", help="also run the service of this clone")
    pbft.add_argument("--silent", action="store_true", help="also load each of our clusters while a backup is stopped")
    pbft.add_argument("--peer", action="append", default=[], metavar="COMMAND", help="another system's driver (repeatable)")
    pbft.add_argument("--peer-warm-up", type=int, metavar="S", help="default: as --warm-up")
    pbft.set_defaults(run=bench_pbft)

    start = commands.add_parser("start", parents=[build], help="each second's throughput from a cold start")
    start.add_argument("--only", nargs="+", choices=COLD_STARTS, default=list(COLD_STARTS))
    start.add_argument("--seconds", type=int, choices=range(10, 40), default=25, metavar="10..39", help="default: %(default)s")
    start.set_defaults(run=bench_start)

    options = parser.parse_args()
    if options.run is bench_pbft and not options.replicas + options.peer:
        pbft.error("nothing to measure: give --replicas a size, or add a --peer")
    return options


def main():
    options = parse_options()
    signal.signal(signal.SIGTERM, lambda *_: fail("terminated"))
    options.run(options)


if __name__ == "__main__":
    main()
