#!/usr/bin/env python3
"""Compares what `mommie optimize` makes of `* -> * : ?` with the deployments in specs/ (docs/optimizing.md).

Exits with 1 if a choice has less than 0.9 of the best committed deployment's throughput, if the one for Pbft with
64 clients has less than twice that of `mixed`, or if a search takes more than two minutes. Deployments marked *
assume more than `optimize` may, and do not count. It needs an idle machine.
"""
import argparse
import math
import re
import statistics
import sys
import tempfile
import time
from pathlib import Path

from benchmarking import ROOT, mommie

TOLERANCE = 0.9
LONGEST_SEARCH = 120
# Shown, but not held against a choice: MATRIX trusts the replicas, and `verify` warns about the others' UNTIL.
ASSUME_MORE = {"matrix", "preferred", "forwarded"}
# Each program's deployments without a trusted party, a group key or a channel. The first gives constants and timeouts.
PROGRAMS = {
    "Pbft": ("Pbft", ["mixed", "signatures", "relayed", "flooded", "matrix"]),
    "PrimaryBackupRepaired": ("PrimaryBackup", ["audited", "batched", "referenced", "disseminated", "matrix", "preferred", "forwarded"]),
    "RegisterMasking": ("Register", ["hmac", "preferred"]),
    "PbftService2": ("Services", ["pbft2"]),
    "JolteonService": ("HotStuff", ["service"]),
    "SimplexService": ("Simplex", ["service"]),
}


def optimize(program: Path, template: Path, clients: int, chosen: Path) -> float:
    """Writes the optimized file, and returns the seconds that the search took."""
    fixed = re.sub(r"\[(Authentication|Non-repudiation|Dissemination|Batching)\][^[]*", "", template.read_text())
    source = chosen.with_name("open.deploy")
    source.parent.mkdir(parents=True, exist_ok=True)
    source.write_text(fixed + "\n[Authentication]\n  * -> * : ?;\n")
    start = time.monotonic()
    report = mommie("optimize", program, "--deployment", source, "--clients", clients, "-o", chosen)
    if report is None:
        sys.exit(1)
    for line in report["decisions"]:
        print(f"  [{line['section']}] {line['subject']} : {line['value']}")
    return time.monotonic() - start


def run(program: Path, deployment: Path, clients: int, seconds: float) -> tuple[float, float, float, float]:
    """Requests per second in the second half of a run. Then, for all of it, CPU microseconds per request, p50 and p99."""
    report = mommie("run", program, "--deployment", deployment, "--clients", clients, "--seconds", seconds)
    if report is None:
        return 0, math.nan, math.nan, math.nan
    late = [i for i in report["timeline"] if seconds / 2 <= i["start"] < seconds]
    cpu = 1e6 * sum(p["cpuSeconds"] for p in report["processes"]) / report["answered"]
    return sum(i["answers"] for i in late) / (seconds / 2), cpu, report["latency"]["p50"], report["latency"]["p99"]


def compare(name: str, clients: int, options: argparse.Namespace) -> bool:
    folder, committed = PROGRAMS[name]
    specs = ROOT / "specs" / folder
    program = specs / f"{name}.mommie"
    rivals = [specs / f"{d}.deploy" for d in committed if not options.only or d in options.only or d == committed[0]]
    print(f"{name}, {clients} client{'s' if clients > 1 else ''}", flush=True)
    chosen = options.keep.resolve() / f"{name}-{clients}" / "optimized.deploy"
    if not chosen.exists():
        search = optimize(program, rivals[0], clients, chosen)
        print(f"  found in {search:.0f} s", flush=True)
        if search > LONGEST_SEARCH:
            return False
    return options.rounds == 0 or race(program, [chosen, *rivals], clients, options)


def race(program: Path, deployments: list[Path], clients: int, options: argparse.Namespace) -> bool:
    runs = {deployment: [] for deployment in deployments}
    for _ in range(options.rounds):
        for deployment, figures in runs.items():
            figures.append(run(program, deployment, clients, options.seconds))
    throughput = {d.stem: statistics.median(t for t, *_ in figures) for d, figures in runs.items()}
    for deployment, figures in runs.items():
        rate, cpu, p50, p99 = map(statistics.median, zip(*figures))
        name = deployment.stem + ("*" if deployment.stem in ASSUME_MORE else "")
        print(f"  {name:14}{rate:9,.0f} requests/s{cpu:9,.0f} us of CPU per request  p50 {p50:.1f} ms  p99 {p99:.1f} ms")
    own = throughput.pop("optimized")
    best = max(throughput.keys() - ASSUME_MORE, key=throughput.get)
    print(f"  {own / max(throughput[best], 1):.2f}x {best}", flush=True)
    doubles = (program.stem, clients) != ("Pbft", 64) or own >= 2 * throughput["mixed"]
    return own > 0 and own >= TOLERANCE * throughput[best] and doubles


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", nargs="*", metavar="PROGRAM", help=f"of {', '.join(PROGRAMS)} (default: all)")
    parser.add_argument("--clients", type=int, nargs="+", default=[1, 64], help="the loads (default: %(default)s)")
    parser.add_argument("--seconds", type=float, default=10, help="the length of a run (default: %(default)s)")
    parser.add_argument("--rounds", type=int, default=3, help="interleaved runs; 0 only searches (default: %(default)s)")
    parser.add_argument("--only", nargs="+", metavar="DEPLOYMENT", help="compare with these and each program's first")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep the optimized files here, and reuse them")
    options = parser.parse_args()
    if unknown := [name for name in options.programs if name not in PROGRAMS]:
        parser.error(f"unknown program {unknown[0]}")
    names = options.programs or list(PROGRAMS)
    with tempfile.TemporaryDirectory() as scratch:
        options.keep = options.keep or Path(scratch)
        results = [compare(name, clients, options) for name in names for clients in options.clients]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
