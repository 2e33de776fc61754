using System.CommandLine;
using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Replication.Protocols;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie new NAME</c>: a folder with a small program to begin with.</summary>
internal static partial class NewCommand
{
    // What is called so in the files, which are those of `dotnet new mommie-protocol`.
    private const string Template = "Protocol1";

    private static readonly string[] Names = [$"{Template}.mommie", "lan.deploy", "README.md"];

    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var name = Arguments.NoOption(
            new Argument<string>("NAME") { Description = "Name of the program and its directory", HelpName = "NAME" }
        );
        var services = new Option<bool>("--services")
        {
            Description = "Write the programs and deployments of Mommie.Replication instead, for `mommie keys`",
        };
        var command = new Command("new", "Create a starter program and deployment") { name, services };
        command.SetAction(parse =>
            session.Run(parse, renderer =>
                parse.GetValue(services)
                    ? WriteServices(renderer, parse.GetRequiredValue(name))
                    : Make(renderer, parse.GetRequiredValue(name))
            )
        );
        return command;
    }

    private static ExitCode WriteServices(IRenderer renderer, string directory)
    {
        string[] names =
        [
            .. ServiceProtocol.All.SelectMany(p => new[] { $"{p.Program.Name}.mommie", p.DeploymentFile }),
        ];
        Files.WriteFolder(directory, names.ToDictionary(file => file, file => Page.Resource($"services/{file}")));
        foreach (var file in names)
            renderer.Line($"wrote {Path.Combine(directory, file)}");
        renderer.Diagnostics([], ExitCode.Ok);
        return ExitCode.Ok;
    }

    private static ExitCode Make(IRenderer renderer, string name)
    {
        if (!CanBeName(name))
            throw new InputException(
                "MOM8001",
                "",
                $"'{name}' cannot be the name of a program: a name starts with a letter, contains only letters, digits and `_`, and is not a keyword",
                $"Try `mommie new {NameLike(name)}`."
            );

        var files = Names.ToDictionary(file => Named(file, name), file => Named(Page.Resource($"new/{file}"), name));
        Files.WriteFolder(name, files);
        foreach (var file in files.Keys)
            renderer.Line($"wrote {Path.Combine(name, file)}");
        renderer.Line($"next: mommie verify {Path.Combine(name, Named(Names[0], name))}");
        renderer.Diagnostics([], ExitCode.Ok);
        return ExitCode.Ok;
    }

    private static string Named(string text, string name) => text.Replace(Template, name, StringComparison.Ordinal);

    // The parser knows the keywords.
    private static bool CanBeName(string name) =>
        Identifier().IsMatch(name) && Verifier.ProgramName(new SourceText(name, $"PROGRAM {name}\n")) == name;

    // my-protocol -> MyProtocol
    private static string NameLike(string name)
    {
        var words = Word().Matches(name).Select(w => char.ToUpperInvariant(w.Value[0]) + w.Value[1..]);
        var like = string.Concat(words).TrimStart([.. "0123456789_"]);
        return CanBeName(like) ? like : "Counter";
    }

    [GeneratedRegex(@"\A[A-Za-z][A-Za-z0-9_]*\z", RegexOptions.CultureInvariant)]
    private static partial Regex Identifier();

    [GeneratedRegex("[A-Za-z0-9_]+", RegexOptions.CultureInvariant)]
    private static partial Regex Word();
}
