/// What a pattern is matched against, and what is asked of a match.
module Mommie.Core.Semantics.Candidate

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate

/// One issuer's one record, and how the node may use it.
[<Struct>]
type internal Candidate =
    {
        Issuer: Value
        /// the record as the pattern sees it
        Value: Value
        /// the record of the statement, which differs for a pattern over several types
        Stated: Value
        Mine: bool
        Auditors: Value
        Lie: bool
        /// made to pass: nothing is left to check
        Passed: bool
    }

/// What the trigger does with the statements that it uses.
[<RequireQualifiedAccess>]
type Use =
    /// nothing: not a trigger, or not of a tracked type
    | None
    /// the firing adds them to `known`: one statement is chosen per use
    | Keep

/// What a pattern's place in its trigger lets the model checker skip.
[<RequireQualifiedAccess; NoEquality; NoComparison>]
type Shortcut =
    | None
    /// a quorum that is matched before any name is bound
    | LeadingQuorum
    /// the last pattern, which no statement can make undefined: the first conjuncts of WHERE, which read none of its names
    | OnlyIf of Code[]

/// What the rest of a trigger asks of a lie that matches the pattern.
type Demand =
    {
        /// conditions that it must meet: of others the trigger would not be satisfied
        Guard: Expr list
        /// all conjuncts of WHERE, if the pattern is matched last
        Conjuncts: Expr list
        /// names of the pattern that nothing reads: of the values that a lie can give them one is as good as another
        Unread: Set<string>
        Shortcut: Shortcut
        /// for a quorum that is matched last: the first conjuncts of WHERE, which read of its names only what its members agree on
        Agreed: Code[]
    }

/// Every lie is wanted.
let everyLie =
    {
        Guard = []
        Conjuncts = []
        Unread = Set.empty
        Shortcut = Shortcut.None
        Agreed = [||]
    }

/// The hidden name under which a trigger pattern's univalent record is kept for deferred filters.
let hidden (index: int) = "pattern " + string index

/// The `Index` of a RETIRE's pattern: what it matches is noted as a trigger's uses are.
let retireIndex: int = 1000

/// A pattern that is to be compiled.
type internal Request =
    {
        Compiler: Compiler
        Scope: Scope
        Pattern: Pattern
        /// for a pattern over several types: `Available` and `Keep` if that is so of any
        Source: Source
        Use: Use
        /// the source and use for each type of such a pattern
        Ways: (Source * Use) list
        /// whether the RETIRE check covers a type of the pattern
        IsRetirable: bool
        /// whether the pattern matches the heads of queues
        IsLinked: bool
        /// the place of the pattern in its trigger, -1 elsewhere
        Index: int
        /// equalities that are checked once their names are bound (triggers only)
        Later: Order.Deferred list
        Demand: Demand
    }

    /// Whether it is a pattern of a trigger or an UNTIL.
    member this.IsTrigger: bool = this.Index >= 0 && this.Index <> retireIndex

    /// How much of the pattern is matched.
    member this.ExtentIn(ctx: Context) : Thinning.Extent =
        if this.IsTrigger then ctx.Extent else Thinning.Extent.Whole

    /// Whether the equality on the field waits for a name that is bound later.
    member this.IsLater(field: int) =
        this.Later |> List.exists (fun d -> d.Field = Some field)

    /// Whether the equality on the whole record waits.
    member this.IsWholeLater(index: int) =
        this.Later |> List.exists (fun d -> d.Field.IsNone && d.Whole = index)

    /// The slot of a name, -1 where the pattern has none.
    member this.SlotOf(binder: Binder option) =
        match binder with
        | Some b -> this.Scope.Slot b.Name
        | None -> -1

/// The candidate as a statement that a trigger uses.
let internal usedAs (c: Candidate) : Used =
    {
        Record = c.Stated.Text
        Issuer = c.Issuer
        Mine = c.Mine
        Auditors = c.Auditors
        Value = c.Stated
        Lie = c.Lie
    }

/// Adds the candidate to what the trigger used.
let internal note (ctx: Context) (c: Candidate) = ctx.Used.Add(usedAs c)
