using Mommie.Runtime.Wire.Kinds;

namespace Mommie.Runtime.Wire;

/// <summary>The formats of the language's types. Generated code derives those of its records from them.</summary>
public static class Formats
{
    /// <summary>The number of the canonical bytes as docs/internals/wire-format.md describes them. It changes when they do.</summary>
    public const int Version = 1;

    /// <summary><c>Bool</c>.</summary>
    public static Format<bool> Bool { get; } = new BoolFormat();

    /// <summary><c>Int</c>, in 64 bits.</summary>
    public static Format<long> Int { get; } = new IntFormat();

    /// <summary><c>String</c>.</summary>
    public static Format<string> Text { get; } = new TextFormat();

    /// <summary>The type of a role.</summary>
    /// <param name="members">The principals of the role; others are refused.</param>
    /// <returns>The format.</returns>
    public static Format<Principal> Principal(ValueSet<Principal> members) => new PrincipalFormat(members);

    /// <summary>For generated code: a RECORD of simple fields that is published by itself and also inside others.</summary>
    /// <typeparam name="T">The type of the records.</typeparam>
    /// <param name="recordType">The number of the type.</param>
    /// <param name="plain">How its records are written.</param>
    /// <returns>The same format, with which a node reuses the records that it holds and their bytes.</returns>
    [System.ComponentModel.EditorBrowsable(System.ComponentModel.EditorBrowsableState.Never)]
    public static Format<T> Interned<T>(int recordType, Format<T> plain)
        where T : class => new InternedFormat<T>(recordType, plain);

    /// <summary>An ENUM.</summary>
    /// <typeparam name="T">The emitted type.</typeparam>
    /// <returns>The format.</returns>
    public static Format<T> Enum<T>()
        where T : struct, Enum => new EnumFormat<T>();

    /// <summary><c>SET&lt;T&gt;</c>.</summary>
    /// <typeparam name="T">The type of the members.</typeparam>
    /// <param name="member">Their format.</param>
    /// <returns>The format.</returns>
    public static Format<ValueSet<T>> Set<T>(Format<T> member)
        where T : notnull => new SetFormat<T>(member);

    /// <summary><c>SEQ&lt;T&gt;</c>.</summary>
    /// <typeparam name="T">The type of the items.</typeparam>
    /// <param name="item">Their format.</param>
    /// <returns>The format.</returns>
    public static Format<ValueSeq<T>> Seq<T>(Format<T> item)
        where T : notnull => new SeqFormat<T>(item);

    /// <summary><c>OPTION&lt;T&gt;</c>.</summary>
    /// <typeparam name="T">The type of the value inside.</typeparam>
    /// <param name="inside">Its format.</param>
    /// <returns>The format.</returns>
    public static Format<Option<T>> Option<T>(Format<T> inside)
        where T : notnull => new OptionFormat<T>(inside);

    /// <summary><c>DIGEST&lt;T&gt;</c>.</summary>
    /// <typeparam name="T">The RECORD or TYPE.</typeparam>
    /// <param name="digester">Computes the digest of a value that a text spells out.</param>
    /// <returns>The format.</returns>
    public static Format<Digest<T>> Digest<T>(Digester<T> digester)
        where T : class => new DigestFormat<T>(digester);

    /// <summary><c>MAP&lt;K, V&gt;</c>.</summary>
    /// <typeparam name="TKey">The type of the keys.</typeparam>
    /// <typeparam name="TValue">The type of the values.</typeparam>
    /// <param name="key">The format of the keys.</param>
    /// <param name="value">The format of the values.</param>
    /// <returns>The format.</returns>
    public static Format<ValueMap<TKey, TValue>> Map<TKey, TValue>(Format<TKey> key, Format<TValue> value)
        where TKey : notnull
        where TValue : notnull => new MapFormat<TKey, TValue>(key, value);

    /// <summary>
    /// A type whose format cannot be made yet: that of a record that contains itself. Such records are nested
    /// <see cref="WireWriter.MaxDepth"/> deep at most.
    /// </summary>
    /// <typeparam name="T">The type.</typeparam>
    /// <param name="format">Gives its format when the first value is written or read.</param>
    /// <returns>The format.</returns>
    public static Format<T> Later<T>(Func<Format<T>> format)
        where T : notnull => new LaterFormat<T>(format);

    /// <summary>
    /// A TYPE of the program: values of the application. They are equal exactly when their bytes are. What
    /// <paramref name="read"/> and <paramref name="fromText"/> throw is a refusal.
    /// </summary>
    /// <typeparam name="T">The emitted type.</typeparam>
    /// <param name="write">The bytes of a value.</param>
    /// <param name="read">The value of some bytes, in memory of its own; null where there is none. It must have these bytes again.</param>
    /// <param name="fromText">The value that a word or a text between quotation marks stands for; null where there is none.</param>
    /// <returns>The format.</returns>
    public static Format<T> Opaque<T>(
        Func<T, ReadOnlyMemory<byte>> write,
        Func<ReadOnlyMemory<byte>, T?> read,
        Func<string, T?> fromText
    )
        where T : class => new OpaqueFormat<T>(write, read, fromText);

