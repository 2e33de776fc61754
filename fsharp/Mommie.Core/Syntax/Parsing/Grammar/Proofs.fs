/// The grammar of proof files.
module internal Mommie.Core.Syntax.Parsing.Proofs

open FParsec
open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.ProofTree
open Mommie.Core.Syntax.Parsing.Reading
open Mommie.Core.Syntax.Parsing.Recovery
open Mommie.Core.Syntax.Parsing.Expressions
open Mommie.Core.Syntax.Parsing.Declarations

let private begins (keywords: string list) (s: Stream) : bool =
    Patterns.beginsProofItem s && peekText s <> "USING"
    || List.contains (peekText s) keywords

let private ghost: P<Ghost> =
    documented
        (tuple3 (keyword "GHOST" >>. keyword "VAR" >>. Types.typeExpr) name (assign >>. expr .>> semicolon))
        (fun (t, n, e) doc span ->
            {
                GhostType = t
                GhostName = n
                Start = e
                GhostDoc = doc
                GhostSpan = span
            })

let private stepName: P<Name> =
    name
    <|> (spanned (keyword "INIT")
         |>> fun struct ((), span) -> { Text = "INIT"; Span = span })

let private site: P<Site> =
    pipe2 stepName (opt (token '.' >>. name)) (fun owner loop ->
        {
            Owner = owner
            Loop = loop
            IsEmit = false
        })

let private emitted: P<Site> =
    keyword "EMIT" >>. name
    |>> fun output ->
        {
            Owner = output
            Loop = None
            IsEmit = true
        }

let private hint: P<Hint> =
    pipe2 (word "USING" >>. commas1 name) (opt (keyword "AT" >>. stepName)) (fun used step ->
        { Used = used; AtStep = step })

let private addition: P<Addition> =
    let code =
        documented
            (tuple3
                (word "BEFORE" >>% true <|> (keyword "AFTER" >>% false))
                (commas1 (emitted <|> site))
                Statements.body)
            (fun (isBefore, sites, body) doc span -> Addition.Code(isBefore, sites, body, doc, span))

    let loop =
        documented
            (tuple4
                (word "LOOP" >>. site)
                (keyword "AT" >>. name)
                (defines ':' >>. expr)
                (many hint .>> opt (token ';')))
            (fun (at, index, e, hints) doc span -> Addition.Loop(at, index, e, hints, doc, span))

    choice [ ghost |>> Addition.Ghost; code; loop ]

let private argument: P<Argument> =
    pipe3
        (token '{' >>. opt (word "WAITING" >>. expr .>> semicolon))
        (opt (word "RANK" >>. expr .>> word "BY" .>>. commas1 name .>> semicolon))
        (many (keyword "AT" >>. word "REST" >>. expr .>> semicolon) .>> token '}')
        (fun waiting rank atRest ->
            {
                Argument.Waiting = waiting
                Rank = rank
                AtRest = atRest
            })

let private item: P<Item> =
    let node =
        documented
            (keyword "NODE" >>. name
             .>>. block '{' '}' (begins [ "GHOST"; "AFTER" ]) addition)
            (fun (role, additions) doc span -> Item.Node(role, additions, doc, span))

    let define =
        documented
            (tuple3 (word "DEFINE" >>. name) (parenthesised name) (defines '=' >>. expr .>> semicolon))
            (fun (n, parameters, e) doc span -> Item.Define(n, parameters, e, doc, span))

    let lemma =
        documented
            (tuple4 (word "LEMMA" >>% false <|> (word "COROLLARY" >>% true)) name (opt (token ':' >>. expr)) (many hint)
             .>> opt (token ';'))
            (fun (isCorollary, n, e, hints) doc span -> Item.Lemma(isCorollary, n, e, hints, doc, span))

    let property =
        documented
            (tuple3 (keyword "PROPERTY" >>. name) argument (many hint) .>> opt (token ';'))
            (fun (n, clauses, hints) doc span -> Item.Property(n, clauses, hints, doc, span))

    choice [ ghost |>> Item.Ghost; node; define; lemma; property ]

/// `PROOF OF p` and its items, up to the end of the text.
let proof: P<ProofFile option> =
    let skip = skipTo -1 (begins [ "GHOST"; "NODE"; "PROPERTY" ])

    fun s ->
        s.UserState.IsProof <- true
        let subject = (recovering skip (word "PROOF" >>. keyword "OF" >>. name) s).Result
        let items = ResizeArray<Item>()

        while not s.IsEndOfStream do
            let start = index s
            Option.iter items.Add (recovering skip item s).Result

            if index s = start then
                s.Skip()

        Reply(
            subject
            |> Option.map (fun n ->
                {
                    Subject = n
                    Items = List.ofSeq items
                })
        )
