using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Modules.Tokens;

/// <summary>A notary whose evidence can be saved in a snapshot.</summary>
internal interface IEvidenceHolder
{
    /// <summary>The tokens held for statements of other issuers. The node can make its own again.</summary>
    IEnumerable<KeyValuePair<WireStatement, Token[]>> Evidence { get; }

    /// <summary>Keeps a token from a snapshot without verifying it again.</summary>
    /// <returns>False if the plan has no such token.</returns>
    bool Restore(WireStatement statement, Token token);
}
