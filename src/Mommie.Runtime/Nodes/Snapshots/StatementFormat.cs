using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes.Snapshots;

/// <summary>A held statement in a snapshot. Its record keeps the bytes that were received, which its token covers.</summary>
/// <param name="core">The node.</param>
internal sealed class StatementFormat(NodeCore core)
{
    private readonly Format<Principal> principal = Formats.Principal(core.Setting.Everybody);
    private readonly Format<ValueSet<Principal>> principals = Formats.Set(Formats.Principal(core.Setting.Everybody));

    // Most statements name the same few sets.
    private readonly Dictionary<ValueSet<Principal>, ValueSet<Principal>> sets = [];

    [Flags]
    private enum Marks : byte
    {
        None = 0,
        Retired = 1,
        AuditableByAnyone = 2,
        Charged = 4,
    }

    internal void Write(WireWriter writer, IHeldStatement held)
    {
        var wire = held.Wire;
        var marks =
            (held.IsRetired ? Marks.Retired : Marks.None)
            | (wire.Auditors.IsAnyone ? Marks.AuditableByAnyone : Marks.None)
            | (held.Payer is null ? Marks.None : Marks.Charged);
        writer.WriteByte((byte)marks);
        writer.WriteNumber((ulong)wire.RecordType);
        principal.Write(writer, wire.Issuer);
        principal.Write(writer, held.Payer ?? wire.Issuer);
        principals.Write(writer, wire.Verifiers);
        principals.Write(writer, wire.Auditors.Members);
        writer.WriteBlock(wire.Record.Span);
    }

    internal IHeldStatement? Read(ref WireReader reader)
    {
        if (
            !reader.TryReadByte(out var bits)
            || !reader.TryReadNumber(out var type)
            || !principal.TryRead(ref reader, out var issuer)
            || !principal.TryRead(ref reader, out var payer)
            || !principals.TryRead(ref reader, out var verifiers)
            || !principals.TryRead(ref reader, out var auditors)
            || !reader.TryReadBlock(out var record)
        )
        {
            return null;
        }

        var marks = (Marks)bits;
        var wire = new WireStatement(
            issuer,
            Shared(verifiers),
            marks.HasFlag(Marks.AuditableByAnyone) ? Auditors.Anyone : Auditors.Of(Shared(auditors)),
            (int)Math.Min(type, int.MaxValue),
            record.ToArray()
        );
        return core.FindTable(wire.RecordType)
            ?.Load(wire, marks.HasFlag(Marks.Charged) ? payer : null, marks.HasFlag(Marks.Retired));
    }

    private ValueSet<Principal> Shared(ValueSet<Principal> set) => sets.TryAdd(set, set) ? set : sets[set];
}
