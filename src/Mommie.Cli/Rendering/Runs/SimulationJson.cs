using System.Text.Json;
using Mommie.Cluster.Simulating;

namespace Mommie.Cli.Rendering;

/// <summary>What simulated runs have shown, as JSON.</summary>
internal static class SimulationJson
{
    /// <summary>Writes the members of the object but the run and the diagnostics.</summary>
    internal static void Write(Utf8JsonWriter json, SimulationReport report)
    {
        json.WriteString("program", report.Program);
        json.WriteString("deployment", report.Deployment);
        json.WriteString("proof", report.Proof);
        json.WriteStartObject("members");
        foreach (var (set, count) in report.Members)
            json.WriteNumber(set, count);
        json.WriteEndObject();
        json.WriteNumber("seed", report.Seed);
        json.WriteNumber("runs", report.Result.Runs);
        json.WriteNumber("steps", report.Result.Steps);
        json.WriteNumber("settlingSteps", report.Result.SettlingSteps);
        json.WriteNumber("settlingRuns", report.Result.Settling);
        json.WriteNumber("judgedRuns", report.Result.Judged);
        json.WriteNumber("runsWithoutFastTimers", report.Result.WithoutTimers.Sum(series => series.Runs));
        json.WriteNumber("weightedRuns", report.Result.Weighted);
        json.WriteNumber("firings", report.Result.Firings);
        json.WriteNumber("restarts", report.Result.Restarts);
        json.WriteNumber("snapshots", report.Result.Snapshots);
        json.WriteNumber("calls", report.Result.Calls);
        json.WriteNumber("answered", report.Result.Answered);
        json.WriteNumber("stalledRuns", report.Result.Stalled);
        JsonRenderer.Strings(json, "checked", report.Checked);
        JsonRenderer.Strings(json, "notChecked", report.NotChecked);
        LeftOut.Write(json, report.LeftOut);
        if (report.Result.Failure is not { } failure)
        {
            json.WriteNull("failure");
            return;
        }

        json.WriteStartObject("failure");
        json.WriteNumber("seed", failure.Seed);
        json.WriteNumber("step", failure.Step);
        json.WriteString("kind", failure.Violation.Kind);
        json.WriteString("invariant", failure.Violation.Name);
        json.WriteString("message", failure.Violation.Message);
        if (failure.Violation.Attack.Count > 0)
            JsonRenderer.Strings(json, "attack", failure.Violation.Attack);
        JsonRenderer.Strings(json, "liars", [.. failure.Liars.Select(p => p.Name)]);
        json.WriteEndObject();
    }
}
