using Mommie.Runtime.Modules.Tokens.Attesting;
using Mommie.Runtime.Modules.Tokens.Batches;
using Mommie.Runtime.Modules.Tokens.Lines;
using Mommie.Runtime.Modules.Tokens.Mechanisms;
using Mommie.Runtime.Modules.Tokens.Texts;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Modules.Tokens;

/// <summary>
/// Reads and checks what <see cref="Sealer"/> writes. Nothing is kept of a message that is refused, except that a party attests
/// each statement as soon as it has authenticated it.
/// </summary>
internal sealed partial class Opener(NotaryParts parts) : IDisposable
{
    /// <summary>The one refusal that a retransmission can overcome.</summary>
    public const string EvidenceQuotaFull = "the evidence quota of its issuer is full";

    private const string Malformed = "it is no message";
    private const string Unattested = "too few have attested it";
    private const string Unconvincing = "its evidence does not convince this node";
    private const string Unanswered = "nobody answers for what it cites";

    private readonly List<Opened> opened = [];
    private readonly List<int> verified = [];
    private readonly List<int> covered = [];
    private readonly List<Lack> lacks = [];
    private readonly HashSet<string> attested = [];
    private readonly Sha256 hash = new();
    private readonly RootCheck tokens = new(parts);
    private readonly bool isTrustedParty = !parts.Lines.Programs.Contains(parts.Me);

    /// <summary>The number of the issuer that a message names, unverified. A batch has only one.</summary>
    /// <returns>Null if the message is malformed.</returns>
    public static int? ClaimedIssuer(ReadOnlySpan<byte> message)
    {
        var statement = new ByteReader(
            message switch
            {
                [Sealer.Single, .. var rest] => rest,
                [Sealer.Batch, _, _, _, _, .. var afterLength] => afterLength,
                _ => [],
            }
        );
        return statement.Short(out var issuer) ? issuer : null;
    }

    /// <summary>Reads and checks a message.</summary>
    /// <param name="message">The bytes.</param>
    /// <param name="channel">The principal at the other end of an authenticated channel; -1 where there is none.</param>
    /// <param name="statements">Takes the statements.</param>
    /// <returns>Null, or why the message is refused.</returns>
    public string? Open(ReadOnlySpan<byte> message, int channel, ICollection<OpenedStatement> statements)
    {
        opened.Clear();
        covered.Clear();
        lacks.Clear();
        attested.Clear();
        var refusal =
            message.IsEmpty ? Malformed
            : message[0] == Sealer.Single ? ReadSingle(message[1..], channel)
            : message[0] == Sealer.Batch ? ReadBatch(message[1..], channel)
            : Malformed;
        refusal = NoteShortfall(refusal);
        if (refusal is null)
        {
            opened.RemoveAll(static o => o.IsWitnessed);
            foreach (var each in opened)
            {
                var isNew = false;
                foreach (var token in each.Evidence)
                {
                    isNew |= parts.Keep(each.Payer, each.Statement, token);
                }

                if (each.Statement.RecordType == parts.Codec.Attestation && parts.Attestations is { } others)
                {
                    isNew |= others.Told(each.Issuer, parts.Codec.Read(each.Statement.Record.Span));
                }

                statements.Add(new(each.Statement, each.IsCited) { HasNewEvidence = isNew });
            }
        }

        opened.Clear();
        return refusal;
    }

    /// <summary>Attests the statement of a message again, if its line convinces this node. Nothing is opened.</summary>
    /// <param name="message">The bytes of a message with one statement.</param>
    /// <param name="channel">As for <see cref="Open"/>.</param>
    public void Remind(ReadOnlySpan<byte> message, int channel)
    {
        var reader = new ByteReader(message is [Sealer.Single, .. var rest] ? rest : []);
        var refusal = Malformed;
        if (TryRead(ref reader, out var text, out var list) && text.Issuer != parts.Me)
        {
            refusal = Accept(text, list, text.Issuer == channel, attestsAgain: true);
        }

        NoteShortfall(refusal);
    }

    /// <inheritdoc/>
    public void Dispose() => hash.Dispose();

    // A message waits only if nothing else is wrong with it.
    private string? NoteShortfall(string? refusal)
    {
        var waits = refusal is null && lacks.Count > 0;
        parts.Attestations?.Shortfall = waits ? new([.. lacks], [.. attested]) : null;
        return waits ? Unattested : refusal;
    }

    private string? ReadSingle(ReadOnlySpan<byte> message, int channel)
    {
        var reader = new ByteReader(message);
        if (!TryRead(ref reader, out var text, out var list))
        {
            return Malformed;
        }

        if (OpenOwn(text, list, channel) is { } refusal)
        {
            return refusal;
        }

        var (issuer, end) = (text.Issuer, reader.Position);
        if (!reader.Int(out var count))
        {
            return Malformed;
        }

        if (count > 0)
        {
            if (!TryReadToken(ref reader, true, out var scheme, out var token))
            {
                return Malformed;
            }

            if (
                !IsAnsweredBy(channel, issuer)
                && (
                    scheme != parts.Identity(issuer, parts.Me)
                    || !parts.Authenticator.Check(
                        scheme,
                        TokenKind.Message,
                        issuer,
                        hash.Of(message[..end], reader.Rest),
                        token
                    )
                )
            )
            {
                return Unanswered;
            }
        }

        return ReadCited(ref reader, count, channel) ?? (reader.IsAtEnd ? null : Malformed);
    }

