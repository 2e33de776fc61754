/// Expressions. Patterns, which stand in some of them, are given their parser by `Patterns.install`.
module internal Mommie.Core.Syntax.Parsing.Expressions

open System
open FParsec
open FParsec.Error
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.Parsing.Tokens
open Mommie.Core.Syntax.Parsing.Reading
open Mommie.Core.Syntax.Parsing.Recovery
open Mommie.Core.Syntax.Parsing.Operators

let private kw = Tokens.keyword

let private exprRef, private exprCell = createParserForwardedToRef<Expr, State>()

/// An expression.
let expr: P<Expr> = exprRef

let private patternRef, patternCell = createParserForwardedToRef<Pattern, State>()

/// `[issuer, verifier, auditor] X ...`
let pattern: P<Pattern> = patternRef

let private setRef, private setCell = createParserForwardedToRef<Expr, State>()

/// An expression that binds as tightly as set operators: a slot, the source of a generator.
let setExpr: P<Expr> = deeper setRef

let private inner = deeper expr

let private fieldValue: P<Name * Expr> = name .>> defines '=' .>>. inner

let private fields: P<(Name * Expr) list> =
    between (token '{') (token '}') (commas1 fieldValue)

/// `x IN S`
let generator: P<Generator> =
    pipe2 name (keyword "IN" >>. setExpr) (fun variable source -> { Variable = variable; Source = source })

/// `f(a, b)`'s arguments.
let args: P<Expr list> = parenthesised expr

let private patternOver (isPublished: bool) : P<Pattern> =
    fun s ->
        let outer = s.UserState.AllowsAddressee
        s.UserState.AllowsAddressee <- isPublished
        let reply = pattern s
        s.UserState.AllowsAddressee <- outer
        reply

let private prefixForm: P<ExprNode> =
    let colon = token ':'

    let quantified word quantifier =
        let overSets =
            commas1 generator .>> colon .>>. inner
            |>> fun (generators, e) -> Quantified(quantifier, generators, e)

        let overStatements =
            patternOver true .>> colon .>>. inner
            |>> fun (p, e) -> OverStatements(quantifier, p, e)

        keyword word >>. fun s -> if peek s = '[' then overStatements s else overSets s

    let operation: P<Operation> =
        pipe3 name (word "TO" >>. name) (word "BY" >>. name) (fun input output specification ->
            {
                Operation.Input = input
                Output = output
                Specification = specification
            })

    let unanswered: P<Unanswered * Name list> =
        (word "UNKNOWN" >>% Unanswered.Unknown)
        <|> (word "REFUSED" >>% Unanswered.Refused)
        .>>. commas1 name

    let keys: P<Expr list> = word "BY" >>. sepBy1 inner Arms.keySeparator

    let chosen (extreme: Extreme) : P<ExprNode> =
        pipe2 (word (Mommie.Core.Syntax.Spelling.extremeName extreme) >>. generator) keys (fun g by ->
            ChooseBy(extreme, g, by))

    choice
        [
            quantified "FORALL" Quantifier.Forall
            quantified "EXISTS" Quantifier.Exists
            keyword "CHOOSE" >>. generator .>> colon .>>. inner |>> Choose
            tuple3 (word "CLOSURE" >>. generator) (word "FROM" >>. inner) (colon >>. inner)
            |>> Closure
            word "SORT" >>. generator .>>. keys |>> Sort
            chosen Extreme.Greatest
            chosen Extreme.Least
            tuple4
                (word "LINEARIZABLE" >>. commas1 operation)
                (opt (word "KEY" >>. name))
                (word "FROM" >>. inner)
                (many unanswered)
            |>> Linearizable
            pipe3 (keyword "LET" >>. name) (defines '=' >>. Arms.within -1 inner) (colon >>. inner) (fun n v e ->
                Let(n, v, e))
            pipe3 (keyword "IF" >>. inner) (keyword "THEN" >>. inner) (keyword "ELSE" >>. inner) (fun c a b ->
                IfThenElse(c, a, b))
            keyword "ALWAYS" >>. inner |>> Always
            keyword "EVENTUALLY" >>. inner |>> Eventually
        ]

let private matchForm: P<ExprNode> =
    let arms: P<(Arm * Expr) list> =
        sepEndBy1 (Arms.arm .>> token ':' .>>. inner) (token ',')
        |> between (token '{') (token '}')

    word "MATCH" >>. inner .>>. (fun s -> Arms.within (index s) arms s) |>> Match

