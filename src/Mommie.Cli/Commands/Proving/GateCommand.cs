using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Options;
using Mommie.Cli.Rendering;
using Mommie.Gate;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie gate [DIR]</c>: everything committed still holds, and nothing committed is unguarded.</summary>
internal static class GateCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var directory = Arguments.NoOption(
            new Argument<string>("DIR")
            {
                Description = "Directory to search recursively for manifest.json files",
                HelpName = "DIR",
                DefaultValueFactory = _ => "specs",
            }
        );
        var update = new Option<bool>("--update")
        {
            Description = "Regenerate the manifests, TLA+ and proofs, and report what changed",
        };
        var accept = new Option<string[]>("--accept")
        {
            Description =
                "With --update: record this violation, refutation or lost check; a refused update prints the names",
            HelpName = "NAME",
        };
        var hashes = new Option<bool>("--hashes")
        {
            Description = "With --update: keep hashes in the manifests from now on, instead of committing TLA+ and SMT",
        };
        var emit = new Option<string>("--emit")
        {
            Description = "Also write the full TLA+ and SMT of every program to this directory",
            HelpName = "DIR",
        };
        var searchLong = new Option<bool>("--long")
        {
            Description = "Also check the MODELs that a manifest marks as long",
        };
        var strict = new Option<bool>("--strict")
        {
            Description = "Fail on any gap, even one that an EXPECT line states",
        };
        var solver = Arguments.Solver();
        var command = new Command("gate", "Check programs, proofs and TLA+ against their manifests (for CI)")
        {
            directory,
            update,
            accept,
            hashes,
            emit,
            searchLong,
            strict,
            solver,
            session.Verbose,
        };
        command.Validators.Add(result =>
        {
            if (result.GetValue(hashes) && !result.GetValue(update))
                result.AddError("--hashes changes the manifests, so it needs --update");
            if (result.GetResult(accept) is { Implicit: false } && !result.GetValue(update))
                result.AddError("--accept changes the manifests, so it needs --update");
        });
        var shards = new ShardArguments();
        shards.AddTo(command, update);
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                Files.ExpectWritableDirectory(parse.GetValue(emit));
                GateReport report;
                try
                {
                    using var progress = new ProgressLine(session.Terminal);
                    session.Files.IgnoresLineEnds = true;
                    var sharding = shards.Open(parse, session);
                    var gate = new GateRun(
                        session.Files,
                        parse.GetRequiredValue(directory),
                        parse.GetValue(solver) ?? "",
                        parse.GetValue(searchLong),
                        parse.GetValue(strict),
                        progress,
                        session.Terminal.Interrupted
                    )
                    {
                        EmitDirectory = parse.GetValue(emit),
                        Shards = sharding.Shards,
                    };
                    string[] repeated =
                    [
                        .. new[] { hashes, searchLong, strict }.Where(parse.GetValue).Select(option => option.Name),
                        .. parse.GetValue(solver) is { Length: > 0 } named ? new[] { solver.Name, named } : [],
                    ];
                    report = parse.GetValue(update)
                        ? new GateUpdate(gate, parse.GetValue(hashes), parse.GetValue(accept) ?? [], repeated).Update()
                        : new GateCheck(gate).Check();
                    if (sharding.IsShard)
                        return sharding.Compute(session, renderer, progress);
                    if (report.Code == ExitCode.Ok)
                        sharding.Shards?.ExpectAllUsed();
                }
                catch (ShardException incomplete)
                {
                    report = new([], incomplete.Diagnostics, "the shards' results cannot be merged");
                }

                renderer.Gate(report);
                return report.Code;
            }));
        return command;
    }
}
