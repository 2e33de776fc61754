/// The typed monitor that `emit-asserts` writes beside the assertions (docs/monitor.md). It only gives types to Mommie.Runtime.Monitoring.
module Mommie.Core.CSharp.Monitor

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Names
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Records

/// What `replay` needs and accepts for a program.
[<NoEquality; NoComparison>]
type Judged =
    {
        /// the relative path and the text of the program's file, and then of each that it imports
        Sources: (string * string) list
        /// the names of all possible known deviations
        Deviations: string list
        /// what a node's state may name
        Observables: Node -> (string * Type) list
    }

let private runtime (name: string) : string =
    "global::Mommie.Runtime.Monitoring." + name

let private monitorType (cx: Context) : string =
    cx.TestType(pascal cx.Program.Name + "Monitor")

let private watchType (cx: Context) (n: Node) : string = cx.TestTypeOf(n.Role, "Watch")
let private snapshotType (cx: Context) (n: Node) : string = cx.TestTypeOf(n.Role, "Snapshot")

let private reader (cx: Context) (n: Node) : string =
    $"global::System.Func<{snapshotType cx n}?>?"

let private listed (items: string seq) : string = "[" + String.concat ", " items + "]"

/// One item on each line, at this depth.
let private stacked (depth: int) (brackets: string) (items: string seq) : string =
    let indent = "\n" + String.replicate (4 * depth) " "
    $"""{brackets[0]}{String.concat "" [ for item in items -> $"{indent}    {item}," ]}{indent}{brackets[1]}"""

let private snapshot (cx: Context) (judged: Judged) (n: Node) : CsDeclaration =
    let names = Scope(snapshotType cx n :: "Values" :: objectMembers)

    let isHidden (name: string) : bool =
        n.Variables |> List.exists (fun v -> v.Name = name && v.Ghost)
        || (Deadlines.tryFind cx.Program n.Role name).IsSome

    let shown = judged.Observables n |> List.filter (fst >> isHidden >> not)

    {
        Doc =
            simple
                $"Any of the variables of a NODE {n.Role}, and of its FUNCTIONs that read only those. What is null is not checked."
        Head = "public sealed record " + snapshotType cx n
        Members =
            [
                for name, t in shown do
                    Plain(
                        simple $"{show t} {name}.",
                        $"public {Printer.printType (cx.Type t)}? {names.Member name} {{ get; init; }}"
                    )
                Arrow(
                    [],
                    "internal (string, object?)[] Values()",
                    Word(listed [ for name, _ in shown -> $"({quote name}, this.{names.Member name})" ])
                )
            ]
    }

let private watch (cx: Context) (n: Node) : CsDeclaration =
    let names = Scope [ watchType cx n; "Called"; "Emitted"; "Observe" ]
    let principal = cx.Runtime "Principal"

    let method
        (what: string)
        (result: string, prefix: string, name: string)
        (binders: Binder list, more: string)
        (call: string -> string)
        : CsMember =
        let all =
            [ parameters cx binders; more ] |> List.filter ((<>) "") |> String.concat ", "

        Arrow(
            simple what,
            $"public {result} {names.Get(prefix + name, prefix + pascal name)}({all})",
            Word(call (listed [ for b in binders -> cx.Local b.Name ]))
        )

    {
        Doc = simple $"Takes the events of one NODE {n.Role}, from any thread."
        Head = $"""public sealed class {watchType cx n} : {runtime "NodeWatch"}"""
        Members =
            [
                Method(
                    [],
                    $"internal {watchType cx n}({monitorType cx} monitor, {principal} me, {reader cx n} state, bool mayTear)\n"
                    + "        : base(monitor, me, () => state?.Invoke()?.Values(), mayTear)",
                    []
                )
                Arrow(
                    simple
                        "Reports a restart, once the node has recovered and before it acts. `state` replaces the function that takes snapshots.",
                    $"public void Restarted({reader cx n} state = null)",
                    Word "base.Restarted(state is null ? null : () => state()?.Values())"
                )
                for port in n.Inputs do
                    method
                        $"Reports a call of the INPUT {port.Name}, before the node can act on it."
                        (runtime "WatchedCall", "Call", port.Name)
                        (port.Parameters, "")
                        (fun given -> $"base.Called({quote port.Name}, {given})")
                for port in n.Outputs do
                    method
                        $"Reports the OUTPUT {port.Name}."
                        ("void", "Emit", port.Name)
                        (port.Parameters, "")
                        (fun given -> $"base.Emitted({quote port.Name}, {given})")
                for x in cx.Program.Externs do
                    let declared, result =
                        match x.Result with
                        | Some t -> Printer.printType (cx.Type t) + " result", "result"
                        | None -> "", "null"

                    method
                        $"Reports a call of the EXTERN {x.Name}, as soon as it returns."
                        ("void", "Observe", x.Name)
                        (x.Parameters, declared)
                        (fun given -> $"base.Answered({quote x.Name}, {given}, {result})")
                for named in cx.Digested do
                    let t = cx.TypeName named

                    method
                        $"Reports the digest of a {named}. Any other hash is the digest of no value."
                        ("void", "ObserveDigestOf", named)
                        ([], $"{t} value, global::Mommie.Runtime.Digest<{t}> result")
                        (fun _ -> $"""base.Answered({quote $"DIGEST<{named}>"}, [value], result)""")
            ]
    }

