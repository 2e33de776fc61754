using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Nodes;

/// <summary>A call that can be logged and sent, with its serialised form.</summary>
internal readonly record struct AdmittedCall(NodeCall Call, ReadOnlyMemory<byte> Bytes)
{
    /// <summary>Validates a call; runs on the event loop of the core.</summary>
    /// <exception cref="CallRefusedException">It is not valid.</exception>
    public static AdmittedCall Of(NodeCall call, INodeCore core, NodeSetup setup)
    {
        var input = setup
            .Program.Roles.FirstOrDefault(r => r.Name == core.Role)
            ?.Inputs.FirstOrDefault(i => i.Name == call.Port)
            ?? throw Refused($"{core.Role} has no such INPUT");
        if (input.Parameters.Count != call.Arguments?.Count)
        {
            throw Refused($"it has {call.Arguments?.Count ?? 0} arguments instead of {input.Parameters.Count}");
        }

        ReadOnlyMemory<byte> bytes;
        try
        {
            bytes = core.Encode(call);
        }
        catch (Exception e)
        {
            // The application's formats may throw anything.
            throw Refused($"it cannot be serialised: {e.Message}", e);
        }

        if (bytes.Length > setup.Limits.CallBytes)
        {
            throw Refused(
                $"it takes {bytes.Length} bytes, and the limit is {setup.Limits.CallBytes} (HostLimits.CallBytes). Split it into smaller calls"
            );
        }

        // Peers would drop such a value, and recovery would fail on it. A hand-written core without a log need not decode.
        return core is NodeCore or DurableCore && core.Decode(bytes.Span) is null
            ? throw Refused("an argument does not survive a round trip through its format")
            : new(call, bytes);

        CallRefusedException Refused(string reason, Exception? cause = null) =>
            new($"the call of {call.Port} is refused: {reason}", cause);
    }
}
