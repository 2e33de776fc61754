/// A program of which members and constants are given: what its closed expressions are worth.
module internal Mommie.Proof.Given

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value

module D = Mommie.Proof.Deployment

/// What a deployment gives.
type Given =
    {
        /// by role type name: the members
        Members: (string * string list) list
        /// principals of no role
        Trusted: string list
        /// by opaque type name: the values that have names
        Values: (string * string list) list
        /// constants with their typed values
        Constants: (string * Expr) list
    }

/// Whether the first role is the second or a SUBSET below it.
let rec isBelow (program: Program) (role: string) (other: string) : bool =
    role = other
    || program.Roles
       |> List.exists (fun r -> r.Name = role && r.Parent |> Option.exists (fun p -> isBelow program p other))

/// The members of each role, in the order of ORDER: by the declaration of their most specific role, then the named ones as
/// the deployment lists them, then the added ones. Proofs and plans both take their order from here.
let members (program: Program) (atoms: D.Atom list) (added: Role -> string list) : (string * string list) list =
    let own =
        [
            for r in program.Roles ->
                r.Name,
                (atoms |> List.filter (fun a -> a.Role = Some r.Name) |> List.map _.Name)
                @ added r
        ]

    [
        for r in program.Roles ->
            r.Name,
            own
            |> List.filter (fun (role, _) -> isBelow program role r.Name)
            |> List.collect snd
    ]

/// Without what is run or checked: neither has a part in the value of a constant or of an ASSUME.
let private declarations (program: Program) : Program =
    { program with
        Nodes = []
        Faults = []
        Restarts = []
        Properties = []
        Reachables = []
        Links = []
        Proof = None
        Models = []
    }

let private model (given: Given) : Model =
    {
        Name = ""
        // A role's name is an identifier, so that the trusted ones are under none.
        Principals = given.Members @ [ "", given.Trusted ]
        Carriers = given.Values
        Constants = given.Constants
        Faulty = None
        Ints = Build.make (TSet TInt) (SetLiteral [ Build.integer 0L ])
        Inputs = []
        InputsOf = []
        Longest = None
        Deepest = None
        Budgets = Map.empty
        Bounds = []
        GlobalBounds = []
        Lies = []
        Externs = []
        ExternFree = true
        SampledTables = None
        Timely = None
        Opening = None
        Check = []
        Reaches = []
        Doc = []
        Span = Span.none
    }

/// The program with what is given, or why a constant has no value.
let start (program: Program) (given: Given) : Result<Start.Started, Diagnostic list> =
    try
        ResolvedModel.planOf ResolvedModel.Check.Runs Set.empty (declarations program) (model given)
        |> Start.start
    with World.TooLarge(message, _) ->
        Error [ Diagnostic.error "MOM4003" Span.none message ]

/// The value of a constant.
let constant (started: Start.Started) (name: string) : Value = started.World.Constants[name]

/// A value as the language writes it.
let text (started: Start.Started) (v: Value) : string = Show.value started.World.Program v

/// Whether an expression depends on a node's state, on a name from outside it, or on a host program.
let private isOpen (e: Expr) =
    let own = HashSet<string>()

    Mommie.Core.Model.Walk.expr
        { Mommie.Core.Model.Walk.nothing with
            Binder = fun b -> own.Add b.Name |> ignore
        }
        e

    Walk.exists
        (fun e ->
            match e.Node with
            | Local n -> not (own.Contains n)
            | Variable _
            | NodeVariable _
            | Issuer
            | CallNodeFunction _
            | CallPure _
            | CallReads _
            | Known _
            | Published _ -> true
            | _ -> false)
        e

/// What an expression of constants, role sets, FUNCTIONs and ME is worth. Who ME is may be left out.
let worth (started: Start.Started) (me: string option) (e: Expr) : D.Worth =
    let speaksOfMe =
        Walk.exists
            (fun e ->
                match e.Node with
                | Me -> true
                | _ -> false)
            e

    if isOpen e || (speaksOfMe && me.IsNone) then
        D.Worth.Open
    else
        let state: World.State = Array.create started.World.Size emptySet
        state[World.Place.adversarial] <- no
        state[World.Place.oracle] <- emptyMap

        try
            let scope = Evaluate.Scope None
            let code = started.Compiler.Expr scope e
            let context = Start.context started
            context.State <- View.Plain state
            context.Frame <- Array.zeroCreate (max scope.Size 1)

            if speaksOfMe then
                me |> Option.iter (fun p -> context.Me <- started.World.ByName[p])

            let value = code context

            match e.Type with
            | TInt -> D.Worth.Integer value.Number
            | TBool -> D.Worth.Truth(isTrue value)
            | _ -> D.Worth.Other
        with
        | World.NoValue(_, message, _) -> D.Worth.Undefined message
        | World.TooLarge(message, _) -> D.Worth.Undefined message

/// The number that an expression of constants, role sets and FUNCTIONs is; None where it is another or has no value.
let number (started: Start.Started) (e: Expr) : int64 option =
    match worth started None e with
    | D.Worth.Integer n -> Some n
    | D.Worth.Open
    | D.Worth.Undefined _
    | D.Worth.Truth _
    | D.Worth.Other -> None