let private callForm: P<ExprNode> = name .>>. args |>> Call

let private recordForm: P<ExprNode> = name .>>. fields |>> RecordLiteral

let private tupleForm: P<ExprNode> =
    between (token '(') (token ')') (commas1 expr)
    |>> fun members ->
        match members with
        | [ one ] -> one.Node
        | _ -> Tuple members

let private qualifiers: P<Qualifier list> =
    let generate = generator |>> Generate

    let first: P<Qualifier> =
        choiceL
            [
                generate
                keyword "KNOWN" >>. pattern |>> FromKnown
                keyword "PUBLISHED" >>. patternOver true |>> FromPublished
            ]
            "a generator"

    let condition = expr |>> Condition

    let later: P<Qualifier> =
        fun s ->
            if peek s = Tokens.Identifier && peekAt s 1 = kw "IN" then
                generate s
            else
                condition s

    first .>>. many (token ',' >>. later) |>> fun (q, qs) -> q :: qs

/// The characters of tokens.
let private written (s: Stream) first last =
    let source = s.UserState.Source
    source.Content.Substring(source.Tokens[first].Start, source.Tokens[last].End - source.Tokens[first].Start)

/// `{x IN S : p}`, which others write for `{x | x IN S, p}`.
let private filtered (first: Expr) : P<ExprNode> =
    fun s ->
        let colon = index s
        s.Skip()
        let condition = expr s

        match first.Node with
        | _ when not (ok condition) -> cast condition
        | Binary(BinaryOp.In, { Node = ExprNode.Identifier x }, _) ->
            let source = s.UserState.Source
            let opening = source.Enclosing[colon] + 1
            let last = index s - 1

            Diagnostic.error "MOM1035" (spanOf source colon colon) $"expected `{x} | {x} IN ..., ...`, found `:`"
            |> Diagnostic.withMend
                $"Write `{{{x} | {x} IN ..., ...}}`: in a set comprehension, the element comes first."
            |> Diagnostic.withFix
                $"write {x} | first"
                (spanOf source opening last)
                (x + " | " + written s opening (colon - 1) + ", " + written s (colon + 1) last)
            |> s.UserState.Report

            Reply(SetLiteral [ first ])
        | _ -> wanted "`|`"

let private setForm: P<ExprNode> =
    let rest (first: Expr) =
        choice
            [
                (fun s -> if peek s = ':' then filtered first s else wanted "`|`")
                token '|' >>. qualifiers |>> fun qs -> SetComprehension(first, qs)
                many (token ',' >>. expr) |>> fun others -> SetLiteral(first :: others)
            ]

    token '{'
    >>. choice [ token '}' >>% SetLiteral []; (expr >>= rest) .>> token '}' ]

let private seqForm: P<ExprNode> =
    keyword "SEQ" >>. between (token '{') (token '}') (sepBy expr (token ','))
    |>> SeqLiteral

let private mapForm: P<ExprNode> =
    let entry: P<Expr * Expr> = expr .>> token ':' .>>. expr

    let rest (k, v) =
        choice
            [
                token '|' >>. qualifiers |>> fun qs -> MapComprehension(k, v, qs)
                many (token ',' >>. entry) |>> fun others -> MapLiteral((k, v) :: others)
            ]

    keyword "MAP"
    >>. token '{'
    >>. choice [ token '}' >>% MapLiteral []; (entry >>= rest) .>> token '}' ]

let private knownForm: P<ExprNode> = keyword "KNOWN" >>. patternOver false |>> Known

let private publishedForm: P<ExprNode> =
    keyword "PUBLISHED" >>. patternOver true |>> Published

let private builtins: Map<string, P<ExprNode>> =
    Mommie.Core.Syntax.Spelling.reservedBuiltins
    |> List.map (fun b -> Mommie.Core.Syntax.Spelling.builtinName b, b)
    |> List.map (fun (word, b) -> word, keyword word >>. args |>> fun args -> BuiltinCall(b, args))
    |> Map.ofList

/// What is read as one node: one level deeper, one higher. Parentheses belong to no tree, but to its span.
let private compound (form: P<ExprNode>) : P<Expr> =
    let form = deeper form

    node (fun s ->
        let start = index s
        let reply = form s

        if ok reply then
            Reply(Ok, at (since s start) reply.Result, reply.Error)
        else
            cast reply)

