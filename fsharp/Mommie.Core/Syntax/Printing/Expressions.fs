/// Types, expressions and patterns as canonical text: the fewest parentheses that still read back as the same tree.
module internal Mommie.Core.Syntax.Printing.Expressions

open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.Spelling
open Mommie.Core.Syntax.Printing.Layout

let rec typeDoc (t: TypeExpr) : string =
    match t with
    | TNamed n -> n.Text
    | TPrincipal _ -> "PRINCIPAL"
    | TSet(t, _) -> "SET<" + typeDoc t + ">"
    | TSeq(t, _) -> "SEQ<" + typeDoc t + ">"
    | TOption(t, _) -> "OPTION<" + typeDoc t + ">"
    | TDigest(t, _) -> "DIGEST<" + typeDoc t + ">"
    | TMap(k, v, _) -> "MAP<" + typeDoc k + ", " + typeDoc v + ">"
    | TTuple(ts, _) -> "(" + String.concat ", " (List.map typeDoc ts) + ")"

let private setPrecedence = 6
let private unaryPrecedence = 10
let private postfixPrecedence = 11

/// Operators of these levels join from the left: `a - b - c`.
let private joinsLeft level =
    level <> 1 && level <> 2 && level <> 5 && level <> 7

let private leftLevel op =
    let level = precedence op
    if joinsLeft level then level else level + 1

let private rightLevel op =
    let level = precedence op
    if level = 2 then level else level + 1

/// A form whose last part is a whole expression and so takes everything that follows it.
let private isOpenEnded (e: Expr) =
    match e.Node with
    | Quantified _
    | OverStatements _
    | Choose _
    | Closure _
    | Linearizable(_, _, _, [])
    | Let _
    | IfThenElse _
    | Always _
    | Eventually _ -> true
    | _ -> false

let private level (e: Expr) =
    match e.Node with
    | Binary(op, _, _) -> precedence op
    | Unary _ -> unaryPrecedence
    | IntLiteral n when n < 0L -> unaryPrecedence
    | _ -> 12

/// Whether the text of `e` begins with a name and then the operator: such texts have another meaning at the beginning of a
/// constraint (`f == e`) and of a qualifier (`x IN S`).
let rec private beginsWith (op: BinaryOp) (e: Expr) =
    match e.Node with
    | Binary(found, left, _) ->
        (match left.Node with
         | Identifier _ -> found = op
         | _ -> level left >= leftLevel found && not (isOpenEnded left) && beginsWith op left)
    | _ -> false

let private recordTypes (p: Pattern) : string =
    if p.Alternatives.IsEmpty then
        p.Record.Text
    else
        "("
        + (p.Record :: p.Alternatives |> List.map _.Text |> String.concat " | ")
        + ")"

let private parens doc = Concat [ Text "("; doc; Text ")" ]

/// Whether the text of `e` may end with a pattern that has neither a name nor constraints, and so would take a following word as its name.
let rec private endsWithBarePattern (e: Expr) : bool =
    match e.Node with
    | Known p
    | Published p -> p.Body = Constraints(None, [])
    | Binary(_, _, last)
    | Unary(_, last)
    | Quantified(_, _, last)
    | OverStatements(_, _, last)
    | Choose(_, last)
    | Closure(_, _, last)
    | Linearizable(_, _, last, [])
    | Let(_, _, last)
    | IfThenElse(_, _, last)
    | Always last
    | Eventually last -> endsWithBarePattern last
    | _ -> false

/// `e` before BY, EXTENDS or FROM, which are not reserved.
let private beforeWord (print: Expr -> Doc) (e: Expr) : Doc =
    if endsWithBarePattern e then parens (print e) else print e

/// A size, and ` BY w` if there are weights.
let weighted (print: Expr -> Doc) (size: Expr) (by: Name option) : Doc =
    match by with
    | Some weights -> Concat [ beforeWord print size; Text(" BY " + weights.Text) ]
    | None -> print size

/// `Put(k, _)` or `ELSE`
let armText (arm: Arm) : string =
    match arm with
    | Arm.Else _ -> "ELSE"
    | Arm.Case(case, None) -> case.Text
    | Arm.Case(case, Some fields) ->
        let names = fields |> List.map (Option.fold (fun _ (n: Name) -> n.Text) "_")
        case.Text + "(" + String.concat ", " names + ")"

/// `open items close` on one line or with the items indented.
let private enclosed (opening: string) (closing: string) (inside: Doc) =
    Group(Concat [ Text opening; nest (Concat [ Line; inside ]); Line; Text closing ])

