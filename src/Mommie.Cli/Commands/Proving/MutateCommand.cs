using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Options;
using Mommie.Cli.Rendering;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie mutate PROGRAM</c>: plants bugs, and reports those that no MODEL notices.</summary>
internal static class MutateCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.Program();
        var models = Arguments.Models("Use only this MODEL (repeatable; default: all)");
        var only = new Option<string[]>("--only")
        {
            Description = "Try only this mutant, or those of this NODE or NODE.Member (repeatable)",
            HelpName = "NAME",
            DefaultValueFactory = _ => [],
        };
        var all = new Option<bool>("--all") { Description = "Also list each mutant that was caught or skipped" };
        var write = new Option<string?>("--write")
        {
            Description = "Print this mutant as a program, and check nothing",
            HelpName = "NAME",
        };
        var prove = new Option<bool>("--prove")
        {
            Description = "Give each survivor to the prover, which may find a MODEL that catches it",
        };
        var proofTime = Arguments.Duration(
            "--proof-time",
            $"With --prove: the time for each survivor (default: {MutateOptions.DefaultProofTime.TotalSeconds}s)",
            "s",
            mayBeZero: false
        );
        var timeLimit = Arguments.Duration(
            "--time-limit",
            "Stop after this time, such as 10min; the remaining mutants are undecided",
            "s",
            mayBeZero: false
        );
        var maxStates = new Option<long>("--max-states")
        {
            Description =
                $"Stop a mutant's search at this many states (default: {MutateOptions.StatesFactor} times the original's, and at least {Words.Number(MutateOptions.FewestStates)})",
            HelpName = "N",
        };
        Arguments.AtLeast(maxStates, 0);
        var workers = new Option<long>("--workers")
        {
            Description = "Number of search threads (0: one per processor)",
            HelpName = "N",
        };
        Arguments.AtLeast(workers, 0);

        var command = new Command("mutate", "Plant bugs in a program, and report those that no MODEL notices")
        {
            program,
            models,
            only,
            all,
            write,
            prove,
            proofTime,
            timeLimit,
            maxStates,
            workers,
        };
        var shards = new ShardArguments();
        shards.AddTo(command, write);
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                var sharding = shards.Open(parse, session);
                session.ExpectReport();
                var source = session.Files.ReadProgram(parse.GetRequiredValue(program));
                if (parse.GetValue(write) is { } name)
                    return Write(session, source, name);
                var options = new MutateOptions
                {
                    Models = parse.GetRequiredValue(models),
                    Only = parse.GetRequiredValue(only),
                    MaxStates = parse.GetValue(maxStates),
                    Workers = (int)Math.Min(parse.GetValue(workers), 1024),
                    Prove = parse.GetValue(prove),
                    ProofTime = parse.GetValue(proofTime) is { } each
                        ? ProveCommand.Limit(each)
                        : MutateOptions.DefaultProofTime,
                    TimeLimit = parse.GetValue(timeLimit) is { } total
                        ? ProveCommand.Limit(total)
                        : Timeout.InfiniteTimeSpan,
                };
                return Mutate(session, renderer, source, options, sharding, parse.GetValue(all));
            }));
        return command;
    }

    private static ExitCode Mutate(
        Session session,
        IRenderer renderer,
        SourceText source,
        MutateOptions options,
        Sharding sharding,
        bool listsAll
    )
    {
        MutationReport report;
        using (var progress = new ProgressLine(session.Terminal))
        {
            options.Shards = sharding.Shards;
            report = Mutator.Mutate(source, options, progress, session.Terminal.Interrupted);
            if (sharding.IsShard)
                return sharding.Compute(session, renderer, progress);
        }

        renderer.Mutation(report, listsAll);
        return ExitCodes.Of(report.Verdict);
    }

    private static ExitCode Write(Session session, SourceText source, string name)
    {
        var report = session.Compute(() => Mutator.Write(source, name));
        session.Terminal.Output.Write(
            report.Files is [var file] ? file.Text : throw new InputException(report.Diagnostics)
        );
        return ExitCode.Ok;
    }
}
