using Mommie.Cluster;
using Mommie.Cluster.Faults;
using Mommie.Cluster.Measuring;
using Mommie.Cluster.Processes;

namespace Mommie.Cli.Rendering;

/// <summary>What came of a run, as JSON.</summary>
internal static class RunJson
{
    /// <summary>All members but the verdict and the diagnostics.</summary>
    internal static object Of(RunReport report) =>
        new
        {
            report.Program,
            report.Deployment,
            Proof = report.Verdict,
            LogMode = report.LogMode.ToString().ToLowerInvariant(),
            report.Requests,
            report.Answered,
            Seconds = Rounded(report.Load?.Elapsed / 1000),
            Throughput = Rounded(report.Load?.Throughput, 1),
            Latency = report.Load is { } load ? Of(load.Latency) : null,
            LongestGap = Rounded(report.Load?.LongestGap),
            report.StatesEqual,
            report.Compared,
            report.Notes,
            report.Advice,
            Faults = report.Faults.Select(Of),
            Principals = report.Principals.Select(Of),
            Cost = Cost.Of(report) is { } cost ? Of(cost) : null,
            Timeline = (report.Load?.Timeline ?? []).Select(i => new
            {
                i.Start,
                i.Seconds,
                i.Answers,
                Latency = Of(i.Latency),
            }),
            Memory = report.Observed.Memory.Select(Of),
            Processes = report.Footprints.Select(Of),
        };

    private static double? Rounded(double? number, int digits = 3) =>
        number is { } known ? Math.Round(known, digits) : null;

    private static object Of(Footprint footprint) =>
        new
        {
            footprint.Principals,
            footprint.LiveHeapBytes,
            footprint.DirectoryBytes,
            CpuSeconds = Rounded(footprint.CpuSeconds),
            RecoverySeconds = Rounded(footprint.RecoverySeconds),
            RestartSeconds = Rounded(footprint.RestartSeconds),
        };

    private static object Of(FaultRecord f) =>
        new
        {
            Fault = f.Fault.Kind.ToString().ToLowerInvariant(),
            f.Fault.Sides,
            From = Rounded(f.Began),
            To = Rounded(f.Ended),
        };

    private static object Of(Latency l) =>
        new
        {
            P50 = Rounded(l.P50),
            P95 = Rounded(l.P95),
            P99 = Rounded(l.P99),
            Longest = Rounded(l.Longest),
        };

    private static object Of(Cost cost) =>
        new
        {
            Messages = Rounded(cost.Messages, 2),
            Statements = Rounded(cost.Statements, 2),
            Bytes = Math.Round(cost.Bytes),
            Tokens = cost.Tokens.ToDictionary(
                t => t.Mechanism,
                t => new { Made = Rounded(t.Made, 2), Checked = Rounded(t.Checked, 2) }
            ),
        };

    private static object Of(ProcessMemory memory) =>
        new { memory.Principals, Points = from point in memory.Points select new object[] { point.At, point.Bytes } };

    private static object Of(PrincipalReport principal) =>
        JsonText.Merge(
            new
            {
                principal.Name,
                principal.Role,
                principal.Condition,
            },
            principal.State is { } state ? Of(state) : null,
            principal.Counts is { } counts ? Of(counts) : null,
            principal.Calls is { } calls ? new { calls.Answered, Latency = Of(calls.Latency) } : null
        );

    private static object Of(NodeState s) =>
        new
        {
            s.Firings,
            s.Undone,
            s.Held,
            State = s.Application,
            s.LogBytes,
            s.Waiting,
            s.GivenUp,
            s.Variables,
        };

    private static object Of(Counts c) =>
        new
        {
            Sent = new
            {
                Messages = c.MessagesSent,
                Statements = c.StatementsSent,
                Bytes = c.BytesSent,
            },
            Received = new
            {
                Messages = c.MessagesReceived,
                Statements = c.StatementsReceived,
                Bytes = c.BytesReceived,
            },
            Resent = c.StatementsResent,
            Tokens = c.TokensMade.ToDictionary(
                t => t.Key,
                t => new { Made = t.Value, Checked = c.TokensChecked[t.Key] }
            ),
        };
}
