/// How an editor tells what a name stands for.
module internal Mommie.Api.Editing.Meanings

open Mommie.Core.Model.Types
open Mommie.Core.Typing.Symbols

module S = Mommie.Core.Syntax.Tree

let private signature (s: Signature) =
    s
    |> List.map (fun (name, t) -> $"{show t} {name}")
    |> String.concat ", "
    |> fun text -> $"({text})"

let private ofProgram (name: string) (g: Global) =
    match g with
    | RoleType set -> NameKind.Role, $"ROLE {name} {set}", ""
    | RoleSetName role -> NameKind.RoleSet, $"ROLE {role} {name}", $"The set of all principals of type {role}."
    | ConstantName t -> NameKind.Constant, $"CONST {show t} {name}", ""
    | OpaqueTypeName -> NameKind.OpaqueType, $"TYPE {name}", ""
    | EnumType(labels, t) ->
        let case (c: Case) : string =
            if c.Payload.IsEmpty then
                c.Label
            else
                $"""{c.Label}({String.concat ", " [ for field, held in c.Payload -> $"{show held} {field}" ]})"""

        let members =
            String.concat
                ", "
                (if t.IsTSum then
                     List.map case (Mommie.Core.Model.Cases.all t)
                 else
                     labels)

        NameKind.Enum, $"ENUM {name} {{ {members} }}", ""
    | EnumMemberName enum -> NameKind.EnumMember, $"{enum} {name}", $"A member of ENUM {enum}."
    | ExternName(kind, result, s) ->
        let words =
            match kind with
            | S.ExternKind.Stateful -> "EXTERN"
            | S.ExternKind.Pure -> "EXTERN PURE"
            | S.ExternKind.Reads -> "EXTERN READS"
            | S.ExternKind.Restores -> "EXTERN RESTORES"

        let result =
            match result with
            | Some t -> show t + " "
            | None -> ""

        NameKind.Extern, $"{words} {result}{name}{signature s}", ""
    | RecordName fields ->
        let fields =
            fields |> List.map (fun (f, t) -> $"{show t} {f}; ") |> String.concat ""

        NameKind.Record, $"RECORD {name} {{ {fields}}}", ""
    | FunctionName(result, s) -> NameKind.Function, $"FUNCTION {show result} {name}{signature s}", ""
    | DurationName -> NameKind.Duration, $"DURATION {name}", ""
    | SharedGhost t -> NameKind.Variable, $"GHOST VAR {show t} {name}", ""
    | DefinitionName(parameters, _) ->
        NameKind.Function, $"""DEFINE {name}({parameters |> List.map _.Text |> String.concat ", "})""", ""

let private ofNode role (name: string) (n: NodeName) =
    let where = $"Of NODE {role}."

    match n with
    | VariableName(t, ghost) ->
        let ghost = if ghost then "GHOST " else ""
        NameKind.Variable, $"{ghost}VAR {show t} {name}", where
    | DeadlineName -> NameKind.Variable, $"DEADLINE {name}", where
    | InputName s -> NameKind.Input, $"INPUT {name}{signature s}", where
    | OutputName s -> NameKind.Output, $"OUTPUT {name}{signature s}", where
    | NodeFunctionName(result, s) -> NameKind.Function, $"FUNCTION {show result} {name}{signature s}", where
    | ProcedureName s -> NameKind.Procedure, $"PROCEDURE {name}{signature s}", where

/// The kind of a name, its declaration in one line, and a remark, which may be empty.
let tell (symbols: Symbols) (name: string) (meaning: Meaning) : NameKind * string * string =
    match meaning with
    | OfProgram g ->
        // The types are known only when all names are.
        match Map.tryFind name symbols.Globals with
        | Some(known, _) -> ofProgram name known
        | None -> ofProgram name g
    | OfNode(role, n) -> ofNode role name n
    | OfModel(PrincipalName roles) ->
        let role = roles |> List.tryLast |> Option.defaultValue "PRINCIPAL"
        NameKind.Principal, $"{role} {name}", "A principal of this MODEL."
    | OfModel(OpaqueValue t) -> NameKind.Value, $"{t} {name}", $"A value of {t} in this MODEL."
    | OfScope l ->
        let what = string (System.Char.ToUpperInvariant l.What[0]) + l.What[1..]
        NameKind.Local, $"{show (localType l)} {name}", $"{what}."
    | OfRecord r ->
        let t =
            match Map.tryFind r symbols.Globals with
            | Some(RecordName fields, _) ->
                fields
                |> List.tryFind (fun (f, _) -> f = name)
                |> Option.map (fun (_, t) -> show t + " ")
                |> Option.defaultValue ""
            | _ -> ""

        NameKind.Field, $"{t}{name}", $"A field of RECORD {r}."
    | OfProperty -> NameKind.Property, name, "An INVARIANT, a PROPERTY or a REACHABLE."
