using System.Buffers;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens.Attesting;
using Mommie.Runtime.Modules.Tokens.Lines;
using Mommie.Runtime.Modules.Tokens.Texts;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Modules.Tokens;

/// <summary>
/// The tokens and the evidence of one node, as its plan says. What a token covers: the format, program, deployment and epoch, the
/// mechanism, whom it is for where the mechanism has a key for each pair, and the whole statement.
/// </summary>
/// <remarks>
/// A message whose sender is not known yet makes a node check <see cref="MostSignaturesOfStrangers"/> signatures at most: what it
/// cites is looked at only after its sender has answered for all of it, by a token or an authenticated channel.
/// </remarks>
public sealed class Notary : INotary, IEvidenceHolder, IDisposable
{
    /// <summary>How many signatures a message can make a node check before its sender is known.</summary>
    public const int MostSignaturesOfStrangers = 5;

    /// <summary>The default evidence quota of each issuer.</summary>
    internal const long DefaultEvidenceBytes = 256L << 20;

    /// <summary>The size of the largest caches.</summary>
    internal const int DefaultCacheEntries = 1 << 16;

    private readonly PrincipalTable principals;
    private readonly NotaryParts parts;
    private readonly Sealer sealer;
    private readonly Opener opener;
    private readonly ByteWriter text = new();

    /// <summary>Makes the notary of a node.</summary>
    /// <param name="plan">The plan.</param>
    /// <param name="recordTypes">The names of the program's record types: <see cref="NodeProgram.RecordTypes"/>.</param>
    /// <param name="me">The name of the node.</param>
    /// <param name="keys">Its keys.</param>
    /// <param name="evidencePerIssuer">How many bytes of evidence are kept for each issuer before more is refused. A NodeHost applies its own quotas instead.</param>
    /// <exception cref="ArgumentException">The plan has a problem, or the node is not in it.</exception>
    public Notary(
        Plan plan,
        IReadOnlyList<string> recordTypes,
        string me,
        KeyRing keys,
        long evidencePerIssuer = DefaultEvidenceBytes
    )
        : this(plan, recordTypes, me, keys, evidencePerIssuer, DefaultCacheEntries) { }

    /// <summary>Makes a notary whose caches hold at most a number of entries each.</summary>
    internal Notary(
        Plan plan,
        IReadOnlyList<string> recordTypes,
        string me,
        KeyRing keys,
        long evidencePerIssuer,
        int cacheEntries
    )
    {
        if (PlanCheck.Problem(plan) is { } problem)
        {
            throw new ArgumentException(problem, nameof(plan));
        }

        principals = new(plan.Principals.Select(p => new Principal(string.Intern(p.Name))));
        if (!principals.TryGetNumber(new(me), out var number))
        {
            throw new ArgumentException($"{me} is not a principal of the plan", nameof(me));
        }

        parts = new(plan, recordTypes, principals, number, keys, evidencePerIssuer, cacheEntries);
        sealer = new(parts);
        opener = new(parts);
    }

    /// <inheritdoc/>
    public Attestations? Attestations => parts.Attestations;

    /// <summary>How many signatures the node has checked.</summary>
    public long SignatureChecks => parts.Authenticator.SignatureChecks;

    /// <inheritdoc/>
    public IReadOnlyList<TokenCount> TokenCounts => parts.Authenticator.Counts();

    /// <summary>For how many statements the node holds evidence.</summary>
    public int EvidenceCount => parts.Store.Count;

    IEnumerable<HeldEvidence> IEvidenceHolder.Evidence =>
        parts.Store.All.Where(e => e.Statement.Issuer != principals[parts.Me]);

    /// <inheritdoc/>
    /// <exception cref="ArgumentException">The statement has another issuer, the receiver is the node itself, or somebody is not in the plan.</exception>
    public void Seal(
        WireStatement statement,
        IReadOnlyList<WireStatement> citing,
        Principal receiver,
        IBufferWriter<byte> message
    )
    {
        Check(statement, receiver);
        sealer.Seal(statement, citing, parts.Codec.NumberOf(receiver), message);
    }

