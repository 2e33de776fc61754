/// Patterns: their slots and constraints.
module internal Mommie.Core.Syntax.Parsing.Patterns

open FParsec
open FParsec.Error
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.Parsing.Tokens
open Mommie.Core.Syntax.Parsing.Reading
open Mommie.Core.Syntax.Parsing.Recovery
open Mommie.Core.Syntax.Parsing.Operators
open Mommie.Core.Syntax.Parsing.Expressions

let private kw = Tokens.keyword

let private isAuditorWord kind =
    kind = kw "NOONE" || kind = kw "NONE" || kind = kw "ANYONE"

/// The comma before the auditor slot; true where it was left out.
let auditorComma: P<bool> =
    fun s ->
        if s.Skip ',' then
            Reply(false)
        elif isAuditorWord (peek s) then
            Diagnostic.warning "MOM1060" (spanHere s) $"expected `,` before {describe (peek s)}"
            |> Diagnostic.withMend "Write a comma between the slots."
            |> Diagnostic.withFix "add a comma" (spanAfter s) ","
            |> s.UserState.Report

            Reply(true)
        else
            wanted "`,`"

/// `BY w`, if it follows.
let weights: P<Name option> =
    let given: P<Name option> = word "BY" >>. name |>> Some
    fun s -> if peekText s = "BY" then given s else Reply(None)

let private atLeast (binder: Name option) (set: Expr) : P<IssuerSlot> =
    pipe2 setExpr weights (fun size by -> AtLeast(binder, set, size, by))

/// The size after `==`. No set of issuers need weigh exactly that much, so BY is an error.
let private exactSize: P<Expr> =
    fun s ->
        let size = setExpr s

        if ok size && peekText s = "BY" then
            Diagnostic.error "MOM1045" (spanHere s) "a quorum by weight needs `>=`, not `==`"
            |> Diagnostic.withMend "Write `q R >= e BY w`."
            |> s.UserState.Report

            (weights >>% size.Result) s
        else
            size

/// `==`, also where `=` was written.
let private equals (s: Stream) =
    if peek s = '=' then
        singleEquals s
        true
    else
        s.Skip EqualEqual

let private withBinder (binder: Name) (s: Stream) : Reply<IssuerSlot> =
    let set = setExpr s

    if not (ok set) then
        cast set
    elif s.Skip GreaterEqual then
        atLeast (Some binder) set.Result s
    elif equals s then
        (exactSize |>> fun e -> ExactlyMany(binder, set.Result, e)) s
    else
        Reply(Error, mergeErrors set.Error (mergeErrors (expected "`>=`") (expected "`==`")))

let private issuer: P<IssuerSlot> =
    fun s ->
        let second = peekAt s 1

        if peek s = '_' then
            let span = spanHere s
            s.Skip()
            Reply(AnyIssuer span)
        elif peek s = kw "ALL" then
            (keyword "ALL" >>. postfixExpr |>> AllOf) s
        elif peek s = Tokens.Identifier && second = kw "IN" then
            (name .>> keyword "IN" >>= withBinder) s
        elif
            peek s = Tokens.Identifier
            && second = Tokens.Identifier
            && not (Arms.beginsExpression s)
        then
            (name >>= withBinder) s
        else
            let start = index s
            let set = setExpr s

            if not (ok set) then
                set |> cast
            elif s.Skip GreaterEqual then
                atLeast None set.Result s
            elif peek s = EqualEqual || peek s = '=' then
                s.Skip()
                let count = exactSize s

                if ok count then
                    Diagnostic.error
                        "MOM1041"
                        (since s start)
                        "expected a name before the issuer set: `==` binds exactly that many issuers to a name"
                    |> Diagnostic.withMend "Write `q R == e`, or `R >= e` for at least e issuers."
                    |> s.UserState.Report

                    Reply(AtLeast(None, set.Result, count.Result, None))
                else
                    cast count
            else
                Reply(Ok, ThePrincipal set.Result, set.Error)

