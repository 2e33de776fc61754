/// The cost of a log grows with its length, and no faster. Allocated bytes stand for the work, since they do not depend on the machine.
module Mommie.Soundness.Tests.Logs.LongLogTests

open System
open System.IO
open Expecto
open Mommie.Checking.Logs
open Mommie.Testing

/// `trigger` and `body` complete the server, which answers each request.
let private program (declarations: string, trigger: string, body: string) : string =
    $"""PROGRAM Echo
    ROLE Client C; ROLE Server S; DURATION wait; TYPE Result; EXTERN Result execute(Int n);
    RECORD Request {{ Int n; }} RECORD Reply {{ Int n; }}
    NODE Client IN C {{
      VAR Int next <- 0;
      INPUT ask(); OUTPUT done(Int n);
      TRANSITION Ask ON ask() @@{{ next <- next + 1; PUBLISH [ME, S, NOONE] Request(next); @@}}
      TRANSITION Hear WHEN [S >= 1, ME, NOONE] Reply r WHERE r.n == next @@{{ EMIT done(r.n); @@}}
    }}
    NODE Server IN S {{
      VAR Int last <- 0;
      {declarations}
      TRANSITION Serve WHEN [c C == 1, ME, NOONE] Request r {trigger}
      @@{{ last <- r.n; {body} PUBLISH [ME, c, NOONE] Reply(r.n); @@}}
    }}
    MODEL one {{ C = {{ c }}; S = {{ s }}; Result = {{ x }}; }}"""

let private round (answers: bool) (n: int) : string list =
    [
        "{'node':'c','called':{'name':'ask'},'sent':{'to':'s','record':'Request','value':{'n':N}}}"
        "{'node':'s','received':{'from':'c','record':'Request','value':{'n':N}}}"
        if answers then
            "{'node':'s','answers':{'call':'execute','arguments':[N],'value':'ok'}}"
        "{'node':'s','sent':{'to':'c','record':'Reply','value':{'n':N}},'state':{'last':N}}"
        "{'node':'c','received':{'from':'s','record':'Reply','value':{'n':N}},'outputs':{'name':'done','arguments':[N]}}"
    ]
    |> List.map _.Replace("N", string n)

/// A source ships any part of its growing log, and marks any later position. Both are FORs over sets that grow.
let private feed: string =
    """PROGRAM Feed
    ROLE Source S; ROLE Reader R; DURATION tick;
    RECORD Part { Int from; SEQ<Int> items; }
    NODE Source IN S {
      VAR Int count <- 0;
      VAR Int mark <- 0;
      INPUT add();
      TRANSITION Add ON add() @@{ count <- count + 1; @@}
      TRANSITION Ship FOR Int first IN 0 .. count FOR Int size IN 0 .. 3 EVERY tick
      @@{ PUBLISH [ME, R, NOONE] Part(first, SLICE(SEQ{7, 7, 7}, 0, size)); @@}
      TRANSITION Mark FOR Int last IN (IF mark < count THEN mark .. 9 * count ELSE {}) WHERE last == count - 1 EVERY tick
      @@{ Int next <- last + 1; mark <- next; @@}
    }
    MODEL one { S = { s }; R = { r }; }"""

let private feedRound (n: int) : string list =
    [
        "{'node':'s','called':{'name':'add'},'state':{'count':N,'mark':N}}"
        "{'node':'s','sent':{'to':'r','record':'Part','value':{'from':N,'items':[7,7]}}}"
    ]
    |> List.map _.Replace("N", string n)

/// Each round sends a number, and a Beat that equals all others and changes nothing.
let private beats (links: string) : string =
    $"""PROGRAM Beats
    ROLE Source S; ROLE Reader R; DURATION tick;
    RECORD Item {{ Int n; }} RECORD Beat {{ }} {links}
    NODE Source IN S {{
      VAR Int count <- 0;
      TRANSITION Send EVERY tick @@{{ count <- count + 1; PUBLISH [ME, R, NOONE] Item(count); PUBLISH [ME, R, NOONE] Beat(); @@}}
    }}
    NODE Reader IN R {{
      VAR Int last <- 0;
      TRANSITION Take WHEN [_, ME, NOONE] Item i @@{{ last <- i.n; @@}}
      TRANSITION Ignore WHEN [_, ME, NOONE] Beat @@{{ @@}}
    }}
    MODEL one {{ S = {{ s }}; R = {{ r }}; LINK AT MOST 2; }}"""

