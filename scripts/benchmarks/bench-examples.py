#!/usr/bin/env python3
"""Times `mommie verify` against everystate and TLC on hand-written specifications of tlaplus/Examples.

A case is a program in examples/, with the MODELs `small` and `large`. Its `// tlc` lines name the specification that
it ports, and hold a module and a configuration with the same claim and bounds. The checker was not tuned on the cases
in examples/untuned/, which are summarised separately. The checkers take turns, with default settings.
Figures are for whole processes, as medians. A ratio is the peer's CPU time over ours, and counts
as at most 10 in everystate's mean. Exits with 1 if some run does not hold.

$MOMMIE is the tool (default ./mommie), $MOMMIE_TLA2TOOLS is TLC's jar (default ~/.mommie/tla2tools.jar), and
$EVERYSTATE is the native executable of the npm package everystate, such as native/linux-x64/everystate.
"""
import argparse
import os
import re
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from collections import defaultdict
from pathlib import Path
from typing import NamedTuple

from benchmarking import MOMMIE, warn

CASES = Path(__file__).resolve().parent / "examples"
PEERS = ["everystate", "tlc"]
PROOF_LIBRARIES = {"TLAPS", "FunctionTheorems", "FiniteSetTheorems", "NaturalsInduction", "SequenceTheorems"}
# So that one case cannot carry the mean.
RATIO_CAP = {"everystate": 10.0, "tlc": float("inf")}


class Checker(NamedTuple):
    command: list[str]
    success: str
    count: str


class Run(NamedTuple):
    states: int
    cpu: float
    wall: float
    megabytes: float


def without_proofs(text: str) -> str:
    """The module without comments, theorems and proof libraries, none of which a model checker evaluates."""
    kept, depth = [], 0
    for token in re.findall(r"\(\*|\*\)|.", text, re.S):
        depth += token == "(*"
        kept.append(token if depth == 0 or token == "\n" else " " * len(token))
        depth -= token == "*)" and depth > 0
    text = re.sub(r"\\\*.*", "", "".join(kept))

    def extends(match: re.Match[str]) -> str:
        return "EXTENDS " + ", ".join(n for n in re.findall(r"\w+", match[1]) if n not in PROOF_LIBRARIES)

    text = re.sub(r"EXTENDS\s+(\w+(?:\s*,\s*\w+)*)", extends, text, count=1)
    units = re.split(r"(?m)^(?=\S)", text)
    return "".join(u for u in units if not re.match(r"THEOREM|LEMMA|PROOF|OBVIOUS|BY\b|<\d+>", u))


def write_module(folder: Path, name: str, lines: list[str]) -> None:
    (folder / f"{name}.tla").write_text("\n".join([f"---- MODULE {name} ----", *lines, "====", ""]))


def write_specification(program: Path, size: str, examples: Path, folder: Path) -> None:
    lines = defaultdict(list)
    for kind, text in re.findall(r"(?m)^// tlc (\w+): (.*)$", program.read_text()):
        lines[kind].append(text)
    source = examples / "specifications" / lines["folder"][0]
    for name in lines["files"][0].split():
        (folder / f"{name}.tla").write_text(without_proofs((source / f"{name}.tla").read_text()))
    write_module(folder, "Bench", lines["module"])
    # everystate has the community modules built in. TLC's jar lacks them, so a case defines what it needs of them.
    (folder / "library").mkdir()
    for name, definitions in (line.split(" ", 1) for line in lines["library"]):
        write_module(folder / "library", name, [definitions])
    (folder / "Bench.cfg").write_text("\n".join([*lines[size], *lines["config"], "CHECK_DEADLOCK FALSE", ""]))


def executable(name: str) -> str:
    return os.path.abspath(shutil.which(name) or name)


def checker(name: str, program: Path, size: str, workers: str) -> Checker:
    if name == "mommie":
        command = [executable(MOMMIE), "verify", str(program), "--model", size, "--workers", workers]
        return Checker(command, "holds in", rf"(?m)^{size} .*?  +([\d,]+)  +[\d,]+  +\d+  +[\d.]+$")
    if name == "tlc":
        jar = os.path.abspath(os.environ.get("MOMMIE_TLA2TOOLS", Path.home() / ".mommie/tla2tools.jar"))
        start = ["java", "-XX:+UseParallelGC", "-Xmx3g", "-DTLA-Library=library", "-cp", jar, "tlc2.TLC", "-cleanup"]
    else:
        start = [executable(os.environ.get("EVERYSTATE", "everystate"))]
    return Checker([*start, "-workers", workers, "Bench"], "No error has been found", r"([\d,]+) distinct states found")


