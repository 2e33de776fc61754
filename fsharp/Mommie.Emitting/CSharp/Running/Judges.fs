/// The INVARIANTs and FAULTS of a program as a class that sees all nodes of a simulated run.
module Mommie.Core.CSharp.Running.Judges

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Names
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Expressions
open Mommie.Core.CSharp.Records

/// What the truth of a formula depends on: variables as `Replica.log`, and the record types of statements.
let private readsOf (program: Program) (e: Expr) =
    let typesOf (record: string) : string list =
        match (program.FindRecord record).Origin with
        | Origin.Union members
        | Origin.Companion members -> members
        | Origin.Declared
        | Origin.Carrier _ -> [ record ]

    let variables = SortedSet<string>()
    let records = SortedSet<string>()

    e
    |> Walk.expr
        { Walk.nothing with
            Expr =
                fun e ->
                    match e.Node with
                    | NodeVariable(_, role, name) -> variables.Add(role + "." + name) |> ignore
                    | _ -> ()
            Pattern = fun p -> records.UnionWith(typesOf p.Record)
        }

    List.ofSeq variables, List.ofSeq records

let private texts (items: string list) =
    CollectionOf(items |> List.map (quote >> Word >> One))

/// Where a claim is declared, as the arguments of `ChecksSteps` and `Monitors`.
let private placeOf (cx: Context) (claim: Property) : CsExpr list =
    [
        Word(quote claim.Name)
        Word(string<int> claim.Span.StartLine)
        Word(cx.ImportedFile claim.Span |> Option.fold (fun _ -> quote) "null")
    ]

/// A deadline passes without a step of its node, so a simulation cannot show the state before it.
let private readsDeadline (program: Program) (claim: Property) : bool =
    StepClaims.variablesOf claim
    |> List.exists (fun (role, name) -> (Deadlines.tryFind program role name).IsSome)

/// The statements that declare a LINEARIZABLE. Its values are boxed, so each function casts them back.
let private monitoring (env: Env) (claim: Property) (monitor: Monitor) : CsStatement list =
    let cx = env.Context
    let state, arguments = cx.Fresh("state", 0), cx.Fresh("arguments", 0)

    let keyIndex (port: Port) : CsExpr =
        Word(string<int>(defaultArg (fst (Monitors.splitKey monitor port [ 0 .. port.Parameters.Length - 1 ])) -1))

    let dismissal (d: Dismissal) : CsStatement =
        let method =
            match d.Means with
            | Unanswered.Unknown -> "Abandons"
            | Unanswered.Refused -> "Refuses"

        Do(
            Invoke(
                Word method,
                [],
                [
                    Word(quote d.EmittedBy)
                    Word(quote d.Port)
                    keyIndex (Monitors.portOf cx.Program d)
                ]
            )
        )

    let operation (o: Operation) : CsStatement =
        let input, output = Monitors.portsOf cx.Program o

        let parameters =
            List.indexed (snd (Monitors.splitKey monitor input input.Parameters))

        let results = snd (Monitors.splitKey monitor output output.Parameters)
        let local (name: string) (t: Type) : Expr = Build.make t (Local $"#{name}")

        let unboxed (t: Type) (boxed: CsExpr) : CsExpr =
            Invoke(Word "Unbox", [ cx.Type t ], [ boxed ])

        let inner =
            parameters
            |> List.fold
                (fun known (i, p) ->
                    bind $"#{i}" (Value(unboxed p.Type (Index(Word arguments, Word(string<int> i))))) known)
                (bind "#state" (Value(unboxed monitor.State (Word state))) env)

        let next, result =
            Monitors.outcome
                cx.Program
                o
                (local "state" monitor.State)
                [ for i, p in parameters -> local (string<int> i) p.Type ]

        let parts =
            match results, result.Type with
            | _ :: _ :: _, TTuple types -> types |> List.mapi (fun i t -> Build.make t (TupleItem(result, i + 1)))
            | [], _ -> []
            | _ -> [ result ]

        let transitions =
            [
                for node in cx.Program.Nodes |> List.filter (fun n -> n.Role = o.Caller) do
                    for t in node.Transitions |> List.filter (_.On >> Option.exists (fst >> (=) o.Input)) -> t.Name
            ]

        Do(
            Invoke(
                Word "Operates",
                [],
                [
                    TupleValue
                        [
                            Word(quote o.Caller)
                            Word(quote o.Input)
                            Word(string<int> input.Parameters.Length)
                            keyIndex input
                        ]
                    texts transitions
                    TupleValue [ Word(quote o.Output); keyIndex output ]
                    Lambda([ state; arguments ], guarded (translate inner monitor.State next))
                    Lambda(
                        [ state; arguments ],
                        CollectionOf
                            [
                                for p, part in List.zip results parts -> One(guarded (translate inner p.Type part))
                            ]
                    )
                ]
            )
        )

    Do(
        Invoke(
            Word "Monitors",
            [],
            placeOf cx claim
            @ [ Lambda([], guarded (translate env monitor.State monitor.Initial)) ]
        )
    )
    :: List.map operation monitor.Operations
    @ List.map dismissal monitor.Dismissals

/// Gives Byzantine nodes a way to make each case of a sum, also one that no honest node sends.
let private varied (cx: Context) (sum: Enum) : CsStatement =
    let sample = cx.Fresh("sample", 0)

    let value =
        StandIns.sampleOf cx (Word "Constants") Set.empty (Word sample) sum.AsType

    Do(Invoke(Word "base.HasCases", [], [ texts sum.Members; Lambda([ sample ], value) ]))