let private inParens (items: Doc list) =
    match items with
    | [] -> Text "()"
    | _ -> Group(Concat [ Text "("; nest (Concat [ SoftLine; commas items ]); SoftLine; Text ")" ])

/// `e` where operators looser than `least` need parentheses; `last` where nothing follows that a form without an end would take.
let rec private operand (least: int) (last: bool) (e: Expr) : Doc =
    if isOpenEnded e then
        if last && least <= unaryPrecedence then
            openEnded e
        else
            parens (openEnded e)
    elif level e < least then
        parens (operand 1 true e)
    else
        match e.Node with
        | Binary(op, _, _) -> binary (precedence op) last e
        | Unary(UnaryOp.Not, a) -> Concat [ Text "!"; operand unaryPrecedence last a ]
        | Unary(UnaryOp.Negate, a) -> Concat [ Text "-"; operand unaryPrecedence last a ]
        | _ -> atom e

/// A chain of operators of one level is one group: it is broken before each of them or nowhere.
and private binary (level: int) (last: bool) (e: Expr) : Doc =
    let rec spine (e: Expr) (tail: (BinaryOp * Expr) list) =
        match e.Node with
        | Binary(op, left, right) when precedence op = level && (joinsLeft level || List.isEmpty tail) ->
            spine left ((op, right) :: tail)
        | _ -> e, tail

    let first, others = spine e []
    let count = List.length others

    let rest =
        others
        |> List.mapi (fun i (op, right) ->
            Concat
                [
                    Line
                    Text(operatorText op + " ")
                    operand (rightLevel op) (last && i = count - 1) right
                ])

    let least = if joinsLeft level then level else level + 1

    let left =
        match others with
        | (BinaryOp.Extends, _) :: _ -> beforeWord (operand least false) first
        | _ -> operand least false first

    Group(Concat [ left; nest (Concat rest) ])

and private openEnded (e: Expr) : Doc =
    let body (lead: Doc) (e: Expr) =
        Group(Concat [ Group lead; nest (Concat [ Line; expr e ]) ])

    match e.Node with
    | Quantified(quantifier, generators, e) ->
        let word =
            match quantifier with
            | Quantifier.Forall -> "FORALL "
            | Quantifier.Exists -> "EXISTS "

        body (Concat [ Text word; nest (commas (List.map generator generators)); Text " :" ]) e
    | OverStatements(quantifier, p, e) ->
        body
            (Concat
                [
                    Text(if quantifier.IsForall then "FORALL " else "EXISTS ")
                    pattern p
                    Text " :"
                ])
            e
    | Choose(g, e) -> body (Concat [ Text "CHOOSE "; generator g; Text " :" ]) e
    | Closure(g, start, step) -> body (Concat [ traversal "CLOSURE" g "FROM"; expr start; Text " :" ]) step
    | Linearizable(operations, key, initial, unanswered) ->
        let operation (o: Operation) : Doc =
            Text $"{o.Input.Text} TO {o.Output.Text} BY {o.Specification.Text}"

        let first =
            if unanswered.IsEmpty then
                expr initial
            else
                beforeWord (operand 1 false) initial

        Group(
            Concat
                [
                    Text "LINEARIZABLE "
                    nest (commas (List.map operation operations))
                    nest (
                        Concat
                            [
                                for k in Option.toList key do
                                    yield! [ Line; Text $"KEY {k.Text}" ]
                            ]
                    )
                    nest (Concat [ Line; Text "FROM "; first ])
                    for kind, outputs in unanswered do
                        let names = outputs |> List.map _.Text |> String.concat ", "
                        nest (Concat [ Line; Text $"{unansweredName kind} {names}" ])
                ]
        )
    | Let(n, value, e) ->
        Group(
            Concat
                [
                    Text("LET " + n.Text + " = ")
                    nest (if value.Node.IsChooseBy then closed value else expr value)
                    Text " :"
                    Line
                    expr e
                ]
        )
    | IfThenElse(c, a, b) ->
        Group(
            Concat
                [
                    Text "IF "
                    nest (expr c)
                    nest (Concat [ Line; Text "THEN "; expr a; Line; Text "ELSE "; expr b ])
                ]
        )
    | Always e -> Concat [ Text "ALWAYS "; expr e ]
    | Eventually e -> Concat [ Text "EVENTUALLY "; expr e ]
    | _ -> atom e

