using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Cluster;
using Mommie.Replication.Protocols;

namespace Mommie.Cli.Commands;

/// <summary>Refuses new keys for a program that is known to be wrong, or whose nodes may not do what it says.</summary>
internal static class KeysRefusal
{
    private const string SkippedQuorums = "MOM6026";
    private const string Override = "To make keys anyway, pass --allow-unproved.";

    /// <summary>The prepared deployment, or else the same without its plan and with the reason.</summary>
    internal static Prepared Apply(Session session, KeysRequest request, Prepared prepared)
    {
        if (prepared.Plan is not { } plan || request.Options.Plan.AllowUnproved)
            return prepared;
        // The plan names a service program by its hash, and the gate has searched that program's MODELs to their ends.
        if (!ServiceProtocol.Runs(plan) && FirstRefuted(session, request.Program) is { } model)
            return new(null, [.. prepared.Diagnostics, .. Refutation(model, request.Program)], ExitCode.Refuted);
        return prepared.Diagnostics.Any(d => d.Code == SkippedQuorums)
            ? new(null, [.. prepared.Diagnostics.Select(Escalated)], ExitCode.Undecided)
            : prepared;
    }

    private static ModelReport? FirstRefuted(Session session, SourceText program)
    {
        var interrupted = session.Terminal.Interrupted;
        using var progress = new ProgressLine(session.Terminal);
        var model = ShortSearch.Refuted(program, Verifier.ModelNames(program), progress, interrupted).FirstOrDefault();
        if (model is null)
            interrupted.ThrowIfCancellationRequested();
        return model;
    }

    private static Diagnostic[] Refutation(ModelReport model, SourceText program) =>
        [
            model.Violated?.Diagnostic ?? model.Reachable.First(r => r.Verdict == ReachVerdict.Unreachable).Diagnostic,
            Diagnostic.Create(
                "MOM8140",
                Severity.Error,
                model.Span,
                $"no keys were made, because MODEL {model.Name} is refuted",
                $"`mommie verify {program.Path} --model {model.Name}` shows why. "
                    + (
                        model.Violated is { Code: "MOM4008" or "MOM4014" } violation
                            ? $"If that is intended, add `EXPECT VIOLATED {violation.Property} IN {model.Name};` to the program. "
                            : ""
                    )
                    + Override
            ),
        ];

    private static Diagnostic Escalated(Diagnostic d) =>
        d.Code == SkippedQuorums
            ? Diagnostic.Create(d.Code, Severity.Error, d.Span, d.Message, $"{d.Mend} {Override}")
            : d;
}
