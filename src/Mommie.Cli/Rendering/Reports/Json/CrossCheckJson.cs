using System.Text.Json;
using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>A MODEL's cross-check in the JSON report.</summary>
internal static class CrossCheckJson
{
    /// <summary>Writes the member <c>crossCheck</c>.</summary>
    internal static void Write(Utf8JsonWriter json, CrossCheckReport report)
    {
        json.WriteStartObject("crossCheck");
        json.WriteNumber("maxStates", report.MaxStates);
        json.WriteBoolean("exhausted", report.Exhausted);
        JsonRenderer.List(json, "searches", report.Searches, search => WriteSearch(json, search));
        json.WriteEndObject();
    }

    private static void WriteSearch(Utf8JsonWriter json, CrossCheckSearch search)
    {
        json.WriteString("property", search.Property);
        JsonRenderer.Strings(json, "off", search.Off);
        json.WriteString(
            "outcome",
            search.Outcome switch
            {
                CrossCheckOutcome.Exhausted => "exhausted",
                CrossCheckOutcome.Violated => "violated",
                _ => "incomplete",
            }
        );
        json.WriteString("reason", search.Reason);
        json.WriteNumber("distinctStates", search.DistinctStates);
        if (search.Depth is { } depth)
            json.WriteNumber("depth", depth);
        else
            json.WriteNull("depth");
    }
}
