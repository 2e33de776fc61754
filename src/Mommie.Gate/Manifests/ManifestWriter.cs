using System.Text.Json;

namespace Mommie.Gate;

/// <summary>Writes manifests, always in the same way: a difference between two is a difference in what they say.</summary>
internal static class ManifestWriter
{
    /// <summary>The text of a manifest.</summary>
    internal static string Text(Manifest manifest) =>
        JsonText.Object(json =>
        {
            json.WriteNumber("version", Manifest.Version);
            json.WriteNumber("semantics", manifest.Semantics);
            if (manifest.KeepsHashes)
                json.WriteBoolean("hashes", true);
            if (manifest.Proofs is not null)
                json.WriteString("proofs", manifest.Proofs);
            json.WriteStartArray("programs");
            foreach (var program in manifest.Programs)
                Write(json, program);
            json.WriteEndArray();
        });

    private static void Write(Utf8JsonWriter json, ProgramEntry program)
    {
        json.WriteStartObject();
        json.WriteString("file", program.File);
        Strings(json, "tla", program.Tla);
        if (program.Keep.Count > 0)
            Strings(json, "keep", program.Keep);
        if (program.Proved.Count > 0)
            Strings(json, "proved", program.Proved);
        if (program.Assume.Count > 0)
            Strings(json, "assume", program.Assume);
        Strings(json, "claims", program.Claims ?? []);
        if (program.Inherited is not null)
            json.WriteString("inherited", program.Inherited);
        json.WriteStartArray("models");
        foreach (var model in program.Models)
        {
            json.WriteStartObject();
            json.WriteString("name", model.Name);
            if (model.Long)
                json.WriteBoolean("long", true);
            if (model.Semantics is { } semantics)
                json.WriteNumber("semantics", semantics);
            json.WriteString("verdict", model.Verdict);
            if (model.Violated is not null)
                json.WriteString("violated", model.Violated);
            if (model.Hash is not null)
                json.WriteString("hash", model.Hash);
            if (model.Checks is not null)
                Strings(json, "checks", model.Checks);
            if (model.Walks is { } walks)
            {
                json.WriteNumber("walks", walks);
            }
            else
            {
                json.WriteNumber("distinctStates", model.DistinctStates);
                json.WriteNumber("depth", model.Depth);
                Strings(json, "neverFired", model.NeverFired);
                if (model.Vacuous is { } vacuous)
                    Strings(json, "vacuous", vacuous);
                if (model.Gaps is { } gaps)
                    Strings(json, "gaps", gaps);
            }

            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteStartArray("deployments");
        foreach (var deployment in program.Deployments)
        {
            json.WriteStartObject();
            json.WriteString("file", deployment.File);
            json.WriteString("verdict", deployment.Verdict);
            json.WriteNumber("proved", deployment.Proved);
            json.WriteStartObject("refuted");
            foreach (var (code, count) in deployment.Refuted)
                json.WriteNumber(code, count);
            json.WriteEndObject();
            json.WriteEndObject();
        }

        json.WriteEndArray();
        if (program.Hashes.Count > 0)
        {
            json.WriteStartObject("hashes");
            foreach (var (name, hash) in program.Hashes)
                json.WriteString(name, hash);
            json.WriteEndObject();
        }

        json.WriteEndObject();
    }

    private static void Strings(Utf8JsonWriter json, string name, IReadOnlyList<string> values)
    {
        json.WriteStartArray(name);
        foreach (var value in values)
            json.WriteStringValue(value);
        json.WriteEndArray();
    }
}
