/// Lemmas about a node that collects answers one by one, and may keep the best so far, or all of them.
module internal Mommie.Induction.Collectors

open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Reactions

/// A branch that copies from the answer, because it beats what some of the same variables hold.
type private Improvement =
    {
        Tests: Term list
        Copies: (Term * Term) list
        /// those that the tests read
        Scores: (Term * Term) list
    }

let private isDone (writes: (Term * Term) list) : Term =
    conj [ for target, value in writes -> equal target value ]

/// `required` holds of every answer that is collected.
let private improvementIn (reaction: Reaction) (required: Term list) (branch: Branch) : Improvement option =
    let isReceived (term: Term) : bool =
        mentions reaction.Received term && not (hasQuorum term)

    let tests = branch.Conditions |> List.filter isReceived |> List.except required

    let copies =
        branch.Writes
        |> List.filter (fun (_, value) -> isReceived value && not value.ReadsState)

    match
        copies
        |> List.filter (fun (target, _) -> List.contains target (List.collect subterms tests))
    with
    | [] -> None
    | scores ->
        Some
            {
                Tests = tests
                Copies = copies
                Scores = scores
            }

/// That the scores have values that some step gives them without reading anything.
let private isReset (system: TransitionSystem) (me: Var) (scores: Term list) : Term =
    disj
        [
            for step in system.Initial :: system.Steps do
                let own = [ for node in List.truncate 1 step.Parameters -> node, variable me ]

                for _, values in branches (List.map (after step >> substitute own) scores) |> Seq.truncate 8 do
                    if
                        values
                        |> List.forall (fun value -> not value.ReadsState && (List.except [ me ] value.Free).IsEmpty)
                    then
                        isDone (List.zip scores values)
        ]

/// While the node collects, each member has answered, and no better than the best, which is one of the answers.
let private lemmasAbout (system: TransitionSystem) (reaction: Reaction) (set: Symbol) : Term list =
    let step, me, issuer = reaction.Step, reaction.Me, reaction.Statement.Arguments[0]
    let isMember = apply set [ variable me; issuer ]
    let adds = under [ neg isMember ] (after step isMember)

    let required, phase =
        reaction.Guard @ conjuncts adds
        |> List.filter (fun condition -> not (hasQuorum condition || List.contains set (symbolsOf condition)))
        |> List.partition (mentions (List.except [ me ] step.Parameters))

    let stored =
        [
            for symbol, _ in step.Updates do
                match set.Meaning with
                | Meaning.Keys(role, name) when symbol.Meaning = Meaning.Variable(role, name) ->
                    let entry = apply symbol [ variable me; issuer ]
                    entry, under required (after step entry)
                | _ -> ()
        ]
        |> List.filter (snd >> _.ReadsState >> not)

    // For each other set that the step fills from the answer, for a later GREATEST or LEAST: a name, that it is a member, and that
    // the answer adds it.
    let gathered =
        [
            for symbol, _ in step.Updates do
                if
                    Vocabulary.ordersTuples system.Program
                    && symbol <> set
                    && symbol.Meaning.IsVariable
                    && symbol.Parameters.Length = 2
                    && Templates.isRelation system.Program symbol
                then
                    let item = Var("x", symbol.Parameters[1])
                    let isKept = apply symbol [ variable me; variable item ]

                    let isAdded =
                        after step isKept |> under (neg isKept :: neg isMember :: required @ phase)

                    if isAdded <> no && not isAdded.ReadsState then
                        item, isKept, isAdded
        ]

    let isGathered =
        [
            for item, isKept, isAdded in gathered -> forall [ item ] (implies isAdded isKept)
        ]

    let best = reaction.Branches |> List.tryPick (improvementIn reaction required)

    let answered (known: Var list) (facts: Term list) : Term =
        exists (List.except known step.Parameters) (conj (reaction.Statement :: facts))

    let isBeaten =
        [
            for found in Option.toList best -> disj [ neg (conj found.Tests); isDone found.Scores ]
        ]

    [
        if adds <> no then
            answered (me :: issuer.Free) (isDone stored :: required @ isBeaten @ isGathered)
            |> implies (conj (isMember :: phase))
            |> forall (me :: issuer.Free)

            for item, isKept, isAdded in gathered do
                answered [ me ] (isAdded :: required)
                |> implies (conj (isKept :: phase))
                |> forall [ me; item ]

            for found in Option.toList best do
                let facts =
                    List.filter (fun (test: Term) -> not test.ReadsState) (required @ found.Tests)

                disj
                    [
                        isReset system me (List.map fst found.Scores)
                        answered [ me ] (isDone found.Copies :: facts)
                    ]
                |> implies (conj phase)
                |> forall [ me ]
    ]

/// These are guesses, which a node that reuses its variables can violate.
let lemmasOf (system: TransitionSystem) : Term list =
    [
        for reaction in reactionsOf system do
            for symbol, _ in reaction.Step.Updates do
                if
                    (symbol.Meaning.IsVariable || symbol.Meaning.IsKeys)
                    && Templates.isRelation system.Program symbol
                    && symbol.Parameters = [ Sort.Principal; Sort.Principal ]
                then
                    yield! lemmasAbout system reaction symbol
    ]
    |> List.filter (fun lemma -> lemma <> yes && lemma.Free.IsEmpty && Templates.isExpressible lemma)
