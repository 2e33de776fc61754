/// What constants may be, who is there, and what nodes read.
module Mommie.Proof.Tests.PlanTests

open Expecto
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Proof
open Mommie.Proof.Tests.Support

let private constants =
    """ENUM Mode { Fast, Slow }
CONST MAP<Int, Replica> owner;
CONST Op blank;
CONST Mode mode;
CONST Bool quick;
CONST SEQ<Int> steps;
CONST (Int, Bool) pair;
CONST OPTION<Op> last;
CONST SET<Replica> backups;
CONST PRINCIPAL anybody;
CONST String name;
FUNCTION Int twice(Int x) = 2 * x;"""

let private typed = lazy (program (programWith byzantine assume "NOONE" constants))

let private resolve text =
    Proof.resolve typed.Value ("test.deploy", deployment text)

let private resolved text =
    match resolve text with
    | Some found, _ -> found
    | None, problems -> failtestf "%A" (problems |> List.map _.Message)

let private cluster (text: string) sizes =
    Cluster.find typed.Value (fst (resolved text)) (Map.ofList sizes)

let private found text sizes =
    match cluster text sizes with
    | Ok c -> c
    | Error problems -> failtestf "%A" (problems |> List.map _.Message)

let private f1 = "[Constants]\nf = 1;\n"

/// A value, and how the language writes it.
let private values =
    [
        "owner = MAP{ 1: r2, 0: r1 };", "MAP{0: r1, 1: r2}"
        "blank = o;", "o"
        "mode = Slow;", "Slow"
        "quick = f < 2;", "TRUE"
        "steps = SEQ{ 3, twice(f) };", "SEQ{3, 2}"
        "pair = (f, !TRUE);", "(1, FALSE)"
        "last = SOME(o);", "SOME(o)"
        "last = NIL;", "NIL"
        "backups = { r2, r3 };", "{r2, r3}"
        "backups = { r2, r3 } MINUS { r2 };", "{r3}"
        "name = \"x y\";", "\"x y\""
    ]

/// What is no value of the constant's type, or none that a deployment can give.
let private wrong =
    [
        "owner = zebra;"
        "owner = MAP{ r1: 0 };"
        "blank = 3;"
        "blank = twice;"
        "mode = Medium;"
        "quick = 1;"
        "f = TRUE;"
        "f = COUNT(R);"
        "f = 1 / 0;"
        "steps = SEQ{ r1 };"
        "pair = (1, 2);"
        "backups = r1;"
        "anybody = nobody;"
        "owner = MAP{ steps[0]: r1 };"
    ]

let private twoPrimaries =
    "[Constants]\nf = 1; PRIMARY = r3;\n[Principals]\nz : TRUSTED; c7 : Client;\n"

