/// Which conditions on a node's variables are stable: once true, no transition makes them false. `n <= x` is stable if x is
/// monotone, and `t < term || t <= term && n <= x` if x is reset only when the term rises.
module internal Mommie.Core.Semantics.Growth.Stability

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics.Growth.Logic
open Mommie.Core.Semantics.Growth.Inlining
open Mommie.Core.Semantics.Growth.Symbolic

/// What a node checks of a variable after a hand-written body, which need not follow its specification.
[<RequireQualifiedAccess>]
type Check =
    /// the Int has not fallen; for a map, no entry has fallen or gone
    | NotLower
    | Unchanged

/// `key IN DOMAIN(map)`
let hasKey (map: Expr) (key: Expr) : Expr =
    test BinaryOp.In key (make (TSet key.Type) (BuiltinCall(Builtin.Domain, [ map ])))

/// Whether the variable is an Int or a map to Ints.
let isCounter (v: Variable) : bool =
    match v.Type with
    | TInt
    | TMap(_, TInt) -> true
    | _ -> false

/// Replaces the parts that read names but no variable by numbered names, so that similar conditions share one proof.
let private generalise (inliner: Inliner) (condition: Expr) : Expr =
    let rec own (e: Expr) : Expr list =
        if isConstant e then []
        elif Set.isEmpty (variablesOf e) then [ e ]
        else List.collect own (Walk.children e)

    let rewrites =
        own condition
        |> List.distinct
        |> List.mapi (fun i e -> e, make e.Type (Local $"#own{i}"))

    inliner.Normalise({ topLevel with Rewrites = rewrites }, condition)

