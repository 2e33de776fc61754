using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Options;
using Mommie.Cli.Rendering;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie emit-asserts PROGRAM -o DIR</c>: C# that holds hand-written bodies against their specification.</summary>
internal static class EmitAssertsCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.Program();
        var output = Arguments.Output();
        output.Required = false;
        output.Description += " (required without --tests)";
        var tests = new Option<string>("--tests")
        {
            Description =
                "Also write xunit tests that run the bodies on transition firings sampled from the MODELs, to this directory",
            HelpName = "DIR",
        };
        var space = Arguments.Namespace();
        var budgets = new BudgetOption(AssertionEmitter.Budgets);
        var command = new Command("emit-asserts", "Generate C# assertions for hand-written transition bodies")
        {
            program,
            output,
            tests,
            space,
            budgets,
            session.ImportList,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(output) is null && result.GetResult(tests) is null)
                result.AddError("Option '--output' is required.");
        });
        command.SetAction(parse =>
            session.Run(parse, renderer =>
                Emit(
                    session,
                    renderer,
                    session.Files.ReadProgram(parse.GetRequiredValue(program)),
                    parse.GetValue(space),
                    budgets.Read(parse),
                    (parse.GetValue(output), parse.GetValue(tests))
                )
            )
        );
        return command;
    }

    private static ExitCode Emit(
        Session session,
        IRenderer renderer,
        SourceText source,
        string? space,
        IReadOnlyDictionary<string, long> budgets,
        (string? Assertions, string? Tests) directories
    )
    {
        foreach (var directory in new[] { directories.Assertions, directories.Tests }.OfType<string>())
            Files.ExpectWritableDirectory(directory);
        var assertions = session.Compute(() => AssertionEmitter.Emit(source, space));
        if (directories.Tests is null)
            return Emission.Write(session, renderer, assertions, directories.Assertions!);

        // Its diagnostics include those of the assertions.
        var tests = session.Compute(() =>
            AssertionEmitter.EmitTests(source, space, budgets, session.Terminal.Interrupted)
        );
        if (directories.Assertions is not null && ExitCodes.Of(tests.Diagnostics) == ExitCode.Ok)
            Emission.WriteFiles(session, renderer, assertions, directories.Assertions);
        return Emission.Write(session, renderer, tests, directories.Tests);
    }
}
