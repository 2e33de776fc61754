/// A transition's trigger as a sequence of conditions and choices.
module internal Mommie.Core.CSharp.Running.MatchSteps

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Expressions
open Mommie.Core.CSharp.Running.Elements
open Mommie.Core.CSharp.Running.Watched

/// `own op bound`, where `own` never changes and `bound` reads variables and the names in `Keys`.
type Bound =
    {
        Own: Expr
        Operator: BinaryOp
        Moving: Expr
        Keys: Binder list
    }

/// The clause of a trigger that a step comes from.
[<RequireQualifiedAccess>]
type Origin =
    | Pattern of Pattern
    | Pick of Generator
    | Where of conjunct: Expr
    | Unless of Pattern

/// What a match does before its body runs, in this order.
type Step =
    {
        Origin: Origin
        /// the expressions that it evaluates
        Exprs: Expr list
        /// the names that must have values before
        Needs: Set<string>
        Reads: Watched
        /// groups of statements whose issuers are counted
        Groups: string list
        /// a comparison of a number of the match with a bound that changes
        Bound: Bound option
        /// whether it cannot end without a value
        IsTotal: bool
        Does: Deed
    }

and Deed =
    /// goes on where the condition holds
    | Condition of CsExpr
    /// `FOR T x IN { e }`: one value
    | Name of Binder * CsExpr
    /// takes one value after the other: the type and name of what is gone through, and what it gives to names
    | Each of CsType * string * source: CsExpr * (Binder * CsExpr) list

let isCondition (step: Step) : bool =
    match step.Does with
    | Condition _ -> true
    | _ -> false

/// The negated comparison.
let opposite (b: Bound) : Bound =
    { b with
        Operator =
            match b.Operator with
            | BinaryOp.Less -> BinaryOp.GreaterEqual
            | BinaryOp.LessEqual -> BinaryOp.Greater
            | BinaryOp.Greater -> BinaryOp.LessEqual
            | _ -> BinaryOp.Less
    }

let private localNames es =
    es |> List.map Walk.localNames |> Set.unionMany

let private step (n: Node) (origin: Origin) (groups: string list) (es: Expr list) (deed: Deed) : Step =
    {
        Origin = origin
        Exprs = es
        Needs = localNames es
        Reads = ofExprs n es
        Groups = groups
        Bound = None
        IsTotal = List.forall Totality.total es
        Does = deed
    }

/// The value that a chosen quorum gives to a name: its issuers, or a map from them to a field.
let private quorumValue (cx: Context) (p: Pattern) (quorum: string) (recordOf: string) (b: Binder) : Binder * CsExpr =
    let field =
        List.zip (cx.Record(p.Record).Fields) p.Fields
        |> List.tryPick (fun (f, c) ->
            match c with
            | MultivalentBind m when m.Name = b.Name -> Some f
            | _ -> None)

    match field with
    | Some f ->
        b, call (Word quorum) "Map" [ Lambda([ recordOf ], Member(Word recordOf, cx.FieldName(p.Record, f.Name))) ]
    | None -> b, Member(Word quorum, "Issuers")

/// The arguments of `Has` for a pattern that asks each statement only about its verifiers and fixed auditors: it needs no lambda.
let private audience (env: Env) (p: Pattern) : CsExpr list option =
    let mustVerify = Word(if p.Verifier = VerifierMe then "true" else "false")

    let asksFields =
        p.Fields
        |> List.exists (function
            | MultivalentSame _ -> true
            | _ -> false)

    match p.Auditor with
    | _ when asksFields || not p.Where.IsEmpty -> None
    | NoAuditor -> Some [ mustVerify; Member(TypeWord(env.Context.Type(TSet TPrincipal)), "Empty") ]
    | AllAuditors({ Node = RoleSet _ | Me } as auditors) -> Some [ mustVerify; Patterns.asPrincipals env auditors ]
    | AllAuditors _
    | UniversallyAuditable -> None

/// The issuer arguments of that `Has`. For `S MINUS { x }` it builds no set.
let private counted (env: Env) (set: Expr) : CsExpr list =
    match set.Node with
    | Binary(BinaryOp.Minus, all, { Node = SetLiteral [ one ] }) ->
        [ Patterns.asPrincipals env all; translate env TPrincipal one ]
    | _ -> [ Patterns.asPrincipals env set ]