[<Tests>]
let plans =
    testList
        "plans"
        [
            for text, value in values do
                test $"the constant {text}" {
                    let name = text.Substring(0, text.IndexOf ' ')
                    let c = found (f1 + text) []
                    Expect.equal (c.Constants |> List.tryFind (fun (n, _) -> n = name)) (Some(name, value)) "its text"
                }

            for text in wrong do
                test $"no constant: {text}" {
                    let text = "[Constants]\n" + text
                    let deployment, problems = resolve text
                    Expect.isNone deployment "nothing is proved of it"
                    let errors = problems |> List.filter Diagnostic.isError
                    Expect.all errors (fun d -> d.Code = "MOM3007") "the code"
                    Expect.all errors (fun d -> d.Span.StartLine = 2 && d.Mend.IsSome) "place and mend"
                }

            test "a quorum of nobody is an error at the pattern and the constant" {
                let deployment, problems = resolve "[Constants]\nf = -1;"
                Expect.isNone deployment "nothing is proved of it"
                let quorums = problems |> List.filter (fun d -> d.Code = "MOM3022")
                Expect.isNonEmpty quorums "2 * f + 1 replies"
                Expect.all quorums (fun d -> d.Span.File = "Test.mommie") "at the pattern"
                Expect.all quorums (fun d -> d.Related.Head.Span.File = "test.deploy") "and the constant"
            }

            test "a quorum's size is right if a NODE function passes its parameters on in another order" {
                let swapping =
                    program
                        "PROGRAM Q ROLE Replica R; CONST Int f; RECORD Vote { }
                         NODE Replica IN R {
                           VAR Bool done <- FALSE;
                           FUNCTION Int less(Int a, Int b) = a - b;
                           FUNCTION Int over(Int a, Int b) = less(b, a);
                           TRANSITION Win WHEN [R >= over(f, 3), ME, NOONE] Vote @@{ done <- TRUE; @@}
                         }"

                let isRefused (f: int) : bool =
                    snd (Proof.resolve swapping ("test.deploy", deployment $"[Constants] f = {f};"))
                    |> List.exists (fun d -> d.Code = "MOM3022")

                Expect.equal (List.map isRefused [ 1; 3 ]) [ false; true ] "3 - f issuers"
            }

            test "members are named first, then made up until every ASSUME holds" {
                let c = found twoPrimaries []
                Expect.equal c.Members [ "Client", [ "c7" ]; "Replica", [ "r3"; "r1"; "r2"; "r4" ] ] "3 * f + 1 of R"
                Expect.equal c.Trusted [ "z" ] "of no role"
            }

            test "sizes that are asked for count, where every ASSUME holds" {
                let c = found twoPrimaries [ "Client", 2 ]
                Expect.equal (List.head c.Members) ("Client", [ "c7"; "c1" ]) "two clients"

                match cluster twoPrimaries [ "Replica", 5 ] with
                | Ok _ -> failtest "COUNT(R) == 3 * f + 1 is false of five"
                | Error problems ->
                    Expect.equal (problems |> List.map _.Code) [ "MOM6003" ] "the code"
                    Expect.stringContains problems.Head.Message "R=5" "what was asked"
            }

            test "a size that is asked for is not searched for, and is limited only by what a plan can number" {
                let c = found twoPrimaries [ "Client", 1_200 ]
                Expect.hasLength (snd c.Members.Head) 1_200 "clients"

                let problems =
                    Expect.wantError (cluster twoPrimaries [ "Client", 66_000 ]) "too many"

                Expect.stringContains problems.Head.Message "the limit is 65,534" "the limit"
            }

            test "members of a subset are members of its parent" {
                let text =
                    "PROGRAM S ROLE Node N; ROLE Leader L SUBSET OF N; ASSUME COUNT(N) == 3 && COUNT(L) == 2; RECORD X { Int n; }"

                let p = program text

                match Proof.resolve p ("s.deploy", deployment "[Principals]\nboss : Leader;") with
                | Some(d, _), _ ->
                    match Cluster.find p d Map.empty with
                    | Ok c ->
                        let members = Map.ofList c.Members
                        Expect.hasLength members["Node"] 3 "three nodes"
                        Expect.hasLength members["Leader"] 2 "two of them lead"
                        Expect.contains members["Leader"] "boss" "the one that is named leads"
                        Expect.containsAll members["Node"] members["Leader"] "leaders are nodes"
                    | Error problems -> failtestf "%A" problems
                | None, problems -> failtestf "%A" problems
            }

            test "lines name principals, both ways, in their order" {
                let text =
                    twoPrimaries
                    + "[Authentication]\nOrder: PRIMARY -> R : HMAC-SHA256, ED25519;\nC <-> R : GROUP-HMAC-SHA256;\n[Non-repudiation]\nC -> * : RSA;\nR -> C : RSA;"

                let d, catalogue = resolved text
                Expect.isEmpty (Plans.unsupported false typed.Value catalogue d) "nodes can do all of it"

                let plan =
                    Plans.plan typed.Value catalogue d (found text []) [] (fun _ -> None) (fun _ -> None)

                let replicas = [ "r3"; "r1"; "r2"; "r4" ]

                Expect.equal
                    (plan.Authentication |> List.map (fun l -> l.Record, l.From, l.To))
                    [
                        Some "Order", [ "r3" ], replicas
                        None, [ "c7" ], replicas
                        None, replicas, [ "c7" ]
                    ]
                    "who to whom"

                Expect.equal
                    (plan.Authentication
                     |> List.map (fun l -> l.Mechanisms |> List.map (fun m -> m.Name, m.Keys)))
                    [
                        [ "HMAC-SHA256", Plans.Keys.Pair; "ED25519", Plans.Keys.Issuer ]
                        [ "GROUP-HMAC-SHA256", Plans.Keys.Group("c7" :: replicas) ]
                        [ "GROUP-HMAC-SHA256", Plans.Keys.Group("c7" :: replicas) ]
                    ]
                    "whose keys"

                Expect.equal (plan.NonRepudiation |> List.map _.Anyone) [ true; false ] "`*` is ANYONE too"
                Expect.equal plan.NonRepudiation.Head.To ("c7" :: replicas @ [ "z" ]) "and everybody who is there"
            }

            test "stages, batches, digests and those who attest are resolved" {
                let text =
                    twoPrimaries
                    + "[Authentication]\n* <-> * : HMAC-SHA256;\n[Non-repudiation]\nC -> * : MATRIX(R, f);\nR -> C : TTP(z);\n"
                    + "[Dissemination]\nC -> R : OPTIMISTIC(PRIMARY) 50ms; FLOOD;\n[Batching]\nC -> R : 16 / 5ms;\n"
                    + "[References]\nOrder.m : Digest(SHA-256);"

                let d, catalogue = resolved text
                Expect.isEmpty (Plans.unsupported false typed.Value catalogue d) "nodes can do all of it"

                let plan =
                    Plans.plan typed.Value catalogue d (found text []) [] (fun _ -> None) (fun _ -> None)

                Expect.equal
                    (plan.NonRepudiation |> List.collect _.Mechanisms |> List.map _.Keys)
                    [
                        Plans.Keys.Attested([ "r3"; "r1"; "r2"; "r4" ], 1L)
                        Plans.Keys.Attested([ "z" ], 0L)
                    ]
                    "who attests, and how many may lie"

                let primary: Computations.Computation =
                    {
                        Operation = "principal"
                        Name = Some "r3"
                        Arguments = []
                    }

                Expect.equal
                    (plan.Dissemination |> List.collect _.Stages)
                    [ Plans.Stage.Relay [ "", primary ], 50_000L; Plans.Stage.Flood, 100_000L ]
                    "the stages with their times"

                Expect.equal (plan.Batching |> List.map (fun b -> b.Count, b.Delay)) [ 16L, Some 5_000L ] "the batches"
                Expect.equal (plan.Digests |> List.map _.Content) [ Some "Request" ] "what the digest stands for"
            }

            test "refused: a mechanism that is none of the catalogue by its name" {
                let d, catalogue =
                    resolved (twoPrimaries + "[Authentication]\nC -> R : HMAC(SHA-256);")

                let problems = Plans.unsupported false typed.Value catalogue d
                Expect.equal (problems |> List.map _.Code) [ "MOM6001" ] "the code"
                Expect.equal problems.Head.Span.StartLine 6 "the line"
            }

            test "in a simulation a mechanism is what the deployment says of it" {
                let text =
                    "MECHANISM INBOX { KEY k(verifier) HELD BY issuer, verifier; TOKEN MADE WITH k CHECKED WITH k COVERS (type, content); }\n"
                    + twoPrimaries
                    + "[Authentication]\nC -> R : INBOX;"

                let d, catalogue = resolved text
                Expect.isNonEmpty (Plans.unsupported false typed.Value catalogue d) "nodes that run have no such tokens"
                Expect.isEmpty (Plans.unsupported true typed.Value catalogue d) "simulated ones have"

                let plan =
                    Plans.plan typed.Value catalogue d (found text []) [] (fun _ -> None) (fun _ -> None)

                Expect.equal
                    (plan.Authentication |> List.collect _.Mechanisms)
                    [
                        {
                            Name = "INBOX"
                            Keys = Plans.Keys.Verifier
                            Covers = Some [ "type"; "content" ]
                            Class = None
                        }
                    ]
                    "its keys, and what its tokens fix"
            }

            test "a constant without a value is named with the line to write" {
                let problems = Plans.missing typed.Value (fst (resolved f1))
                Expect.hasLength problems 11 "all but f"
                let mends = problems |> List.choose _.Mend |> String.concat "\n"
                Expect.stringContains mends "`owner = MAP{1: r1};`" "a map"
                Expect.stringContains mends "`mode = Fast;`" "a member"
            }

            test "a DURATION that a transition waits for needs a value" {
                let waiting =
                    plainProgram.Replace(
                        "ANDWHEN [c C == 1, ME, NOONE] Request req\n",
                        "ANDWHEN [c C == 1, ME, NOONE] Request req\n  AFTER orderTimeout\n"
                    )

                let p = program waiting
                let tree = deployment f1
                Expect.equal (Plans.timeouts p tree Map.empty |> snd |> List.map _.Code) [ "MOM6004" ] "none"

                Expect.equal
                    (Plans.timeouts p tree (Map.ofList [ "orderTimeout", 5L ]))
                    ([ "orderTimeout", 5L ], [])
                    "that of the command line"
            }

            test "the program's hash is that of what nodes run" {
                let hash text =
                    match Parser.parseProgram "p.mommie" text with
                    | Some p, _ -> Mommie.Core.Typing.Typing.programHash p
                    | None, problems -> failtestf "%A" problems

                let same =
                    plainProgram.Replace("  VAR Int stamp", "\n  /// a comment\n  VAR   Int stamp")
                    + "INVARIANT Same : TRUE"

                Expect.equal (hash same) (hash plainProgram) "comments, layout and INVARIANTs do not count"
                let other = plainProgram.Replace("nextSeqNo + 1", "nextSeqNo + 2")
                Expect.notEqual (hash other) (hash plainProgram) "a body does"
            }
        ]
