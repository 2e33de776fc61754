using System;
using System.Linq;
using Mommie.Runtime;

namespace Council;

// Equal by value, but every scan has the same text.
public sealed record Scan(byte[] Bytes) : Paper
{
    public bool Equals(Scan? other) => other is not null && Bytes.SequenceEqual(other.Bytes);

    public override int GetHashCode() => Bytes.Length;
}

public sealed partial class ChairInit
{
    partial void Body(IChair node) => node.Publish(node.Constants.K, node.Constants.M, new Opened());
}

public sealed partial class ChairTake
{
    partial void Body(IChair node, Principal m, Pledge p)
    {
        var constants = node.Constants;
        if (node.Donors.Contains(m))
        {
            var own = node.Knowledge!.Statements(typeof(Pledge)).Where(s => s.Issuer == m);
            node.Publish(new Publication(constants.M, Auditors.NoOne, new Twice(m)) { Citing = [.. own] });
        }

        node.Donors = node.Donors.Add(m);
        if (p.Amount > node.Best)
            node.Best = p.Amount;
        if (p.Amount > constants.Limit && !constants.Exempt.Contains(m))
            node.EmitLarge(p.Amount + constants.Bonus);
        if (constants.IsOpen && m == constants.FOUNDER && p.Amount > 20)
            node.EmitGreeted(constants.Motto);

        // It computes a larger intermediate value than the body spec does.
        var levy = Integers.Divide(checked((p.Amount + 39) * 4), 160);
        node.EmitLevied(levy, p.Amount < 5000 ? p.Amount : 0);
    }
}

public sealed partial class ChairPass
{
    partial void Body(IChair node, ValueSet<Principal> q)
    {
        var votes = node.Knowledge!.Statements(typeof(Vote));
        var opening = node.Knowledge.Statements(typeof(Opened));
        var pledges = node.Knowledge.Statements(typeof(Pledge)).Where(s => node.Donors.Contains(s.Issuer));
        ValueSet<Statement> evidence = [.. votes, .. opening, .. pledges];
        node.Publish(new Publication(node.Constants.M, Auditors.NoOne, new Passed()) { Citing = evidence });
    }
}

public sealed partial class ChairAssign
{
    partial void Body(IChair node, Paper paper)
    {
        var constants = node.Constants;
        var reader = constants.InOrder(node.Donors)[0];
        node.EmitAssigned(reader, paper, constants.Rule == Rule.STRICT ? constants.M.Count : constants.Weight[reader]);
        node.EmitReviewed(constants.E.Single());
    }
}
