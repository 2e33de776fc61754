/// Rewrites with a known effect on the verdict. They test what TLC cannot, since it shares the checker's plan.
module internal Mommie.Soundness.Tests.Rewrites

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Testing.Random
open Mommie.Core.Model.Build
open Mommie.Core.Model.Editing
open Mommie.Soundness.Tests.FeatureRewrites

/// What a rewrite does to the runs of a program.
[<RequireQualifiedAccess>]
type Effect =
    /// the same runs, the same fair runs
    | Same
    /// the same reachable values of the variables
    | SameStates
    /// the same reachable values, and more fair runs: a temporal property's violation stays
    | FewerPromises
    /// more runs: an invariant's violation stays
    | Wider
    /// fewer runs: what holds goes on holding
    | Narrower

/// A rewrite of every site that meets its side condition.
type Rewrite =
    {
        Name: string
        Effect: Effect
        /// one program in so many goes through it: more often if few programs have a site
        Period: int
        /// None if no site qualifies. A scenario counts steps, so a program with START only loses that.
        Apply: Program -> Program option
    }

let private rewrite (period: int) (name: string) (effect: Effect) (change: Program -> Program) : Rewrite =
    {
        Name = name
        Effect = effect
        Period = period
        Apply =
            fun before ->
                Some before
                |> Option.filter Source.isReadable
                |> Option.map change
                |> Option.filter (fun after -> after <> before && after.Models.Head.Opening.IsNone)
    }

let private truth (node: ExprNode) : Expr = make TBool node

let private conjoin (a: Expr option) (b: Expr) : Expr =
    a |> Option.fold (fun _ first -> truth (Binary(BinaryOp.And, first, b))) b

let private onModel (change: Model -> Model) (p: Program) : Program =
    { p with
        Models = List.map change p.Models
    }

/// Replaces the ISSUERs that belong to the enclosing pattern, rather than to one inside the expression.
let rec private replaceIssuer (by: Expr -> Expr) (e: Expr) : Expr =
    let inner = Rewrite.parts (Rewrite.replacing (replaceIssuer by >> Some)) e

    let restore (before: Qualifier) (after: Qualifier) : Qualifier =
        match before, after with
        | FromKnown p, FromKnown q -> FromKnown { q with Where = p.Where }
        | FromPublished p, FromPublished q -> FromPublished { q with Where = p.Where }
        | _ -> after

    match e.Node, inner.Node with
    | Issuer, _ -> by e
    | Known p, Known q ->
        { e with
            Node = Known { q with Where = p.Where }
        }
    | Published p, Published q ->
        { e with
            Node = Published { q with Where = p.Where }
        }
    | SetComprehension(_, ps), SetComprehension(item, qs) ->
        { e with
            Node = SetComprehension(item, List.map2 restore ps qs)
        }
    | MapComprehension(_, _, ps), MapComprehension(key, item, qs) ->
        { e with
            Node = MapComprehension(key, item, List.map2 restore ps qs)
        }
    | _ -> inner

let private usesIssuer (e: Expr) : bool =
    replaceIssuer (fun _ -> truth Nil) e <> e

/// If an inner pattern's slot mentions ISSUER, its slots are evaluated only for a statement. With a name, they could fail without one.
let private canNameIssuer (e: Expr) : bool =
    Walk.all e
    |> Seq.collect Failures.patternsOf
    |> Seq.map (fun p -> { p with Where = [] })
    |> Seq.forall (fun p -> not (List.exists usesIssuer (Walk.patternExprs p)) || Failures.isTotalPattern p)

let private freeNames (e: Expr) : Binder list =
    let bound = ResizeArray<string>()

    Walk.expr
        { Walk.nothing with
            Binder = _.Name >> bound.Add
        }
        e

    List.distinct
        [
            for inner in Walk.all e do
                match inner.Node with
                | Local name when not (bound.Contains name) ->
                    {
                        Name = name
                        Type = inner.Type
                        Span = Span.none
                    }
                | _ -> ()
        ]

