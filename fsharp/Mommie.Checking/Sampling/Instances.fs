/// Finite instances of a program for random walks: synthesised MODELs, and written ones without their bounds.
module internal Mommie.Checking.Instances

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Typing
open Mommie.Core.Semantics.Thinning
open Mommie.Checking.Literals
open Mommie.Checking.Parameters

/// The universes that inputs and lies range over.
type private Width =
    {
        /// INT is 0 .. Top
        Top: int
        /// how many of the program's other integer literals INT includes
        Literals: int
        /// further members of INT
        Outliers: int64 list
        /// of each opaque TYPE
        Values: int
        /// of each INPUT at each node
        Calls: int
    }

let private profiles: (Target * Width)[] =
    [|
        for members, others, faults, top, literals, values, calls in
            [
                3, 2, 1, 3, 0, 2, 3
                3, 2, 1, 2, 3, 3, 2
                5, 2, 2, 2, 0, 2, 3
                4, 3, 1, 3, 3, 3, 3
                2, 2, 0, 3, 3, 3, 4
                5, 2, 1, 2, 1, 2, 2
                3, 1, 1, 3, 0, 2, 5
                7, 3, 2, 2, 1, 3, 2
                1, 1, 0, 3, 6, 3, 5
                3, 3, 1, 4, 0, 3, 3
                3, 0, 1, 1, 1, 1, 1
                3, 2, 1, 1, 0, 2, 2
            ] ->
            {
                Members = members
                Others = others
                Faults = faults
                IsExtreme = members = 1 || others = 0
            },
            {
                Top = top
                Literals = literals
                Outliers = []
                Values = values
                Calls = calls
            }
    |]

/// The instances with numbers below this have different shapes; later ones repeat them with other constants.
let shapes: int = profiles.Length

/// The number of the smallest instance with a fault and two values of each type.
let smallest: int = shapes - 1

/// The first of `stem`, `stem_`, `stem__`, ... that is accepted.
let rec private fresh (accepts: string -> bool) (stem: string) : string =
    if accepts stem then stem else fresh accepts (stem + "_")

/// By role or opaque type, a prefix that gives unused names when a number is appended.
let private prefixes (program: Program) : Map<string, string> =
    let taken =
        Typing.globalNames program
        + Set.ofList (program.Nodes |> List.collect _.Variables |> List.map _.Name)
        + Set.ofList (program.Externs |> List.collect _.Parameters |> List.map _.Name)

    let numbered (prefix: string) =
        Set.ofList [ for i in 1..20 -> $"{prefix}{i}" ]

    (program.Roles |> List.map (fun role -> role.Name, role.Set))
    @ (program.OpaqueTypes |> List.map (fun name -> name, name))
    |> List.mapFold
        (fun (used: Set<string>) (name, stem) ->
            let prefix =
                stem.ToLowerInvariant() |> fresh (numbered >> Set.intersect used >> Set.isEmpty)

            (name, prefix), used + numbered prefix)
        taken
    |> fst
    |> Map.ofList

let private mentions (program: Program) (opaque: string) (t: Type) : bool =
    let rec search (path: string list) (t: Type) =
        match t with
        | TOpaque name -> name = opaque
        | TRecord name when not (List.contains name path) ->
            program.FieldsOf name |> List.exists (fun f -> search (name :: path) f.Type)
        | TSet element
        | TSeq element
        | TDigest element
        | TOption element -> search path element
        | TMap(key, value) -> search path key || search path value
        | Holding parts -> List.exists (search path) parts
        | _ -> false

    search [] t

/// The opaque types that need values: those that only EXTERNs produce keep their free interpretation.
let private boundTypes (program: Program) : string list =
    let supplied =
        (program.Constants |> List.map _.Type)
        @ (program.Nodes
           |> List.collect _.Inputs
           |> List.collect _.Parameters
           |> List.map _.Type)

    program.OpaqueTypes
    |> List.filter (fun name ->
        List.exists (mentions program name) supplied
        || program.Externs |> List.forall (fun e -> e.Result <> Some(TOpaque name)))

/// The program's integer literals, those nearest to 0 first.
let private literals (program: Program) : int64 list =
    expressions program
    |> Seq.choose (fun e ->
        match e.Node with
        | IntLiteral n -> Some n
        | Unary(UnaryOp.Negate, { Node = IntLiteral n }) -> Some -n
        | _ -> None)
    |> Seq.distinct
    |> Seq.sortBy (float >> abs)
    |> List.ofSeq