let private prefixExpr = compound prefixForm
let private call = compound callForm
let private matching: P<Expr> = compound matchForm
let private recordLiteral = compound recordForm
let private tuple = compound tupleForm
let private set = compound setForm
let private seq' = compound seqForm
let private map' = compound mapForm
let private known = compound knownForm
let private published = compound publishedForm
let private builtinCalls = builtins |> Map.map (fun _ form -> compound form)
let private indexed = between (token '[') (token ']') inner
let private updated = keyword "WITH" >>. fields

let private keywordAtom (leaf: ExprNode -> Reply<Expr>) (s: Stream) : Reply<Expr> =
    match peekText s with
    | "TRUE" -> leaf (BoolLiteral true)
    | "FALSE" -> leaf (BoolLiteral false)
    | "NIL" -> leaf Nil
    | "ME" -> leaf Me
    | "ISSUER" -> leaf Issuer
    | "NOONE" -> leaf (NoOneSet NoOneSpelling.NoOne)
    | "NONE" ->
        Diagnostic.warning "MOM1061" (spanHere s) "NONE is an alternative spelling of NOONE"
        |> Diagnostic.withMend "Write `NOONE`."
        |> Diagnostic.withFix "write NOONE" (spanHere s) "NOONE"
        |> s.UserState.Report

        leaf (NoOneSet NoOneSpelling.None)
    | "ANYONE" -> leaf AnyoneSet
    | "SEQ" -> seq' s
    | "MAP" -> map' s
    | "KNOWN" -> known s
    | "PUBLISHED" -> published s
    | word ->
        match Map.tryFind word builtinCalls with
        | Some form -> form s
        | None -> wanted "an expression"

/// Whether the name at the third token is a field's. `==` compares or assigns where a statement follows.
let private beginsField (s: Stream) =
    let source = s.UserState.Source
    let partner = source.Partner[index s + 1]

    peekAt s 3 = '='
    || (peekAt s 3 = EqualEqual || (peekAt s 3 = ':' && peekAt s 4 = '='))
       && partner > 0
       && source.Tokens[partner - 1].Kind <> ';'

let private atom (s: Stream) : Reply<Expr> =
    let start = index s

    let leaf n =
        s.Skip()
        s.UserState.Height <- max 1 s.UserState.Height
        Reply(at (since s start) n)

    match peek s with
    | kind when kind = Tokens.Identifier ->
        if Arms.beginsExpression s then
            matching s
        elif peekAt s 1 = '(' then
            call s
        elif peekAt s 1 = '{' && peekAt s 2 = Tokens.Identifier && beginsField s then
            recordLiteral s
        else
            leaf (ExprNode.Identifier(peekText s))
    | kind when kind = Integer ->
        match Int64.TryParse(peekText s) with
        | true, n -> leaf (IntLiteral n)
        | _ -> leaf (IntLiteral Int64.MaxValue) // reported by the lexer
    | kind when kind = Tokens.Text ->
        let text = peekText s

        let length =
            if text.Length > 1 && text.EndsWith '"' then
                text.Length - 2
            else
                text.Length - 1

        leaf (StringLiteral(text.Substring(1, length)))
    | '_' when
        (peekAt s -1 = '(' || peekAt s -1 = ',')
        && (peekAt s 1 = ')' || peekAt s 1 = ',')
        ->
        Diagnostic.error
            "MOM1035"
            (spanHere s)
            "expected an expression, found `_`, which can only be a whole field of a pattern or an arm"
        |> Diagnostic.withMend
            "Write a value. To match a part of a field, name the record and test it: `X m {{ WHERE MATCH m.op { Put(k, _): k == key, ELSE: FALSE }; }}`."
        |> refuse s
    | '(' -> tuple s
    | '{' -> set s
    | '[' when s.UserState.Source.Partner[index s] > 0 ->
        // Lists, functions and records of others: one mistake, whatever is in them.
        let first = index s
        let source = s.UserState.Source
        let last = source.Partner[first]
        let text = written s first last
        s.Skip(last - first + 1)
        let span = since s first

        let told =
            Diagnostic.error "MOM1035" span "expected an expression, found `[`, which cannot start a value"

        (if text.Contains "|->" then
             told
             |> Diagnostic.withMend
                 "Write `MAP{k : v | k IN S}` or `MAP{k : v}` for a function, and `Name{field = v}` for a record."
         else
             let inner = text.Substring(1, text.Length - 2)

             told
             |> Diagnostic.withMend "Write `SEQ{...}` for a sequence, `{...}` for a set."
             |> Diagnostic.withFix "write SEQ{...}" span ("SEQ{" + inner + "}"))
        |> s.UserState.Report

        if not s.UserState.IsFull then
            s.UserState.Whole.Add span

        s.UserState.Height <- max 1 s.UserState.Height
        Reply(at span (SetLiteral []))
    | kind when isKeyword kind -> keywordAtom leaf s
    | _ -> wanted "an expression"