/// A false leading conjunct of WHERE hides the errors of the trigger and of the conjuncts before it, unless it calls a NODE
/// function. So a WHERE keeps its form if those can be undefined.
let private keepingGuards (before: Program) (after: Program) : Program =
    let hidesNoConjunct (t: Transition) : bool =
        match List.rev (fst (Order.splitWhere t)) with
        | _ :: earlier -> List.forall Totality.total earlier
        | [] -> true

    let restore (old: Transition) (changed: Transition) : Transition =
        if
            hidesNoConjunct old
            && hidesNoConjunct changed
            && List.forall Totality.totalPattern old.When
            && old.Picks |> List.forall (_.Source >> Totality.total)
        then
            changed
        else
            { changed with Where = old.Where }

    { after with
        Nodes =
            (before.Nodes, after.Nodes)
            ||> List.map2 (fun old changed ->
                { changed with
                    Transitions = List.map2 restore old.Transitions changed.Transitions
                })
    }

/// No further side condition: arguments become LETs, so each is evaluated once, as in a call.
let private inlineFunctions (p: Program) : Program =
    let functions = p.Functions @ List.collect (fun (n: Node) -> n.Functions) p.Nodes
    let copies = ref 0

    let rec expand (e: Expr) : Expr =
        match e.Node with
        | CallFunction(name, arguments)
        | CallNodeFunction(_, name, arguments) ->
            let f = functions |> List.find (fun f -> f.Name = name)
            let body = expr { keep with Expr = expand } f.Body
            copies.Value <- copies.Value + 1

            let rules =
                Rewrite.renaming (sprintf "%s_%d" >> fun suffixed -> suffixed copies.Value)

            (List.zip f.Parameters arguments, Rewrite.expr rules body)
            ||> List.foldBack (fun (parameter, argument) inner ->
                make e.Type (Let(Rewrite.binder rules parameter, argument, inner)))
        | _ -> e

    program { keep with Expr = expand } p |> keepingGuards p

/// Moves conditions into FUNCTIONs of their NODE. Side condition: `canNameIssuer`, no EXTERN READS, and no name whose type cannot be written.
/// The transitions that let a deadline pass are not the program's to change.
let extractFunctions (p: Program) : Program =
    let inNode (n: Node) : Node =
        let made = ResizeArray<Function>()

        let extract (e: Expr) : Expr =
            let issuer = $"issuer{n.Role}{made.Count}"
            let body = replaceIssuer (fun i -> make i.Type (Local issuer)) e
            let parameters = freeNames body

            if
                not (canNameIssuer e)
                || Walk.exists _.Node.IsCallReads e
                || parameters |> List.exists _.Type.IsTPart
            then
                e
            else
                let name = $"extracted{made.Count}"

                made.Add
                    {
                        Name = name
                        Result = TBool
                        Parameters = parameters
                        Body = body
                        Doc = []
                        Span = Span.none
                    }

                let argument (b: Binder) : Expr =
                    make b.Type (if b.Name = issuer then Issuer else Local b.Name)

                truth (CallNodeFunction(n.Role, name, List.map argument parameters))

        let changed =
            node
                { keep with
                    Pattern =
                        fun q ->
                            { q with
                                Where = List.map extract q.Where
                            }
                    Transition =
                        fun t ->
                            [
                                { t with
                                    Where = t.Where |> Option.map (if t.Passes.IsSome then id else extract)
                                }
                            ]
                }
                n

        { changed with
            Functions = changed.Functions @ List.ofSeq made
        }

    keepingGuards
        p
        { p with
            Nodes = List.map inNode p.Nodes
        }

/// In the WHERE of `c S == 1`, ISSUER is `c`. Side condition: `canNameIssuer`.
let private binderForIssuer (q: Pattern) : Pattern =
    match q.Issuer with
    | OneOf(b, _) when List.forall canNameIssuer q.Where ->
        { q with
            Where = q.Where |> List.map (replaceIssuer (fun _ -> make b.Type (Local b.Name)))
        }
    | _ -> q