let private verifier: P<VerifierSlot> =
    fun s ->
        let span = spanHere s

        let ends k =
            peekAt s k = ',' || isAuditorWord (peekAt s k)

        if peek s = kw "ME" && ends 1 then
            s.Skip()
            Reply(VerifierMe span)
        elif peek s = '_' then
            s.Skip()
            Reply(AnyVerifier span)
        elif s.UserState.AllowsAddressee then
            (setExpr |>> Addressee) s
        else
            let start = index s
            let reply = setExpr s

            if ok reply then
                Diagnostic.error
                    "MOM1040"
                    (since s start)
                    "expected ME or `_` as the verifier of a pattern, found another expression"
                |> Diagnostic.withMend
                    "Write `ME` if this node must be a verifier, or `_` if it may be a verifier or an auditor."
                |> s.UserState.Report

                Reply(AnyVerifier(since s start))
            else
                wanted "ME or `_`"

let private auditor: P<AuditorSlot> =
    fun s ->
        if peek s = '_' then
            let span = spanHere s
            s.Skip()
            Reply(AnyAuditor span)
        else
            (setExpr |>> Auditors) s

let private right: P<ConstraintRight> =
    fun s ->
        let start = index s

        match peek s with
        | '_' ->
            s.Skip()
            Reply(UnivalentAny(since s start))
        | '*' ->
            s.Skip()
            let binder = opt name s
            Reply(Ok, MultivalentAny(binder.Result, since s start), binder.Error)
        | _ -> (expr |>> Exactly) s

let private oneConstraint: P<Constraint> =
    let equalsHere: P<unit> =
        fun s ->
            equals s |> ignore
            Reply(())

    let field = name .>> equalsHere .>>. right .>> semicolon |>> FieldConstraint
    let condition = keyword "WHERE" >>. expr .>> semicolon |>> WhereConstraint
    let record = expr .>> semicolon |>> RecordIs

    fun s ->
        if peek s = Tokens.Identifier && (peekAt s 1 = EqualEqual || peekAt s 1 = '=') then
            field s
        elif peek s = kw "WHERE" then
            condition s
        else
            record s

let private split (s: Stream) (mark: string) =
    Diagnostic.error
        "MOM1034"
        (spanHere s)
        $"expected {mark}: a pattern's constraints are enclosed in `{{{{` and `}}}}`"
    |> Diagnostic.withMend $"Write {mark}, with no space between the braces."
    |> s.UserState.Report

/// `{{ constraint; ... }}`
let constraints: P<Constraint list> =
    fun s ->
        if peek s <> '{' then
            wanted "`{{`"
        else
            let partner = s.UserState.Source.Partner
            let first = index s
            let twice = peekAt s 1 = '{'

            if not (twice && adjacent s 1) then
                split s "`{{`"

            s.Skip(if twice then 2 else 1)
            let inner = if twice then first + 1 else first

            let items =
                itemsIn inner (fun s -> beginsMember (peek s) || peek s = BodyOpen) oneConstraint s

            if peek s = '}' && partner[index s] = inner then
                s.Skip()

            if twice && peek s = '}' && partner[index s] = first then
                if not (adjacent s 0) then
                    split s "`}}`"

                s.Skip()

            items

/// The name that stands so many tokens ahead; empty if none does.
let textAt (s: Stream) (offset: int) : string =
    if peekAt s offset = Tokens.Identifier then
        textOf s.UserState.Source (index s + offset)
    else
        ""

/// Whether the token so far ahead is the first of its line. There must be such a token.
let private beginsLine (s: Stream) (offset: int) : bool =
    let tokens, at = s.UserState.Source.Tokens, index s + offset
    at = 0 || tokens[at - 1].Line < tokens[at].Line

/// Whether the next two tokens begin a line together.
let private pairBeginsLine (s: Stream) : bool = beginsLine s 0 && not (beginsLine s 1)

let private memberWords: string list =
    Mommie.Core.Syntax.ContextualWords.at Mommie.Core.Syntax.ContextualWords.Place.Member

