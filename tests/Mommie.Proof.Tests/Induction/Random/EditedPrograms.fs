/// Random programs with proof files, and small edits of them. Most edits leave the steps and lemmas as they are, and change a
/// declaration: the cache of obligations is the likeliest to miss those.
module Mommie.Proof.Tests.Induction.EditedPrograms

open System
open Mommie.Proof.Tests.Induction.Choices
open Mommie.Testing.Choices

/// A program, and its proof in parts.
type Version = string * LoopPrograms.Proof

/// The alternatives for each `<name>` of the template.
let private knobs: (string * string list) list =
    [
        "subset", [ " SUBSET OF P"; "" ]
        "faults",
        [
            ""
            "FAULTS { P BYZANTINE AT MOST 1; }"
            "FAULTS { P RESTART; }"
            "FAULTS { P CRASH; }"
        ]
        "least", [ "0"; "1"; "-1" ]
        "chief", [ "Peer"; "Boss"; "PRINCIPAL" ]
        "modes", [ "Idle, Busy"; "Busy, Idle"; "Idle, Busy, Off" ]
        "span", [ "Int low; Int high;"; "Int high; Int low;" ]
        "pair", [ "Int first; Int second;"; "Int second; Int first;" ]
        "who", [ "Peer"; "PRINCIPAL" ]
        "stable", [ ""; "STABLE " ]
        "saves", [ "snapshot"; "digest" ]
        "audience", [ "ME"; "P" ]
        "relay",
        [
            ""
            "NODE Guest IN G { INIT @@{ PUBLISH [ME, P, NOONE] Note(chief, Pair(0, 1)); @@} }"
        ]
    ]

let private template: string =
    """PROGRAM Loops
ROLE Replica P;
ROLE Boss B<subset>;
ROLE Guest G;
<faults>
CONST Int step;
ASSUME step >= <least>;
CONST <chief> chief;
TYPE Result;
TYPE State;
EXTERN Result execute(Int op);
EXTERN READS State snapshot();
EXTERN READS State digest();
EXTERN RESTORES restore(State state);
ENUM Mode { <modes> }
RECORD Span { <span> }
RECORD Pair { <pair> }
RECORD Note { PRINCIPAL sender; Pair pair; }
FUNCTION Bool isReplica(PRINCIPAL x) = x IN P;
NODE Replica IN P {
  <stable>VAR Int n <- 0;
  STABLE VAR Int copy <- 0;
  VAR Span window <- Span(0, 0);
  VAR Mode mode <- Idle;
  VAR <who> known <- ME;
  VAR OPTION<State> saved <- NIL;
  INPUT set(Mode m, <who> w);
  OUTPUT moved(Span to);
  TRANSITION Set ON set(m, w) @@{
    mode <- m; known <- w; n <- n + step; copy <- copy + step; saved <- SOME(<saves>());
    window <- Span(n, n + 1); EMIT moved(window);
    PUBLISH [ME, <audience>, NOONE] Note(ME, Pair(0, 1));
  @@}
  TRANSITION Hear WHEN [_, ME, NOONE] Note o @@{
    window <- Span(o.pair.first, o.pair.second);
    IF (saved != NIL) { restore(VALUE(saved)); }
  @@}
}
<relay>
MODEL one { P = { p1, p2 }; B = { <boss> }; G = { g1 }; step = <least>; chief = <member>; EXTERN FREE; INPUT set AT MOST 0; INPUT set AT MOST 1 FOR { p1 }; }
"""

let private claims: string list =
    [
        "r.window.low <= r.window.high"
        "r.window.low >= r.window.high"
        "r.mode == Idle || r.mode == Busy"
        "r.known IN P"
        "r.n >= 0"
        "r.copy == r.n"
        "isReplica(chief)"
        "FORALL b IN B : isReplica(b)"
        "FORALL b IN B : !isReplica(b)"
        "FORALL p IN P : HONEST(p)"
        "FORALL w IN r.moved : w.low < w.high"
        "FORALL [_, _, _] Note o : o.pair.first <= o.pair.second"
        "FORALL [_, _, _] Note o : o.sender IN P"
        "!PUBLISHED [G >= 1, _, _] Note"
        "r.HISTORY == NOHISTORY && (r.saved == NIL || r.saved == SOME(snapshot(NOHISTORY)))"
    ]

let private fill (settings: Map<string, string>) : string =
    let boss = if settings["subset"] = "" then "b1" else "p1"

    let derived =
        [ "boss", boss; "member", (if settings["chief"] = "Peer" then "p2" else boss) ]

    (template, Map.toList settings @ derived)
    ||> List.fold (fun text (name, value) -> text.Replace($"<{name}>", value.Replace("Peer", "Replica")))

let private withDeclarations (random: Random) : Version * Version =
    let settings =
        Map [ for name, options in knobs -> name, pick random (options.Head :: options) ]

    let name, options = pick random knobs

    let proof: LoopPrograms.Proof =
        {
            Code = []
            Loops = []
            Lemmas =
                [
                    for index, claim in List.indexed (several random 7 claims) ->
                        $"L{index}", $"LEMMA L{index} : FORALL r IN HONEST(P) : {claim}"
                ]
        }

    (fill settings, proof), (fill (settings.Add(name, pick random (List.except [ settings[name] ] options))), proof)

/// Replacements that keep a program of `LoopPrograms`, or its proof, well-typed.
let private replacements: (string * string) list =
    [
        "n + 1", "n - 1"
        "VAR Int n <- 0", "VAR Int n <- 1"
        "VAR Int n", "STABLE VAR Int n"
        "batch[i] >= 0", "batch[i] >= -1"
        "heard.n > n", "heard.n >= 0"
        "ROLE Replica R;\n\n", "ROLE Replica R;\nFAULTS { R RESTART; }\n"
        "R CRASH;", "R BYZANTINE AT MOST 1;"
        "SOME(snapshot())", "SOME(digest())"
        "s UNION {", "{ 1 } UNION {"
        "[ME, ME, NOONE]", "[ME, R, NOONE]"
        "count + 1", "count + 2"
        ">= 0", ">= 1"
        "<= top", "< top"
        "OLD(n) + j", "OLD(n)"
    ]

let private withBodies (random: Random) (seed: int) : Version * Version =
    let text, proof = LoopPrograms.generate seed

    let edited (old: string, replacement: string) : Version list =
        let edit (part: string) : string = part.Replace(old, replacement)

        [
            edit text, proof
            text,
            { proof with
                Code = List.map edit proof.Code
            }
            text,
            { proof with
                Loops = [ for site, claim in proof.Loops -> site, edit claim ]
            }
            text,
            { proof with
                Lemmas = [ for name, lemma in proof.Lemmas -> name, edit lemma ]
            }
        ]

    let withoutLemma =
        text,
        { proof with
            Lemmas = proof.Lemmas.Tail
        }

    (text, proof), pick random (withoutLemma :: List.except [ (text, proof) ] (List.collect edited replacements))

/// A version of the seed's program, and the next.
let generate (seed: int) : Version * Version =
    let random = Random seed

    if seed % 2 = 0 then
        withDeclarations random
    else
        withBodies random seed
