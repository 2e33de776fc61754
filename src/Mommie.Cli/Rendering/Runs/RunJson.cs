using System.Text.Json;
using Mommie.Cluster;
using Mommie.Cluster.Faults;
using Mommie.Cluster.Measuring;
using Mommie.Cluster.Processes;

namespace Mommie.Cli.Rendering;

/// <summary>What came of a run, as JSON.</summary>
internal static class RunJson
{
    /// <summary>Writes the members of the object but its diagnostics.</summary>
    internal static void Write(Utf8JsonWriter json, RunReport report)
    {
        json.WriteString("program", report.Program);
        json.WriteString("deployment", report.Deployment);
        json.WriteString("proof", report.Verdict);
        json.WriteString("logMode", report.LogMode.ToString().ToLowerInvariant());
        json.WriteNumber("requests", report.Requests);
        json.WriteNumber("answered", report.Answered);
        if (report.Load is { } load)
        {
            json.WriteNumber("seconds", Math.Round(load.Elapsed / 1000, 3));
            json.WriteNumber("throughput", Math.Round(load.Throughput, 1));
            Write(json, load.Latency);
            json.WriteNumber("longestGap", Math.Round(load.LongestGap, 3));
        }
        else
        {
            foreach (var name in new[] { "seconds", "throughput", "latency", "longestGap" })
                json.WriteNull(name);
        }

        if (report.StatesEqual is { } equal)
            json.WriteBoolean("statesEqual", equal);
        else
            json.WriteNull("statesEqual");
        JsonRenderer.Strings(json, "compared", report.Compared);
        JsonRenderer.Strings(json, "notes", report.Notes);
        json.WriteString("advice", report.Advice);
        JsonRenderer.List(json, "faults", report.Faults, f => Write(json, f));
        JsonRenderer.List(json, "principals", report.Principals, p => Write(json, p));
        if (Cost.Of(report) is { } cost)
            Write(json, cost);
        else
            json.WriteNull("cost");
        JsonRenderer.List(json, "timeline", report.Load?.Timeline ?? [], i => Write(json, i));
        JsonRenderer.List(json, "memory", report.Observed.Memory, m => Write(json, m));
        JsonRenderer.List(json, "processes", report.Footprints, f => Write(json, f));
    }

    private static void Write(Utf8JsonWriter json, Footprint footprint)
    {
        JsonRenderer.Strings(json, "principals", footprint.Principals);
        json.WriteNumber("liveHeapBytes", footprint.LiveHeapBytes);
        json.WriteNumber("directoryBytes", footprint.DirectoryBytes);
        Seconds(json, "cpuSeconds", footprint.CpuSeconds);
        Seconds(json, "recoverySeconds", footprint.RecoverySeconds);
        Seconds(json, "restartSeconds", footprint.RestartSeconds);
    }

    private static void Seconds(Utf8JsonWriter json, string name, double? seconds)
    {
        if (seconds is { } known)
            json.WriteNumber(name, Math.Round(known, 3));
        else
            json.WriteNull(name);
    }

    private static void Write(Utf8JsonWriter json, FaultRecord fault)
    {
        json.WriteString("fault", fault.Fault.Kind.ToString().ToLowerInvariant());
        json.WriteStartArray("sides");
        foreach (var side in fault.Fault.Sides)
        {
            json.WriteStartArray();
            foreach (var principal in side)
                json.WriteStringValue(principal);
            json.WriteEndArray();
        }

        json.WriteEndArray();
        Seconds(json, "from", fault.Began);
        Seconds(json, "to", fault.Ended);
    }

    private static void Write(Utf8JsonWriter json, Latency latency)
    {
        json.WriteStartObject("latency");
        json.WriteNumber("p50", Math.Round(latency.P50, 3));
        json.WriteNumber("p95", Math.Round(latency.P95, 3));
        json.WriteNumber("p99", Math.Round(latency.P99, 3));
        json.WriteNumber("longest", Math.Round(latency.Longest, 3));
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, Cost cost)
    {
        json.WriteStartObject("cost");
        json.WriteNumber("messages", Math.Round(cost.Messages, 2));
        json.WriteNumber("statements", Math.Round(cost.Statements, 2));
        json.WriteNumber("bytes", Math.Round(cost.Bytes));
        Tokens(json, cost.Tokens, count => json.WriteNumberValue(Math.Round(count, 2)));
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, Interval interval)
    {
        json.WriteNumber("start", interval.Start);
        json.WriteNumber("seconds", interval.Seconds);
        json.WriteNumber("answers", interval.Answers);
        Write(json, interval.Latency);
    }

    private static void Write(Utf8JsonWriter json, ProcessMemory memory)
    {
        JsonRenderer.Strings(json, "principals", memory.Principals);
        json.WriteStartArray("points");
        foreach (var (at, bytes) in memory.Points)
        {
            json.WriteStartArray();
            json.WriteNumberValue(at);
            json.WriteNumberValue(bytes);
            json.WriteEndArray();
        }

        json.WriteEndArray();
    }

    private static void Write(Utf8JsonWriter json, Counts counts)
    {
        Way("sent", counts.MessagesSent, counts.StatementsSent, counts.BytesSent);
        Way("received", counts.MessagesReceived, counts.StatementsReceived, counts.BytesReceived);
        json.WriteNumber("resent", counts.StatementsResent);
        Tokens(
            json,
            counts.TokensMade.Select(t => (t.Key, (double)t.Value, (double)counts.TokensChecked[t.Key])),
            count => json.WriteNumberValue((long)count)
        );

        void Way(string name, long messages, long statements, long bytes)
        {
            json.WriteStartObject(name);
            json.WriteNumber("messages", messages);
            json.WriteNumber("statements", statements);
            json.WriteNumber("bytes", bytes);
            json.WriteEndObject();
        }
    }

    private static void Tokens(
        Utf8JsonWriter json,
        IEnumerable<(string Mechanism, double Made, double Checked)> tokens,
        Action<double> write
    )
    {
        json.WriteStartObject("tokens");
        foreach (var (mechanism, made, tested) in tokens)
        {
            json.WriteStartObject(mechanism);
            json.WritePropertyName("made");
            write(made);
            json.WritePropertyName("checked");
            write(tested);
            json.WriteEndObject();
        }

        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, PrincipalReport principal)
    {
        json.WriteString("name", principal.Name);
        json.WriteString("role", principal.Role);
        json.WriteString("condition", principal.Condition);
        if (principal.State is { } state)
            Write(json, state);
        if (principal.Counts is { } counts)
            Write(json, counts);
        if (principal.Calls is { } calls)
        {
            json.WriteNumber("answered", calls.Answered);
            Write(json, calls.Latency);
        }
    }

    private static void Write(Utf8JsonWriter json, NodeState state)
    {
        json.WriteNumber("firings", state.Firings);
        json.WriteNumber("undone", state.Undone);
        json.WriteNumber("held", state.Held);
        json.WriteString("state", state.Application);
        json.WriteNumber("logBytes", state.LogBytes);
        JsonRenderer.Strings(json, "waiting", state.Waiting);
        Named("givenUp", state.GivenUp);
        Named("variables", state.Variables);

        void Named(string name, IReadOnlyDictionary<string, string> values)
        {
            json.WriteStartObject(name);
            foreach (var (key, value) in values)
                json.WriteString(key, value);
            json.WriteEndObject();
        }
    }
}