and private atom (e: Expr) : Doc =
    let fieldValues values =
        values
        |> List.map (fun (n: Name, e) -> Concat [ Text(n.Text + " = "); expr e ])
        |> commas

    let after (e: Expr) =
        // KNOWN and PUBLISHED end with a pattern: what follows one reads better with parentheses.
        match e.Node with
        | Known _
        | Published _ -> parens (expr e)
        | _ -> operand postfixPrecedence false e

    match e.Node with
    | IntLiteral n -> Text(string n)
    | StringLiteral s -> Text("\"" + s + "\"")
    | BoolLiteral true -> Text "TRUE"
    | BoolLiteral false -> Text "FALSE"
    | Nil -> Text "NIL"
    | Me -> Text "ME"
    | Issuer -> Text "ISSUER"
    | NoOneSet NoOneSpelling.NoOne -> Text "NOONE"
    | NoOneSet NoOneSpelling.None -> Text "NONE"
    | AnyoneSet -> Text "ANYONE"
    | Identifier x -> Text x
    | Call(f, args) -> Concat [ Text f.Text; inParens (listed args) ]
    | BuiltinCall(b, args) -> Concat [ Text(builtinName b); inParens (listed args) ]
    | Field(e, f) -> Concat [ after e; Text("." + f.Text) ]
    | TupleItem(e, i) -> Concat [ after e; Text("." + string i) ]
    | Index(e, k) -> Concat [ after e; Text "["; expr k; Text "]" ]
    | With(e, values) -> Concat [ after e; Text " WITH "; enclosed "{" "}" (fieldValues values) ]
    | Tuple members -> inParens (List.map expr members)
    | RecordLiteral(n, values) -> Concat [ Text(n.Text + " "); enclosed "{" "}" (fieldValues values) ]
    | SetLiteral [] -> Text "{}"
    | SetLiteral members -> enclosed "{" "}" (commas (List.map expr members))
    | SetComprehension(e, qs) -> enclosed "{" "}" (Concat [ expr e; qualifiers qs ])
    | SeqLiteral [] -> Text "SEQ{}"
    | SeqLiteral members -> enclosed "SEQ{" "}" (commas (List.map expr members))
    | MapLiteral [] -> Text "MAP{}"
    | MapLiteral entries -> enclosed "MAP{" "}" (commas (List.map entry entries))
    | MapComprehension(k, v, qs) -> enclosed "MAP{" "}" (Concat [ entry (k, v); qualifiers qs ])
    | Known p -> Concat [ Text "KNOWN "; pattern p ]
    | Published p -> Concat [ Text "PUBLISHED "; pattern p ]
    | Match(subject, arms) ->
        let arm (head: Arm, value: Expr) : Doc =
            Concat [ Text(armText head + ": "); nest (expr value) ]

        Concat [ matched subject; enclosed "{" "}" (commas (List.map arm arms)) ]
    | Sort _
    | ChooseBy _ -> parens (closed e)
    | Linearizable _ -> parens (formula e)
    | Binary _
    | Unary _
    | Quantified _
    | OverStatements _
    | Choose _
    | Closure _
    | Let _
    | IfThenElse _
    | Always _
    | Eventually _ -> parens (expr e)

/// Arguments. No comma follows the last, so GREATEST and LEAST need no parentheses there.
and listed (args: Expr list) : Doc list =
    args
    |> List.mapi (fun i e ->
        if i = args.Length - 1 && e.Node.IsChooseBy then
            closed e
        else
            expr e)

and private entry (k, v) = Concat [ expr k; Text ": "; expr v ]

and private qualifiers (qs: Qualifier list) : Doc =
    let one q =
        match q with
        | Generate g -> generator g
        | Condition e when beginsWith BinaryOp.In e -> parens (expr e)
        | Condition e -> expr e
        | FromKnown p -> Concat [ Text "KNOWN "; pattern p ]
        | FromPublished p -> Concat [ Text "PUBLISHED "; pattern p ]

    Concat [ Line; Text "| "; nest (commas (List.map one qs)) ]

/// A whole expression, after which nothing follows that could belong to it.
and expr (e: Expr) : Doc = operand 1 true e

/// A whole expression before `;` or `)`. Only there can SORT, GREATEST and LEAST do without parentheses, since their keys take any comma
/// that follows.
and closed (e: Expr) : Doc =
    let keyed (word: string) (g: Generator) (keys: Expr list) : Doc =
        Group(Concat [ traversal word g "BY"; nest (commas (List.map expr keys)) ])

    match e.Node with
    | Sort(g, keys) -> keyed "SORT" g keys
    | ChooseBy(extreme, g, keys) -> keyed (extremeName extreme) g keys
    | _ -> expr e

