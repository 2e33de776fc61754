/// What the generated tests share: the hooks for users, the mock application, and the report of a failure.
module internal Mommie.Core.CSharp.Testing.Fixture

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Records
open Mommie.Core.CSharp.Testing.Literals

let private source (summary: string) (text: string) : CsMember =
    Plain(simple summary, text.Trim().Replace("\r", "").Replace("\n", "\n    "))

/// The attribute of the tests of a NODE.
let factName (cx: Context) : string = cx.TestType "BodyFactAttribute"

/// The class of the mock application.
let applicationName (cx: Context) : string = cx.TestType "RecordedApplication"

let private fact (cx: Context) : CsMember =
    source
        "A test that is skipped if no body of its NODE is written."
        $$"""
[global::System.Diagnostics.CodeAnalysis.SuppressMessage("Usage", "xUnit3003", Justification = "xunit v2 has no such constructor.")]
private sealed class {{factName cx}} : global::Xunit.FactAttribute
{
    public {{factName cx}}(params global::System.Type[] bodies)
    {
        var flags = global::System.Reflection.BindingFlags.Instance | global::System.Reflection.BindingFlags.NonPublic;
        if (!bodies.Any(body => body.GetMethods(flags).Any(method => method.Name == "Body")))
        {
            Skip = "no body of this NODE is written";
        }
    }
}
"""

let private fire (cx: Context) : CsMember =
    source
        "Repeats one firing, and adds the node's state and the constants to the report of a failure."
        $$"""
private static void Fire(
    {{Layouts.typeName cx}} layout,
    string instance,
    global::Mommie.Runtime.NodeRecorder node,
    {{cx.ConstantsType}} constants,
    global::System.Action<global::Mommie.Runtime.Assertions> run,
    params global::Mommie.Runtime.Binding[] bindings
)
{
    var before = node.Variables().Select(v => new global::Mommie.Runtime.Binding(v.Name, v.Before));
    var values = string.Concat(before.Concat(NamedConstants(constants)).Select(value => $"\n  {value}"));
    var context = $"The firing is from a run of {instance}, at {node.Me}.{layout.Note}{values}";
    try
    {
        run(global::Mommie.Runtime.Assertions.On().WithAllCitations());
    }
    catch (global::Mommie.Runtime.BodyAssertionException difference)
    {
        global::Xunit.Assert.Fail($"{difference.Message}\n{context}");
    }
    catch (global::System.Exception error)
    {
        var bound = string.Concat(bindings.Select(binding => $"\n  with {binding}"));
        throw new global::System.InvalidOperationException($"The body throws: {error.Message}{bound}\n{context}", error);
    }
}
"""

/// A value with the name that a report gives it.
let binding (name: string) (value: CsExpr) : CsExpr =
    Invoke(Word "new global::Mommie.Runtime.Binding", [], [ Word(Names.quote name); value ])

let private namedConstants (cx: Context) : CsMember =
    let constant (name: string) : CsExpr = Member(Word "constants", name)

    let inOrder (role: Role) : CsExpr =
        Invoke(Member(constant (cx.RoleSetName role.Name), "ToValueSeq"), [], [])

    Arrow(
        simple "The role sets and constants, for the report of a failure.",
        $"private static global::Mommie.Runtime.Binding[] NamedConstants({cx.ConstantsType} constants)",
        CollectionOf
            [
                for role in cx.Program.Roles do
                    One(binding $"ORDER({role.Set})" (inOrder role))
                for c in cx.Program.Constants do
                    One(binding $"CONST {c.Name}" (constant (cx.ConstantName c.Name)))
            ]
    )

let private opaque (cx: Context) (name: string) : CsMember list =
    let typeName = cx.TypeName name
    let own = cx.TestType(helperName "Named" typeName)
    let map = helperName "Map" typeName

    [
        source
            $"Implement it to use your own values of TYPE {name}. Different names must give different values."
            $"static partial void {map}(string name, ref {typeName} value);"
        source
            $"The value of TYPE {name} that has this name."
            $$"""
private static {{typeName}} {{helperName "New" typeName}}(string name)
{
    {{typeName}} value = new {{own}}(name);
    {{map}}(name, ref value);
    return value;
}

private sealed record {{own}}(string Name) : {{typeName}}
{
    public override string ToString() => Name;
}
"""
    ]

