/// Recognises the acceptor of Paxos: a node that votes for a request unless it has promised a higher ballot.
module internal Mommie.Induction.Votes

open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Templates
open Mommie.Induction.Reactions

/// The formulas have the node and the innermost fields of the request free.
type Voting =
    {
        Me: Var
        Role: Term
        Request: Term
        /// the fields that make up its ballot
        Ballot: Var list
        Vote: Term
        /// the node has promised no higher ballot
        IsFree: Term
        /// the variables that `IsFree` reads, at a node that has promised this ballot
        Promised: (Term * Term) list
        /// the other variables that the vote writes, with their values
        Recorded: (Term * Term) list
    }

/// A value of the variable's sort that is built from a new variable for each field.
let rec private spread (program: Program) (depth: int) (var: Var) : Term =
    match var.Sort with
    | Sort.Record _
    | Sort.Tuple _ when depth > 0 ->
        let constructor = (Vocabulary.constructorsOf program var.Sort).Head

        construct
            constructor
            [
                for name, sort in constructor.Fields -> spread program (depth - 1) (Var(name, sort))
            ]
    | _ -> variable var

let private variablesIn (formula: Term) : Term list =
    subterms formula
    |> List.filter (fun term ->
        match term.Op with
        | Op.Apply symbol -> symbol.IsState
        | _ -> false)

let private votingIn (system: TransitionSystem) (reaction: Reaction) (branch: Branch) : Voting option =
    let me, conditions = reaction.Me, reaction.Guard @ branch.Conditions

    let toLeaves =
        substitute [ for var in reaction.Received -> var, spread system.Program 2 var ]

    let isRaisedElsewhere (read: Term) : bool =
        system.Steps
        |> List.exists (fun other -> other <> reaction.Step && affects other read)

    let isFree =
        conditions
        |> List.filter (fun test ->
            mentions reaction.Received test
            && List.exists isRaisedElsewhere (variablesIn test))
        |> List.map relaxed
        |> conj
        |> toLeaves

    let request = toLeaves (unaddressed system.Program reaction.Statement)
    let ballot = List.except [ me ] isFree.Free
    let value = List.except (request.Arguments[0].Free @ ballot) request.Free
    let writes = [ for target, written in branch.Writes -> target, toLeaves written ]

    let promise =
        [
            for read in variablesIn isFree do
                match List.tryFind (fst >> (=) read) writes, ballot with
                | Some(_, written), _ when not written.ReadsState -> read, written
                | _, [ only ] when only.Sort = read.Sort -> read, variable only
                | _ -> ()
        ]

    let promised = given promise

    publishedUnder system reaction.Step conditions
    |> List.map (toLeaves >> promised)
    |> List.tryFind (mentions ballot)
    |> Option.filter (fun _ ->
        subterms isFree |> List.exists _.Op.IsLessOrEqual
        && not (List.exists hasQuorum conditions || (promised isFree).ReadsState)
        && (List.except request.Free ballot).IsEmpty
        && writes |> List.exists (snd >> mentions value))
    |> Option.map (fun vote ->
        {
            Me = me
            Request = request
            Ballot = ballot
            Vote = vote
            Role =
                conj (
                    reaction.Guard
                    |> List.filter (fun part -> part.Free = [ me ] && not part.ReadsState)
                )
            IsFree = isFree
            Promised = promise
            Recorded =
                [
                    for target, written in writes do
                        if promised target = target then
                            target, promised written
                ]
        })

let votingsOf (system: TransitionSystem) : Voting list =
    reactionsOf system
    |> List.choose (fun reaction -> List.tryPick (votingIn system reaction) reaction.Branches)

/// The statement in which the node promises the voting's ballot, and reports what it has recorded.
let promiseOf (system: TransitionSystem) (voting: Voting) : Term option =
    let promiseIn (reaction: Reaction) (branch: Branch) : Term option =
        let toVoter = substitute [ (reaction.Me, variable voting.Me) ]
        let writes = [ for target, value in branch.Writes -> toVoter target, toVoter value ]

        let fields =
            conj [ for read, value in voting.Promised -> equal (given writes read) value ]
            |> conjuncts
            |> List.choose (definitionIn reaction.Received)

        publishedUnder system reaction.Step (reaction.Guard @ branch.Conditions)
        |> List.map (toVoter >> substitute fields)
        |> List.tryFind (fun reply ->
            given voting.Recorded reply <> reply
            && (List.except reply.Free voting.Ballot).IsEmpty)

    reactionsOf system
    |> List.tryPick (fun reaction -> List.tryPick (promiseIn reaction) reaction.Branches)
