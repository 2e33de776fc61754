using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>
/// A few bytes that differ where a node did something else to others. An application that does not answer alike when it is
/// called alike is found by them before the node contradicts itself.
/// </summary>
internal sealed class Fingerprint
{
    private const int KeptSize = 1 << 20;

    // The verifiers of the last statement are mostly those of the next.
    private readonly ArrayBufferWriter<byte> names = new();
    private ValueSet<Principal>? verifiers;

    // Hashed in one piece: a call into the library of hashes costs more than a statement's bytes.
    private ArrayBufferWriter<byte> added = new();

    /// <summary>A statement was published or retired.</summary>
    public void Add(char what, WireStatement statement)
    {
        Add(what, statement.RecordType);
        added.Write(statement.Record.Span);
        if (!ReferenceEquals(statement.Verifiers, verifiers))
        {
            verifiers = statement.Verifiers;
            names.ResetWrittenCount();
            foreach (var verifier in verifiers)
            {
                Encoding.UTF8.GetBytes(verifier.Name, names);
            }
        }

        added.Write(names.WrittenSpan);
    }

    /// <summary>The application was notified.</summary>
    public void Add(NodeCall output)
    {
        var text = Encoding.UTF8.GetBytes(output.ToString());
        Add('O', text.Length);
        added.Write(text);
    }

    /// <summary>The application returned something that the node may not publish.</summary>
    public void Add(long digest)
    {
        Add('A', (int)digest);
        Add('A', (int)(digest >> 32));
    }

    /// <summary>What was added since it was last asked for; null where there was nothing.</summary>
    public ulong? Take()
    {
        if (added.WrittenCount == 0)
        {
            return null;
        }

        var digest = ShortHash.Prefix(added.WrittenSpan);
        added = added.Capacity > KeptSize ? new() : added;
        added.ResetWrittenCount();
        return digest;
    }

    private void Add(char what, int number)
    {
        Span<byte> head = stackalloc byte[sizeof(int) + 1];
        head[0] = (byte)what;
        BinaryPrimitives.WriteInt32LittleEndian(head[1..], number);
        added.Write(head);
    }
}