let private digests (cx: Context) (digested: string) : CsMember list =
    let typeName = cx.DigesterType digested
    let hook = helperName "Hash" (cx.TypeName digested)
    let property = digesterName cx digested

    [
        source
            $"Implement it if your bodies hash a {digested} by themselves."
            $"static partial void {hook}(ref {typeName} digests);"
        source
            $"The digests of {digested}. By default they number the values."
            $$"""
private static {{typeName}} {{property}} { get; } = New{{property}}();

private static {{typeName}} New{{property}}()
{
    var numbers = new global::System.Collections.Concurrent.ConcurrentDictionary<{{cx.TypeName digested}}, int>();
    var last = 0;
    var digests = new {{typeName}}(value =>
        global::System.BitConverter.GetBytes(numbers.GetOrAdd(value, _ => global::System.Threading.Interlocked.Increment(ref last)))
    );
    {{hook}}(ref digests);
    return digests;
}
"""
    ]

/// The members that make an instance of a body's class.
let creation (typeName: string) : CsMember list =
    let create = helperName "Create" typeName

    [
        source
            $"Implement it if {typeName} needs constructor arguments or properties."
            $"static partial void {create}(ref {typeName}? body);"
        source
            $"A new {typeName}."
            $$"""
private static {{typeName}} {{helperName "New" typeName}}()
{
    {{typeName}}? body = null;
    {{create}}(ref body);
    return body
        ?? typeof({{typeName}}).GetConstructor([])?.Invoke(null) as {{typeName}}
        ?? throw new global::System.InvalidOperationException(
            "{{typeName}} has no public parameterless constructor; implement {{create}} in a part of the test class"
        );
}
"""
    ]

let private externMethod (cx: Context) (x: Extern) : string =
    let names = x.Parameters |> List.mapi (fun i _ -> $"a{i}")

    let parameters =
        List.map2 (fun (b: Binder) name -> $"{Printer.printType (cx.Type b.Type)} {name}") x.Parameters names

    let head (result: string) : string =
        $"""    {result} {cx.ExternsType}.{cx.ExternName x.Name}({String.concat ", " parameters}) =>"""

    let position =
        match x.Kind with
        | ExternKind.Pure -> "0"
        | ExternKind.Reads
        | ExternKind.Restores -> "calls"
        | ExternKind.Stateful -> "calls++"

    match x.Result with
    | None -> $"""{head "void"} _ = {position};"""
    | Some result ->
        let resultType = Printer.printType (cx.Type result)
        let otherwise = Printer.printExpr 12 (arbitrary cx (Word "call") result)

        $"""{head resultType}
        Find<{resultType}>({Names.quote x.Name}, {position}, [{String.concat ", " names}], call => {otherwise});"""

let private application (cx: Context) : CsMember =
    let methods =
        cx.Program.Externs |> List.map (externMethod cx) |> String.concat "\n\n"

    source
        "Returns the results of the checker's run, and an arbitrary value for any other call."
        $$"""
private sealed class {{applicationName cx}}(
    params (string Name, int CallsBefore, object?[] Arguments, object Result)[] results
) : {{cx.ExternsType}}
{
    private readonly global::System.Collections.Generic.List<(string Text, object?[] Arguments)> others = [];
    private int calls = 0;

{{methods}}

    private TResult Find<TResult>(string name, int position, object?[] arguments, global::System.Func<string, TResult> otherwise)
    {
        foreach (var known in results)
        {
            if (known.Name == name && known.CallsBefore == position && known.Arguments.SequenceEqual(arguments))
            {
                return (TResult)known.Result;
            }
        }

        var shown = string.Join(", ", arguments.Select(global::Mommie.Runtime.Show.Text));
        return otherwise(Unique($"{name}({shown})@{position}", arguments));
    }

    // Different arguments may print alike.
    private string Unique(string text, object?[] arguments)
    {
        var alike = others.FindAll(other => other.Text == text);
        var index = alike.FindIndex(other => other.Arguments.SequenceEqual(arguments));
        if (index < 0)
        {
            index = alike.Count;
            others.Add((text, arguments));
        }

        return index == 0 ? text : $"{text}#{index + 1}";
    }
}
"""

/// The members that every test class has.
let members (cx: Context) (instances: Mommie.Core.Semantics.SampledFirings.Instance list) : CsMember list =
    [
        yield! List.collect (opaque cx) cx.Program.OpaqueTypes
        yield! List.collect (digests cx) cx.Digested
        fire cx
        namedConstants cx
        source "Names the principals of a firing, and orders its sets, maps and pool." (Layouts.source cx instances)
        fact cx
        if not cx.Program.Externs.IsEmpty then
            application cx
    ]
