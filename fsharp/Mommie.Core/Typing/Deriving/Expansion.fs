/// Ties derived records to the types that they come from: whatever publishes, cites or retires a statement does the same to its
/// derived ones (docs/adr/0068-derived-records.md).
module internal Mommie.Core.Typing.Expansion

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.References

/// One type of `(A | B)`: the union's record, and the value of its last field for this type.
type private Alternative =
    { Union: Projection.Target; Kind: Expr }

let private patternsIn (walk: Walk.Visitor -> unit) : Pattern list =
    let found = ResizeArray<Pattern>()

    walk
        { Walk.nothing with
            Pattern = found.Add
        }

    List.ofSeq found

let private publishesIn (block: Statement list) : Publish list =
    [
        for s in Walk.statements block do
            match s.Node with
            | PublishStatement p -> p
            | _ -> ()
    ]

let private publishes (node: Node) : Publish list =
    List.collect publishesIn (Walk.bodies node)

/// The derived records that the NODEs use. A claim adds none, since claims are outside the program's hash.
let private usedBy (ctx: Context) (nodes: Node list) : Record list =
    let names =
        set (
            (patternsIn (fun v -> List.iter (Walk.node v) nodes) |> List.map _.Record)
            @ (List.collect publishes nodes |> List.map _.RecordType)
        )

    ctx.Derived.Records
    |> Seq.filter (fun r -> names.Contains r.Name)
    |> Seq.sortBy _.Name
    |> List.ofSeq

let private kindsOf (ctx: Context) (union: Record) : Enum =
    ctx.Derived.Enums
    |> Seq.find (fun e -> TEnum e.Name = (List.last union.Fields).Type)

/// The unions that the record type belongs to.
let private alternatives (ctx: Context) (derived: Record list) (record: string) : Alternative list =
    [
        for r in derived do
            match r.Origin with
            | Origin.Union members when List.contains record members ->
                let kinds = kindsOf ctx r

                {
                    Union =
                        {
                            Onto = r
                            Kept = [ for f in List.take (r.Fields.Length - 1) r.Fields -> f.Name ]
                        }
                    Kind =
                        made
                            r.Span
                            (TEnum kinds.Name)
                            (EnumMember(kinds.Name, kinds.Members[List.findIndex ((=) record) members]))
                }
            | _ -> ()
    ]

let private restated (ctx: Context) (p: Pattern) (alternative: Alternative) : Pattern option =
    Projection.pattern ctx alternative.Union [ Equals alternative.Kind ] p

/// The PUBLISH of a union's record that goes with that of one of its types. It has the same slots and UNTIL.
let private companion (ctx: Context) (site: int) (p: Publish) (alternative: Alternative) : Publish =
    let union = alternative.Union.Onto.Name

    let values =
        Map(
            recordFields ctx p.RecordType
            |> List.mapi (fun i f -> fst f, Relays.fieldAt p.Record i f)
        )

    let items =
        [ for name in alternative.Union.Kept -> values[name] ] @ [ alternative.Kind ]

    { p with
        RecordType = union
        Record = made p.Record.Span (TRecord union) (MakeRecord(union, items))
        Citing = []
        Site = site
    }

/// The citations of the unions' records that go with a citation. One that tests a field which the union lacks has none: it would
/// promise companions of statements that the citation does not match.
let private citedWith (ctx: Context) (derived: Record list) (citation: Citation) : Citation list =
    let generators, p = Walk.flatten citation

    [
        for cited in alternatives ctx derived p.Record |> List.choose (restated ctx p) do
            if generators.IsEmpty then
                CitePattern cited
            else
                CiteForall(generators, CitePattern cited)
    ]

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

/// The RETIREs that go with one. A derived statement is retired only if all that it stands for is: one that stays is delivered for
/// longer, which costs memory, whereas one that went early would break a promise.
let private retiredWith
    (ctx: Context)
    (derived: Record list)
    (role: string)
    (carriers: Record list)
    (p: Pattern)
    : Pattern list =
    List.choose (restated ctx p) (alternatives ctx derived p.Record)
    @ List.choose (carrierRetired ctx role p) carriers

/// Warns if the NODE retires a type but never one of the records derived from it.
let private warnOfLeaks (ctx: Context) (derived: Record list) (carriers: Record list) (node: Node) : unit =
    let retires =
        [
            for s in Walk.nodeStatements node do
                match s.Node with
                | Retire p -> p
                | _ -> ()
        ]

    for record, patterns in List.groupBy (fun (p: Pattern) -> p.Record) retires do
        let covered =
            List.collect (retiredWith ctx derived node.Role carriers) patterns
            |> List.map _.Record

        let leak (kept: Record) (what: string) (fields: string list) (slots: string) : unit =
            if not (List.contains kept.Name covered) then
                let allowed =
                    if fields.IsEmpty then
                        "no field"
                    else
                        "only " + String.concat ", " fields

                Diagnostic.warning
                    "MOM2908"
                    patterns.Head.Span
                    $"no RETIRE of {record} ends {what}, so the node's memory grows"
                |> Diagnostic.withMend $"Add a RETIRE {slots}that tests {allowed}, by comparisons alone."
                |> Diagnostic.withRelated kept.Span $"it needs the record {kept.Name}"
                |> report ctx

        for alternative in alternatives ctx derived record do
            leak alternative.Union.Onto "its part in a pattern over several types" alternative.Union.Kept ""

        for carrier in carriers do
            match carrier.Origin with
            | Origin.Carrier(relayed, kept) when relayed = record -> leak carrier "its relay" kept "[_, _, _] "
            | _ -> ()