    // The tokens over the batch come first: they stand for those of the statements in it, which are all of one issuer.
    private string? ReadBatch(ReadOnlySpan<byte> message, int channel)
    {
        var reader = new ByteReader(message);
        if (!reader.Int(out var length) || !reader.Bytes(length, out var batch) || !reader.Short(out var count))
        {
            return Malformed;
        }

        var statements = new ByteReader(batch);
        if (!TryRead(ref statements, out var first, out _))
        {
            return Malformed;
        }

        for (var i = 0; i < count; i++)
        {
            if (
                !TryReadToken(ref reader, false, out var scheme, out var token)
                || (covered.Count > 0 && covered[^1] >= scheme)
                || (parts.Lines.Schemes[scheme].IsShown && scheme != parts.Identity(first.Issuer, parts.Me))
            )
            {
                return Malformed;
            }

            if (!parts.Authenticator.Check(scheme, TokenKind.Batch, first.Issuer, hash.Of(batch, default), token))
            {
                return "the token over the batch is wrong";
            }

            covered.Add(scheme);
        }

        statements = new ByteReader(batch);
        while (!statements.IsAtEnd)
        {
            if (!TryRead(ref statements, out var text, out var list) || !statements.Int(out count))
            {
                return Malformed;
            }

            // This must precede OpenOwn, which takes the batch's MACs for the statement's own and may attest it at once.
            // Refusing the batch afterwards would not take that attestation back.
            var issuer = text.Issuer;
            if (issuer != first.Issuer)
            {
                return "it is a batch of several issuers";
            }

            var refusal = OpenOwn(text, list, channel);
            if (refusal is not null)
            {
                return refusal;
            }

            if (count > 0 && !IsAnsweredBy(channel, issuer) && !covered.Contains(parts.Identity(issuer, parts.Me)))
            {
                return Unanswered;
            }

            refusal = ReadCited(ref statements, count, channel);
            if (refusal is not null)
            {
                return refusal;
            }
        }

        return reader.IsAtEnd ? null : Malformed;
    }

    // The statement that a message is about.
    private string? OpenOwn(in StatementText text, in TokenList list, int channel)
    {
        var issuer = text.Issuer;
        return issuer == parts.Me ? "it has this node itself as its issuer"
            : text.Verifiers.Contains(parts.Me) ? Verify(text, list, issuer == channel)
            : !parts.Rules.IsAttester(text, parts.Me) ? Audit(text, list, issuer)
            : text.IsAuditor(parts.Me) ? AttestAndAudit(text, list, issuer == channel)
            : Witness(text, list, issuer == channel);
    }

    // What the last statement cites; it comes to stand before it.
    private string? ReadCited(ref ByteReader reader, int count, int channel)
    {
        if (count == 0)
        {
            return null;
        }

        var place = opened.Count - 1;
        for (var i = 0; i < count; i++)
        {
            if (!TryRead(ref reader, out var cited, out var list))
            {
                return Malformed;
            }

            // Who only attests a statement needs no evidence for what it cites.
            if (opened[place].IsWitnessed || NeedsNoEvidence(cited))
            {
                continue;
            }

            var refusal =
                cited.Issuer == parts.Me
                    ? "it cites a statement of this node itself"
                    : AuditCited(cited, list, opened[place].Issuer, channel);
            if (refusal is not null)
            {
                return refusal;
            }

            opened[^1] = opened[^1] with { IsCited = true };
        }

        var own = opened[place];
        opened.RemoveAt(place);
        opened.Add(own);
        return null;
    }

    // A Plain line leaves no evidence. But the issuer can cite its statement to a verifier, which accepts it as it would directly.
    private string? AuditCited(in StatementText text, in TokenList list, int citer, int channel)
    {
        var lacked = lacks.Count;
        var refusal = Audit(text, list, citer);
        if (refusal != Unconvincing || text.Issuer != citer || !text.Verifiers.Contains(parts.Me))
        {
            return refusal;
        }

        lacks.RemoveRange(lacked, lacks.Count - lacked);
        return Verify(text, list, citer == channel);
    }

    // The carrier's issuer pays for its citations, so no other end of a channel may add any. Earlier releases let it.
    private bool IsAnsweredBy(int channel, int issuer) =>
        channel == issuer || (channel >= 0 && parts.Authenticator.IsRecalling);