let private ofQuorum (cx: Context) (env: Env) (n: Node) (e: Element) (p: Pattern) : Step list =
    let holder = Word e.Name

    let set, count =
        match p.Issuer with
        | AtLeast(_, set, (Threshold.Members count | Threshold.Weight(count, _)))
        | ExactlyMany(_, set, count) -> set, count
        | slot -> failwith ("no quorum: " + string slot)

    let part = Member(holder, "Part")

    if IssuerSets.isUsedInAuditors p then
        Patterns.refuseOwnSet cx p

    let fields =
        List.zip (cx.Record(p.Record).Fields) p.Fields
        |> List.choose (fun (f, c) ->
            match c with
            | Equals e ->
                Some(
                    step
                        n
                        (Origin.Pattern p)
                        []
                        [ e ]
                        (Condition(Infix("==", partField cx p part f, translate env f.Type e)))
                )
            | _ -> None)

    let whole =
        p.Is
        |> List.map (fun e ->
            step n (Origin.Pattern p) [] [ e ] (Condition(Infix("==", part, translate env (TRecord p.Record) e))))

    // What is left is asked of each statement.
    let each =
        { p with
            Issuer = AnyIssuer
            Is = []
            Fields =
                p.Fields
                |> List.map (fun c ->
                    match c with
                    | Equals _ -> Univalent
                    | c -> c)
        }

    let asked = set :: count :: Walk.patternExprs each

    // The pattern's own record binder stands for each issuer's record in WHERE.
    let needs =
        Set.difference (localNames asked) (p.Binder |> Option.toList |> List.map _.Name |> Set.ofList)

    let issuers = Patterns.asPrincipals env set
    let accepts = Patterns.saidLambda env each
    let size = translate env TInt count

    let has =
        match Patterns.weightsOf env p, audience env each with
        | Some weights, _ -> call holder "Has" [ size; issuers; accepts; weights ]
        | None, Some arguments -> call holder "Has" (size :: counted env set @ arguments)
        | None, None -> call holder "Has" [ size; issuers; accepts ]

    let enough =
        { step n (Origin.Pattern p) [ e.Name ] asked (Condition has) with
            Needs = needs
        }

    let choice =
        match chosen e with
        | [] -> []
        | names ->
            let quorum = cx.Fresh("quorum" + e.Name.Substring 5, 0)
            let recordOf = cx.Fresh("whole", env.Depth)
            let value = quorumValue cx p quorum recordOf

            let source =
                call holder "Quorums" [ issuers; accepts; size; Patterns.measureOf env p ]

            let typ =
                Named("Quorum", [ cx.Type(TRecord p.Record); fst (Patterns.partOf env p) ])

            [
                { step n (Origin.Pattern p) [ e.Name ] asked (Each(typ, quorum, source, List.map value names)) with
                    Needs = needs
                }
            ]

    fields @ whole @ [ enough ] @ choice

/// A condition on a held statement. Its envelope caches the answers that depend only on constant sets.
let private ofHeld (holder: CsExpr) (es: Expr list) (condition: CsExpr) : CsExpr =
    let isConstantSet: bool =
        match es with
        | [ { Node = RoleSet _ | Me } ] -> true
        | _ -> false

    let said = Member(holder, "Said")

    match condition with
    | Invoke(Member(held, "IsFor"), [], [ _ ]) when held = holder && es.IsEmpty -> Member(holder, "IsForMe")
    | Invoke(Member(held, "IsVisibleTo"), [], me) when held = holder -> call said "IsVisibleTo" me
    | Invoke(Member(Member(held, "Auditors"), "ContainsAll"), [], set) when held = holder ->
        if isConstantSet then
            call holder "HasAuditors" set
        else
            call (Member(said, "Auditors")) "ContainsAll" set
    | Member(Member(held, "Auditors"), "IsAnyone") when held = holder -> Member(Member(said, "Auditors"), "IsAnyone")
    | Invoke(Member(set, "Contains"), [], [ Member(held, "Issuer") ]) when held = holder && isConstantSet ->
        call holder "HasIssuerIn" [ set ]
    | _ -> condition

let private ofElement (cx: Context) (env: Env) (n: Node) (e: Element) : Step list =
    let holder = Word e.Name

    match e.Clause with
    | Called _ -> []
    | Said p ->
        Patterns.conditions env holder p
        |> List.map (fun (es, condition) -> step n (Origin.Pattern p) [] es (Condition(ofHeld holder es condition)))
    | Agreed p -> ofQuorum cx env n e p

