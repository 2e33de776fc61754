/// Inferred lemmas as a proof file, which a user can adopt and edit.
module internal Mommie.Api.InferredProofs

open Mommie.Core
open Mommie.Induction

/// The name of the file.
let nameOf (program: Model.Tree.Program) : string = $"{program.Name}.proof"

/// The lemmas of the proofs, and what the unfinished ones had got to. A lemma that no formula can state becomes a comment.
let write
    (written: Syntax.Tree.Program)
    (program: Model.Tree.Program)
    (proofs: Outcome.Proof list)
    (unfinished: (Claims.Claim * Outcome.Failure) list)
    : string =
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

    let section (heading: string) (known: Outcome.Lemma list) (lemmas: Outcome.Lemma list) : string =
        let skipped =
            implied @ program.Pursued @ List.map (fun (l: Outcome.Lemma) -> l.Name) known

        match lemmas |> List.filter (fun l -> not (List.contains l.Name skipped)) with
        | [] -> ""
        | own ->
            own
            |> List.distinctBy _.Name
            |> List.sortBy (fun l -> l.IsWritten, l.Name.Length, l.Name)
            |> List.map line
            |> String.concat ""
            |> (+) heading

    let inductive =
        List.collect (fun (proof: Outcome.Proof) -> proof.Lemmas) proofs
        @ List.collect (fun (_, failure: Outcome.Failure) -> failure.Inductive) unfinished

    let text =
        header
        + section "" [] inductive
        + section
            "\n// Not proved yet. No sampled state violates these, but they may be false.\n"
            inductive
            (unfinished |> List.collect (snd >> _.Conjectures))

    Syntax.Format.format (nameOf program) text |> Result.defaultValue text
