/// A small prover for linear integer arithmetic with uninterpreted functions: a backjumping tableau over Fourier-Motzkin
/// elimination, with Ackermann's congruence constraints added on demand.
/// It is sound and incomplete, and gives up after a fixed number of steps.
module internal Mommie.Core.Semantics.Growth.Logic

open System.Collections.Generic

/// Every value is encoded as an integer; a Bool is 0 or 1. The functions `has` and `at` take a collection and a key.
type Term =
    | Number of bigint
    | Symbol of string
    | Apply of string * Term list
    /// a record, tuple or OPTION, by its components
    | Compound of (string * Term) list
    | Sum of Term * Term
    | Scaled of bigint * Term

type Formula =
    | AtMost of Term * Term
    | Equal of Term * Term
    | Not of Formula
    | All of Formula list
    | Any of Formula list

let number (n: int) : Term = Number(bigint n)

let less (a: Term) (b: Term) : Formula = AtMost(Sum(a, number 1), b)

let implies (a: Formula) (b: Formula) : Formula = Any [ Not a; b ]

let isTrue (t: Term) : Formula = AtMost(number 1, t)

let select (name: string) (t: Term) : Term =
    match t with
    | Compound parts when List.exists (fun (part, _) -> part = name) parts ->
        parts |> List.find (fun (part, _) -> part = name) |> snd
    | _ -> Apply("." + name, [ t ])

let rec equal (a: Term) (b: Term) : Formula =
    match a, b with
    | _ when a = b -> All []
    | Compound parts, other
    | other, Compound parts -> All [ for name, part in parts -> equal part (select name other) ]
    | _ -> Equal(a, b)

/// The sum of `Constant` and the weighted unknowns is at most zero.
type private Inequality =
    {
        Weights: Map<int, bigint>
        Constant: bigint
        /// the case splits that it depends on, by their depth
        Reasons: Set<int>
    }

let private combine (j: bigint) (a: Inequality) (k: bigint) (b: Inequality) : Inequality =
    let add (weights: Map<int, bigint>) (x: int) (w: bigint) =
        let sum = k * w + (weights.TryFind x |> Option.defaultValue 0I)
        if sum.IsZero then weights.Remove x else weights.Add(x, sum)

    {
        Weights = Map.fold add (Map.map (fun _ w -> j * w) a.Weights) b.Weights
        Constant = j * a.Constant + k * b.Constant
        Reasons = a.Reasons + b.Reasons
    }

let private maxInequalities: int = 400

/// The reasons for which the inequalities have no rational solution; None if they may have one.
let rec private conflict (system: Inequality list) : Set<int> option =
    let ground, others = system |> List.partition _.Weights.IsEmpty

    match ground |> List.tryFind (fun i -> i.Constant.Sign > 0), others with
    | Some absurd, _ -> Some absurd.Reasons
    | None, first :: _ when others.Length <= maxInequalities ->
        let x = Map.minKeyValue first.Weights |> fst
        let bounds, rest = others |> List.partition _.Weights.ContainsKey(x)
        let upper, lower = bounds |> List.partition (fun i -> i.Weights[x].Sign > 0)

        let derived =
            List.allPairs upper lower
            |> List.map (fun (u, l) -> combine -l.Weights[x] u u.Weights[x] l)

        conflict (rest @ derived)
    | _ -> None

/// One branch of the tableau.
type private Branch =
    {
        Inequalities: Inequality list
        /// the disjunctions that have yet to be split, each with its reasons; those within a case come first
        Splits: (Formula list * Set<int>) list
        /// the symbols and applications that occur
        Atoms: Set<Term>
        /// the terms that occur in an equation
        Equated: Set<Term>
        /// the pairs of applications whose congruence has been asserted
        Paired: Set<Term * Term>
    }

let rec private atomsOf (t: Term) : Term list =
    match t with
    | Number _ -> []
    | Symbol _ -> [ t ]
    | Apply(_, args) -> t :: List.collect atomsOf args
    | Compound parts -> List.collect (snd >> atomsOf) parts
    | Sum(a, b) -> atomsOf a @ atomsOf b
    | Scaled(_, a) -> atomsOf a

/// The pairs of applications of one function, each once, whose arguments are related.
let private pairs
    (related: string -> Term list -> Term list -> bool)
    (left: Term seq)
    (right: Term seq)
    : (Term * Term) list =
    [
        for a in left do
            for b in right do
                match a, b with
                | Apply(f, xs), Apply(g, ys) when f = g && xs.Length = ys.Length && a <> b && related f xs ys ->
                    min a b, max a b
                | _ -> ()
    ]
    |> List.distinct

let private isSameCollection (f: string) (xs: Term list) (ys: Term list) : bool =
    (f = "has" || f = "at") && xs.Head = ys.Head

let private congruence (a: Term, b: Term) : Formula =
    match a, b with
    | Apply(_, xs), Apply(_, ys) -> implies (All(List.map2 equal xs ys)) (Equal(a, b))
    | _ -> All []

/// The other congruences that may matter: those of applications to terms that some equation mentions.
let private equatedPairs (branch: Branch) : (Term * Term) list =
    let related (f: string) (xs: Term list) (ys: Term list) =
        not (isSameCollection f xs ys)
        && List.forall2 (fun a b -> a = b || (branch.Equated.Contains a && branch.Equated.Contains b)) xs ys

    let applications = branch.Atoms |> Set.filter _.IsApply |> List.ofSeq

    pairs related applications applications
    |> List.filter (branch.Paired.Contains >> not)

