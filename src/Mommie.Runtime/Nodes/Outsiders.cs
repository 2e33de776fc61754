namespace Mommie.Runtime.Nodes;

/// <summary>
/// Keeps TRUSTED parties out of a program's values. In MODELs and proofs every principal has a role, so a party in a
/// PRINCIPAL would take a node into states that were never checked. Formats still read and write parties, because
/// envelopes and stored state may name them. Instead, each value is checked where it enters or leaves the program.
/// </summary>
/// <param name="parties">The principals of no role.</param>
internal sealed class Outsiders(ValueSet<Principal> parties)
{
    private readonly Lock admitting = new();
    private volatile ValueSet<Principal> refused = parties;

    /// <summary>False while the host replays what an earlier release has stored, which accepted these values.</summary>
    internal bool AreRefused { get; set; } = true;

    /// <summary>
    /// Whether such a replay has brought a party into the node's state. The node then refuses new ones in statements and calls
    /// only. It cannot undo a firing that has called the application, so refusing its own state would stop it at every start.
    /// </summary>
    internal bool AreInState { get; set; }

    /// <summary>Whether <see cref="AreInState"/> comes from the node's log. Replay needs that very value, so it is not derived again.</summary>
    internal bool IsRecorded { get; set; }

    /// <summary>Null if every principal has a role.</summary>
    internal static Outsiders? Of(NodeSetting setting)
    {
        var members = setting.Members.Values.SelectMany(role => role).ToHashSet();
        var others = setting.Principals.Where(principal => !members.Contains(principal)).ToValueSet();
        return others.Count == 0 ? null : new(others);
    }

    /// <summary>Makes the parties in a constant values of the program. `verify` does not prove such a deployment.</summary>
    internal void Admit(object constant)
    {
        // The nodes of a simulation share their setting.
        lock (admitting)
        {
            while (Contained.FirstOf(refused, constant) is { } party)
            {
                refused = refused.Where(other => other != party).ToValueSet();
            }
        }
    }

    /// <summary>Why a value from outside the node is refused; null if it is not.</summary>
    internal string? Objection(object? value)
    {
        if (Contained.FirstOf(refused, value) is not { } party)
        {
            return null;
        }

        if (!AreRefused)
        {
            AreInState = true;
            return null;
        }

        return $"{party} is a TRUSTED party, and a PRINCIPAL must be a member of a role";
    }

    /// <summary>The same for the arguments of a call.</summary>
    internal string? Objection(NodeCall call) =>
        call.Arguments.Select(Objection).FirstOrDefault(objection => objection is not null);

    /// <summary>Takes note of a value that the node has stored.</summary>
    internal void NoteStored(object? value)
    {
        if (!IsRecorded)
        {
            AreInState |= Contained.FirstOf(refused, value) is not null;
        }
    }

    /// <summary>Checks a value that the node or its application has computed.</summary>
    /// <param name="value">The value.</param>
    /// <param name="name">The EXTERN, record or OUTPUT that it belongs to.</param>
    /// <exception cref="SpecificationException">It contains a party.</exception>
    internal void Require(object? value, string name)
    {
        if (!AreInState && Objection(value) is { } objection)
        {
            throw new SpecificationException($"{name} has a value outside its type: {objection}");
        }
    }
}