/// Gives each ISSUER a name. Side condition: `canNameIssuer`.
let private nameIssuer (q: Pattern) : Pattern =
    let name (e: Expr) : Expr =
        let b: Binder =
            {
                Name = $"issuer{e.Span.StartLine}_{e.Span.StartColumn}"
                Type = TPrincipal
                Span = Span.none
            }

        if usesIssuer e && canNameIssuer e then
            truth (Let(b, make TPrincipal Issuer, replaceIssuer (fun i -> make i.Type (Local b.Name)) e))
        else
            e

    { q with Where = List.map name q.Where }

/// `RETIRE p {{ WHERE c; }}` is `IF (c) { RETIRE p; }`. Side condition: `c` uses neither the pattern's names nor ISSUER,
/// and nothing in the pattern can be undefined.
let private hoistFromRetire (s: Statement) : Statement list =
    match s.Node with
    | Retire({ Where = [ c ] } as q) when
        not (usesIssuer c)
        && Totality.totalPattern q
        && not (IssuerSets.isUsedIn q)
        && patternBinders q
           |> List.forall (fun b -> not ((Walk.localNames c).Contains b.Name))
        ->
        [
            { s with
                Node =
                    If(
                        c,
                        [
                            { s with
                                Node = Retire { q with Where = [] }
                            }
                        ],
                        []
                    )
            }
        ]
    | _ -> [ s ]

/// `WHERE c` is `IF (c)` around the body. Side condition: EVERY, so that no instance is spent, and no pattern, so that
/// no statement is used. Only the last conjunct may be undefined, since a later false one hides that in a WHERE.
/// A transition that lets a deadline pass stays.
let private ifForWhere (t: Transition) : Transition list =
    match t.Where with
    | Some c when
        isPeriodic t
        && t.Passes.IsNone
        && t.When.IsEmpty
        && List.forall Failures.isTotal (List.rev (Walk.conjuncts c)).Tail
        ->
        [
            { t with
                Where = None
                Body =
                    [
                        {
                            Node = If(c, t.Body, [])
                            Span = Span.none
                        }
                    ]
            }
        ]
    | _ -> [ t ]

/// `UNLESS p WITHIN d` is `WHERE !KNOWN p AFTER d`. No side condition.
let private whereForUnless (t: Transition) : Transition list =
    match t.Unless with
    | Some q ->
        [
            { t with
                Unless = None
                Where = Some(conjoin t.Where (truth (Unary(UnaryOp.Not, truth (Known q)))))
            }
        ]
    | None -> [ t ]

/// The types that statements can have.
let private statedTypes (p: Program) : Record list =
    p.Records |> List.filter (fun r -> not r.Origin.IsUnion)

/// A pattern that matches no statement of the type.
let private nothingOf (r: Record) : Pattern =
    {
        Issuer = AnyIssuer
        Verifier = AnyVerifier
        Auditor = NoAuditor
        Record = r.Name
        Originals = []
        Binder = None
        Fields = r.Fields |> List.map (fun _ -> Univalent)
        Is = []
        Where = [ truth (BoolLiteral false) ]
        Span = Span.none
    }

/// A transition that never fires and tests every record type for absence, so that the node tracks them all.
let private trackEverything (p: Program) : Program =
    let absent (r: Record) : Expr =
        truth (Unary(UnaryOp.Not, truth (Known(nothingOf r))))

    let idle: Transition =
        {
            Name = "Idle"
            Named = true
            On = None
            When = []
            Picks = []
            Where =
                statedTypes p
                |> List.fold (fun all r -> Some(conjoin all (absent r))) (Some(truth (BoolLiteral false)))
            Unless = None
            Delay = None
            Body = []
            BodyProgram = None
            Recurrence = Recurrence.Once
            Passes = None
            Doc = []
            Span = Span.none
        }

    { p with
        Nodes =
            [
                for n in p.Nodes ->
                    { n with
                        Transitions = n.Transitions @ [ idle ]
                    }
            ]
    }

/// Citations that match nothing. Side condition: no CITING yet, since new citations replace those of an earlier PUBLISH.
let private citeNothing (p: Program) : Program =
    let cite (s: Statement) : Statement list =
        match s.Node with
        | PublishStatement q ->
            [
                { s with
                    Node =
                        PublishStatement
                            { q with
                                Citing = List.map (nothingOf >> CitePattern) (statedTypes p)
                            }
                }
            ]
        | _ -> [ s ]

    if (Source.print p).Contains "CITING" then
        p
    else
        program { keep with Statement = cite } p

