namespace Mommie.Replication.Operating;

/// <summary>The operator has asked for something that cannot be done. The arguments are those of a diagnostic.</summary>
internal sealed class ChangeRefusedException(string code, string place, string reason, string? fix) : Exception(reason)
{
    public string Code => code;

    public string Place => place;

    public string? Fix => fix;

    /// <summary>The findings behind the refusal, each reported as a diagnostic of its own.</summary>
    public IReadOnlyList<string> Causes { get; init; } = [];
}
