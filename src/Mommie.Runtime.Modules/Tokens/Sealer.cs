using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using Mommie.Runtime.Modules.Tokens.Lines;
using Mommie.Runtime.Modules.Tokens.Mechanisms;
using Mommie.Runtime.Modules.Tokens.Texts;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Modules.Tokens;

/// <summary>
/// Writes messages of two forms. A single one: its number; a statement with its tokens; how many statements it cites; where it
/// cites some, a token over the message; the cited statements with their tokens. A batch: its number; the length of what
/// follows up to the tokens over it; each statement with its tokens, how many it cites, and those; the tokens over the batch.
/// </summary>
internal sealed class Sealer(NotaryParts parts) : IDisposable
{
    /// <summary>The first byte of a message with one statement.</summary>
    public const byte Single = 1;

    /// <summary>The first byte of a message with a batch of statements.</summary>
    public const byte Batch = 2;

    /// <summary>Stands in the place of a scheme where no token follows.</summary>
    public const int NoToken = ushort.MaxValue;

    private readonly StatementWriter writer = new(parts);
    private readonly ByteWriter text = new();
    private readonly ByteWriter main = new();
    private readonly ByteWriter cited = new();
    private readonly Sha256 hash = new();
    private readonly byte[] digest = new byte[SHA256.HashSizeInBytes];
    private readonly List<int> covered = [];

    // The last token over a message: it serves for the next receiver, too.
    private (TokenKind Kind, Token Token) lastOverMessage = (default, new(Scheme.Channel, []));

    /// <summary>Writes a message with one statement.</summary>
    /// <param name="statement">A statement of this node.</param>
    /// <param name="citing">What it cites.</param>
    /// <param name="receiver">Whom the message is for.</param>
    /// <param name="message">Where to.</param>
    public void Seal(
        WireStatement statement,
        IReadOnlyList<WireStatement> citing,
        int receiver,
        IBufferWriter<byte> message
    )
    {
        main.Clear();
        cited.Clear();
        writer.Write(statement, receiver, main);
        var count = citing.Count == 0 ? 0 : writer.Cite(statement, citing, receiver, cited);

        var start = message.GetSpan(1 + main.Length + 4);
        start[0] = Single;
        main.Written.CopyTo(start[1..]);
        BinaryPrimitives.WriteInt32LittleEndian(start[(1 + main.Length)..], count);
        message.Advance(1 + main.Length + 4);
        if (count > 0)
        {
            text.Clear();
            var scheme = parts.Identity(parts.Me, receiver);
            if (scheme == Scheme.Channel)
            {
                text.Short(NoToken);
            }
            else
            {
                AnswerFor(scheme, TokenKind.Message, receiver);
            }

            message.Write(text.Written);
            message.Write(cited.Written);
        }
    }

    /// <summary>Writes a message with several statements.</summary>
    /// <param name="batch">Statements of this node, each with what it cites.</param>
    /// <param name="receiver">Whom the message is for.</param>
    /// <param name="message">Where to.</param>
    public void Seal(IReadOnlyList<Sealing> batch, int receiver, IBufferWriter<byte> message)
    {
        writer.Prepare(batch, receiver);
        main.Clear();
        covered.Clear();
        foreach (var (statement, citing) in batch)
        {
            writer.Write(statement, receiver, main, covered);
            cited.Clear();
            var count = citing.Count == 0 ? 0 : writer.Cite(statement, citing, receiver, cited);
            main.Int(count);
            main.Bytes(cited.Written);
            if (
                count > 0
                && parts.Identity(parts.Me, receiver) is var identity
                && identity != Scheme.Channel
                && !covered.Contains(identity)
            )
            {
                covered.Add(identity);
            }
        }

        cited.Clear();
        text.Clear();
        covered.Sort();
        text.Short(covered.Count);
        foreach (var scheme in covered)
        {
            AnswerFor(scheme, TokenKind.Batch, receiver);
        }

        var start = message.GetSpan(5);
        start[0] = Batch;
        BinaryPrimitives.WriteInt32LittleEndian(start[1..], main.Length);
        message.Advance(5);
        message.Write(main.Written);
        message.Write(text.Written);
    }

    /// <inheritdoc/>
    public void Dispose() => hash.Dispose();

    // The sender answers for all that it puts together, so that nobody else can make the receiver check it.
    private void AnswerFor(int scheme, TokenKind kind, int receiver)
    {
        text.Short(scheme);
        var token = text.Take(parts.Lines.Schemes[scheme].Mechanism.TokenSize);
        var over = hash.Of(main.Written, cited.Written);
        if (lastOverMessage.Kind == kind && lastOverMessage.Token.Scheme == scheme && over.SequenceEqual(digest))
        {
            lastOverMessage.Token.Bytes.CopyTo(token);
            return;
        }

        parts.Authenticator.Make(scheme, kind, receiver, over, token);
        if (parts.Lines.Schemes[scheme].IsShown)
        {
            over.CopyTo(digest);
            lastOverMessage = (kind, new(scheme, token.ToArray()));
        }
    }
}