/// `MATCH e ` before its arms.
and matched (subject: Expr) : Doc =
    // A leading brace would read as a record literal of the name MATCH.
    let rec beginsWithBrace (e: Expr) : bool =
        match e.Node with
        | SetLiteral _
        | SetComprehension _ -> true
        | Field(first, _)
        | TupleItem(first, _)
        | Index(first, _)
        | With(first, _) -> beginsWithBrace first
        | _ -> false

    let text =
        if beginsWithBrace subject then
            parens (expr subject)
        else
            operand postfixPrecedence false subject

    Concat [ Text "MATCH "; text; Text " " ]

/// The formula of a claim. Only there can an UNKNOWN or a REFUSED do without parentheses, since its list takes any comma that follows.
and formula (e: Expr) : Doc =
    if e.Node.IsLinearizable then openEnded e else expr e

/// An expression of the slots of patterns and of generators.
and setExpr (e: Expr) : Doc = operand setPrecedence false e

/// An operand of `*`.
and unaryExpr (e: Expr) : Doc = operand unaryPrecedence false e

/// `x IN S`
and generator (g: Generator) : Doc =
    Concat [ Text(g.Variable.Text + " IN "); setExpr g.Source ]

/// `CLOSURE x IN S FROM ` or `SORT x IN S BY `
and private traversal (first: string) (g: Generator) (next: string) : Doc =
    Concat
        [
            Text $"{first} {g.Variable.Text} IN "
            beforeWord setExpr g.Source
            Text $" {next} "
        ]

and private issuer (slot: IssuerSlot) : Doc =
    let set (binder: Name option) (s: Expr) =
        match binder, s.Node with
        | None, _ -> setExpr s
        | Some q, Identifier _ -> Concat [ Text(q.Text + " "); setExpr s ]
        | Some q, _ -> Concat [ Text(q.Text + " IN "); setExpr s ]

    match slot with
    | AnyIssuer _ -> Text "_"
    | AllOf e -> Concat [ Text "ALL "; operand postfixPrecedence false e ]
    | ThePrincipal e -> setExpr e
    | AtLeast(binder, s, n, by) -> Concat [ set binder s; Text " >= "; weighted setExpr n by ]
    | ExactlyMany(binder, s, n) -> Concat [ set (Some binder) s; Text " == "; setExpr n ]

/// The comma before the auditors, unless it was left out where that is allowed.
and auditorComma (missing: bool) (auditors: Expr) : Doc =
    let rec first (e: Expr) =
        match e.Node with
        | NoOneSet _
        | AnyoneSet -> true
        | Binary(op, left, _) -> precedence op >= setPrecedence && level left >= leftLevel op && first left
        | Field(e, _)
        | TupleItem(e, _)
        | Index(e, _)
        | With(e, _) -> level e >= postfixPrecedence && first e
        | _ -> false

    if missing && first auditors then Text " " else Text ", "

and right (r: ConstraintRight) : Doc =
    match r with
    | UnivalentAny _ -> Text "_"
    | MultivalentAny(None, _) -> Text "*"
    | MultivalentAny(Some m, _) -> Text("*" + m.Text)
    | Exactly e -> expr e

and constraints (cs: Constraint list) : Doc =
    let one c =
        match c with
        | FieldConstraint(f, r) -> Concat [ Text(f.Text + " == "); nest (right r); Text ";" ]
        | WhereConstraint e -> Concat [ Text "WHERE "; nest (expr e); Text ";" ]
        | RecordIs e when beginsWith BinaryOp.Equal e -> Concat [ parens (expr e); Text ";" ]
        | RecordIs e -> Concat [ expr e; Text ";" ]

    match cs with
    | [] -> Text "{{ }}"
    | _ -> enclosed "{{" "}}" (separated Line (List.map one cs))

/// `[issuer, verifier, auditor] X ...`
and pattern (p: Pattern) : Doc =
    let verifier: Doc =
        match p.Verifier with
        | VerifierMe _ -> Text "ME"
        | AnyVerifier _ -> Text "_"
        | Addressee e -> setExpr e

    let auditor =
        match p.Auditor with
        | AnyAuditor _ -> Text ", _"
        | Auditors e -> Concat [ auditorComma p.CommaMissing e; setExpr e ]

    let body =
        match p.Body with
        | Positional rights -> inParens (List.map right rights)
        | Constraints(binder, cs) ->
            Concat
                [
                    (match binder with
                     | Some b -> Text(" " + b.Text)
                     | None -> Empty)
                    (if List.isEmpty cs then
                         Empty
                     else
                         Concat [ Text " "; constraints cs ])
                ]

    Concat
        [
            Text "["
            issuer p.Issuer
            Text ", "
            verifier
            auditor
            Text("] " + recordTypes p)
            body
        ]
