/// Searches that stop at their first witness: quantifiers, KNOWN, PUBLISHED and UNLESS.
///
/// They visit values in a fixed order, so a permutation of a state can move an undefined case from behind the witness to before it.
/// *Symmetry* examines one state of each orbit, and would miss that error. Under `Plan.Permuted` such a search therefore goes on past
/// its witness, and raises `OrderMatters` if it meets an error there. If that never happens, all states of an orbit agree.
module internal Mommie.Core.Semantics.Witnesses

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context

/// Calls its continuation for each case until that returns true, and says whether it did.
type Search = Context -> (unit -> bool) -> bool

/// A term can hold a value of any type.
let private isPermuted (plan: Plan) (t: Type) : bool =
    let moves (inner: Type) : bool =
        match inner with
        | TOpaque opaque when Learnable.hasOtherValues plan.Program plan.Model opaque -> true
        | _ -> List.contains inner plan.Permuted

    not plan.Permuted.IsEmpty
    && List.exists moves (Restrictions.typesIn plan.Program t)

let private pastWitness (search: Search) : Search =
    fun ctx isWitness ->
        let found = ref false

        try
            search ctx (fun () ->
                found.Value <- isWitness () || found.Value
                false)
            |> ignore
        with
        | NoValue _
        | TooLarge _ when found.Value -> raise OrderMatters

        found.Value

/// The search over values of these types, which evaluates `conditions` for each.
let over (plan: Plan) (types: Type list) (conditions: Expr list) (search: Search) : Search =
    let chooses (e: Expr) (_: ErrorKind) : bool =
        match e.Node with
        | CallReads(name, _) -> plan.Answers[name].IsChoice
        | _ -> false

    if not (List.exists (isPermuted plan) types) then
        search
    // Which results get chosen depends on the order too, and going on would choose more.
    elif List.exists (Failures.exists plan.Program chooses) conditions then
        fun _ _ -> raise OrderMatters
    elif List.exists (SkippedChecks.mayFail plan.Program plan.Model) conditions then
        pastWitness search
    else
        search

/// The same for the matches of a pattern.
let ofPattern (plan: Plan) (p: Pattern) (search: Search) : Search =
    if plan.Permuted.IsEmpty then
        search
    else
        over plan [ TPrincipal; TRecord p.Record ] (SkippedChecks.perStatement p) search