/// Proves properties of the firings of one node. All conditions are in normal form.
type Firings(inliner: Inliner, isByHand: Transition -> bool) =
    let node = inliner.Node
    let prover = Prover()
    let evaluator = Evaluator(inliner, prover)
    let stable = Dictionary<Expr, bool>(HashIdentity.Structural)
    let lowering = Dictionary<string, Transition option>()
    let initial = anyState node
    let holdsIn (state: State) (e: Expr) : Formula = evaluator.Formula(state, e)

    let assumed: Lazy<Formula list> =
        lazy
            [
                for e in inliner.Program.Assumptions -> holdsIn initial (inliner.Normalise(topLevel, e))
            ]

    let enabled: Map<string, Lazy<State>> =
        let start (t: Transition) =
            { initial with
                Path = List.map (holdsIn initial) (Uses.trigger inliner t) @ assumed.Value
            }

        Map [ for t in node.Transitions -> t.Name, lazy (start t) ]

    let assigned: Map<string, Set<string>> =
        Map [ for t in node.Transitions -> t.Name, assignedBy t.Body ]

    /// A condition as a property of the variables alone. With a prefix, its names are not those of the firing.
    let property (prefix: string) (condition: Expr) (state: State) : Formula =
        holdsIn
            { initial with
                Variables = state.Variables
                Prefix = prefix
            }
            condition

    let specified (t: Transition) (before: State) (invariant: State -> Formula) : State =
        Executor(evaluator, invariant).Run(before, t.Body)

    // Only a loop that assigns a variable of the condition needs it as an invariant: other runs are shared.
    let shared: Map<string, Lazy<State * Publication list>> =
        let run (t: Transition) =
            let executor = Executor(evaluator, fun _ -> All [])
            let after = executor.Run(enabled[t.Name].Value, t.Body)
            after, executor.Publications

        Map [ for t in node.Transitions -> t.Name, lazy (run t) ]

    let fired (read: Set<string>) (t: Transition) (invariant: State -> Formula) : State =
        let isLoopOver (s: Statement) =
            s.Node.IsForEach && not (Set.isEmpty (Set.intersect read (assignedBy [ s ])))

        if Seq.exists isLoopOver (Walk.statements t.Body) then
            specified t enabled[t.Name].Value invariant
        else
            fst shared[t.Name].Value

    let preserves
        (run: Set<string> -> Transition -> (State -> Formula) -> State)
        (condition: Expr)
        (t: Transition)
        : bool =
        let holds = property "any " condition
        let after = run (variablesOf condition) t holds
        prover.Proves(holds initial :: after.Path, holds after)

    let writes (condition: Expr) (t: Transition) : bool =
        not (Set.isEmpty (Set.intersect assigned[t.Name] (variablesOf condition)))

    let loweredBy (v: Variable) : Transition option =
        let whole = make v.Type (Variable v.Name)

        let reaches (e: Expr) =
            test BinaryOp.LessEqual (inliner.Unknown TInt) e

        let reached () =
            match v.Type with
            | TMap(keys, _) ->
                let key = inliner.Unknown keys
                test BinaryOp.And (hasKey whole key) (reaches (make TInt (MapAt(whole, key))))
            | _ -> reaches whole

        if not (lowering.ContainsKey v.Name) then
            let condition = reached ()

            lowering[v.Name] <-
                node.Transitions
                |> List.tryFind (fun t -> writes condition t && not (preserves fired condition t))

        lowering[v.Name]

    let isMonotone (v: Variable) : bool = isCounter v && (loweredBy v).IsNone

    let checkOf (t: Transition) (v: Variable) : Check option =
        let isAssigned = assigned[t.Name].Contains v.Name

        if (isAssigned || v.Type = TInt) && isMonotone v then
            Some Check.NotLower
        elif isAssigned then
            None
        else
            Some Check.Unchanged

    /// Any value that passes the check.
    let checkedValue (t: Transition) (v: Variable) : Value =
        let before, after = variable initial v.Name, ofTerm (prover.Fresh())

        let atLeast (low: Term) (any: Term) =
            prover.Choose(AtMost(low, any), any, low)

        match checkOf t v with
        | None -> after
        | Some Check.Unchanged -> before
        | Some Check.NotLower when v.Type = TInt -> ofTerm (atLeast before.Code after.Code)
        | Some Check.NotLower ->
            { after with
                Has = fun key -> Any [ before.Has key; after.Has key ]
                At = fun key -> prover.Choose(before.Has key, atLeast (before.At key) (after.At key), after.At key)
            }

    let handWritten (read: Set<string>) (t: Transition) (_: State -> Formula) : State =
        { enabled[t.Name].Value with
            Variables =
                Map
                    [
                        for v in node.Variables do
                            if read.Contains v.Name then
                                v.Name, checkedValue t v
                    ]
        }

    let isStable (specific: Expr) : bool =
        let condition = generalise inliner specific

        let isKeptBy (t: Transition) =
            if isByHand t then
                preserves handWritten condition t
            else
                not (writes condition t) || preserves fired condition t

        if not (stable.ContainsKey condition) then
            stable[condition] <- List.forall isKeptBy node.Transitions

        stable[condition]

    member _.Inliner: Inliner = inliner

    member _.IsByHand(t: Transition) : bool = isByHand t

    member _.IsStable(condition: Expr) : bool = isStable condition

    /// A transition that may lower a counter, or remove one of its keys.
    member _.LoweredBy(counter: Variable) : Transition option = loweredBy counter

    /// What the node must check after a hand-written body, for the conditions that read the variable to be stable.
    member _.CheckOf(t: Transition, v: Variable) : Check option = checkOf t v

    /// Whether the condition holds after the specified body. `hypotheses` held before it, and tie the condition's names to its own.
    member _.Ensures(t: Transition, hypotheses: Expr list, condition: Expr) : bool =
        let holds = property "" condition
        let after = fired (variablesOf condition) t holds
        prover.Proves(after.Path @ List.map (holdsIn initial) hypotheses, holds after)

    /// Whether each PUBLISH of the record type in t turns a condition from false to true, for the value that it gives to a field.
    /// `value` stands for that value in the condition.
    member _.Consumes(t: Transition, record: string, field: string, value: string, condition: Expr) : bool =
        let after, publications = shared[t.Name].Value

        let turns (p: Publication) =
            let holds (state: State) =
                holdsIn
                    { state with
                        Names = Map [ (value, ofTerm (select field p.Record)) ]
                    }
                    condition

            not p.IsInLoop
            && prover.Proves(p.Path, Not(holds initial))
            && prover.Proves(p.Path @ after.Path, holds after)

        publications |> List.forall (fun p -> p.RecordType <> record || turns p)
