using System.Security.Cryptography;
using Mommie.Runtime.Modules.Tokens.Texts;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Modules.Tokens.Attesting;

/// <summary>
/// Who says that a statement was said, where a deployment relies on others for that. An attestation is a statement of its own: its
/// record is the text of the other one, and its type comes after those of the program.
/// </summary>
/// <remarks>
/// A principal attests what its issuer has told it, and what more others attest than may lie. What so many attest as there are
/// without the liars counts as said.
/// </remarks>
public sealed class Attestations
{
    private readonly NotaryParts parts;
    private readonly Dictionary<string, HashSet<int>> attesters = [];
    private readonly Queue<string>[] order;
    private readonly List<WireStatement> owed = [];
    private readonly List<string> complete = [];

    internal Attestations(NotaryParts parts, int principals)
    {
        this.parts = parts;
        order = [.. Enumerable.Range(0, principals).Select(_ => new Queue<string>())];
    }

    /// <summary>The statement for which too few have answered yet, where the last message was refused for that; else null.</summary>
    public string? Awaited { get; internal set; }

    /// <summary>How many statements this node attests and has not published yet.</summary>
    public int Owed => owed.Count;

    /// <summary>The attestations that <see cref="TakeOwed"/> will return; a snapshot saves and restores them.</summary>
    internal List<WireStatement> Unpublished => owed;

    /// <summary>For each principal, the names of the statements that it has attested, oldest first.</summary>
    internal IReadOnlyList<IReadOnlyCollection<string>> Attested => order;

    /// <summary>Says who has to be told of a statement beside its verifiers, so that they can attest it.</summary>
    /// <param name="statement">A statement of this node.</param>
    /// <returns>The principals.</returns>
    public IReadOnlyList<Principal> PartiesOf(WireStatement statement)
    {
        var text = parts.Read(statement);
        var parties = new SortedSet<int>();
        foreach (var scheme in parts.Rules.Attested(text))
        {
            parties.UnionWith(parts.Lines.Schemes[scheme].Attesters);
        }

        parties.Remove(parts.Me);
        return [.. parties.Select(p => parts.Codec.PrincipalOf(p))];
    }

    /// <summary>This node has published a statement: it attests it, too, where it is among those who do.</summary>
    /// <param name="statement">The statement.</param>
    public void Said(WireStatement statement) => Heard(parts.Read(statement));

    /// <summary>Takes what this node has to publish, since it attests it.</summary>
    /// <returns>Statements of this node.</returns>
    public IReadOnlyList<WireStatement> TakeOwed() => Take(owed);

    /// <summary>Takes the names of statements that enough have answered for since this was last asked.</summary>
    /// <returns>Names as <see cref="Awaited"/> gives them.</returns>
    public IReadOnlyList<string> TakeComplete() => Take(complete);

    /// <summary>The issuer itself has said this to the node.</summary>
    internal void Heard(in StatementText text)
    {
        foreach (var scheme in parts.Rules.Attested(text))
        {
            if (parts.Lines.Schemes[scheme].Attesters.Contains(parts.Me))
            {
                Attest(text);
                return;
            }
        }
    }

    /// <summary>Somebody attests a statement.</summary>
    /// <param name="attester">Who.</param>
    /// <param name="text">The statement.</param>
    /// <returns>Whether that is new.</returns>
    internal bool Told(int attester, in StatementText text)
    {
        var name = NameOf(text);
        var isNew = false;
        foreach (var number in parts.Rules.Attested(text))
        {
            var scheme = parts.Lines.Schemes[number];
            if (!scheme.Attesters.Contains(attester))
            {
                continue;
            }

            isNew |= Note(attester, name);
            var count = Count(name, scheme.Attesters);
            if (scheme.Attesters.Contains(parts.Me) && count > scheme.Liars)
            {
                Attest(text);
            }

            // A party that is believed by the word of others has no line of its own to this node.
            if (
                text.RecordType == parts.Codec.Attestation
                && text.Verifiers.Contains(parts.Me)
                && count >= scheme.Attesters.Count - scheme.Liars
            )
            {
                isNew |= Told(text.Issuer, parts.Codec.Read(text.Record));
            }
        }

        if (isNew)
        {
            complete.Add(name);
        }

        return isNew;
    }

    /// <summary>Whether enough say that a statement was said.</summary>
    internal bool IsSaid(int scheme, in StatementText text)
    {
        var (who, liars) = (parts.Lines.Schemes[scheme].Attesters, parts.Lines.Schemes[scheme].Liars);
        var name = NameOf(text);
        if (Count(name, who) >= who.Count - liars)
        {
            return true;
        }

        Awaited = name;
        return false;
    }

    /// <summary>Restores an element of <see cref="Attested"/>.</summary>
    internal void Restore(int attester, string name) => Note(attester, name);

    private static string NameOf(in StatementText text) => Convert.ToHexString(SHA256.HashData(text.Whole));

    private static List<T> Take<T>(List<T> from)
    {
        var all = from.ToList();
        from.Clear();
        return all;
    }

    private int Count(string name, IReadOnlySet<int> who) =>
        attesters.TryGetValue(name, out var said) ? said.Count(who.Contains) : 0;

    private void Attest(in StatementText text)
    {
        // Who attests in a circle would do so for ever.
        var name = NameOf(text);
        if (!text.CanBeAttested || !Note(parts.Me, name))
        {
            return;
        }

        complete.Add(name);
        var receivers = new SortedSet<int>();
        foreach (var scheme in parts.Rules.Attested(text))
        {
            receivers.UnionWith(parts.Lines.Schemes[scheme].Attesters);
        }

        for (var i = 0; i < text.Verifiers.Count; i++)
        {
            receivers.Add(text.Verifiers[i]);
        }

        for (var i = 0; i < text.Auditors.Count; i++)
        {
            receivers.Add(text.Auditors[i]);
        }

        if (text.IsForAnyone)
        {
            receivers.UnionWith(parts.Lines.Programs);
        }

        // Whoever has no line from this node would not believe it.
        var type = text.LineType;
        receivers.RemoveWhere(r => r == parts.Me || parts.Lines.Authentication(type, parts.Me, r) is null);
        owed.Add(
            new(
                parts.Codec.PrincipalOf(parts.Me),
                receivers.Select(parts.Codec.PrincipalOf).ToValueSet(),
                Auditors.NoOne,
                parts.Codec.Attestation,
                text.Whole.ToArray()
            )
        );
    }

    private bool Note(int attester, string name)
    {
        if (!attesters.TryGetValue(name, out var said))
        {
            attesters.Add(name, said = []);
        }

        if (!said.Add(attester))
        {
            return false;
        }

        order[attester].Enqueue(name);
        if (order[attester].Count > parts.CacheEntries)
        {
            var oldest = order[attester].Dequeue();
            if (attesters.TryGetValue(oldest, out var others) && others.Remove(attester) && others.Count == 0)
            {
                attesters.Remove(oldest);
            }
        }

        return true;
    }
}