let private maxSplits: int = 1000

/// Names terms, and proves formulas about them. A definition joins a proof only once its term occurs there.
type Prover() =
    let definitions = Dictionary<Term, Formula list>(HashIdentity.Structural)
    let unknowns = Dictionary<Term, int>(HashIdentity.Structural)
    let mutable symbols = 0
    let mutable splitsLeft = 0

    let definitionsOf (t: Term) : Formula list =
        match definitions.TryGetValue t with
        | true, found -> found
        | false, _ -> []

    let rec linear (t: Term) : Inequality =
        match t with
        | Number n ->
            {
                Weights = Map.empty
                Constant = n
                Reasons = Set.empty
            }
        | Sum(a, b) -> combine 1I (linear a) 1I (linear b)
        | Scaled(k, a) -> combine 1I (linear (number 0)) k (linear a)
        | Symbol _
        | Apply _
        | Compound _ ->
            unknowns.TryAdd(t, unknowns.Count) |> ignore

            {
                Weights = Map [ (unknowns[t], 1I) ]
                Constant = 0I
                Reasons = Set.empty
            }

    let rec assume (reasons: Set<int>) (branch: Branch) (formula: Formula) : Branch =
        let again = assume reasons

        match formula with
        | AtMost(a, b) ->
            let fresh = set (atomsOf a @ atomsOf b) - branch.Atoms
            let difference = combine 1I (linear a) -1I (linear b)

            let extended =
                { branch with
                    Inequalities = { difference with Reasons = reasons } :: branch.Inequalities
                    Atoms = branch.Atoms + fresh
                }

            let lookups = pairs isSameCollection (Set.filter _.IsApply fresh) extended.Atoms

            List.map congruence lookups @ List.collect definitionsOf (List.ofSeq fresh)
            |> List.fold (assume Set.empty) extended
        | Equal(a, b) ->
            again
                { branch with
                    Equated = branch.Equated.Add(a).Add(b)
                }
                (All [ AtMost(a, b); AtMost(b, a) ])
        | All parts -> List.fold again branch parts
        | Any [] -> again branch (AtMost(number 1, number 0))
        | Any [ only ] -> again branch only
        | Any cases when reasons.IsEmpty ->
            { branch with
                Splits = branch.Splits @ [ (cases, reasons) ]
            }
        | Any cases ->
            { branch with
                Splits = (cases, reasons) :: branch.Splits
            }
        | Not(AtMost(a, b)) -> again branch (less b a)
        | Not(Equal(a, b)) -> again branch (Any [ less a b; less b a ])
        | Not(Not inner) -> again branch inner
        | Not(All parts) -> again branch (Any(List.map Not parts))
        | Not(Any cases) -> again branch (All(List.map Not cases))

    /// The reasons for which the branch is contradictory; None if it may not be.
    let rec close (depth: int) (branch: Branch) : Set<int> option =
        splitsLeft <- splitsLeft - 1

        match conflict branch.Inequalities, branch.Splits with
        | Some reasons, _ -> Some reasons
        | None, _ when splitsLeft < 0 -> None
        | None, (cases, reasons) :: rest -> closeEach depth { branch with Splits = rest } reasons cases
        | None, [] ->
            match equatedPairs branch with
            | [] -> None
            | found ->
                close
                    depth
                    (assume
                        Set.empty
                        { branch with
                            Paired = branch.Paired + set found
                        }
                        (All(List.map congruence found)))

    // If a case is contradictory for reasons that precede the split, so are the others.
    and closeEach (depth: int) (branch: Branch) (reasons: Set<int>) (cases: Formula list) : Set<int> option =
        match cases with
        | [] -> Some reasons
        | case :: others ->
            match close (depth + 1) (assume (Set.singleton depth) branch case) with
            | Some found when found.Contains depth -> closeEach depth branch (reasons + found.Remove depth) others
            | outcome -> outcome

    /// A symbol about which nothing is known.
    member _.Fresh() : Term =
        symbols <- symbols + 1
        Symbol("$" + string<int> symbols)

    /// Records a fact that holds of a term in every state.
    member _.Define(term: Term, fact: Formula) : unit =
        if not (List.contains fact (definitionsOf term)) then
            definitions[term] <- fact :: definitionsOf term

    /// `a` if the condition holds, otherwise `b`.
    member this.Choose(condition: Formula, a: Term, b: Term) : Term =
        match condition with
        | _ when a = b -> a
        | All [] -> a
        | _ ->
            let chosen = this.Fresh()
            this.Define(chosen, Any [ All [ condition; equal chosen a ]; All [ Not condition; equal chosen b ] ])
            chosen

    /// Whether the goal follows from the hypotheses; false also if the prover gives up.
    member _.Proves(hypotheses: Formula list, goal: Formula) : bool =
        let empty: Branch =
            {
                Inequalities = []
                Splits = []
                Atoms = Set.empty
                Equated = Set.empty
                Paired = Set.empty
            }

        splitsLeft <- maxSplits
        (close 0 (List.fold (assume Set.empty) empty (Not goal :: hypotheses))).IsSome