    /// <summary>
    /// A TYPE whose values are large and change in part, such as an application's state. Equal values must have equal pages,
    /// whatever their history. Under a deployment that chunks the TYPE, unchanged pages are not hashed, stored or sent again;
    /// under any other, values are written inline. An exception from <paramref name="read"/> or <paramref name="fromText"/> is
    /// a rejection.
    /// </summary>
    /// <typeparam name="T">The emitted type.</typeparam>
    /// <param name="write">The pages of a value.</param>
    /// <param name="read">The value of some pages, or null. It may keep them, and must have these pages again.</param>
    /// <param name="fromText">The value that a word or a quoted string stands for, or null.</param>
    /// <returns>The format.</returns>
    public static Format<T> Paged<T>(Func<T, PagedValue> write, Func<PagedValue, T?> read, Func<string, T?> fromText)
        where T : class => new PagedFormat<T>(write, read, fromText);

    /// <summary>A tuple of two.</summary>
    /// <typeparam name="T1">The type of the first member.</typeparam>
    /// <typeparam name="T2">The type of the second member.</typeparam>
    /// <param name="first">The format of the first member.</param>
    /// <param name="second">The format of the second member.</param>
    /// <returns>The format.</returns>
    public static Format<(T1, T2)> Tuple<T1, T2>(Format<T1> first, Format<T2> second)
        where T1 : notnull
        where T2 : notnull => Nested(Pair(first, second), p => p, t => t);

    /// <summary>A tuple of three.</summary>
    /// <typeparam name="T1">The type of the first member.</typeparam>
    /// <typeparam name="T2">The type of the second member.</typeparam>
    /// <typeparam name="T3">The type of the third member.</typeparam>
    /// <param name="first">The format of the first member.</param>
    /// <param name="second">The format of the second member.</param>
    /// <param name="third">The format of the third member.</param>
    /// <returns>The format.</returns>
    public static Format<(T1, T2, T3)> Tuple<T1, T2, T3>(Format<T1> first, Format<T2> second, Format<T3> third)
        where T1 : notnull
        where T2 : notnull
        where T3 : notnull =>
        Nested(
            Pair(Pair(first, second), third),
            p => (p.Item1.Item1, p.Item1.Item2, p.Item2),
            t => ((t.Item1, t.Item2), t.Item3)
        );

    /// <summary>A tuple of four.</summary>
    /// <typeparam name="T1">The type of the first member.</typeparam>
    /// <typeparam name="T2">The type of the second member.</typeparam>
    /// <typeparam name="T3">The type of the third member.</typeparam>
    /// <typeparam name="T4">The type of the fourth member.</typeparam>
    /// <param name="first">The format of the first member.</param>
    /// <param name="second">The format of the second member.</param>
    /// <param name="third">The format of the third member.</param>
    /// <param name="fourth">The format of the fourth member.</param>
    /// <returns>The format.</returns>
    public static Format<(T1, T2, T3, T4)> Tuple<T1, T2, T3, T4>(
        Format<T1> first,
        Format<T2> second,
        Format<T3> third,
        Format<T4> fourth
    )
        where T1 : notnull
        where T2 : notnull
        where T3 : notnull
        where T4 : notnull =>
        Nested(
            Pair(Pair(first, second), Pair(third, fourth)),
            p => (p.Item1.Item1, p.Item1.Item2, p.Item2.Item1, p.Item2.Item2),
            t => ((t.Item1, t.Item2), (t.Item3, t.Item4))
        );

    /// <summary>A tuple of five.</summary>
    /// <typeparam name="T1">The type of the first member.</typeparam>
    /// <typeparam name="T2">The type of the second member.</typeparam>
    /// <typeparam name="T3">The type of the third member.</typeparam>
    /// <typeparam name="T4">The type of the fourth member.</typeparam>
    /// <typeparam name="T5">The type of the fifth member.</typeparam>
    /// <param name="first">The format of the first member.</param>
    /// <param name="second">The format of the second member.</param>
    /// <param name="third">The format of the third member.</param>
    /// <param name="fourth">The format of the fourth member.</param>
    /// <param name="fifth">The format of the fifth member.</param>
    /// <returns>The format.</returns>
    public static Format<(T1, T2, T3, T4, T5)> Tuple<T1, T2, T3, T4, T5>(
        Format<T1> first,
        Format<T2> second,
        Format<T3> third,
        Format<T4> fourth,
        Format<T5> fifth
    )
        where T1 : notnull
        where T2 : notnull
        where T3 : notnull
        where T4 : notnull
        where T5 : notnull =>
        Nested(
            Pair(Pair(Pair(first, second), third), Pair(fourth, fifth)),
            p => (p.Item1.Item1.Item1, p.Item1.Item1.Item2, p.Item1.Item2, p.Item2.Item1, p.Item2.Item2),
            t => (((t.Item1, t.Item2), t.Item3), (t.Item4, t.Item5))
        );

