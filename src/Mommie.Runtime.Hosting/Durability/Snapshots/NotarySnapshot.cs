using System.Security.Cryptography;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Modules.Tokens.Attesting;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>Saves and loads the evidence and attestations of a notary that is an <see cref="IEvidenceHolder"/>.</summary>
internal static class NotarySnapshot
{
    public static void Save(INotary notary, SnapshotWriter writer)
    {
        writer.List(((IEvidenceHolder)notary).Evidence.ToList(), evidence =>
        {
            writer.Statement(evidence.Statement);
            writer.Number(evidence.Payer);
            writer.Number(evidence.Tokens.Length);
            foreach (var token in evidence.Tokens)
            {
                writer.Number(token.Scheme);
                writer.Block(token.Bytes);
            }
        });
        if (notary.Attestations is { } attestations)
        {
            Save(attestations, writer);
        }
    }

    public static void Load(INotary notary, SnapshotReader reader)
    {
        reader.Each(() =>
        {
            var (statement, payer) = (reader.Statement(), reader.Count());
            var tokens = reader.List(() => new Token(reader.Count(), reader.Block().ToArray()));
            if (!((IEvidenceHolder)notary).Restore(new(statement, [.. tokens], payer)))
            {
                throw reader.Malformed("evidence that the plan does not allow");
            }
        });
        if (notary.Attestations is { } attestations)
        {
            Load(attestations, reader);
        }
    }

    private static void Save(Attestations attestations, SnapshotWriter writer)
    {
        writer.StatementList(attestations.Unpublished);
        foreach (var names in attestations.Cache.Attested)
        {
            writer.List(names, name => writer.Bytes(Convert.FromHexString(name)));
        }
    }

    private static void Load(Attestations attestations, SnapshotReader reader)
    {
        attestations.Unpublished.AddRange(reader.StatementList());
        foreach (var attester in Enumerable.Range(0, attestations.Cache.Attested.Count))
        {
            reader.Each(() =>
                attestations.Cache.Add(attester, Convert.ToHexString(reader.Bytes(SHA256.HashSizeInBytes)))
            );
        }
    }
}
