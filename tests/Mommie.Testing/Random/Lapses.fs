/// Programs with a guard that becomes undefined once its instance has fired. No node evaluates it then, and no reduction may.
module internal Mommie.Testing.Random.Lapses

open System.Text.RegularExpressions
open Mommie.Testing.Random.Scope

let private members (choices: Choices) : string =
    let variable, guard, spoiled =
        choices.Pick
            [
                "MAP<Int, Bool> lapsing <- MAP{0: TRUE}", "lapsing[lapseKey]", "MAP{}"
                "SET<Int> lapsing <- { 1 }", "MIN(lapsing) > lapseKey", "{}"
                "Int lapsing <- 1", "lapseKey / lapsing == 0", "0"
                "OPTION<Int> lapsing <- SOME(0)", "VALUE(lapsing) == lapseKey", "NIL"
            ]

    // One for each rule by which *refraction* drops `fired`.
    let rest, body =
        choices.Pick [ "", "lapsed <- 1;"; " && lapseKey == lapsed", "lapsed <- lapsed + 1;" ]

    $" VAR {variable}; VAR Int lapsed <- 0; \
      TRANSITION Lapse FOR Int lapseKey IN {{ 0 }} WHERE {guard}{rest} @@{{ {body} @@}} \
      TRANSITION Spoil WHERE lapsed == 1 @@{{ lapsing <- {spoiled}; @@}}"

/// The program with such a guard in its first NODE, for one seed in thirty.
let add (seed: int) (text: string) : string =
    let choices = Choices(~~~seed * 104_729)

    if choices.Below 30 = 0 then
        Regex(@"NODE \w+ IN \w+ \{").Replace(text, (fun header -> header.Value + members choices), 1)
    else
        text