/// An invariant that is always true, and reads CORRECT, every variable and every record type. No side condition.
let private checkEverything (p: Program) : Program =
    [
        for n in p.Nodes do
            let set = (p.Roles |> List.find (fun r -> r.Name = n.Role)).Set

            for v in n.Variables do
                let value =
                    if (Deadlines.tryFind p n.Role v.Name).IsSome then
                        $"PASSED(n.{v.Name})"
                    else
                        $"n.{v.Name}"

                $"(FORALL n IN CORRECT({set}) : {value} == {value})"
        for r in statedTypes p do
            $"(TRUE || (PUBLISHED [_, _, _] {r.Name}))"
    ]
    |> String.concat " && "
    |> sprintf "%s\nINVARIANT Irrelevant : %s" (Source.print p)
    |> retyped

/// Calls of a new EXTERN, whose result nothing reads, in every loop and branch. Side conditions: no other call depends on the
/// history, and the number of calls does not depend on the order of a loop.
let private callIrrelevant (p: Program) : Program =
    let irrelevant: Extern =
        {
            Name = "irrelevant"
            Kind = ExternKind.Stateful
            Result = Some TBool
            Parameters = []
            Doc = []
            Span = Span.none
        }

    let startOf (s: Statement) : int * int = s.Span.StartLine, s.Span.StartColumn

    let orderDependent: Set<int * int> =
        set
            [
                for loop in List.collect (LoopOrder.interfering p) p.Nodes do
                    yield! Walk.statements [ loop ] |> Seq.map startOf |> Seq.filter ((<>) (startOf loop))
            ]

    let insert (s: Statement) : Statement list =
        let call =
            { s with
                Node = CallExtern(irrelevant.Name, [])
            }

        match s.Node with
        | _ when orderDependent.Contains(startOf s) -> [ s ]
        | ForEach(item, source, body) ->
            [
                { s with
                    Node = ForEach(item, source, call :: body)
                }
            ]
        | If(c, a, b) ->
            [
                { s with
                    Node = If(c, call :: a, call :: b)
                }
            ]
        | _ -> [ s ]

    let plan = Mommie.Testing.Plans.safety Set.empty p p.Models.Head

    let readsHistory (e: Extern) : bool =
        e.Kind.IsReads && not plan.Answers[e.Name].IsDefined

    let changed = program { keep with Statement = insert } p

    if
        changed = p
        || plan.Nodes |> List.exists _.History
        || List.exists readsHistory p.Externs
    then
        p
    else
        { changed with
            Externs = irrelevant :: p.Externs
        }

let private number (n: int64) : Expr = make TInt (IntLiteral n)

let private widerInts (m: Model) : Model =
    { m with
        Ints = make (TSet TInt) (Binary(BinaryOp.Union, m.Ints, make (TSet TInt) (SetLiteral [ number 0L; number 2L ])))
    }

/// Fixes the result of each EXTERN that returns Bool. Side condition: no opaque results, which depend on the history of calls.
let private defineExterns (answer: bool) (p: Program) : Program =
    let define (m: Model) : Model =
        let added: ExternDefinition list =
            [
                for e in p.Externs do
                    if e.Result = Some TBool && m.Externs |> List.forall (fun d -> d.Name <> e.Name) then
                        {
                            Name = e.Name
                            Parameters = e.Parameters
                            Body = truth (BoolLiteral answer)
                        }
            ]

        { m with Externs = m.Externs @ added }

    let plan = Mommie.Testing.Plans.safety Set.empty p p.Models.Head

    if
        plan.Chosen.IsEmpty
        || p.Externs |> List.exists (fun e -> e.Result |> Option.exists _.IsTOpaque)
    then
        p
    else
        onModel define p

let private withLies (change: Model -> Model) (p: Program) : Program =
    if (Mommie.Testing.Plans.safety Set.empty p p.Models.Head).Limits.IsEmpty then
        p
    else
        onModel change p

