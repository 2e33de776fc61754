using Mommie.Api;

namespace Mommie.Cli.Exploring;

/// <summary>Replies that the host makes itself, in the form of those of an <see cref="Exploration"/>.</summary>
internal static class Replies
{
    /// <summary>A success, with any lines to show.</summary>
    internal static ExplorationReply Done(params string[] lines) => new(lines, [], []);

    /// <summary>A refusal with these diagnostics.</summary>
    internal static ExplorationReply Refused(IReadOnlyList<Diagnostic> problems) => new([], [], problems);

    /// <summary>A refusal of the request itself.</summary>
    internal static ExplorationReply Refused(string reason, string fix) =>
        Refused([Diagnostic.Create("MOM4031", Severity.Error, SourceSpan.WholeFile(""), reason, fix)]);
}
