/// The cases of a sum in C#: how a value is made, and MATCH as a `switch`. The typed tree has IFs for a MATCH, which other passes may have
/// taken apart, so any chain of them is translated faithfully.
module internal Mommie.Core.CSharp.Switches

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment

/// A value of a case. Its static type is the sum, from which C# infers the types of collections and lambdas.
let make (cx: Context) (sum: Type) (label: string) (fields: CsExpr list) : CsExpr =
    let case = cx.CaseType(show sum, label)

    if fields.IsEmpty then
        Member(cx.Qualified case, "Instance")
    else
        Prefix($"({cx.TypeName(show sum)})", New(Named(case, []), fields))

/// The pattern for a case or an enum member, which declares the given variables for its fields.
let pattern (cx: Context) (subject: Type) (label: string) (variables: Map<int, string>) : string =
    let name = show subject

    match subject with
    | TSum _ when not variables.IsEmpty ->
        let fields =
            (Cases.find subject label).Payload
            |> List.mapi (fun i _ -> variables.TryFind i |> Option.fold (fun _ variable -> "var " + variable) "_")

        cx.CaseType(name, label) + "(" + String.concat ", " fields + ")"
    // C# first takes a bare name for an expression, in which a member could hide the type.
    | TSum _ -> Printer.printExpr 0 (cx.Qualified(cx.CaseType(name, label)))
    | _ -> Printer.printExpr 0 (Member(cx.Qualified(cx.TypeName name), cx.Members(name).Get(label, label)))

/// An arm: its case, or None for all others; the names of fields, by index; and its value or statements.
type private Arm<'Body> = string option * Map<int, Binder> * 'Body

/// The arms that can be reached, since C# refuses the others. An arm for all other cases is given its label if only one is left.
let rec private reachable (subject: Type) (seen: string list) (arms: Arm<'Body> list) : Arm<'Body> list =
    match arms, Cases.all subject |> List.map _.Label |> List.except seen with
    | [], _ -> []
    | _, [] when subject.IsTSum -> []
    | (Some label, _, _) :: rest, _ when List.contains label seen -> reachable subject seen rest
    | ((Some label, _, _) as arm) :: rest, _ -> arm :: reachable subject (label :: seen) rest
    | (None, names, body) :: _, [ last ] -> [ Some last, names, body ]
    | other :: _, _ -> [ other ]

/// The last arm of a `switch` expression whose other arms read fields that the subject may not have.
let private otherCase (cx: Context) : string * CsExpr =
    "_",
    Word(
        "throw new "
        + cx.Runtime "SpecificationException"
        + "(\"the value is of another case\")"
    )

/// The patterns of the arms with their translations, and whether they cover every case.
let private sections
    (env: Env)
    (subject: Type)
    (translate: Env -> 'Body -> 'Code)
    (arms: Arm<'Body> list)
    : (string * 'Code) list * bool =
    let cx = env.Context
    let live = reachable subject [] arms

    let section ((label, names, body): Arm<'Body>) : string * 'Code =
        let variables = names |> Map.map (fun _ b -> cx.PatternVariable b.Name)

        let inner =
            names
            |> Map.fold (fun known i b -> bind b.Name (Value(Word variables[i])) known) env

        label |> Option.fold (fun _ case -> pattern cx subject case variables) "_", translate inner body

    List.map section live,
    live.Length = (Cases.all subject).Length
    || live |> List.exists (fun (label, _, _) -> label.IsNone)

/// A field that is read outside an arm, as in a part of a guard that prunes the search for a quorum.
let field (env: Env) (subject: Expr) (label: string) (index: int) : CsExpr =
    let cx = env.Context
    let variable = cx.PatternVariable "case field"

    SwitchValue(
        env.Translate env subject.Type subject,
        [
            pattern cx subject.Type label (Map [ index, variable ]), Word variable
            if (Cases.all subject.Type).Length > 1 then
                otherCase cx
        ]
    )

/// The subject and the arms of a MATCH expression. A `switch` has no name for its subject, so no arm may need one.
let (|Match|_|) (node: ExprNode) : (Expr * Cases.WrittenArm list) option =
    match node, node with
    | BuiltinCall _, _ -> None
    | Let(name, _, _), Cases.Written(_, arms) when
        Cases.isSubject name
        && arms
           |> List.exists (fun (_, _, body) -> (Walk.localNames body).Contains name.Name)
        ->
        None
    | _, Cases.Written(subject, arms) -> Some(subject, arms)
    | _ -> None

/// A MATCH expression. `translate` gives the value of an arm.
let expression (env: Env) (translate: Env -> Expr -> CsExpr) (subject: Expr) (arms: Cases.WrittenArm list) : CsExpr =
    let value = env.Translate env subject.Type subject

    let code, isComplete = sections env subject.Type translate arms

    SwitchValue(
        value,
        (if isComplete then
             code
         else
             code @ [ otherCase env.Context ])
    )

let rec private armOf (subject: Expr) ((label, names, body): Arm<Statement list>) : Arm<Statement list> =
    match body with
    | {
          Node = LocalValue(name,
                            {
                                Node = BuiltinCall(Builtin.CaseField(case, i), [ read ])
                            })
      } :: rest when read = subject && not (names.ContainsKey i) -> armOf subject (Some case, names.Add(i, name), rest)
    | _ -> label, names, body

let rec private armsOf (subject: Expr) (body: Statement list) : Arm<Statement list> list =
    match body with
    | [ {
            Node = StatementNode.If(Cases.Test(tested, label), yes, no)
        } ] when tested = subject -> armOf subject (Some label, Map.empty, yes) :: armsOf subject no
    | _ -> [ armOf subject (None, Map.empty, body) ]

/// A MATCH of a body, unless the statement could as well have been written as an IF. `block` translates the statements of an arm.
let statement (env: Env) (block: Env -> Statement list -> CsStatement list) (s: Statement) : CsStatement option =
    let hasFields (subject: Expr) ((label, _, _): Arm<Statement list>) : bool =
        Cases.all subject.Type
        |> List.exists (fun case -> Some case.Label = label && not case.Payload.IsEmpty)

    let written: (Expr * Statement list) option =
        match s.Node with
        | StatementNode.If(Cases.Test(subject, _), _, _) -> Some(subject, [ s ])
        // A single arm tests nothing.
        | StatementNode.If({ Node = BoolLiteral true }, (first :: _ as only), []) ->
            match first.Node with
            | LocalValue(_,
                         {
                             Node = BuiltinCall(Builtin.CaseField _, [ subject ])
                         }) -> Some(subject, only)
            | _ -> None
        | _ -> None

    written
    |> Option.map (fun (subject, body) -> subject, armsOf subject body)
    |> Option.filter (fun (subject, arms) -> List.exists (hasFields subject) arms)
    |> Option.map (fun (subject, arms) ->
        let value = env.Translate env subject.Type subject
        let code, _ = sections env subject.Type block arms
        Switch(value, code |> List.filter (fun (case, body) -> case <> "_" || not body.IsEmpty)))