let private tupleIndex: P<int> =
    fun s ->
        match Int32.TryParse(peekText s) with
        | true, n ->
            s.Skip()
            Reply n
        | _ ->
            Diagnostic.error "MOM1004" (spanHere s) "the tuple index is too large"
            |> Diagnostic.withMend "Tuple members are numbered from 1."
            |> refuse s

/// `S.contains(x)`: a call of another language, read as a field.
let private method': P<Name> =
    let arguments = parenthesised expr

    fun s ->
        let span = spanHere s
        let text = peekText s
        s.Skip()
        let given = arguments s

        if ok given then
            Diagnostic.error "MOM1035" span $"`.{text}(...)` is a method call, but MOMMIE values have no methods"
            |> Diagnostic.withMend (
                match text.ToLowerInvariant() with
                | "contains"
                | "includes"
                | "has" -> "Write `x IN S`."
                | "in" -> "Write `x IN S`."
                | "size"
                | "length"
                | "count" -> "Write `COUNT(S)` for a set, `LEN(s)` for a sequence."
                | "union" -> "Write `S UNION T`."
                | "intersect" -> "Write `S INTERSECT T`."
                | "exclude" -> "Write `S MINUS T`."
                | "remove"
                | "delete"
                | "erase"
                | "without" -> "Write `S MINUS { x }` for a set, `m MINUS { k }` for a map."
                | "tail"
                | "rest"
                | "shift"
                | "popleft"
                | "dequeue" -> "Write `TAIL(s)` for the sequence without its first element, which is `s[0]`."
                | "compareto" -> "Write `a < b`, for integers or for principals of one role."
                | "forall" -> "Write `FORALL x IN S : ...`."
                | "exists" -> "Write `EXISTS x IN S : ...`."
                | "map" -> "Write `{ ... | x IN S }`."
                | "filter" -> "Write `{ x | x IN S, ... }`."
                | _ -> $"Write `{text}(..., ...)`."
            )
            |> s.UserState.Report

            Reply({ Text = text; Span = span }: Name)
        else
            cast given

