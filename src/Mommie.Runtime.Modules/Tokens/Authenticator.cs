using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens.Lines;
using Mommie.Runtime.Modules.Tokens.Mechanisms;
using Mommie.Runtime.Modules.Tokens.Texts;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Modules.Tokens;

/// <summary>What a token is about. A token of one kind is never one of another.</summary>
internal enum TokenKind
{
    /// <summary>A statement of its issuer.</summary>
    Statement,

    /// <summary>Everything that a sender put into one message.</summary>
    Message,

    /// <summary>Who is at the other end of a connection.</summary>
    Identity,

    /// <summary>All statements of a batch, for one receiver.</summary>
    Batch,

    /// <summary>The root of a tree over statements, each of which it stands for.</summary>
    Root,
}

/// <summary>The keys of one node, ready for use, and what tokens cover besides the text that they are about.</summary>
internal sealed class Authenticator : IDisposable
{
    private const string Format = "MOMMIE token 1";
    private const int ContextSize = SHA256.HashSizeInBytes + 2;
    private static readonly int Kinds = Enum.GetValues<TokenKind>().Length;

    private readonly Scheme[] schemes;
    private readonly PrincipalTable principals;
    private readonly KeyRing ring;
    private readonly int me;
    private readonly byte[][] contexts;
    private readonly TokenKey?[][] keys;
    private readonly long[] made;
    private readonly long[] tested;

    /// <summary>Takes the keys of a node.</summary>
    /// <param name="plan">The plan.</param>
    /// <param name="schemes">Its mechanisms.</param>
    /// <param name="principals">Its principals.</param>
    /// <param name="me">The node.</param>
    /// <param name="ring">Its keys.</param>
    public Authenticator(Plan plan, IReadOnlyList<Scheme> schemes, PrincipalTable principals, int me, KeyRing ring)
    {
        this.schemes = [.. schemes];
        this.principals = principals;
        this.me = me;
        this.ring = ring;
        keys = [.. schemes.Select(_ => new TokenKey?[principals.Count])];
        made = new long[schemes.Count];
        tested = new long[schemes.Count];
        contexts =
        [
            .. schemes.SelectMany(s =>
                Enum.GetNames<TokenKind>()
                    .Select(kind =>
                        Digest([
                            Format,
                            kind,
                            Fixes(s, "program") ? plan.ProgramHash : "",
                            Fixes(s, "deployment") ? plan.DeploymentHash : "",
                            Fixes(s, "epoch") ? plan.Epoch : "",
                            s.Mechanism.Name,
                            .. s.Group ?? [],
                        ])
                    )
            ),
        ];
    }

    /// <summary>How many signatures were checked.</summary>
    public long SignatureChecks { get; private set; }

    /// <summary>How many tokens were made and checked, by mechanism.</summary>
    public IReadOnlyList<TokenCount> Counts() =>
        [
            .. schemes
                .Where(s => !s.IsAttested)
                .Select(s => new TokenCount(s.Mechanism.Name, made[s.Number], tested[s.Number]))
                .GroupBy(c => c.Mechanism)
                .Select(g => new TokenCount(g.Key, g.Sum(c => c.Made), g.Sum(c => c.Checked))),
        ];

    /// <summary>Whether the node has a key of a scheme.</summary>
    /// <param name="scheme">The number of the scheme.</param>
    /// <param name="receiver">For whom; counts where the mechanism has a key for each pair.</param>
    /// <returns>Whether there is one.</returns>
    public bool HasKey(int scheme, int receiver) => KeyFor(scheme, me, receiver) is not null;

    /// <summary>Whether the node has the key to check an issuer's tokens of a scheme.</summary>
    public bool CanCheck(int scheme, int issuer) => KeyFor(scheme, issuer, me) is not null;

    /// <summary>Makes a token of this node.</summary>
    /// <param name="scheme">The number of the scheme.</param>
    /// <param name="kind">What it is about.</param>
    /// <param name="receiver">Whom it is for; counts where the mechanism has a key for each pair.</param>
    /// <param name="text">What is said.</param>
    /// <param name="token">Where to.</param>
    /// <exception cref="InvalidOperationException">The node has no such key.</exception>
    public void Make(int scheme, TokenKind kind, int receiver, ReadOnlySpan<byte> text, Span<byte> token)
    {
        var key = KeyFor(scheme, me, receiver)
            ?? throw new InvalidOperationException(
                $"{principals[me]} has no {schemes[scheme].Mechanism.Name} key for {principals[receiver]}"
            );
        Span<byte> context = stackalloc byte[ContextSize];
        Fill(context, scheme, kind, receiver);
        made[scheme]++;
        key.Make(context, Fixed(schemes[scheme], kind, text), token);
    }

