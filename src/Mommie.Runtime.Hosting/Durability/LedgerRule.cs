using System.Text;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Matching;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>
/// Records which account each logged statement was charged to. A logged message may hold statements that were refused, and replay
/// must refuse the same ones. So the log has the ledger itself, which depends on the generated code, and names a message's
/// sender unless that is its issuer.
/// </summary>
internal sealed class LedgerRule : IDurablePart
{
    private readonly NodeSetup setup;
    private readonly DurableCore durable;

    // Null for a core that was not generated. That has no ledger and no section, but its log still names senders.
    private readonly NodeCore? core;
    private readonly Ledger? current;
    private Principal? nextSender;

    /// <summary>Old logs record no ledger, so replay starts with the one that they used.</summary>
    public LedgerRule(NodeSetup setup, DurableCore durable)
    {
        this.setup = setup;
        this.durable = durable;
        core = durable.Inner as NodeCore;
        current = core?.Ledger;
        core?.Use(core.RelayedLedger);
    }

    /// <inheritdoc/>
    public SectionKind? Section => core is null ? null : SectionKind.Ledger;

    /// <inheritdoc/>
    public void Save(SnapshotWriter writer) => writer.Block(Encode(core!.Ledger.Rights!));

    /// <inheritdoc/>
    public void Load(SnapshotReader reader) => Recover(reader.Block());

    /// <inheritdoc/>
    public bool Replay(EntryKind kind, ReadOnlySpan<byte> payload)
    {
        if (kind == EntryKind.Ledger)
        {
            Recover(payload);
        }
        else if (kind == EntryKind.Sender)
        {
            nextSender = new(string.Intern(Encoding.UTF8.GetString(payload)));
        }

        return kind is EntryKind.Ledger or EntryKind.Sender;
    }

    /// <summary>Logs a change. It precedes every entry that depends on it, so it needs no flush of its own.</summary>
    public void Recovered()
    {
        if (core is not null && current?.Rights is { } rights && core.Ledger.Rights?.SequenceEqual(rights) != true)
        {
            core.Use(current);
            durable.Log(EntryKind.Ledger, Encode(rights));
        }
    }

    /// <summary>Logs who is charged for the next message in place of its issuer.</summary>
    public void LogSender(Principal sender) => durable.Log(EntryKind.Sender, Encoding.UTF8.GetBytes(sender.Name));

    /// <summary>During replay: who is charged for the next message; null for its issuer.</summary>
    public Principal? TakeSender()
    {
        var sender = nextSender;
        nextSender = null;
        return sender;
    }

    private static byte[] Encode(IReadOnlyList<CitingRight> rights)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        foreach (var (set, recordType) in rights)
        {
            writer.Write(set);
            writer.Write7BitEncodedInt(recordType);
        }

        return bytes.ToArray();
    }

    private void Recover(ReadOnlySpan<byte> saved)
    {
        var reader = new EntryReader(saved.ToArray(), setup.Self);
        var rights = new List<CitingRight>();
        while (!reader.IsAtEnd)
        {
            rights.Add(new(reader.Text(), reader.Count()));
        }

        if (core is null || !rights.TrueForAll(right => core.Setting.Members.ContainsKey(right.Set)))
        {
            throw reader.Malformed("quota accounts that do not match the plan");
        }

        core.Use(Ledger.Of(core, rights, core.Setting.Members));
    }
}
