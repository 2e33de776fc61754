/// The names of an emitted module: those of the program wherever they can be, mangled readably where TLA+ forbids them or
/// where two things of the program bear one name, and never the same name for two things.
module Mommie.Core.Tla.Names

open System
open System.Collections.Generic
open System.Text.RegularExpressions

/// What TLA+ and the standard modules that emitted modules extend keep for themselves, and what every emitted module defines.
let reserved =
    Set.ofList
        [
            yield!
                "ACTION ACTIONS ASSUME ASSUMPTION AXIOM BY CASE CHOOSE CONSTANT CONSTANTS COROLLARY DEF DEFINE DEFS DOMAIN ELSE ENABLED EXCEPT EXTENDS HAVE HIDE IF IN INSTANCE LAMBDA LEMMA LET LOCAL MODULE NEW OBVIOUS OMITTED OTHER ONLY PICK PROOF PROPOSITION PROVE QED RECURSIVE SF_ STATE SUBSET SUFFICES TAKE TEMPORAL TEMPORALS THEN THEOREM UNCHANGED UNION USE VARIABLE VARIABLES WF_ WITH WITNESS TRUE FALSE BOOLEAN STRING"
                    .Split
                    ' '
            yield!
                "Nat Int Infinity Seq Len Append Head Tail SubSeq SelectSeq Cardinality IsFiniteSet Print PrintT Assert JavaTime TLCGet TLCSet Permutations SortSeq RandomElement Any ToString TLCEval Test FiniteSets Sequences Integers Naturals TLC Reals Real Zero Succ"
                    .Split
                    ' '
            // In a configuration each of these ends the list in which it stands: TLC would take the invariant after VIEW for its view.
            yield!
                "ACTION_CONSTRAINT ACTION_CONSTRAINTS ALIAS CHECK_DEADLOCK CONSTRAINT CONSTRAINTS INIT INVARIANT INVARIANTS NEXT POSTCONDITION POSTCONDITIONS PROPERTIES PROPERTY SPECIFICATION SYMMETRY VIEW"
                    .Split
                    ' '
            // what every emitted module may define
            yield! "Init Next Spec vars ANYONE".Split ' '
        ]

/// Modules for which TLC has a class in Java, its own or that of the community's modules: in a module of such a name it puts the methods of the class in the place
/// of the definitions that are named like them (`EmptyBag` in Bags).
let reservedModules =
    "AnySet Bags BagsExt Bitwise BuiltInModuleHelper Combinatorics CSV DifferentialEquations DyadicRationals FiniteSets FiniteSetsExt Folds Functions Graphs HTML IOUtils Integers Json Naturals Randomization RealTime Reals Relation Sequences SequencesExt ShiViz Statistics Strings SVG TLC TLCBuiltInOverrides TLCEval TLCExt TLCGetSet Toolbox TransitiveClosure UndirectedGraphs VectorClocks"
        .Split
        ' '
    |> Set.ofArray

/// The name with what TLA+ does not know replaced: `x'` becomes `x_prime`, other strange characters an underscore.
let legal (name: string) =
    let text =
        name.Replace("'", "_prime")
        |> String.map (fun c -> if Char.IsAsciiLetterOrDigit c || c = '_' then c else '_')

    if text = "" then
        "unnamed"
    elif text.StartsWith "WF_" || text.StartsWith "SF_" then
        "n" + text
    elif not (Seq.exists Char.IsAsciiLetter text) then
        "n" + text
    elif text[0] = '_' then
        "n" + text
    else
        text

/// A field of a record: a name space of its own in TLA+, where only keywords are forbidden. Injective: where two spellings could meet (`x'` and `x_prime`,
/// `IF` and `IF_`, `_x` and `n_x`), the second gets one more of what the first is given.
let field (name: string) =
    let text =
        Regex.Replace(
            name,
            "(_*)('|prime)",
            fun (m: Match) ->
                let before = m.Groups[1].Length

                match m.Groups[2].Value with
                | "'" -> String('_', 2 * before + 1) + "prime"
                | prime -> String('_', 2 * before) + prime
        )

    let text =
        let bare = text.TrimStart 'n'

        if
            text <> bare
            && (bare.StartsWith '_' || bare.StartsWith "WF_" || bare.StartsWith "SF_")
        then
            "n" + text
        else
            legal text

    if reserved.Contains(text.TrimEnd '_') then
        text + "_"
    else
        text

/// TLC gives a model value whose second character is an underscore a type, its first, and compares none with one of another type. Such names lose that underscore.
let untyped (name: string) =
    if name.Length > 2 && name[1] = '_' then
        name.Substring(0, 1) + name.Substring(1).TrimStart '_'
    else
        name

/// Hands out names. `Global` and `Local` remember what a thing was called; `Fresh` names are for one definition.
type Names private (taken: HashSet<string>, globals: Dictionary<string, string>) =
    let locals = Dictionary<string, string>()
    let inDefinition = HashSet<string>()

    let isFree name =
        not (reserved.Contains name)
        && not (taken.Contains name)
        && not (inDefinition.Contains name)

    let free (preferred: string) =
        let candidate = legal preferred

        Seq.append
            (seq {
                candidate
                candidate + "_"
            })
            (Seq.initInfinite (fun i -> $"{candidate}_{i + 2}"))
        |> Seq.find isFree

    /// A module's names; nothing is taken but what TLA+ reserves.
    new() = Names(HashSet<string>(), Dictionary<string, string>())

    /// The name of the thing `key`; the first call decides it, as close to `preferred` as can be.
    member _.Global(key: string, preferred: string) =
        match globals.TryGetValue key with
        | true, name -> name
        | _ ->
            let name = free preferred
            taken.Add name |> ignore
            globals[key] <- name
            name

    /// Whether `Global` has handed out the name.
    member _.IsGlobal(name: string) : bool = globals.ContainsValue name

    /// The name of a model value, which TLC can compare with every other.
    member names.Value(key: string, preferred: string) =
        match globals.TryGetValue key with
        | true, name -> name
        | _ ->
            let candidate = untyped (legal preferred)

            let name =
                Seq.append
                    (seq {
                        candidate
                        candidate + "_"
                    })
                    (Seq.initInfinite (fun i -> $"{candidate}{i + 2}_"))
                |> Seq.find isFree

            names.Global(key, name)

    /// The name of a bound name of the program, the same wherever the program uses that name.
    member _.Local(name: string) =
        match locals.TryGetValue name with
        | true, known -> known
        | _ ->
            let chosen = free name
            taken.Add chosen |> ignore
            locals[name] <- chosen
            chosen

    /// Starts another definition: the fresh names of the last one may be used again.
    member _.StartDefinition() = inDefinition.Clear()

    /// A bound name that the program does not have and that this definition has not used.
    member _.Fresh(preferred: string) =
        let candidate = legal preferred

        let name =
            Seq.append (Seq.singleton candidate) (Seq.initInfinite (fun i -> $"{candidate}{i + 2}"))
            |> Seq.find isFree

        inDefinition.Add name |> ignore
        name

    /// The names of a module that extends this one: the same globals, its own bound names.
    member _.Extend() =
        Names(HashSet<string>(globals.Values), Dictionary<string, string>(globals))
