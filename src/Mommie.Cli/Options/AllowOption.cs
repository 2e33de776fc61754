using System.CommandLine;
using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Options;

/// <summary><c>--allow TRANSITION.PART</c>, which names a known deviation of an implementation.</summary>
internal sealed class AllowOption : Option<string[]>
{
    internal AllowOption()
        : base("--allow")
    {
        Description = "Allow a known deviation in one field, variable or conjunct of a transition; repeatable";
        HelpName = "TRANSITION.PART";
    }

    /// <summary>The names, all of which the program has.</summary>
    internal string[] Read(ParseResult parse, Session session, SourceText program)
    {
        if (parse.GetValue(this) is not { Length: > 0 } names)
            return [];
        var problems = session.Compute(() => KnownDeviation.Problems(program, names));
        return problems.Count == 0 ? names : throw new InputException(problems);
    }
}
