/// Combines a program with its proof file. Lemmas become INVARIANTs, ghosts become variables, and bodies get annotations.
module Mommie.Core.Typing.ProofFiles

open Mommie.Core.Text
open Mommie.Core.Syntax.ProofTree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Symbols

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

let private clash (reporter: Reporter) (name: S.Name) (what: string) (at: Span) : unit =
    Diagnostic.error "MOM2001" name.Span $"'{name.Text}' is already declared as {what}"
    |> Diagnostic.withMend "Choose another name."
    |> Diagnostic.withRelated at $"'{name.Text}' is declared here"
    |> reporter.Found.Add

/// Whether the name is new among the global names and those of the NODEs. Reports it otherwise.
let private isNew (reporter: Reporter) (symbols: Symbols) (nodes: NodeSymbols list) (name: S.Name) : bool =
    let taken =
        [
            for declared, at in Option.toList (symbols.Globals.TryFind name.Text) -> describe declared, at
            for declared, at in nodes |> List.choose _.Names.TryFind(name.Text) -> describeInNode declared, at
        ]

    List.truncate 1 taken
    |> List.iter (fun (what, at) -> clash reporter name what at)

    taken.IsEmpty

let private addToNode (role: string) (name: string, declared: NodeName, at: Span) (symbols: Symbols) : Symbols =
    let add (node: NodeSymbols) : NodeSymbols =
        if node.Role = role then
            { node with
                Names = node.Names.Add(name, (declared, at))
            }
        else
            node

    { symbols with
        Nodes = List.map add symbols.Nodes
    }

let private addGlobal (name: string, declared: Global, at: Span) (symbols: Symbols) : Symbols =
    { symbols with
        Globals = symbols.Globals.Add(name, (declared, at))
    }

/// A program that uses the word HISTORY for something of its own keeps it.
let private withHistories (symbols: Symbols) : Symbols =
    if
        symbols.Globals.ContainsKey Proofs.History
        || symbols.Nodes |> List.exists _.Names.ContainsKey(Proofs.History)
    then
        symbols
    else
        (addGlobal (Proofs.History, OpaqueTypeName, Span.none) symbols, symbols.Nodes)
        ||> List.fold (fun known node ->
            addToNode node.Role (Proofs.History, VariableName(Proofs.historyType, true), Span.none) known)

/// So does a program or a proof file that uses the word STARTED.
let private withStarted (symbols: Symbols) : Symbols =
    symbols.Nodes
    |> List.filter (fun node ->
        not (
            symbols.Globals.ContainsKey Proofs.Started
            || node.Names.ContainsKey Proofs.Started
        ))
    |> List.fold
        (fun known node -> addToNode node.Role (Proofs.Started, VariableName(TBool, true), Span.none) known)
        symbols

let private declare (reporter: Reporter) (symbols: Symbols) (item: Item) : Symbols =
    let typeOf (ghost: Ghost) : Type =
        Names.resolveType reporter symbols.Globals ghost.GhostType

    let addGhost (role: string) (known: Symbols) (addition: Addition) : Symbols =
        match addition with
        | Addition.Ghost g when isNew reporter known (known.Nodes |> List.filter (fun n -> n.Role = role)) g.GhostName ->
            addToNode role (g.GhostName.Text, VariableName(typeOf g, true), g.GhostName.Span) known
        | _ -> known

    match item with
    | Item.Ghost g when isNew reporter symbols symbols.Nodes g.GhostName ->
        addGlobal (g.GhostName.Text, SharedGhost(typeOf g), g.GhostName.Span) symbols
    | Item.Define(name, parameters, body, _, _) when isNew reporter symbols symbols.Nodes name ->
        addGlobal (name.Text, DefinitionName(parameters, body), name.Span) symbols
    | Item.Node(role, additions, _, _) when symbols.Nodes |> List.exists (fun n -> n.Role = role.Text) ->
        referGlobal reporter symbols.Globals role
        List.fold (addGhost role.Text) symbols additions
    | Item.Node(role, _, _, _) ->
        Diagnostic.error "MOM2704" role.Span $"the program has no NODE {role.Text}"
        |> withNames (mendName reporter (symbols.Nodes |> List.map _.Role) role.Text "Name the role of a NODE.")
        |> reporter.Found.Add

        symbols
    | _ -> symbols

let private variableOf (ctx: Context) (scope: Scope) (ghost: Ghost) : M.Variable =
    let t = silently ctx (fun () -> Names.typeOf ctx ghost.GhostType)

    {
        Name = ghost.GhostName.Text
        Type = t
        Initial =
            Expect.expectAs
                ctx
                (Expressions.infer ctx)
                (ProofForms.withHistories ctx scope)
                t
                $" for '{ghost.GhostName.Text}'"
                ghost.Start
        Ghost = true
        Stable = false
        Doc = ghost.GhostDoc
        Span = ghost.GhostSpan
    }

