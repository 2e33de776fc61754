#!/usr/bin/env python3
"""Plants each seeded bug of Handover.mommie in a copy of Mommie.Replication, and has the simulator find it.

Needs a Release build of tests/Mommie.Replication.Tests. The working tree is not changed.
"""
import argparse
import shutil
import subprocess
import tempfile
from pathlib import Path

from benchmarking import ROOT, fail

LIBRARY = ROOT / "src/Mommie.Replication"
TESTS = ROOT / "tests/Mommie.Replication.Tests/bin/Release/net11.0"
STEPS = "Handovers/EpochState.cs"

# A file of the library, a text that occurs once in it, and what replaces that.
Edit = tuple[str, str, str]

BUGS: dict[str, list[Edit]] = {
    "serves-once-loaded": [
        (
            STEPS,
            "IsLoaded = Staged.IsComplete } };",
            "IsLoaded = Staged.IsComplete }, Phase = Staged.IsComplete ? Phase.Serving : Record.Phase };",
        )
    ],
    "seals-on-an-earlier-load": [
        (STEPS, "|| fact.Step != departure.Step)", "|| (!isFrozen && fact.Step != departure.Step))")
    ],
    "drops-sessions": [
        (
            "Execution/ReplicatedState.cs",
            "Position += staged;",
            "(Position, Sessions) = (Position + staged, SessionTable.Restore([parts.Sessions![0]]));",
        )
    ],
    "ignores-evictions": [("Sessions/SessionTable.cs", "envelope.Since < HorizonOf(envelope.Caller)", "false")],
    "thaws-after-the-seal": [
        (STEPS, ", Phase: not Phase.Sealed }", " }"),
        (STEPS, "            if (isFrozen)\n", "            if (Record.Phase != Phase.Serving)\n"),
        ("Epochs/EpochRecord.cs", "&& Phase != Phase.Sealed ", ""),
        ("Hosting/Moving/Mover.cs", ", Phase: not Phase.Sealed }", " }"),
    ],
    "follows-one-replica": [
        (
            "Epochs/Chain.cs",
            "Sealed.IsValid(predecessor)",
            "Certificate.ValidVotes(Sealed.Fact, Sealed.Votes, predecessor).Any()",
        )
    ],
    "seals-on-one-load": [
        (STEPS, "certificate.IsUnanimous(successor)", "certificate.Votes.Count > 0"),
        ("Network/RollCall.cs", "Waiting.Count > 0 ? null : Loaded", "Loaded"),
    ],
    "never-thaws": [(STEPS, "fact.Kind == FactKind.Stalled &&", "!isFrozen && fact.Kind == FactKind.Stalled &&")],
}


def build(edits: list[Edit], work: Path) -> Path:
    """Compiles the library with the edits, and returns the assembly."""
    texts = {name: (LIBRARY / name).read_text(encoding="utf-8") for name, _, _ in edits}
    for name, correct, faulty in edits:
        if texts[name].count(correct) != 1:
            fail(f"{name} does not contain this exactly once: {correct}")
        texts[name] = texts[name].replace(correct, faulty)
    items = ""
    for name, text in texts.items():
        copy = work / Path(name).name
        copy.write_text(text, encoding="utf-8")
        items += f'<Compile Remove="{name}"/><Compile Include="{copy}"/>'

    # As global properties, the paths would also apply to the projects that it refers to.
    own = "Condition=\"'$(MSBuildProjectName)' == 'Mommie.Replication'\""
    paths = f"<OutputPath>{work}/bin/</OutputPath><IntermediateOutputPath>{work}/obj/</IntermediateOutputPath>"
    (work / "bug.props").write_text(f"<Project><PropertyGroup {own}>{paths}</PropertyGroup></Project>", "utf-8")
    (work / "bug.targets").write_text(f"<Project><ItemGroup {own}>{items}</ItemGroup></Project>", "utf-8")
    command = ["dotnet", "build", str(LIBRARY), "-c", "Release", "--no-restore", "--no-dependencies"]
    command += ["-p:RunAnalyzers=false", "-p:TreatWarningsAsErrors=false"]
    command += [f"-p:CustomAfterMicrosoftCommonProps={work}/bug.props"]
    command += [f"-p:CustomAfterMicrosoftCommonTargets={work}/bug.targets"]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode != 0:
        fail(result.stdout)
    return next((work / "bin").rglob("Mommie.Replication.dll"))


def first_violation(tests: Path, first: int, count: int) -> str | None:
    """The seed and the violation, as soon as there is one."""
    command = ["dotnet", str(tests / "Mommie.Replication.Tests.dll"), "simulate", str(first), str(count)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as simulator:
        seed = ""
        try:
            for line in simulator.stdout or []:
                if line.startswith(" "):
                    return f"{seed}:{line[1:200].rstrip()}"
                seed = line.partition(":")[0]
        finally:
            simulator.kill()
    return None


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bugs", nargs="*", metavar="BUG", help=f"by default all: {', '.join(BUGS)}")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    parser.add_argument("--count", type=int, default=200, help="how many seeds may be tried for each bug")
    arguments = parser.parse_args()
    if unknown := set(arguments.bugs) - set(BUGS):
        parser.error(f"no such bug: {', '.join(sorted(unknown))}")
    missed = []
    with tempfile.TemporaryDirectory() as scratch:
        tests = Path(shutil.copytree(TESTS, Path(scratch, "tests")))
        for bug in arguments.bugs or BUGS:
            work = Path(scratch, bug)
            work.mkdir()
            shutil.copy(build(BUGS[bug], work), tests)
            found = first_violation(tests, arguments.first, arguments.count)
            print(f"{bug}: {found or 'not found'}", flush=True)
            missed += [] if found else [bug]
    if missed:
        fail(f"the simulator has missed {', '.join(missed)}")


if __name__ == "__main__":
    main()