/// Whether `EVERY d` follows. EVERY is not reserved: in `X EVERY` and `X EVERY EVERY d` it is the binder of X. A name after `d` can
/// only begin the next member, unless `d` begins a declaration of that name.
let beginsEvery (s: Stream) : bool =
    peekText s = "EVERY"
    && peekAt s 1 = Tokens.Identifier
    && (peekAt s 2 <> Tokens.Identifier
        || textAt s 1 <> "EVERY"
           && List.contains (textAt s 2) memberWords
           && not (s.UserState.IsProof || peekAt s 3 = ':' || peekAt s 3 = kw "IN")
           && not (beginsLine s 1)
           && beginsLine s 2)

/// Whether REPEATS begins a line, and no constraints follow it. Elsewhere after a record type, it is the binder.
let private lineBeginsRepeats (s: Stream) : bool =
    peekText s = "REPEATS" && beginsLine s 0 && peekAt s 1 <> '{'

/// Whether `LINK X,`, `LINK X;` or `LINK X UNORDERED;` follows. LINK is not reserved, and can be a binder.
let beginsLink (s: Stream) : bool =
    peekText s = "LINK"
    && peekAt s 1 = Tokens.Identifier
    && not s.UserState.IsRelay
    && (peekAt s 2 = ','
        || peekAt s 2 = ';'
        || textAt s 2 = "UNORDERED" && peekAt s 3 = ';')

/// Whether `REACHABLE n :` follows. REACHABLE is not reserved, and can be a binder.
let beginsReachable (s: Stream) : bool =
    peekText s = "REACHABLE" && peekAt s 1 = Tokens.Identifier && peekAt s 2 = ':'

/// Whether `SCENARIO n IN` follows. SCENARIO is not reserved, and can be a binder.
let beginsScenario (s: Stream) : bool =
    peekText s = "SCENARIO"
    && peekAt s 1 = Tokens.Identifier
    && peekAt s 2 = Tokens.keyword "IN"

/// Whether `EXPECT UNFIRED T` or the like follows. EXPECT is not reserved, and can be a binder.
let beginsExpectation (s: Stream) : bool =
    peekText s = "EXPECT"
    && List.contains (textAt s 1) Mommie.Core.Syntax.Expectations.words
    && peekAt s 2 = Tokens.Identifier

/// Whether `STABLE VAR` follows.
let beginsStable (s: Stream) : bool =
    peekText s = "STABLE" && peekAt s 1 = Tokens.keyword "VAR"

/// The same at the start of a line. Elsewhere, STABLE after a record type is its binder, in a transition without a body.
let private lineBeginsStable (s: Stream) : bool = beginsStable s && pairBeginsLine s

/// Whether `GOSSIP X,` or `GOSSIP X TO` follows. GOSSIP is not reserved, and can be a binder. TO is then the name in what follows, as in
/// `EVERY TO` or `REACHABLE TO :`, and no set comes after it.
let beginsGossip (s: Stream) : bool =
    let endsName () : bool =
        let next = peekAt s 3

        List.contains next [ ':'; '*'; '}'; BodyOpen; kw "IN"; kw "BODY"; kw "ON"; kw "WHEN" ]
        || Tokens.beginsMember next
        || textAt s 3 = "STABLE" && peekAt s 4 = kw "VAR"

    let isName () : bool =
        List.contains (textAt s 1) [ "EVERY"; "REACHABLE"; "SCENARIO" ] && endsName ()

    peekText s = "GOSSIP"
    && not s.UserState.IsProof
    && peekAt s 1 = Tokens.Identifier
    && (peekAt s 2 = ',' || textAt s 2 = "TO" && not (isName ()))

/// Whether `DEADLINE d;` or `STABLE DEADLINE d;` follows.
let beginsDeadline (s: Stream) : bool =
    let at = if peekText s = "STABLE" then 1 else 0

    textAt s at = "DEADLINE"
    && peekAt s (at + 1) = Tokens.Identifier
    && peekAt s (at + 2) = ';'

/// Whether `IMPORT "file"` follows.
let beginsImport (s: Stream) : bool =
    peekText s = "IMPORT" && peekAt s 1 = Tokens.Text

