namespace Mommie.Runtime.Nodes.Matching;

/// <summary>A statement as the key of a dictionary. A struct key is hashed and compared without virtual calls.</summary>
internal readonly struct StatementKey(WireStatement statement) : IEquatable<StatementKey>
{
    private readonly WireStatement statement = statement;

    public static implicit operator StatementKey(WireStatement statement) => new(statement);

    public bool Equals(StatementKey other) => statement.Equals(other.statement);

    public override bool Equals(object? obj) => obj is StatementKey other && Equals(other);

    public override int GetHashCode() => statement.GetHashCode();
}
