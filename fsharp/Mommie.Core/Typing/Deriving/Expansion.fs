/// Adds the derived records to a program, and lets each RETIRE end the relays that it covers (docs/adr/0068-derived-records.md).
module internal Mommie.Core.Typing.Expansion

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.References

let private patternsIn (walk: Walk.Visitor -> unit) : Pattern list =
    let found = ResizeArray<Pattern>()

    walk
        { Walk.nothing with
            Pattern = found.Add
        }

    List.ofSeq found

/// The derived records that the NODEs use. A claim adds none, since claims are outside the program's hash.
let private usedBy (ctx: Context) (nodes: Node list) : Record list =
    let names =
        set (
            (patternsIn (fun v -> List.iter (Walk.node v) nodes) |> List.map _.Record)
            @ (List.collect Walk.publishesOf nodes |> List.map _.RecordType)
        )

    ctx.Derived.Records
    |> Seq.filter (fun r -> names.Contains r.Name)
    |> Seq.sortBy _.Name
    |> List.ofSeq

let private kindsOf (ctx: Context) (union: Record) : Enum =
    ctx.Derived.Enums
    |> Seq.find (fun e -> TEnum e.Name = (List.last union.Fields).Type)

/// Whether the pattern may be undefined for some values of the fields, other than by overflow. A carrier can hold values that no
/// statement has, and the program need not expect them.
let private isPartial (p: Pattern) : bool =
    let mayFail (e: Expr) : bool =
        e.Node.IsCallFunction
        || e.Node.IsCallNodeFunction
        || Failures.ofNode e |> List.exists (_.IsOverflow >> not)

    Walk.patternExprs p
    |> List.exists (fun e -> not (Relays.isIndependent p e) && Walk.exists mayFail e)

/// The RETIRE of a carrier, if `p` covers every statement that a matching carrier cites.
let private carrierRetired (ctx: Context) (role: string) (p: Pattern) (carrier: Record) : Pattern option =
    let testsOnlyFields =
        p.Issuer.IsAnyIssuer
        && p.Verifier.IsAnyVerifier
        && p.Auditor.IsNoAuditor
        && not (isPartial p)
        && not (List.exists (Walk.exists _.Node.IsIssuer) p.Where)

    match carrier.Origin with
    | Origin.Carrier(relayed, kept) when relayed = p.Record && testsOnlyFields ->
        Projection.pattern
            ctx
            { Onto = carrier; Kept = kept }
            (List.replicate (carrier.Fields.Length - kept.Length) Univalent)
            p
        |> Option.map (fun own ->
            { own with
                Issuer = ThePrincipal(made p.Span (TRole role) Me)
            })
    | _ -> None

/// Warns if the NODE retires a type but never one of its carriers.
let private warnOfLeaks (ctx: Context) (carriers: Record list) (node: Node) : unit =
    for record, patterns in List.groupBy (fun (p: Pattern) -> p.Record) (Walk.retiresOf node) do
        for carrier in carriers do
            let isCovered =
                patterns
                |> List.exists (fun p -> (carrierRetired ctx node.Role p carrier).IsSome)

            match carrier.Origin with
            | Origin.Carrier(relayed, kept) when relayed = record && not isCovered ->
                let allowed =
                    if kept.IsEmpty then
                        "no field"
                    else
                        "only " + String.concat ", " kept

                Diagnostic.warning
                    "MOM2908"
                    patterns.Head.Span
                    $"no RETIRE of {record} ends its relay, so the node's memory grows"
                |> Diagnostic.withMend $"Add a RETIRE [_, _, _] that tests {allowed}, using only comparisons."
                |> Diagnostic.withRelated carrier.Span $"the relay is sent as the record {carrier.Name}"
                |> report ctx
            | _ -> ()

/// A carrier is retired only if all that it stands for is: one that stays is delivered for longer, which costs memory, whereas one
/// that went early would break a promise.
let private expandNode (ctx: Context) (derived: Record list) (node: Node) : Node =
    let published = Walk.publishesOf node |> List.map _.RecordType
    let carriers = derived |> List.filter (fun r -> List.contains r.Name published)
    warnOfLeaks ctx carriers node

    let statement (s: Statement) : Statement list =
        match s.Node with
        | Retire p ->
            s
            :: [
                for other in List.choose (carrierRetired ctx node.Role p) carriers -> { s with Node = Retire other }
            ]
        | _ -> [ s ]

    Editing.node
        { Editing.keep with
            Statement = statement
        }
        node

/// The NODEs with the RETIREs of their carriers.
let nodes (ctx: Context) (written: Node list) : Node list =
    if ctx.Derived.Records.Count = 0 || Seq.exists Diagnostic.isError ctx.Diagnostics then
        written
    else
        Audience.check ctx written
        List.map (expandNode ctx (usedBy ctx written)) written

/// The program with its derived declarations, and with what it assumes of its weights.
let declarations (ctx: Context) (program: Program) : Program =
    let derived =
        if ctx.Derived.Records.Count = 0 then
            []
        else
            usedBy ctx program.Nodes

    let unions = derived |> List.filter _.Origin.IsUnion

    { program with
        Records = program.Records @ derived
        Enums = program.Enums @ List.map (kindsOf ctx) unions
        Assumptions =
            (Weights.ofProgram program
             |> List.collect (Weights.assumptions (Declaring.fresh ctx "principal")))
            @ program.Assumptions
    }

/// Reports the patterns that need a union or weights which no NODE uses. The program has no record for the former, and nothing is assumed of the latter.
let checkClaims (ctx: Context) (program: Program) (walk: Walk.Visitor -> unit) : unit =
    let weights = lazy (Weights.ofProgram program |> List.map _.Node)

    for p in patternsIn walk do
        if
            Declaring.isUnion ctx p.Record
            && not (program.Records |> List.exists (fun r -> r.Name = p.Record))
        then
            error
                ctx
                "MOM2316"
                p.Span
                "PUBLISHED can combine record types only if a trigger or an UNTIL combines the same types"
                "Write one PUBLISHED for each type."

        for w in
            Option.toList (Weights.ofPattern p)
            |> List.filter (fun w -> not (List.contains w.Node weights.Value)) do
            error
                ctx
                "MOM2315"
                w.Span
                "PUBLISHED can count BY these weights only if FAULTS or a NODE also does"
                "Compare WEIGHT(S, w) with the size instead."
