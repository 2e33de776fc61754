/// The words that are keywords by their place alone, and names anywhere else. Reserving one would break the programs that use it as a
/// name, so every new keyword goes here. The parser does not read this table: colouring, completion and the repair of a keyword in
/// lower case do.
module Mommie.Core.Syntax.ContextualWords

/// Where a word is a keyword.
[<RequireQualifiedAccess>]
type Place =
    /// at the start of a file
    | Header
    /// at the start of a declaration
    | Declaration
    /// at the start of a member of a NODE
    | Member
    /// at the start of a clause of a trigger
    | Clause
    /// at the start of a statement
    | Statement
    /// at the start of an expression
    | Expression
    /// inside a statement, an expression or a pattern
    | Infix
    /// at the start of an item of a MODEL
    | ModelItem
    /// inside an item of a MODEL, a FAULTS clause, a step of a SCENARIO or an EXPECT line
    | Inner
    /// in a proof file
    | Proof
    /// in a deployment or a catalogue of mechanisms
    | Deployment

let private table: (Place * string) list =
    [
        Place.Header, "MODULE"
        Place.Declaration, "REACHABLE SCENARIO IMPORT OVERRIDE LINK EXPECT"
        Place.Member, "STABLE GOSSIP DEADLINE OVERRIDE"
        Place.Clause, "EVERY REPEATS"
        Place.Statement, "RELAY MATCH"
        Place.Expression, "CLOSURE SORT GREATEST LEAST MATCH PASSED OLD RESTARTING LINEARIZABLE"
        Place.Infix, "EXTENDS FROM BY TO KEY UNKNOWN REFUSED"
        Place.ModelItem, "DEPTH"
        // LIES is reserved.
        for budget in RunBudgets.all |> List.filter (fun budget -> not budget.IsUsedLies) do
            Place.ModelItem, (RunBudgets.row budget).Keyword
        Place.ModelItem, "START LINK"
        Place.Inner, "FREE EXCEPT RESTART AMNESIA EXPECT MODELS UNORDERED PER VERIFIER"
        Place.Inner, String.concat " " Expectations.words
        Place.Proof, "PROOF DEFINE LEMMA COROLLARY USING BEFORE LOOP OUTLASTS RUNNING WAITING RANK REST"
        Place.Deployment, "DEPLOYMENT TRUSTED MECHANISM CLASS KEY HELD BY TOKEN MADE CHECKED COVERS TO CHANNEL"
        Place.Deployment, "TRUSTS BUT ATTESTED HASH TAKES"
    ]

let private wordsWhere (isWanted: Place -> bool) : string list =
    table
    |> List.filter (fst >> isWanted)
    |> List.collect (fun (_, words: string) -> List.ofArray (words.Split ' '))

/// The keywords of one place.
let at (place: Place) : string list = wordsWhere ((=) place)

/// The keywords of programs.
let ofPrograms: Set<string> =
    set (wordsWhere (fun place -> place <> Place.Proof && place <> Place.Deployment))

/// The keywords of every kind of file.
let all: Set<string> = set (wordsWhere (fun _ -> true))
