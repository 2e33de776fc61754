using System.Text.Json;
using System.Text.Json.Serialization;
using Mommie.Replication.Epochs;
using Mommie.Runtime.Modules.Logs;

namespace Mommie.Replication.Converting;

/// <summary>What <c>mommie migrate</c> asks of one run of the application: to convert one replica's directory, or a backup.</summary>
/// <param name="Release">The tool's release, which must be the library's.</param>
/// <param name="Target">What the user has named, by which a host of several services chooses its state machine.</param>
/// <param name="Source">The backup, or the replica's directory.</param>
/// <param name="Chain">The service's chain as JSON; null if it has none.</param>
/// <param name="Binding">The assembly that binds a superseded program; null for a current one.</param>
/// <param name="Repairs">Commands to execute before the conversion.</param>
internal sealed record ConversionJob(
    string Release,
    string Target,
    string Source,
    byte[]? Chain,
    string? Binding,
    IReadOnlyList<string> Repairs
)
{
    public static string OwnRelease => typeof(ConversionJob).Assembly.GetName().Version!.ToString(3);
}

/// <summary>What one run has found.</summary>
/// <param name="Failure">Why it has written no backup; null if it has.</param>
internal sealed record ConversionOutcome(string? Failure)
{
    /// <summary>The hash of the converted state's backup.</summary>
    public string Hash { get; init; } = "";

    /// <summary>How many batches led to that state.</summary>
    public long Position { get; init; }

    /// <summary>How many commands were executed here after the last state that the source holds, or has a digest of.</summary>
    public long Unchecked { get; init; }

    /// <summary>The service format before the conversion.</summary>
    public int OldFormat { get; init; }

    public int NewFormat { get; init; }

    /// <summary>The final <see cref="EpochRecord"/> as JSON; null before format 3.</summary>
    public byte[]? Record { get; init; }

    /// <summary>The valid credentials, but for the operators'.</summary>
    public IReadOnlyList<Caller> Callers { get; init; } = [];

    public IReadOnlyList<string> Revoked { get; init; } = [];

    /// <inheritdoc cref="Codecs.Inspection.Obstacles"/>
    public IReadOnlyList<string> Obstacles { get; init; } = [];

    /// <inheritdoc cref="Codecs.Inspection.Notes"/>
    public IReadOnlyList<string> Notes { get; init; } = [];
}

/// <summary>The files through which the tool and one run of the application talk.</summary>
internal sealed record JobDirectory(string Location)
{
    /// <summary>The environment variable that names it.</summary>
    public const string Variable = "MOMMIE_MIGRATION";

    /// <summary>The batches that follow the replica's own, in the form of a backup.</summary>
    public string Tail => Path.Combine(Location, "tail");

    /// <summary>Exists once the application has begun the job.</summary>
    public string Started => Path.Combine(Location, "started");

    public string Backup => Path.Combine(Location, "backup");

    public string Scratch => Path.Combine(Location, "scratch");

    public ConversionJob Job
    {
        get => JsonSerializer.Deserialize(File.ReadAllBytes(JobFile), JobJson.Default.ConversionJob)!;
        set => Disk.Replace(JobFile, JsonSerializer.SerializeToUtf8Bytes(value, JobJson.Default.ConversionJob));
    }

    /// <summary>Null if the application has ended without one.</summary>
    public ConversionOutcome? Outcome
    {
        get =>
            File.Exists(OutcomeFile)
                ? JsonSerializer.Deserialize(File.ReadAllBytes(OutcomeFile), JobJson.Default.ConversionOutcome)
                : null;
        set =>
            Disk.Replace(OutcomeFile, JsonSerializer.SerializeToUtf8Bytes(value!, JobJson.Default.ConversionOutcome));
    }

    private string JobFile => Path.Combine(Location, "job.json");

    private string OutcomeFile => Path.Combine(Location, "outcome.json");
}

[JsonSerializable(typeof(ConversionJob))]
[JsonSerializable(typeof(ConversionOutcome))]
internal sealed partial class JobJson : JsonSerializerContext;