let private beatRound (n: int) : string list =
    [
        "{'node':'s','sent':[{'to':'r','record':'Item','value':{'n':N}},{'to':'r','record':'Beat'}]}"
        "{'node':'r','received':{'from':'s','record':'Item','value':{'n':N}},'state':{'last':N}}"
        "{'node':'r','received':{'from':'s','record':'Beat'}}"
    ]
    |> List.map _.Replace("N", string n)

let private allocated (text: string, linesOf: int -> string list) (ending: string list) (rounds: int) : float =
    let lines =
        "{'format':'mommie-trace','version':1,'plain':true}"
        :: List.collect linesOf [ 1..rounds ]
        @ ending

    use content =
        new MemoryStream(Text.Encoding.UTF8.GetBytes((String.concat "\n" lines).Replace(''', '"')))

    let typed = Random.Programs.typed text |> Result.defaultWith failtest
    let before = GC.GetAllocatedBytesForCurrentThread()

    let options: LogReplay.Options =
        {
            Model = None
            ChecksInvariants = false
            Allowed = []
            MaxStates = 50_000
            Amounts = Map.empty
            StepsShown = 0
            Progress = fun _ _ _ -> ()
            OnValid = fun _ _ _ -> ()
        }

    match
        LogFiles.index
            true
            (fun _ _ -> ())
            [
                {
                    Path = "run.ndjson"
                    Content = content
                    Listed = None
                }
            ]
        |> Result.bind (fun index -> LogReplay.replay typed index options)
    with
    | Ok report ->
        Expect.equal
            [ for d in report.Diagnostics -> d.Code, d.Span.StartLine ]
            [ for _ in ending -> "MOM4102", lines.Length ]
            "verdict"
    | Error problem -> failtest problem.Message

    float (GC.GetAllocatedBytesForCurrentThread() - before)

[<Tests>]
let tests: Test =
    let cases =
        [
            "statements that stay usable", ("", "", ""), []
            "retired statements", ("", "", "RETIRE [_, _, _] Request old {{ WHERE old.n <= r.n; }};"), []
            "a stateful EXTERN", ("", "", "Result result <- execute(r.n);"), []
            "a test of absence",
            ("TRANSITION Idle FOR Int n IN { last } UNLESS [_, ME, NOONE] Request later {{ WHERE later.n > last; }} WITHIN wait",
             "WHERE r.n > last",
             ""),
            []
            "a refusal at the end", ("", "WHERE r.n > last", ""), [ "{'node':'s','state':{'last':0}}" ]
        ]

    let growing =
        [
            "FORs over growing sets", (feed, feedRound), []
            "ordered links", (beats "LINK Item; LINK Beat;", beatRound), []
            "an unordered link", (beats "LINK Item, Beat UNORDERED;", beatRound), []
            "a refusal after a FOR over a growing set",
            (feed.Replace("9 * count", "mark"), feedRound),
            [ "{'node':'s','state':{'count':0}}" ]
        ]

    let all =
        [
            for name, (_, _, body as server), ending in cases ->
                name, (program server, round (body.Contains "execute")), ending
        ]
        @ growing

    listIn
        Tier.integration
        "long logs"
        [
            for (name, subject, ending), (tier, rounds) in List.allPairs all [ Tier.quick, 250; Tier.long, 1_500 ] do
                testIn tier $"take linear work with {name}, from {rounds} rounds" {
                    let work = allocated subject ending
                    work 10 |> ignore
                    Expect.isLessThan (work (10 * rounds) / work rounds) 15.0 "ten times the events"
                }
        ]
