namespace Mommie.Runtime.Modules.Tokens.Attesting;

/// <summary>
/// Who has attested which statement, by the statement's name, and with which ticket. Each attester has a queue of its own, so a
/// Byzantine one evicts only what it said itself. A pinned name outlasts the queues.
/// </summary>
/// <param name="principals">How many principals there are.</param>
/// <param name="capacity">The length of each queue.</param>
internal sealed class AttestationCache(int principals, int capacity)
{
    private readonly Dictionary<string, Entry> entries = [];
    private readonly Queue<string>[] queues = [.. Enumerable.Range(0, principals).Select(_ => new Queue<string>())];
    private bool isEvictionSuspended;

    /// <summary>For each principal, the names in its queue that it has attested, oldest first.</summary>
    public IReadOnlyList<IReadOnlyCollection<string>> Attested =>
        [.. queues.Select((queue, attester) => queue.Where(name => HasAttested(attester, name)).ToList())];

    public IEnumerable<string> Pinned => entries.Where(entry => entry.Value.Pins > 0).Select(entry => entry.Key);

    public IEnumerable<(int Attester, string Name, byte[] Ticket)> Tickets =>
        from entry in entries
        from slot in entry.Value.Slots
        where slot.Ticket is not null
        select (slot.Attester, entry.Key, slot.Ticket);

    public bool HasAttested(int attester, string name) => Find(attester, name)?.IsAttested == true;

    /// <summary>How many of some principals have attested a statement.</summary>
    public int Count(string name, IReadOnlySet<int> attesters) =>
        entries.GetValueOrDefault(name)?.Slots.Count(slot => slot.IsAttested && attesters.Contains(slot.Attester)) ?? 0;

    /// <summary>Notes an attestation.</summary>
    /// <returns>Whether it is new.</returns>
    public bool Add(int attester, string name)
    {
        if (HasAttested(attester, name))
        {
            return false;
        }

        Enqueue(attester, name).IsAttested = true;
        return true;
    }

    public byte[]? TicketOf(int attester, string name) => Find(attester, name)?.Ticket;

    /// <summary>Keeps a ticket, which arrives just before its attestation.</summary>
    /// <returns>Whether it is new.</returns>
    public bool AddTicket(int attester, string name, ReadOnlySpan<byte> ticket)
    {
        if (ticket.SequenceEqual(TicketOf(attester, name)))
        {
            return false;
        }

        Enqueue(attester, name).Ticket = ticket.ToArray();
        return true;
    }

    /// <summary>Keeps a ticket from a snapshot, without queueing its name.</summary>
    public void RestoreTicket(int attester, string name, byte[] ticket) => SlotOf(attester, name).Ticket = ticket;

    public void Pin(string name) => EntryOf(name).Pins++;

    public void Unpin(string name)
    {
        entries[name].Pins--;
        Trim(name);
    }

    /// <summary>Keeps every name as if it were pinned, until <see cref="ResumeEviction"/>.</summary>
    public void SuspendEviction() => isEvictionSuspended = true;

    /// <summary>Evicts the names that are neither queued nor pinned.</summary>
    public void ResumeEviction()
    {
        isEvictionSuspended = false;
        entries.Keys.ToList().ForEach(Trim);
    }

    private Slot? Find(int attester, string name) =>
        entries.GetValueOrDefault(name)?.Slots.Find(slot => slot.Attester == attester);

    private Entry EntryOf(string name) => entries.TryGetValue(name, out var entry) ? entry : entries[name] = new();

    private Slot SlotOf(int attester, string name)
    {
        if (Find(attester, name) is not { } slot)
        {
            EntryOf(name).Slots.Add(slot = new(attester));
        }

        return slot;
    }

    private Slot Enqueue(int attester, string name)
    {
        var (slot, queue) = (SlotOf(attester, name), queues[attester]);
        if (!slot.IsQueued)
        {
            slot.IsQueued = true;
            queue.Enqueue(name);
        }

        if (queue.Count > capacity)
        {
            var oldest = queue.Dequeue();
            Find(attester, oldest)!.IsQueued = false;
            Trim(oldest);
        }

        return slot;
    }

    private void Trim(string name)
    {
        if (!isEvictionSuspended && entries[name] is { Pins: 0 } entry)
        {
            entry.Slots.RemoveAll(slot => !slot.IsQueued);
            if (entry.Slots.Count == 0)
            {
                entries.Remove(name);
            }
        }
    }

    private sealed class Entry
    {
        public List<Slot> Slots { get; } = new(1);

        public int Pins { get; set; }
    }

    private sealed class Slot(int attester)
    {
        public int Attester => attester;

        public bool IsQueued { get; set; }

        public bool IsAttested { get; set; }

        public byte[]? Ticket { get; set; }
    }
}