/// Not a ghost, so that a restart resets it.
let private historyVariable: M.Variable =
    {
        Name = Proofs.History
        Type = Proofs.historyType
        Initial = References.made Span.none Proofs.historyType (M.OpaqueAtom(Proofs.History, Proofs.NoHistory))
        Ghost = false
        Stable = false
        Doc = []
        Span = Span.none
    }

/// The lemmas that have a formula of their own, as invariants.
let private propertiesOf (ctx: Context) (program: M.Program) (proof: ProofFile) : M.Property list =
    let invariants = program.Properties |> List.filter _.IsInvariant |> List.map _.Name
    let seen = System.Collections.Generic.Dictionary<string, Span>()
    let scope = ProofForms.withHistories ctx (propertyScope false)

    [
        for item in proof.Items do
            match item with
            | Item.Lemma(_, name, _, _, _, _) when not (seen.TryAdd(name.Text, name.Span)) ->
                clash ctx.Reporter name "a lemma" seen[name.Text]
            | Item.Lemma(_, name, None, _, _, _) when not (List.contains name.Text invariants) ->
                misnamed
                    ctx
                    "MOM2704"
                    name.Span
                    $"the program has no INVARIANT '{name.Text}'"
                    (mendName ctx.Reporter invariants name.Text "Give the lemma a formula, after a colon.")
            | Item.Lemma(isCorollary, name, None, _, _, _) when
                program.Properties
                |> List.exists (fun p ->
                    p.Name = name.Text
                    && (p.Monitor.IsSome || isCorollary && StepClaims.isAboutSteps p))
                ->
                error
                    ctx
                    "MOM2704"
                    name.Span
                    $"{name.Text} is not a claim about one state"
                    "Write LEMMA for a claim with OLD. Prove a LINEARIZABLE through ghosts at its linearization points."
            | Item.Lemma(_, name, Some formula, _, doc, span) ->
                for other in program.Properties |> List.filter (fun p -> p.Name = name.Text) do
                    clash ctx.Reporter name "a property of the program" other.Span

                ({
                    Name = name.Text
                    IsInvariant = true
                    Formula = Expect.expectAs ctx (Expressions.infer ctx) scope TBool " for a lemma" formula
                    Monitor = None
                    Fair = []
                    Timely = []
                    Doc = doc
                    Span = span
                }
                : M.Property)
            | _ -> ()
    ]

let private stepsOf (program: M.Program) : string list =
    [
        for node in program.Nodes do
            yield! node.Transitions |> List.map _.Name

            if node.Init.IsSome then
                "INIT"
        yield! program.Restarts |> List.map (_.Kind >> Mommie.Core.Syntax.Spelling.faultName)
    ]

let private hintsOf
    (ctx: Context)
    (steps: string list, usable: string list)
    (goal: string)
    (hints: Hint list)
    : M.Hints =
    let expect (known: string list) (message: string) (fix: string) (name: S.Name) : string =
        if not (List.contains name.Text known) then
            misnamed ctx "MOM2705" name.Span $"{message} '{name.Text}'" (mendName ctx.Reporter known name.Text fix)

        name.Text

    let step =
        expect steps $"{goal} has no proof obligation at the step" "Name a transition. A corollary has no steps."

    let used =
        expect
            usable
            $"{goal} cannot use"
            "Name a LEMMA or a COROLLARY. A corollary uses only the corollaries before it."

    [ for hint in hints -> Option.map step hint.AtStep, List.map used hint.Used ]

/// The lemmas that come with the program's links.
let private ofLinks (program: M.Program) : string list =
    Positions.schemes program
    |> List.collect (LinkLemmas.certain program)
    |> List.map _.Name

/// A corollary may use only what precedes it, or a LEMMA. That keeps the corollaries from proving each other.
let private lemmasOf (ctx: Context) (program: M.Program) (proof: ProofFile) : M.Lemma list =
    let written =
        [
            for item in proof.Items do
                match item with
                | Item.Lemma(isCorollary, name, _, hints, _, _) -> isCorollary, name.Text, hints
                | _ -> ()
        ]

    [
        for index, (isCorollary, name, hints) in List.indexed written ->
            let usable =
                [
                    yield! ofLinks program
                    for k, (other, used, _) in List.indexed written do
                        if not isCorollary || not other || k < index then
                            used
                ]

            {
                LemmaName = name
                IsCorollary = isCorollary
                Hints = hintsOf ctx ((if isCorollary then [] else stepsOf program), usable) name hints
            }
    ]

