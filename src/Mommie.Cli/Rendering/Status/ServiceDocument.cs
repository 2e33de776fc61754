using Mommie.Cli.Commands;
using Mommie.Replication.Operating;

namespace Mommie.Cli.Rendering;

/// <summary>The JSON of <c>mommie status --service</c>. What no member has said is null.</summary>
internal static class ServiceDocument
{
    internal static object Of(ServiceStatus status)
    {
        var (epoch, latest) = (status.Survey.Chain.Head, status.Survey.Latest);
        return new
        {
            Epoch = epoch.Number,
            epoch.Configuration.Program,
            latest?.Format,
            Leader = status.Survey.Leader?.Member.Name,
            status.Spare,
            Members = status.Survey.Members.Select(Of),
            Operators = epoch.Configuration.Operators.Select(known => known.Name),
            Credentials = latest?.Callers,
            Handover = latest?.Handover is { } h
                ? new
                {
                    Phase = ServiceText.StepOf(h),
                    h.Step,
                    h.Members,
                    h.Waiting,
                }
                : null,
        };
    }

    private static object Of(MemberFinding found) =>
        new
        {
            found.Member.Name,
            State = ServiceText.StateOf(found),
            found.Address,
            found.Report?.Leader,
            found.Report?.Position,
            found.Report?.Peers,
            SkewMilliseconds = found.Report is null ? null : (long?)found.Skew.TotalMilliseconds,
            found.Report?.StateBytes,
            FreeBytes = found.Report?.FreeBytes is { } free and < long.MaxValue ? (long?)free : null,
        };
}
