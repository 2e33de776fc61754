using Mommie.Runtime.Wire;

namespace Mommie.Replication.State;

/// <summary>A state that is only encoded at snapshots, so that a command could put a value in it that is refused later.</summary>
internal interface ICheckedState
{
    /// <summary>Whether its type allows such a value.</summary>
    bool NeedsCheck { get; }

    /// <returns>A snapshot, if checking has made one anyway.</returns>
    /// <exception cref="Codecs.UnsupportedValueException">The next snapshot would fail.</exception>
    IReadOnlyList<Page>? Check();
}