def measure(checker: Checker, folder: Path, limit: float) -> Run | None:
    """None if the claim was not found to hold."""
    with tempfile.TemporaryFile("w+") as log:
        start = time.monotonic()
        child = subprocess.Popen(checker.command, cwd=folder, stdout=log, stderr=log, process_group=0)
        timer = threading.Timer(limit, os.killpg, (child.pid, signal.SIGKILL))
        timer.start()
        try:
            _, status, usage = os.wait4(child.pid, 0)
        except KeyboardInterrupt:
            os.killpg(child.pid, signal.SIGKILL)
            raise
        finally:
            timer.cancel()
        wall = time.monotonic() - start
        log.seek(0)
        output = log.read()
    if status != 0 or checker.success not in output:
        warn(f"`{' '.join(checker.command)}` did not succeed:\n{output[-1200:]}")
        return None
    states = int(re.findall(checker.count, output)[-1].replace(",", ""))
    return Run(states, usage.ru_utime + usage.ru_stime, wall, usage.ru_maxrss / 1024)


def compare(options: argparse.Namespace, program: Path, size: str, workers: str) -> dict[str, Run | None]:
    """The median run of each checker."""
    runs = defaultdict(list)
    with tempfile.TemporaryDirectory() as folder:
        write_specification(program, size, options.examples, Path(folder))
        for _ in range(options.runs):
            for name in options.checkers:
                runs[name].append(measure(checker(name, program, size, workers), Path(folder), options.limit))
    return {name: Run(*map(statistics.median, zip(*own))) if all(own) else None for name, own in runs.items()}


def row(name: str, run: Run | None, ratio: float | None) -> str:
    if not run:
        return f"{name:>11}  no verdict"
    figures = f"{name:>11}{run.states:12,.0f}{run.cpu:9.2f}{run.wall:9.2f}{run.megabytes:7.0f}"
    return figures + (f"{ratio:8.2f}" if ratio else "")


def summary(peer: str, ratios: dict[Path, float]) -> str:
    worst = min(ratios, key=ratios.__getitem__)
    mean = statistics.geometric_mean(min(ratio, RATIO_CAP[peer]) for ratio in ratios.values())
    return f"{peer}: geometric mean {mean:.2f} of {len(ratios)}, worst {ratios[worst]:.2f} ({worst.stem})"


def table(options: argparse.Namespace, programs: list[Path], size: str, workers: str) -> bool:
    """Prints the table for one size and number of workers, and returns whether every run held."""
    print(f"\n{size}, {workers} worker(s)\n{'':27}{'states':>12}{'CPU, s':>9}{'wall, s':>9}{'MB':>7}{'ratio':>8}")
    ratios: dict[str, dict[Path, float]] = defaultdict(dict)
    holds = True
    for program in programs:
        runs = compare(options, program, size, workers)
        holds = holds and all(runs.values())
        for name, run in runs.items():
            if name in PEERS and run and (ours := runs.get("mommie")):
                ratios[name][program] = run.cpu / ours.cpu
            print(f"{program.stem:16}{row(name, run, ratios.get(name, {}).get(program))}", flush=True)
    for peer, of_peer in ratios.items():
        print(summary(peer, of_peer))
        if untuned := {program: ratio for program, ratio in of_peer.items() if program.parent != CASES}:
            print("  untuned, " + summary(peer, untuned))
    return holds


def main() -> int:
    cases = {path.stem: path for path in sorted(CASES.glob("*.mommie")) + sorted(CASES.glob("untuned/*.mommie"))}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("examples", metavar="CHECKOUT", type=Path, help="of github.com/tlaplus/Examples")
    parser.add_argument("--only", nargs="+", choices=cases, default=list(cases), metavar="CASE")
    parser.add_argument("--checkers", nargs="+", choices=["mommie", *PEERS], default=["mommie", *PEERS])
    parser.add_argument("--sizes", nargs="+", choices=["small", "large"], default=["small", "large"])
    parser.add_argument("--workers", nargs="+", default=["1", "2"], metavar="N")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--limit", type=float, default=900, help="seconds for one run (default: %(default)s)")
    options = parser.parse_args()
    if not (options.examples / "specifications").is_dir():
        parser.error(f"{options.examples} has no folder specifications")
    programs = [cases[name] for name in options.only]
    held = [table(options, programs, size, workers) for size in options.sizes for workers in options.workers]
    return 0 if all(held) else 1


if __name__ == "__main__":
    sys.exit(main())
