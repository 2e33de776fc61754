using System.CommandLine;
using Mommie.Cli.Options;
using Mommie.Cli.Rendering;
using Mommie.Cluster.Programs;
using Mommie.Cluster.Service;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie node PROGRAM --keys DIR --self NAME</c>: one node of a deployment, as long as it is wanted.</summary>
internal static class NodeCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.NoOption(
            new Argument<string?>("PROGRAM")
            {
                Description = "The .mommie file (optional with --application)",
                HelpName = "PROGRAM",
                Arity = ArgumentArity.ZeroOrOne,
            }
        );
        var service = new ServiceArguments();
        var command = new Command("node", "Run one node of a deployment, using keys from `mommie keys`") { program };
        service.AddTo(command);
        command.Validators.Add(result =>
        {
            if (result.GetValue(program) is null && result.GetValue(service.Application) is null)
                result.AddError(
                    "PROGRAM is missing: give the .mommie file, or pass --application with an assembly that contains its generated C#"
                );
        });
        command.SetAction(parse =>
            session.Run(parse, renderer =>
                Run(
                    session,
                    renderer,
                    parse.GetValue(program),
                    parse.GetValue(service.Application),
                    service.Read(parse)
                )
            )
        );
        return command;
    }

    private static ExitCode Run(
        Session session,
        IRenderer renderer,
        string? program,
        string? application,
        ServiceOptions options
    )
    {
        Files.ExpectWritable(options.Ready);
        using var scratch = new ScratchDirectory("node");
        var terminal = session.Terminal;
        var environment = new ServiceEnvironment(terminal.Input, terminal.Output, terminal.Error, terminal.Variable);
        var (code, failure) = new NodeService(environment, options, terminal.Interrupted)
            .RunAsync(() =>
                program is null
                    ? ProgramLoader.LoadApplication(application!, null)
                    : Load(session.Files.ReadProgram(program))
            )
            .GetAwaiter()
            .GetResult();
        if (failure is not null)
            renderer.Diagnostics([failure], code);
        return code;

        LoadedProgram Load(Mommie.Api.SourceText source) =>
            session.Compute(() => ProgramLoader.Load(source, application, terminal.Variable, scratch.Path).Program);
    }
}