/// An estimate of how many values of the type a liar or an input can name.
let private universe (atoms: Atoms) (t: Type) : float =
    let count (key: string) (table: (string * string list) list) =
        table
        |> List.tryFind (fst >> (=) key)
        |> Option.map (snd >> List.length >> float)

    let rec size (path: string list) (t: Type) : float =
        match t with
        | TInt -> float atoms.Ints.Length
        | TPrincipal -> atoms.Principals |> List.sumBy (snd >> List.length) |> float
        | TRole role -> count role atoms.Principals |> Option.defaultValue 0.0
        | TOpaque name -> count name atoms.Carriers |> Option.defaultValue 4.0
        | TRecord name when List.contains name path -> 2.0
        | TRecord name -> product (name :: path) (atoms.Program.FieldsOf name |> List.map _.Type)
        | TTuple parts -> product path parts
        | TSum(_, cases) -> cases |> List.sumBy (_.Types >> product path)
        | TSet element -> 2.0 ** size path element
        | TSeq element -> 1.0 + size path element + size path element ** 2.0
        | TDigest element
        | TOption element -> 1.0 + size path element
        | TMap(key, value) -> (1.0 + size path value) ** size path key
        | _ -> 2.0

    and product (path: string list) (types: Type list) : float =
        types |> List.fold (fun total part -> total * size path part) 1.0

    size [] t

let private hasLiars (program: Program) : bool =
    program.Faults |> List.exists (fun f -> f.Kind = FaultKind.Byzantine)

/// The record types that a MODEL can name. Nobody reads a carrier, and a union has only fields of its types.
let private declaredRecords (program: Program) : Record list =
    program.Records |> List.filter _.Origin.IsDeclared

/// The most values that a step may have to list for the arguments of an input or for one field of a lie.
let private maxListed = 600.0

let private isTooWide (atoms: Atoms) : bool =
    let program = atoms.Program

    let arguments =
        program.Nodes
        |> List.collect _.Inputs
        |> List.map (fun input -> TTuple(input.Parameters |> List.map _.Type))

    // `smallSets` bounds the sets themselves.
    let lies =
        [
            if hasLiars program then
                for field in declaredRecords program |> List.collect _.Fields do
                    match field.Type with
                    | TSet element -> element
                    | other -> other
        ]

    arguments @ lies |> List.exists (fun t -> universe atoms t > maxListed)

/// LIES that limit each SET field with many possible members to one of them.
let private smallSets (atoms: Atoms) : LieRestriction list =
    let name = "lie" |> fresh ((Typing.globalNames atoms.Program).Contains >> not)

    let restriction (record: Record) : LieRestriction =
        let lie = make (TRecord record.Name) (Local name)

        {
            Record = record.Name
            Binder = named name lie.Type
            Conditions =
                [
                    for index, field in List.indexed record.Fields do
                        if field.Type.IsTSet && universe atoms field.Type > maxListed then
                            let members = make field.Type (Field(lie, field.Name, index))
                            let count = make TInt (BuiltinCall(Builtin.Count, [ members ]))
                            make TBool (Binary(BinaryOp.LessEqual, count, integer 1L))
                ]
        }

    if hasLiars atoms.Program then
        declaredRecords atoms.Program
        |> List.map restriction
        |> List.filter (_.Conditions.IsEmpty >> not)
    else
        []

let private narrower (width: Width) : Width option =
    if width.Literals > 0 || not width.Outliers.IsEmpty then
        Some
            { width with
                Literals = 0
                Outliers = []
            }
    elif width.Values > 2 then
        Some { width with Values = 2 }
    elif width.Top > 1 then
        Some { width with Top = width.Top - 1 }
    else
        None

/// A definition of a written MODEL that means the same in every instance.
let private portable (program: Program) (name: string) : ExternDefinition option =
    program.Models
    |> List.collect _.Externs
    |> List.tryFind (fun d ->
        d.Name = name
        && not (d.Body |> Walk.exists (fun e -> e.Node.IsPrincipalAtom || e.Node.IsOpaqueAtom)))

/// Definitions for the PURE EXTERNs, which would otherwise be undefined outside the input universe.
let private definitions (atoms: Atoms) (dice: Dice) : ExternDefinition list =
    atoms.Program.Externs
    |> List.choose (fun declared ->
        match portable atoms.Program declared.Name, declared.Result with
        | Some written, _ when dice.Below 2 = 0 -> Some written
        | _, Some result when declared.Kind = ExternKind.Pure -> definition atoms dice declared result
        | _ -> None)

let private modelName (program: Program) : string =
    "counterexample"
    |> fresh (fun name ->
        not ((Typing.globalNames program).Contains name)
        && program.Models |> List.forall (fun m -> m.Name <> name))

let private invariantNames (program: Program) : string list =
    program.Properties |> List.filter _.IsInvariant |> List.map _.Name

let private calls (program: Program) (count: int) : (string * string * Expr) list =
    [
        for node in program.Nodes do
            for input in node.Inputs -> node.Role, input.Name, integer (int64 count)
    ]

