/// Role sizes and constants that satisfy a program's ASSUMEs, found by local search.
module internal Mommie.Checking.Parameters

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Thinning
open Mommie.Checking.Literals

/// By role type name its size; by constant name its value, or for a type other than Int the seed of its value.
/// The seed of weights includes their total (see `Literals.weights`), since that is what ASSUMEs usually constrain.
type Assignment = Map<string, int64>

/// The sizes to start from. The search stays as close to them as the ASSUMEs allow.
type Target =
    {
        /// of a role that forms quorums
        Members: int
        /// of any other role
        Others: int
        /// the value of a constant that bounds faults
        Faults: int
        /// whether Int constants may be negative, and a fault bound as large as the role
        IsExtreme: bool
    }

/// Every expression of the NODEs, FUNCTIONs, ASSUMEs and invariants, with its subexpressions.
let expressions (program: Program) : Expr seq =
    (program.Nodes |> List.collect Walk.nodeExprs)
    @ (program.Functions |> List.map _.Body)
    @ program.Assumptions
    @ (program.Properties |> List.filter _.IsInvariant |> List.map _.Formula)
    |> Seq.collect Walk.all

/// The issuer set and size of each quorum pattern.
let private quorums (program: Program) : (Expr * Expr) list =
    let transitions = program.Nodes |> List.collect _.Transitions

    let known =
        expressions program
        |> Seq.choose (fun e ->
            match e.Node with
            | Known pattern
            | Published pattern -> Some pattern
            | _ -> None)

    (transitions |> List.collect (fun t -> t.When @ Option.toList t.Unless))
    @ List.ofSeq known
    |> List.choose (fun pattern ->
        match pattern.Issuer with
        | AtLeast(_, issuers, (Threshold.Members size | Threshold.Weight(size, _)))
        | ExactlyMany(_, issuers, size) -> Some(issuers, size)
        | _ -> None)

let private isConstant (e: Expr) : bool =
    Walk.all e
    |> Seq.forall (fun part ->
        match part.Node with
        | IntLiteral _
        | Constant _
        | RoleSet _
        | Unary _
        | Binary _
        | IfThenElse _
        | CallFunction _
        | BuiltinCall((Builtin.Count | Builtin.Sum | Builtin.Weight), _) -> true
        | _ -> false)

/// The constants that the program weighs by.
let weightConstants (program: Program) : Set<string> =
    set
        [
            for e in Weights.ofProgram program do
                match e.Node with
                | Constant name -> name
                | _ -> ()
        ]

/// The clause's AT MOST, whether it is a number of members or a weight.
let private boundOf (fault: Fault) : Expr option =
    fault.AtMost |> Option.orElse (fault.ByWeight |> Option.map _.Most)

/// What every instance satisfies: the ASSUMEs, fault bounds of at least 0, and constant quorum sizes of at least 1.
let premises (program: Program) : Expr list =
    let atLeast (least: int64) (e: Expr) =
        make TBool (Binary(BinaryOp.GreaterEqual, e, integer least))

    (program.Assumptions |> List.collect Walk.conjuncts)
    @ (program.Faults @ program.Restarts
       |> List.choose boundOf
       |> List.map (atLeast 0L))
    @ (quorums program
       |> List.map snd
       |> List.filter isConstant
       |> List.map (atLeast 1L))
    |> List.distinct

/// Counts the premises that a MODEL does not satisfy; None if its constants have no value.
let conflicts (program: Program) : Model -> int option =
    let conditions = premises program

    let declarations =
        { program with
            Nodes = []
            Properties = []
            Faults = []
        }

    fun model ->
        let constants =
            { model with
                Inputs = []
                InputsOf = []
                Lies = []
                Bounds = []
                GlobalBounds = []
            }

        match start (ResolvedModel.planOf ResolvedModel.Check.Runs Set.empty declarations constants) with
        | Error _ -> None
        | Ok started ->
            let state = View.Plain(Array.create started.World.Size Value.emptySet)

            let holds e =
                (StateConditions.condition started (context started) e state).IsTrue

            Some(conditions |> List.filter (holds >> not) |> List.length)

let private faultConstants (program: Program) : Set<string> =
    program.Faults
    |> Seq.choose boundOf
    |> Seq.collect Walk.all
    |> Seq.choose (fun e ->
        match e.Node with
        | Constant name -> Some name
        | _ -> None)
    |> Set.ofSeq

