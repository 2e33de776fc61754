using System.Text.Json;
using Mommie.Cluster.Optimizing;
using Mommie.Simulation.Costing;

namespace Mommie.Cli.Rendering;

/// <summary>The report of <c>optimize</c>, as JSON.</summary>
internal static class OptimizationJson
{
    /// <summary>Writes the members of the object but its verdict and diagnostics.</summary>
    internal static void Write(Utf8JsonWriter json, OptimizationReport report, string file)
    {
        json.WriteString("program", report.Program);
        json.WriteString("output", report.Text is null ? null : file);
        json.WriteString("objective", report.Objective.ToString().ToLowerInvariant());
        if (report.Clients is { } clients)
            json.WriteNumber("clients", clients);
        else
            json.WriteNull("clients");
        JsonRenderer.List(json, "decisions", report.Decisions, decision =>
        {
            Write(json, decision.Line);
            json.WriteString("reason", decision.Reason);
        });
        JsonRenderer.List(json, "alternatives", report.Alternatives, alternative => Write(json, alternative));
        Write(json, report.Prices);
    }

    private static void Write(Utf8JsonWriter json, Change line)
    {
        json.WriteString("section", line.Section);
        json.WriteString("subject", line.Subject);
        json.WriteString("value", line.Value);
    }

    private static void Write(Utf8JsonWriter json, Alternative alternative)
    {
        json.WriteBoolean("chosen", alternative.Changes.Count == 0);
        json.WriteBoolean("start", alternative.IsBaseline);
        JsonRenderer.List(json, "changes", alternative.Changes, change => Write(json, change));
        Write(json, "simulated", alternative.Estimated);
        Write(json, "measured", alternative.Measured);
        json.WriteString("obstacle", alternative.Obstacle);
    }

    private static void Write(Utf8JsonWriter json, string name, Figures? figures)
    {
        if (figures is null)
        {
            json.WriteNull(name);
            return;
        }

        json.WriteStartObject(name);
        json.WriteNumber("cpuMicroseconds", Math.Round(figures.Cpu, 1));
        json.WriteNumber("bytes", Math.Round(figures.Bytes, 1));
        json.WriteNumber("messages", Math.Round(figures.Messages, 2));
        json.WriteNumber("latencyMilliseconds", Math.Round(figures.Latency, 3));
        json.WriteNumber("throughput", Math.Round(figures.Throughput, 1));
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, Prices prices)
    {
        json.WriteStartObject("prices");
        JsonRenderer.List(json, "tokens", [.. prices.Tokens], token =>
        {
            json.WriteString("mechanism", token.Key);
            json.WriteNumber("seal", Math.Round(token.Value.Seal, 2));
            json.WriteNumber("open", Math.Round(token.Value.Open, 2));
        });
        json.WriteNumber("message", Math.Round(prices.Message, 2));
        json.WriteNumber("byte", Math.Round(prices.Byte, 6));
        json.WriteNumber("hashedByte", Math.Round(prices.HashedByte, 6));
        json.WriteNumber("step", Math.Round(prices.Step, 2));
        json.WriteNumber("cores", prices.Cores);
        json.WriteEndObject();
    }
}
