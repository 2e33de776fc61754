/// Rewrites that say in a second way what weights, relays, digests and patterns over several types mean. Each returns its argument if it has no site.
module internal Mommie.Soundness.Tests.FeatureRewrites

open System.Text.RegularExpressions
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Testing.Random
open Mommie.Core.Model.Build
open Mommie.Core.Model.Editing

/// The typed program of a text that a rewrite has printed.
let retyped (text: string) : Program =
    Programs.typed text
    |> Result.defaultWith (fun error -> failwith $"{error} in\n{text}")

let private number (n: int64) : Expr = make TInt (IntLiteral n)

let private withConstant (name: string) (value: Expr) (p: Program) : Program =
    let declared: Constant =
        {
            Name = name
            Type = value.Type
            Doc = []
            Span = Span.none
        }

    { p with
        Constants = p.Constants @ [ declared ]
        Models =
            [
                for m in p.Models ->
                    { m with
                        Constants = m.Constants @ [ name, value ]
                    }
            ]
    }

let private onQuorums (change: Expr * Expr option -> Expr * Expr option) (p: Program) : Program =
    let quorum (q: Pattern) : Pattern =
        match q.Issuer with
        | AtLeast(binder, issuers, threshold) ->
            let before =
                match threshold with
                | Threshold.Members count -> count, None
                | Threshold.Weight(total, weights) -> total, Some weights

            let changed =
                match change before with
                | count, None -> Threshold.Members count
                | total, Some weights -> Threshold.Weight(total, weights)

            { q with
                Issuer = AtLeast(binder, issuers, changed)
            }
        | _ -> q

    program { keep with Pattern = quorum } p

/// Counts by a weight of 1 for everybody, wherever the program counts heads. Side condition: FAULTS or a trigger does.
let unitWeights (p: Program) : Program =
    let ones =
        [
            for name in p.Models.Head.Principals |> List.collect snd |> List.distinct ->
                make TPrincipal (PrincipalAtom name), number 1L
        ]

    let value = make (TMap(TPrincipal, TInt)) (MapLiteral ones)
    let weights = { value with Node = Constant "ONES" }

    let weigh (f: Fault) : Fault =
        match f.AtMost with
        | Some most ->
            { f with
                AtMost = None
                ByWeight = Some { Most = most; Weights = weights }
            }
        | None -> f

    let countsHeads (q: Pattern) : bool =
        q.Issuer.IsAtLeast && (Weights.ofPattern q).IsNone

    if
        p.Faults |> List.exists _.AtMost.IsSome
        || p.Nodes
           |> List.collect _.Transitions
           |> List.collect _.When
           |> List.exists countsHeads
    then
        { p with
            Faults = List.map weigh p.Faults
        }
        |> onQuorums (fun (size, by) -> size, Some(defaultArg by weights))
        |> withConstant "ONES" value
        |> Source.print
        |> retyped
    else
        p

/// Triples the weights. A quorum then needs `3 * e - 2`, and faults may weigh `3 * f + 2`. Side condition: no size is near overflow.
let scaleWeights (p: Program) : Program =
    let tripled (offset: int64) (e: Expr) : Expr =
        match e.Node with
        | IntLiteral n -> number (3L * n + offset)
        | _ -> make TInt (Binary(BinaryOp.Add, make TInt (Binary(BinaryOp.Multiply, number 3L, e)), number offset))

    let valueOf (weights: Expr) : Expr option =
        p.Models.Head.Constants
        |> List.tryFind (fun (name, _) -> weights.Node = Constant name)
        |> Option.map snd

    match Weights.ofProgram p |> List.map (fun weights -> weights, valueOf weights) with
    | [ weights, Some { Node = MapLiteral entries } ] when not ((Source.print p).Contains(string System.Int64.MaxValue)) ->
        let scaled =
            { weights with
                Node = Constant "TRIPLED"
            }

        let scale (f: Fault) : Fault =
            { f with
                ByWeight =
                    f.ByWeight
                    |> Option.map (fun bound ->
                        {
                            Most = tripled 2L bound.Most
                            Weights = scaled
                        })
            }

        { p with
            Faults = List.map scale p.Faults
        }
        |> onQuorums (fun (size, by) ->
            if by.IsSome then
                tripled -2L size, Some scaled
            else
                size, None)
        |> withConstant
            "TRIPLED"
            (make weights.Type (MapLiteral [ for key, weight in entries -> key, tripled 0L weight ]))
        |> Source.print
        |> retyped
    | _ -> p