let private postfix (s: Stream) : Reply<Expr> =
    let state = s.UserState
    let outer = state.Height
    let start = index s
    state.Height <- 0
    let first = atom s

    if not (ok first) then
        first
    else
        let mutable reply = first
        let mutable height = state.Height
        let mutable going = true

        while going do
            state.Height <- 0
            let before = reply.Result

            let apply (p: P<'a>) make : Reply<Expr> =
                let part = p s

                if ok part then
                    Reply(Ok, at (since s start) (make (before, part.Result)), part.Error)
                else
                    cast part

            let next =
                match peek s with
                | '.' ->
                    s.Skip()

                    if peek s = Integer then
                        ValueSome(apply tupleIndex TupleItem)
                    elif isWord (peek s) && peekAt s 1 = '(' then
                        ValueSome(apply method' Field)
                    else
                        ValueSome(apply name Field)
                | '[' -> ValueSome(apply indexed Index)
                | kind when kind = kw "WITH" -> ValueSome(apply updated With)
                | _ -> ValueNone

            match next with
            | ValueNone -> going <- false
            | ValueSome next ->
                height <- 1 + max height state.Height
                reply <- if ok next && height > maxHeight then tooHigh s else next
                going <- ok reply

        state.Height <- max outer height
        reply

/// Whether `CLOSURE x IN`, `SORT x IN`, `GREATEST x IN` or `LEAST x IN` follows. None of these words is reserved.
let beginsTraversal (s: Stream) : bool =
    peekAt s 1 = Tokens.Identifier
    && peekAt s 2 = kw "IN"
    && List.contains (peekText s) [ "CLOSURE"; "SORT"; "GREATEST"; "LEAST" ]

/// Whether `LINEARIZABLE call TO` follows.
let private beginsLinearizable (s: Stream) : bool =
    let isWord (ahead: int) (text: string) : bool =
        peekAt s ahead = Tokens.Identifier
        && written s (index s + ahead) (index s + ahead) = text

    isWord 0 "LINEARIZABLE" && peekAt s 1 = Tokens.Identifier && isWord 2 "TO"

let rec private unary (s: Stream) : Reply<Expr> =
    match peek s with
    | '!' -> prefixOperator UnaryOp.Not s
    | '-' -> prefixOperator UnaryOp.Negate s
    | kind when
        kind = kw "FORALL"
        || kind = kw "EXISTS"
        || kind = kw "CHOOSE"
        || kind = kw "LET"
        || kind = kw "IF"
        || kind = kw "ALWAYS"
        || kind = kw "EVENTUALLY"
        || beginsTraversal s
        || beginsLinearizable s
        ->
        prefixExpr s
    | _ -> postfix s

and private prefixOperator op (s: Stream) : Reply<Expr> =
    let state = s.UserState
    let outer = state.Height
    let start = index s
    state.Height <- 0
    s.Skip()
    let reply = deeper unary s
    state.Height <- max outer (state.Height + 1)

    if ok reply then
        Reply(Ok, at (since s start) (Unary(op, reply.Result)), reply.Error)
    else
        reply

/// Reports and steps over `<-` between two operands, where it assigns nothing.
let private arrowInside (s: Stream) =
    Diagnostic.error "MOM1032" (spanHere s) "expected an operator, found `<-`, which always means assignment"
    |> Diagnostic.withMend "To compare with a negative number, add a space: `< -`."
    |> Diagnostic.withFix "write < -" (spanHere s) "< -"
    |> s.UserState.Report

    s.Skip()

/// Whether a `|` belongs to a set or a map.
let private insideBraces (s: Stream) =
    let source = s.UserState.Source
    let around = source.Enclosing[index s]
    around >= 0 && source.Tokens[around].Kind = '{'

/// Reports and steps over `|` between two operands.
let private singleBar (s: Stream) =
    Habits.told "|" "||" "Write `||`." (Some "||") (spanHere s)
    |> s.UserState.Report

    s.Skip()

let rec private level (min: int) (s: Stream) : Reply<Expr> =
    let state = s.UserState
    let outer = state.Height
    let start = index s
    state.Height <- 0
    let first = unary s

    if not (ok first) then
        first
    else
        let mutable reply = first
        let mutable height = state.Height
        let mutable going = true
        let mutable last = 0

        while going do
            let kind = peek s

            let struct (precedence, op) =
                if kind = '=' && min <= 5 then
                    struct (5, BinaryOp.Equal)
                elif kind = Tokens.Assign && min <= 5 then
                    struct (5, BinaryOp.Less)
                elif kind = '|' && min <= 3 && not (insideBraces s) then
                    struct (3, BinaryOp.Or)
                elif kind = Tokens.Identifier && peekText s = "EXTENDS" then
                    struct (5, BinaryOp.Extends)
                else
                    infix kind

            if precedence = 0 || precedence < min then
                going <- false
            else
                if precedence = last && not (chains precedence) then
                    notChained s (if op.IsExtends then "`EXTENDS`" else describe kind)

                if kind = '=' then singleEquals s
                elif kind = Tokens.Assign then arrowInside s
                elif kind = '|' then singleBar s
                else s.Skip()

                state.Height <- 0

                let right =
                    if op = BinaryOp.Implies then
                        deeper (level precedence) s
                    else
                        level (precedence + 1) s

                height <- 1 + max height state.Height
                last <- precedence

                reply <-
                    if not (ok right) then
                        right
                    elif height > maxHeight then
                        tooHigh s
                    else
                        Reply(Ok, at (since s start) (Binary(op, reply.Result, right.Result)), right.Error)

                going <- ok reply

        state.Height <- max outer height

        if ok reply then
            Reply(Ok, reply.Result, mergeErrors reply.Error anOperator)
        else
            reply

exprCell.Value <- level 1
setCell.Value <- level setLevel

/// An operand of `*`.
let unaryExpr: P<Expr> = deeper unary

/// An expression without operators: `q`, `a.b`, `f(x)`.
let postfixExpr: P<Expr> = postfix