/// Synthesises the MODELs of one program.
[<Sealed>]
type Synthesiser(program: Program) =
    let prefixes = prefixes program
    let boundTypes = boundTypes program
    let literals = literals program
    let conflicts = conflicts program
    let name = modelName program
    let weighing = weightConstants program

    let numbered (kind: string) (count: int) =
        [ for i in 1..count -> $"{prefixes[kind]}{i}" ]

    // SUBSET roles take their members from alternate ends of the parent, so that siblings overlap only in part.
    let rec members (assignment: Assignment) (role: Role) : string list =
        let size = int assignment[role.Name]

        match role.Parent with
        | None -> numbered role.Name size
        | Some parent ->
            let all = members assignment (program.FindRole parent)

            if (program.Roles |> List.findIndex (fun r -> r.Name = role.Name)) % 2 = 1 then
                List.truncate size all
            else
                List.skip (max 0 (all.Length - size)) all

    let rec atoms (width: Width) (assignment: Assignment) : Atoms =
        let range = [ 0L .. int64 width.Top ]

        let chosen: Atoms =
            {
                Program = program
                Principals = program.Roles |> List.map (fun role -> role.Name, members assignment role)
                Carriers = boundTypes |> List.map (fun t -> t, numbered t width.Values)
                Ints =
                    range
                    @ (literals |> List.except range |> List.truncate width.Literals)
                    @ width.Outliers
                    |> List.distinct
                    |> List.sort
            }

        match narrower width with
        | Some next when isTooWide chosen -> atoms next assignment
        | _ -> chosen

    let model (width: Width) (assignment: Assignment) : Model option =
        let atoms = atoms width assignment

        let constant (index: int) (c: Constant) =
            if c.Type = TInt then
                Some(c.Name, integer assignment[c.Name])
            elif weighing.Contains c.Name then
                weights atoms assignment[c.Name] c.Type |> Option.map (fun e -> c.Name, e)
            else
                value atoms (Dice(assignment[c.Name], int64 index)) c.Type
                |> Option.map (fun e -> c.Name, e)

        let constants = program.Constants |> List.mapi constant |> List.choose id

        if constants.Length < program.Constants.Length then
            None
        else
            Some
                {
                    Name = name
                    Principals = atoms.Principals
                    Carriers = atoms.Carriers
                    Constants = constants
                    Faulty = None
                    Ints = make (TSet TInt) (SetLiteral(List.map integer atoms.Ints))
                    Inputs = calls program width.Calls
                    InputsOf = []
                    Longest = None
                    Deepest = None
                    Budgets =
                        if program.Restarts.IsEmpty then
                            Map.empty
                        else
                            Map [ RunBudget.Restarts, integer 3L ]
                    Bounds = []
                    GlobalBounds = []
                    Lies = []
                    Externs = []
                    ExternFree = false
                    SampledTables = None
                    Timely = None
                    Opening = None
                    Check = invariantNames program
                    Reaches = []
                    Doc = []
                    Span = Span.none
                }

    /// The instance with this number, if the search finds one that satisfies the ASSUMEs.
    member _.Instance(number: int) : Model option =
        let dice = Dice(0L, int64 number)

        let target, width =
            match profiles[number % shapes] with
            | target, width when target.IsExtreme || number >= shapes && dice.Below 2 = 0 ->
                let outliers =
                    [
                        pick dice [ -1L; -2L; -5L ]
                        pick dice (4L :: literals) + pick dice [ -1L; 1L; 2L ]
                    ]

                { target with IsExtreme = true }, { width with Outliers = outliers }
            | usual -> usual

        solve program target dice (model width >> Option.bind conflicts)
        |> Option.bind (fun assignment ->
            let atoms = atoms width assignment

            model width assignment
            |> Option.map (fun found ->
                { found with
                    Lies = smallSets atoms
                    Externs = definitions atoms dice
                    // The adversarial interpretation of a hash multiplies the initial states.
                    ExternFree = number % 2 = 1
                }))

    /// The written MODELs that satisfy the ASSUMEs and the standing assumptions of a proof, which include that no statement is
    /// duplicated, and no message lost.
    member val Written: Model list =
        program.Models
        |> List.filter (fun m -> conflicts m = Some 0)
        |> List.map (fun m ->
            let once = Budgets.without RunBudget.Duplicates m

            if program.Links.IsEmpty then
                once
            else
                Budgets.without RunBudget.Losses once)

    /// `Written`, with every placement of faults, several calls of each input, any number of lies, and no BOUND.
    member this.Widened: Model list =
        this.Written
        |> List.map (fun written ->
            { written with
                Name = name
                Opening = None
                Faulty = None
                // A loss is only an endless delay.
                Budgets = written.Budgets.Remove(RunBudget.Losses).Remove(RunBudget.UsedLies)
                Inputs = calls program 3
                InputsOf = []
                Bounds = []
                GlobalBounds = []
                Check = invariantNames program
                Reaches = []
                Doc = []
            })
        |> List.distinct
