/// Inferred lemmas as a proof file, which a user can adopt and edit.
module internal Mommie.Api.InferredProofs

open Mommie.Core
open Mommie.Induction

/// The name of the file.
let nameOf (program: Model.Tree.Program) : string = $"{program.Name}.proof"

/// A lemma that no formula can state, such as one about fired instances, becomes a comment.
let write (written: Syntax.Tree.Program) (program: Model.Tree.Program) (proofs: Outcome.Proof list) : string =
    let header = $"PROOF OF {program.Name}\n\n"

    let line (lemma: Outcome.Lemma) : string =
        let item =
            if lemma.IsWritten && lemma.Template <> Model.LinkLemmas.Template then
                $"LEMMA {lemma.Name}\n"
            else
                $"LEMMA {lemma.Name} : {lemma.Text}\n"

        match Load.proof written program (SourceText(nameOf program, header + item)) with
        | Some _, _ -> item
        | None, _ -> "// not expressible: " + item

    // Every proof file has these.
    let implied =
        Model.Positions.schemes program
        |> List.collect (Model.LinkLemmas.certain program)
        |> List.map _.Name

    let lemmas =
        proofs
        |> List.collect _.Lemmas
        |> List.filter (fun l -> not (List.contains l.Name (implied @ program.Pursued)))
        |> List.distinctBy _.Name
        |> List.sortBy (fun l -> l.IsWritten, l.Name.Length, l.Name)

    let text = header + String.concat "" (List.map line lemmas)
    Syntax.Format.format (nameOf program) text |> Result.defaultValue text
