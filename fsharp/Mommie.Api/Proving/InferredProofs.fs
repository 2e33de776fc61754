/// Inferred lemmas as a proof file, which a user can adopt and edit.
module internal Mommie.Api.InferredProofs

open Mommie.Core
open Mommie.Induction

/// The name of the file.
let nameOf (program: Model.Tree.Program) : string = $"{program.Name}.proof"

/// The lemmas of the proofs, and what the unfinished ones had got to. A lemma that no formula can state becomes a comment.
/// The undecided `goals` are listed too, since a lemma may assume only the INVARIANTs that the file lists.
let write
    (written: Syntax.Tree.Program)
    (program: Model.Tree.Program, assumed: string list)
    (proofs: Outcome.Proof list)
    (unfinished: Outcome.Failure list)
    (goals: string list)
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
        | None, problems ->
            let reason =
                match lemma.Unbounded, problems |> List.tryFind _.Severity.IsError with
                | [], problem -> problem |> Option.fold (fun _ -> _.Message) "it is not a formula"
                | [ name ], _ -> $"{name} ranges over a whole type"
                | names, _ -> String.concat " and " names + " range over whole types"

            $"// not expressible ({reason}): {item}"

    // Every proof file has these.
    let implied =
        Model.Positions.schemes program
        |> List.collect (Model.LinkLemmas.certain program)
        |> List.map _.Name

    let lines (known: string list) (lemmas: Outcome.Lemma list) : string list =
        lemmas
        |> List.filter (fun l -> not (List.contains l.Name (implied @ program.Pursued @ known)))
        |> List.distinctBy _.Name
        |> List.sortBy (fun l -> l.IsWritten, l.Name.Length, l.Name)
        |> List.map line

    let inductive =
        List.collect (fun (proof: Outcome.Proof) -> proof.Lemmas) proofs
        @ (unfinished |> List.collect _.Inductive)

    let settled = inductive |> List.map _.Name

    let unproved =
        lines (settled @ goals) (unfinished |> List.collect _.Conjectures)
        @ [
            for goal in List.except (settled @ program.Pursued) goals -> $"LEMMA {goal}\n"
        ]

    let text =
        String.concat
            ""
            [
                if not assumed.IsEmpty then
                    $"// These lemmas were inferred{ProofAssumptions.given assumed}. They may be false otherwise.\n"
                header
                yield! lines [] inductive
                if not unproved.IsEmpty then
                    "\n// Not proved yet. No sampled state violates these, but they may be false.\n"
                yield! unproved
            ]

    Syntax.Format.format (nameOf program) text |> Result.defaultValue text
