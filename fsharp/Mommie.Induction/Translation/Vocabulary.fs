/// The symbols of one program.
module internal Mommie.Induction.Vocabulary

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas

/// The fields of a record that a binder keeps after a multivalent pattern.
let partFields (program: Program) (record: string) (names: string list) : Binder list =
    program.FieldsOf record
    |> List.filter (fun field -> List.contains field.Name names)

let rec sortOf (program: Program) (declared: Type) : Sort =
    match declared with
    | TBool -> Sort.Bool
    | TInt -> Sort.Int
    | TString -> Sort.Text
    | TPrincipal
    | TRole _ -> Sort.Principal
    | TBottom -> Sort.Bottom
    | TOpaque name -> Sort.Opaque name
    | TEnum name
    | TSum(name, _) -> Sort.Enum name
    | TRecord name -> Sort.Record name
    | TPart(record, names) -> Sort.Tuple [ for field in partFields program record names -> sortOf program field.Type ]
    | TTuple items -> Sort.Tuple(List.map (sortOf program) items)
    | TOption item -> Sort.Option(sortOf program item)
    | TSet item -> Sort.Set(sortOf program item)
    | TSeq item -> Sort.Seq(sortOf program item)
    | TMap(key, value) -> Sort.Map(sortOf program key, sortOf program value)
    | TDigest named -> Sort.Digest(sortOf program named)

/// None for a sort that is not a datatype.
let constructorsOf (program: Program) (sort: Sort) : Constructor list =
    let named (fields: (string * Sort) list) (label: string) : Constructor =
        {
            Sort = sort
            Label = label
            Fields = fields
        }

    match sort with
    | Sort.Record name ->
        [
            named [ for field in program.FieldsOf name -> field.Name, sortOf program field.Type ] name
        ]
    | Sort.Enum name ->
        match program.FindEnum name with
        | { Cases = []; Members = members } -> List.map (named []) members
        | { Cases = cases } ->
            [
                for case in cases -> named [ for field, held in case.Payload -> field, sortOf program held ] case.Label
            ]
    | Sort.Tuple items -> [ tupleOf items ]
    | Sort.Option item -> [ nilOf item; someOf item ]
    | Sort.Digest item -> [ junkOf item; digestOf item ]
    | _ -> []

/// A case of an ENUM.
let caseOf (program: Program) (sort: Sort) (label: string) : Constructor =
    constructorsOf program sort |> List.find (fun case -> case.Label = label)

/// The cases with fields, if the sort is that of an ENUM.
let casesWithFields (program: Program) (sort: Sort) : Constructor list =
    if sort.IsEnum then
        constructorsOf program sort |> List.filter (_.Fields.IsEmpty >> not)
    else
        []

/// The fields of a record or tuple.
let components (program: Program) (value: Term) : Term list =
    fieldsBy (List.exactlyOne (constructorsOf program value.Sort)) value

let private untyped (meaning: Meaning) (result: Sort) (arguments: Term list) : Term =
    apply (Symbol(meaning, arguments |> List.map _.Sort, result, [])) arguments

/// `types` ends with the result's, unless the symbol is a relation.
let private typed (program: Program) (meaning: Meaning) (parameters: Type list) (result: Type) : Symbol =
    Symbol(meaning, List.map (sortOf program) parameters, sortOf program result, parameters @ [ result ])

let hasRole (role: string) (principal: Term) : Term =
    untyped (Meaning.Role role) Sort.Bool [ principal ]

let roleSize (role: string) : Term =
    untyped (Meaning.RoleSize role) Sort.Int []

let roleAt (role: string) (index: Term) : Term =
    untyped (Meaning.RoleAt role) Sort.Principal [ index ]

let roleIndex (role: string) (principal: Term) : Term =
    untyped (Meaning.RoleIndex role) Sort.Int [ principal ]

let rolePosition (role: string) (principal: Term) : Term =
    untyped (Meaning.RolePosition role) Sort.Int [ principal ]

let byzantine (principal: Term) : Term =
    untyped Meaning.Byzantine Sort.Bool [ principal ]