    /// <summary>A tuple of six.</summary>
    /// <typeparam name="T1">The type of the first member.</typeparam>
    /// <typeparam name="T2">The type of the second member.</typeparam>
    /// <typeparam name="T3">The type of the third member.</typeparam>
    /// <typeparam name="T4">The type of the fourth member.</typeparam>
    /// <typeparam name="T5">The type of the fifth member.</typeparam>
    /// <typeparam name="T6">The type of the sixth member.</typeparam>
    /// <param name="first">The format of the first member.</param>
    /// <param name="second">The format of the second member.</param>
    /// <param name="third">The format of the third member.</param>
    /// <param name="fourth">The format of the fourth member.</param>
    /// <param name="fifth">The format of the fifth member.</param>
    /// <param name="sixth">The format of the sixth member.</param>
    /// <returns>The format.</returns>
    public static Format<(T1, T2, T3, T4, T5, T6)> Tuple<T1, T2, T3, T4, T5, T6>(
        Format<T1> first,
        Format<T2> second,
        Format<T3> third,
        Format<T4> fourth,
        Format<T5> fifth,
        Format<T6> sixth
    )
        where T1 : notnull
        where T2 : notnull
        where T3 : notnull
        where T4 : notnull
        where T5 : notnull
        where T6 : notnull =>
        Nested(
            Pair(Pair(Pair(first, second), third), Pair(Pair(fourth, fifth), sixth)),
            p =>
                (
                    p.Item1.Item1.Item1,
                    p.Item1.Item1.Item2,
                    p.Item1.Item2,
                    p.Item2.Item1.Item1,
                    p.Item2.Item1.Item2,
                    p.Item2.Item2
                ),
            t => (((t.Item1, t.Item2), t.Item3), ((t.Item4, t.Item5), t.Item6))
        );

    /// <summary>A tuple of seven.</summary>
    /// <typeparam name="T1">The type of the first member.</typeparam>
    /// <typeparam name="T2">The type of the second member.</typeparam>
    /// <typeparam name="T3">The type of the third member.</typeparam>
    /// <typeparam name="T4">The type of the fourth member.</typeparam>
    /// <typeparam name="T5">The type of the fifth member.</typeparam>
    /// <typeparam name="T6">The type of the sixth member.</typeparam>
    /// <typeparam name="T7">The type of the seventh member.</typeparam>
    /// <param name="first">The format of the first member.</param>
    /// <param name="second">The format of the second member.</param>
    /// <param name="third">The format of the third member.</param>
    /// <param name="fourth">The format of the fourth member.</param>
    /// <param name="fifth">The format of the fifth member.</param>
    /// <param name="sixth">The format of the sixth member.</param>
    /// <param name="seventh">The format of the seventh member.</param>
    /// <returns>The format.</returns>
    public static Format<(T1, T2, T3, T4, T5, T6, T7)> Tuple<T1, T2, T3, T4, T5, T6, T7>(
        Format<T1> first,
        Format<T2> second,
        Format<T3> third,
        Format<T4> fourth,
        Format<T5> fifth,
        Format<T6> sixth,
        Format<T7> seventh
    )
        where T1 : notnull
        where T2 : notnull
        where T3 : notnull
        where T4 : notnull
        where T5 : notnull
        where T6 : notnull
        where T7 : notnull =>
        Nested(
            Pair(Pair(Pair(first, second), Pair(third, fourth)), Pair(Pair(fifth, sixth), seventh)),
            p =>
                (
                    p.Item1.Item1.Item1,
                    p.Item1.Item1.Item2,
                    p.Item1.Item2.Item1,
                    p.Item1.Item2.Item2,
                    p.Item2.Item1.Item1,
                    p.Item2.Item1.Item2,
                    p.Item2.Item2
                ),
            t => (((t.Item1, t.Item2), (t.Item3, t.Item4)), ((t.Item5, t.Item6), t.Item7))
        );

    /// <summary>The statements of a type that is on a LINK: each record is followed by a sequence number.</summary>
    /// <typeparam name="T">The type.</typeparam>
    /// <param name="record">How its values are written.</param>
    /// <param name="link">The name of the link.</param>
    /// <param name="isOrdered">False if the LINK is UNORDERED.</param>
    /// <returns>The format.</returns>
    public static Format<T> Message<T>(Format<T> record, string link, bool isOrdered)
        where T : notnull => new Nodes.Links.MessageFormat<T>(record, link, isOrdered);

    private static MembersFormat<T1, T2> Pair<T1, T2>(Format<T1> first, Format<T2> rest)
        where T1 : notnull
        where T2 : notnull => new(first, rest);

    private static TupleFormat<T, TPairs> Nested<T, TPairs>(
        Format<TPairs> members,
        Func<TPairs, T> flatten,
        Func<T, TPairs> nest
    )
        where T : notnull
        where TPairs : notnull => new(members, nest, flatten);
}
