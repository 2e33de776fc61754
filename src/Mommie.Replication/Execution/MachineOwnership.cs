using Mommie.Replication.Epochs;

namespace Mommie.Replication.Execution;

/// <summary>Decides which of a host's epochs may use its one state machine (ADR 0073). Each has an event loop of its own.</summary>
/// <remarks>
/// Ownership moves only to a later epoch that has opened. The earlier ones are then sealed, and all that they have answered is in
/// the new owner's state, so cutting them off loses nothing. <c>gate</c> guards the machine and every field, and is held for a whole batch.
/// </remarks>
/// <param name="record">Durably stores the link of an epoch that is about to take the machine.</param>
internal sealed class MachineOwnership(Action<ChainLink> record)
{
    private readonly Action<ChainLink> record = record;
    private readonly Lock gate = new();
    private volatile Lease? owner;
    private volatile int latestOwner;

    // The root of the pinned state that the machine holds. It is null during any change, so a change that throws leaves it unknown.
    private string? root;

    /// <summary>Is called after each use of the machine. A simulation has one thread, so its slow calls take their time here.</summary>
    public Action? Unlocked { private get; set; }

    /// <summary>The lease of a state that shares its machine with no other.</summary>
    public static Lease Sole() => new MachineOwnership(_ => { }).LeaseFor(0, isOwner: true);

    /// <param name="epoch">The epoch's number.</param>
    /// <param name="isOwner">Whether the host starts with this epoch as the owner.</param>
    public Lease LeaseFor(int epoch, bool isOwner)
    {
        var lease = new Lease(this, epoch);
        if (isOwner)
        {
            (owner, latestOwner) = (lease, epoch);
        }

        return lease;
    }

    /// <summary>One epoch's access to the machine. Once it has locked the machine, it keeps it until the outermost <see cref="Run"/> ends.</summary>
    internal sealed class Lease(MachineOwnership shared, int epoch)
    {
        private int depth;
        private bool isLocked;

        /// <summary>Whether a later epoch has taken the machine. Any thread may ask.</summary>
        public bool IsRevoked => epoch < shared.latestOwner;

        public bool IsOwner => shared.owner == this;

        /// <summary>Stops the epoch's replica, just before a <see cref="MachineTakenException"/> unwinds it.</summary>
        public Action? Stop { private get; set; }

        private bool MayRehearse => !IsRevoked && (shared.owner ?? this) == this;

        public T Run<T>(Func<T> work)
        {
            depth++;
            try
            {
                return work();
            }
            finally
            {
                if (--depth == 0 && isLocked)
                {
                    isLocked = false;
                    shared.gate.Exit();
                    shared.Unlocked?.Invoke();
                }
            }
        }

        /// <summary>Locks the machine for an epoch that has opened, and makes that the owner if it is not yet.</summary>
        /// <param name="link">The epoch's link; null if it has owned the machine before.</param>
        /// <returns>The root of the pinned state that the machine holds, if that is known.</returns>
        /// <exception cref="MachineTakenException">A later epoch has taken it.</exception>
        public string? Acquire(ChainLink? link = null)
        {
            Lock();
            if (IsRevoked)
            {
                Stop?.Invoke();
                throw new MachineTakenException();
            }

            if (shared.owner != this)
            {
                shared.record(link ?? throw new InvalidOperationException("the epoch has not opened"));
                (shared.owner, shared.latestOwner) = (this, epoch);
            }

            (var held, shared.root) = (shared.root, null);
            return held;
        }

        /// <summary>Locks the machine for a rehearsal, unless another epoch owns it. It does not wait for an owner's batch.</summary>
        public bool TryBorrow()
        {
            if (!MayRehearse)
            {
                return false;
            }

            Lock();
            shared.root = null;
            return MayRehearse;
        }

        /// <summary>Notes the root of the pinned state that the locked machine now holds; null if it holds none.</summary>
        public void NoteRoot(string? root) => shared.root = root;

        /// <summary>The epoch's replica has ended. If its host is added to the service again, it rehearses like any new member.</summary>
        public void End() => Interlocked.CompareExchange(ref shared.owner, null, this);

        private void Lock()
        {
            if (!isLocked)
            {
                shared.gate.Enter();
                isLocked = true;
            }
        }
    }
}

/// <summary>Ends the work of a replica whose successor has taken the state machine. It is not a failure.</summary>
internal sealed class MachineTakenException() : Exception("a later epoch has taken over the state machine");
