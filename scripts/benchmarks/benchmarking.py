"""What the bench-*.py scripts share."""
import json
import os
import random
import shlex
import socket
import subprocess
import sys
import time
from collections import Counter
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Any, NoReturn

ROOT = Path(__file__).resolve().parents[2]
MOMMIE = os.environ.get("MOMMIE", str(ROOT / "mommie"))
HOST = "127.0.0.1"


def warn(message: str) -> None:
    print(f"{Path(sys.argv[0]).stem}: {message}", file=sys.stderr)


def fail(reason: str) -> NoReturn:
    warn(reason)
    sys.exit(1)


def mommie(*arguments: object) -> dict[str, Any] | None:
    """The tool's JSON report, or None if the command failed."""
    command = [MOMMIE, *map(str, arguments), "--format", "json"]
    result = subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, text=True, check=False)
    if result.returncode == 0:
        return json.loads(result.stdout)
    warn(f"`{shlex.join(command)}` exited with {result.returncode}\n{result.stdout}")
    return None


def percentile(counts: Counter[int], share: float) -> float:
    """Of a histogram that maps values to their counts."""
    rank = share * counts.total()
    for value, count in sorted(counts.items()):
        rank -= count
        if rank <= 0:
            return value
    return float("nan")


def cpu_seconds(pid: int) -> float:
    """The CPU time of a running process, on Linux."""
    if Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] == "Z":
        fail(f"process {pid} has exited")
    return time.clock_gettime((~pid << 3) | 2)  # clock_getcpuclockid


def free_ports(count: int) -> range:
    """Consecutive ports below the ephemeral range, which outgoing connections cannot take meanwhile."""
    for first in random.sample(range(20_000, 32_000), 100):
        with suppress(OSError), ExitStack() as sockets:
            for port in range(first, first + count):
                sockets.enter_context(socket.socket()).bind((HOST, port))
            return range(first, first + count)
    fail(f"found no {count} free ports")
