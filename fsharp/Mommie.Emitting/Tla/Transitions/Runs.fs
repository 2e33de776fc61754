/// Where the symbolic run of a body stands: what was defined, chosen and checked, and what the state has become.
module Mommie.Core.Tla.Runs

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources

type private MExpr = Mommie.Core.Model.Tree.Expr

/// What stands before the updates of an action, in order.
type Item =
    /// `LET name == e`
    | Defined of string * Expr
    /// `\E name \in set`: the answer of an EXTERN
    | Chosen of string * Expr
    /// must be true, or the evaluation ends with an error
    | Checked of Expr
    /// must have a value where the conditions, outermost first, are true or false as they say
    | Needed of path: (Expr * bool) list * Expr

/// Where a run of statements stands.
type Run =
    {
        Scope: Scope
        /// by component: what was published, promised, retired or dropped, where that changed
        Pool: Map<string, Expr>
        /// by EXTERN: the answers chosen so far, where that changed
        Oracles: Map<string, Expr>
        /// latest first
        Items: Item list
    }

/// The start of a body.
let start (body: Statement list) (scope: Scope) : Run =
    let reused =
        Walk.boundNames (fun v -> List.iter (Walk.statement v) body)
        |> Seq.countBy id
        |> Seq.filter (fun (_, n) -> n > 1)
        |> Seq.map fst
        |> Set.ofSeq

    {
        Scope = { scope with Reused = reused }
        Pool = Map.empty
        Oracles = Map.empty
        Items = []
    }

/// The run with one more item at its end.
let add item (r: Run) = { r with Items = item :: r.Items }

/// What a component of the pool has become.
let pool (em: Emission) (r: Run) (key: string) =
    Map.tryFind key r.Pool |> Option.defaultWith (fun () -> Name(stateName em key))

/// The run in a changed scope.
let withScope change (r: Run) = { r with Scope = change r.Scope }

/// Names a local. The definitions of all blocks share one LET, so each local whose name is reused gets a name of its own.
let declare (b: Binder) (r: Run) : string * Run =
    let names = r.Scope.Emission.Names

    if r.Scope.Reused.Contains b.Name then
        let name = names.Fresh b.Name

        name,
        r
        |> withScope (fun s ->
            { s with
                Locals = s.Locals.Add(b.Name, Name name)
            })
    else
        names.Local b.Name, r

/// The variables of the node that an expression reads, through FUNCTIONs too.
let variablesRead (em: Emission) role (e: MExpr) =
    Reads.variables (Reads.atNode (Plan.nodeOf em.Plan role).Node [ e ])

/// Gives a LET name to every assigned value that the expressions are about to read, so that it is written once.
let settle (es: MExpr list) (r: Run) =
    match r.Scope.Role with
    | None -> r
    | Some role ->
        es
        |> List.map (variablesRead r.Scope.Emission role)
        |> Set.unionMany
        |> Set.fold
            (fun (r: Run) v ->
                match Map.tryFind v r.Scope.Assigned with
                | Some value when not (isAtomic value) ->
                    let em = r.Scope.Emission

                    let name = em.Names.Fresh((if isShared em v then stateName em v else legal v) + "1")

                    add (Defined(name, value)) r
                    |> withScope (fun s ->
                        { s with
                            Assigned = Map.add v (Name name) s.Assigned
                        })
                | _ -> r)
            r

/// The answers of an EXTERN before the step.
let oracle (em: Emission) f = Name(stateName em ("oracle " + f))

/// `<<history, <<args>>>>`, what an answer is chosen for
let private question history args = Tuple [ history; Tuple args ]

/// A value for a choice that a branch not taken does not make.
let nobody = Set [ String "not called" ]

/// Whether the calls of an EXTERN are kept beside the history of the node.
let private isKept f (r: Run) =
    match r.Scope.Role with
    | Some role -> (Plan.nodeOf r.Scope.Emission.Plan role).Answered.Contains f
    | None -> false

