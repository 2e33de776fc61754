/// What a search that stops early says about the size of its MODEL.
module Mommie.Checking.Tests.StateExplosion

open Expecto
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs

let private options: Options =
    { defaults with
        Reductions = without "lazy"
    }

/// A program, as a function of its MODEL's items.
type private Source = string list -> string

let private source (faults: string) (declarations: string) (node: string) (invariant: string) : Source =
    fun items -> program faults declarations node $"FORALL r IN HONEST(R) : {invariant}" (String.concat " " items)

let private counters: Source =
    source
        ""
        "TYPE V;\nINVARIANT J : FORALL r IN R : r.n >= 0"
        """  VAR Int n <- 0;
  VAR OPTION<V> last <- NIL;
  INPUT put(V v);
  TRANSITION Up FOR Int k IN 0 .. 8 WHERE n == k @@{ n <- n + 1; @@}
  TRANSITION Put ON put(v) @@{ last <- SOME(v); @@}"""
        "r.n >= 0 && (r.last == NIL || r.last != NIL)"

let private counterItems: string list =
    [ "R = { a, b };"; "V = { x, y };"; "INPUT put AT MOST 2;"; "CHECK I, J;" ]

let private liars: Source =
    source
        "FAULTS { R BYZANTINE AT MOST 1; }"
        "CONST Replica P;\nASSUME COUNT(R) >= 3;\nRECORD X { Int a; }"
        """  VAR SET<Int> heard <- {};
  TRANSITION Hear WHEN [q R == 1, ME, NOONE] X x @@{ heard <- heard UNION { x.a }; @@}"""
        "COUNT(r.heard) <= 4"

let private externs: Source =
    source
        ""
        "TYPE V;\nEXTERN V f(Int i);"
        """  VAR SET<V> results <- {};
  TRANSITION Call FOR Int k IN 0 .. 2 @@{ V v <- f(k); results <- results UNION { v }; @@}"""
        "COUNT(r.results) <= 3"

let private explain (most: int64) (workers: int) (text: string) : Explosion =
    let limited =
        { options with
            MaxStates = Some most
            Workers = workers
        }

    match (checkWith limited text).Explosion with
    | Some explosion -> explosion
    | None -> failtest "the search is not explained"

let private keyword (item: string) : string = item.Split(' ')[0]

/// Stops the search just short of its end. The suggestions are of the expected kinds, and each leaves fewer states.
let private shrinks (source: Source) (items: string list) (expected: string list) : unit =
    let whole = checkWith options (source items)
    Expect.equal (word whole, whole.Explosion) ("holds", None) "a finished search needs no explanation"
    let suggestions = (explain (whole.DistinctStates - 1L) 1 (source items)).Suggestions
    Expect.equal (suggestions |> List.map (_.Line >> keyword)) expected $"%A{suggestions}"

    for s in suggestions do
        let kept =
            items |> List.filter (fun i -> not s.Replaces || keyword i <> keyword s.Line)

        let smaller = checkWith options (source (s.Line :: kept))
        Expect.equal (word smaller) "holds" s.Line
        Expect.isLessThan smaller.DistinctStates whole.DistinctStates s.Line
        Expect.isGreaterThan smaller.DistinctStates 1L s.Line

[<Tests>]
let tests: Test =
    testList
        "state explosion"
        [
            test "suggestions shrink counters, calls, values, roles and checks" {
                shrinks counters counterItems [ "BOUND"; "INPUT"; "V"; "R"; "CHECK" ]
            }

            test "suggestions shrink faults and lies, and respect ASSUME" {
                shrinks liars [ "R = { a, b, c };"; "P = a;"; "INT 0 .. 3;" ] [ "BOUND"; "FAULTY"; "LIES" ]
            }

            test "suggestions shrink EXTERN results" { shrinks externs [ "R = { a };" ] [ "BOUND"; "EXTERN" ] }

            test "the largest component comes first" {
                let text = counters counterItems

                let largest =
                    (explain ((checkWith options text).DistinctStates - 1L) 1 text).Largest.Head

                Expect.equal (largest.Kind, largest.Name, largest.Values) ("variable", "Replica.n", 10L) "0 to 9"
            }

            test "the explanation does not depend on the workers" {
                let text = counters ("R = { a, b, c, e, g };" :: counterItems.Tail)
                Expect.equal (explain 6_000L 3 text) (explain 6_000L 1 text) "three workers"
            }

            test "a depth-first search is explained too" {
                let limited =
                    { options with
                        MaxStates = Some 100L
                        Manner = Manner.DepthFirst None
                    }

                let explosion = (checkWith limited (counters counterItems)).Explosion
                Expect.isNonEmpty explosion.Value.Largest "components"
            }
        ]
