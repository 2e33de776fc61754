namespace Mommie.Replication;

/// <summary>
/// A state, command or result must be plain data: records, structs and classes without hidden fields, made of scalars, enums and the
/// standard collection classes. The build and each replica's start check that. This attribute can exempt types from the check, for a
/// service that has already stored them. It changes no stored byte.
/// </summary>
/// <remarks>Put it in the assembly of the state machine, of its stored types, or of the host's entry point.</remarks>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
public sealed class PlainDataAttribute : Attribute
{
    /// <summary>Exempts nothing.</summary>
    public PlainDataAttribute()
        : this([]) { }

    /// <summary>Exempts some types.</summary>
    /// <param name="exempt">See <see cref="Exempt"/>.</param>
    public PlainDataAttribute(params Type[] exempt) => Exempt = exempt;

    /// <summary>
    /// The types that are not checked, with the types nested in them and whatever their members hold. A state machine's class stands for
    /// all that it stores.
    /// </summary>
    public IReadOnlyList<Type> Exempt { get; }
}
