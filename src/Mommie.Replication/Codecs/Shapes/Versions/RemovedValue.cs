using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>What a command had for a member that the service's version lacks.</summary>
internal sealed record RemovedValue(object Owner, FieldInfo Field, object? Value)
{
    /// <summary>Gives the owner this value, and returns the one that it had.</summary>
    public RemovedValue Swap()
    {
        var present = this with { Value = Field.GetValue(Owner) };
        Field.SetValue(Owner, Value);
        return present;
    }
}
