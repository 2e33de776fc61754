/// Random voting protocols, whose invariants depend on the arithmetic of thresholds, ASSUME and FAULTS.
module Mommie.Proof.Tests.Induction.VotingPrograms

open System
open Mommie.Proof.Tests.Induction.Choices
open Mommie.Testing.Choices

/// The choices that the parts of a protocol share.
type private Design =
    {
        Random: Random
        /// the role set whose votes count: N or its subset S
        Voters: string
        /// the type of the values
        Type: string
    }

let private threshold (design: Design) : string =
    let n = $"COUNT({design.Voters})"

    pick
        design.Random
        [
            "f + 1"
            "f + 2"
            "2 * f + 1"
            "2 * f + 1"
            "2 * f"
            $"{n} - f"
            $"{n} - f"
            $"{n} - f - 1"
            $"{n} - 2 * f"
            $"{n} / 2 + 1"
            $"({n} + 1) / 2"
            $"({n} + f) / 2 + 1"
            $"({n} + f + 1) / 2"
            n
        ]

let private issuers (design: Design) : string =
    match design.Random.Next 12 with
    | 0 -> $"{design.Voters} MINUS {{ P }}"
    | 1 -> $"{design.Voters} MINUS {{ ME }}"
    | 2 -> pick design.Random [ "N"; "S" ]
    | _ -> design.Voters

let private cast (design: Design) : string =
    let source =
        pick
            design.Random
            [
                "ON choose(v)"
                "ON choose(v)"
                "WHEN [P, ME, NOONE] Offer x FOR Val v IN { x.v }"
                "WHEN [p N == 1, ME, NOONE] Offer x FOR Val v IN { x.v }"
            ]

    let guard =
        pick
            design.Random
            (List.replicate 5 "WHERE mine == NIL"
             @ [
                 "WHERE mine == NIL || mine == SOME(v)"
                 "WHERE mine == NIL || ME == P"
                 "WHERE !KNOWN [ME, ME, NOONE] Vote"
                 "UNLESS [_, ME, NOONE] Vote WITHIN d"
                 ""
             ])

    let offer =
        if source.StartsWith("WHEN", StringComparison.Ordinal) then
            "  TRANSITION Propose ON choose(v) WHERE ME == P && !offered\n"
            + "  @@{ offered <- TRUE; PUBLISH [ME, N, NOONE] Offer(v); @@}\n"
        else
            ""

    $"{offer}  TRANSITION Cast {source} {guard}\n  @@{{ mine <- SOME(v); PUBLISH [ME, N, NOONE] Vote(v); @@}}\n"

/// A transition that runs `action` with a value `v` for which it has seen enough statements of the record type.
let private collect (design: Design) (name: string) (record: string) (action: string) : string =
    let set, size = issuers design, threshold design
    let any = $"WHEN [_, ME, NOONE] {record} x FOR Val v IN {{ x.v }}"
    let quorum = $"[{set} >= {size}, ME, NOONE] {record}"

    let mixed =
        $"WHEN [q IN {set} >= {size}, ME, NOONE] {record} {{{{ v == *said; }}}} FOR Val v IN {{ said[i] | i IN q }}"

    let trigger, body =
        match design.Random.Next 12 with
        | 0 -> $"WHEN [q IN {set} == {size} + 0, ME, NOONE] {record} x FOR Val v IN {{ x.v }}", action
        | 1 -> $"{any} WHERE KNOWN {quorum}(v)", action
        | 2 -> any, $"IF (KNOWN {quorum}(v)) {{ {action} }}"
        | 3 -> $"{mixed} WHERE FORALL i IN q : said[i] == v", action
        | 4 -> $"{mixed} WHERE COUNT({{ i | i IN q, said[i] == v }}) >= {threshold design}", action
        | 5 -> mixed, action
        | _ -> $"WHEN {quorum} x FOR Val v IN {{ x.v }}", action

    $"  TRANSITION {name} {trigger}\n  @@{{ {body} @@}}\n"

