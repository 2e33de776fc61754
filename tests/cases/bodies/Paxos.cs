using System.Linq;
using Mommie.Runtime;

namespace Paxos;

public sealed partial class ProposerWant
{
    partial void Body(IProposer node, Value v) => node.Mine = node.Mine.Add(v);
}

public sealed partial class ProposerPhase1a
{
    partial void Body(IProposer node, long b)
    {
        node.Proposed = false;
        node.Ballot = b;
        node.Publish(node.Constants.A, Auditors.NoOne, new Prepare(node.Ballot));
    }
}

public sealed partial class ProposerPhase2a
{
    partial void Body(
        IProposer node,
        ValueSet<Principal> q,
        PromisePartBal pm,
        ValueMap<Principal, long> vb,
        ValueMap<Principal, Option<Value>> vv
    )
    {
        var value = node.Mine.First();
        long highest = -1;
        foreach (var acceptor in q)
        {
            if (vb[acceptor] > highest && vv[acceptor] != Option<Value>.Nil)
            {
                highest = vb[acceptor];
                value = vv[acceptor].Value;
            }
        }

        node.Publish(node.Constants.A, Auditors.NoOne, new Accept(pm.Bal, value));
        node.Proposed = true;
    }
}

public sealed partial class AcceptorPhase1b
{
    partial void Body(IAcceptor node, Principal p, Prepare pr)
    {
        node.Publish(p, Auditors.NoOne, new Promise(pr.Bal, node.VBal, node.VVal));
        node.MaxBal = pr.Bal;
    }
}

public sealed partial class AcceptorPhase2b
{
    partial void Body(IAcceptor node, Principal p, Accept ac)
    {
        if (ac.Bal > node.MaxBal)
            node.MaxBal = ac.Bal;
        node.VBal = ac.Bal;
        node.VVal = Option.Some(ac.Val);
        node.Publish(node.Constants.L, Auditors.NoOne, new Accepted(ac.Bal, ac.Val));
    }
}

public sealed partial class LearnerLearn
{
    partial void Body(ILearner node, Accepted ac)
    {
        if (!node.Learned.Contains(ac.Val))
            node.Learned = node.Learned.Add(ac.Val);
        node.EmitChosen(ac.Val);
    }
}
