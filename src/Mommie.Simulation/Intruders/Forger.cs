using System.Buffers;
using System.Security.Cryptography;
using Mommie.Runtime;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Modules.Tokens.Lines;
using Mommie.Runtime.Modules.Tokens.Texts;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Simulation;

/// <summary>
/// Writes messages in the name of others, with the keys of a liar, or without any. A token for which it has no key is noise.
/// </summary>
internal sealed class Forger : IDisposable
{
    private readonly NotaryParts parts;
    private readonly Sealer sealer;
    private readonly Dice dice;
    private readonly List<int> needed = [];

    /// <summary>Makes a forger.</summary>
    /// <param name="system">The program and its deployment.</param>
    /// <param name="liar">Whose keys it has; null for somebody on the network.</param>
    /// <param name="dice">Make its noise.</param>
    internal Forger(SimulatedSystem system, Principal? liar, Dice dice)
    {
        Liar = liar;
        this.dice = dice;
        var principals = new PrincipalTable(system.Plan.Principals.Select(p => new Principal(p.Name)));
        var number = liar is { } name && principals.TryGetNumber(name, out var found) ? found : 0;
        parts = new(
            system.Plan,
            system.Program.RecordTypes,
            principals,
            number,
            system.Keys.Of(liar?.Name ?? ""),
            long.MaxValue
        );
        sealer = new(parts);
    }

    /// <summary>Whose keys it has; null for somebody on the network.</summary>
    internal Principal? Liar { get; }

    /// <summary>The mechanisms for which it had a key when it last forged something.</summary>
    internal List<string> Keys { get; } = [];

    /// <summary>Reads what a message is about, and its tokens.</summary>
    /// <returns>Null where it is no message with one statement.</returns>
    internal SingleMessage? Read(ReadOnlySpan<byte> message) =>
        SingleMessage.Read(parts.Codec, parts.Lines.Schemes, message);

    /// <summary>A message that is about a statement of another, with the tokens that it needs.</summary>
    internal byte[] Forge(WireStatement statement, Principal receiver) =>
        Message(statement, Tokens(statement, receiver, evidenceAlone: false));

    /// <summary>A message that is about a statement, with tokens from elsewhere.</summary>
    internal byte[] Message(WireStatement statement, byte[] tokens) =>
        new SingleMessage(statement, tokens).Write(parts.Codec);

    /// <summary>Tokens of which one is left out or replaced by noise.</summary>
    internal byte[] Spoil(byte[] tokens)
    {
        var reader = new ByteReader(tokens);
        if (!TokenList.TryRead(ref reader, parts.Lines.Schemes, out var list) || list.Count == 0)
        {
            return tokens;
        }

        var (spoiled, isLeftOut) = (dice.Next(list.Count), dice.Next(2) == 0);
        var writer = new ByteWriter();
        writer.Short(list.Count - (isLeftOut ? 1 : 0));
        foreach (var token in list)
        {
            var scheme = parts.Lines.Schemes[token.Scheme];
            if (spoiled-- != 0)
            {
                TokenList.Write(writer, scheme, token.Bytes);
            }
            else if (!isLeftOut)
            {
                writer.Short(token.Scheme);
                Noise(writer.Take(scheme.Mechanism.TokenSize));
            }
        }

        return writer.Written.ToArray();
    }

    /// <summary>A message of the liar that cites a statement of another.</summary>
    /// <param name="own">What the liar says.</param>
    /// <param name="statement">What it cites.</param>
    /// <param name="tokens">The evidence; null for what the liar can make.</param>
    /// <param name="receiver">Whom it wants to convince.</param>
    internal byte[] Cite(WireStatement own, WireStatement statement, byte[]? tokens, Principal receiver)
    {
        var reader = new ByteReader(tokens ?? Tokens(statement, receiver, evidenceAlone: true));
        var issuer = parts.Codec.NumberOf(statement.Issuer);
        if (TokenList.TryRead(ref reader, parts.Lines.Schemes, out var list))
        {
            foreach (var token in list)
            {
                // What was made for one receiver shows nothing to another.
                if (parts.Lines.Schemes[token.Scheme].IsShown)
                {
                    parts.Store.Keep(issuer, statement, new(token.Scheme, token.Bytes.ToArray()));
                }
            }
        }

        return Seal(own, [statement], receiver);
    }

