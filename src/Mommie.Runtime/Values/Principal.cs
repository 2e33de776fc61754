using System.Runtime.CompilerServices;

namespace Mommie.Runtime;

/// <summary>
/// A participant of a distributed algorithm: a member of some ROLE. Principals are equal when their names are. One
/// type serves all roles, because a principal may be in a role and in a subset of it, and sets may mix roles.
/// </summary>
/// <param name="Name">The principal's name, unique in the whole system.</param>
public readonly record struct Principal(string Name)
{
    private readonly PrincipalName? name = PrincipalName.Of(Name);

    /// <summary>The principal's name, unique in the whole system.</summary>
    public string Name
    {
        get => name?.Text!;
        init => name = PrincipalName.Of(value);
    }

    /// <summary>The set of this principal alone; the same object each time.</summary>
    internal ValueSet<Principal> Singleton => name is null ? ValueSet.Of(this) : name.Singleton ??= ValueSet.Of(this);

    /// <summary>A hash that is consecutive for principals that were named one after the other.</summary>
    internal int Ordinal => name?.Ordinal ?? 0;

    /// <summary>The index of this principal in a list; -1 if it is not there.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal int IndexIn(ReadOnlySpan<Principal> principals)
    {
        for (var i = 0; i < principals.Length; i++)
        {
            if (principals[i].name == name)
            {
                return i;
            }
        }

        return name is { IsInterned: false } ? principals.IndexOf(this) : -1;
    }

    /// <summary>Whether the names are equal.</summary>
    /// <param name="other">The other principal.</param>
    /// <returns>Whether they are the same principal.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Equals(Principal other) =>
        name == other.name || (name is { IsInterned: false } && name.HasTextOf(other.name));

    /// <summary>The name.</summary>
    /// <returns><see cref="Name"/>, or <c>?</c> for the default value.</returns>
    public override string ToString() => Name ?? "?";

    /// <summary>A hash of the name. Names are short and fixed by the deployment, so it need not withstand chosen ones.</summary>
    /// <returns>The hash: FNV-1a.</returns>
    public override int GetHashCode() => name?.Hash ?? 0;
}
