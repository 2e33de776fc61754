using System.CommandLine;
using System.CommandLine.Completions;
using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie explain WORD</c>: what a diagnostic means and how it is mended, or what a word of the glossary means.</summary>
internal static class ExplainCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var word = Arguments.NoOption(
            new Argument<string?>("WORD")
            {
                Description =
                    "A diagnostic code such as MOM8005 or a concept such as refraction; omit it to list them all",
                HelpName = "CODE|CONCEPT",
                Arity = ArgumentArity.ZeroOrOne,
            }
        );
        word.CompletionSources.Add(_ =>
            Explanations
                .All.Select(e => e.Code)
                .Concat(Glossary.All.SelectMany(c => c.Names).Distinct().Select(n => n.Replace(' ', '-')))
                .Select(name => new CompletionItem(name))
        );
        var markdown = new Option<bool>("--markdown")
        {
            Description = "Print the diagnostics catalogue as Markdown (docs/diagnostics.md)",
        };
        var command = new Command("explain", "Explain a diagnostic code or a concept") { word, markdown };
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                if (parse.GetValue(markdown))
                    session.Terminal.Output.Write(CataloguePage.Text());
                else if (parse.GetValue(word) is not { } one)
                    renderer.Explanations(Explanations.All, Glossary.All);
                else if (Explanations.Find(one) is { } explanation)
                    renderer.Explanations([explanation], []);
                else if (Glossary.Find(one) is { Count: > 0 } concepts)
                    renderer.Explanations([], concepts);
                else
                    throw Unknown(one);
                return ExitCode.Ok;
            }));
        return command;
    }

    private static InputException Unknown(string word)
    {
        var isCode = word.Any(char.IsAsciiDigit);
        var nearest = isCode
            ? [.. Explanations.Nearest(word, 3).Select(e => $"{e.Code} ({e.Title})")]
            : Glossary.Nearest(word, 3);
        return new InputException(
            "MOM8012",
            "",
            isCode ? $"no diagnostic has the code '{word}'" : $"the glossary has no entry for '{word}'",
            nearest.Count switch
            {
                0 => "`mommie explain` lists all codes and concepts.",
                1 => $"The nearest is {nearest[0]}.",
                _ => $"The nearest are {Words.List(nearest)}.",
            }
        );
    }
}
