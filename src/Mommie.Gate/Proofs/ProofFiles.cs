using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Mommie.Api;

namespace Mommie.Gate;

/// <summary>
/// How the proofs of a program's deployments are kept. An update writes one file that a solver runs for each deployment
/// (<c>lan.smt2</c>), and a list of whose the answers are for all of them (<c>obligations.json</c>). A directory for each
/// deployment, with a file for each text and a list of its own, stays as good.
/// </summary>
internal static class ProofFiles
{
    /// <summary>The name of a list of obligations.</summary>
    internal const string List = "obligations.json";

    private static readonly JsonSerializerOptions Layout = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        NewLine = "\n",
    };

    // In the order in which they are explained.
    private static readonly List<string> Codes =
    [
        "COVER",
        "BIND",
        "KEYS",
        "VERIFY",
        "AUTHENTIC",
        "AUDIT-SOUND",
        "AUDIT-TRANSFER",
        "REFERENCE",
        "CITE",
        "MERGE",
        "TRUST",
        "LIVE",
        "HANDSHAKE",
        "CLOCK",
    ];

    /// <summary>The files that prove a program's deployments, named by their paths from the folder of its proofs.</summary>
    /// <param name="deployments">What was proved, each with its path from that folder without an extension.</param>
    /// <param name="existing">That folder, if a deployment that has a directory of its own there keeps it.</param>
    internal static IEnumerable<EmittedFile> Of(
        IReadOnlyList<(string Name, DeploymentReport Report)> deployments,
        string? existing
    )
    {
        var listed = new JsonArray();
        var own = new JsonObject();
        foreach (var (name, report) in deployments)
        {
            if (existing is not null && HasDirectory(Path.Combine(existing, name)))
            {
                foreach (var file in report.Certificate)
                    yield return new(Path.Combine(name, file.Name), file.Text);
            }
            else if (Obligations(report) is var (found, all))
            {
                yield return new(name + ".smt2", Joined(found, all, report.Certificate));
                foreach (var field in new[] { "program", "solver", "solverVersion" })
                    own[field] ??= (string?)found[field];
                listed.Add((JsonNode)Entry(name, found, all));
            }
        }

        if (listed.Count == 0)
            yield break;
        own["deployments"] = listed;
        yield return new(List, own.ToJsonString(Layout) + "\n");
    }

    /// <summary>
    /// For each deployment, its script, and each obligation's verdict and premises. An obligation may share the script of
    /// another, which then does not show what it assumes. Cores are left out, since they depend on the solver's version.
    /// </summary>
    internal static IEnumerable<EmittedFile> Canonical(
        IReadOnlyList<(string Name, DeploymentReport Report)> deployments
    )
    {
        foreach (var (name, report) in deployments)
        {
            if (Obligations(report) is not var (found, all))
                continue;
            var verdicts = report.Obligations.Select(o =>
                $"{o.Id}\n{o.Site}\n{o.Claim}\n{Words.Of(o.Verdict)}\n{string.Join('\n', o.Premises)}\n\n"
            );
            yield return new(name + ".smt2", Joined(found, all, report.Certificate) + string.Concat(verdicts));
        }
    }

    private static bool HasDirectory(string path) =>
        File.Exists(Path.Combine(path, List)) && !File.Exists(path + ".smt2");

    private static (JsonObject Found, List<JsonObject> All)? Obligations(DeploymentReport report)
    {
        if (report.Certificate.FirstOrDefault(f => f.Name == List) is not { } list)
            return null;
        var found = JsonNode.Parse(list.Text)!.AsObject();
        var all = found["obligations"]!.AsArray().Select(o => o!.AsObject());
        return (found, [.. all.OrderBy(o => Codes.IndexOf((string)o["code"]!))]);
    }

    private static string TextOf(JsonObject obligation) =>
        Path.GetFileNameWithoutExtension((string)obligation["file"]!);

    private static bool HasText(JsonObject obligation) => TextOf(obligation) == (string)obligation["id"]!;

    // Where lines stand is left out, so that the list changes only where what is proved does.
    private static JsonObject Entry(string name, JsonObject found, List<JsonObject> all) =>
        new()
        {
            ["file"] = name.Replace('\\', '/') + ".smt2",
            ["deployment"] = (string?)found["deployment"],
            ["verdict"] = (string?)found["verdict"],
            ["texts"] = new JsonArray([.. all.Where(HasText).Select(o => (JsonNode)(string)o["id"]!)]),
            ["obligations"] = new JsonArray([
                .. all.Select(o => new JsonObject
                {
                    ["id"] = (string?)o["id"],
                    ["code"] = (string?)o["code"],
                    ["site"] = (string?)o["site"],
                    ["about"] = (string?)o["about"],
                    ["verdict"] = (string?)o["verdict"],
                    ["core"] = o["core"]!.DeepClone(),
                    ["assumes"] = o["assumes"]!.DeepClone(),
                    ["text"] = TextOf(o),
                }),
            ]),
        };

    // Solvers that answer one question between two resets unless they are told otherwise answer these.
    private static string Joined(JsonObject found, List<JsonObject> all, IReadOnlyList<EmittedFile> files)
    {
        var texts = files.ToDictionary(f => f.Name, f => f.Text);
        var joined = new StringBuilder();
        joined
            .Append(
                $"; {found["program"]}, deployment {found["deployment"]}: every script that the solver was given.\n"
            )
            .Append("; A script has two answers: its premises alone, then with the negated claim.\n")
            .Append($"; {List} says whose they are.\n");
        var first = true;
        foreach (var obligation in all.Where(HasText))
        {
            joined.Append($"\n; ==== {obligation["id"]}: {OneLine((string)obligation["site"]!)}\n");
            foreach (var question in Questions(texts[(string)obligation["file"]!]))
            {
                if (!first)
                    joined.Append("(reset)\n");
                first = false;
                joined.Append(question);
            }
        }

        return joined.ToString();
    }

    private static string OneLine(string text) => text.ReplaceLineEndings(" ");

    // A text ends with its questions, each after a comment.
    private static IEnumerable<string> Questions(string text)
    {
        var lines = text.TrimEnd('\n').Split('\n');
        var asked = lines.Index().Where(l => l.Item.StartsWith("(check-sat", StringComparison.Ordinal)).ToList();
        if (asked.Count == 0)
            yield break;
        var given = string.Join('\n', lines[..(asked[0].Index - 1)]) + "\n";
        foreach (var (at, question) in asked)
            yield return given + lines[at - 1] + "\n" + question + "\n";
    }
}
