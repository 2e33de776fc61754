#!/usr/bin/env python3
"""Times two builds of the tool in turn on the MODELs of specs/: the quick ones, and Pbft's `requests` and `numbers`.

Exits with 1 if their verdicts differ, or if NEW is slower by more than a tenth in both wall and CPU time.
Compare like with like: both builds precompiled, or neither.
"""
import argparse
import json
import re
import resource
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

from benchmarking import ROOT

TOLERANCE = 1.1
LONG_MODELS = {"Pbft/requests", "Pbft/numbers"}


class Run(NamedTuple):
    verdict: str
    states: int
    wall: float
    cpu: float


def models(specs: Path, pattern: str | None) -> list[tuple[Path, str]]:
    """With a pattern, any MODEL whose PROGRAM/MODEL it matches."""
    found = []
    for manifest in sorted(specs.glob("*/manifest.json")):
        for program in json.loads(manifest.read_text())["programs"]:
            path = manifest.parent / program["file"]
            for model in program.get("models", []):
                name = f"{path.stem}/{model['name']}"
                if re.search(pattern, name) if pattern else name in LONG_MODELS or not model.get("long"):
                    found.append((path, model["name"]))
    return found


def children_cpu() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def verify(tool: str, program: Path, model: str, limit: float) -> Run | None:
    """None if the tool reports no such MODEL, as an older one does for a program with newer syntax."""
    command = [*shlex.split(tool), "verify", str(program), "--model", model, "--no-advice", "--format", "json"]
    start, cpu = time.monotonic(), children_cpu()
    try:
        output = subprocess.run(command, capture_output=True, timeout=limit, check=False).stdout
        (result,) = json.loads(output)["models"]
    except subprocess.TimeoutExpired:
        result = {"verdict": "timeout", "distinctStates": 0}
    except (ValueError, KeyError):
        return None
    return Run(result["verdict"], result["distinctStates"], time.monotonic() - start, children_cpu() - cpu)


def best(a: Run, b: Run | None) -> Run:
    return a._replace(wall=min(a.wall, b.wall), cpu=min(a.cpu, b.cpu)) if b else a


def is_slower(old: Run, new: Run) -> bool:
    return new.wall > TOLERANCE * old.wall and new.cpu > TOLERANCE * old.cpu


def compare(options: argparse.Namespace, program: Path, model: str) -> str | None:
    """Prints a row of the table, and returns the problem if there is one."""
    def measure() -> tuple[Run | None, Run | None]:
        return verify(options.old, program, model, options.limit), verify(options.new, program, model, options.limit)

    name = f"{program.stem}/{model}"
    old, new = measure()
    if not old or not new:
        print(f"{name:38}{'NEW' if old else 'OLD'} reports no result", flush=True)
        return None if new else f"{name}: no result"
    for _ in range(options.retries):
        if is_slower(old, new):
            old, new = map(best, (old, new), measure())
    print(
        f"{name:38}{old.states:11,}{new.states:11,}{old.wall:9.2f}{new.wall:9.2f}{old.wall / new.wall:9.2f}"
        f"{old.cpu:9.2f}{new.cpu:9.2f}{old.cpu / new.cpu:9.2f}",
        flush=True,
    )
    if old.verdict != new.verdict:
        return f"{name}: {old.verdict}, then {new.verdict}"
    return f"{name}: slower by more than a tenth" if is_slower(old, new) else None


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", metavar="OLD", help="the command of one build, such as ../previous/mommie")
    parser.add_argument("new", metavar="NEW", help="the command of the other")
    parser.add_argument("--specs", type=Path, default=ROOT / "specs", help="another specs/, such as OLD's if it cannot parse these")
    parser.add_argument("--only", metavar="REGEX", help="the MODELs whose PROGRAM/MODEL matches, long ones included")
    parser.add_argument("--retries", type=int, default=3, help="further runs while NEW seems slower; the best counts (default: %(default)s)")
    parser.add_argument("--limit", type=float, default=900, help="seconds for one run (default: %(default)s)")
    options = parser.parse_args()
    chosen = models(options.specs, options.only)
    if not chosen:
        parser.error(f"no such MODEL in {options.specs}")

    print(f"{'':38}{'states':>22}{'wall time, s':>27}{'CPU time, s':>27}")
    print(f"{'MODEL':38}{'old':>11}{'new':>11}" + f"{'old':>9}{'new':>9}{'speed-up':>9}" * 2)
    # A copy has no deployments beside it, which `verify` would prove.
    with tempfile.TemporaryDirectory() as directory:
        problems = [compare(options, Path(shutil.copy(path, directory)), model) for path, model in chosen]
    for problem in filter(None, problems):
        print(problem)
    return 1 if any(problems) else 0


if __name__ == "__main__":
    sys.exit(main())
