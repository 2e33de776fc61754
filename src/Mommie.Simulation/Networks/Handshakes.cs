using System.Buffers;
using Mommie.Runtime;
using Mommie.Runtime.Modules.Tokens;

namespace Mommie.Simulation;

/// <summary>Who can prove which name to whom when a connection opens, by the notaries' own proofs. The answer is the same in every run.</summary>
internal sealed class Handshakes(SimulatedSystem system)
{
    private readonly Dictionary<(Principal, Principal, Principal), bool> known = [];

    /// <summary>Whether a principal, with only its own keys, is recognised under a name.</summary>
    internal bool Succeeds(Principal prover, Principal name, Principal checker) =>
        known.TryGetValue((prover, name, checker), out var succeeds)
            ? succeeds
            : known[(prover, name, checker)] = Try(prover, name, checker);

    private bool Try(Principal prover, Principal name, Principal checker)
    {
        using var proving = new Notary(system.Plan, system.Program.RecordTypes, name.Name, system.Keys.Of(prover.Name));
        using var checking = new Notary(
            system.Plan,
            system.Program.RecordTypes,
            checker.Name,
            system.Keys.Of(checker.Name)
        );
        var proof = new ArrayBufferWriter<byte>();
        try
        {
            proving.Identify("challenge"u8, checker, proof);
        }
        catch (InvalidOperationException)
        {
            // It lacks the key.
            return false;
        }

        return checking.Recognise("challenge"u8, name, proof.WrittenSpan);
    }
}
