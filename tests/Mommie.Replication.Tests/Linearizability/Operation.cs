namespace Mommie.Replication.Tests.Linearizability;

/// <summary>A read or write as its caller saw it. No two writes of a key have the same value.</summary>
/// <param name="Key">The key.</param>
/// <param name="IsWrite">Whether it wrote <paramref name="Value"/> or read it.</param>
/// <param name="Value">The value; null for a read of a missing key.</param>
/// <param name="Start">When it was invoked.</param>
/// <param name="End">When it returned; <see cref="Unknown"/> for a write that may take effect at any later time, or never.</param>
internal sealed record Operation(string Key, bool IsWrite, string? Value, long Start, long End)
{
    public const long Unknown = long.MaxValue;
}