/// The class. An INVARIANT that has no C# is told by its name.
let declaration (cx: Context) : CsDeclaration =
    let p = cx.Program
    let judge = cx.JudgeType
    let hasExterns = not (List.isEmpty p.Externs)

    let env =
        { environment cx "" "this" with
            Judge = Some(Word "this")
        }

    let invariants =
        p.Properties
        |> List.filter (fun claim -> claim.IsInvariant && claim.Monitor.IsNone)
        |> List.mapi (fun i property ->
            let before = cx.Errors.Count
            let formula = guarded (translate env TBool property.Formula)

            let isWhole =
                cx.Errors.Count = before
                && not (StepClaims.isAboutSteps property && readsDeadline p property)

            cx.Errors.RemoveRange(before, cx.Errors.Count - before)
            property, "Holds" + string (i + 1), (if isWhole then Some formula else None))

    let added =
        invariants
        |> List.map (fun (property, name, formula) ->
            let variables, records = readsOf p property.Formula

            let holds =
                match formula with
                | Some _ -> Word name
                | None -> Word "null"

            let method, place =
                if StepClaims.isAboutSteps property then
                    "ChecksSteps",
                    placeOf cx property
                    @ [
                        Word(
                            if StepClaims.watchesRestarts property then
                                "true"
                            else
                                "false"
                        )
                    ]
                else
                    "Checks", placeOf cx property |> List.filter ((<>) (Word "null"))

            Do(Invoke(Word method, [], place @ [ holds; texts variables; texts records ])))

    let monitors =
        [
            for claim in p.Properties do
                for monitor in Option.toList claim.Monitor do
                    yield! monitoring env claim monitor
        ]

    let faults =
        p.Faults
        |> List.map (fun f ->
            let set = Member(Word "Constants", cx.RoleSetName f.Role)

            let most =
                match f.ByWeight, f.AtMost with
                | Some bound, _ ->
                    [
                        guarded (translate env TInt bound.Most)
                        translate env bound.Weights.Type bound.Weights
                    ]
                | None, Some e -> [ guarded (translate env TInt e) ]
                | None, None -> [ Member(set, "Size") ]

            Do(
                Invoke(
                    Word(
                        if f.Kind = FaultKind.Byzantine then
                            "MayLie"
                        else
                            "MayCrash"
                    ),
                    [],
                    set :: most
                )
            ))

    let says =
        p.Records
        |> List.map (fun r ->
            let receiver = cx.Fresh("receiver", 0)

            let intake =
                Lambda([ cx.Fresh("said", 0); receiver ], Publishers.canBeSaid cx (Word receiver) r.Name)

            Do(Invoke(Word "Says", [], [ Word(statementFormat cx r.Name); intake ])))

    {
        Doc =
            simple (
                "What must always hold in a run of PROGRAM "
                + p.Name
                + ", and how its principals may fail."
            )
        Head =
            "public sealed class "
            + judge
            + " : global::Mommie.Simulation.Judge, "
            + cx.ScopeType
        Members =
            [
                Method(
                    simple "Makes the judge of a run.",
                    "public "
                    + judge
                    + "("
                    + cx.Runtime "NodeSetting"
                    + " setting)\n        : base(setting)",
                    [
                        Declare(Named("var", []), "standIn", New(Named(cx.StandInType, []), []))
                        Declare(
                            Named("var", []),
                            "formats",
                            New(
                                Named(cx.FormatsType, []),
                                Word "setting"
                                :: (if List.isEmpty p.OpaqueTypes then
                                        []
                                    else
                                        [ Word "standIn" ])
                            )
                        )
                        Do(Word "standIn.Use(formats.Constants)")
                        Assign(Word "Constants", Word "formats.Constants")
                        for named in cx.Digested do
                            Do(Word $"base.Follows(Constants.{cx.DigesterName named})")
                        if hasExterns then
                            Assign(Word "Externs", Word "standIn")
                            Do(Invoke(Word "Asks", [], [ Word "standIn" ]))
                    ]
                    @ added
                    @ monitors
                    @ faults
                    @ says
                    @ List.map (varied cx) cx.Sums
                    @ Viewing.forJudge cx
                )
                Plain([ "<inheritdoc/>" ], "public " + cx.ConstantsType + " Constants { get; }")
                if hasExterns then
                    Plain([ "<inheritdoc/>" ], "public " + cx.ExternsType + " Externs { get; }")
                Method(
                    [ "<inheritdoc/>" ],
                    "public override "
                    + cx.Runtime "StandIn"
                    + " NewApplication(global::Mommie.Runtime.Nodes.CallNotes notes)",
                    [
                        Declare(Named("var", []), "standIn", New(Named(cx.StandInType, []), []))
                        Do(Word "standIn.TellCalls(notes)")
                        Do(Word "standIn.Use(Constants)")
                        Return(Word "standIn")
                    ]
                )
                Arrow(
                    [ "<inheritdoc/>" ],
                    "public " + cx.Runtime "Choices" + " Choices",
                    Word "global::Mommie.Runtime.Choices.Only"
                )
            ]
            @ (invariants
               |> List.choose (fun (property, name, formula) ->
                   formula
                   |> Option.map (fun e ->
                       Arrow(
                           doc cx property.Doc ("INVARIANT " + property.Name) property.Span,
                           "private bool " + name + "()",
                           e
                       ))))
    }
