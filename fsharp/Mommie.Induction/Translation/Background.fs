/// What holds of a term in every reachable state, by the program's types and the meaning of its symbol.
module internal Mommie.Induction.Background

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary

let private rootRoles (program: Program) : string list =
    program.Roles |> List.filter _.Parent.IsNone |> List.map _.Name

/// The principals inside a value have the roles that its type says. A recursive record is unfolded once.
let wellTyped (program: Program) (declared: Type) (value: Term) : Term =
    let rec check (unfolded: string list) (current: Type) (term: Term) : Term =
        let fields (seen: string list) (types: Type list) : Term =
            conj (List.map2 (check seen) types (components program term))

        let each (key: Type) (isKey: Term -> Term) (holds: Term -> Term) : Term =
            let var = Var("k", sortOf program key)
            forall [ var ] (implies (isKey (variable var)) (holds (variable var)))

        match current with
        | TRole role -> inRole program role term
        | TPrincipal -> disj [ for role in rootRoles program -> hasRole role term ]
        | TRecord name when not (List.contains name unfolded) ->
            fields (name :: unfolded) (program.FieldsOf name |> List.map _.Type)
        | TPart(record, names) -> fields unfolded (partFields program record names |> List.map _.Type)
        | TTuple items -> fields unfolded items
        // The fields of the other cases are unspecified, and their roles may be empty.
        | TSum(_, cases) ->
            conj
                [
                    for case in cases do
                        let built = caseOf program term.Sort case.Label

                        implies
                            (isBuiltBy built term)
                            (conj (List.map2 (check unfolded) case.Types (fieldsBy built term)))
                ]
        | TOption item ->
            let sort = sortOf program item

            disj
                [
                    equal term (construct (nilOf sort) [])
                    check unfolded item (select (someOf sort) 0 term)
                ]
        | TSet item -> each item (contains term) (check unfolded item)
        | TSeq item -> each TInt (within (number 0L) (length term)) (lookup term >> check unfolded item)
        | TMap(key, item) ->
            each key (contains term) (fun k -> conj [ check unfolded key k; check unfolded item (lookup term k) ])
        | _ -> yes

    check [] declared value

/// Some value has the type. A role may be empty, and then nothing is a member of it, or holds one.
let private hasValues (program: Program) (declared: Type) : Term =
    let hasMembers (role: string) : Term = atMost (number 1L) (roleSize role)

    let rec check (unfolded: string list) (current: Type) : Term =
        match current with
        | TRole role -> hasMembers role
        | TPrincipal -> disj (List.map hasMembers (rootRoles program))
        | TRecord name when not (List.contains name unfolded) ->
            conj [ for field in program.FieldsOf name -> check (name :: unfolded) field.Type ]
        | TPart(record, names) -> conj [ for field in partFields program record names -> check unfolded field.Type ]
        | TTuple items -> conj (List.map (check unfolded) items)
        | TSum(_, cases) -> disj [ for case in cases -> conj (List.map (check unfolded) case.Types) ]
        | _ -> yes

    check [] declared

let private roleFacts (program: Program) (role: string) (principal: Term) : Term =
    match ancestry program role with
    | _ :: parent :: _ -> hasRole parent principal
    | _ ->
        conj
            [
                for other in List.except [ role ] (rootRoles program) -> neg (hasRole other principal)
            ]

let private coveredBy (program: Program) (kind: FaultKind) (principal: Term) : Term =
    disj [ for role in faultyRoles program kind -> hasRole role principal ]

