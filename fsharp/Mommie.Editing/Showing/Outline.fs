/// What programs and deployments declare, as trees of names, also of texts with errors.
module internal Mommie.Api.Editing.Outline

open Mommie.Api
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.DeploymentTree

let private symbol kind (detail: string) (span: Span) (name: Name) (children: Symbol list) : Symbol =
    {
        Name = name.Text
        Kind = kind
        Detail = detail
        Span = Convert.span span
        NameSpan = Convert.span name.Span
        Children = Convert.list id children
    }

/// A type as it was written.
let rec typeText (t: TypeExpr) : string =
    match t with
    | TNamed n -> n.Text
    | TPrincipal _ -> "PRINCIPAL"
    | TSet(t, _) -> $"SET<{typeText t}>"
    | TSeq(t, _) -> $"SEQ<{typeText t}>"
    | TOption(t, _) -> $"OPTION<{typeText t}>"
    | TDigest(t, _) -> $"DIGEST<{typeText t}>"
    | TMap(k, v, _) -> $"MAP<{typeText k}, {typeText v}>"
    | TTuple(ts, _) -> ts |> List.map typeText |> String.concat ", " |> fun text -> $"({text})"

let private fields (ps: Parameter list) =
    ps
    |> List.map (fun p ->
        let whole =
            match p.Type with
            | TNamed n -> Span.join n.Span p.Name.Span
            | TPrincipal s
            | TSet(_, s)
            | TSeq(_, s)
            | TOption(_, s)
            | TDigest(_, s)
            | TMap(_, _, s)
            | TTuple(_, s) -> Span.join s p.Name.Span

        symbol NameKind.Field (typeText p.Type) whole p.Name [])

let private parameters (ps: Parameter list) =
    ps
    |> List.map (fun p -> $"{typeText p.Type} {p.Name.Text}")
    |> String.concat ", "
    |> fun text -> $"({text})"

let private transition (unnamed: int) (t: Transition) =
    let name =
        t.Name
        |> Option.defaultValue
            {
                Text =
                    match t.Trigger with
                    | On(input, _) -> $"ON {input.Text}"
                    | When p -> $"WHEN {p.Record.Text}"
                    | NoTrigger -> $"Transition{unnamed}"
                Span =
                    { t.Span with
                        EndLine = t.Span.StartLine
                        EndColumn = t.Span.StartColumn
                    }
            }

    symbol NameKind.Transition "" t.Span name []

let private overriding (span: Span) (inner: Symbol) : Symbol =
    { inner with
        Detail = $"OVERRIDE {inner.Detail}".TrimEnd()
        Span = Convert.span span
    }

let rec private memberSymbols (members: Member list) =
    members
    |> List.mapi (fun i m ->
        match m with
        | OverrideMember(inner, span) -> overriding span (List.head (memberSymbols [ inner ]))
        | Deadline(_, name, _, span) -> symbol NameKind.Variable "DEADLINE" span name []
        | Variable(_, t, name, _, _, span) -> symbol NameKind.Variable (typeText t) span name []
        | Input(name, ps, _, span) -> symbol NameKind.Input (parameters ps) span name []
        | Output(name, ps, _, span) -> symbol NameKind.Output (parameters ps) span name []
        | Init(_, span) ->
            let name =
                {
                    Text = "INIT"
                    Span =
                        { span with
                            EndLine = span.StartLine
                            EndColumn = span.StartColumn + 4
                        }
                }

            symbol NameKind.Transition "" span name []
        | NodeFunction f ->
            symbol NameKind.Function $"{parameters f.Parameters} : {typeText f.Result}" f.Span f.Name []
        | Procedure(name, ps, _, _, span) -> symbol NameKind.Procedure (parameters ps) span name []
        | Gossip(records, _, span) ->
            let gossiped = records |> List.map _.Text |> String.concat ", "

            symbol
                NameKind.Transition
                gossiped
                span
                {
                    Text = "GOSSIP"
                    Span = records.Head.Span
                }
                []
        | TransitionMember t -> transition (i + 1) t)