let private hasSequences (p: Program) : bool =
    p.Records |> List.exists (fun r -> r.Fields |> List.exists _.Type.IsTSeq)

/// The checker numbers principals by their first appearance, which must not show in ORDER.
let private reverseRoles (p: Program) : Program =
    if p.Roles |> List.exists _.Parent.IsSome then
        { p with Roles = List.rev p.Roles }
        |> onModel (fun m ->
            { m with
                Principals = List.rev m.Principals
            })
    else
        p

let private ofFeatures: Rewrite list =
    [
        rewrite 1 "weights scaled" Effect.Same scaleWeights
        rewrite 1 "WEIGHT for BY" Effect.SameStates weightForBy
        rewrite 1 "no relays" Effect.FewerPromises withoutRelays
        rewrite 1 "records for digests, without lies" Effect.Same (wrapDigests false)
        rewrite 1 "records for digests, with lies" Effect.Narrower (wrapDigests true)
    ]

/// Whether the oracle of this name applies a rewrite that has sites only in programs with features.
let needsFeature (oracle: string) : bool =
    ofFeatures |> List.exists (fun r -> oracle.EndsWith r.Name)

/// `(A | B)` is `A` if nobody can issue a B.
let mute: Rewrite =
    rewrite 1 "a second type that nobody issues" Effect.Same withMuteTypes

/// All rewrites.
let all: Rewrite list =
    [
        {
            Name = "PROCEDUREs inlined and extracted"
            Effect = Effect.Same
            Period = 12
            Apply =
                Some
                >> Option.filter Source.isReadable
                >> Option.map (Source.printWithProcedures >> retyped)
                >> Option.filter _.Models.Head.Opening.IsNone
        }
        rewrite 2 "FUNCTIONs inlined" Effect.Same inlineFunctions
        rewrite 3 "FUNCTIONs extracted" Effect.Same extractFunctions
        rewrite 1 "a binder for ISSUER" Effect.Same (program { keep with Pattern = binderForIssuer })
        rewrite 1 "a LET for ISSUER" Effect.Same (program { keep with Pattern = nameIssuer })
        rewrite
            1
            "IF for the WHERE of a RETIRE"
            Effect.Same
            (program
                { keep with
                    Statement = hoistFromRetire
                })
        rewrite 1 "IF for WHERE" Effect.SameStates (program { keep with Transition = ifForWhere })
        rewrite
            2
            "WHERE for UNLESS"
            Effect.Same
            (program
                { keep with
                    Transition = whereForUnless
                })
        rewrite 1 "roles declared in reverse" Effect.Same reverseRoles
        rewrite 4 "every type tracked" Effect.SameStates trackEverything
        rewrite 3 "an irrelevant CITING" Effect.Same citeNothing
        rewrite 8 "an irrelevant CHECK" Effect.SameStates checkEverything
        rewrite 1 "an irrelevant EXTERN" Effect.SameStates callIrrelevant
        rewrite 6 "a wider INT" Effect.Wider (withLies widerInts)
        rewrite 1 "a wider SEQ" Effect.Wider (fun p ->
            if hasSequences p then
                onModel (fun m -> { m with Longest = Some(number 2L) }) p
            else
                p)
        rewrite 3 "no LIES" Effect.Wider (onModel (fun m -> { m with Lies = [] }))
        rewrite
            3
            "no BOUND"
            Effect.Wider
            (onModel (fun m ->
                { m with
                    Bounds = []
                    GlobalBounds = []
                }))
        rewrite 1 "no START" Effect.Wider (onModel (fun m -> { m with Opening = None }))
        rewrite 2 "no restarts" Effect.Narrower (fun p -> { p with Restarts = [] })
        rewrite 2 "no duplicates" Effect.Narrower (onModel (Budgets.without RunBudget.Duplicates))
        rewrite 1 "EXTERNs defined as TRUE" Effect.Narrower (defineExterns true)
        rewrite 1 "EXTERNs defined as FALSE" Effect.Narrower (defineExterns false)
        rewrite 2 "weights of 1" Effect.Same unitWeights
        mute
        yield! ofFeatures
    ]