/// Refuses a RETIRE that can run after a PUBLISH of the same type in one body, if the type's statements can share a companion. The RETIRE
/// spares a new statement, but not a companion that an older one had too, so the new one would be promised without it. In the other order,
/// as in a later step, the PUBLISH promises the companion again. PROCEDUREs are inlined by now.
///
/// A carrier needs no such rule. It cites only what the node held when the body began, and is retired only by a RETIRE that covers all of
/// that. So the node has itself retired whatever it stops relaying.
let private checkSharedCompanions (ctx: Context) (derived: Record list) (body: Statement list) : unit =
    let isShared (p: Pattern) (alternative: Alternative) : bool =
        alternative.Union.Kept.Length < p.Fields.Length
        && (restated ctx p alternative).IsSome

    let refuse (p: Pattern) (published: Publish) : unit =
        Diagnostic.error
            "MOM2409"
            p.Span
            $"this RETIRE can keep a {p.Record} that the body has just published from counting in a pattern over several types"
        |> Diagnostic.withRelated published.Span "this PUBLISH can run before it"
        |> Diagnostic.withMend "Put the RETIRE before the PUBLISH, and before any loop that contains the PUBLISH."
        |> report ctx

    let rec check (earlier: Publish list) (s: Statement) : Publish list =
        let later = earlier @ publishesIn [ s ]

        match s.Node with
        | If(_, yes, no) -> List.iter (List.fold check earlier >> ignore) [ yes; no ]
        // An iteration follows all that the previous one can publish.
        | ForEach(_, _, inner) -> List.fold check later inner |> ignore
        | Retire p when List.exists (isShared p) (alternatives ctx derived p.Record) ->
            earlier
            |> List.tryFind (fun q -> q.RecordType = p.Record)
            |> Option.iter (refuse p)
        | _ -> ()

        later

    List.fold check [] body |> ignore

let private expandNode (ctx: Context) (derived: Record list) (siteOf: int * string -> int) (node: Node) : Node =
    let published = publishes node |> List.map _.RecordType
    let carriers = derived |> List.filter (fun r -> List.contains r.Name published)
    warnOfLeaks ctx derived carriers node
    List.iter (checkSharedCompanions ctx derived) (Walk.bodies node)

    let statement (s: Statement) : Statement list =
        match s.Node with
        | PublishStatement p ->
            { p with
                Citing = p.Citing @ List.collect (citedWith ctx derived) p.Citing
            }
            :: [
                for a in alternatives ctx derived p.RecordType -> companion ctx (siteOf (p.Site, a.Union.Onto.Name)) p a
            ]
            |> List.map (fun publish ->
                { s with
                    Node = PublishStatement publish
                })
        | Retire p ->
            s
            :: [
                for other in retiredWith ctx derived node.Role carriers p -> { s with Node = Retire other }
            ]
        | _ -> [ s ]

    Editing.node
        { Editing.keep with
            Statement = statement
        }
        node

/// The NODEs with the statements that maintain their derived records.
let nodes (ctx: Context) (written: Node list) : Node list =
    if ctx.Derived.Records.Count = 0 || Seq.exists Diagnostic.isError ctx.Diagnostics then
        written
    else
        Audience.check ctx written
        let sites = Dictionary<int * string, int>()

        // An inlined PROCEDURE keeps its sites, and so do their companions.
        let siteOf (key: int * string) : int =
            if sites.TryAdd(key, ctx.Sites + 1) then
                ctx.Sites <- ctx.Sites + 1

            sites[key]

        List.map (expandNode ctx (usedBy ctx written) siteOf) written

/// What a MODEL's LIES say about a union's record: of each type's conditions, the first ones that read only shared fields.
let private liesOf (ctx: Context) (model: Model) (union: Record) : LieRestriction option =
    let restricted =
        [
            for lies in model.Lies do
                for alternative in alternatives ctx [ union ] lies.Record -> lies, alternative
        ]

    let conditions (binder: Binder) (lies: LieRestriction, alternative: Alternative) : Expr list =
        let make: ExprNode -> Expr = made binder.Span TBool
        let last = List.last union.Fields

        let kind =
            Relays.fieldAt
                (made binder.Span binder.Type (Local binder.Name))
                (union.Fields.Length - 1)
                (last.Name, last.Type)

        lies.Conditions
        |> List.map (Projection.expr union.Name alternative.Union.Kept (Some lies.Binder))
        |> List.takeWhile Option.isSome
        |> List.choose id
        |> List.map (fun e ->
            let renamed =
                Rename.expr (fun name -> if name = lies.Binder.Name then binder.Name else name) e

            make (Binary(BinaryOp.Implies, make (Binary(BinaryOp.Equal, kind, alternative.Kind)), renamed)))

    List.tryHead restricted
    |> Option.map (fun (first, alternative) ->
        let binder =
            { Projection.rebound alternative.Union first.Binder with
                Name = "lie'" + first.Binder.Name
            }

        {
            Record = union.Name
            Binder = binder
            Conditions = List.collect (conditions binder) restricted
        })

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
        Models =
            [
                for m in program.Models ->
                    { m with
                        Lies = m.Lies @ List.choose (liesOf ctx m) unions
                    }
            ]
    }

/// Reports the patterns that need a union or weights which no NODE uses. Nobody publishes the former, and nothing is assumed of the latter.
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
                "no NODE has a pattern over these types together"
                "Write one PUBLISHED for each type."

        for w in
            Option.toList (Weights.ofPattern p)
            |> List.filter (fun w -> not (List.contains w.Node weights.Value)) do
            error
                ctx
                "MOM2315"
                w.Span
                "neither FAULTS nor a NODE counts by these weights"
                "Compare WEIGHT(S, w) with the size instead."
