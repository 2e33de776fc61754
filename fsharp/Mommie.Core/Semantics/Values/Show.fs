/// Values and expressions as text, the way the language writes them.
module Mommie.Core.Semantics.Show

open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.Spelling
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value

let private list (items: string seq) = String.concat ", " items

/// A value as the language writes it. The free answer of an EXTERN is written as its call, with the calls before it.
/// `program` names the fields of partial records.
let rec value (program: Program) (v: Value) : string =
    let show = value program
    let all (items: Value seq) = items |> Seq.map show |> list

    match v.Kind with
    | Kind.Bool -> if isTrue v then "TRUE" else "FALSE"
    | Kind.Int -> string v.Number
    | Kind.String -> "\"" + v.Text + "\""
    | Kind.Enum when v.Items.Length > 0 -> v.Text + "(" + all v.Items + ")"
    | Kind.Enum
    | Kind.Principal
    | Kind.Atom -> v.Text
    | Kind.Anyone -> "ANYONE"
    | Kind.Term ->
        let call =
            v.Text + "(" + all (if v.Number = 1L then Seq.skip 1 v.Items else v.Items) + ")"

        if v.Number = 1L && v.Items[0].Items.Length > 0 then
            call + " after " + history program v.Items[0]
        else
            call
    | Kind.Record -> Mommie.Core.Model.Views.spell program v.Text [ for item in v.Items -> show item ]
    | Kind.Part ->
        let names =
            program.TryFindRecord v.Text
            |> Option.map (fun r ->
                r.Fields
                |> List.indexed
                |> List.filter (fun (i, _) -> (v.Number >>> i) &&& 1L = 1L)
                |> List.map (fun (_, f) -> f.Name))
            |> Option.defaultValue []

        v.Text
        + " { "
        + list (Seq.map2 (fun n i -> n + " = " + show i) names v.Items)
        + " }"
    | Kind.Tuple -> "(" + all v.Items + ")"
    | Kind.Seq -> "SEQ{" + all v.Items + "}"
    | Kind.Set -> "{" + all v.Items + "}"
    | Kind.Map -> "MAP{" + list (pairs v |> Seq.map (fun (k, v) -> show k + ": " + show v)) + "}"
    | Kind.Nil -> "NIL"
    | Kind.Some -> "SOME(" + all v.Items + ")"
    | Kind.Digest -> "DIGEST(" + (if v.Items.Length = 0 then v.Text else all v.Items) + ")"
    | _ -> "?"

/// A history of EXTERN calls: `[execute(..), execute(..)]`.
and history program (h: Value) =
    "["
    + list (
        h.Items
        |> Seq.map (fun call ->
            // A call is the tuple (f, arguments...).
            calledFunction call
            + "("
            + list (call.Items |> Seq.skip 1 |> Seq.map (value program))
            + ")")
    )
    + "]"

/// A typed expression as the language writes it (one line, only the parentheses it needs).
let rec expr (program: Program) (e: Expr) : string = at program 0 e

/// The same as an operand of any operator: in parentheses, unless it is a name, a literal or a call.
and operand (program: Program) (e: Expr) : string = at program 10 e

