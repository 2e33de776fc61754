using System.Buffers.Binary;
using Microsoft.Extensions.Logging;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Connections.Sharing;
using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Nodes;

// The application's side: calls go in, and OUTPUTs come out.
internal sealed partial class Node
{
    /// <summary>While more OUTPUTs than this await confirmation, calls wait. Peers and timers can still cause further ones.</summary>
    public const int MaxUnconfirmed = 10_000;

    private readonly List<NodeCall> outputs = [];
    private long emitted;
    private long unconfirmed;

    /// <summary>Takes what the node notifies its application of, on the loop.</summary>
    public Action<NodeCall>? Output { get; set; }

    /// <summary>Whether an OUTPUT counts as delivered only at <see cref="Confirm"/>, not when <see cref="Output"/> returns.</summary>
    public bool AwaitsConfirmation { get; set; }

    /// <summary>How many OUTPUTs have gone to <see cref="Output"/>, or are on their way there.</summary>
    public long Emitted => durable?.Emitted ?? emitted;

    /// <inheritdoc cref="DurableCore.Unanswered"/>
    public Action<IReadOnlyCollection<NodeCall>>? Unanswered { get; set; }

    /// <inheritdoc cref="INodeCore.WaitingCalls"/>
    public IReadOnlyList<NodeCall> WaitingCalls => core.WaitingCalls;

    /// <summary>The backpressure on its application; null if the owner limits the calls itself.</summary>
    public CallSlots? Slots { get; init; }

    private bool MayHaveWaitingCallers => Slots?.AreOccupied ?? Counters.Calls > 0;

    /// <inheritdoc cref="AdmittedCall.Of"/>
    public AdmittedCall Admit(NodeCall call) => AdmittedCall.Of(call, core, setup);

    /// <summary>Passes a call on to the core, expecting no answer.</summary>
    /// <returns>Null, or why it is refused, which is also logged.</returns>
    public string? Call(NodeCall call)
    {
        try
        {
            Call(Admit(call), expectsAnswer: false);
            return null;
        }
        catch (CallRefusedException e)
        {
            HostLog.CallRefused(setup.Logger, Me, call.Port, e.Message);
            return e.Message;
        }
    }

    /// <summary>Passes a call on to the core.</summary>
    public void Call(AdmittedCall call, bool expectsAnswer)
    {
        Counters.Calls++;
        Slots?.Occupy(call.Call.Port);
        Pass(call, expectsAnswer);
    }

    /// <summary>Passes on a call that the application's counters and backpressure do not include.</summary>
    public void Pass(AdmittedCall call, bool expectsAnswer)
    {
        if (early is not null)
        {
            PassAfterStart(call, expectsAnswer);
        }
        else if (durable is null)
        {
            core.Call(call.Call);
        }
        else
        {
            durable.Call(call, expectsAnswer);
        }

        loop.Ready(this);
    }

    // A method of its own, so that Pass allocates no closure for each call.
    private void PassAfterStart(AdmittedCall call, bool expectsAnswer) => Run(() => Pass(call, expectsAnswer));

    /// <inheritdoc cref="DurableCore.Abandon"/>
    public void Abandon()
    {
        durable?.Abandon();
        loop.Ready(this);
    }

    /// <summary>So many further OUTPUTs have reached a caller, and are not repeated after a restart.</summary>
    public void Confirm(int count)
    {
        unconfirmed -= count;
        if (!ended.Task.IsCompleted)
        {
            durable?.Told(count);
            durable?.NoteTold();
            loop.Ready(this);
        }
    }

    /// <summary>Reads a call; any thread may ask.</summary>
    public NodeCall? Parse(string text, out string? error) => core.Parse(text, out error);

    /// <summary>A call for a load; any thread may ask.</summary>
    public NodeCall Example(string input, long number) => core.Example(input, number);

    /// <summary>Takes back a call that still waits.</summary>
    public bool Drop(string input)
    {
        loop.Ready(this);
        return core.Drop(input);
    }

    /// <inheritdoc/>
    public void Emit(NodeCall output)
    {
        emitted++;
        outputs.Add(output);
    }

    private void Notify()
    {
        Counters.Outputs += outputs.Count;
        foreach (var output in outputs)
        {
            if (AwaitsConfirmation && ++unconfirmed == MaxUnconfirmed + 1)
            {
                ServiceLog.OutputsUnread(setup.Logger, Me, MaxUnconfirmed);
            }

            setup.Extension?.Emitted(output);
            Output?.Invoke(output);
        }

        outputs.Clear();
    }

    private void FreeSlots()
    {
        if (Slots is { AreOccupied: true } && unconfirmed <= MaxUnconfirmed && !courier.Backpressure.BlocksCalls())
        {
            Slots.FreeAllBut(core.WaitingCalls);
        }
    }
}