/// In a trigger, `S >= e BY w` is `q S >= 1` with `WHERE WEIGHT(q, w) >= e`. Side conditions: the size is a literal, nothing in the
/// trigger can be undefined, and nothing is retired, since a set that is too light would be examined too.
let weightForBy (p: Program) : Program =
    let unweigh (index: int) (q: Pattern) : Pattern * Expr option =
        match q.Issuer with
        | AtLeast(binder, issuers, Threshold.Weight({ Node = IntLiteral _ } as size, weights)) ->
            let named: Binder =
                binder
                |> Option.defaultValue
                    {
                        Name = $"weighed{index}"
                        Type = issuers.Type
                        Span = Span.none
                    }

            let weight =
                make TInt (BuiltinCall(Builtin.Weight, [ make named.Type (Local named.Name); weights ]))

            { q with
                Issuer = AtLeast(Some named, issuers, Threshold.Members(number 1L))
            },
            Some(make TBool (Binary(BinaryOp.GreaterEqual, weight, size)))
        | _ -> q, None

    let transition (t: Transition) : Transition list =
        let patterns, tests = List.mapi unweigh t.When |> List.unzip

        if patterns <> t.When && List.forall Totality.total (Walk.triggerExprs t) then
            let where =
                List.choose id (tests @ [ t.Where ])
                |> List.reduce (fun a b -> make TBool (Binary(BinaryOp.And, a, b)))

            [
                { t with
                    When = patterns
                    Where = Some where
                }
            ]
        else
            [ t ]

    if p.Nodes |> List.collect Walk.nodeStatements |> List.exists _.Node.IsRetire then
        p
    else
        program { keep with Transition = transition } p

/// Removes what RELAY and GOSSIP stand for. No side condition: auditors may receive a statement anyway.
let withoutRelays (p: Program) : Program =
    let carriers, others = p.Records |> List.partition _.Origin.IsCarrier

    let statement (s: Statement) : Statement list =
        match s.Node with
        | PublishStatement { RecordType = name }
        | Retire { Record = name } when carriers |> List.exists (fun r -> r.Name = name) -> []
        | _ -> [ s ]

    program { keep with Statement = statement } { p with Records = others }

/// Replaces `DIGEST<T>` by a record with an `OPTION<T>`, whose NIL is junk. That has fewer lies: a Byzantine node cannot repeat a record
/// that it has seen only inside another. `lies`: whether the rewrite is for programs with Byzantine nodes, or for the others.
/// Side conditions: no EXTENDS, and no input or EXTERN supplies a digest.
let wrapDigests (lies: bool) (p: Program) : Program =
    let wrap (e: Expr) : Expr =
        match e.Node with
        | BuiltinCall(Builtin.Digest, [ named ]) ->
            { e with
                Node =
                    MakeRecord(
                        $"DigestOf{show named.Type}",
                        [ make (TOption named.Type) (BuiltinCall(Builtin.Some, [ named ])) ]
                    )
            }
        | _ -> e

    let supplied =
        List.choose (fun (e: Extern) -> e.Result) p.Externs
        @ (p.Nodes |> List.collect _.Inputs |> List.collect _.Parameters |> List.map _.Type)

    let text =
        Regex.Replace(Source.print (program { keep with Expr = wrap } p), @"DIGEST<(\w+)>", "DigestOf$1")

    let wrappers =
        [
            for found in Regex.Matches(text, @"DigestOf(\w+)") ->
                $"\nRECORD {found.Value} {{ OPTION<{found.Groups[1].Value}> preimage; }}"
        ]

    if
        wrappers.IsEmpty
        || text.Contains "EXTENDS"
        || lies <> (p.Faults |> List.exists _.Kind.IsByzantine)
        || Digests.held (Digests.fieldsIn p) supplied |> List.exists _.IsTDigest
    then
        p
    else
        retyped (text + String.concat "" (List.distinct wrappers))