let private usesHistories (program: M.Program) : bool =
    let rec mentions (t: Type) : bool =
        match t with
        | TSet item
        | TSeq item
        | TOption item -> mentions item
        | TMap(key, item) -> mentions key || mentions item
        | Holding items -> List.exists mentions items
        | _ -> t = Proofs.historyType

    not (List.contains Proofs.History program.OpaqueTypes)
    && (Proofs.shared program |> List.map _.Initial)
       @ Walk.visited (fun v -> Walk.program v program)
       |> List.exists (_.Type >> mentions)

let private withHistoryVariables (program: M.Program) (parts: M.ProofParts) : M.Program =
    { program with
        Nodes =
            [
                for node in program.Nodes ->
                    { node with
                        Variables = historyVariable :: node.Variables
                    }
            ]
        Proof =
            Some
                { parts with
                    NodeGhosts =
                        parts.NodeGhosts
                        + Set [ for node in program.Nodes -> node.Role, Proofs.History ]
                }
    }

/// Gives the NODE its STARTED if the proof reads that. It is not a ghost, so a restart resets it, and INIT ends by setting it.
let private withStartedVariable (program: M.Program) (node: M.Node) : M.Program =
    let isRead (walk: Walk.Visitor -> unit) (form: M.ExprNode -> bool) : bool =
        Walk.visited walk |> List.exists (_.Node >> form)

    let isOfThisRole (form: M.ExprNode) : bool =
        match form with
        | M.NodeVariable(_, role, Proofs.Started) -> role = node.Role
        | _ -> false

    let isWanted =
        (isRead (fun v -> Walk.program v program) isOfThisRole
         || isRead (fun v -> Walk.node v node) ((=) (M.Variable Proofs.Started)))
        && not (
            node.Variables @ Proofs.shared program
            |> List.exists (fun v -> v.Name = Proofs.Started)
        )
        && not (Outputs.isRecord node Proofs.Started)

    let truth (value: bool) : M.Expr =
        References.made Span.none TBool (M.BoolLiteral value)

    let statement (form: M.StatementNode) : M.Statement = { Node = form; Span = Span.none }

    let start =
        statement (M.Annotation(M.GhostCode [ statement (M.Assign(Proofs.Started, truth true)) ]))

    let extended =
        { node with
            Variables =
                node.Variables
                @ [
                    { historyVariable with
                        Name = Proofs.Started
                        Type = TBool
                        Initial = truth node.Init.IsNone
                    }
                ]
            Init = node.Init |> Option.map (fun body -> body @ [ start ])
        }

    if isWanted then
        { program with
            Nodes =
                [
                    for other in program.Nodes -> if other.Role = node.Role then extended else other
                ]
            Proof =
                program.Proof
                |> Option.map (fun parts ->
                    { parts with
                        NodeGhosts = parts.NodeGhosts.Add(node.Role, Proofs.Started)
                    })
        }
    else
        program

/// Lets a proof name the program's views and their kinds. A pattern over several types cannot say which type it has matched, and a
/// lemma about one of them has to.
let private withViews (derived: Derived) (program: M.Program) (symbols: Symbols) : Symbols =
    let declareUnion (globals: Map<string, Global * Span>) (union: M.Record) : Map<string, Global * Span> =
        let kinds =
            program.Enums
            |> List.find (fun e -> TEnum e.Name = (List.last union.Fields).Type)

        // `(A | B)` must find this record, rather than derive one under another name.
        derived.Records.Add union
        derived.Enums.Add kinds

        [
            union.Name, RecordName [ for f in union.Fields -> f.Name, f.Type ]
            kinds.Name, EnumType(kinds.Members, kinds.AsType)
            for kind in kinds.Members do
                kind, EnumMemberName kinds.Name
        ]
        |> List.fold (fun known (name, meaning) -> Map.add name (meaning, union.Span) known) globals

    { symbols with
        Globals =
            program.Records
            |> List.filter _.Origin.IsUnion
            |> List.fold declareUnion symbols.Globals
    }

/// Lets a proof name the counters of links, and their messages with positions.
let private withPositions (program: M.Program) (symbols: Symbols) : Symbols =
    let declare (known: Symbols) (scheme: Positions.Scheme) : Symbols =
        let at = scheme.Of.DeclaredAt

        [
            for record in scheme.Positioned.Values do
                addGlobal (record.Name, RecordName [ for f in record.Fields -> f.Name, f.Type ], at)
            for side in [ scheme.Senders; scheme.Receivers ] do
                for role in side.Roles do
                    addToNode role (side.Counter.Name, VariableName(side.Counter.Type, true), at)
        ]
        |> List.fold (|>) known

    List.fold declare symbols (Positions.schemes program)

