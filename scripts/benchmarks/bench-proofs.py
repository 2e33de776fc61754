#!/usr/bin/env python3
"""Counts the protocols of tests/cases/proving/natural whose INVARIANT `prove` proves without help.

MOMMIE names another build of the tool.
"""
import argparse
import json
import re
import subprocess
import time
from pathlib import Path

from benchmarking import MOMMIE, ROOT, fail

SAMPLE = ROOT / "tests" / "cases" / "proving" / "natural"


def verdict(path: Path, options: argparse.Namespace) -> str:
    name = re.findall(r"^INVARIANT\s+(\w+)", path.read_text(), re.MULTILINE)[0]
    limits = ["--time-limit", f"{options.seconds}s", "--workers", str(options.workers)]
    command = [MOMMIE, "prove", str(path), "--invariant", name, *limits, "--format", "json"]
    result = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    claims = json.loads(result.stdout or "{}").get("invariants")
    if not claims:
        fail(f"{path.name} has no verdict (exit code {result.returncode})")
    return str(claims[0]["verdict"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("half", nargs="?", choices=["held-out", "studied"], default="held-out")
    parser.add_argument("--only", nargs="+", metavar="PROGRAM", help="names of programs (default: all)")
    parser.add_argument("--seconds", type=int, default=120, help="time limit for each program")
    parser.add_argument("--workers", type=int, default=0, help="solver threads (0: one per processor)")
    options = parser.parse_args()

    paths = [p for p in sorted((SAMPLE / options.half).glob("*.mommie")) if p.stem in (options.only or [p.stem])]
    proved = 0
    for path in paths:
        start = time.monotonic()
        found = verdict(path, options)
        proved += found == "proved"
        print(f"{path.stem:20} {found:10} {time.monotonic() - start:6.1f} s", flush=True)
    print(f"{proved} of {len(paths)} proved")


if __name__ == "__main__":
    main()
