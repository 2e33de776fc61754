using System.Text.Json;
using System.Text.Json.Nodes;

namespace Mommie.Cli.Tests.Gate;

/// <summary>Turns a manifest into what an earlier release would have written.</summary>
internal static class EarlierManifest
{
    /// <summary>Removes the keys that this version of the format lacks.</summary>
    internal static void Rewrite(string path, int version)
    {
        var manifest = JsonNode.Parse(File.ReadAllText(path))!.AsObject();
        manifest["version"] = version;
        if (version == 1)
            manifest.Remove("semantics");
        foreach (var program in manifest["programs"]!.AsArray().Cast<JsonObject>())
        {
            program.Remove("claims");
            program.Remove("inherited");
            foreach (var model in program["models"]!.AsArray().Cast<JsonObject>())
            {
                model.Remove("hash");
                model.Remove("checks");
                model.Remove("gaps");
            }
        }

        File.WriteAllText(path, manifest.ToJsonString(new JsonSerializerOptions { WriteIndented = true }));
    }
}
