using System.Text.Json;
using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>The fields of <c>mutate</c>'s JSON report, besides the verdict and the diagnostics.</summary>
internal static class MutationJson
{
    internal static void Write(Utf8JsonWriter json, MutationReport report)
    {
        json.WriteString("programName", report.ProgramName);
        Strings(json, "models", report.Models);
        JsonRenderer.List(json, "mutants", report.Mutants, mutant => Write(json, mutant));
        LeftOut.Write(json, report.LeftOut);
    }

    private static void Write(Utf8JsonWriter json, MutantReport mutant)
    {
        json.WriteString("name", mutant.Name);
        json.WriteString("kind", mutant.Kind);
        json.WriteString("description", mutant.Description);
        JsonRenderer.WriteSpan(json, mutant.Span);
        Strings(json, "before", mutant.Before);
        Strings(json, "after", mutant.After);
        json.WriteString("result", MutationText.Of(mutant.Result));
        json.WriteString("model", mutant.Model);
        json.WriteString("reason", mutant.Reason);
        if (mutant.Proof is not { } proof)
        {
            json.WriteNull("proof");
            return;
        }

        json.WriteStartObject("proof");
        json.WriteString("verdict", Words.Of(proof.Verdict));
        json.WriteString("refutes", proof.Refutes);
        json.WriteString("model", proof.Model);
        json.WriteString("modelText", proof.ModelText);
        json.WriteEndObject();
    }

    private static void Strings(Utf8JsonWriter json, string name, IReadOnlyList<string> items)
    {
        json.WriteStartArray(name);
        foreach (var item in items)
            json.WriteStringValue(item);
        json.WriteEndArray();
    }
}
