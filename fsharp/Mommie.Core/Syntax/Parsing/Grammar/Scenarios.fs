/// The steps of a SCENARIO.
module internal Mommie.Core.Syntax.Parsing.Scenarios

open FParsec
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.Parsing.Tokens
open Mommie.Core.Syntax.Parsing.Reading
open Mommie.Core.Syntax.Parsing.Recovery
open Mommie.Core.Syntax.Parsing.Expressions

let private atNode: P<ScenarioItem> =
    let init = keyword "INIT" >>% ScenarioItem.Init

    let firing =
        pipe3 name (opt (parenthesised expr)) (opt (keyword "WHERE" >>. expr)) (fun action arguments where principal ->
            ScenarioItem.Fire(principal, action, arguments, where))

    pipe2 (name .>> token '.') (init <|> firing) (|>)

let private fault (opening: P<unit>) (kind: FaultKind) : P<ScenarioItem> =
    opening >>. name |>> fun principal -> ScenarioItem.Fail(kind, principal)

let private unlessNode: P<ScenarioItem> =
    choice
        [
            token DotDot >>. token '.' >>% ScenarioItem.Gap
            word "EXPECT" >>. expr |>> ScenarioItem.Expect
            fault (keyword "CRASH") FaultKind.Crash
            fault (word "RESTART") FaultKind.Restart
            fault (word "AMNESIA") FaultKind.Amnesia
            atNode
        ]

/// One step with its semicolon. A principal may be called EXPECT or RESTART.
let step: P<ScenarioItem * Span> =
    let item (s: Stream) : Reply<ScenarioItem> =
        if peek s = Tokens.Identifier && peekAt s 1 = '.' then
            atNode s
        else
            unlessNode s

    spanned item .>> semicolon |>> fun struct (found, span) -> found, span
