using System.Runtime.InteropServices;
using Mommie.Runtime.Modules.Tokens.Batches;
using Mommie.Runtime.Modules.Tokens.Texts;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Modules.Tokens;

/// <summary>Writes statements with their tokens. A token that serves for several receivers is made once.</summary>
internal sealed class StatementWriter(NotaryParts parts)
{
    private const int MostRecent = 1 << 12;

    private readonly List<int> needed = [];
    private readonly HashSet<WireStatement> done = [];
    private readonly PathHasher hasher = new();

    // Tokens of statements for NOONE, of which no evidence is kept: they serve for their next receivers, too.
    private readonly Dictionary<WireStatement, List<Token>> recent = [];

    /// <summary>Writes a statement of this node.</summary>
    /// <param name="statement">The statement.</param>
    /// <param name="receiver">Whom it is for.</param>
    /// <param name="writer">Where to.</param>
    /// <param name="covered">
    /// Null, or takes the schemes with a key for each pair: one token over the batch stands for theirs, which are left out.
    /// </param>
    public void Write(WireStatement statement, int receiver, ByteWriter writer, List<int>? covered = null)
    {
        var read = parts.Read(statement);
        parts.Rules.Needed(read, receiver, needed);
        Write(statement, read, receiver, writer, covered);
    }

    /// <summary>Writes the statements that another one cites, as far as they convince its receiver.</summary>
    /// <param name="statement">The statement that cites.</param>
    /// <param name="citing">What it cites.</param>
    /// <param name="receiver">Whom it is for.</param>
    /// <param name="writer">Where to.</param>
    /// <returns>How many were written.</returns>
    public int Cite(WireStatement statement, IReadOnlyList<WireStatement> citing, int receiver, ByteWriter writer)
    {
        done.Clear();
        done.Add(statement);
        var count = 0;
        foreach (var each in citing)
        {
            // An issuer holds its own statements; each of the others goes along once.
            var issuer = parts.Codec.NumberOf(each.Issuer);
            if (issuer == receiver || !done.Add(each))
            {
                continue;
            }

            if (issuer == parts.Me ? WriteEvidence(each, receiver, writer) : WriteHeld(each, receiver, writer))
            {
                count++;
            }
        }

        return count;
    }

    /// <summary>
    /// Makes the tokens of a batch that others than one receiver can check: one for all statements that need the same scheme,
    /// over the root of a tree.
    /// </summary>
    /// <param name="batch">Statements of this node.</param>
    /// <param name="receiver">Whom they are for.</param>
    public void Prepare(IReadOnlyList<Sealing> batch, int receiver)
    {
        var trees = new SortedList<int, (List<WireStatement> Statements, ByteWriter Leaves)>();
        for (var i = 0; i < batch.Count; i++)
        {
            var statement = batch[i].Statement;
            var read = parts.Read(statement);
            parts.Rules.Needed(read, receiver, needed);
            foreach (var scheme in needed)
            {
                if (
                    parts.Lines.Schemes[scheme] is { IsShown: true, IsAttested: false }
                    && Known(statement, scheme) is null
                )
                {
                    if (!trees.TryGetValue(scheme, out var tree))
                    {
                        trees.Add(scheme, tree = ([], new()));
                    }

                    tree.Statements.Add(statement);
                    tree.Leaves.Bytes(hasher.Leaf(read.Whole));
                }
            }
        }

        foreach (var (scheme, (statements, leaves)) in trees)
        {
            if (statements.Count > 1)
            {
                SealRoot(scheme, statements, HashTree.Build(leaves.Written));
            }
        }
    }

    private void SealRoot(int scheme, List<WireStatement> statements, List<byte[]> levels)
    {
        var token = new byte[parts.Lines.Schemes[scheme].Mechanism.TokenSize];
        parts.Authenticator.Make(scheme, TokenKind.Root, parts.Me, levels[^1], token);
        for (var i = 0; i < statements.Count; i++)
        {
            Keep(statements[i], new(scheme, HashTree.TokenOf(levels, i, token)));
        }
    }

