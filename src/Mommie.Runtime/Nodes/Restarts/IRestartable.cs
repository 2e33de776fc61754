namespace Mommie.Runtime.Nodes;

/// <summary>The restart step of a node whose role may RESTART.</summary>
internal interface IRestartable
{
    /// <summary>The names of the STABLE variables.</summary>
    IReadOnlyList<string> StableVariables { get; }

    /// <summary>How many firings may have changed a STABLE variable. It rises before such a firing's effects.</summary>
    long StableChanges { get; }

    /// <summary>Ends <see cref="INodeCore.Run"/> after so many firings; null for no limit. A simulated crash can fall between two.</summary>
    int? FiringLimit { get; set; }

    /// <summary>Remembers the empty application. It must precede the start of the node, or the loading of its snapshot.</summary>
    /// <param name="reset">What empties it; null to use its snapshot.</param>
    void Prepare(Action? reset = null);

    /// <summary>Forgets everything but the STABLE variables, and retires all statements. INIT runs with the next <see cref="INodeCore.Run"/>.</summary>
    /// <returns>False if INIT had not run yet, so that this was no step of the program.</returns>
    bool Restart();
}