    /// <inheritdoc/>
    /// <exception cref="ArgumentException">A statement has another issuer, the receiver is the node itself, or somebody is not in the plan.</exception>
    public void Seal(IReadOnlyList<Sealing> batch, Principal receiver, IBufferWriter<byte> message)
    {
        foreach (var (statement, _) in batch)
        {
            Check(statement, receiver);
        }

        sealer.Seal(batch, parts.Codec.NumberOf(receiver), message);
    }

    /// <inheritdoc/>
    public string? Open(ReadOnlySpan<byte> message, Principal? channel, ICollection<OpenedStatement> opened) =>
        opener.Open(message, NumberOf(channel), opened) is { } reason ? NotaryRefusal.Report(reason) : null;

    /// <inheritdoc/>
    public ReadOnlySpan<byte> TextOf(WireStatement statement)
    {
        text.Clear();
        parts.Codec.Write(statement, text);
        return text.Written;
    }

    /// <inheritdoc/>
    public string? Recall(ReadOnlySpan<byte> message, Principal? channel, ICollection<OpenedStatement> opened) =>
        opener.Replay(message, NumberOf(channel), opened)?.Describe();

    /// <inheritdoc/>
    public void Forget(WireStatement statement)
    {
        parts.Store.Forget(statement);
        parts.Attestations?.Forget(statement);
    }

    void IEvidenceHolder.LiftQuota() => parts.Store.Budget = long.MaxValue;

    bool IEvidenceHolder.Restore(HeldEvidence evidence)
    {
        var schemes = parts.Lines.Schemes;
        foreach (var token in evidence.Tokens)
        {
            if (
                evidence.Payer >= principals.Count
                || token.Scheme >= schemes.Count
                || token.Bytes.Length < schemes[token.Scheme].Mechanism.TokenSize
            )
            {
                return false;
            }

            parts.Keep(evidence.Payer, evidence.Statement, token);
        }

        return true;
    }

    /// <inheritdoc/>
    public void Identify(ReadOnlySpan<byte> challenge, Principal receiver, IBufferWriter<byte> proof)
    {
        var to = parts.Codec.NumberOf(receiver);
        var scheme = parts.Identity(parts.Me, to);
        if (scheme == Scheme.Channel)
        {
            return;
        }

        var size = parts.Lines.Schemes[scheme].Mechanism.TokenSize;
        parts.Authenticator.Make(
            scheme,
            TokenKind.Identity,
            to,
            Claim(parts.Me, to, challenge),
            proof.GetSpan(size)[..size]
        );
        proof.Advance(size);
    }

    /// <inheritdoc/>
    public bool Recognise(ReadOnlySpan<byte> challenge, Principal sender, ReadOnlySpan<byte> proof)
    {
        if (!principals.TryGetNumber(sender, out var from) || from == parts.Me)
        {
            return false;
        }

        var scheme = parts.Identity(from, parts.Me);
        return scheme != Scheme.Channel
            && proof.Length == parts.Lines.Schemes[scheme].Mechanism.TokenSize
            && parts.Authenticator.Check(scheme, TokenKind.Identity, from, Claim(from, parts.Me, challenge), proof);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        sealer.Dispose();
        opener.Dispose();
        parts.Dispose();
    }

    private int? NumberOf(Principal? channel) =>
        channel is { } end && principals.TryGetNumber(end, out var number) ? number : null;

    private void Check(WireStatement statement, Principal receiver)
    {
        if (statement.Issuer != principals[parts.Me])
        {
            throw new ArgumentException(
                $"{principals[parts.Me]} cannot authenticate a statement issued by {statement.Issuer}",
                nameof(statement)
            );
        }

        if (receiver == principals[parts.Me])
        {
            throw new ArgumentException($"{receiver} cannot send a statement to itself", nameof(receiver));
        }
    }

    private ReadOnlySpan<byte> Claim(int sender, int receiver, ReadOnlySpan<byte> challenge)
    {
        text.Clear();
        text.Short(sender);
        text.Short(receiver);
        text.Bytes(challenge);
        return text.Written;
    }
}
