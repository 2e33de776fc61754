namespace Mommie.Replication;

/// <summary>
/// Declares that the application's state, commands and results are plain data: records, structs and classes without hidden fields,
/// made of scalars, enums and the standard collection classes. A replica then refuses to start if a type is not, or if a type has
/// changed without a new application version. It changes no stored byte, so a running service can add it.
/// </summary>
/// <remarks>Put it in the assembly of the state machine, of its stored types, or of the host's entry point.</remarks>
[AttributeUsage(AttributeTargets.Assembly)]
public sealed class PlainDataAttribute : Attribute;