let mayCrash (principal: Term) : Term =
    untyped Meaning.MayCrash Sort.Bool [ principal ]

let text (literal: string) : Term =
    untyped (Meaning.Text literal) Sort.Text []

let nonlinear (meaning: Meaning) (a: Term) (b: Term) : Term = untyped meaning Sort.Int [ a; b ]

let quorumSizesArePositive: Term =
    untyped Meaning.QuorumSizesArePositive Sort.Bool []

let passInOrder (program: Program) : Term =
    let assumed = program.Clock.Assumed |> List.map (fun o -> o.Shorter, o.Longer)
    untyped (Meaning.PassInOrder(List.sort (List.distinct assumed))) Sort.Bool []

let contains (collection: Term) (item: Term) : Term =
    untyped Meaning.Contains Sort.Bool [ collection; item ]

let length (sequence: Term) : Term =
    untyped Meaning.Length Sort.Int [ sequence ]

let isLeast (set: Term) : Term = untyped Meaning.Least Sort.Bool [ set ]

let digest (value: Term) : Term =
    construct (digestOf value.Sort) [ value ]

/// The strict part of EXTENDS.
let isAbove (descendant: Term) (ancestor: Term) : Term =
    match descendant.Sort with
    | Sort.Digest(Sort.Record record) -> untyped (Meaning.Above record) Sort.Bool [ descendant; ancestor ]
    | other -> invalidArg (nameof descendant) $"{sortName other} has no parents"

let extends (descendant: Term) (ancestor: Term) : Term =
    disj [ equal descendant ancestor; isAbove descendant ancestor ]

let private extended =
    System.Runtime.CompilerServices.ConditionalWeakTable<Program, Set<string>>()

/// The record types to which some formula applies EXTENDS.
let extendedRecords (program: Program) : Set<string> =
    let find (_: Program) : Set<string> =
        set
            [
                for e in Walk.visited (fun visitor -> Walk.program visitor program) do
                    match e.Node with
                    | Binary(BinaryOp.Extends, { Type = TDigest(TRecord record) }, _) -> record
                    | _ -> ()
            ]

    extended.GetValue(program, find)

let private ordering =
    System.Runtime.CompilerServices.ConditionalWeakTable<Program, bool ref>()

/// Whether some expression compares tuples, or chooses by a key.
let ordersTuples (program: Program) : bool =
    let find (_: Program) : bool ref =
        Walk.visited (fun visitor -> Walk.program visitor program)
        |> Seq.exists (fun e ->
            match e.Node with
            | BuiltinCall((Builtin.Compare _ | Builtin.Choice _), _) -> true
            | _ -> false)
        |> ref

    ordering.GetValue(program, find).Value

let unknown (id: int) (sort: Sort) (arguments: Term list) : Term =
    untyped (Meaning.Unknown(id, false)) sort arguments

let lookup (collection: Term) (key: Term) : Term =
    match collection.Sort with
    | Sort.Map(_, value)
    | Sort.Seq value -> untyped Meaning.Lookup value [ collection; key ]
    | other -> invalidArg (nameof collection) $"{sortName other} has no keys"

/// The role and those of which it is a subset.
let rec ancestry (program: Program) (role: string) : string list =
    let declared = program.FindRole role
    role :: (declared.Parent |> Option.toList |> List.collect (ancestry program))

/// Membership names the parent roles too, which is how the counting rules recognise subsets.
let inRole (program: Program) (role: string) (principal: Term) : Term =
    conj [ for name in ancestry program role -> hasRole name principal ]

/// The roles with a FAULTS clause of this kind.
let faultyRoles (program: Program) (kind: FaultKind) : string list =
    [
        for fault in program.Faults do
            if fault.Kind = kind then
                fault.Role
    ]

/// Whether a principal of this type may be Byzantine.
let mayBeByzantine (program: Program) (declared: Type) : bool =
    let root (role: string) : string = List.last (ancestry program role)

    faultyRoles program FaultKind.Byzantine
    |> List.exists (fun faulty ->
        match declared with
        | TRole role -> root role = root faulty
        | _ -> true)

