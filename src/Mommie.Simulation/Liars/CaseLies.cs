using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>The values that a Byzantine node can make up of an ENUM with fields.</summary>
/// <param name="labels">The names of its cases.</param>
/// <param name="make">Makes a value from a sample.</param>
internal sealed class CaseLies(IReadOnlyList<string> labels, Func<Sample, object> make)
{
    // Calls are made from small numbers too, so a lie often has the fields of one.
    private const int ValuesOfACase = 4;

    internal IReadOnlyList<string> Labels => labels;

    /// <summary>The text of a value of any case; null if that case has a field of a role without members.</summary>
    internal string? Invent(Dice dice)
    {
        try
        {
            return Show.Text(make(new((ulong)dice.Next(labels.Count * ValuesOfACase))));
        }
        catch (SpecificationException)
        {
            return null;
        }
    }
}
