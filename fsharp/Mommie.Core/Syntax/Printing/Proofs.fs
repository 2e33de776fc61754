/// Proof files as canonical text.
module internal Mommie.Core.Syntax.Printing.Proofs

open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.ProofTree
open Mommie.Core.Syntax.Printing.Layout
open Mommie.Core.Syntax.Printing.Expressions
open Mommie.Core.Syntax.Printing.Programs

let private ghost (g: Ghost) : Doc =
    Group(
        Concat
            [
                Text $"GHOST VAR {typeDoc g.GhostType} {g.GhostName.Text} <- "
                nest (expr g.Start)
                Text ";"
            ]
    )
    |> documented g.GhostDoc

let private hint (h: Hint) : Doc =
    let step = h.AtStep |> Option.fold (fun _ n -> " AT " + n.Text) ""
    nest (Concat [ HardLine; Text("USING " + names h.Used + step) ])

let private addition (a: Addition) : Doc =
    match a with
    | Addition.Ghost g -> ghost g
    | Addition.Code(isBefore, sites, statements, doc, _) ->
        let places = sites |> List.map siteName |> String.concat ", "

        Concat
            [
                Text((if isBefore then "BEFORE " else "AFTER ") + places + " ")
                body statements
            ]
        |> documented doc
    | Addition.Loop(site, index, e, hints, doc, _) ->
        Concat(claim $"LOOP {siteName site} AT {index.Text}" e :: List.map hint hints)
        |> documented doc

let private item (i: Item) : Doc =
    match i with
    | Item.Ghost g -> ghost g
    | Item.Node(role, [], doc, _) -> Text $"NODE {role.Text} {{ }}" |> documented doc
    | Item.Node(role, additions, doc, _) ->
        let members =
            spaced (fun (a: Addition) (b: Addition) -> not (a.IsGhost && b.IsGhost)) addition additions

        Concat
            [
                Text $"NODE {role.Text} {{"
                nest (Concat [ HardLine; members ])
                HardLine
                Text "}"
            ]
        |> documented doc
    | Item.Define(n, parameters, e, doc, _) ->
        Concat
            [
                Text $"DEFINE {n.Text}({names parameters}) ="
                Group(nest (Concat [ Line; expr e; Text ";" ]))
            ]
        |> documented doc
    | Item.Lemma(isCorollary, n, formula, hints, doc, _) ->
        let head = (if isCorollary then "COROLLARY " else "LEMMA ") + n.Text

        Concat(
            (formula |> Option.fold (fun _ -> claim head) (Text head))
            :: List.map hint hints
        )
        |> documented doc
    | Item.Property(n, argument, hints, doc, _) ->
        let clause (head: string) (tail: string) (e: Expr) : Doc =
            nest (Concat [ HardLine; Group(Concat [ Text head; nest (expr e); Text(tail + ";") ]) ])

        Concat
            [
                Text $"PROPERTY {n.Text} {{"
                yield! List.map (clause "WAITING " "") (Option.toList argument.Waiting)
                for e, steps in Option.toList argument.Rank do
                    clause "RANK " (" BY " + names steps) e
                yield! List.map (clause "AT REST " "") argument.AtRest
                HardLine
                Text "}"
                yield! List.map hint hints
            ]
        |> documented doc

let private isApart (a: Item) (b: Item) : bool =
    not (a.IsGhost && b.IsGhost || a.IsDefine && b.IsDefine || a.IsLemma && b.IsLemma)

/// The whole file.
let proof (p: ProofFile) : Doc =
    Concat
        [
            Text("PROOF OF " + p.Subject.Text)
            HardLine
            if not p.Items.IsEmpty then
                Concat [ HardLine; spaced isApart item p.Items; HardLine ]
        ]
