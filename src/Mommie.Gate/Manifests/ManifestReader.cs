using System.Text.Json;
using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary>Reads manifests. Every key must be known and of its kind: a mistyped expectation must not be no expectation.</summary>
internal sealed class ManifestReader
{
    private const string Mend =
        "Fix it by hand, or remove the file: `mommie gate --update` then writes a new one, without your manual edits.";

    private readonly string path;
    private readonly List<Diagnostic> errors = [];

    private ManifestReader(string path) => this.path = path;

    /// <summary>The manifests below a directory, without the files of that name that are none or cannot be read.</summary>
    internal static IEnumerable<Manifest> ReadableBelow(Files disk, string directory, int depth = int.MaxValue)
    {
        var options = new EnumerationOptions
        {
            RecurseSubdirectories = true,
            MaxRecursionDepth = depth,
            MatchCasing = MatchCasing.CaseSensitive,
        };
        return Directory
            .EnumerateFiles(GateRun.Own(directory), Manifest.FileName, options)
            .Order(StringComparer.Ordinal)
            .Select(TryRead)
            .OfType<Manifest>();

        Manifest? TryRead(string file)
        {
            try
            {
                return Read(disk.Read(file));
            }
            catch (InputException)
            {
                return null;
            }
        }
    }

    /// <summary>Reads a manifest, or throws <see cref="InputException"/> with every error in it.</summary>
    internal static Manifest Read(SourceText source)
    {
        var reader = new ManifestReader(source.Path);
        Manifest manifest;
        try
        {
            using var json = JsonDocument.Parse(source.Text);
            manifest = reader.Root(json.RootElement);
        }
        catch (JsonException e)
        {
            var line = (int)(e.LineNumber ?? 0) + 1;
            var column = (int)(e.BytePositionInLine ?? 0) + 1;
            throw new InputException([
                Diagnostic.Create(
                    "MOM8102",
                    Severity.Error,
                    new SourceSpan(source.Path, line, column, line, column + 1),
                    "the manifest is not valid JSON",
                    Mend
                ),
            ]);
        }

        return reader.errors.Count == 0 ? manifest : throw new InputException(reader.errors);
    }

    private Manifest Root(JsonElement root)
    {
        var version = Number(root, "version", "the manifest");
        if (version is < 1 or > Manifest.Version)
            Error($"expected version 1 to {Manifest.Version}; this manifest was written by a later version of mommie");
        if (version is >= 2 and <= Manifest.Version)
            Keys(root, "the manifest", "version", "semantics", "hashes", "proofs", "programs");
        else
            Keys(root, "the manifest", "version", "proofs", "programs");
        return new Manifest(
            path,
            root.ValueKind == JsonValueKind.Object && root.TryGetProperty("proofs", out _)
                ? RelativePath(root, "proofs", "the manifest")
                : null,
            List(root, "programs", "the manifest", e => Program(e, listsClaims: version >= 4)),
            Semantics(root, "the manifest") ?? 1,
            Flag(root, "hashes", "the manifest")
        );
    }

    private ProgramEntry Program(JsonElement e, bool listsClaims)
    {
        Keys(
            e,
            "a program",
            "file",
            "tla",
            "keep",
            "proved",
            "assume",
            "claims",
            "inherited",
            "models",
            "deployments",
            "hashes"
        );
        var file = RelativePath(e, "file", "a program");
        var entry = new ProgramEntry(
            file,
            Strings(e, "tla", file),
            List(e, "models", file, Model),
            List(e, "deployments", file, Deployment),
            Get(e, "proved") is null ? [] : [.. Strings(e, "proved", file).Distinct()]
        )
        {
            Keep = Get(e, "keep") is null ? [] : Strings(e, "keep", file),
            Assume = Get(e, "assume") is null ? [] : Strings(e, "assume", file),
            Hashes = Hashes(e, file),
            Claims = listsClaims ? Strings(e, "claims", file) : null,
            Inherited = Get(e, "inherited") is null ? null : String(e, "inherited", file),
        };
        if (entry is { Assume.Count: > 0, Proved.Count: 0 })
            Error($"{file}: \"assume\" applies only to the claims under \"proved\", and there are none");
        return entry;
    }