let isByzantine (program: Program) (declared: Type) (principal: Term) : Term =
    if mayBeByzantine program declared then
        byzantine principal
    else
        no

/// The principal runs the role's NODE.
let runsNode (program: Program) (role: string) (principal: Term) : Term =
    conj
        [
            inRole program role principal
            neg (isByzantine program (TRole role) principal)
        ]

let constantOf (program: Program) (name: string) : Term =
    let declared = program.Constants |> List.find (fun constant -> constant.Name = name)
    apply (typed program (Meaning.Constant name) [] declared.Type) []

let pureSymbol (program: Program) (declared: Extern) : Symbol =
    typed
        program
        (Meaning.Pure declared.Name)
        (declared.Parameters |> List.map _.Type)
        (defaultArg declared.Result TBool)

/// Whether a SEQ variable is a length and items, and small intermediate values get names too. Inference expects neither.
let isFlat (program: Program) : bool = program.Proof.IsSome

/// The arguments that select a variable's owner.
let ownerOf (role: string) (node: 'a) : 'a list =
    if role = SharedRole then [] else [ node ]

/// The variables of a role's NODE, or the shared ghosts.
let variablesOf (program: Program) (role: string) : Variable list =
    if role = SharedRole then
        Proofs.shared program
    else
        (program.FindNode role).Variables

/// A relation for a SET, a function of the key for a MAP or a flat SEQ, and a function of the node alone otherwise. The ghost of an
/// order of deadlines is a relation between two nodes.
let variableSymbol (program: Program) (role: string) (declared: Variable) : Symbol =
    let symbol (parameters: Type list) : Type -> Symbol =
        typed program (Meaning.Variable(role, declared.Name)) (ownerOf role (TRole role) @ parameters)

    match declared.Type with
    | TSet(TTuple nodes) when Deadlines.isOrderGhost declared.Name ->
        typed program (Meaning.Outlasts declared.Name) nodes TBool
    | TSet item -> symbol [ item ] TBool
    | TMap(key, value) -> symbol [ key ] value
    | TSeq item when isFlat program -> symbol [ TInt ] item
    | other -> symbol [] other

let keysSymbol (program: Program) (role: string) (name: string) (key: Type) : Symbol =
    typed program (Meaning.Keys(role, name)) (ownerOf role (TRole role) @ [ key ]) TBool

let countSymbol (program: Program) (role: string) (name: string) : Symbol =
    typed program (Meaning.Count(role, name)) (ownerOf role (TRole role)) TInt

let historySort: Sort = Sort.Opaque Proofs.History
let emptyHistory: Term = untyped Meaning.EmptyHistory historySort []

let restoresFaithfully (saves: string) (restores: string) : Term =
    untyped (Meaning.RestoresFaithfully(saves, restores)) Sort.Bool []

/// Whether the proof speaks of histories. Otherwise the results of EXTERNs that are not PURE are arbitrary.
let hasHistories (program: Program) : bool =
    program.Nodes
    |> List.exists (fun node -> Proofs.adds program node.Role Proofs.History)

/// The first argument is the history. Nothing is assumed of the result, not even its roles.
let resultOf (program: Program) (declared: Extern) (arguments: Term list) : Term =
    untyped (Meaning.ResultOf declared.Name) (sortOf program (defaultArg declared.Result TBool)) arguments

let historyAfter (name: string) (arguments: Term list) : Term =
    untyped (Meaning.HistoryAfter name) historySort arguments

let startedSymbol (program: Program) (role: string) : Symbol =
    typed program (Meaning.Started role) [ TRole role ] TBool

/// None where refraction adds nothing to the guard. An instance that could fire again without effect is not due, so the proof of a
/// PROPERTY keeps those too.
let firedSymbol (program: Program) (node: Node) (transition: Transition) : Symbol option =
    let memory = Refraction.memory (fun _ -> false) program node transition

    if
        memory.IsKept
        || memory.IsIdempotent && not program.Pursued.IsEmpty
        || node.Variables
           |> List.exists (fun v -> v.Name = transition.Name && Proofs.isFirings program node.Role v)
    then
        let instance = instanceBinders transition |> List.map _.Type
        Some(typed program (Meaning.Fired(node.Role, transition.Name)) (TRole node.Role :: instance) TBool)
    else
        None

/// Each PUBLISH of a record, with the role that runs it.
let publishersOf (program: Program) (record: string) : (string * Publish) list =
    [
        for node in program.Nodes do
            for publish in Walk.publishesOf node do
                if publish.RecordType = record then
                    node.Role, publish
    ]

let publishedSymbol (program: Program) (record: string) : Symbol =
    typed program (Meaning.Published record) (TPrincipal :: (program.FieldsOf record |> List.map _.Type)) TBool

/// Whether a set that is made of such parts alone is the same at every node in every state.
let isConstantPart (part: Expr) : bool =
    part.Node.IsRoleSet
    || part.Node.IsConstant
    || part.Node.IsBinary
    || part.Node.IsSetLiteral

/// A set that includes the verifiers and is the same at every issuer in every state.
let rec private fixedSuperset (verifiers: Expr) : Expr option =
    match verifiers.Node with
    | Binary(BinaryOp.Minus, everybody, _) -> fixedSuperset everybody
    | _ -> Some verifiers |> Option.filter (Walk.all >> Seq.forall isConstantPart)

let private addressedRecords =
    System.Runtime.CompilerServices.ConditionalWeakTable<Program, Set<string>>()

/// The records of which some formula names a verifier.
let private namedVerifiers (program: Program) : Set<string> =
    let found = ResizeArray<string>()

    Walk.program
        { Walk.nothing with
            Pattern =
                fun pattern ->
                    if pattern.Verifier.IsAddressee then
                        found.Add pattern.Record
        }
        program

    Set found

/// A superset of the principals to whom every PUBLISH of a record broadcasts it, if there is one. A superset only adds
/// steps, but would change the meaning of a formula that names a verifier.
let audienceOf (program: Program) (record: string) : Expr option =
    match publishersOf program record |> List.map (snd >> _.Verifiers) |> List.distinct with
    | _ when addressedRecords.GetValue(program, namedVerifiers).Contains record -> None
    | [ verifiers ] -> fixedSuperset verifiers
    | _ -> None

/// None if the record is broadcast or never published.
let addressedSymbol (program: Program) (record: string) : Symbol option =
    if (audienceOf program record).IsSome || (publishersOf program record).IsEmpty then
        None
    else
        let fields = program.FieldsOf record |> List.map _.Type
        Some(typed program (Meaning.Addressed record) (TPrincipal :: TPrincipal :: fields) TBool)

/// Whether the record is that of a RELAY or GOSSIP. No trigger or formula can name one, so it is no part of the state.
let isCarrier (program: Program) (record: string) : bool =
    program.Records
    |> List.exists (fun declared -> declared.Name = record && declared.Origin.IsCarrier)

/// Every symbol of the program's state.
let stateSymbols (program: Program) : Symbol list =
    let ofVariables (role: string) : Symbol list =
        [
            for declared in variablesOf program role do
                variableSymbol program role declared

                match declared.Type with
                | TMap(key, _) -> keysSymbol program role declared.Name key
                | TSeq _ when isFlat program -> countSymbol program role declared.Name
                | _ -> ()
        ]

    [
        yield! ofVariables SharedRole
        for node in program.Nodes do
            yield! ofVariables node.Role

            if node.Init.IsSome then
                startedSymbol program node.Role

            yield! List.choose (firedSymbol program node) node.Transitions
        for record in program.Records |> List.filter (_.Origin.IsCarrier >> not) do
            publishedSymbol program record.Name
            yield! Option.toList (addressedSymbol program record.Name)
    ]

/// Every symbol that carries types of the program.
let typedSymbols (program: Program) : Symbol list =
    stateSymbols program
    @ List.collect (fun (constant: Constant) -> symbolsOf (constantOf program constant.Name)) program.Constants
    @ (program.Externs |> List.filter _.Kind.IsPure |> List.map (pureSymbol program))