and private at (program: Program) (level: int) (e: Expr) : string =
    let show = at program 0
    let all es = es |> List.map show |> list
    let tight = at program 10

    let paren wanted text =
        if wanted then "(" + text + ")" else text

    let generators (gs: Generator list) =
        gs |> List.map (fun g -> g.Binder.Name + " IN " + at program 5 g.Source) |> list

    let qualifiers qs =
        qs
        |> List.map (fun q ->
            match q with
            | Generate g -> generators [ g ]
            // Without parentheses, `x IN S` would be a generator.
            | Condition({ Node = Binary(BinaryOp.In, _, _) } as e) -> "(" + show e + ")"
            | Condition e -> show e
            | FromKnown p -> "KNOWN " + pattern program p
            | FromPublished p -> "PUBLISHED " + inProperty program p)
        |> list

    let arm (subject: Expr) ((label, names, body): Mommie.Core.Model.Cases.WrittenArm) : string =
        match label with
        | None -> "ELSE: " + show body
        | Some case when names.IsEmpty -> case + ": " + show body
        | Some case ->
            let fields =
                (Mommie.Core.Model.Cases.find subject.Type case).Payload
                |> List.mapi (fun i _ -> names.TryFind i |> Option.fold (fun _ b -> b.Name) "_")

            case + "(" + list fields + "): " + show body

    match e.Node with
    | Mommie.Core.Model.Cases.Written(subject, arms) ->
        "MATCH " + tight subject + " { " + list (List.map (arm subject) arms) + " }"
    | IntLiteral i -> paren (i < 0L && level > 0) (string i)
    | StringLiteral s -> "\"" + s + "\""
    | BoolLiteral b -> if b then "TRUE" else "FALSE"
    | Nil -> "NIL"
    | EnumMember(_, m) -> m
    | Me -> "ME"
    | Issuer -> "ISSUER"
    | NoOneSet -> "NOONE"
    | AnyoneSet -> "ANYONE"
    | RoleSet role -> program.TryFindRole role |> Option.map _.Set |> Option.defaultValue role
    | Constant n
    | PrincipalAtom n
    | OpaqueAtom(_, n)
    | Local n
    | Variable n -> n
    | NodeVariable(p, _, v) -> Mommie.Core.Model.Outputs.spell (tight p) v
    | CallFunction(f, es)
    | CallNodeFunction(_, f, es)
    | CallPure(f, es)
    | CallReads(f, es)
    | BuiltinCall(Builtin.MakeCase f, es)
    | MakeRecord(f, es) -> f + "(" + all es + ")"
    | BuiltinCall(Builtin.Closure,
                  [ start
                    {
                        Node = MapComprehension({ Node = Local _ }, step, [ Generate g ])
                    } ]) ->
        let universe =
            match g.Source.Node with
            | Binary(BinaryOp.Union, written, added) when show added = show start -> written
            | _ -> g.Source

        paren
            (level > 0)
            ("CLOSURE "
             + generators [ { g with Source = universe } ]
             + " FROM "
             + show start
             + " : "
             + show step)
    | BuiltinCall(Builtin.Sort,
                  [ {
                        Node = MapComprehension({ Node = Local _ }, { Node = SeqLiteral keys }, [ Generate g ])
                    } ]) -> "(SORT " + generators [ g ] + " BY " + all keys + ")"
    | BuiltinCall(Builtin.Choice extreme,
                  {
                      Node = MapComprehension({ Node = Local _ }, key, [ Generate g ])
                  } :: _) ->
        let keys =
            match key.Node with
            | Tuple several -> several
            | _ -> [ key ]

        "(" + extremeName extreme + " " + generators [ g ] + " BY " + all keys + ")"
    | BuiltinCall(Builtin.Compare op, a :: b :: _) -> at program level { e with Node = Binary(op, a, b) }
    | BuiltinCall(Builtin.CaseField(case, i), [ subject ]) ->
        tight subject
        + "."
        + fst (Mommie.Core.Model.Cases.find subject.Type case).Payload[i]
    | BuiltinCall(Builtin.Position, [ _; principal ]) -> at program level principal
    | Mommie.Core.Model.MapMinus.Written(map, keys) ->
        at
            program
            level
            { e with
                Node = Binary(BinaryOp.Minus, map, keys)
            }
    | BuiltinCall(Builtin.Restarting, _) -> builtinName Builtin.Restarting
    | BuiltinCall(b, es) -> builtinName b + "(" + all es + ")"
    | Unary(UnaryOp.Not, a) -> "!" + tight a
    | Unary(UnaryOp.Negate, a) -> "-" + tight a
    | Binary(BinaryOp.Equal, deadline, { Node = EnumMember(enum, state) }) when
        program.Clock.States |> Option.exists (fun states -> states.Name = enum)
        ->
        Mommie.Core.Model.Deadlines.spell program (show deadline) state
    | Binary(BinaryOp.And,
             {
                 Node = Binary(BinaryOp.And,
                               {
                                   Node = Unary(_, { Node = Binary(_, later, _) })
                               },
                               {
                                   Node = Unary(_, { Node = Binary(_, earlier, _) })
                               })
             },
             {
                 Node = Binary(BinaryOp.In, _, { Node = Variable order })
             }) when Mommie.Core.Model.Deadlines.isOrderGhost order -> "OUTLASTS(" + all [ later; earlier ] + ")"
    | Binary(BinaryOp.Extends, a, b) ->
        let written (operand: Expr) : string =
            match operand.Node with
            | BuiltinCall(Builtin.Digest, [ record ]) -> at program 5 record
            | _ -> at program 5 operand

        paren (level > 4) (written a + " EXTENDS " + written b)
    | Binary(op, a, b) ->
        let own, text = precedence op - 1, operatorText op

        let left, right =
            match op with
            | BinaryOp.Implies -> own + 1, own
            | _ when own = 4 || own = 6 -> own + 1, own + 1
            | _ -> own, own + 1

        paren (own < level) (at program left a + " " + text + " " + at program right b)
    | LeadsTo(a, b) -> paren (level > 0) (at program 1 a + " LEADSTO " + at program 1 b)
    | Quantified(q, gs, body) ->
        let word = if q = Quantifier.Forall then "FORALL " else "EXISTS "
        paren (level > 0) (word + generators gs + " : " + show body)
    | Choose(g, body) -> paren (level > 0) ("CHOOSE " + generators [ g ] + " : " + show body)
    | Let(b, v, body) -> paren (level > 0) ("LET " + b.Name + " = " + show v + " : " + show body)
    | IfThenElse(c, a, b) -> paren (level > 0) ("IF " + show c + " THEN " + show a + " ELSE " + show b)
    | Always a -> paren (level > 0) ("ALWAYS " + show a)
    | Eventually a -> paren (level > 0) ("EVENTUALLY " + show a)
    | Field(a, f, _) -> tight a + "." + f
    | TupleItem(a, i) -> tight a + "." + string i
    | MapAt(a, k)
    | SeqAt(a, k) -> tight a + "[" + show k + "]"
    | With(a, changes) ->
        tight a
        + " WITH { "
        + (changes |> List.map (fun (f, _, v) -> f + " = " + show v) |> list)
        + " }"
    | Tuple es -> "(" + all es + ")"
    | SetLiteral es -> "{" + all es + "}"
    | SetComprehension(head, qs) -> "{ " + show head + " | " + qualifiers qs + " }"
    | SeqLiteral es -> "SEQ{" + all es + "}"
    | MapLiteral kvs -> "MAP{" + (kvs |> List.map (fun (k, v) -> show k + ": " + show v) |> list) + "}"
    | MapComprehension(k, v, qs) -> "MAP{ " + show k + ": " + show v + " | " + qualifiers qs + " }"
    | Known p -> paren (level > 0) ("KNOWN " + pattern program p)
    | Published p -> paren (level > 0) ("PUBLISHED " + inProperty program p)

