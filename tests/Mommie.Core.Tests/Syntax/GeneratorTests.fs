/// The generators produce every case of the syntax trees, so the round-trip tests of the printer cover them all.
module Mommie.Core.Tests.GeneratorTests

open System
open System.Collections.Generic
open Microsoft.FSharp.Reflection
open Expecto
open FsCheck
open FsCheck.FSharp
open Mommie.Core.Syntax
open Mommie.Testing

let private isOfTree (t: Type) : bool =
    match t.DeclaringType with
    | null -> false
    | owner -> owner.Namespace = "Mommie.Core.Syntax"

let private nameOf (case: UnionCaseInfo) : string =
    $"{case.DeclaringType.Name}.{case.Name}"

/// The union cases that a value of the type can contain.
let private casesIn (root: Type) : Set<string> =
    let seen = HashSet<Type>()

    let rec visit (t: Type) : string list =
        if not (seen.Add t) then
            []
        elif not (isOfTree t) then
            List.collect visit (List.ofArray t.GenericTypeArguments)
        elif FSharpType.IsUnion t then
            [
                for case in FSharpType.GetUnionCases t do
                    yield nameOf case

                    for field in case.GetFields() do
                        yield! visit field.PropertyType
            ]
        else
            FSharpType.GetRecordFields t
            |> List.ofArray
            |> List.collect (_.PropertyType >> visit)

    Set.ofList (visit root)

/// Removes the cases that occur in values from `missing`.
[<Sealed>]
type private Census(missing: HashSet<string>) =
    let readers = Dictionary<Type, obj -> (obj | null) seq>()

    let readerOf (t: Type) : obj -> (obj | null) seq =
        if t.IsGenericType && t.GetGenericTypeDefinition() = typedefof<_ list> then
            fun items -> Seq.cast<obj | null>(items :?> Collections.IEnumerable)
        elif FSharpType.IsTuple t then
            FSharpValue.PreComputeTupleReader t >> Seq.ofArray
        elif FSharpType.IsUnion t then
            let tagOf = FSharpValue.PreComputeUnionTagReader t

            let cases =
                [|
                    for case in FSharpType.GetUnionCases t -> nameOf case, lazy FSharpValue.PreComputeUnionReader case
                |]

            fun value ->
                let name, fields = cases[tagOf value]
                missing.Remove name |> ignore
                fields.Value value
        elif isOfTree t then
            FSharpValue.PreComputeRecordReader t >> Seq.ofArray
        else
            fun _ -> Seq.empty

    member this.Visit(value: obj | null) : unit =
        match value with
        | null -> ()
        | whole ->
            let t = whole.GetType()

            if not (readers.ContainsKey t) then
                readers[t] <- readerOf t

            Seq.iter this.Visit (readers[t] whole)

/// The parser reads a call for the other built-in functions, and only the type checker makes them.
let private neverParsed: Set<string> =
    set
        [
            for case in FSharpType.GetUnionCases typeof<Tree.Builtin> do
                if Spelling.reservedBuiltins |> List.forall (fun builtin -> FSharpValue.PreComputeUnionTagReader typeof<Tree.Builtin> builtin <> case.Tag) then
                    nameOf case
        ]

let private mostSamples: int = 2_000

let private neverGenerated (generator: Gen<'tree>) (wanted: Set<string>) : string list =
    let missing = HashSet<string>(wanted)
    let census = Census missing

    for seed in seq { 1..mostSamples } |> Seq.takeWhile (fun _ -> missing.Count > 0) do
        for tree in Gen.sampleWithSeed (Rnd(uint64 seed)) 10 1 generator do
            census.Visit tree

    List.sort (List.ofSeq missing)

[<Tests>]
let tests: Test =
    let ofPrograms = casesIn typeof<Tree.Program>

    listIn
        Tier.integration
        "syntax generators"
        [
            test "produce every case of a program" {
                Expect.contains ofPrograms "ScenarioItem.Gap" "the cases are found through lists and tuples"
                Expect.equal (neverGenerated Generators.program (ofPrograms - neverParsed)) [] "cases never generated"
            }

            test "produce every case of a deployment" {
                let own = casesIn typeof<DeploymentTree.Deployment> - ofPrograms
                Expect.contains own "Entry.Chunked" "the cases are found through records"
                Expect.equal (neverGenerated Generators.deployment own) [] "cases never generated"
            }
        ]