/// The roles whose size matters most, with the roles that they are subsets of.
let private quorumRoles (program: Program) : string list =
    let rec withParents (name: string) =
        match (program.FindRole name).Parent with
        | Some parent -> name :: withParents parent
        | None -> [ name ]

    quorums program
    |> List.filter (fun (_, size) -> size.Node <> IntLiteral 1L)
    |> List.collect (fun (issuers, _) ->
        match issuers.Type with
        | TSet(TRole role) -> withParents role
        | _ -> [])
    |> List.distinct

let private initial (program: Program) (target: Target) (dice: Dice) : Assignment =
    let main = quorumRoles program
    let faults = faultConstants program
    let roots = program.Roles |> List.filter _.Parent.IsNone |> List.map _.Name

    // Only one role is large, since the placements of faults are exponential in the number of principals.
    let largest =
        [ main; program.Nodes |> List.map _.Role; roots ]
        |> List.map (List.filter (fun role -> List.contains role roots))
        |> List.tryFind (List.isEmpty >> not)
        |> Option.map (pick dice)

    let size (role: Role) =
        if Some role.Name = largest then
            target.Members
        elif role.Parent.IsSome && List.contains role.Name main then
            max 1 (target.Members - dice.Below 2)
        elif List.contains role.Name main then
            min 3 target.Members
        else
            target.Others

    let constant (c: Constant) =
        if (weightConstants program).Contains c.Name then
            (target.Members + 1) * int divisions + dice.Below(int divisions)
        elif c.Type <> TInt then
            dice.Below 1000
        elif faults.Contains c.Name && target.IsExtreme && target.Faults > 0 then
            pick dice [ target.Faults; target.Members ]
        elif faults.Contains c.Name then
            target.Faults
        elif target.IsExtreme then
            pick dice [ -3; -2; -1; -1; 0; 4; 7 ]
        else
            pick dice [ 0; 1; 1; 2; 2; 2; 3; 3 ]

    (program.Roles |> List.map (fun role -> role.Name, int64 (size role)))
    @ (program.Constants |> List.map (fun c -> c.Name, int64 (constant c)))
    |> Map.ofList

/// The values to try for each parameter. Fault bounds come last, so that a role grows before they shrink.
let private domains (program: Program) (maxMembers: int64) : (string * int64 list) list =
    let faults = faultConstants program

    let literals =
        [
            for e in program.Assumptions |> Seq.collect Walk.all do
                match e.Node with
                | IntLiteral n -> yield! [ n; n + 1L; n - 1L; -n; -n - 1L ]
                | _ -> ()
        ]

    let ints = [ 0L .. maxMembers ] @ literals |> List.distinct

    let valuesOf (c: Constant) : int64 list =
        if (weightConstants program).Contains c.Name then
            [
                for total in ints |> List.filter (fun n -> 0L <= n && n < (1L <<< 48)) do
                    for division in 0L .. divisions - 1L -> total * divisions + division
            ]
        elif c.Type = TInt then
            ints
        else
            [ 0L .. 15L ]

    (program.Roles |> List.map (fun role -> role.Name, [ 1L .. maxMembers ] @ [ 0L ]))
    @ (program.Constants
       |> List.sortBy (fun c -> faults.Contains c.Name)
       |> List.map (fun c -> c.Name, valuesOf c))

let private maxRepairs = 24

/// Min-conflicts search near the target. `cost` counts the unsatisfied premises, or is None without a MODEL.
let solve (program: Program) (target: Target) (dice: Dice) (cost: Assignment -> int option) : Assignment option =
    let score (assignment: Assignment) =
        cost assignment |> Option.defaultValue System.Int32.MaxValue

    let rec repair (round: int) (current: Assignment) (conflicts: int) =
        let domains = domains program (if round < maxRepairs / 2 then 9L else 13L)

        if conflicts = 0 then
            Some current
        elif round = maxRepairs || domains.IsEmpty then
            None
        else
            let neighbours =
                domains
                |> Seq.collect (fun (name, values) ->
                    values
                    |> List.sortBy (fun v -> v = 0L, abs (float v - float current[name]))
                    |> Seq.map (fun v -> current.Add(name, v)))

            let scored (assignment: Assignment) = assignment, score assignment

            let next, left =
                neighbours
                |> Seq.map scored
                |> Seq.tryFind (fun (_, left) -> left < conflicts)
                |> Option.defaultWith (fun () ->
                    let name, values = pick dice domains
                    scored (current.Add(name, pick dice values)))

            repair (round + 1) next left

    let first = initial program target dice
    repair 0 first (score first)
