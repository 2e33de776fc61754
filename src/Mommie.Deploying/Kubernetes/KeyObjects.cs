using Mommie.Api;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Tooling.Input;

namespace Mommie.Deploying.Kubernetes;

/// <summary>The directories that <c>mommie keys</c> made, as objects: a Secret and a ConfigMap for each principal.</summary>
internal static class KeyObjects
{
    /// <summary>Reads the directories.</summary>
    /// <exception cref="InputException">One is missing or cannot be read.</exception>
    internal static IEnumerable<YamlMap> Of(Estate estate, string keys)
    {
        foreach (var member in estate.Everybody)
        {
            var directory = Path.Combine(keys, member.Name);
            var plan = Path.Combine(directory, "plan.json");
            if (!File.Exists(plan))
                throw new InputException(
                    "MOM8002",
                    plan,
                    $"there are no keys of {member.Name} here",
                    "Name the directory that `mommie keys` made for this deployment."
                );
            if (!PlanText.TryRead(File.ReadAllBytes(plan), out var made, out var error))
                throw new InputException("MOM8002", plan, $"it is no plan: {error}", null);
            if (!PlanRevisions.IsIntact(made) || HashOfCurrentSettings(made) != estate.Plan.DeploymentHash)
                throw new InputException(
                    "MOM8002",
                    plan,
                    $"these keys were made for {made.Deployment} as it was then, or with other members or times",
                    "Run `mommie keys --update` or make them anew, with the same options."
                );
            var name = Names.Of(estate, member);
            var secrets = Contents(Path.Combine(directory, "secret"));
            if (secrets.Count > 0)
                yield return Object("Secret", name, ("type", "Opaque"), ("stringData", Yaml.Map([.. secrets])));
            var known = Contents(Path.Combine(directory, "public"));
            yield return Object("ConfigMap", name, ("data", Yaml.Map([("plan.json", Text(plan)), .. known])));
        }

        YamlMap Object(string kind, string name, params (string, object?)[] content) =>
            Yaml.Map([
                ("apiVersion", "v1"),
                ("kind", kind),
                ("metadata", Yaml.Map(("name", name), ("labels", Names.LabelsOfAll(estate)))),
                .. content,
            ]);
    }

    /// <summary>A warning for each directory that a node has already started from.</summary>
    internal static IEnumerable<Diagnostic> StateLeftBehind(Estate estate) =>
        estate.Options.Keys is not { } keys
            ? []
            : estate
                .Everybody.Where(m => File.Exists(Path.Combine(keys, m.Name, KeyFiles.Started)))
                .Select(m =>
                    Diagnostic.Create(
                        "MOM8015",
                        Severity.Warning,
                        SourceSpan.WholeFile(Path.Combine(keys, m.Name)),
                        $"{m.Name} has already run with these keys, and keys.yaml does not carry its write-ahead log",
                        $"Copy this directory to the volume claim state-{Names.OfPod(estate, m)} before the pod starts, or make new keys."
                    )
                );

    // Limits, the backup and the service format come from `keys`, not from the deployment.
    private static string HashOfCurrentSettings(Plan plan) =>
        PlanText.HashOf(plan with { Backup = null, ServiceFormat = null, Limits = null, Revision = null });

    private static List<(string, object?)> Contents(string directory) =>
        !Directory.Exists(directory)
            ? []
            :
            [
                .. Directory
                    .EnumerateFiles(directory)
                    .Order(StringComparer.Ordinal)
                    .Select(f => (Path.GetFileName(f), (object?)Text(f))),
            ];

    private static string Text(string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new InputException("MOM8002", path, $"it cannot be read: {e.Message}", null);
        }
    }
}
