/// The cases of an ENUM in the typed tree. A MATCH is a chain of IFs that test the case, and each arm begins by naming its fields
/// (docs/adr/0120-variants-orders-and-cases.md).
module Mommie.Core.Model.Cases

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// The cases of a sum. Other types have none.
let all (t: Type) : Case list =
    match t with
    | TSum(_, cases) -> cases
    | _ -> []

/// The position of a case in its declaration.
let place (t: Type) (label: string) : int =
    all t |> List.findIndex (fun case -> case.Label = label)

let find (t: Type) (label: string) : Case = (all t)[place t label]

/// A value of the case.
let make (t: Type) (label: string) (fields: Expr list) : ExprNode =
    if fields.IsEmpty then
        EnumMember(show t, label)
    else
        BuiltinCall(Builtin.MakeCase label, fields)

/// Whether the subject is of the case. For one without fields this is `==`, which every analysis knows.
let test (subject: Expr) (case: Case) : Expr =
    let at = Build.at subject.Span

    if case.Payload.IsEmpty then
        at TBool (Binary(BinaryOp.Equal, subject, at subject.Type (make subject.Type case.Label [])))
    else
        at TBool (BuiltinCall(Builtin.IsCase case.Label, [ subject ]))

/// The fields of a subject that is of the case.
let fields (subject: Expr) (case: Case) : Expr list =
    case.Types
    |> List.mapi (fun i t -> Build.at subject.Span t (BuiltinCall(Builtin.CaseField(case.Label, i), [ subject ])))

/// The subject and the label of a `test`.
let (|Test|_|) (e: Expr) : (Expr * string) option =
    match e.Node with
    | BuiltinCall(Builtin.IsCase label, [ subject ]) -> Some(subject, label)
    | Binary(BinaryOp.Equal, subject, { Node = EnumMember(_, label) }) -> Some(subject, label)
    | _ -> None

/// The reads of fields in the expression that an IF in it reaches only if the subject is of their case. No name hides another, so
/// equal subjects have equal values, except across an OLD.
let guarded (whole: Expr) : HashSet<Expr> =
    let safe, exposed = HashSet<Expr> HashIdentity.Reference, ResizeArray<Expr>()

    let rec visit (known: (Expr * string list) list) (e: Expr) : unit =
        let possible (subject: Expr) : string list =
            match known |> List.tryFind (fst >> (=) subject) with
            | Some(_, labels) -> labels
            | None -> all subject.Type |> List.map _.Label

        match e.Node with
        | IfThenElse(Test(subject, label), yes, no) ->
            visit known subject
            visit ((subject, [ label ]) :: known) yes
            visit ((subject, List.except [ label ] (possible subject)) :: known) no
        | BuiltinCall(Builtin.CaseField(label, _), [ subject ]) ->
            if possible subject = [ label ] then
                safe.Add e |> ignore
            else
                exposed.Add e

            visit known subject
        | BuiltinCall(Builtin.Old, read) -> List.iter (visit []) read
        | _ -> List.iter (visit known) (Walk.children e)

    visit [] whole
    // One node may occur in several places.
    safe.ExceptWith exposed
    safe

/// The start of the name that holds a subject which is not to be evaluated again. No program can spell it, since it has a space.
let subjectPrefix: string = "matched "

/// Whether the name is such a subject's.
let isSubject (b: Binder) : bool =
    b.Name.StartsWith(subjectPrefix, System.StringComparison.Ordinal)

/// An arm of a MATCH expression: its case, or None for ELSE; the names of fields, by index; and its value.
type WrittenArm = string option * Map<int, Binder> * Expr

let rec private armOf (subject: Expr) ((label, names, body): WrittenArm) : WrittenArm =
    match body.Node with
    | Let(name,
          {
              Node = BuiltinCall(Builtin.CaseField(case, i), [ read ])
          },
          rest) when read = subject -> armOf subject (Some case, names.Add(i, name), rest)
    | _ -> label, names, body

/// An IF that tests a case which is already decided belongs to a MATCH inside the last arm.
let private armsOf (subject: Expr) (whole: Expr) : WrittenArm list =
    let rec from (taken: string list) (e: Expr) : WrittenArm list =
        let isOpen (label: string) : bool =
            not (List.contains label taken) && taken.Length + 1 <> (all subject.Type).Length

        match e.Node with
        | IfThenElse(Test(tested, label), yes, no) when tested = subject && (taken.IsEmpty || isOpen label) ->
            armOf subject (Some label, Map.empty, yes) :: from (label :: taken) no
        | _ -> [ armOf subject (None, Map.empty, e) ]

    from [] whole

/// The subject and the arms, if the expression can only have been written as a MATCH.
let (|Written|_|) (node: ExprNode) : (Expr * WrittenArm list) option =
    let e = Build.make TBottom node

    match node with
    | Let(name, subject, body) when isSubject name -> Some(subject, armsOf (Build.local name) body)
    | Let(_,
          {
              Node = BuiltinCall(Builtin.CaseField _, [ subject ])
          },
          _) -> Some(subject, armsOf subject e)
    | IfThenElse(Test(subject, _), _, _) ->
        let arms = armsOf subject e

        let hasFields (label: string) : bool =
            all subject.Type
            |> List.exists (fun case -> case.Label = label && not case.Payload.IsEmpty)

        if arms |> List.exists (fun (label, _, _) -> Option.exists hasFields label) then
            Some(subject, arms)
        else
            None
    | BuiltinCall(Builtin.IsCase label, [ subject ]) ->
        Some(subject, [ Some label, Map.empty, Build.truth true; None, Map.empty, Build.truth false ])
    | _ -> None