/// The view of a type and a twin that has the same fields, and the enum of its last field.
let private twinned (r: Record) : Record list * Enum =
    let twin = { r with Name = r.Name + "Mute" }

    let kinds: Enum =
        {
            Name = r.Name + "Kinds"
            Members = [ "isOwn" + r.Name; "is" + twin.Name ]
            Cases = []
            Doc = []
            Span = Span.none
        }

    let kind =
        {
            Name = "muteKind"
            Type = TEnum kinds.Name
            Span = Span.none
        }

    let view =
        { r with
            Name = $"{r.Name}_or_{twin.Name}"
            Origin = Origin.Union [ r.Name; twin.Name ]
            Fields = r.Fields @ [ kind ]
        }

    [ twin; view ], kinds

/// Turns `A` into `(A | AMute)` after WHEN, ANDWHEN and UNTIL. Nobody publishes the new type or lies in it. Side condition: the pattern
/// is not compared with a record, and its binder is used only for its fields.
let withMuteTypes (p: Program) : Program =
    let widened = System.Collections.Generic.SortedSet<string>()

    let widen (scope: Expr list) (q: Pattern) : Pattern =
        let isUsedWhole (b: Binder) : bool =
            let isBinder (e: Expr) : bool = e.Node = Local b.Name

            let isField (e: Expr) : bool =
                e.Node.IsField && List.exists isBinder (Walk.children e)

            b.Type.IsTPart
            || (List.filter isBinder scope).Length > (List.filter isField scope).Length

        if
            q.Originals.IsEmpty
            && q.Is.IsEmpty
            && not (Option.exists isUsedWhole q.Binder || Links.isLinked p q.Record)
        then
            widened.Add q.Record |> ignore

            { q with
                Record = $"{q.Record}_or_{q.Record}Mute"
                Fields = q.Fields @ [ Multivalent ]
            }
        else
            q

    let inUntil (s: Statement) : Statement list =
        match s.Node with
        | PublishStatement({ Until = Some q } as published) ->
            let until = Some(widen (Walk.visited (fun visitor -> Walk.pattern visitor q)) q)

            [
                { s with
                    Node = PublishStatement { published with Until = until }
                }
            ]
        | _ -> [ s ]

    let inNode (n: Node) : Node =
        let inTrigger (t: Transition) : Transition list =
            let scope = Walk.visited (fun visitor -> Walk.transition visitor t)

            [
                { t with
                    When = List.map (widen scope) t.When
                }
            ]

        node
            { keep with
                Statement = inUntil
                Transition = inTrigger
            }
            n

    let nodes = List.map inNode p.Nodes

    let records, enums =
        p.Records
        |> List.filter (fun r -> widened.Contains r.Name)
        |> List.map twinned
        |> List.unzip

    let silence (m: Model) : Model =
        let never (name: string) : LieRestriction =
            {
                Record = name + "Mute"
                Binder =
                    {
                        Name = "mute"
                        Type = TRecord(name + "Mute")
                        Span = Span.none
                    }
                Conditions = [ make TBool (BoolLiteral false) ]
            }

        { m with
            Lies = m.Lies @ [ for name in widened -> never name ]
        }

    if widened.Count = 0 then
        p
    else
        { p with
            Nodes = nodes
            Records = p.Records @ List.concat records
            Enums = p.Enums @ enums
            Models = List.map silence p.Models
        }
        |> Source.print
        |> retyped