    /// <summary>A batch under the Byzantine node's own MACs, in which another issuer's statement follows one of its own.</summary>
    /// <returns>Null if the node has no line to the receiver for that record type.</returns>
    internal byte[]? MixedBatch(WireStatement statement, Principal receiver)
    {
        var to = parts.Codec.NumberOf(receiver);
        if (Liar is not { } issuer || parts.Lines.Authentication(statement.RecordType, parts.Me, to) is null)
        {
            return null;
        }

        // An entry of a batch is a single message without its first byte.
        WireStatement own = new(issuer, ValueSet.Of(receiver), Auditors.NoOne, statement.RecordType, statement.Record);
        byte[] entries = [.. Seal(own, [], receiver).AsSpan(1), .. Message(statement, tokens: [0, 0]).AsSpan(1)];
        var macs = parts.Lines.Schemes.Where(scheme => !scheme.IsShown && Holds(scheme, to)).ToList();

        var writer = new ByteWriter();
        writer.Take(1)[0] = Sealer.Batch;
        writer.Int(entries.Length);
        writer.Bytes(entries);
        writer.Short(macs.Count);
        foreach (var mac in macs)
        {
            writer.Short(mac.Number);
            var token = writer.Take(mac.Mechanism.TokenSize);
            parts.Authenticator.Make(mac.Number, TokenKind.Batch, to, SHA256.HashData(entries), token);
        }

        return writer.Written.ToArray();
    }

    /// <summary>What the liar says to a receiver so that it takes a statement for said; null where nobody asks the liar.</summary>
    internal byte[]? Attest(WireStatement statement, Principal receiver) =>
        AttestationsOf(statement, receiver).Find(a => a.Issuer == Liar) is { } own ? Seal(own, [], receiver) : null;

    /// <summary>What each attesting party would tell a receiver about a statement.</summary>
    internal List<WireStatement> AttestationsOf(WireStatement statement, Principal receiver)
    {
        var text = parts.Read(statement);
        var attesters = parts.Rules.Attested(text).SelectMany(s => parts.Lines.Schemes[s].Attesters).Distinct().Order();
        var whole = text.Whole.ToArray();
        return
        [
            .. attesters.Select(party => new WireStatement(
                parts.Codec.PrincipalOf(party),
                ValueSet.Of(receiver),
                Auditors.NoOne,
                parts.Codec.Attestation,
                whole
            )),
        ];
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        sealer.Dispose();
        parts.Dispose();
    }

    /// <summary>A message of the liar in its own name.</summary>
    internal byte[] Seal(WireStatement statement, IReadOnlyList<WireStatement> citing, Principal receiver)
    {
        var message = new ArrayBufferWriter<byte>();
        sealer.Seal(statement, citing, parts.Codec.NumberOf(receiver), message);
        return message.WrittenSpan.ToArray();
    }

    private byte[] Tokens(WireStatement statement, Principal receiver, bool evidenceAlone)
    {
        Keys.Clear();
        var to = parts.Codec.NumberOf(receiver);
        var text = parts.Read(statement);
        parts.Rules.Needed(text, to, needed);
        if (evidenceAlone)
        {
            needed.RemoveAll(s => !parts.Lines.Schemes[s].IsShown);
        }

        var writer = new ByteWriter();
        writer.Short(needed.Count);
        foreach (var number in needed)
        {
            var scheme = parts.Lines.Schemes[number];
            writer.Short(number);
            var token = writer.Take(scheme.Mechanism.TokenSize);
            if (Holds(scheme, to))
            {
                parts.Authenticator.Make(number, TokenKind.Statement, to, text.Whole, token);
                Keys.Add(scheme.Mechanism.Name);
            }
            else
            {
                Noise(token);
            }
        }

        return writer.Written.ToArray();
    }

    // A liar's own signature in another's name is noise, too.
    private bool Holds(Scheme scheme, int receiver) =>
        Liar is not null
        && scheme.Mechanism.Keys is PlanKeys.Pair or PlanKeys.Group or PlanKeys.Verifier
        && parts.Authenticator.HasKey(scheme.Number, receiver);

    private void Noise(Span<byte> token)
    {
        for (var i = 0; i < token.Length; i++)
        {
            token[i] = (byte)dice.Next(256);
        }
    }
}
