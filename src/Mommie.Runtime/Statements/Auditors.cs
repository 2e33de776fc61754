using Mommie.Runtime.Sharing;

namespace Mommie.Runtime;

/// <summary>
/// The auditor slot of a statement: who can verify it later without being sent it. The default value is NOONE.
/// </summary>
public readonly struct Auditors : IEquatable<Auditors>
{
    // An empty set that stands for ANYONE by its identity, so that the slot is one word.
    private static readonly ValueSet<Principal> Everyone = new(SetParts<Principal>.Empty);

    private readonly ValueSet<Principal>? members;

    private Auditors(ValueSet<Principal>? members) => this.members = members;

    /// <summary><c>NOONE</c>: the statement is repudiable.</summary>
    public static Auditors NoOne => default;

    /// <summary><c>ANYONE</c>: the statement is universally auditable.</summary>
    public static Auditors Anyone => new(Everyone);

    /// <summary>Whether everyone is an auditor.</summary>
    public bool IsAnyone => ReferenceEquals(members, Everyone);

    /// <summary>The auditors by name; empty for NOONE and for ANYONE.</summary>
    public ValueSet<Principal> Members => members is null || IsAnyone ? ValueSet<Principal>.Empty : members;

    /// <summary>A set of auditors.</summary>
    /// <param name="members">The auditors.</param>
    public static implicit operator Auditors(ValueSet<Principal> members) => Of(members);

    /// <summary>One auditor.</summary>
    /// <param name="auditor">The auditor.</param>
    public static implicit operator Auditors(Principal auditor) => Of(auditor.Singleton);

    /// <summary>Whether the slots are equal.</summary>
    /// <param name="left">A slot.</param>
    /// <param name="right">A slot.</param>
    /// <returns>Whether they name the same auditors.</returns>
    public static bool operator ==(Auditors left, Auditors right) => left.Equals(right);

    /// <summary>Whether the slots differ.</summary>
    /// <param name="left">A slot.</param>
    /// <param name="right">A slot.</param>
    /// <returns>Whether they differ.</returns>
    public static bool operator !=(Auditors left, Auditors right) => !left.Equals(right);

    /// <summary>A set of auditors; the empty set is NOONE.</summary>
    /// <param name="members">The auditors.</param>
    /// <returns>The slot.</returns>
    public static Auditors Of(ValueSet<Principal> members) => new(members);

    /// <summary>Whether a principal is an auditor.</summary>
    /// <param name="principal">The principal.</param>
    /// <returns>Whether it may audit the statement.</returns>
    public bool Contains(Principal principal) => IsAnyone || Members.Contains(principal);

    /// <summary>Whether all of a set are auditors.</summary>
    /// <param name="required">The auditors asked for.</param>
    /// <returns>Whether each may audit the statement.</returns>
    public bool ContainsAll(ValueSet<Principal> required) =>
        ReferenceEquals(required, members) || IsAnyone || required.IsSubsetOf(Members);

    /// <inheritdoc/>
    public bool Equals(Auditors other) =>
        ReferenceEquals(members, other.members) || (IsAnyone == other.IsAnyone && Members.Equals(other.Members));

    /// <inheritdoc/>
    public override bool Equals(object? obj) => obj is Auditors other && Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => IsAnyone ? 1 : Members.GetHashCode();

    /// <summary>The slot as the language writes it.</summary>
    /// <returns><c>NOONE</c>, <c>ANYONE</c> or a set.</returns>
    public override string ToString() =>
        IsAnyone ? "ANYONE"
        : Members.Count == 0 ? "NOONE"
        : Show.Text(Members);
}
