using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>Lets a run's seed decide the choices that the program leaves to FOR.</summary>
internal static class VariedChoices
{
    /// <summary>
    /// A program in which all cores of one principal choose alike, be they restarted, shadows or reruns. One run in four keeps the
    /// order of real nodes.
    /// </summary>
    internal static NodeProgram Of(NodeProgram program, Dice dice) =>
        dice.Next(4) == 0 ? program : new SimulatedProgram(program, (create, host) => Vary(create(host), dice));

    private static INodeCore Vary(INodeCore core, Dice dice)
    {
        ((NodeCore)core).Shuffler = new(
            core.Me.Name.Aggregate(dice.Other(0), (own, letter) => own.Other(letter)).Next()
        );
        return core;
    }
}