    // A code for this node alone authenticates whatever it is over. What others can check is evidence for each statement, and
    // has to be there for each: over a batch it only shows who answers for it.
    private bool Covers(int scheme) => !parts.Lines.Schemes[scheme].IsShown && covered.Contains(scheme);

    private bool TryReadToken(ref ByteReader reader, bool mayBeNone, out int scheme, out ReadOnlySpan<byte> token)
    {
        token = default;
        return reader.Short(out scheme)
            && (
                scheme < parts.Lines.Schemes.Count
                    ? reader.Bytes(parts.Lines.Schemes[scheme].Mechanism.TokenSize, out token)
                    : mayBeNone && scheme == Sealer.NoToken
            );
    }

    private bool TryRead(ref ByteReader reader, out StatementText text, out TokenList tokens)
    {
        tokens = default;
        return parts.Codec.TryRead(ref reader, out text)
            && TokenList.TryRead(ref reader, parts.Lines.Schemes, out tokens)
            && (text.RecordType != parts.Codec.Attestation || parts.Authenticator.IsRecalling || IsFirstHand(text));
    }

    // Obligations cover an attestation on its party's line to this node, and not as evidence under the lines to other principals.
    // Only the party's own connection brings its ticket.
    private bool IsFirstHand(in StatementText attestation) =>
        attestation.IsForNoOne
        && (parts.Attestations?.Sender is not { } sender || sender == parts.Codec.PrincipalOf(attestation.Issuer));

    // As a verifier: by the line from the issuer, and with evidence for the auditors.
    private string? Verify(in StatementText text, in TokenList list, bool byChannel)
    {
        if (Accept(text, list, byChannel) is { } refusal)
        {
            return refusal;
        }

        if (text.IsForNoOne)
        {
            if (list.Count != verified.Count)
            {
                return "it has more tokens than it needs";
            }

            opened.Add(new(parts.Codec.Statement(text), text.Issuer, []));
            return null;
        }

        foreach (var scheme in covered)
        {
            if (Covers(scheme) && !verified.Contains(scheme))
            {
                verified.Add(scheme);
            }
        }

        return Take(text, list, text.Issuer, asVerifier: true, byChannel);
    }

    // As one who is told so that it can attest it.
    private string? Witness(in StatementText text, in TokenList list, bool byChannel)
    {
        var refusal = Accept(text, list, byChannel);
        if (refusal is null)
        {
            opened.Add(new(parts.Codec.Statement(text), text.Issuer, []) { IsWitnessed = true });
        }

        return refusal;
    }

    // The evidence may be this node's own attestation, so it must attest before it can be convinced.
    private string? AttestAndAudit(in StatementText text, in TokenList list, bool byChannel)
    {
        // Evidence is still accepted in place of the node's own token, because its log may hold such a message.
        if (NeedsNoEvidence(text))
        {
            return Witness(text, list, byChannel) is null ? null : Audit(text, list, text.Issuer);
        }

        Accept(text, list, byChannel);
        return Audit(text, list, text.Issuer);
    }

    // Under ANYONE, tokens and attestations are created only for the members of roles. A trusted party runs no program, so it
    // has no use for them.
    private bool NeedsNoEvidence(in StatementText text) => text.IsForAnyone && isTrustedParty;

    // By the line from the issuer alone.
    private string? Accept(in StatementText text, in TokenList list, bool byChannel, bool attestsAgain = false)
    {
        if (parts.Lines.Authentication(text.LineType, text.Issuer, parts.Me) is not { } line)
        {
            return "no line of [Authentication] concerns it";
        }

        verified.Clear();
        var (accepted, lacked) = (false, lacks.Count);
        foreach (var scheme in line.Schemes)
        {
            if (scheme == Scheme.Channel)
            {
                accepted |= byChannel;
            }
            else if (list.TryFind(scheme, out var token))
            {
                var isGood = parts.Lines.Schemes[scheme].IsAttested
                    ? IsSaid(scheme, text) || TryAwait(scheme, text)
                    : tokens.IsGood(scheme, text, token);
                if (!isGood)
                {
                    return "its token is wrong";
                }

                verified.Add(scheme);
                accepted = true;
            }
            else
            {
                accepted |= Covers(scheme);
            }
        }

        if (!accepted)
        {
            return "it has no token that this node accepts";
        }

        if (lacks.Count == lacked)
        {
            parts.Attestations?.Heard(text, attestsAgain);
        }

        return null;
    }

    // As an auditor: by evidence alone.
    private string? Audit(in StatementText text, in TokenList list, int payer)
    {
        if (!text.IsAuditor(parts.Me))
        {
            return "it is not for this node";
        }

        verified.Clear();
        return Take(text, list, payer, asVerifier: false, byChannel: false);
    }

    private readonly record struct Opened(WireStatement Statement, int Issuer, Token[] Evidence)
    {
        /// <summary>Whose quota its evidence is charged to.</summary>
        public int Payer { get; init; }

        public bool IsCited { get; init; }

        public bool IsWitnessed { get; init; }
    }
}
