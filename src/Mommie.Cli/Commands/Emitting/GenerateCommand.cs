using System.CommandLine;
using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie generate PROGRAM -o DIR</c>: C# that runs the nodes of a program.</summary>
internal static class GenerateCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.Program();
        var output = Arguments.Output();
        output.Required = false;
        output.Description += " (required without --explain)";
        var explain = new Option<bool>("--explain")
        {
            Description = "List what may grow in each node's memory, and each transition's matching plan and scans",
        };
        var space = Arguments.Namespace();
        var byHand = new Option<string[]>("--by-hand")
        {
            Description =
                "A transition whose body you write by hand; assertions check it against the program (repeatable)",
            HelpName = "ROLE.TRANSITION",
            DefaultValueFactory = _ => [],
        };
        var command = new Command("generate", "Generate the C# for a program's nodes")
        {
            program,
            output,
            space,
            byHand,
            explain,
            session.ImportList,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(output) is null && result.GetResult(explain) is null or { Implicit: true })
                result.AddError("Option '--output' is required.");
        });
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                var source = session.Files.ReadProgram(parse.GetRequiredValue(program));
                var (directory, transitions) = (parse.GetValue(output), parse.GetRequiredValue(byHand));
                if (directory is not null)
                    Files.ExpectWritableDirectory(directory);
                var generated = session.Compute(() =>
                    NodeGenerator.Generate(source, parse.GetValue(space), transitions)
                );
                var code = ExitCodes.Of(generated.Diagnostics);
                if (code == ExitCode.Ok && directory is not null)
                    Emission.WriteFiles(session, renderer, generated, directory);
                if (code == ExitCode.Ok && parse.GetValue(explain))
                    renderer.Growth(
                        source.Path,
                        session.Compute(() => NodeGenerator.ExplainGrowth(source, transitions)),
                        session.Compute(() => NodeGenerator.ExplainMatching(source, transitions)),
                        generated.Diagnostics
                    );
                else
                    renderer.Diagnostics(generated.Diagnostics, code);
                return code;
            }));
        return command;
    }
}
