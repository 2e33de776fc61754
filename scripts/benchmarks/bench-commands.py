#!/usr/bin/env python3
"""Times the commands on a generated protocol of 10, 100 and 300 stages, and prints a Markdown table of CPU time and memory.

In each stage, replicas wait for a quorum of the stage before, and then vote. A stage has a record, a variable, a
transition and an invariant, so 100 stages make about 800 lines. The MODEL stops after three stages at every size.
`replay` has bench-replay.py, and walks have bench-walks.py. $MOMMIE is the tool (default ./mommie).
"""
import argparse
import json
import os
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path
from typing import IO, Any

from benchmarking import MOMMIE, fail

PROGRAM = "Stages.mommie"
COMMANDS = {
    "`verify`, MODEL only": ["verify", "../{}-alone/" + PROGRAM],
    "`verify`, deployment only": ["verify", PROGRAM, "--no-models"],
    "`emit-asserts`": ["emit-asserts", PROGRAM, "-o", "asserts"],
    "`emit-tla`": ["emit-tla", PROGRAM, "-o", "tla"],
    "`gate --update`": ["gate", ".", "--update"],
    "`prove`, one invariant": ["prove", PROGRAM, "--invariant", "After2"],
    "`mutate`, one transition": ["mutate", PROGRAM, "--only", "Replica.Pass2"],
}
DEPLOYMENT = "DEPLOYMENT macs FOR Stages\n\n[Constants]\n  f = 1;\n\n[Authentication]\n  R -> R : HMAC-SHA256;\n"


def program(stages: int) -> str:
    numbers = range(1, stages + 1)
    return "\n".join(
        [
            "PROGRAM Stages\nROLE Replica R;\nCONST Int f;\nCONST Int last;\nASSUME COUNT(R) == 2 * f + 1;",
            *(f"RECORD Vote{i} {{ Int round; }}" for i in range(stages + 1)),
            "NODE Replica IN R {\n  VAR Bool passed0 <- TRUE;",
            *(f"  VAR Bool passed{i} <- FALSE;" for i in numbers),
            "  INIT @@{ PUBLISH [ME, R, NOONE] Vote0(0); @@}",
            *(
                f"  TRANSITION Pass{i}\n  WHEN [R >= f + 1, ME, NOONE] Vote{i - 1} v\n  WHERE {i} <= last && passed{i - 1}\n"
                f"  @@{{ passed{i} <- TRUE; PUBLISH [ME, R, NOONE] Vote{i}(v.round + 1); @@}}"
                for i in numbers
            ),
            "}",
            *(f"INVARIANT After{i} : FORALL r IN R : !r.passed{i} || r.passed{i - 1}" for i in numbers),
            "MODEL three { R = { r1, r2, r3 }; f = 1; last = 3; }",
            *(f"EXPECT UNFIRED Replica.Pass{i};" for i in numbers[3:]),
            "",
        ]
    )


def measure(arguments: list[str], folder: Path, limit: float) -> str:
    with tempfile.TemporaryFile("w+") as log:
        child = subprocess.Popen([MOMMIE, *arguments], cwd=folder, stdout=log, stderr=log)
        timer = threading.Timer(limit, child.kill)
        timer.start()
        _, status, usage = os.wait4(child.pid, 0)
        timer.cancel()
        if os.WIFSIGNALED(status):
            return f"over {limit:.0f} s"
        if os.WEXITSTATUS(status) not in (0, 1):
            log.seek(0)
            fail(f"`{' '.join(arguments)}` exited with {os.WEXITSTATUS(status)}:\n{log.read()[-1500:]}")
    return f"{usage.ru_utime + usage.ru_stime:.2f} s, {usage.ru_maxrss // 1024} MB"


def send(server: IO[bytes], method: str, parameters: dict[str, Any], **more: int) -> None:
    body = json.dumps({"jsonrpc": "2.0", "method": method, "params": parameters, **more}).encode()
    server.write(b"Content-Length: %d\r\n\r\n%b" % (len(body), body))
    server.flush()


def await_message(server: IO[bytes], containing: str) -> None:
    while True:
        headers = dict(line.rstrip().split(b": ") for line in iter(server.readline, b"\r\n"))
        if containing.encode() in server.read(int(headers[b"Content-Length"])):
            return


def edit(path: Path) -> str:
    """The median wall time from a keystroke that misspells a name to its diagnostic."""
    text, times = path.read_text(), []
    with subprocess.Popen([MOMMIE, "lsp"], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
        assert server.stdin and server.stdout
        send(server.stdin, "initialize", {"capabilities": {}}, id=1)
        await_message(server.stdout, "capabilities")
        document = {"uri": path.as_uri(), "languageId": "mommie", "version": 0, "text": text}
        send(server.stdin, "textDocument/didOpen", {"textDocument": document})
        for version in range(1, 22):
            change = {"text": text.replace("&& passed1\n", f"&& typo{version}x\n")}
            start = time.perf_counter()
            changed = {"uri": path.as_uri(), "version": version}
            send(server.stdin, "textDocument/didChange", {"textDocument": changed, "contentChanges": [change]})
            await_message(server.stdout, f"typo{version}x")
            times.append(time.perf_counter() - start)
        server.kill()
    return f"{1000 * sorted(times)[len(times) // 2]:.0f} ms"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--stages", nargs="+", type=int, default=[10, 100, 300], metavar="N")
    parser.add_argument("--limit", type=float, default=120, help="seconds for one run (default: %(default)s)")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        folders = [Path(scratch, str(stages)) for stages in options.stages]
        for stages, folder in zip(options.stages, folders):
            folder.mkdir()
            (folder / PROGRAM).write_text(program(stages))
            (folder / "macs.deploy").write_text(DEPLOYMENT)
            (folder.parent / f"{stages}-alone").mkdir()
            (folder.parent / f"{stages}-alone" / PROGRAM).write_text(program(stages))
        print("| command |", " | ".join(f"{stages:,} stages" for stages in options.stages), "|")
        print("|---" * (len(folders) + 1) + "|")
        for name, arguments in COMMANDS.items():
            cells = [measure([word.format(folder.name) for word in arguments], folder, options.limit) for folder in folders]
            print(f"| {name} |", " | ".join(cells), "|", flush=True)
        print("| an edit in `lsp` |", " | ".join(edit(folder / PROGRAM) for folder in folders), "|")
    return 0


if __name__ == "__main__":
    sys.exit(main())
