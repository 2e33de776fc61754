/// The layouts in which a generated test repeats each firing. They differ in what no program can observe: the names of
/// principals, and the order in which sets, maps and the pool enumerate.
module internal Mommie.Core.CSharp.Testing.Layouts

open Mommie.Core.Semantics.SampledFirings
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context

/// The generated class.
let typeName (cx: Context) : string = cx.TestType "FiringLayout"

/// The name of the layout in scope.
let local: string = "layout"

/// A call of one of its methods.
let call (name: string) (types: CsType list) (arguments: CsExpr list) : CsExpr =
    Invoke(Member(Word local, name), types, arguments)

/// The statements, once in each layout.
let inEach (cx: Context) (statements: CsStatement list) : CsStatement =
    ForEach(Named(typeName cx, []), local, Word $"{typeName cx}.All()", statements)

/// The names that may be exchanged, in alphabetical order. Each is in one group, so that renaming is one-to-one.
let private groups (cx: Context) (instances: Instance list) : string list list =
    [
        for role in cx.Program.Roles |> List.filter _.Parent.IsNone do
            for members in instances |> List.choose (fun i -> i.Roles.TryFind role.Name) do
                for p in members.Items -> role.Name, p.Text
    ]
    |> List.distinctBy snd
    |> List.groupBy fst
    |> List.map (snd >> List.map snd >> List.sort)

/// The source of the class.
let source (cx: Context) (instances: Instance list) : string =
    let name = typeName cx

    let roles =
        groups cx instances
        |> List.map (fun names -> "[" + String.concat ", " (List.map Names.quote names) + "]")
        |> String.concat ", "

    $$"""
private sealed class {{name}}(string note, global::System.Func<int, int, int> rename, global::System.Func<int, int, int, int> place)
{
    private static readonly string[][] Roles = [{{roles}}];

    private int collections = 0;

    public string Note => note;

    public static {{name}}[] All() =>
    [
        new("", (i, count) => i, (i, count, serial) => i),
        new(
            " Its principals are renamed, and sets and maps enumerate in reverse.",
            (i, count) => count - 1 - i,
            (i, count, serial) => count - 1 - i
        ),
        new(
            " Its principals are renamed, and each set and map enumerates in an order of its own.",
            (i, count) => (i ^ 1) < count ? i ^ 1 : i,
            (i, count, serial) => (i + serial) % count
        ),
    ];

    public global::Mommie.Runtime.Principal Named(string name)
    {
        var role = Roles.First(names => names.Contains(name));
        return new(role[rename(global::System.Array.IndexOf(role, name), role.Length)]);
    }

    public global::Mommie.Runtime.ValueSet<T> Set<T>(params T[] members)
        where T : notnull => global::Mommie.Runtime.ValueSet.Of(Arranged(members));

    public global::Mommie.Runtime.ValueMap<TKey, TValue> Map<TKey, TValue>(params (TKey, TValue)[] entries)
        where TKey : notnull
        where TValue : notnull => global::Mommie.Runtime.ValueMap.Of(Arranged(entries));

    public global::Mommie.Runtime.IKnowledge Pool(global::Mommie.Runtime.Statement[] held) =>
        new PartialPool(new(Arranged(held)));

    // It has what the body reads, which need not satisfy the trigger. Assertions would check that of a StatementPool.
    private sealed class PartialPool(global::Mommie.Runtime.StatementPool pool) : global::Mommie.Runtime.IKnowledge
    {
        public global::System.Collections.Generic.IEnumerable<global::Mommie.Runtime.Statement> Statements(
            global::System.Type recordType
        ) => pool.Statements(recordType);
    }

    private T[] Arranged<T>(T[] items)
    {
        var serial = ++collections;
        return [.. items.Select((_, i) => items[place(i, items.Length, serial)])];
    }
}
"""
