using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Gate;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie bench check</c>: the embedded checker's speed beside TLC's, the same MODELs in one run.</summary>
internal static class BenchCommand
{
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true, NewLine = "\n" };

    /// <summary>The command.</summary>
    internal static Command Build(Session session) =>
        new("bench", "Benchmark the model checker") { BuildCheck(session) };

    private static Command BuildCheck(Session session)
    {
        var directory = Arguments.NoOption(
            new Argument<string>("DIR")
            {
                Description = "Benchmark the largest MODELs listed in the manifests under this directory",
                HelpName = "DIR",
                DefaultValueFactory = _ => "specs",
            }
        );
        var program = new Option<string?>("--program")
        {
            Description = "Benchmark MODELs of this program instead",
            HelpName = "FILE",
        };
        var models = Arguments.Models("With --program: the MODEL to benchmark (repeatable)");
        var count = new Option<long>("--count")
        {
            Description = "Number of MODELs to select from the manifests",
            HelpName = "N",
            DefaultValueFactory = _ => 5,
        };
        Arguments.AtLeast(count, 1);
        var workers = new Option<long>("--workers")
        {
            Description = "Number of threads for each checker",
            HelpName = "N",
            DefaultValueFactory = _ => 2,
        };
        Arguments.AtLeast(workers, 1);
        var json = new Option<string?>("--json")
        {
            Description = "Also write the measurements to this JSON file",
            HelpName = "FILE",
        };
        var limit = Arguments.Duration(
            "--tlc-limit",
            "TLC's time limit per MODEL, in whole seconds (0: no limit); after a timeout the speed-up is a lower bound",
            "s",
            mayBeZero: true
        );
        var jar = new Option<string?>("--tla2tools")
        {
            Description = "Path to tla2tools.jar (default: MOMMIE_TLA2TOOLS, then ~/.mommie/tla2tools.jar)",
            HelpName = "JAR",
        };
        var command = new Command("check", "Compare the model checker's speed and state counts with TLC's")
        {
            directory,
            program,
            models,
            count,
            workers,
            json,
            limit,
            jar,
        };
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                var chosen = parse.GetValue(program) is { } file
                    ? parse.GetRequiredValue(models).Select(m => (file, m)).ToList()
                    : Largest(session, parse.GetRequiredValue(directory), (int)parse.GetValue(count));
                if (chosen.Count == 0)
                    throw new InputException("MOM8001", "", "there is no MODEL to benchmark", "Name one with --model.");
                return Measure(
                    session,
                    renderer,
                    chosen,
                    (int)Math.Min(parse.GetValue(workers), 1024),
                    parse.GetValue(jar) ?? "",
                    parse.GetValue(limit) ?? 0,
                    parse.GetValue(json)
                );
            }));
        return command;
    }

    // The largest first; those marked as long are named with --program.
    private static List<(string File, string Model)> Largest(Session session, string directory, int count) =>
        Files
            .In(directory, Manifest.FileName, below: true)
            .Select(path => ManifestReader.Read(session.Files.Read(path)))
            .SelectMany(manifest =>
                manifest.Programs.SelectMany(p =>
                    p.Models.Where(m => !m.Long).Select(m => (File: Path.Combine(manifest.Directory, p.File), Model: m))
                )
            )
            .OrderByDescending(x => x.Model.DistinctStates)
            .ThenBy(x => x.File, StringComparer.Ordinal)
            .Take(count)
            .Select(x => (x.File, x.Model.Name))
            .ToList();

    private static ExitCode Measure(
        Session session,
        IRenderer renderer,
        List<(string File, string Model)> chosen,
        int workers,
        string jar,
        long limit,
        string? json
    )
    {
        session.ExpectReport();
        Files.ExpectWritable(json);
        var rows = new List<BenchRow>();
        renderer.Line(
            $"| MODEL | distinct states | seconds, median of | states/s | bytes/state | TLC -workers {workers} | TLC startup | TLC states/s | speed-up |"
        );
        renderer.Line("|---|---|---|---|---|---|---|---|---|");
        using var progress = new ProgressLine(session.Terminal);
        try
        {
            foreach (var (file, model) in chosen)
            {
                session.Terminal.Output.Flush();
                progress.Begin($"benchmark {rows.Count + 1} of {chosen.Count}");
                var report = Bench.Check(
                    session.Files.ReadProgram(file),
                    model,
                    workers,
                    jar,
                    limit,
                    progress,
                    session.Terminal.Interrupted
                );
                progress.Hide();
                if (report.Diagnostics.Count > 0)
                {
                    var code = report.Rows.Count == 0 ? ExitCode.Input : ExitCode.Undecided;
                    renderer.Diagnostics(report.Diagnostics, code);
                    return code;
                }
                foreach (var row in report.Rows)
                {
                    rows.Add(row);
                    renderer.Line(Text(row));
                }
            }
        }
        catch (OperationCanceledException) when (json is not null && rows.Count > 0)
        {
            session.Files.Write(json, JsonSerializer.Serialize(rows, Indented) + "\n");
            throw;
        }

        if (json is not null)
            session.Files.Write(json, JsonSerializer.Serialize(rows, Indented) + "\n");
        return rows.TrueForAll(r => r.SameCount) ? ExitCode.Ok : ExitCode.Refuted;
    }

    private static string Text(BenchRow row)
    {
        var number = CultureInfo.InvariantCulture;
        var ratio =
            !row.SameCount ? "counts differ"
            : row.TlcStopped ? "none: TLC stops at a violation"
            : row.TlcFinished ? row.Ratio.ToString("0.0", number)
            : "at least " + row.Ratio.ToString("0.0", number);
        var theirs = row.TlcSeconds.ToString("0.00", number);
        return $"| {Path.GetFileNameWithoutExtension(row.File)} {row.Model} | {Words.Number(row.DistinctStates)} "
            + $"| {row.Seconds.ToString("0.000", number)}, {row.Searches} | {Words.Number((long)(row.DistinctStates / row.Seconds))} "
            + $"| {row.BytesPerState.ToString("0", number)} | {(row.TlcFinished ? theirs : "not in " + theirs)} "
            + $"| {row.TlcStart.ToString("0.00", number)} | {Rate(row)} | {ratio} |";
    }

    // Where TLC never came to its initial states there is no speed.
    private static string Rate(BenchRow row)
    {
        if (row.TlcSeconds <= 0)
            return "none";
        var speed = Words.Number((long)(row.DistinctStates / row.TlcSeconds));
        return row.TlcFinished ? speed : "less than " + speed;
    }
}
