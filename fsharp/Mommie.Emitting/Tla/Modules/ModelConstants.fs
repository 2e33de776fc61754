/// The values that a MODEL gives to the constants of a program's module.
///
/// `base'` is the finished emission of the program's module, `e` that of the MODEL's module.
module internal Mommie.Core.Tla.ModelConstants

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Expressions
open Mommie.Core.Tla.Universes

/// The definitions for the MODEL's module, and the lines under CONSTANTS in its configuration.
type ConstantValues =
    {
        Definitions: List<Definition>
        Assignments: List<string>
    }

let private nameOf (base': Emission) (key: string) : string =
    base'.Names.Global("operator " + key, key)

/// `X <- MC_X`
let private give
    (e: Emission)
    (values: ConstantValues)
    (constant: string)
    (parameters: string list)
    (body: Expr)
    (comments: string list)
    : unit =
    let own = e.Names.Global("definition of " + constant, "MC_" + constant)

    values.Definitions.Add(
        { define own parameters body with
            Comments = comments
        }
    )

    values.Assignments.Add $"{constant} <- {own}"

/// `X = X`: a model value.
let private itself (values: ConstantValues) (constant: string) : unit =
    values.Assignments.Add $"{constant} = {constant}"

/// The ROLEs, CONSTs, TYPEs and EXTERNs of the program.
let private giveDeclared (e: Emission) (plan: Plan.Plan) (values: ConstantValues) : unit =
    for role in plan.Program.Roles do
        let members =
            plan.Model.Principals
            |> List.tryFind (fun (r, _) -> r = role.Name)
            |> Option.map snd
            |> Option.defaultValue []

        give
            e
            values
            (e.Names.Global(Key.roleSet role.Name, role.Set))
            []
            (Set(members |> List.map (fun m -> Name(e.Names.Value(Key.atom m, m)))))
            []

    for c in plan.Program.Constants do
        match plan.Model.Constants |> List.tryFind (fun (n, _) -> n = c.Name) with
        | Some(_, value) -> give e values (e.Names.Global(Key.constant c.Name, c.Name)) [] (expr (outside e) value) []
        | None -> ()

    for o in plan.Program.OpaqueTypes do
        match plan.Model.Carriers |> List.tryFind (fun (t, _) -> t = o) with
        | Some(_, atoms) ->
            give
                e
                values
                (e.Names.Global(Key.opaque o, o))
                []
                (Set(atoms |> List.map (fun v -> Name(e.Names.Value(Key.atom v, v)))))
                []
        | None -> ()

    for x in plan.Model.Externs do
        give
            e
            values
            (e.Names.Global(Key.externName x.Name, x.Name))
            (x.Parameters |> List.map (fun p -> e.Names.Local p.Name))
            (expr (outside e) x.Body)
            [ $"EXTERN {x.Name}" ]

/// How often an input may be called. `port` is `Role.input`.
let private giveCallLimit
    (base': Emission)
    (e: Emission)
    (plan: Plan.Plan)
    (values: ConstantValues)
    (key: string)
    (port: string)
    : unit =
    let most =
        plan.Model.Inputs
        |> List.tryFind (fun (role, input, _) -> role + "." + input = port)
        |> Option.map (fun (_, _, n) -> expr (outside e) n)
        |> Option.defaultValue (Int 1L)

    let input = port.Substring(port.IndexOf '.' + 1)

    if e.IsCalledApart input then
        let self = e.Names.Fresh "self"

        let value =
            (plan.Model.InputsOf |> List.filter (fun (i, _, _) -> i = input), most)
            ||> List.foldBack (fun (_, only, n) rest ->
                If(isIn (Name self) (expr (outside e) only), expr (outside e) n, rest))

        give e values (nameOf base' key) [ self ] value []
    else
        give e values (nameOf base' key) [] most []

/// The sets of principals that may be Byzantine.
let private givePlacements
    (base': Emission)
    (e: Emission)
    (plan: Plan.Plan)
    (values: ConstantValues)
    (key: string)
    : unit =
    let all = Name(nameOf base' "allowed byz")

    let value =
        match plan.Model.Faulty with
        | None -> all
        | Some f ->
            let named =
                plan.Program.Faults
                |> List.filter (fun (f: Mommie.Core.Model.Tree.Fault) -> f.Kind = FaultKind.Byzantine)
                |> List.map (fun f -> roleSet e f.Role)
                |> List.distinct
                |> List.reduce union

            Set [ Infix("\\cap", expr (outside e) f, named) ]

    give e values (nameOf base' key) [] value (if plan.Model.Faulty.IsSome then [ "FAULTY" ] else [])

/// The sets of principals that may crash.
let private giveCrashes
    (base': Emission)
    (e: Emission)
    (plan: Plan.Plan)
    (values: ConstantValues)
    (key: string)
    : unit =
    let b = e.Names.Fresh "b"
    let parameters = if plan.Byzantine then [ b ] else []

    let value =
        match plan.Model.Faulty with
        | None -> Apply(nameOf base' "allowed crashes", parameters |> List.map Name)
        | Some f ->
            let faulty = expr (outside e) f

            Set
                [
                    (if plan.Byzantine then
                         Infix("\\", faulty, Name b)
                     else
                         faulty)
                ]

    give e values (nameOf base' key) parameters value []

/// The constant that the program's module demanded under a key, if the key names one.
let private giveDemanded
    (base': Emission)
    (e: Emission)
    (plan: Plan.Plan)
    (values: ConstantValues)
    (key: string)
    : unit =
    let words = key.Split(' ', 2)

    let order roles =
        plan.Model.Principals
        |> List.filter (fun (r, _) -> List.contains r roles)
        |> List.collect snd
        |> List.distinct
        |> List.map (fun m -> Name(e.Names.Value(Key.atom m, m)))
        |> Tuple

    match words[0] with
    | "ints" -> give e values (nameOf base' key) [] (expr (outside e) plan.Model.Ints) [ "INT" ]
    | "junk"
    | "first"
    | "second" -> itself values (nameOf base' key)
    | "interpretations" ->
        give
            e
            values
            (nameOf base' key)
            []
            (Set(
                if plan.Model.ExternFree then
                    [ String "free" ]
                else
                    [ String "free"; String "adversarial" ]
            ))
            []
    | "order" when words.Length = 2 -> give e values (nameOf base' key) [] (order [ words[1] ]) []
    | "order" -> give e values (nameOf base' key) [] (order (plan.Program.Roles |> List.map _.Name)) []
    | "at" -> giveCallLimit base' e plan values key (words[1].Substring 5)
    | "placements" -> givePlacements base' e plan values key
    | "crash" -> giveCrashes base' e plan values key
    | _ -> ()

/// The conjuncts of LIES on single fields, where the module builds lies field by field.
let private giveFieldLies
    (e: Emission)
    (plan: Plan.Plan)
    (values: ConstantValues)
    (record: Mommie.Core.Model.Tree.Record)
    : unit =
    let all = LieRestrictions.conjuncts plan.Program [ plan.Model ] record.Name

    for index, name in LieRestrictions.demandedFields e record do
        let x = e.Names.Fresh "value"

        let translated (c: LieRestrictions.Conjunct) : Expr =
            let lie = Record [ field name, Name x ]

            expr
                { outside e with
                    Locals = Map.ofList [ c.Binder, lie ]
                }
                c.Condition

        let conditions = LieRestrictions.onField index all |> List.map translated
        give e values (LieRestrictions.mayLieIn e record.Name name) [ x ] (conj conditions) []

/// The restrictions written with LIES.
let private giveLies (base': Emission) (e: Emission) (plan: Plan.Plan) (values: ConstantValues) : unit =
    for r in plan.Program.Records do
        if LieRestrictions.isDemanded base' r.Name then
            let operator = mayLie e r.Name

            match plan.Model.Lies |> List.filter (fun l -> l.Record = r.Name) with
            | [] ->
                let x = e.Names.Fresh "lie"
                give e values operator [ x ] (Bool true) []
            | many ->
                let x = e.Names.Fresh "lie"

                let conditions =
                    many
                    |> List.collect (fun l ->
                        let place =
                            { outside e with
                                Locals = Map.ofList [ l.Binder.Name, Name x ]
                            }

                        l.Conditions |> List.map (expr place))

                give e values operator [ x ] (conj conditions) [ $"LIES {r.Name}" ]

            giveFieldLies e plan values r

/// The values of all constants. `atomNames`: the MODEL's principals and opaque values.
let assign (base': Emission) (e: Emission) (plan: Plan.Plan) (atomNames: string list) : ConstantValues =
    let values: ConstantValues =
        {
            Definitions = List<Definition>()
            Assignments = List<string>()
        }

    List.iter (itself values) atomNames
    giveDeclared e plan values

    for key in base'.Demands |> Seq.sort |> List.ofSeq do
        giveDemanded base' e plan values key

    giveLies base' e plan values
    itself values "ANYONE"
    values

/// Gives values to the ORDERs that only the MODEL's own expressions use, and returns the constants that its module must declare.
let assignOwnOrders (base': Emission) (e: Emission) (plan: Plan.Plan) (values: ConstantValues) : string list =
    [
        for key in Seq.sort (Seq.except base'.Demands e.Demands) |> List.ofSeq do
            if key.Split(' ')[0] = "order" then
                giveDemanded e e plan values key
                nameOf e key
    ]