/// A comparison with a bound, so that old matches are not tried again at each change of it.
let private bound (n: Node) (given: Binder list) (e: Expr) : Bound option =
    let reads x = ofExprs n [ x ]

    let read own op moving =
        let locals = Walk.localNames moving

        let keys =
            given |> List.filter (fun b -> locals.Contains b.Name) |> List.distinctBy _.Name

        if
            Totality.total own
            && Watched.isConstant (reads own)
            && not (Watched.isConstant (reads moving))
            && Set.isEmpty (reads moving).Records
            && keys.Length = locals.Count
            && localNames [ own ]
               |> Set.forall (fun x -> given |> List.exists (fun b -> b.Name = x))
        then
            Some
                {
                    Own = own
                    Operator = op
                    Moving = moving
                    Keys = keys
                }
        else
            None

    match e.Node with
    | Binary(BinaryOp.Less, a, b) ->
        read a BinaryOp.Less b
        |> Option.orElseWith (fun () -> read b BinaryOp.Greater a)
    | Binary(BinaryOp.LessEqual, a, b) ->
        read a BinaryOp.LessEqual b
        |> Option.orElseWith (fun () -> read b BinaryOp.GreaterEqual a)
    | Binary(BinaryOp.Greater, a, b) ->
        read a BinaryOp.Greater b
        |> Option.orElseWith (fun () -> read b BinaryOp.Less a)
    | Binary(BinaryOp.GreaterEqual, a, b) ->
        read a BinaryOp.GreaterEqual b
        |> Option.orElseWith (fun () -> read b BinaryOp.LessEqual a)
    | _ -> None

let private pick (cx: Context) (env: Env) (n: Node) (g: Generator) : Step =
    match g.Source.Node with
    | SetLiteral [ one ] -> step n (Origin.Pick g) [] [ one ] (Name(g.Binder, translate env g.Binder.Type one))
    | _ ->
        let each =
            cx.LoopVariable(g.Binder.Name, "each" + Names.pascal ((cx.Local g.Binder.Name).TrimStart '@'))

        let item =
            match sourceType g with
            | TSet t
            | TSeq t -> t
            | t -> t

        step
            n
            (Origin.Pick g)
            []
            [ g.Source ]
            (Each(cx.Type item, each, translate env (sourceType g) g.Source, [ g.Binder, Word each ]))

/// The steps of a trigger, in source order.
let ofTrigger (cx: Context) (env: Env) (n: Node) (t: Transition) (elements: Element list) : Step list =
    let given =
        elements |> List.collect (fun e -> names cx (Word e.Name) e |> List.map fst)

    let where =
        t.Where
        |> Option.map Walk.conjuncts
        |> Option.defaultValue []
        |> List.map (fun e ->
            match e.Node with
            // What is known stays known: only the variables in the pattern can make the condition true again.
            | Unary(UnaryOp.Not, { Node = Known p }) ->
                let asked = step n (Origin.Where e) [] [ e ] (Condition(translate env TBool e))

                { asked with
                    Reads = ofExprs n (Walk.patternExprs p)
                }
            | _ ->
                { step n (Origin.Where e) [] [ e ] (Condition(translate env TBool e)) with
                    Bound = bound n given e
                })

    let unless =
        t.Unless
        |> Option.toList
        |> List.map (fun p ->
            let es = Walk.patternExprs p
            let own = patternBinders p |> List.map _.Name |> Set.ofList

            { step n (Origin.Unless p) [] es (Condition(Prefix("!", Patterns.known env p))) with
                Needs = Set.difference (localNames es) own
            })

    List.collect (ofElement cx env n) elements
    @ List.map (pick cx env n) t.Picks
    @ where
    @ unless

/// The names to which a step gives values.
let givenBy (step: Step) : Set<string> =
    match step.Does with
    | Deed.Condition _ -> Set.empty
    | Name(b, _) -> Set.singleton b.Name
    | Each(_, _, _, names) -> names |> List.map (fun (b, _) -> b.Name) |> Set.ofList

/// The steps in the order in which they can be done: conditions as soon as their names have values, single values before sets.
let ordered (choices: Set<string>) (steps: Step list) : Step list =
    let rank step =
        match step.Does with
        | Condition _ -> 0
        | Name _ -> 1
        | Each _ -> 2

    let rec next (missing: Set<string>) left =
        let ready =
            left |> List.filter (fun s -> Set.isEmpty (Set.intersect missing s.Needs))

        match ready |> List.sortBy rank with
        | [] -> left
        | first :: _ ->
            first
            :: next
                (Set.difference missing (givenBy first))
                (left |> List.filter (fun s -> not (obj.ReferenceEquals(s, first))))

    next choices steps