/// Whether an OVERRIDE begins a line, with its declaration or member, in a MODULE or a file that imports. Elsewhere, OVERRIDE after a
/// record type is its binder, as it was before there were imports.
let beginsOverride (s: Stream) : bool =
    let next = peekAt s 1

    peekText s = "OVERRIDE"
    && (Tokens.beginsDeclaration next
        || Tokens.beginsMember next
        || next = kw "EXTERN"
        || List.contains (textAt s 1) [ "REACHABLE"; "SCENARIO"; "STABLE"; "GOSSIP"; "DEADLINE"; "LINK" ])
    && pairBeginsLine s
    && s.UserState.IsComposed

/// Whether an item of a proof file, or of one of its NODEs, begins with a word that programs do not reserve.
let beginsProofItem (s: Stream) : bool =
    s.UserState.IsProof
    && List.contains (peekText s) [ "LEMMA"; "COROLLARY"; "DEFINE"; "USING"; "LOOP"; "BEFORE" ]

/// Warns if the binder that comes next is the STABLE of `STABLE VAR` or `STABLE DEADLINE`, which would leave that member volatile.
let private warnIfBinderIsStable (s: Stream) : unit =
    if beginsStable s || peekText s = "STABLE" && beginsDeadline s then
        let kind = if beginsStable s then "VAR" else "DEADLINE"

        Diagnostic.warning
            "MOM1063"
            (spanHere s)
            $"`STABLE` is read as the name of the matched record, so the {kind} after it does not survive a restart"
        |> Diagnostic.withMend
            $"Begin a new line with `STABLE {kind}`. If you meant to name the record, choose another name."
        |> s.UserState.Report

let private warnIfBinderIsRepeats (s: Stream) : unit =
    if peekText s = "REPEATS" && peekAt s 1 = Tokens.BodyOpen then
        Diagnostic.warning
            "MOM1064"
            (spanHere s)
            "`REPEATS` is read as the name of the matched record, so the transition does not repeat"
        |> Diagnostic.withMend "Begin a new line with `REPEATS`. If you meant to name the record, choose another name."
        |> s.UserState.Report

let private patternBody: P<PatternBody> =
    fun s ->
        if peek s = '(' then
            (parenthesised right |>> Positional) s
        else
            let binder =
                if
                    beginsEvery s
                    || lineBeginsRepeats s
                    || beginsLink s
                    || beginsReachable s
                    || beginsScenario s
                    || beginsExpectation s
                    || lineBeginsStable s
                    || beginsProofItem s
                    || beginsGossip s
                    || beginsDeadline s && (peekText s <> "STABLE" || pairBeginsLine s)
                    || beginsImport s
                    || beginsOverride s
                    || s.UserState.IsRelay && peekText s = "TO"
                then
                    Reply(None)
                else
                    warnIfBinderIsStable s
                    warnIfBinderIsRepeats s
                    (opt name) s

            if peek s = '{' then
                (constraints |>> fun cs -> Constraints(binder.Result, cs)) s
            else
                Reply(Ok, Constraints(binder.Result, []), NoErrorMessages)

let private whole: P<Pattern> =
    let slots =
        between (token '[') (token ']') (tuple4 issuer (token ',' >>. verifier) auditorComma auditor)

    let several: P<Name * Name list> =
        between (token '(') (token ')') (name .>>. many1 (token '|' >>. name))

    let one: P<Name * Name list> = name |>> fun record -> record, []

    let records: P<Name * Name list> =
        fun s -> if peek s = '(' then several s else one s

    let parts =
        pipe3 slots records patternBody (fun (i, v, missing, a) (record, alternatives) body ->
            {
                Issuer = i
                Verifier = v
                Auditor = a
                CommaMissing = missing
                Record = record
                Alternatives = alternatives
                Body = body
                Span = Span.none
            })

    node (deeper (spanned parts |>> fun struct (p, span) -> { p with Span = span }))

/// Gives `Expressions.pattern` its parser; the two need each other. To be called before a grammar is run.
let install () = patternCell.Value <- whole
