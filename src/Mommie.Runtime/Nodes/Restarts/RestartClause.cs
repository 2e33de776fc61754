namespace Mommie.Runtime.Nodes;

/// <summary>The variables that survive a restart.</summary>
/// <param name="Stable">The STABLE ones.</param>
/// <param name="Ghosts">The ghosts, which only a simulated node has.</param>
internal sealed record RestartClause(IReadOnlyList<string> Stable, IReadOnlyList<string> Ghosts)
{
    public bool Keeps(string variable) => Stable.Contains(variable) || Ghosts.Contains(variable);
}
