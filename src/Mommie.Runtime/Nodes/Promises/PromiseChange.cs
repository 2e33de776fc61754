namespace Mommie.Runtime.Nodes.Promises;

/// <summary>What a core tells its host about a statement that it has published UNTIL something.</summary>
internal enum PromiseChange
{
    /// <summary>The core evaluates the UNTIL of the PUBLISH that it has just reported.</summary>
    Watched,

    /// <summary>The UNTIL of every watched PUBLISH of the statement has held.</summary>
    Ended,

    /// <summary>The core stops evaluating them, so the promise stands.</summary>
    Abandoned,
}
