using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>Makes up statements that pass a receiver's INTAKE test, although no run may ever publish them.</summary>
internal sealed class Fabricator(SimulatedSystem system, Judge judge, Dice dice)
{
    private const int Attempts = 16;

    private readonly IReadOnlyList<Principal> everybody = system.Setting.Principals;

    /// <summary>A statement in the name of one of the issuers; null if none of a few attempts is admitted.</summary>
    /// <param name="issuers">Whom to impersonate.</param>
    /// <param name="receiver">Whom to convince.</param>
    /// <param name="isEvidence">Whether the receiver is to be an auditor, rather than a verifier.</param>
    internal WireStatement? For(IReadOnlyList<Principal> issuers, Principal receiver, bool isEvidence)
    {
        for (var i = 0; i < Attempts && judge.Records.Count > 0; i++)
        {
            var type = dice.Next(judge.Records.Count);
            if (system.RecordsOf(type) is not { Count: > 0 } records)
            {
                continue;
            }

            var statement = new WireStatement(
                dice.Of(issuers),
                isEvidence ? ValueSet.Of(dice.Of(everybody)) : SetWith(receiver),
                AuditorsFor(receiver, isEvidence),
                type,
                dice.Of(records)
            );
            if (judge.PassesIntake(statement, receiver))
            {
                return statement;
            }
        }

        return null;
    }

    private Auditors AuditorsFor(Principal receiver, bool isEvidence) =>
        dice.Next(4) == 0 ? Auditors.Anyone
        : isEvidence ? Auditors.Of(SetWith(receiver))
        : dice.Next(3) == 0 ? Auditors.Of(ValueSet.Of(dice.Of(everybody)))
        : Auditors.NoOne;

    private ValueSet<Principal> SetWith(Principal member) =>
        ValueSet.Of(member, dice.Next(2) == 0 ? member : dice.Of(everybody));
}