let rec private declaration (d: Declaration) : Symbol list =
    match d with
    | Import(path, _, span) ->
        [
            symbol
                NameKind.Program
                "IMPORT"
                span
                { path with
                    Text = "\"" + path.Text + "\""
                }
                []
        ]
    | Override(inner, span) -> List.map (overriding span) (declaration inner)
    | Role(t, set, parent, _, span) ->
        let detail =
            match parent with
            | Some p -> $"{set.Text} SUBSET OF {p.Text}"
            | None -> set.Text

        [ symbol NameKind.Role detail span t [] ]
    | Const(t, name, _, span) -> [ symbol NameKind.Constant (typeText t) span name [] ]
    | OpaqueType(name, _, span) -> [ symbol NameKind.OpaqueType "" span name [] ]
    | Link _ -> []
    | Duration(name, _, span) -> [ symbol NameKind.Duration "" span name [] ]
    | Enum(name, members, _, span) ->
        [
            members
            |> List.map (fun (m, ps) ->
                symbol NameKind.EnumMember (if ps.IsEmpty then "" else parameters ps) m.Span m [])
            |> symbol NameKind.Enum "" span name
        ]
    | Extern(_, result, name, ps, _, span) ->
        let detail =
            match result with
            | Some t -> $"{parameters ps} : {typeText t}"
            | None -> parameters ps

        [ symbol NameKind.Extern detail span name [] ]
    | Record(name, ps, _, span) -> [ symbol NameKind.Record "" span name (fields ps) ]
    | FunctionDeclaration f ->
        [
            symbol NameKind.Function $"{parameters f.Parameters} : {typeText f.Result}" f.Span f.Name []
        ]
    | Node n ->
        [
            symbol NameKind.Node $"IN {n.Set.Text}" n.Span n.Role (memberSymbols n.Members)
        ]
    | Invariant(name, _, _, span) -> [ symbol NameKind.Property "INVARIANT" span name [] ]
    | Reachable(name, _, _, span) -> [ symbol NameKind.Property "REACHABLE" span name [] ]
    | Property(name, _, _, _, _, span) -> [ symbol NameKind.Property "PROPERTY" span name [] ]
    | Scenario(name, within, _, _, span) -> [ symbol NameKind.Property $"SCENARIO IN {within.Text}" span name [] ]
    | Variant(name, original, _, _, span) -> [ symbol NameKind.Model $"= {original.Text}" span name [] ]
    | Model(name, _, _, span) -> [ symbol NameKind.Model "" span name [] ]
    | Expectation _
    | Assume _
    | Faults _ -> []

/// The outline of a program.
let program (p: Program) : Symbol list = List.collect declaration p.Declarations

let private entry (e: Entry) : Symbol list =
    match e with
    | Constant(name, _, span) -> [ symbol NameKind.Constant "" span name [] ]
    | Principal(name, role, address, span) ->
        let role = role |> Option.map _.Text |> Option.defaultValue "TRUSTED"

        let detail =
            match address with
            | Some a -> $"{role} @ {a}"
            | None -> role

        [ symbol NameKind.Principal detail span name [] ]
    | Timeout(name, t, span) -> [ symbol NameKind.Duration (timeText t) span name [] ]
    | Drift _
    | Channel _
    | Authentication _
    | NonRepudiation _
    | Reference _
    | Chunked _
    | Dissemination _
    | Batching _ -> []

/// The outline of a deployment.
let deployment (d: Deployment) : Symbol list =
    let mechanisms =
        d.Mechanisms
        |> List.map (fun m ->
            match m with
            | Described(name, _, _, span)
            | Instance(name, _, _, span) -> symbol NameKind.Mechanism "" span name [])

    let sections =
        d.Sections
        |> List.map (fun s ->
            let name =
                {
                    Text = sectionName s.Kind
                    Span =
                        { s.Span with
                            EndLine = s.Span.StartLine
                            EndColumn = s.Span.StartColumn + (sectionName s.Kind).Length + 2
                        }
                }

            symbol NameKind.Section "" s.Span name (List.collect entry s.Entries))

    mechanisms @ sections

/// What stands in `///` comments before declarations, by where the declared name stands.
let documentation (p: Program) : (Span * string list) list =
    let ofMember (m: Member) =
        match m with
        | Variable(_, _, name, _, doc, _)
        | Deadline(_, name, doc, _)
        | Input(name, _, doc, _)
        | Output(name, _, doc, _)
        | Procedure(name, _, _, doc, _) -> [ name.Span, doc ]
        | NodeFunction f -> [ f.Name.Span, f.Doc ]
        | TransitionMember t -> t.Name |> Option.map (fun n -> n.Span, t.Doc) |> Option.toList
        | OverrideMember _
        | Init _
        | Gossip _ -> []

    p.Declarations
    |> List.collect (fun d ->
        match d with
        | Role(t, set, _, doc, _) -> [ t.Span, doc; set.Span, doc ]
        | Const(_, name, doc, _)
        | OpaqueType(name, doc, _)
        | Duration(name, doc, _)
        | Enum(name, _, doc, _)
        | Extern(_, _, name, _, doc, _)
        | Record(name, _, doc, _)
        | Invariant(name, _, doc, _)
        | Reachable(name, _, doc, _)
        | Scenario(name, _, _, doc, _)
        | Property(name, _, _, _, doc, _)
        | Variant(name, _, _, doc, _)
        | Model(name, _, doc, _) -> [ name.Span, doc ]
        | Link _ -> []
        | FunctionDeclaration f -> [ f.Name.Span, f.Doc ]
        | Node n -> (n.Role.Span, n.Doc) :: List.collect ofMember n.Members
        | Import _
        | Override _
        | Expectation _
        | Assume _
        | Faults _ -> [])
    |> List.filter (fun (_, doc) -> not doc.IsEmpty)
