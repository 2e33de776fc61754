using Mommie.Cli.Rendering;
using Mommie.Cluster;
using Mommie.Replication.Epochs;
using Mommie.Replication.Operating;
using Mommie.Runtime.Modules.Plans;
using Mommie.Tooling;

namespace Mommie.Cli.Commands;

/// <summary>Proves the deployments of <c>mommie reconfigure</c>, and prints what it does.</summary>
internal sealed class ChangeHost(Session session, IRenderer renderer, Func<NextDeployment> next)
    : IChangeHost,
        IDisposable
{
    private ProgressLine? progress;

    /// <summary>Null if nothing had to be proved.</summary>
    internal Prepared? Proof { get; private set; }

    public (Plan Plan, DeploymentSource Source)? Prove(
        Plan current,
        DeploymentSource? source,
        IReadOnlyList<Candidate> members
    )
    {
        (Proof, source) = next().Prove(session, current, source, members);
        return Proof.Plan is { } plan ? (plan, source) : null;
    }

    public void Say(string line)
    {
        Dispose();
        renderer.Line(line);
        session.Terminal.Output.Flush();
    }

    public void Wait(string text) => (progress ??= new(session.Terminal)).Begin(text);

    public void Dispose()
    {
        progress?.Dispose();
        progress = null;
    }
}
