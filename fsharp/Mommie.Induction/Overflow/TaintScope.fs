/// What the taint analysis knows at one point of a program.
module internal Mommie.Induction.TaintScopes

open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Induction.Outcome
open Mommie.Induction.Taints

/// Where a value outlives a step.
[<RequireQualifiedAccess>]
type Store =
    | Variable of role: string * name: string
    /// the statements of honest issuers
    | Published of record: string

/// What holds of all runs. It only grows.
[<Sealed>]
type Summary() =
    let stored = Dictionary<Store, Taint>()

    /// The number of marks.
    member _.Size: int = stored.Values |> Seq.sumBy _.Count

    member _.Of(store: Store) : Taint = stored.GetValueOrDefault(store, clean)

    member this.Add(store: Store, taint: Taint) : unit =
        stored[store] <- join (this.Of store) taint

[<NoEquality; NoComparison>]
type Scope =
    {
        Program: Program
        Forger: Forgery.Forger
        Summary: Summary
        /// None if only values are wanted
        Report: (Hazard -> unit) option
        Locals: Map<string, Taint>
        /// the variables of ME at this point of the body
        Variables: Map<string, Taint>
        /// what guards have shown of expressions that are no part of a name, such as `m[k]`
        Guarded: (Expr * Taint) list
        /// by the name of a map `*m` whose quorum has an honest member: that member's value
        HonestEntries: Map<string, Taint>
    }

let silent (scope: Scope) : Scope = { scope with Report = None }

let report (scope: Scope) (hazard: Hazard option) : unit =
    Option.map2 (<|) scope.Report hazard |> ignore

let private forget (isStale: Expr -> bool) (scope: Scope) : Scope =
    { scope with
        Guarded = scope.Guarded |> List.filter (fst >> Walk.exists isStale >> not)
    }

let bind (name: string) (taint: Taint) (scope: Scope) : Scope =
    { forget (fun e -> e.Node = Local name) scope with
        Locals = scope.Locals.Add(name, taint)
        HonestEntries = scope.HonestEntries.Remove name
    }

let assign (name: string) (taint: Taint) (scope: Scope) : Scope =
    { forget (fun e -> e.Node = Variable name || e.Node.IsCallNodeFunction) scope with
        Variables = scope.Variables.Add(name, taint)
    }

let lookup (name: string) (taints: Map<string, Taint>) : Taint = defaultArg (taints.TryFind name) clean

let guarded (e: Expr) (scope: Scope) : Taint option =
    scope.Guarded |> List.tryFind (fst >> (=) e) |> Option.map snd

/// What is known after either of two branches.
let merge (a: Scope) (b: Scope) : Scope =
    let both (left: Map<string, Taint>) (right: Map<string, Taint>) : Map<string, Taint> =
        left |> Map.map (fun name taint -> join taint (lookup name right))

    { a with
        Locals = both a.Locals b.Locals
        Variables = both a.Variables b.Variables
        Guarded =
            a.Guarded
            |> List.choose (fun (e, taint) -> guarded e b |> Option.map (fun other -> e, join taint other))
    }