    private void Write(
        WireStatement statement,
        in StatementText read,
        int receiver,
        ByteWriter writer,
        List<int>? covered
    )
    {
        writer.Bytes(read.Whole);
        if (covered is not null)
        {
            MovePairwise(covered);
        }

        writer.Short(needed.Count);
        foreach (var scheme in needed)
        {
            if (parts.Lines.Schemes[scheme].IsShown)
            {
                TokenList.Write(writer, parts.Lines.Schemes[scheme], Made(read, statement, scheme));
            }
            else
            {
                writer.Short(scheme);
                var token = writer.Take(parts.Lines.Schemes[scheme].Mechanism.TokenSize);
                parts.Authenticator.Make(scheme, TokenKind.Statement, receiver, read.Whole, token);
            }
        }
    }

    private void MovePairwise(List<int> covered)
    {
        for (var i = needed.Count - 1; i >= 0; i--)
        {
            if (!parts.Lines.Schemes[needed[i]].IsShown)
            {
                if (!covered.Contains(needed[i]))
                {
                    covered.Add(needed[i]);
                }

                needed.RemoveAt(i);
            }
        }
    }

    private bool WriteEvidence(WireStatement statement, int receiver, ByteWriter writer)
    {
        var read = parts.Read(statement);
        parts.Rules.Needed(read, receiver, needed);
        var isVerified = read.Verifiers.Contains(receiver) && read.IsAuditor(receiver);
        if (!isVerified && !parts.Rules.Convinces(read, receiver, needed))
        {
            return false;
        }

        Write(statement, read, receiver, writer, null);
        return true;
    }

    private bool WriteHeld(WireStatement statement, int receiver, ByteWriter writer)
    {
        if (parts.Store.Find(statement) is not { } tokens)
        {
            return false;
        }

        var read = parts.Read(statement);
        needed.Clear();
        foreach (var token in tokens)
        {
            needed.Add(token.Scheme);
        }

        if (!parts.Rules.Convinces(read, receiver, needed))
        {
            return false;
        }

        writer.Bytes(read.Whole);
        writer.Short(tokens.Length);
        foreach (var token in tokens.Length > 1 ? [.. tokens.OrderBy(t => t.Scheme)] : tokens)
        {
            TokenList.Write(writer, parts.Lines.Schemes[token.Scheme], token.Bytes);
        }

        return true;
    }

    private byte[] Made(in StatementText read, WireStatement statement, int scheme)
    {
        if (parts.Lines.Schemes[scheme].IsAttested)
        {
            return [];
        }

        if (Known(statement, scheme) is { } known)
        {
            return known;
        }

        var token = new Token(scheme, new byte[parts.Lines.Schemes[scheme].Mechanism.TokenSize]);
        parts.Authenticator.Make(scheme, TokenKind.Statement, parts.Me, read.Whole, token.Bytes);
        Keep(statement, token);
        return token.Bytes;
    }

    private byte[]? Known(WireStatement statement, int scheme)
    {
        var tokens = IsForNoOne(statement)
            ? CollectionsMarshal.AsSpan(recent.GetValueOrDefault(statement))
            : parts.Store.Find(statement);
        foreach (var token in tokens)
        {
            if (token.Scheme == scheme)
            {
                return token.Bytes;
            }
        }

        return null;
    }

    private void Keep(WireStatement statement, Token token)
    {
        if (!IsForNoOne(statement))
        {
            parts.Store.Keep(parts.Me, statement, token);
            return;
        }

        if (!recent.TryGetValue(statement, out var tokens))
        {
            if (recent.Count == Math.Min(MostRecent, parts.CacheEntries))
            {
                recent.Clear();
            }

            recent.Add(statement, tokens = new(1));
        }

        tokens.Add(token);
    }

    private static bool IsForNoOne(WireStatement statement) =>
        !statement.Auditors.IsAnyone && statement.Auditors.Members.Count == 0;
}
