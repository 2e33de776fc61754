/// Lines for the records that the type checker derives (docs/adr/0068-derived-records.md), so that a file need not name them.
///
/// An inherited line is a copy of a written one for another record type. Obligations and plans treat it like any other, so
/// the rules here decide only whether a deployment is convenient, never whether its proof is sound.
module internal Mommie.Proof.Inheritance

open Mommie.Core.Model.Tree
open Mommie.Proof.Deployment

/// A derived record, and the written lines that it copies.
type private Heir =
    {
        Name: string
        /// those that count for it in their own place
        InPlace: Line -> bool
        /// those that count where no other line matches, the preferred ones first
        Fallbacks: (Line -> bool) list
    }

let private isFor (records: string list) (line: Line) : bool =
    line.Record |> Option.exists (fun record -> List.contains record records)

let private unions (program: Program) : (string * string list) list =
    [
        for record in program.Records do
            match record.Origin with
            | Origin.Companion members -> record.Name, members
            | Origin.Declared
            | Origin.Union _
            | Origin.Carrier _ -> ()
    ]

/// One companion stands for several types. If only some have auditors, it needs the evidence of those, so their lines win.
let private companions (program: Program) : Heir list =
    let isAudited (record: string) : bool =
        Sites.ofProgram program
        |> List.exists (fun site -> site.Record = record && not (Sites.isEmpty site.Auditors))

    [
        for name, members in unions program do
            let audited = List.filter isAudited members

            {
                Name = name
                InPlace = isFor (if audited.IsEmpty then members else audited)
                Fallbacks = [ isFor members ]
            }
    ]

/// A carrier has no auditors, so any line between its ends will do. One without a record type is usually the cheapest.
let private carriers (program: Program) : Heir list =
    [
        for record in program.Records do
            match record.Origin with
            | Origin.Carrier(relayed, _) ->
                {
                    Name = record.Name
                    InPlace = fun _ -> false
                    Fallbacks = [ isFor [ relayed ]; (fun (line: Line) -> line.Record.IsSome) ]
                }
            | Origin.Declared
            | Origin.Union _
            | Origin.Companion _ -> ()
    ]

/// A stage that suits one type may fail for another, so a companion takes only the routes on which all its types agree.
let private routed (program: Program) (lines: (Line * Stage list) list) : Heir list =
    let route (line: Line, stages: Stage list) =
        line.From, line.To, line.Both, stages |> List.map (fun s -> s.Text, s.Timeout)

    let routesOf (record: string) =
        lines |> List.filter (fst >> isFor [ record ]) |> List.map route

    [
        for name, members in unions program do
            if (members |> List.map routesOf |> List.distinct).Length = 1 then
                {
                    Name = name
                    InPlace = isFor members
                    Fallbacks = []
                }
    ]

/// A section with the inherited lines, renumbered. A record that the section names inherits nothing in it.
let private extend (all: Heir list) (lines: (Line * 'a) list) : (Line * 'a) list =
    let heirs =
        all
        |> List.filter (fun heir -> not (List.exists (fst >> isFor [ heir.Name ]) lines))

    let copy (heir: Heir) (line: Line, content: 'a) : Line * 'a =
        { line with
            Record = Some heir.Name
            IsInherited = true
        },
        content

    let extended =
        [
            for written in lines do
                written

                for heir in heirs do
                    if heir.InPlace(fst written) then
                        copy heir written

            for heir in heirs do
                for isFallback in heir.Fallbacks do
                    yield! lines |> List.filter (fst >> isFallback) |> List.map (copy heir)
        ]

    if extended.Length = lines.Length then
        lines
    else
        extended
        |> List.distinctBy (fun (l, _) ->
            (if l.IsInherited then None else Some l.Ordinal), l.From, l.To, l.Both, l.Record)
        |> List.mapi (fun k (l, content) -> { l with Ordinal = k + 1 }, content)

/// [Authentication] or [Channels], with lines for companions and carriers.
let forAll (program: Program) (lines: (Line * 'a) list) : (Line * 'a) list =
    extend (companions program @ carriers program) lines

/// [Non-repudiation] or [Batching], with lines for companions.
let forCompanions (program: Program) (lines: (Line * 'a) list) : (Line * 'a) list = extend (companions program) lines

/// [Dissemination], with lines for companions.
let forRoutes (program: Program) (lines: (Line * Stage list) list) : (Line * Stage list) list =
    extend (routed program lines) lines

/// The references, with those of the fields that derived records repeat. `named` are the records and fields that have a line.
let forFields (program: Program) (named: (string * string) list) (references: Reference list) : Reference list =
    let inherited (record: Record) : Reference list =
        let originals, fields =
            match record.Origin with
            | Origin.Declared
            | Origin.Union _ -> [], []
            | Origin.Companion members ->
                members, record.Fields |> List.take (record.Fields.Length - 1) |> List.map _.Name
            | Origin.Carrier(relayed, kept) -> [ relayed ], kept

        references
        |> List.filter (fun r -> List.contains r.Record originals && List.contains r.Field fields)
        |> List.filter (fun r -> not (List.contains (record.Name, r.Field) named))
        |> List.distinctBy _.Field
        |> List.map (fun r -> { r with Record = record.Name })

    references @ List.collect inherited program.Records