    private Dictionary<string, string> Hashes(JsonElement e, string file)
    {
        var hashes = new Dictionary<string, string>(StringComparer.Ordinal);
        if (Get(e, "hashes") is not { } listed)
            return hashes;
        if (listed.ValueKind != JsonValueKind.Object)
        {
            Error($"{file}: expected an object under \"hashes\", found {Kind(listed)}");
            return hashes;
        }

        foreach (var output in listed.EnumerateObject())
        {
            if (!hashes.TryAdd(output.Name, String(listed, output.Name, file)))
                Error($"{file}: \"hashes\" has the key \"{output.Name}\" twice");
        }

        return hashes;
    }

    private ModelEntry Model(JsonElement e)
    {
        var model = Get(e, "walks") is null ? Searched(e) : Walked(e);
        return model with
        {
            Hash = Get(e, "hash") is null ? null : String(e, "hash", $"model {model.Name}"),
            Checks = Get(e, "checks") is null ? null : Strings(e, "checks", $"model {model.Name}"),
            Gaps = Get(e, "gaps") is null ? null : Strings(e, "gaps", $"model {model.Name}"),
        };
    }

    private ModelEntry Searched(JsonElement e)
    {
        Keys(
            e,
            "a model",
            "name",
            "long",
            "semantics",
            "verdict",
            "violated",
            "hash",
            "checks",
            "distinctStates",
            "depth",
            "neverFired",
            "vacuous",
            "gaps"
        );
        var name = String(e, "name", "a model");
        var verdict = Word(e, "verdict", $"model {name}", "holds", "violated");
        return new ModelEntry(
            name,
            verdict,
            verdict == "violated" ? String(e, "violated", $"model {name}") : null,
            Number(e, "distinctStates", $"model {name}") ?? 0,
            (int)Math.Clamp(Number(e, "depth", $"model {name}") ?? 0, 0, int.MaxValue),
            Strings(e, "neverFired", $"model {name}"),
            Flag(e, "long", $"model {name}"),
            Semantics(e, $"model {name}"),
            Vacuous: Get(e, "vacuous") is null ? null : Strings(e, "vacuous", $"model {name}")
        );
    }

    // Walks count nothing, and show nothing but a violation.
    private ModelEntry Walked(JsonElement e)
    {
        Keys(e, "a model with \"walks\"", "name", "walks", "verdict", "violated", "hash", "checks");
        var name = String(e, "name", "a model");
        return new ModelEntry(
            name,
            Word(e, "verdict", $"model {name}", "violated"),
            String(e, "violated", $"model {name}"),
            0,
            0,
            [],
            Walks: Math.Max(1, Number(e, "walks", $"model {name}") ?? 1)
        );
    }

    private DeploymentEntry Deployment(JsonElement e)
    {
        Keys(e, "a deployment", "file", "verdict", "proved", "refuted");
        var file = RelativePath(e, "file", "a deployment");
        var refuted = new List<KeyValuePair<string, int>>();
        if (
            e.ValueKind != JsonValueKind.Object
            || !e.TryGetProperty("refuted", out var codes)
            || codes.ValueKind != JsonValueKind.Object
        )
            Error($"deployment {file}: expected an object of obligation codes under \"refuted\"");
        else
            foreach (var code in codes.EnumerateObject())
            {
                if (code.Value.ValueKind == JsonValueKind.Number && code.Value.TryGetInt32(out var n) && n > 0)
                    refuted.Add(new(code.Name, n));
                else
                    Error($"deployment {file}: expected a number of at least 1 under \"{code.Name}\"");
            }

        return new DeploymentEntry(
            file,
            Word(e, "verdict", $"deployment {file}", "proved", "refuted"),
            (int)Math.Clamp(Number(e, "proved", $"deployment {file}") ?? 0, 0, int.MaxValue),
            refuted.OrderBy(r => r.Key, StringComparer.Ordinal).ToList()
        );
    }

