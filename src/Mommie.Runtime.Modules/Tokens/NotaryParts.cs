using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens.Attesting;
using Mommie.Runtime.Modules.Tokens.Lines;
using Mommie.Runtime.Modules.Tokens.Opening;
using Mommie.Runtime.Modules.Tokens.Texts;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Modules.Tokens;

/// <summary>What sealing and opening share.</summary>
internal sealed class NotaryParts : IDisposable
{
    private readonly Dictionary<(int, int), int> identities = [];
    private readonly ByteWriter text = new();

    /// <summary>Reads a plan for a node.</summary>
    /// <param name="plan">The plan, without a problem.</param>
    /// <param name="recordTypes">The names of the program's record types.</param>
    /// <param name="principals">Its principals.</param>
    /// <param name="me">The node.</param>
    /// <param name="keys">Its keys.</param>
    /// <param name="budget">How many bytes of evidence are kept for each issuer.</param>
    /// <param name="cacheEntries">The most entries of any cache.</param>
    public NotaryParts(
        Plan plan,
        IReadOnlyList<string> recordTypes,
        PrincipalTable principals,
        int me,
        KeyRing keys,
        long budget,
        int cacheEntries = Notary.DefaultCacheEntries
    )
    {
        Me = me;
        CacheEntries = cacheEntries;
        Lines = new(plan, principals, recordTypes);
        Rules = new(Lines);
        Codec = new(principals, recordTypes.Count);
        Statements = new(Codec);
        Store = new(principals, budget);
        Authenticator = new(plan, Lines.Schemes, principals, me, keys);
        Attestations = Lines.HasAttesters ? new(this, principals.Count) : null;
    }

    /// <summary>The node.</summary>
    public int Me { get; }

    /// <summary>The most entries of any cache.</summary>
    public int CacheEntries { get; }

    /// <summary>The lines of the plan.</summary>
    public LineTable Lines { get; }

    /// <summary>What they ask for.</summary>
    public TokenRules Rules { get; }

    /// <summary>The bytes of statements.</summary>
    public StatementCodec Codec { get; }

    /// <summary>Makes the statements of incoming messages.</summary>
    public StatementFactory Statements { get; }

    /// <summary>The evidence that the node holds.</summary>
    public EvidenceStore Store { get; }

    /// <summary>Its keys.</summary>
    public Authenticator Authenticator { get; }

    /// <summary>What others attest; null where the plan relies on nobody for that.</summary>
    public Attestations? Attestations { get; }

    /// <summary>The bytes of a statement; good until the next call.</summary>
    /// <param name="statement">The statement.</param>
    /// <returns>Its text.</returns>
    public StatementText Read(WireStatement statement)
    {
        text.Clear();
        Codec.Write(statement, text);
        return Codec.Read(text.Written);
    }

    /// <inheritdoc cref="EvidenceStore.Keep"/>
    public bool Keep(int payer, WireStatement statement, Token token)
    {
        if (Lines.Schemes[token.Scheme].IsAttested)
        {
            Attestations!.Hold(statement);
        }

        return Store.Keep(payer, statement, token);
    }

    /// <summary>The scheme by which one principal proves to another who it is.</summary>
    /// <param name="sender">Who proves it.</param>
    /// <param name="receiver">To whom.</param>
    /// <returns>As <see cref="LineTable.Identity"/>.</returns>
    public int Identity(int sender, int receiver)
    {
        if (!identities.TryGetValue((sender, receiver), out var scheme))
        {
            scheme = Lines.Identity(sender, receiver);
            identities.Add((sender, receiver), scheme);
        }

        return scheme;
    }

    /// <inheritdoc/>
    public void Dispose() => Authenticator.Dispose();
}