/// The second serves as a lemma, so that a proof of the first needs little more than the facts about quorums.
let private claims (design: Design) : string list =
    let each = "FORALL r IN HONEST(N) : FORALL a IN r.got :"
    let voters = design.Voters

    $"{each} FORALL u IN HONEST(N) : FORALL b IN u.got : a == b"
    :: "FORALL r IN HONEST(N) : FORALL y IN { x | PUBLISHED [r, _, _] Vote x } : r.mine == SOME(y.v)"
    :: several
        design.Random
        2
        [
            $"{each} EXISTS u IN HONEST({voters}) : PUBLISHED [u, _, _] Vote(a)"
            $"{each} EXISTS u IN HONEST({voters}) : u.mine == SOME(a)"
            $"{each} EXISTS u IN HONEST({voters}) : u != P && u.mine != NIL"
            $"{each} PUBLISHED [{voters} >= f + 1, _, _] Vote(a)"
            $"{each} PUBLISHED [{voters} >= {threshold design}, _, _] Vote(a)"
            $"{each} HONEST(P) => PUBLISHED [P, _, _] Offer(a)"
            $"{each} FORALL u IN HONEST({voters}) : u.mine != NIL"
            "FORALL r IN HONEST(N) : r.got == {}"
        ]

let private model (design: Design) (members: int, faults: int) : string =
    let names (from: int) =
        String.concat ", " [ for i in from..members -> $"n{i}" ]

    let values = if design.Type = "Value" then " Value = { v1, v2 };" else ""
    let subset = names (if design.Voters = "S" then 1 else 2)
    $"MODEL n{members}f{faults} {{ N = {{ {names 1} }}; S = {{ {subset} }}; P = n1; f = {faults};{values} }}\n"

/// The program of a seed. Some of its MODELs do not satisfy its ASSUME.
let generate (seed: int) : string =
    let random = Random seed

    let design =
        {
            Random = random
            Voters = pick random [ "N"; "N"; "N"; "S" ]
            Type = pick random [ "Bool"; "Value"; "Value"; "Int" ]
        }

    let bound =
        pick
            random
            [
                "> 3 * f"
                "> 3 * f"
                "== 3 * f + 1"
                "== 3 * f + 1"
                ">= 3 * f"
                "> 2 * f"
                "== 2 * f + 1"
                "> 4 * f"
            ]

    let faults =
        pick
            random
            (List.replicate 4 $"{design.Voters} BYZANTINE AT MOST f"
             @ [
                 "N CRASH AT MOST f"
                 "N CRASH AT MOST f"
                 "N BYZANTINE AT MOST 1"
                 "N BYZANTINE AT MOST f"
                 "S BYZANTINE AT MOST f"
                 "N BYZANTINE; S BYZANTINE AT MOST f"
             ])

    let decide = "got <- got UNION { v };"
    let ready = "PUBLISH [ME, N, NOONE] Ready(v);"

    let transitions =
        [
            cast design
            if chance random 65 then
                collect design "Decide" "Vote" decide
            else
                collect design "Prepare" "Vote" ready

                if chance random 30 then
                    collect design "Amplify" "Ready" ready

                collect design "Decide" "Ready" decide
        ]

    let opaque = if design.Type = "Value" then "TYPE Value;" else ""

    let models =
        [ 1, 0; 2, 0; 3, 1; 4, 1 ] |> List.map (model design) |> String.concat ""

    let text =
        $$"""PROGRAM Voting
ROLE Node N;
ROLE Voter S SUBSET OF N;
CONST Int f;
CONST Node P;
ASSUME COUNT({{design.Voters}}) {{bound}};
FAULTS { {{faults}}; }
{{opaque}}
RECORD Offer { Val v; }
RECORD Vote { Val v; }
RECORD Ready { Val v; }
DURATION d;
NODE Node IN N {
  VAR Bool offered <- FALSE;
  VAR OPTION<Val> mine <- NIL;
  VAR SET<Val> got <- {};
  INPUT choose(Val choice);
{{String.concat "" transitions}}}
{{invariants (claims design)}}
{{models}}"""

    Text.RegularExpressions.Regex.Replace(text, @"\bVal\b", design.Type)
