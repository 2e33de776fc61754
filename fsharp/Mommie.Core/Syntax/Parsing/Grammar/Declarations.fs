/// Declarations, the members of a NODE and the items of a MODEL.
module internal Mommie.Core.Syntax.Parsing.Declarations

open FParsec
open FParsec.Error
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.Parsing.Tokens
open Mommie.Core.Syntax.Parsing.Reading
open Mommie.Core.Syntax.Parsing.Recovery
open Mommie.Core.Syntax.Parsing.Types
open Mommie.Core.Syntax.Parsing.Expressions
open Mommie.Core.Syntax.Parsing.Patterns
open Mommie.Core.Syntax.Parsing.Statements

let private kw = Tokens.keyword
let private names: P<Name list> = commas1 name
let private never (_: Stream) = false

/// `p` with the doc comment before it, or before its OVERRIDE, and the span of its tokens.
let documented (p: P<'a>) (make: 'a -> string list -> Span -> 'b) : P<'b> =
    fun s ->
        let start = index s

        let first =
            if s.UserState.LastOverride = start - 1 then
                max 0 (start - 1)
            else
                start

        let reply = p s

        if ok reply then
            Reply(Ok, make reply.Result (docBefore s.UserState.Source first) (since s start), reply.Error)
        else
            cast reply

/// `p`, or `OVERRIDE p`. `refusal` says why something cannot be overridden, and what to write instead.
let private overridable (p: P<'a>) (refusal: 'a -> (string * string) option) (wrap: 'a * Span -> 'a) : P<'a> =
    fun s ->
        if peekText s <> "OVERRIDE" then
            p s
        else
            let start, keyword = index s, spanHere s
            s.UserState.LastOverride <- start
            s.Skip()
            let reply = p s

            if ok reply then
                for message, fix in Option.toList (refusal reply.Result) do
                    Diagnostic.error "MOM1051" keyword message
                    |> Diagnostic.withMend fix
                    |> s.UserState.Report

                Reply(Ok, wrap (reply.Result, since s start), reply.Error)
            else
                reply

// ---- functions ----

let private func: P<Function> =
    let parts =
        tuple4 (keyword "FUNCTION" >>. typeExpr) name parameters (defines '=' >>. expr .>> semicolon)

    documented parts (fun (result, n, ps, e) doc span ->
        {
            Result = result
            Name = n
            Parameters = ps
            Body = e
            Doc = doc
            Span = span
        })

// ---- transitions ----

let private delay: P<Delay> =
    name .>>. opt (token '*' >>. unaryExpr)
    |>> fun (d, times) -> { Duration = d; Times = times }

let private first: P<Trigger> =
    choice
        [
            keyword "ON" >>. name .>>. parenthesised name |>> On
            keyword "WHEN" >>. pattern |>> When
        ]

type private Clause =
    | AndWhenClause of Pattern
    | PickClause of Pick
    | WhereClause of Expr
    | TimingClause of Timing

let private clause: P<Clause> =
    let pick =
        pipe3 (keyword "FOR" >>. typeExpr) name (keyword "IN" >>. setExpr) (fun t n e ->
            PickClause({ Type = t; Name = n; Source = e }: Pick))

    choice
        [
            keyword "ANDWHEN" >>. pattern |>> AndWhenClause
            pick
            keyword "WHERE" >>. expr |>> WhereClause
            keyword "UNLESS" >>. pattern .>> keyword "WITHIN" .>>. delay
            |>> fun (p, d) -> TimingClause(Unless(p, d))
            keyword "AFTER" >>. delay |>> fun d -> TimingClause(After d)
            word "EVERY" >>. delay |>> fun d -> TimingClause(Every d)
            word "REPEATS" >>% TimingClause Repeats
        ]

/// The place of a clause among the others; those of one place may be repeated only where they are below 3.
let private rank (s: Stream) : int =
    match peekText s with
    | "ANDWHEN" -> 1
    | "FOR" -> 2
    | "WHERE" -> 3
    | "UNLESS"
    | "AFTER"
    | "EVERY"
    | "REPEATS" -> 4
    | _ -> 0

/// Where a clause failed, reading goes on at the next clause, the body, or the next member.
let private skipClause (s: Stream) =
    skipTo
        s.UserState.Around
        (fun s ->
            let kind = peek s

            rank s > 0
            || kind = BodyOpen
            || kind = kw "BODY"
            || beginsMember kind
            || beginsOverride s
            || beginsDeadline s
            || kind = kw "ON"
            || kind = kw "WHEN")
        s

let private clauses: P<Clause list> =
    let one = recovering skipClause clause

    /// What may stand after the clauses; anything else belongs to none of them and is stepped over.
    let follows (s: Stream) =
        let kind = peek s

        kind = BodyOpen
        || kind = kw "BODY"
        || kind = '}'
        || s.IsEndOfStream
        || beginsMember kind
        || beginsStable s
        || beginsGossip s
        || beginsDeadline s
        || peekText s = "OVERRIDE"
        || beginsDeclaration kind
        || kind = kw "ON"
        || kind = kw "WHEN"

    fun s ->
        let read = ResizeArray<Clause>()
        let mutable highest = 0
        let mutable error = NoErrorMessages
        let start = index s

        let more () =
            if rank s = 0 && not (follows s) then
                reportFailure s start (mergeErrors error (expected "a clause or a body"))
                skipClause s

            rank s > 0

        while more () do
            let place = rank s

            if place < highest || (place = highest && place >= 3) then
                Diagnostic.error "MOM1044" (spanHere s) $"`{peekText s}` is out of order here"
                |> Diagnostic.withMend
                    "The order is ON or WHEN, ANDWHEN, FOR, WHERE, then UNLESS, AFTER, EVERY or REPEATS; only ANDWHEN and FOR may occur twice."
                |> s.UserState.Report

            highest <- max highest place
            let reply = one s
            Option.iter read.Add reply.Result
            error <- reply.Error

        Reply(Ok, List.ofSeq read, mergeErrors error (expected "a clause"))

/// A string without its quotes.
let private quoted: P<Name> =
    fun s ->
        if peek s = Tokens.Text then
            let text, span = peekText s, spanHere s
            s.Skip()
            Reply({ Text = text.Trim '"'; Span = span })
        else
            wanted "a string"

let private bodyProgram: P<string> = keyword "BODY" >>. quoted |>> _.Text

let private transition: P<Transition> =
    let named: P<Name option * Trigger> =
        keyword "TRANSITION" >>. (recovering skipClause name)
        .>>. (fun s ->
            if peek s = kw "ON" || peek s = kw "WHEN" then
                (recovering skipClause first |>> Option.defaultValue NoTrigger) s
            else
                Reply(Ok, NoTrigger, mergeErrors (expected "`ON`") (expected "`WHEN`")))

    let unnamed: P<Name option * Trigger> =
        recovering skipClause first
        |>> fun trigger -> None, Option.defaultValue NoTrigger trigger

    let head: P<Name option * Trigger> =
        fun s -> if peek s = kw "TRANSITION" then named s else unnamed s

    documented
        (tuple4 head clauses (opt body) (opt bodyProgram))
        (fun ((n, trigger), clauses, body, program) doc span ->
            {
                Name = n
                Trigger = trigger
                AndWhen =
                    clauses
                    |> List.choose (function
                        | AndWhenClause p -> Some p
                        | _ -> None)
                Picks =
                    clauses
                    |> List.choose (function
                        | PickClause p -> Some p
                        | _ -> None)
                Where =
                    clauses
                    |> List.tryPick (function
                        | WhereClause e -> Some e
                        | _ -> None)
                Timing =
                    clauses
                    |> List.tryPick (function
                        | TimingClause t -> Some t
                        | _ -> None)
                    |> Option.defaultValue Immediate
                Body = body
                BodyProgram = program
                Doc = doc
                Span = span
            })

// ---- nodes ----

let private variable: P<Member> =
    let kind =
        choice
            [
                keyword "GHOST" >>% VariableKind.Ghost
                word "STABLE" >>% VariableKind.Stable
                preturn VariableKind.Volatile
            ]

    let parts =
        tuple4 kind (keyword "VAR" >>. typeExpr) name (assign >>. expr .>> semicolon)

    documented parts (fun (kind, t, n, e) doc span -> Variable(kind, t, n, e, doc, span))

let private signal word make : P<Member> =
    documented (keyword word >>. name .>>. parameters .>> semicolon) (fun (n, ps) doc span -> make (n, ps, doc, span))

let private input = signal "INPUT" Input
let private output = signal "OUTPUT" Output

let private init: P<Member> =
    spanned (keyword "INIT" >>. body)
    |>> fun struct (statements, span) -> Init(statements, span)

let private procedure: P<Member> =
    documented (tuple3 (keyword "PROCEDURE" >>. name) parameters body) (fun (n, ps, statements) doc span ->
        Procedure(n, ps, statements, doc, span))

let private gossip: P<Member> =
    spanned (word "GOSSIP" >>. names .>> word "TO" .>>. setExpr .>> semicolon)
    |>> fun struct ((records, targets), span) -> Gossip(records, targets, span)

let private deadline: P<Member> =
    documented (opt (word "STABLE") .>> word "DEADLINE" .>>. name .>> semicolon) (fun (stable, n) doc span ->
        Deadline(stable.IsSome, n, doc, span))

let private nodeFunction = func |>> NodeFunction
let private transitionMember = transition |>> TransitionMember

let private beginsAnyMember kind =
    beginsMember kind || kind = kw "ON" || kind = kw "WHEN"

let private oneMember: P<Member> =
    fun s ->
        match peek s with
        | kind when kind = kw "VAR" || kind = kw "GHOST" || beginsStable s -> variable s
        | kind when kind = kw "INPUT" -> input s
        | kind when kind = kw "OUTPUT" -> output s
        | kind when kind = kw "INIT" -> init s
        | kind when kind = kw "PROCEDURE" -> procedure s
        | kind when kind = kw "FUNCTION" -> nodeFunction s
        | kind when kind = kw "TRANSITION" || kind = kw "ON" || kind = kw "WHEN" -> transitionMember s
        | _ when peekText s = "GOSSIP" -> gossip s
        | _ when peekText s = "DEADLINE" || peekText s = "STABLE" && textAt s 1 = "DEADLINE" -> deadline s
        | _ when peekText s = "STABLE" ->
            s.Skip()
            Reply(Error, mergeErrors (expected "`VAR`") (expected "`DEADLINE`"))
        | _ -> wanted "a member"

/// A warning if `second` was probably meant as a clause of `first`, which as it stands uses up its trigger and does nothing.
let rec private splitTransition (first: Member, second: Member) : Diagnostic option =
    match first, second with
    | OverrideMember(inner, _), _ -> splitTransition (inner, second)
    | TransitionMember({ Body = None; BodyProgram = None } as earlier), TransitionMember({ Name = None } as later) ->
        let written = if later.Trigger.IsOn then "ON" else "WHEN"
        let otherwise = "If you mean two transitions, give the first the body `@@{ @@}`."

        let at =
            { later.Span with
                EndLine = later.Span.StartLine
                EndColumn = later.Span.StartColumn + written.Length
            }

        let warning =
            Diagnostic.warning
                "MOM1062"
                at
                $"this `{written}` begins another transition, and the one before it has no body"
            |> Diagnostic.withRelated earlier.Span "this transition does nothing"

        match later.Trigger with
        | When _ when earlier.Picks.IsEmpty && earlier.Where.IsNone && earlier.Timing.IsImmediate ->
            warning
            |> Diagnostic.withMend $"Write `ANDWHEN` to wait for both. {otherwise}"
            |> Diagnostic.withFix "write ANDWHEN" at "ANDWHEN"
            |> Some
        | When _ -> Some(Diagnostic.withMend $"Write `ANDWHEN`, before any FOR, WHERE or timeout. {otherwise}" warning)
        | On _ -> Some(Diagnostic.withMend $"A transition has one `ON`, before its other clauses. {otherwise}" warning)
        | NoTrigger -> None
    | _ -> None

let private node: P<Declaration> =
    let refusal (m: Member) : (string * string) option =
        match m with
        | TransitionMember { Name = None } ->
            Some("a transition without a name cannot override another", "Write OVERRIDE TRANSITION and its name.")
        | _ -> None

    let all: P<Member list> =
        overridable oneMember refusal OverrideMember
        |> block '{' '}' (fun s -> beginsAnyMember (peek s) || beginsOverride s || beginsDeadline s)

    let members: P<Member list> =
        fun s ->
            let lastError = s.UserState.LastError
            let reply = all s

            // After an error, a body may be missing only from the tree.
            if ok reply && s.UserState.LastError = lastError then
                List.pairwise reply.Result
                |> List.choose splitTransition
                |> List.iter s.UserState.Report

            reply

    documented (tuple3 (keyword "NODE" >>. name) (keyword "IN" >>. name) members) (fun (role, set, members) doc span ->
        Node
            {
                Role = role
                Set = set
                Members = members
                Doc = doc
                Span = span
            })

// ---- models ----

let private atMost: P<Expr> = keyword "AT" >>. keyword "MOST" >>. expr

let private modelItem: P<ModelItem> =
    let spannedItem' word p make =
        spanned (word >>. p .>> semicolon)
        |>> fun struct (value, span) -> make (value, span)

    let spannedItem word = spannedItem' (keyword word)

    let bind = name .>> defines '=' .>>. expr .>> semicolon |>> Bind

    let define =
        tuple3 name (parenthesised name) (defines '=' >>. expr .>> semicolon)
        |>> DefineExtern

    let depth = spannedItem' (word "DEPTH") expr Depth

    let start = spannedItem' (word "START") name StartAt

    let linkLimit: P<ModelItem> =
        let scope =
            (word "PER" >>. word "VERIFIER" >>% LinkScope.PerVerifier)
            <|>% LinkScope.PerQueue

        spannedItem' (word "LINK") (atMost .>>. scope) (fun ((most, scope), span) -> LinkAtMost(scope, most, span))

    let budget (which: RunBudget) : P<ModelItem> =
        spannedItem' (word (RunBudgets.row which).Keyword) atMost (fun (most, span) -> BudgetAtMost(which, most, span))

    // Whether `=` stands behind the parenthesis that opens after the next token.
    let definesBehind (s: Stream) =
        let rec go at depth =
            match peekAt s at with
            | '(' -> go (at + 1) (depth + 1)
            | ')' when depth = 1 -> peekAt s (at + 1) = '='
            | ')' -> go (at + 1) (depth - 1)
            | kind when kind = End -> false
            | _ -> go (at + 1) depth

        go 1 0

    // DEPTH is a word of the language where neither a value nor a definition follows.
    let named: P<ModelItem> =
        fun s ->
            match peekAt s 1 with
            | '(' when peekText s = "DEPTH" && not (definesBehind s) -> depth s
            | '(' -> define s
            | '=' -> bind s
            | _ when peekText s = "DEPTH" -> depth s
            | kind when kind = Tokens.Identifier && peekText s = "START" -> start s
            | _ when peekText s = "LINK" -> linkLimit s
            | _ ->
                match RunBudgets.tryOfKeyword (peekText s) with
                | Some which -> budget which s
                | None -> bind s

    let restriction: P<Span -> ModelItem> =
        tuple3 name name constraints .>> opt (token ';')
        |>> fun (record, binder, cs) span -> Lies(record, binder, cs, span)

    let fewLies: P<Span -> ModelItem> =
        atMost .>> semicolon
        |>> fun most span -> BudgetAtMost(RunBudget.UsedLies, most, span)

    let lies: P<ModelItem> =
        spanned (keyword "LIES" >>. (fewLies <|> restriction))
        |>> fun struct (item, span) -> item span

    let known =
        choice
            [
                spannedItem "FAULTY" (defines '=' >>. expr) Faulty
                tuple3 (keyword "INPUT" >>. name) atMost (opt (keyword "FOR" >>. expr))
                .>> semicolon
                |>> InputAtMost
                spannedItem "SEQ" atMost SeqAtMost
                spannedItem "INT" setExpr IntRange
                spannedItem "EXTERN" (word "FREE") (fun ((), span) -> ExternFree span)
                spannedItem "TIMELY" (names .>>. opt (word "EXCEPT" >>. expr)) (fun ((durations, except), span) ->
                    Timely(durations, except, span))
                spannedItem "BOUND" (commas1 expr) Bound
                spannedItem "CHECK" names Check
                lies
            ]

    fun s ->
        match peek s with
        | kind when kind = Identifier -> named s
        | _ -> (known <?> "a model item") s

// ---- declarations ----

let private fault: P<Fault> =
    let kind =
        choice
            [
                keyword "BYZANTINE" >>% FaultKind.Byzantine
                keyword "CRASH" >>% FaultKind.Crash
                word "RESTART" >>% FaultKind.Restart
                word "AMNESIA" >>% FaultKind.Amnesia
            ]

    spanned (tuple3 name kind (opt (atMost .>>. weights)) .>> semicolon)
    |>> fun struct ((set, kind, most), span) ->
        ({
            Set = set
            Kind = kind
            AtMost = Option.map fst most
            Weights = Option.bind snd most
            Span = span
        }
        : Fault)

let private role: P<Declaration> =
    let subset = opt (keyword "SUBSET" >>. keyword "OF" >>. name)

    documented (tuple3 (keyword "ROLE" >>. name) name subset .>> semicolon) (fun (t, set, parent) doc span ->
        Role(t, set, parent, doc, span))

let private constant: P<Declaration> =
    documented (keyword "CONST" >>. typeExpr .>>. name .>> semicolon) (fun (t, n) doc span -> Const(t, n, doc, span))

let private assume: P<Declaration> =
    spanned (keyword "ASSUME" >>. expr .>> semicolon)
    |>> fun struct (e, span) -> Assume(e, span)

let private opaque: P<Declaration> =
    documented (keyword "TYPE" >>. name .>> semicolon) (fun n doc span -> OpaqueType(n, doc, span))

let private duration: P<Declaration> =
    documented (keyword "DURATION" >>. name .>> semicolon) (fun n doc span -> Duration(n, doc, span))

let private faults: P<Declaration> =
    spanned (keyword "FAULTS" >>. block '{' '}' never fault)
    |>> fun struct (items, span) -> Faults(items, span)

let private enum: P<Declaration> =
    let case: P<Name * Parameter list> = name .>>. (parameters <|>% [])

    documented (keyword "ENUM" >>. name .>>. between (token '{') (token '}') (commas1 case)) (fun (n, cases) doc span ->
        Enum(n, cases, doc, span))

let private extern': P<Declaration> =
    let signature: P<TypeExpr option * Name * Parameter list> =
        tuple3 (typeExpr |>> Some) name parameters

    let kinds =
        choice
            [
                keyword "PURE" >>. signature |>> fun s -> ExternKind.Pure, s
                keyword "READS" >>. signature |>> fun s -> ExternKind.Reads, s
                keyword "RESTORES" >>. (name .>>. parameters)
                |>> fun (n, ps) -> ExternKind.Restores, (None, n, ps)
                signature |>> fun s -> ExternKind.Stateful, s
            ]

    documented (keyword "EXTERN" >>. kinds .>> semicolon) (fun (kind, (result, n, ps)) doc span ->
        Extern(kind, result, n, ps, doc, span))

let private record: P<Declaration> =
    let fields = block '{' '}' never (parameter .>> semicolon)

    documented (keyword "RECORD" >>. name .>>. fields) (fun (n, fields) doc span -> Record(n, fields, doc, span))

let private link: P<Declaration> =
    documented (word "LINK" >>. names .>>. opt (word "UNORDERED") .>> semicolon) (fun (records, unordered) doc span ->
        Link(records, unordered.IsNone, doc, span))

let private functionDeclaration = func |>> FunctionDeclaration

let private invariant: P<Declaration> =
    documented (keyword "INVARIANT" >>. name .>> defines ':' .>>. expr .>> opt (token ';')) (fun (n, e) doc span ->
        Invariant(n, e, doc, span))

let private reachable: P<Declaration> =
    documented (word "REACHABLE" >>. name .>> defines ':' .>>. expr .>> opt (token ';')) (fun (n, e) doc span ->
        Reachable(n, e, doc, span))

let private property: P<Declaration> =
    let fair = opt (keyword "FAIR" >>. names) |>> Option.defaultValue []

    let timely =
        opt (keyword "EVENTUALLY" >>. keyword "TIMELY" >>. names)
        |>> Option.defaultValue []

    documented
        (tuple4 (keyword "PROPERTY" >>. name) fair timely (defines ':' >>. expr)
         .>> opt (token ';'))
        (fun (n, fair, timely, e) doc span -> Property(n, fair, timely, e, doc, span))

/// The items of a MODEL, without its braces.
let modelItems: P<ModelItem list> = many1 modelItem

let private model: P<Declaration> =
    let original: P<Name option> = opt (token '=' >>. name .>> keyword "WITH")

    documented
        (tuple3 (keyword "MODEL" >>. name) original (block '{' '}' never modelItem))
        (fun (n, from, items) doc span ->
            match from with
            | Some other -> Variant(n, other, items, doc, span)
            | None -> Model(n, items, doc, span))

let private scenario: P<Declaration> =
    documented
        (tuple3 (word "SCENARIO" >>. name) (keyword "IN" >>. name) (block '{' '}' never Scenarios.step))
        (fun (n, within, steps) doc span -> Scenario(n, within, steps, doc, span))

let private expectation: P<Declaration> =
    let subjects: P<Name list list> =
        commas1 (pipe2 name (opt (token '.' >>. name)) (fun first second -> first :: Option.toList second))

    let gap (kind: Expected) : P<Expected * Name list list> =
        word (Expectations.word kind) >>. subjects |>> fun named -> kind, named

    let violation: P<Expected * Name list list> =
        pipe2 (word "VIOLATED" >>. subjects) (keyword "IN" >>. name) (fun named model -> Expected.Violated model, named)

    documented
        (word "EXPECT" >>. choice (List.map gap Expectations.gaps @ [ violation ])
         .>> semicolon)
        (fun (kind, named) doc span -> Expectation(kind, named, doc, span))

let private import: P<Declaration> =
    let memberName: P<Name> =
        name
        <|> (spanned (keyword "INIT")
             |>> fun struct ((), span) -> { Text = "INIT"; Span = span })

    let omission: P<Omission> =
        pipe2 name (opt (token '.' >>. memberName)) (fun first second ->
            match second with
            | Some inner -> Omission.Member(first, inner)
            | None when first.Text = "MODELS" -> Omission.Models
            | None -> Omission.Declaration first)

    spanned (
        word "IMPORT" >>. quoted .>>. opt (word "EXCEPT" >>. commas1 omission)
        .>> semicolon
    )
    |>> fun struct ((path, omitted), span) -> Import(path, defaultArg omitted [], span)

let private declaration: P<Declaration> =
    let table =
        [
            "ROLE", role
            "CONST", constant
            "ASSUME", assume
            "TYPE", opaque
            "DURATION", duration
            "FAULTS", faults
            "ENUM", enum
            "EXTERN", extern'
            "RECORD", record
            "FUNCTION", functionDeclaration
            "NODE", node
            "INVARIANT", invariant
            "PROPERTY", property
            "MODEL", model
        ]
        |> List.map (fun (word, p) -> kw word, p)
        |> dict

    fun s ->
        match table.TryGetValue(peek s) with
        | true, p -> p s
        | _ when peekText s = "REACHABLE" -> reachable s
        | _ when peekText s = "SCENARIO" -> scenario s
        | _ when peekText s = "IMPORT" -> import s
        | _ when peekText s = "LINK" -> link s
        | _ when peekText s = "EXPECT" -> expectation s
        | _ -> wanted "a declaration"

let private whyNotOverridable (d: Declaration) : (string * string) option =
    match d with
    | Node _ -> Some("a NODE cannot be overridden as a whole", "Write OVERRIDE before each member that it replaces.")
    | Import _ -> Some("an IMPORT cannot be overridden", "Remove OVERRIDE.")
    | Expectation _ -> Some("an EXPECT line cannot be overridden", "Remove OVERRIDE.")
    | _ -> None

/// `PROGRAM p` or `MODULE m` and its declarations, up to the end of the text.
let program: P<Program option> =
    let header: P<Name> = (keyword "PROGRAM" <|> word "MODULE") >>. name

    let skip =
        skipTo -1 (fun s ->
            let kind = peek s

            s.Skip ';'
            || kind = kw "EXTERN"
            || kind = kw "FUNCTION"
            || beginsScenario s
            || beginsExpectation s
            || beginsImport s
            || beginsLink s
            || beginsOverride s)

    let one = recovering skip (overridable declaration whyNotOverridable Override)

    fun s ->
        let isModule = peekText s = "MODULE"

        let name =
            if peek s = kw "PROGRAM" || isModule then
                (recovering (skipTo -1 (fun _ -> false)) header s).Result
            else
                Diagnostic.error "MOM1050" (spanHere s) $"expected `PROGRAM` and the program's name, found {found s}"
                |> Diagnostic.withMend "Begin the program with `PROGRAM` and its name."
                |> s.UserState.Report

                None

        let declarations = ResizeArray<Declaration>()

        while not s.IsEndOfStream do
            let start = index s

            if peek s = kw "PROGRAM" then
                Diagnostic.error "MOM1050" (spanHere s) "expected a declaration, found a second `PROGRAM`"
                |> Diagnostic.withMend "A file can contain only one program."
                |> s.UserState.Report

                recovering (skipTo -1 (fun _ -> false)) header s |> ignore
            else
                Option.iter declarations.Add (one s).Result

                if index s = start then
                    s.Skip()

        Reply(
            name
            |> Option.map (fun name ->
                {
                    Name = name
                    IsModule = isModule
                    Declarations = List.ofSeq declarations
                })
        )
