using System.Formats.Tar;
using System.Text;
using Mommie.Api;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Tooling.Input;

namespace Mommie.Deploying.Kubernetes;

/// <summary>The directories that <c>mommie keys</c> made, as objects: a Secret and a ConfigMap for each principal.</summary>
internal static class KeyObjects
{
    /// <summary>The one file in the Secret of an application's host, which unpacks it into its volume at its first start.</summary>
    internal const string Archive = "keys.tar";

    /// <summary>Reads the directories.</summary>
    /// <exception cref="InputException">One is missing or cannot be read.</exception>
    internal static IEnumerable<YamlMap> Of(Estate estate, string keys)
    {
        foreach (var member in estate.Everybody)
        {
            var directory = Path.Combine(keys, member.Name);
            if (estate.IsHosted)
            {
                yield return Object(
                    "Secret",
                    Names.Of(estate, member),
                    ("type", "Opaque"),
                    ("data", Yaml.Map((Archive, Packed(directory))))
                );
                continue;
            }

            var plan = Path.Combine(directory, "plan.json");
            if (!File.Exists(plan))
                throw new InputException(
                    "MOM8002",
                    plan,
                    $"this directory has no keys for {member.Name}",
                    "Name the directory that `mommie keys` made for this deployment."
                );
            if (!PlanText.TryRead(File.ReadAllBytes(plan), out var made, out var error))
                throw new InputException("MOM8002", plan, $"invalid plan file: {error}", null);
            if (!PlanRevisions.IsIntact(made) || !HasSettingsOf(made, estate.Plan))
                throw new InputException(
                    "MOM8002",
                    plan,
                    $"these keys were made for an earlier version of {made.Deployment}, or with other members or timeouts",
                    "Run `mommie keys --update` or make new keys, with the same options."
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

    // Limits, the backup, the service format and a service's channels come from `keys`, not from the deployment.
    private static bool HasSettingsOf(Plan made, Plan proved) =>
        PlanText.HashOf(
            made with
            {
                Backup = null,
                ServiceFormat = null,
                Limits = null,
                Revision = null,
                Channels = made.ServiceFormat is not null && proved.Channels.Count == 0 ? [] : made.Channels,
            }
        ) == proved.DeploymentHash;

    // Only what `mommie keys` or `mommie card` has written, and no times or owners, so that the output is reproducible.
    private static string Packed(string directory)
    {
        if (!File.Exists(Path.Combine(directory, "service.json")))
            throw new InputException(
                "MOM8002",
                directory,
                "this directory has no keys for a service's replica",
                "Name the directory that `mommie keys` or `mommie card` made."
            );
        string[] files = [".gitignore", "plan.json", "service.json", "host.json", "caller.key"];
        string[] folders = ["secret", "public", "standby"];
        var paths = files
            .Select(file => Path.Combine(directory, file))
            .Where(File.Exists)
            .Concat(
                folders
                    .Select(folder => Path.Combine(directory, folder))
                    .Where(Directory.Exists)
                    .SelectMany(Directory.EnumerateFiles)
            );
        using var archive = new MemoryStream();
        using (var writer = new TarWriter(archive, TarEntryFormat.Ustar, leaveOpen: true))
        {
            foreach (var path in paths.Order(StringComparer.Ordinal))
                writer.WriteEntry(
                    new UstarTarEntry(
                        TarEntryType.RegularFile,
                        Path.GetRelativePath(directory, path).Replace('\\', '/')
                    )
                    {
                        DataStream = new MemoryStream(Encoding.UTF8.GetBytes(Text(path))),
                        Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
                        ModificationTime = DateTimeOffset.UnixEpoch,
                    }
                );
        }

        return Convert.ToBase64String(archive.ToArray());
    }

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