let private described (cx: Context) (judged: Judged) : string =
    let p = cx.Program
    let quoted: string list -> string = List.map quote >> listed

    let files =
        [
            for path, text in judged.Sources ->
                $"""({quote path}, {text.ReplaceLineEndings("\n").TrimEnd('\n').Split '\n'
                                    |> Seq.map quote
                                    |> stacked 4 "[]"})"""
        ]

    let parts =
        [
            for r in p.Records |> List.filter _.Origin.IsDeclared ->
                r.Name, List.map (fun (f: Binder) -> f.Name) r.Fields
            for e in p.Enums |> List.filter _.Cases.IsEmpty -> e.Name, e.Members
        ]
        |> List.map (fun (name, own) -> $"[typeof({cx.TypeName name})] = {quoted own}")

    let roles =
        [
            for r in p.Roles ->
                $"""({quote r.Set}, [.. constants.InOrder(constants.{cx.RoleSetName r.Name})], {if (p.TryFindNode r.Name).IsSome then "true" else "false"})"""
        ]

    "constants is null ? throw new global::System.ArgumentNullException(nameof(constants)) : new()\n        "
    + stacked
        2
        "{}"
        [
            "Roles = " + listed roles
            "Constants = "
            + listed
                [
                    for c in p.Constants -> $"({quote c.Name}, constants.{cx.ConstantName c.Name})"
                ]
            "Types = "
            + listed [ for t in p.OpaqueTypes -> $"({quote t}, typeof({cx.TypeName t}))" ]
            "Parts = new global::System.Collections.Generic.Dictionary<global::System.Type, string[]> "
            + stacked 3 "{}" parts
            "Deviations = " + stacked 3 "[]" (List.map quote judged.Deviations)
            "Files = " + stacked 3 "[]" files
        ]

let private monitor (cx: Context) (judged: Judged) : CsDeclaration =
    let own = monitorType cx

    let names =
        Scope(
            [
                own
                "Allow"
                "Unchecked"
                "AssertConforms"
                "Tool"
                "Dispose"
                "DisposeAsync"
                "AddAllowed"
                "AddGap"
            ]
            @ objectMembers
        )

    {
        Doc = simple $"Checks one run of an existing implementation against PROGRAM {cx.Program.Name}."
        Head = $"""public sealed class {own} : {runtime "ClusterMonitor"}"""
        Members =
            [
                Method(
                    simple "Begins a run with these principals and constants.",
                    $"public {own}({cx.ConstantsType} constants)\n        : base({described cx judged})",
                    []
                )
                Method(
                    simple
                        "Allows known deviations, each named Transition.part: a field, a variable or a conjunct. Throws if there is no such part.",
                    $"public {own} Allow(params string[] deviations)",
                    [ Do(Word "AddAllowed(deviations)"); Return(Word "this") ]
                )
                Method(
                    simple "Accepts a gap that would leave the run undecided, by its key in the report.",
                    $"public {own} Unchecked(string gap, string reason)",
                    [ Do(Word "AddGap(gap, reason)"); Return(Word "this") ]
                )
                for n in cx.Program.Nodes do
                    Arrow(
                        simple
                            $"Starts to watch a NODE {n.Role}. `state` takes a snapshot at each event, and may return null. Set `mayTear` if it does not hold the node's lock.",
                        $"""public {watchType cx n} {names.Member n.Role}({cx.Runtime "Principal"} me, {reader cx n} state = null, bool mayTear = false)""",
                        Word "new(this, me, state, mayTear)"
                    )
            ]
    }

/// The name and the text of the monitor's file, for a program whose assertions are in the files named `others`.
let file (options: Emit.Options) (judged: Judged) (others: string list) (p: Program) : string * string =
    let cx =
        Context(Mommie.Core.Semantics.Lowering.forAssertions p, options.SourceFile, options.Namespace, false)

    // Names are handed out in the order in which they are asked for, so this gives the constants those of the assertions.
    Declarations.constants cx |> ignore

    let isFree (name: string) : bool =
        others
        |> List.forall (fun other -> not (other.Equals(name, System.StringComparison.OrdinalIgnoreCase)))

    let name =
        Seq.initInfinite (fun count -> fst (fileNames p.Name [ "Monitor" + String.replicate count "_", () ]).Head)
        |> Seq.find isFree

    name,
    Printer.printFile
        cx.File
        {
            Name = name
            Verb = "emit-asserts"
            // Users write their bodies in the program's namespace, and may well have a ServerSnapshot of their own.
            Namespace = options.Namespace + "." + cx.TestType "Monitoring"
            Usings = []
            Declarations =
                [
                    monitor cx judged
                    for n in cx.Program.Nodes do
                        watch cx n
                        snapshot cx judged n
                ]
        }
