/// The checks that a search for invariants skips or approximates. Each becomes a `bound` line, whatever CHECK lists.
module internal Mommie.Core.Semantics.SkippedChecks

open Mommie.Core.Model
open Mommie.Core.Model.Tree

let private ofRetire (program: Program) : string list =
    let dropped = program.Nodes |> List.map RetireCheck.droppedButKnown |> Set.unionMany
    let cited = RetireCheck.cited program.Nodes

    let line (records: Set<string>) (sentence: string -> string) : string list =
        if records.IsEmpty then
            []
        else
            [ sentence (String.concat " or " records) ]

    line
        (RetireCheck.recitable program.Nodes)
        (sprintf "a trigger may use a retired %s that was cited to its node, even before the RETIRE")
    @ line (Set.intersect dropped cited) (sprintf "a KNOWN may find a retired %s")
    @ line (dropped - cited) (sprintf "only a sample of states is checked for a KNOWN that needs a retired %s")

let private ofLoops (node: Node) : string list =
    [
        if not (LoopOrder.interfering node).IsEmpty then
            $"a FOREACH over more than {LoopOrder.mostPermuted} members is run in some orders only"
    ]

/// The expressions that are evaluated for each statement that a pattern examines.
let private perStatement (p: Pattern) : Expr list =
    let own = patternBinders p |> List.map _.Name |> Set.ofList

    Walk.patternExprs { p with Where = [] }
    |> List.filter (fun e -> not (Set.intersect own (Walk.localNames e)).IsEmpty)
    |> List.append p.Where

/// Overflow is left out: it would put the line under nearly every quorum size.
let private ofUnevaluated (program: Program) (node: Node) : string list =
    let mayFail (exprs: Expr list) : bool =
        exprs
        |> List.exists (Failures.exists program (fun _ kind -> not (kind.IsOverflow || kind.IsEmptyQuorum)))

    [
        for p in RetireCheck.publishes node do
            if
                mayFail (
                    List.collect Walk.patternExprs (Option.toList p.Until)
                    @ List.collect Walk.citationExprs p.Citing
                )
            then
                "evaluation errors in UNTIL and CITING are not checked"
        for t in node.Transitions do
            if mayFail (t.Delay |> Option.bind _.Times |> Option.toList) then
                $"evaluation errors in the delay of {t.Name} are not checked"
        for t, looks in snd (Polarity.ofNode node) do
            if
                looks
                |> List.exists (fun look -> look.Sense.IsNegatedGuard && mayFail (perStatement look.Pattern))
            then
                $"evaluation errors in a negated pattern of {t.Name} are found only for statements that its node holds"
    ]

/// A lie is taken in with ANYONE for an auditor slot that is not closed, and then satisfies the type's other slots too.
let private ofLies (node: Node) : string list =
    let ofInit, ofTransitions = Polarity.ofNode node

    [
        for record, looks in ofInit @ List.collect snd ofTransitions |> List.groupBy _.Pattern.Record do
            let demanding =
                looks |> List.filter (fun look -> not look.Pattern.Auditor.IsNoAuditor)

            if
                demanding
                |> List.exists (fun look -> not (List.forall Reads.isClosed (Walk.auditorExprs look.Pattern.Auditor)))
                && demanding |> List.exists (fun look -> not look.Sense.IsPositive)
            then
                $"a Byzantine {record} that passes an auditor slot with a variable or name is auditable by ANYONE"
    ]

/// The lines for a program as it was written.
let describe (program: Program) : string list =
    let hasLies = program.Faults |> List.exists _.Kind.IsByzantine

    ofRetire program
    @ List.collect ofLoops program.Nodes
    @ List.collect (ofUnevaluated program) program.Nodes
    @ (if hasLies then List.collect ofLies program.Nodes else [])
    |> List.distinct
