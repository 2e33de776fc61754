#!/usr/bin/env python3
"""Times `mommie replay` on logs of the manual's election, and on logs ten times as long (docs/benchmarks.md).

Exits with 1 if ten times the events take more than 15 times as long.
"""
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from benchmarking import MOMMIE, ROOT, fail

ITERATIONS = (4_400, 44_000)
MOST_GROWTH = 15
# No run of the election explains this event.
WRONG_EVENT = '{"node": "p1", "state": {"term": 0}}\n'


def example(language: str) -> str:
    page = (ROOT / "docs/implementations.md").read_text(encoding="utf-8")
    return re.findall(f"```{language}\n(.*?)```", page, re.DOTALL)[0]


def replay(arguments: list[str], expected: int) -> tuple[float, int]:
    """The seconds and the peak resident MiB of one run."""
    start = time.perf_counter()
    process = subprocess.Popen([MOMMIE, "replay", *arguments], stdout=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    if os.waitstatus_to_exitcode(status) != expected:
        fail(f"replay did not exit with {expected}")
    return time.perf_counter() - start, usage.ru_maxrss // 1024


def main() -> int:
    is_linear = True
    with tempfile.TemporaryDirectory() as directory:
        program, log = Path(directory, "Terms.mommie"), Path(directory, "run.ndjson")
        program.write_text(example("mommie"), encoding="utf-8")
        for name, options, ending in ("no claims", ["--no-invariants"], ""), ("valid", [], ""), ("refused", [], WRONG_EVENT):
            medians = []
            for iterations in ITERATIONS:
                source = example("python").replace("range(1000)", f"range({iterations})")
                text = subprocess.run([sys.executable, "-c", source], check=True, capture_output=True, text=True).stdout
                log.write_text(text + ending, encoding="utf-8")
                runs = [replay([str(program), str(log), *options], 1 if ending else 0) for _ in range(3)]
                seconds, events = statistics.median(s for s, _ in runs), text.count("\n") - 1
                medians.append(seconds)
                print(f"{name:12} {events:7,} events {seconds:5.1f} s {events / seconds:7,.0f} a second {max(m for _, m in runs):4} MiB")
            is_linear &= medians[1] <= MOST_GROWTH * medians[0]
    return 0 if is_linear else 1


if __name__ == "__main__":
    sys.exit(main())
