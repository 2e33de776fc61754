namespace Mommie.Api

open System
open System.Collections.Generic
open System.Security.Cryptography
open System.Text
open Mommie.Core
open Mommie.Induction

/// The files that hold the proofs of a program's invariants.
[<AbstractClass; Sealed>]
type InvariantCertificate =

    static let writtenClaims (program: Syntax.Tree.Program) (proved: string seq) : string =
        let conditions = Typing.Check.conditions program

        let undocumented (declaration: Syntax.Tree.Declaration) =
            match declaration with
            | Syntax.Tree.Invariant(name, formula, _, span) -> Some(Syntax.Tree.Invariant(name, formula, [], span))
            | Syntax.Tree.Property(name, fair, timely, formula, _, span) when Seq.contains name.Text proved ->
                Some(Syntax.Tree.Property(name, fair, timely, formula, [], span))
            | Syntax.Tree.FunctionDeclaration f when conditions.Contains f.Name.Text ->
                Some(Syntax.Tree.FunctionDeclaration { f with Doc = [] })
            | _ -> None

        Syntax.Printer.printProgram
            { program with
                Declarations = List.choose undocumented program.Declarations
            }

    // Scripts depend on the solver's models, so a regenerated one cannot be compared with a committed one. This first line
    // ties a script to its inputs instead. Layout, comments and MODELs do not change it.
    static let fingerprint
        (program: Syntax.Tree.Program)
        (proved: string seq, assumed: string seq)
        (lemmas: string)
        (rest: string)
        : string =
        let hash =
            [
                Mommie.Core.Typing.Typing.programHash program
                writtenClaims program proved
                String.concat " " (Seq.sort proved)
                lemmas
                rest
                yield! Seq.sort (Seq.distinct assumed)
            ]
            |> String.concat "\000"
            |> _.Replace("\r\n", "\n")
            |> Encoding.UTF8.GetBytes
            |> SHA256.HashData
            |> Convert.ToHexStringLower

        $"; fingerprint {hash}"

    static let propertiesOf (program: Syntax.Tree.Program) : string list =
        [
            for declaration in program.Declarations do
                match declaration with
                | Syntax.Tree.Property(name, _, _, _, _, _) -> name.Text
                | _ -> ()
        ]

    static let assumptionPrefix: string = "; Only given: "

    static let section
        (program: Syntax.Tree.Program, assumed: string list)
        (claim: Claims.Claim, script: Claims.Script)
        : string =
        let title =
            match claim with
            | Claims.Claim.Invariant name when List.contains name (propertiesOf program) -> $"PROPERTY {name}"
            | Claims.Claim.Invariant name -> $"INVARIANT {name}"
            | Claims.Claim.NoErrors -> "no evaluation error or failed ASSERT"

        [
            $"\n; ==== {title}{ProofAssumptions.given assumed}"
            script.Body.TrimEnd '\n'
            for question in script.Questions do
                let status = if question.IsSatisfiable then "sat" else "unsat"
                $"; {question.Title}\n(push 1)\n{question.Text}(set-info :status {status})\n(check-sat)\n(pop 1)"
            ""
        ]
        |> String.concat "\n"

    /// The SMT-LIB 2 text of all final checks.
    static member ScriptFile = "invariants.smt2"

    /// The derived lemmas, for `ProveOptions.StoredLemmas`.
    static member LemmaFile = "invariants.lemmas"

    /// The names of a program's temporal PROPERTYs.
    static member PropertiesOf(source: SourceText) : IReadOnlyList<string> =
        (Load.program source).Written
        |> Option.toList
        |> List.collect propertiesOf
        |> Convert.strings

    /// What stands for the lemmas of a proof file in `IsCurrent`: its text, whatever the layout and the comments.
    static member LemmasOf(proof: SourceText) : string =
        InvariantCertificate.DocumentedLemmasOf proof |> Convert.withoutDocComments

    /// The same with its doc comments, as the scripts of 0.4.0 cover it.
    static member DocumentedLemmasOf(proof: SourceText) : string =
        match Syntax.Parser.parseProof proof.Path proof.Text with
        | Some tree, _ -> Syntax.Printer.printProof tree
        | None, _ -> proof.Text

    /// A lemma file with a comment for each assumption after its first line, in place of any that it had.
    static member internal Naming(assumed: string list, text: string) : string =
        let lines =
            text.Split '\n'
            |> Seq.filter (fun line -> not (line.StartsWith(assumptionPrefix, StringComparison.Ordinal)))
            |> List.ofSeq

        lines
        |> List.insertManyAt (min 1 lines.Length) [ for shown in assumed -> assumptionPrefix + shown ]
        |> String.concat "\n"

    static member internal Files
        (
            program: Syntax.Tree.Program,
            proved: string list,
            assumed: string list,
            proofs: (Claims.Claim * Claims.Script) list,
            lemmas: string
        ) : EmittedFile list =
        let rest =
            $"; {program.Name.Text}: inductive proofs for every size. Run `z3 FILE` or `cvc5 --incremental FILE`.\n"
            + "; Each query states its expected answer; a solver that disagrees reports an error.\n"
            + (proofs |> List.map (section (program, assumed)) |> String.concat "(reset)\n")

        [
            {
                Name = InvariantCertificate.ScriptFile
                Text = fingerprint program (proved, assumed) lemmas rest + "\n" + rest
            }
            {
                Name = InvariantCertificate.LemmaFile
                Text = lemmas
            }
        ]

    /// Whether `script` was written for this program, these invariants, assumptions and lemmas, and is unchanged since.
    static member IsCurrent
        (
            source: SourceText,
            proved: IReadOnlyList<string>,
            assume: IReadOnlyList<SourceText>,
            lemmas: string,
            script: string
        ) : bool =
        match (Load.program source).Written, script.Split('\n', 2) with
        | Some program, [| first; rest |] ->
            first.TrimEnd '\r' = fingerprint program (proved, Seq.map ProofAssumptions.show assume) lemmas rest
        | _ -> false

    /// What a proof of these invariants is about and rests on, whatever the layout and comments of the program and its
    /// proof file.
    static member Inputs
        (source: SourceText, proved: IReadOnlyList<string>, assume: IReadOnlyList<SourceText>, lemmas: string)
        : string =
        let significant =
            lemmas.Split '\n'
            |> Seq.filter (fun line -> not (line.TrimStart().StartsWith ';'))
            |> String.concat "\n"
            |> Convert.withoutLayout

        match (Load.program source).Written with
        | Some program -> fingerprint program (proved, Seq.map ProofAssumptions.show assume) significant ""
        | None -> ""
