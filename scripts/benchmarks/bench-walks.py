#!/usr/bin/env python3
"""Measures the CPU time in which random walks find the bugs of deep-bugs.toml, as the median over several seeds.

The time includes the tool's start, and shrinking and validating the counterexample. MOMMIE names another build of the tool.
"""
import argparse
import math
import re
import resource
import shutil
import statistics
import subprocess
import tempfile
import tomllib
from pathlib import Path

from benchmarking import MOMMIE, ROOT, warn

VIOLATED = 1


def program(specs: Path, bug: str, model: str) -> Path:
    source = specs / f"{bug}.mommie"
    path = source.with_name("Deep.mommie")
    path.write_text(f'PROGRAM Deep\nIMPORT "{source.name}" EXCEPT MODELS;\nMODEL deep {{\n{model}}}\n')
    return path


def children_cpu() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def seconds_to_find(path: Path, seed: int, options: argparse.Namespace) -> float:
    """Infinite if the walks miss the bug within the limit."""
    verb, walks = ("tlc", "1000000000") if options.tlc else ("verify", options.walks)
    command = [MOMMIE, verb, str(path), "--simulate", walks, "--seed", str(seed), "--workers", "1"]
    before = children_cpu()
    result = subprocess.run(
        command,
        capture_output=True,
        text=True,
        check=False,
        preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_CPU, (options.limit, options.limit)),
    )
    spent = children_cpu() - before
    if result.returncode > VIOLATED and spent < options.limit:
        warn(f"exit code {result.returncode}: {result.stdout[-300:]}")
    return spent if result.returncode == VIOLATED else math.inf


def median_time(path: Path, options: argparse.Namespace) -> tuple[float, list[float]]:
    """Stops once most seeds have missed."""
    times: list[float] = []
    for seed in range(options.seeds):
        decided = times.count(math.inf) > options.seeds // 2
        times.append(math.inf if decided else seconds_to_find(path, seed, options))
    return statistics.median(times), times


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pattern", nargs="?", default="", help="only the bugs whose HALF/PROTOCOL/PROGRAM this matches")
    parser.add_argument("--seeds", type=int, default=3)
    parser.add_argument("--limit", type=int, default=60, help="CPU seconds for each run")
    parser.add_argument("--walks", default="1h", help="the argument of --simulate; give a count for releases before 0.7.0")
    parser.add_argument("--tlc", action="store_true", help="use TLC's simulation mode on the emitted TLA+")
    options = parser.parse_args()
    halves = tomllib.loads((ROOT / "scripts/benchmarks/deep-bugs.toml").read_text())
    with tempfile.TemporaryDirectory() as scratch:
        specs = shutil.copytree(ROOT / "specs", Path(scratch) / "specs", ignore=shutil.ignore_patterns("*.deploy"))
        for half, bugs in halves.items():
            medians = []
            for bug, entry in bugs.items():
                if re.search(options.pattern, f"{half}/{bug}"):
                    median, times = median_time(program(specs, bug, entry["model"]), options)
                    medians.append(median)
                    print(f"{bug:56} {median:5.1f} s  ({', '.join(f'{t:.1f}' for t in times)})", flush=True)
            if medians:
                print(f"{half}: {sum(map(math.isfinite, medians))} of {len(medians)} within {options.limit} s", flush=True)


if __name__ == "__main__":
    main()
