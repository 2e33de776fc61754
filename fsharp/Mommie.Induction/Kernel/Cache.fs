/// The obligations that an earlier run has proved.
///
/// A solver is given an obligation's formula, its hypotheses and the axioms, the declarations of their sorts, and `Background.factsAbout`
/// each term. A digest covers all of these, and gets the last two from the functions that write them for the solver. So no change to a
/// program can alter a query and keep its key.
module internal Mommie.Induction.Written.Cache

open System
open System.Collections.Concurrent
open System.Collections.Generic
open Mommie.Induction
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Written.Goals

/// Part of every key. Format 1 left out the names of fields.
let private format: string = "obligations 2"

/// An obligation that an earlier run has proved.
type Entry =
    {
        /// the digests of the hypotheses that it used
        Hypotheses: string list
        /// the indices of the axioms whose premises it needs
        Premises: int list
    }

/// The entries by key. Lines that cannot be read are ignored.
let read (text: string) : Map<string, Entry> =
    let items (field: string) : string list =
        List.ofArray (field.Split(',', StringSplitOptions.RemoveEmptyEntries))

    Map
        [
            for line in Records.linesOf text do
                match line.Split ';' with
                | [| key; hypotheses; premises; "" |] when items premises |> List.forall (UInt16.TryParse >> fst) ->
                    key,
                    {
                        Hypotheses = items hypotheses
                        Premises = List.map int (items premises)
                    }
                | _ -> ()
        ]

/// The text that `read` reads.
let print (entries: Map<string, Entry>) : string =
    [
        for KeyValue(key, entry) in entries ->
            $"""{key};{String.concat "," entry.Hypotheses};{entry.Premises |> List.map string<int> |> String.concat ","};"""
            + "\n"
    ]
    |> String.concat ""

/// What a symbol brings into a query.
type private Import =
    {
        Digest: string
        Symbols: Symbol list
        Sorts: Sort list
    }

/// The digests of one program's formulas. Safe to use from several threads.
[<Sealed>]
type Keys(system: TransitionSystem, salt: string) =
    let program = system.Program
    let imports = ConcurrentDictionary<Symbol, Import>()

    /// The facts about an application depend on its arguments only by containing them, so one with placeholders stands for all.
    let importOf (symbol: Symbol) : Import =
        let placeholders =
            symbol.Parameters
            |> List.mapi (fun index -> Grounding.auxiliary $"argument{index}")

        let application = Formulas.apply symbol placeholders
        let facts = Background.factsAbout program application

        {
            Digest = Digests.ofTexts [ Digests.ofTerm application; Digests.ofTerm facts ]
            Symbols = symbolsOf facts
            Sorts = Grounding.sortsOf program [ application; facts ]
        }

    let importsOf (formula: Term) : Import list =
        let seen = HashSet<Symbol>()

        let rec reach (symbol: Symbol) : Import list =
            if not symbol.Meaning.IsAuxiliary && seen.Add symbol then
                let import = imports.GetOrAdd(symbol, importOf)
                import :: List.collect reach import.Symbols
            else
                []

        List.collect reach (symbolsOf formula)

    let ofFormula (formula: Term) : string =
        let imported = importsOf formula

        let sorts =
            set (Grounding.sortsOf program [ formula ] @ List.collect _.Sorts imported)

        let declarations =
            Mommie.Proof.Ground.preamble (Grounding.signatureOf program (List.ofSeq sorts))

        Digests.ofTexts (Digests.ofTerm formula :: declarations :: List.map _.Digest imported)

    let background: Lazy<string> =
        lazy
            (Digests.ofTexts (
                format
                :: salt
                :: List.map (fun (axiom: Axiom) -> ofFormula axiom.Formula) system.Axioms
            ))

    /// Of a closed formula, with everything that it brings into a query.
    member _.OfFormula(formula: Term) : string = ofFormula formula

    /// Of a task, without the hypotheses that it may choose.
    member _.OfTask(task: Task) : string =
        Digests.ofTexts
            [
                background.Value
                for case in task.Cases.Value do
                    let facts = case.Facts |> List.map _.Formula
                    Digests.ofTexts (List.map ofFormula (case.Duty.FormulaWith facts :: facts))
            ]
