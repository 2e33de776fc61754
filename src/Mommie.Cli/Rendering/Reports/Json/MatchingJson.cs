using System.Text.Json;
using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>The matching plans of <c>generate --explain --format json</c>.</summary>
internal static class MatchingJson
{
    internal static void Write(Utf8JsonWriter json, MatchingPlan plan)
    {
        json.WriteString("node", plan.Node);
        json.WriteString("transition", plan.Transition);
        JsonRenderer.WriteSpan(json, plan.Span);
        JsonRenderer.List(json, "steps", plan.Steps, step => Write(json, step));
    }

    private static void Write(Utf8JsonWriter json, MatchingStep step)
    {
        json.WriteString("kind", step.Kind);
        JsonRenderer.WriteSpan(json, step.Span);
        json.WriteString("source", step.Source);
        json.WriteString("method", step.Method);
        json.WriteString("extent", step.Extent);
        json.WriteString("mend", step.Fix);
    }
}
