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

let private fire: CsMember =
    source
        "Repeats one firing, and adds the node's state to the report of a failure."
        """
private static void Fire<TNode>(string instance, TNode node, global::System.Action<TNode> run)
    where TNode : global::Mommie.Runtime.NodeRecorder
{
    var state = node.Variables().Select(v => $"\n  {v.Name} = " + global::Mommie.Runtime.Show.Text(v.Before));
    var context = $"The firing is from a run of {instance}, at {node.Me}.{string.Concat(state)}";
    try
    {
        run(node);
    }
    catch (global::Mommie.Runtime.BodyAssertionException difference)
    {
        global::Xunit.Assert.Fail($"{difference.Message}\n{context}");
    }
    catch (global::System.Exception error)
    {
        throw new global::System.InvalidOperationException($"The body throws: {error.Message}\n{context}", error);
    }
}
"""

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
        return otherwise($"{name}({shown})@{position}");
    }
}
"""

/// The members that every test class has.
let members (cx: Context) : CsMember list =
    [
        yield! List.collect (opaque cx) cx.Program.OpaqueTypes
        fire
        fact cx
        if not cx.Program.Externs.IsEmpty then
            application cx
    ]
