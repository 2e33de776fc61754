/// What both forms of MATCH share: how to tell the word from a name, and the beginning of an arm.
module internal Mommie.Core.Syntax.Parsing.Arms

open FParsec
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.Parsing.Tokens
open Mommie.Core.Syntax.Parsing.Reading

/// `Put(k, _)`, `Put` or `ELSE`
let arm: P<Arm> =
    let field: P<Name option> =
        fun s ->
            if peek s = Identifier && peekAt s 1 = '(' then
                Diagnostic.error
                    "MOM1035"
                    (spanHere s)
                    $"expected a name for the field, found `{peekText s}(`: arms do not nest"
                |> Diagnostic.withMend "Name the field, and take it apart with another MATCH in the arm."
                |> refuse s
            else
                ((name |>> Some) <|> (token '_' >>% None)) s

    (spanned (keyword "ELSE") |>> fun struct ((), span) -> Arm.Else span)
    <|> (name .>>. opt (parenthesised field) |>> Arm.Case)

/// The offset after the token at this one, or after the bracketed text that it opens.
let private past (s: Stream) (ahead: int) : int =
    match peekAt s ahead with
    | '('
    | '['
    | '{' -> max (ahead + 1) (s.UserState.Source.Partner[index s + ahead] - index s + 1)
    | _ -> ahead + 1

/// The token after the beginning of an arm, if there is one at this offset.
let private afterArm (s: Stream) (ahead: int) : Kind option =
    match peekAt s ahead with
    | kind when kind = Identifier && peekAt s (ahead + 1) = '(' -> Some(peekAt s (past s (ahead + 1)))
    | kind when kind = Identifier || kind = Tokens.keyword "ELSE" -> Some(peekAt s (ahead + 1))
    | _ -> None

/// Whether MATCH follows, and then, in the same expression, a brace that `isOpening` accepts by its offset.
let private begins (isOpening: int -> bool) (s: Stream) : bool =
    let rec scan (ahead: int) : bool =
        match peekAt s ahead with
        | '{' when ahead > 1 && isOpening ahead -> true
        | ';'
        | ')'
        | ']'
        | '}' -> false
        | kind when kind = End || kind = Assign || kind = BodyOpen || beginsDeclaration kind -> false
        | _ -> scan (past s ahead)

    peek s = Identifier && peekText s = "MATCH" && scan 1

/// Whether a MATCH expression follows. Nowhere else can `{ A:` follow an operand. `{ A =>` counts too, for a better error.
let beginsExpression (s: Stream) : bool =
    let isOpening (ahead: int) : bool =
        match afterArm s (ahead + 1) with
        | Some ':' -> peekAt s (ahead - 1) <> Tokens.keyword "MAP"
        | Some kind ->
            kind = Implies
            && (peekAt s (ahead - 1) = Identifier || peekAt s (ahead - 1) = ')')
        | None -> false

    begins isOpening s

/// Whether a MATCH statement follows. Any other that begins with a name has `<-` or `;` before its first brace.
let beginsBlock (s: Stream) : bool = begins (fun _ -> true) s

/// `p`, which an arm of the MATCH with this opening brace may follow; with -1, no arm may.
let within (opening: int) (p: P<'a>) : P<'a> =
    fun s ->
        let outer = s.UserState.ArmsOf
        s.UserState.ArmsOf <- opening
        let reply = p s
        s.UserState.ArmsOf <- outer
        reply

/// A comma that continues a list of keys, rather than ending an arm.
let keySeparator: P<unit> =
    fun s ->
        let state = s.UserState

        if
            state.ArmsOf >= 0
            && peek s = ','
            && state.Source.Enclosing[index s] = state.ArmsOf
            && (afterArm s 1 = Some ':' || peekAt s 1 = '}')
        then
            wanted "`,`"
        else
            token ',' s