/// Keeps calls, each as what it returns under the free interpretation.
let private keep (answers: Expr) (r: Run) : Run =
    let em = r.Scope.Emission
    let key = "answered " + (r.Scope.Role |> Option.defaultValue "")

    { r with
        Pool = Map.add key (Except(pool em r key, [ PathAt r.Scope.Self, Infix("\\cup", Name "@", answers) ])) r.Pool
    }

/// The last call of a history, as what it returns, in a set; the empty set where there is none.
let private lastCall (history: Expr) =
    let length = Apply("Len", [ history ])
    let call = At(history, length)
    let before = Apply("SubSeq", [ history; Int 1L; Infix("-", length, Int 1L) ])

    If(equal history (Tuple []), Set [], Set [ Tuple [ At(call, Int 1L); before; At(call, Int 2L) ] ])

/// Whether a MODEL can leave the result type of an EXTERN without values.
let private mayLackResults (program: Program) (name: string) : bool =
    program.Externs
    |> List.filter (fun x -> x.Name = name)
    |> List.choose _.Result
    |> List.exists (fun t -> not (t.IsTBool || t.IsTEnum || t.IsTSet || t.IsTSeq || t.IsTMap || t.IsTOption))

/// A call of an EXTERN, its answer called `name` where it is wanted.
let callStateful (name: string option) f (args: Expr list) (r: Run) : Run =
    let em = r.Scope.Emission
    let op = em.Names.Global(Key.externName f, f)

    match em.Plan.Answers[f] with
    | Plan.Answer.Defined _ ->
        let mayFail =
            em.Program.Models
            |> List.collect _.Externs
            |> List.exists (fun d -> d.Name = f && Evaluated.mayFail em.Program d.Body)

        let r = if mayFail then add (Needed([], Apply(op, args))) r else r

        match name with
        | Some n -> add (Defined(n, Apply(op, args))) r
        | None -> r
    | Plan.Answer.Reads ->
        match name with
        | Some n -> add (Defined(n, Apply(op, r.Scope.History :: args))) r
        | None -> r
    | Plan.Answer.Restores ->
        let restored = Apply(op, args)

        let from history r =
            r
            |> withScope (fun s ->
                { s with
                    History = history
                    Called = true
                })

        if isKept f r then
            let h = em.Names.Fresh "history1"
            r |> add (Defined(h, restored)) |> from (Name h) |> keep (lastCall (Name h))
        else
            from restored r
    | Plan.Answer.Interpreted
    | Plan.Answer.Choice ->
        // The history may be a long expression by now: it is written once.
        let r =
            if isAtomic r.Scope.History then
                r
            else
                let h = em.Names.Fresh "history1"

                add (Defined(h, r.Scope.History)) r
                |> withScope (fun s -> { s with History = Name h })

        let history = r.Scope.History

        let answer =
            match name with
            | Some n -> n
            | None -> em.Names.Fresh "answer"

        let before = Map.tryFind f r.Oracles |> Option.defaultValue (oracle em f)

        let isReads =
            em.Program.Externs
            |> List.exists (fun e -> e.Name = f && e.Kind = ExternKind.Reads)

        let answers = Apply(op, before :: history :: args)

        let r =
            if em.Plan.Answers[f].IsChoice && mayLackResults em.Program f then
                add (Checked(Apply("Assert", [ Infix("#", answers, Set []); String $"{op} has no result" ]))) r
            else
                r

        let r = add (Chosen(answer, answers)) r

        let r =
            if not isReads && isKept f r then
                keep (Set [ Tuple [ String f; history; Tuple args ] ]) r
            else
                r

        { r with
            Oracles =
                Map.add
                    f
                    (Apply(
                        em.Demand("answered " + f, legal f + "Answered"),
                        [ before; question history args; Name answer ]
                    ))
                    r.Oracles
            Scope =
                if isReads then
                    r.Scope
                else
                    { r.Scope with
                        History = Apply("Append", [ history; Tuple [ String f; Tuple args ] ])
                        Called = true
                    }
        }

/// An error with `message` where the condition does not hold.
let check (condition: Expr) (message: string) (em: Emission) (span: Span) =
    Apply("Assert", [ condition; String $"{message} ({where em span})" ])
