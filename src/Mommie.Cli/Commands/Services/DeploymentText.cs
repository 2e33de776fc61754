using System.Text.RegularExpressions;
using Mommie.Replication.Operating;

namespace Mommie.Cli.Commands;

/// <summary>The edits that options make to a service's deployment before it is proved.</summary>
internal static partial class DeploymentText
{
    /// <summary>The program that a deployment is for; null if it has no header.</summary>
    internal static string? ProgramOf(string text) =>
        Header().Match(text) is { Success: true } m ? m.Groups[1].Value : null;

    /// <summary>Replaces the principals. Every other line keeps its number, so diagnostics still point into the user's file.</summary>
    internal static string WithMembers(string text, IReadOnlyList<Candidate> members)
    {
        var lines = members.SelectMany(member =>
            member
                .Lanes.Select(lane => $"  {lane} : Client;\n")
                .Prepend($"  {member.Name} : Replica @ {member.Address};\n")
        );
        return Principals().Replace(text, section => new('\n', section.Value.Count(c => c == '\n')))
            + "\n[Principals]\n"
            + string.Concat(lines);
    }

    /// <summary>Sets PBFT's <c>f</c>, if the deployment has that constant.</summary>
    internal static string WithFaults(string text, int faults) => Faults().Replace(text, $"${{1}}{faults};");

    /// <summary>Puts every connection between nodes under TLS.</summary>
    internal static string Encrypted(string text)
    {
        const string Lines = " C <-> R : TLS; R <-> R : TLS;";
        return Channels().IsMatch(text) ? Channels().Replace(text, "$0" + Lines, 1) : $"{text}\n[Channels]\n{Lines}\n";
    }

    [GeneratedRegex(@"^\s*DEPLOYMENT\s+\S+\s+FOR\s+(\w+)", RegexOptions.Multiline)]
    private static partial Regex Header();

    [GeneratedRegex(
        @"^[ \t]*\[Principals\].*?(?=^[ \t]*\[[\w-]+\]|\z)",
        RegexOptions.Multiline | RegexOptions.Singleline | RegexOptions.IgnoreCase
    )]
    private static partial Regex Principals();

    [GeneratedRegex(@"^[ \t]*\[Channels\]", RegexOptions.Multiline | RegexOptions.IgnoreCase)]
    private static partial Regex Channels();

    [GeneratedRegex(@"^(\s*f\s*=\s*)\d+\s*;", RegexOptions.Multiline)]
    private static partial Regex Faults();
}