/// A pattern as the language writes it, every constraint that says something spelled out.
and pattern (program: Program) (p: Pattern) : string = patternWith "NOONE" program p

/// The same in a property, which writes `_` where it asks for no auditors, as for verifiers.
and private inProperty program p = patternWith "_" program p

and private patternWith (noone: string) (program: Program) (p: Pattern) : string =
    let show = at program 5

    let issuer =
        match p.Issuer with
        | AnyIssuer -> "_"
        | ThePrincipal e -> show e
        | OneOf(b, e) -> b.Name + " IN " + show e + " == 1"
        | AtLeast(binder, s, threshold) ->
            (binder |> Option.fold (fun _ b -> b.Name + " IN ") "")
            + show s
            + " >= "
            + match threshold with
              | Threshold.Members count -> show count
              | Threshold.Weight(total, weights) -> show total + " BY " + show weights
        | ExactlyMany(b, s, n) -> b.Name + " IN " + show s + " == " + show n
        | AllOf e -> "ALL " + at program 10 e

    let auditor =
        match p.Auditor with
        | NoAuditor -> noone
        | AllAuditors e -> show e
        | UniversallyAuditable -> "ANYONE"

    let declared: Record option = program.TryFindRecord p.Record

    let names: string list =
        [
            for r in Option.toList declared do
                for f in r.Fields -> f.Name
        ]

    // The last field of a union's record cannot be written.
    let subject, fields =
        match declared with
        | Some {
                   Origin = Origin.Union members | Origin.Companion members
               } when not (List.last p.Fields).IsEquals ->
            "(" + String.concat " | " members + ")", List.take (names.Length - 1) names
        | _ -> p.Record, names

    let constraints =
        (List.zip (List.truncate p.Fields.Length fields) (List.truncate fields.Length p.Fields)
         |> List.choose (fun (f, c) ->
             match c with
             | Equals e -> Some(f + " == " + show e + ";")
             | Univalent -> None
             | Multivalent -> Some(f + " == *;")
             | MultivalentBind b -> Some(f + " == *" + b.Name + ";")
             | MultivalentSame e -> Some(f + " == *" + show e + ";")))
        @ (p.Is |> List.map (fun e -> show e + ";"))
        @ (p.Where |> List.map (fun e -> "WHERE " + show e + ";"))

    "["
    + issuer
    + ", "
    + (match p.Verifier with
       | VerifierMe -> "ME"
       | AnyVerifier -> "_"
       | Addressee e -> show e)
    + ", "
    + auditor
    + "] "
    + subject
    + (match p.Binder with
       | Some b -> " " + b.Name
       | None -> "")
    + (if List.isEmpty constraints then
           ""
       else
           " {{ " + String.concat " " constraints + " }}")
