namespace Mommie.Runtime.Nodes.Matching;

/// <summary>The unretired statements of a table, by the issuer and field that a RETIRE fixes. An index is built on first use.</summary>
/// <typeparam name="TRecord">The type of the records.</typeparam>
/// <param name="core">The node.</param>
/// <param name="unretired">The statements to index.</param>
internal sealed class RetireIndices<TRecord>(NodeCore core, Func<IEnumerable<Held<TRecord>>> unretired)
    where TRecord : class, IRecord
{
    private (int Field, bool ByIssuer, IIndex<Held<TRecord>> Index)[] indices = [];

    internal bool IsEmpty => indices.Length == 0;

    /// <summary>The statements that say a value in a field, and that have the issuer unless it is null.</summary>
    internal Bucket<Held<TRecord>> Find<TKey>(Principal? issuer, int field, Func<TRecord, TKey> read, TKey value)
        where TKey : notnull
    {
        var index = (Index<Held<TRecord>, (Principal, TKey)>?)Find(field, issuer.HasValue);
        return (index ?? Build(field, issuer.HasValue, read)).Find((issuer ?? default, value));
    }

    /// <summary>The statements of an issuer.</summary>
    internal Bucket<Held<TRecord>> Find(Principal issuer)
    {
        const int NoField = -2;
        var index = (Index<Held<TRecord>, Principal>?)Find(NoField, byIssuer: true);
        return (index ?? Register(NoField, byIssuer: true, held => held.Issuer)).Find(issuer);
    }

    internal void Add(Held<TRecord> statement)
    {
        foreach (var (_, _, index) in indices)
        {
            index.Add(statement);
        }
    }

    internal void Remove(Held<TRecord> statement)
    {
        foreach (var (_, _, index) in indices)
        {
            index.Remove(statement);
        }
    }

    internal void Clear() => indices = [];

    private IIndex<Held<TRecord>>? Find(int field, bool byIssuer)
    {
        foreach (var known in indices)
        {
            if (known.Field == field && known.ByIssuer == byIssuer)
            {
                return known.Index;
            }
        }

        return null;
    }

    private Index<Held<TRecord>, (Principal, TKey)> Build<TKey>(int field, bool byIssuer, Func<TRecord, TKey> read)
        where TKey : notnull =>
        Register(field, byIssuer, held => (byIssuer ? held.Issuer : default, read(held.Record)));

    private Index<Held<TRecord>, TKey> Register<TKey>(int field, bool byIssuer, Func<Held<TRecord>, TKey> key)
        where TKey : notnull
    {
        var index = new Index<Held<TRecord>, TKey>(core, key);
        IIndex<Held<TRecord>> entries = index;
        foreach (var statement in unretired().OrderBy(held => held.Arrival))
        {
            entries.Add(statement);
        }

        indices = [.. indices, (field, byIssuer, index)];
        return index;
    }
}