let private combine (reporter: Reporter) (written: S.Program) (program: M.Program) (proof: ProofFile) : M.Program =
    // The program has been checked, so its own diagnostics are dropped.
    let symbols, declarations = Declarations.symbols (Reporter()) written
    let own = context symbols (Reporter())
    own.Derived.DeadlineStates <- program.Clock.States
    Check.functions own written |> ignore

    let visible =
        withHistories symbols |> withViews own.Derived program |> withPositions program

    let ctx =
        { own with
            Symbols =
                List.fold (declare reporter) visible proof.Items
                |> withStarted
                |> Firings.declare program
            Reporter = reporter
            Proving = Proving(Nodes = program.Nodes, IsProofFile = true)
        }

    let additions =
        [
            for item in proof.Items do
                match item with
                | Item.Node(role, inner, _, _) when symbols.Nodes |> List.exists (fun n -> n.Role = role.Text) ->
                    for addition in inner -> role.Text, addition
                | _ -> ()
        ]

    let shared =
        [
            for item in proof.Items do
                match item with
                | Item.Ghost g -> variableOf ctx (closedScope "the initial value of a shared GHOST VAR") g
                | _ -> ()
        ]

    let ghosts =
        [
            for role, addition in additions do
                match addition with
                | Addition.Ghost g ->
                    role, variableOf ctx (initialScope (ctx.Symbols.Nodes |> List.find (fun n -> n.Role = role))) g
                | _ -> ()
        ]

    let lemmas = lemmasOf ctx program proof

    let hints: string -> Hint list -> M.Hints =
        hintsOf ctx (stepsOf program, ofLinks program @ List.map (fun (lemma: M.Lemma) -> lemma.LemmaName) lemmas)

    let parts: M.ProofParts =
        {
            SharedGhosts = shared
            NodeGhosts = Set [ for role, ghost in ghosts -> role, ghost.Name ]
            Lemmas = lemmas
            Arguments = Arguments.ofFile ctx program hints proof
        }

    let isGhost (role: string) (name: string) : bool =
        parts.NodeGhosts.Contains(role, name)
        || shared |> List.exists (fun g -> g.Name = name)

    let annotator = Annotations.Annotator(ctx, additions, isGhost, hints)

    own.Proving.CodeAt <- annotator.CodeAt
    own.Proving.InvariantsAt <- annotator.InvariantsAt

    let nodes =
        [
            for declaration, names in declarations do
                let node = annotator.AtEmits(Nodes.node own declaration names)

                { node with
                    Variables =
                        node.Variables
                        @ [
                            for role, ghost in ghosts do
                                if role = node.Role then
                                    ghost
                        ]
                }
        ]
        |> Expansion.nodes own
        |> List.map (Linking.mark program.Links)

    annotator.ReportUnknownSites()

    let complete (combined: M.Program) : M.Program =
        let isLemma (p: M.Property) : bool =
            program.Properties |> List.forall (fun own -> own.Name <> p.Name)

        StepForms.refuse ctx (fun v ->
            Walk.program
                v
                { combined with
                    Properties = List.filter isLemma combined.Properties
                }

            Proofs.shared combined |> List.iter (_.Initial >> Walk.expr v))

        Check.refuseUnordered ctx combined
        Timing.checkOutlasts ctx combined (fun v -> Walk.program v combined)
        Expansion.checkClaims ctx program (fun v -> Walk.program v combined)

        let extended =
            if usesHistories combined then
                withHistoryVariables combined parts
            else
                combined

        List.fold withStartedVariable extended extended.Nodes |> Firings.record

    let ghostReads =
        Walk.visited (fun v -> List.iter (Walk.node v) nodes)
        |> List.filter _.Node.IsNodeVariable

    { program with
        Nodes = nodes
        Properties = program.Properties @ propertiesOf ctx program proof
        Proof = Some parts
    }
    |> Mommie.Core.Semantics.Lowering.withProof complete ghostReads

let private checkWith
    (reporter: Reporter)
    (written: S.Program)
    (program: M.Program)
    (proof: ProofFile)
    : M.Program option * Diagnostic list =
    if proof.Subject.Text <> program.Name then
        None,
        [
            Diagnostic.error
                "MOM2701"
                proof.Subject.Span
                $"this is a proof of {proof.Subject.Text}, and the program is {program.Name}"
            |> Diagnostic.withMend $"Write PROOF OF {program.Name}, or rename the file."
        ]
    else
        let combined = combine reporter written program proof
        let diagnostics = Check.tidy (Seq.map Check.refusePositions reporter.Found)

        (if List.exists Diagnostic.isError diagnostics then
             None
         else
             Some combined),
        diagnostics

/// The combined program, which is there exactly if no diagnostic is an error. `program` is `written`, typed.
let check (written: S.Program) (program: M.Program) (proof: ProofFile) : M.Program option * Diagnostic list =
    checkWith (Reporter()) written program proof

/// The diagnostics of `check`, for editors. The listener receives each name of the proof that was resolved.
let heard (listener: Listener) (written: S.Program) (program: M.Program) (proof: ProofFile) : Diagnostic list =
    snd (checkWith (Reporter(Listener = Some listener)) written program proof)
