/// The lemmas of Paxos's argument, in the words of a program that votes in ballots.
module internal Mommie.Induction.Ballots

open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Templates
open Mommie.Induction.Votes

/// The lemmas are guesses.
type Argument =
    {
        /// that a quorum has voted for a request
        Chosen: Template
        Vote: Symbol
        Promise: Symbol option
        /// If a request can still get a quorum, then its ballot has asked for the value of every higher request.
        Main: Term
        /// that a ballot has one request, which a quorum has promised, and what a promise says
        Others: Term list
    }

/// Gives the variables new names.
let private another (vars: Var list) : Term -> Term =
    substitute [ for var in vars -> var, variable (renamed var) ]

/// The statement with a new variable for each field that reads the state, and those variables with their fields.
let private opened (statement: Term) : Term * (Term * Term) list =
    let fields =
        [
            for field in statement.Arguments |> Seq.filter _.ReadsState |> Seq.distinct ->
                field, variable (Var("x", field.Sort))
        ]

    given fields statement, [ for field, name in fields -> name, field ]

/// The vote, whatever it says beyond the given fields.
let private voteFor (voting: Voting) (known: Var list) : Term =
    let vote = fst (opened voting.Vote)
    exists (List.except (voting.Me :: known) vote.Free) vote

let private isRequested (voting: Voting) : Term =
    exists (List.except voting.Ballot voting.Request.Arguments[0].Free) voting.Request

/// Compares two renamings of the ballot: having promised the second, a node refuses the first.
let private isBelow (voting: Voting) (low: Term -> Term) (high: Term -> Term) : Term =
    neg (low voting.IsFree)
    |> given [ for read, value in voting.Promised -> read, high value ]

let private hasPromised (voting: Voting) : Term =
    match voting.IsFree.Op, voting.IsFree.Arguments with
    | Op.LessOrEqual, [| promised; ballot |] -> atMost ballot promised
    | _ -> implies voting.IsFree (conj [ for read, value in voting.Promised -> equal read value ])

/// The node keeps its promise, and has reported its highest vote below that ballot, which was for some request.
let private promiseLemmas (system: TransitionSystem) (voting: Voting) (promise: Term) : Term list =
    let lower, last = another voting.Ballot, another voting.Request.Free
    let anyPromise, fields = opened promise

    let initial =
        given [ for target, _ in voting.Recorded -> target, after system.Initial target ]

    let recorded = given [ for target, value in voting.Recorded -> target, last value ]

    let reports (values: Term -> Term) : Term =
        conj
            [
                for name, field in fields do
                    if not (values field).ReadsState then
                        equal name (values field)
            ]

    let voted =
        [ anyPromise; lower (fst (opened voting.Vote)); isBelow voting lower id ]

    let request = last voting.Request

    [
        always [ anyPromise ] (hasPromised voting)
        always [ anyPromise ] (disj [ reports initial; exists request.Free (conj [ request; reports recorded ]) ])
        always (reports initial :: voted) no
        always (reports recorded :: voted) (neg (isBelow voting last lower))
    ]

/// `size` is a quorum of the program, for its measure and threshold.
let private argumentFor (system: TransitionSystem) (voting: Voting) (size: Term) : Argument =
    let quorum (counts: Term) : Term =
        atLeast (measureOf size) voting.Me (conj [ voting.Role; counts ]) size.Arguments[1]

    let request = voting.Request
    let fields = (isRequested voting).Free

    let rival, higher =
        another (List.except voting.Ballot request.Free), another request.Free

    let value = List.except voting.Ballot fields

    let withValue (other: Term -> Term) : Term =
        substitute [ for var in value -> var, other (variable var) ] (isRequested voting)

    let isPossible = quorum (disj [ voteFor voting voting.Ballot; voting.IsFree ])
    let promise = promiseOf system voting

    let statementOf (atom: Term) : Symbol =
        symbolsOf atom |> List.find _.Meaning.IsPublished

    {
        Chosen =
            {
                Holes = fields
                Body = conj [ quorum (voteFor voting fields); isRequested voting ]
            }
        Vote = statementOf voting.Vote
        Promise = Option.map statementOf promise
        Main = always [ request; higher request; isBelow voting id higher; isPossible ] (withValue higher)
        Others =
            always [ request; rival request ] (conj [ for var in value -> equal (variable var) (rival (variable var)) ])
            :: always [ request ] (quorum (hasPromised voting))
            :: List.collect (promiseLemmas system voting) (Option.toList promise)
            |> List.filter (fun lemma -> lemma <> yes && isExpressible lemma)
    }

/// One for each way to vote and each size of a quorum.
let argumentsOf (system: TransitionSystem) : Argument list =
    let sizes =
        system.Steps
        |> List.collect (fun step -> step.Guard :: step.Evidence :: [ for _, update in step.Updates -> update.Value ])
        |> List.collect subterms
        |> List.filter (fun term ->
            term.Op.IsAtLeast
            && isRigid term.Arguments[1]
            && not term.Arguments[1].Op.IsNumber)
        |> List.distinctBy (fun quorum -> measureOf quorum, quorum.Arguments[1])

    [
        for voting in votingsOf system do
            yield! List.map (argumentFor system voting) sizes
    ]
    |> List.filter (_.Main >> isExpressible)