    /// <summary>Checks a token that was made for this node, or for all.</summary>
    /// <param name="scheme">The number of the scheme.</param>
    /// <param name="kind">What it is about.</param>
    /// <param name="issuer">Who is said to have made it.</param>
    /// <param name="text">What is said.</param>
    /// <param name="token">The token.</param>
    /// <returns>Whether it is good.</returns>
    public bool Check(int scheme, TokenKind kind, int issuer, ReadOnlySpan<byte> text, ReadOnlySpan<byte> token)
    {
        if (KeyFor(scheme, issuer, me) is not { } key)
        {
            return false;
        }

        SignatureChecks += schemes[scheme].IsSignature ? 1 : 0;
        tested[scheme]++;
        Span<byte> context = stackalloc byte[ContextSize];
        Fill(context, scheme, kind, me);
        return key.Check(context, Fixed(schemes[scheme], kind, text), token);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var key in keys.SelectMany(k => k))
        {
            key?.Dispose();
        }
    }

    // Every part says how long it is, so that two lists of parts never are one text.
    private static byte[] Digest(IEnumerable<string> parts)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Span<byte> length = stackalloc byte[4];
        foreach (var part in parts)
        {
            var bytes = Encoding.UTF8.GetBytes(part);
            BinaryPrimitives.WriteInt32LittleEndian(length, bytes.Length);
            hash.AppendData(length);
            hash.AppendData(bytes);
        }

        return hash.GetHashAndReset();
    }

    private void Fill(Span<byte> context, int scheme, TokenKind kind, int receiver)
    {
        contexts[(scheme * Kinds) + (int)kind].CopyTo(context);
        BinaryPrimitives.WriteUInt16LittleEndian(
            context[SHA256.HashSizeInBytes..],
            schemes[scheme].IsShown || schemes[scheme].Mechanism.Covers is not null ? ushort.MaxValue : (ushort)receiver
        );
    }

    private static bool Fixes(Scheme scheme, string part) => scheme.Mechanism.Covers?.Contains(part) != false;

    // What a token is over: all that is said, but for what its description leaves out.
    private static ReadOnlySpan<byte> Fixed(Scheme scheme, TokenKind kind, ReadOnlySpan<byte> text)
    {
        if (scheme.Mechanism.Covers is null || kind != TokenKind.Statement)
        {
            return text;
        }

        var reader = new ByteReader(text);
        if (!StatementText.TryRead(ref reader, ushort.MaxValue, ushort.MaxValue, out var statement))
        {
            return text;
        }

        var part = new ByteWriter();
        part.Short(Fixes(scheme, "issuer") ? statement.Issuer : 0);
        part.Short(Fixes(scheme, "type") ? statement.RecordType : 0);
        part.Bytes(Fixes(scheme, "V") ? statement.Verifiers.Bytes : default);
        part.Short(StatementText.Anyone);
        if (Fixes(scheme, "A"))
        {
            part.Short(statement.IsForAnyone ? 1 : 0);
            part.Bytes(statement.Auditors.Bytes);
        }

        part.Short(StatementText.Anyone);
        part.Bytes(Fixes(scheme, "content") ? statement.Record : default);
        return part.Written;
    }

    private TokenKey? KeyFor(int scheme, int issuer, int receiver)
    {
        var mechanism = schemes[scheme].Mechanism;
        var whose = mechanism.Keys switch
        {
            PlanKeys.Pair => issuer == me ? receiver : issuer,
            PlanKeys.Issuer => issuer,
            PlanKeys.Verifier => receiver,
            _ => 0,
        };
        if (keys[scheme][whose] is { } known)
        {
            return known;
        }

        var name = mechanism.Keys switch
        {
            PlanKeys.Pair => PlannedKey.OfPair(mechanism.Name, principals[me].Name, principals[whose].Name),
            PlanKeys.Issuer or PlanKeys.Verifier => PlannedKey.OfIssuer(mechanism.Name, principals[whose].Name),
            _ => PlannedKey.OfGroup(mechanism.Name, schemes[scheme].Group!),
        };
        return ring.Find(name) is not { } material
            ? null
            : keys[scheme][whose] = material.Simulated is { } common
                ? new SimulatedKey(common, material.Secret is not null)
                : mechanism.Open(material);
    }
}