/// What follows if a relation holds of its arguments.
let private consequences (program: Program) (symbol: Symbol) (arguments: Term list) : Term =
    let typedRest () : Term =
        conj (List.map2 (wellTyped program) symbol.Types[1 .. arguments.Length - 1] arguments.Tail)

    match symbol.Meaning, arguments with
    | Meaning.Role role, [ principal ] -> roleFacts program role principal
    | Meaning.Byzantine, [ principal ] -> coveredBy program FaultKind.Byzantine principal
    | Meaning.MayCrash, [ principal ] ->
        conj
            [
                coveredBy program FaultKind.Crash principal
                neg (isByzantine program TPrincipal principal)
            ]
    | Meaning.Outlasts ghost, nodes ->
        conj (List.map2 (Orders.isRunning program) (Orders.deadlinesOf program ghost) nodes)
    | (Meaning.Variable(SharedRole, _) | Meaning.Keys(SharedRole, _)), [ item ] ->
        wellTyped program symbol.Types.Head item
    | (Meaning.Variable(role, _) | Meaning.Keys(role, _) | Meaning.Fired(role, _)), node :: _ ->
        conj [ runsNode program role node; typedRest () ]
    | Meaning.Published record, issuer :: _ ->
        conj
            [
                disj [ for role, _ in publishersOf program record -> runsNode program role issuer ]
                typedRest ()
            ]
    | Meaning.Addressed record, issuer :: _ :: fields -> apply (publishedSymbol program record) (issuer :: fields)
    | Meaning.Above _, [ descendant; ancestor ] -> neg (equal descendant ancestor)
    | _ -> yes

let private typeOf (program: Program) (role: string) (name: string) : Type =
    (variablesOf program role |> List.find (fun declared -> declared.Name = name)).Type

/// Whether a variable's symbol is the relation of a SET, as opposed to a function with Boolean values.
let isSetVariable (program: Program) (role: string) (name: string) : bool = (typeOf program role name).IsTSet

/// Where the symbol of a variable that is not a SET has a value that the variable's type describes.
let private isDefinedAt (program: Program) (role: string, name: string) (arguments: Term list) : Term =
    let owner = List.truncate (ownerOf role ()).Length arguments
    let isOwner = conj (List.map (runsNode program role) owner)

    match typeOf program role name with
    | TMap(key, _) -> apply (keysSymbol program role name key) arguments
    | TSeq _ when isFlat program ->
        conj
            [
                isOwner
                within (number 0L) (apply (countSymbol program role name) owner) (List.last arguments)
            ]
    | _ -> isOwner

/// Restoring what a READS has returned gives the history at which it was read, if the program uses the two as a pair.
let private restoration (program: Program) (name: string) (history: Term) (saved: Term) : Term =
    conj
        [
            for pair in Restoration.pairsOf program do
                if pair.Saves = name then
                    implies
                        (restoresFaithfully name pair.Restores)
                        (equal (historyAfter pair.Restores [ saved ]) history)
        ]

let private applicationFacts (program: Program) (symbol: Symbol) (term: Term) : Term =
    let typedResult () : Term =
        match Orders.tryDeadline program term with
        | Some deadline -> disj (List.map (equal term) (Orders.statesOf program deadline))
        | None -> wellTyped program (List.last symbol.Types) term

    match symbol.Meaning, List.ofArray term.Arguments with
    | Meaning.Constant _, _ -> typedResult ()
    // The fact is asserted of calls that no run makes too, so it must not say that a result exists.
    | Meaning.Pure _, arguments ->
        let typedArguments =
            List.map2 (wellTyped program) symbol.Types[.. arguments.Length - 1] arguments

        implies (conj (hasValues program (List.last symbol.Types) :: typedArguments)) (typedResult ())
    | Meaning.Variable(role, name), arguments when not (isSetVariable program role name) ->
        implies (isDefinedAt program (role, name) arguments) (typedResult ())
    | Meaning.ResultOf name, [ history ] -> restoration program name history term
    | Meaning.RoleAt role, [ index ] ->
        implies
            (within (number 0L) (roleSize role) index)
            (conj [ hasRole role term; equal (roleIndex role term) index ])
    | Meaning.RolePosition role, [ principal ] ->
        implies
            (hasRole role principal)
            (conj [ within (number 0L) (roleSize role) term; equal (roleAt role term) principal ])
    | (Meaning.Length | Meaning.Count _), _ -> atMost (number 0L) term
    | Meaning.Remainder, [ _; divisor ] -> implies (less (number 0L) divisor) (within (number 0L) divisor term)
    | _, arguments when symbol.Result.IsBool -> implies term (consequences program symbol arguments)
    | _ -> yes

/// A formula that holds of a ground term. It mentions only simpler facts, so applying this repeatedly ends.
/// It must not inspect the term's arguments: the cache of obligations applies it to placeholders.
let factsAbout (program: Program) (term: Term) : Term =
    match term.Op with
    | Op.Apply symbol -> applicationFacts program symbol term
    | _ -> yes
