using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Tooling;

namespace Mommie.Cli.Commands;

/// <summary>Shows how far <c>replay</c> has come, and remembers it for an interrupt.</summary>
internal sealed class ReplayProgress(Terminal terminal) : IDisposable
{
    private readonly ProgressLine line = new(terminal);

    // The work runs on another thread, and is abandoned at an interrupt.
    private volatile Prefix? valid;

    /// <summary>What is being counted.</summary>
    internal string Unit { get; set; } = "events";

    /// <summary>The warning for an interrupt, which says what is known by then.</summary>
    internal Diagnostic Interrupted =>
        valid switch
        {
            null or { Count: 0 } => Interruption.Warning(),
            var (count, total, _) when count == total => Warning(
                SourceSpan.WholeFile(""),
                $"interrupted: all {Words.Count(total, "event")} are valid, but any INVARIANT is unchecked"
            ),
            var (count, total, next) => Warning(
                next,
                $"interrupted at this event: the first {Words.Number(count)} of {Words.Count(total, "event")} are valid, and the rest is unchecked"
            ),
        };

    internal void Show(string doing, int count, int total)
    {
        terminal.Interrupted.ThrowIfCancellationRequested();
        line.Show(
            total == 0
                ? $"{doing}, line {Words.Number(count)}"
                : $"{Words.Number(count)} of {Words.Number(total)} {Unit}{(doing.Length == 0 ? "" : $": {doing}")}"
        );
    }

    internal void OnValid(int count, int total, SourceSpan next) => valid = new(count, total, next);

    public void Dispose() => line.Dispose();

    private static Diagnostic Warning(SourceSpan span, string message) =>
        Diagnostic.Create("MOM8009", Severity.Warning, span, message, null);

    private sealed record Prefix(int Count, int Total, SourceSpan Next);
}
