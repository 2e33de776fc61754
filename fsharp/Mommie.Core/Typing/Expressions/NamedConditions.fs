/// FUNCTIONs that read the state of a run. Each call is replaced by the body, so that every later stage sees a property as if
/// it had been written out.
module internal Mommie.Core.Typing.NamedConditions

open System.Collections.Generic
open System.Linq
open Mommie.Core.Model
open Mommie.Core.Model.Tree

/// How many calls one call may expand to.
[<Literal>]
let MostCalls = 1_000

let private readsRun (source: Reads.Source) : bool =
    match source with
    | Reads.Source.NodeVariable _
    | Reads.Source.Published _
    | Reads.Source.Honest
    | Reads.Source.Correct -> true
    | _ -> false

let private opensDigests (e: Expr) : bool =
    match e.Node with
    | Binary(op, _, _) -> op.IsExtends
    | _ -> false

/// The functions that use `p.x`, PUBLISHED, HONEST, CORRECT, EXTENDS, OLD or RESTARTING, directly or through others.
let among (functions: Function list) : Function list =
    let callers =
        functions
        |> List.collect (fun f ->
            [
                for e in Walk.all f.Body do
                    match e.Node with
                    | CallFunction(callee, _) -> callee, f.Name
                    | _ -> ()
            ])
        |> fun calls -> calls.ToLookup(fst, snd)

    let found = HashSet<string>()

    let rec add (names: string list) : unit =
        match names with
        | [] -> ()
        | name :: rest ->
            add (
                if found.Add name then
                    List.ofSeq callers[name] @ rest
                else
                    rest
            )

    for f in functions do
        if
            Reads.through [] [ f.Body ] |> Set.exists readsRun
            || Walk.exists opensDigests f.Body
            || Walk.exists StepClaims.isStepOperator f.Body
        then
            add [ f.Name ]

    functions |> List.filter (_.Name >> found.Contains)

let private bindersIn (e: Expr) : string list =
    Walk.boundNames (fun v -> Walk.expr v e)

/// A new name for each of `own` that is taken. No name may hide another.
let private apart (taken: Set<string>) (own: string list) : Map<string, string> =
    let used = HashSet<string>(Seq.append taken own)

    own
    |> List.distinct
    |> List.map (fun name ->
        name,
        if taken.Contains name then
            Seq.initInfinite (fun i -> $"{name}_{i + 2}") |> Seq.find used.Add
        else
            name)
    |> Map.ofList

/// The body with the arguments of a call. A name is substituted; any other argument is evaluated once, by a LET.
let applied (taken: Set<string>) (f: Function) (arguments: Expr list) (call: Expr) : Expr =
    let passing (p: Binder) (a: Expr) : Inline.Passing =
        if a.Node.IsLocal && a.Type = p.Type then
            Inline.Passing.ByName
        else
            Inline.Passing.ByLet

    let bound =
        List.zip f.Parameters arguments
        |> List.filter (fun (p, a) -> (passing p a).IsByLet)

    let names =
        (bound |> List.map (fst >> _.Name)) @ bindersIn f.Body
        |> apart (taken + set (List.collect bindersIn arguments))

    Inline.call (fun name -> defaultArg (names.TryFind name) name) passing f arguments
    |> Inline.lets { f.Body with Span = call.Span }

/// The expression without calls of `conditions`, or None if there are more than `MostCalls`. `visible` are the names in its scope.
let expand (conditions: Map<string, Function>) (visible: Set<string>) (root: Expr) : Expr option =
    let calls = ref 0

    let rec without (outer: Set<string>) (e: Expr) : Expr =
        let taken = outer + set (bindersIn e)

        let replace (inner: Expr) : Expr option =
            match inner.Node with
            | CallFunction(name, arguments) when conditions.ContainsKey name && calls.Value < MostCalls + 1 ->
                calls.Value <- calls.Value + 1
                Some(without taken (applied taken conditions[name] arguments inner))
            | _ -> None

        Rewrite.expr (Rewrite.replacing replace) e

    Some(without visible root) |> Option.filter (fun _ -> calls.Value <= MostCalls)
