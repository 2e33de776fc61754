/// The obligations that an earlier run has proved.
///
/// A key covers an obligation's formula and the axioms, with the declarations of their sorts and the background facts of their symbols.
/// A search may bring in other symbols and hypotheses, so an entry lists those on which its facts rest. All digests come from the
/// functions that write for the solver. So no change to a program can alter a refutation and keep its entry.
module internal Mommie.Induction.Cache

open System
open System.Collections.Concurrent
open System.Collections.Generic
open Mommie.Induction
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Obligations

/// Part of every key. Formats 1 and 2 recorded obligations that no kernel had checked.
let private format: string = "obligations 3"

/// An obligation that an earlier run has proved.
type Entry =
    {
        /// for each duty, the digests of the hypotheses that it used
        Assumed: string list list
        /// the digests of the symbols whose background facts it used
        Background: string list
        /// the indices of the axioms whose premises it needs
        Premises: int list
    }

/// The entries by key. Lines that cannot be read are ignored.
let read (text: string) : Map<string, Entry> =
    let items (field: string) : string list =
        List.ofArray (field.Split(',', StringSplitOptions.RemoveEmptyEntries))

    Map
        [
            for line in text.Split('\n', StringSplitOptions.TrimEntries) do
                match line.Split ';' with
                | [| key; hypotheses; background; premises; "" |] when
                    items premises |> List.forall (UInt16.TryParse >> fst)
                    ->
                    key,
                    {
                        Assumed = hypotheses.Split '|' |> Seq.tail |> Seq.map items |> List.ofSeq
                        Background = items background
                        Premises = List.map int (items premises)
                    }
                | _ -> ()
        ]

/// The text that `read` reads.
let print (entries: Map<string, Entry>) : string =
    [
        for KeyValue(key, entry) in entries ->
            let assumed =
                entry.Assumed |> List.map (String.concat "," >> (+) "|") |> String.concat ""

            $"""{key};{assumed};{String.concat "," entry.Background};{entry.Premises |> List.map string<int> |> String.concat ","};"""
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
    let hypotheses = ConcurrentDictionary<Term, string>(HashIdentity.Reference)
    let duties = ConcurrentDictionary<Duty, string>(HashIdentity.Reference)

    /// The facts about an application depend on its arguments only by containing them, so one with placeholders stands for all.
    let importOf (symbol: Symbol) : Import =
        let placeholders =
            symbol.Parameters
            |> List.mapi (fun index -> Formulas.auxiliary $"argument{index}")

        let application = Formulas.apply symbol placeholders
        let facts = Background.factsAbout program application

        {
            Digest = Digests.ofTexts [ Digests.ofTerm application; Digests.ofTerm facts ]
            Symbols = symbolsOf facts
            Sorts = Signatures.sortsOf program [ application; facts ]
        }

    let importsOf (symbols: Symbol list) : Import list =
        let seen = HashSet<Symbol>()

        let rec reach (symbol: Symbol) : Import list =
            if not symbol.Meaning.IsAuxiliary && seen.Add symbol then
                let import = imports.GetOrAdd(symbol, importOf)
                import :: List.collect reach import.Symbols
            else
                []

        List.collect reach symbols

    let ofFormula (formula: Term) : string =
        let imported = importsOf (symbolsOf formula)

        let sorts =
            set (Signatures.sortsOf program [ formula ] @ List.collect _.Sorts imported)

        let declarations =
            Mommie.Proof.Ground.preamble (Signatures.signatureOf program (List.ofSeq sorts))

        Digests.ofTexts (Digests.ofTerm formula :: declarations :: List.map _.Digest imported)

    let background: Lazy<string> =
        lazy
            (Digests.ofTexts (
                format
                :: salt
                :: List.map (fun (axiom: Axiom) -> ofFormula axiom.Formula) system.Axioms
            ))

    let present: Lazy<Set<string>> =
        lazy
            (let terms = termsOf system

             let lengths =
                 [
                     for sort in Signatures.sortsOf program terms do
                         if sort.IsSeq then
                             Vocabulary.length (Values.undefined sort)
                 ]

             importsOf (Vocabulary.typedSymbols program @ List.collect symbolsOf (terms @ lengths))
             |> List.map _.Digest
             |> set)

    /// Of a symbol and its background facts.
    member _.OfSymbol(symbol: Symbol) : string =
        imports.GetOrAdd(symbol, importOf).Digest

    /// Whether the program has a symbol with this digest.
    member _.HasSymbol(digest: string) : bool = present.Value.Contains digest

    /// Of a closed formula, with everything that it brings into a query.
    member _.OfHypothesis(formula: Term) : string = hypotheses.GetOrAdd(formula, ofFormula)

    /// Of duties, without the hypotheses that they may choose. A query has the definitions that the duty and its loop facts use.
    member _.OfDuties(all: Duty list) : string =
        let ofDuty (duty: Duty) : string =
            ofFormula (duty.FormulaWith(List.map snd duty.LoopFacts))
            + (if duty.Step.Name.IsNone then " initially" else "")

        Digests.ofTexts (background.Value :: [ for duty in all -> duties.GetOrAdd(duty, ofDuty) ])