    private void Error(string message) =>
        errors.Add(Diagnostic.Create("MOM8102", Severity.Error, SourceSpan.WholeFile(path), message, Mend));

    private void Keys(JsonElement e, string what, params string[] known)
    {
        if (e.ValueKind != JsonValueKind.Object)
        {
            Error($"expected an object for {what}, found {Kind(e)}");
            return;
        }

        foreach (var key in e.EnumerateObject().Where(p => !known.Contains(p.Name)))
            Error($"{what} has an unknown key \"{key.Name}\"; expected {string.Join(", ", known)}");
        foreach (var twice in e.EnumerateObject().GroupBy(p => p.Name).Where(g => g.Count() > 1))
            Error($"{what} has the key \"{twice.Key}\" twice");
    }

    private string String(JsonElement e, string key, string what)
    {
        if (Get(e, key) is { ValueKind: JsonValueKind.String } value)
            return value.GetString()!;
        Error($"{what}: expected a string under \"{key}\", found {Kind(Get(e, key))}");
        return "";
    }

    private string RelativePath(JsonElement e, string key, string what)
    {
        var text = String(e, key, what);
        if (Path.IsPathRooted(text))
            Error($"{what}: expected a path relative to the manifest under \"{key}\", found '{text}'");
        return text;
    }

    private string Word(JsonElement e, string key, string what, params string[] words)
    {
        var text = String(e, key, what);
        if (text.Length > 0 && !words.Contains(text))
            Error($"{what}: expected {string.Join(" or ", words)} under \"{key}\", found '{text}'");
        return text;
    }

    // Left out where it is false.
    private bool Flag(JsonElement e, string key, string what)
    {
        if (Get(e, key) is not { } value)
            return false;
        if (value.ValueKind is not (JsonValueKind.True or JsonValueKind.False))
            Error($"{what}: expected true or false under \"{key}\", found {Kind(value)}");
        return value.ValueKind == JsonValueKind.True;
    }

    // Left out where nothing is known of it.
    private int? Semantics(JsonElement e, string what)
    {
        if (Get(e, "semantics") is null || Number(e, "semantics", what) is not { } number)
            return null;
        if (number is >= 1 and <= Manifest.Present)
            return (int)number;
        Error(
            $"{what}: expected 1 to {Manifest.Present} under \"semantics\", found {number}; a larger number means that a later version of mommie wrote the manifest"
        );
        return null;
    }

    private long? Number(JsonElement e, string key, string what)
    {
        if (Get(e, key) is { ValueKind: JsonValueKind.Number } value && value.TryGetInt64(out var n) && n >= 0)
            return n;
        Error($"{what}: expected a non-negative number under \"{key}\", found {Kind(Get(e, key))}");
        return null;
    }

    private IReadOnlyList<string> Strings(JsonElement e, string key, string what) => List(e, key, what, item =>
        {
            if (item.ValueKind == JsonValueKind.String)
                return item.GetString()!;
            Error($"{what}: expected strings under \"{key}\", found {Kind(item)}");
            return "";
        });

    private IReadOnlyList<T> List<T>(JsonElement e, string key, string what, Func<JsonElement, T> read)
    {
        if (Get(e, key) is { ValueKind: JsonValueKind.Array } value)
            return value.EnumerateArray().Select(read).ToList();
        Error($"{what}: expected a list under \"{key}\", found {Kind(Get(e, key))}");
        return [];
    }

    private static JsonElement? Get(JsonElement e, string key) =>
        e.ValueKind == JsonValueKind.Object && e.TryGetProperty(key, out var value) ? value : null;

    private static string Kind(JsonElement? e) =>
        e?.ValueKind switch
        {
            null => "nothing",
            JsonValueKind.Null => "null",
            JsonValueKind.Object => "an object",
            JsonValueKind.Array => "a list",
            JsonValueKind.Number => $"{e.Value.GetRawText()}",
            JsonValueKind.String => $"\"{e.Value.GetString()}\"",
            _ => e.Value.GetRawText(),
        };
}
