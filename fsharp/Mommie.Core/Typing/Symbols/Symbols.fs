/// What the declared names of a program stand for, and what a place in it may use.
module Mommie.Core.Typing.Symbols

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// Parameters or fields, in order.
type Signature = (string * Type) list

/// What a name that the whole program sees stands for.
type Global =
    /// `Client` of `ROLE Client C`, with the name of the set
    | RoleType of set: string
    /// `C` of `ROLE Client C`, with the role's type name
    | RoleSetName of role: string
    | ConstantName of Type
    | OpaqueTypeName
    | EnumType of members: string list * Type
    | EnumMemberName of enum: string
    | ExternName of S.ExternKind * result: Type option * Signature
    | RecordName of Signature
    | FunctionName of result: Type * Signature
    | DurationName
    /// a ghost of a proof file that belongs to no node
    | SharedGhost of Type
    /// a DEFINE of a proof file
    | DefinitionName of parameters: S.Name list * body: S.Expr

/// What a name that one NODE sees stands for.
type NodeName =
    | VariableName of Type * ghost: bool
    | DeadlineName
    | InputName of Signature
    | OutputName of Signature
    | NodeFunctionName of result: Type * Signature
    | ProcedureName of Signature

/// The names of a NODE.
type NodeSymbols =
    {
        Role: string
        Names: Map<string, NodeName * Span>
    }

/// The names of a program.
type Symbols =
    {
        Parents: Parents
        Globals: Map<string, Global * Span>
        /// by role type name, in the order written
        Nodes: NodeSymbols list
    }

/// How a message calls the thing that a global name stands for.
let describe (g: Global) =
    match g with
    | RoleType _ -> "a ROLE"
    | RoleSetName _ -> "the set of a ROLE"
    | ConstantName _ -> "a CONST"
    | OpaqueTypeName -> "a TYPE"
    | EnumType _ -> "an ENUM"
    | EnumMemberName e -> $"a member of ENUM {e}"
    | ExternName _ -> "an EXTERN"
    | RecordName _ -> "a RECORD"
    | FunctionName _ -> "a FUNCTION"
    | DurationName -> "a DURATION"
    | SharedGhost _ -> "a shared GHOST VAR"
    | DefinitionName _ -> "a DEFINE"

/// How a message calls the thing that a name of a NODE stands for.
let describeInNode (n: NodeName) =
    match n with
    | VariableName(_, true) -> "a GHOST VAR"
    | VariableName(_, false) -> "a VAR"
    | DeadlineName -> "a DEADLINE"
    | InputName _ -> "an INPUT"
    | OutputName _ -> "an OUTPUT"
    | NodeFunctionName _ -> "a FUNCTION of the NODE"
    | ProcedureName _ -> "a PROCEDURE"

/// The type and the cases of an ENUM.
let casesOf (symbols: Symbols) (enum: string) : Type * Case list =
    match symbols.Globals.TryFind enum with
    | Some(EnumType(_, (TSum(_, cases) as t)), _) -> t, cases
    | Some(EnumType(members, t), _) -> t, [ for m in members -> { Case.Label = m; Payload = [] } ]
    | _ -> errorType, []

/// The case of an ENUM with this label, if it has fields.
let caseWithFields (symbols: Symbols) (enum: string) (label: string) : Case option =
    snd (casesOf symbols enum)
    |> List.tryFind (fun case -> case.Label = label && not case.Payload.IsEmpty)

/// The NODE that runs at principals of a role: its own, or that of a role it is a subset of.
let nodeOfRole (symbols: Symbols) (role: string) : NodeSymbols option =
    ancestors symbols.Parents role
    |> List.tryPick (fun r -> symbols.Nodes |> List.tryFind (fun n -> n.Role = r))

/// The type of a name that a pattern or a statement introduces. That of `q` in `q IN S == e` depends on `S`, which may
/// use names bound elsewhere in the same trigger, so it is found when first asked for.
[<NoEquality; NoComparison>]
type LocalType =
    | Now of Type
    | Later of Pending

and [<NoEquality; NoComparison>] Pending =
    {
        mutable Found: Type option
        mutable Searching: bool
        /// the search came back to this name
        mutable Cyclic: bool
        Find: unit -> Type
    }

/// A local name: how messages call it, where it was introduced, its type, and why it may not be used here, if so.
[<NoEquality; NoComparison>]
type LocalName =
    {
        What: string
        At: Span
        Type: LocalType
        Forbidden: string option
    }

/// The type of a local name, and None for one whose search came back to itself.
let localType (l: LocalName) : Type =
    match l.Type with
    | Now t -> t
    | Later p ->
        match p.Found with
        | Some t -> t
        | None when p.Searching ->
            p.Cyclic <- true
            errorType
        | None ->
            p.Searching <- true
            let t = p.Find()
            p.Searching <- false
            p.Found <- Some t
            t

/// What a MODEL's own names stand for.
type Atom =
    /// the roles whose sets list it, the topmost first
    | PrincipalName of roles: string list
    | OpaqueValue of typeName: string

/// Whether a place may do something; if not, the reason, for the message.
type Permission =
    | Allowed
    | Denied of reason: string

/// What an expression sees and may do.
[<NoEquality; NoComparison>]
type Scope =
    {
        /// the NODE around it, which gives ME its type
        Node: NodeSymbols option
        Me: Permission
        Variables: Permission
        Ghosts: Permission
        NodeFunctions: Permission
        Known: Permission
        Pure: Permission
        Reads: Permission
        /// HONEST, CORRECT, PUBLISHED, `p.x`
        Global: Permission
        Temporal: Permission
        /// NOONE as a set
        NoOne: Permission
        /// the type of ISSUER
        Issuer: Type option
        Atoms: Map<string, Atom * Span>
        Locals: Map<string, LocalName>
    }

/// What a name in the text stands for.
[<NoEquality; NoComparison>]
type Meaning =
    | OfProgram of Global
    | OfNode of role: string * NodeName
    | OfModel of Atom
    | OfScope of LocalName
    /// a field of a record
    | OfRecord of record: string
    /// an INVARIANT, a PROPERTY or a REACHABLE
    | OfProperty

/// A name where it stands, and where what it stands for is introduced. Fields and properties are found by their names.
[<NoEquality; NoComparison>]
type Use =
    {
        Name: string
        At: Span
        Declared: Span
        Meaning: Meaning
    }

/// What an editor asks of the resolution of names: each name with its meaning, and what could stand at one place.
type Listener(asked: string) =
    /// Every name that was resolved.
    member val Uses = ResizeArray<Use>()

    /// A name that the text has at the place asked about and that means nothing.
    member _.Asked = asked

    /// The names that could stand there.
    member val Candidates = ResizeArray<string>()

/// A name in a place where it needs no declaration, and means something else without one.
[<NoEquality; NoComparison>]
type OpenName =
    {
        Written: S.Name
        /// what it does without a declaration, as in "binds the issuer"
        Undeclared: string
        /// what it is declared as, and where
        Declaration: (string * Span) option
    }

/// What collects diagnostics. Looking for the nearest name compares with all of them, which a text with thousands of
/// unknown names has no use for: after the first ones no more suggestions are made.
type Reporter() =
    /// What was found so far, in the order of finding.
    member val Found = ResizeArray<Diagnostic>()

    /// How many more names may be suggested.
    member val Suggestions = 20 with get, set

    /// The names whose meaning depends on whether they are declared, in the order of typing.
    member val OpenNames: ResizeArray<OpenName> = ResizeArray()

    /// The names that needed a declaration and had none.
    member val Missing: System.Collections.Generic.HashSet<string> = System.Collections.Generic.HashSet()

    /// Who wants to know what names stand for; nobody but editors does.
    member val Listener: Listener option = None with get, set

/// The state of the typing of a program together with its proof file.
[<Sealed>]
type Proving() =
    /// Whether the text that is being typed is that of the proof file.
    member val IsProofFile: bool = false with get, set

    /// The transition, PROCEDURE or INIT whose body is being typed.
    member val Owner: string = "" with get, set

    /// The annotations for the start (true) or the end of the body at a site, given the scope there.
    member val CodeAt: bool -> string -> Scope -> M.Statement list = (fun _ _ _ -> []) with get, set

    /// The loop invariants of a site, given the scope around the loop and the type of its collection.
    member val InvariantsAt: string -> Scope -> Type -> M.Statement list = (fun _ _ _ -> []) with get, set

    /// The typed NODEs, which say who publishes each record to whom. Empty while a program's own NODEs are typed.
    member val Nodes: M.Node list = [] with get, set

    /// The DEFINEs that are being expanded, innermost first.
    member val Expanding: string list = [] with get, set

    /// The calls of DEFINEs since the outermost one began.
    member val Expansions: int = 0 with get, set

/// The declarations that the type checker adds for patterns over several types, relays and deadlines.
[<Sealed>]
type Derived() =
    /// In the order of their first use.
    member val Records: ResizeArray<M.Record> = ResizeArray()

    /// The enum of each union's last field.
    member val Enums: ResizeArray<M.Enum> = ResizeArray()

    /// The states of a DEADLINE, once one has been typed.
    member val DeadlineStates: M.Enum option = None with get, set

    /// The carriers that GOSSIP shares among transitions, by the pattern that they relay, without the values that they hold.
    member val Gossiped: System.Collections.Generic.Dictionary<M.Pattern, M.Record> =
        System.Collections.Generic.Dictionary HashIdentity.Structural

    member this.TryFind(name: string) : M.Record option =
        this.Records |> Seq.tryFind (fun r -> r.Name = name)

/// What collects diagnostics and numbers while a program is typed.
[<NoEquality; NoComparison>]
type Context =
    {
        Symbols: Symbols
        Reporter: Reporter
        /// FUNCTIONs of the program that call an EXTERN PURE, directly or not
        mutable CallPure: Set<string>
        /// FUNCTIONs of the program that only properties may call
        mutable Conditions: Map<string, M.Function>
        /// how many PUBLISH statements were typed so far
        mutable Sites: int
        /// how many subjects of MATCHes have got a name so far
        mutable Subjects: int
        /// what only the typing of a proof file needs
        Proving: Proving
        Derived: Derived
    }

    /// The diagnostics found so far.
    member ctx.Diagnostics = ctx.Reporter.Found

/// A context in which nothing has been typed yet.
let context (symbols: Symbols) (reporter: Reporter) : Context =
    {
        Symbols = symbols
        Reporter = reporter
        CallPure = Set.empty
        Conditions = Map.empty
        Sites = 0
        Subjects = 0
        Proving = Proving()
        Derived = Derived()
    }

/// Tells a listener what the name at `at` stands for.
let refer (reporter: Reporter) (name: string) (at: Span) (declared: Span) (meaning: Meaning) =
    match reporter.Listener with
    | None -> ()
    | Some listener ->
        listener.Uses.Add
            {
                Name = name
                At = at
                Declared = declared
                Meaning = meaning
            }

/// The same of a name that the whole program sees, if it is one.
let referGlobal (reporter: Reporter) (globals: Map<string, Global * Span>) (name: S.Name) =
    if reporter.Listener.IsSome then
        match Map.tryFind name.Text globals with
        | Some(g, at) -> refer reporter name.Text name.Span at (OfProgram g)
        | None -> ()

/// The same of a name of a NODE, if it is one.
let referNode (reporter: Reporter) (node: NodeSymbols) (name: S.Name) =
    if reporter.Listener.IsSome then
        match Map.tryFind name.Text node.Names with
        | Some(n, at) -> refer reporter name.Text name.Span at (OfNode(node.Role, n))
        | None -> ()

/// The same of a field of a record.
let referField (reporter: Reporter) (record: string) (name: S.Name) =
    refer reporter name.Text name.Span name.Span (OfRecord record)

/// How many uses a listener has; what is typed only to see whether it could be tells none.
let private heard (ctx: Context) =
    match ctx.Reporter.Listener with
    | Some l -> l.Uses.Count
    | None -> 0

let private forget (ctx: Context) count =
    match ctx.Reporter.Listener with
    | Some l -> l.Uses.RemoveRange(count, l.Uses.Count - count)
    | None -> ()

/// Records a diagnostic with the sentence that mends it.
let report (ctx: Context) (d: Diagnostic) = ctx.Diagnostics.Add d

/// Records an error.
let error (ctx: Context) code span message mend =
    ctx.Diagnostics.Add(Diagnostic.error code span message |> Diagnostic.withMend mend)

/// Records a warning.
let warning (ctx: Context) code span message mend =
    ctx.Diagnostics.Add(Diagnostic.warning code span message |> Diagnostic.withMend mend)

/// The value of `f` without the diagnostics it records.
let silently (ctx: Context) (f: unit -> 'a) : 'a =
    let before = ctx.Diagnostics.Count
    let told = heard ctx
    let result = f ()
    ctx.Diagnostics.RemoveRange(before, ctx.Diagnostics.Count - before)
    forget ctx told
    result

/// The value of `f` and the diagnostics it records, which are not kept.
let capture (ctx: Context) (f: unit -> 'a) : 'a * Diagnostic list =
    let before = ctx.Diagnostics.Count
    let told = heard ctx
    let result = f ()
    forget ctx told
    let found = ctx.Diagnostics.GetRange(before, ctx.Diagnostics.Count - before)
    ctx.Diagnostics.RemoveRange(before, found.Count)
    result, List.ofSeq found

/// What to do about a name that is not known: the nearest one that is, and what else may be done.
type Misnamed =
    {
        Near: string option
        Otherwise: string
    }

/// "did you mean x?", or what to do where nothing is near.
let mendName (reporter: Reporter) (candidates: string seq) (name: string) (otherwise: string) : Misnamed =
    reporter.Missing.Add name |> ignore

    match reporter.Listener with
    | Some listener when listener.Asked = name -> listener.Candidates.AddRange candidates
    | _ -> ()

    {
        Near =
            if reporter.Suggestions = 0 then
                None
            else
                reporter.Suggestions <- reporter.Suggestions - 1
                Suggest.nearest candidates name
        Otherwise = otherwise
    }

/// What to do where no other name is meant.
let advice (sentence: string) : Misnamed = { Near = None; Otherwise = sentence }

/// The same for a word that others write where we have a keyword: `true`, `null`, `Cardinality`.
let mendWord (keywords: string list) (name: string) (otherwise: unit -> Misnamed) : Misnamed =
    let upper =
        match name.ToUpperInvariant() with
        | "NULL"
        | "NONE"
        | "NOTHING" -> "NIL"
        | "SELF"
        | "THIS" -> "ME"
        | "CARDINALITY"
        | "SIZE" -> "COUNT"
        | "LENGTH" -> "LEN"
        | "NOT" -> "!"
        | upper -> upper

    if List.contains upper keywords then
        { otherwise () with Near = Some upper }
    else
        otherwise ()

/// The diagnostic, whose span is that of the name, with what to do about it.
let withNames (mend: Misnamed) (d: Diagnostic) =
    let otherwise =
        {
            Sentence = mend.Otherwise
            Fix = None
        }

    match mend.Near with
    | Some near ->
        d
        |> Diagnostic.withMend $"Did you mean '{near}'?"
        |> Diagnostic.withFix $"write {near}" d.Span near
        |> Diagnostic.orElse otherwise
    | None -> Diagnostic.orElse otherwise d

/// Records an error about a name that is not known.
let misnamed (ctx: Context) code span message (mend: Misnamed) =
    ctx.Diagnostics.Add(Diagnostic.error code span message |> withNames mend)

let private outsideNode what =
    Denied $"it needs a NODE, and {what} has no local node"

/// A scope of constants and FUNCTIONs only; `what` ("an ASSUME") is for messages.
let closedScope (what: string) : Scope =
    let no = outsideNode what

    {
        Node = None
        Me = no
        Variables = no
        Ghosts = no
        NodeFunctions = no
        Known = no
        Pure = Allowed
        Reads =
            Denied $"an EXTERN READS can be called only in a transition's body or a VAR's initial value, not in {what}"
        Global = Denied $"it can be used only in an INVARIANT or PROPERTY, not in {what}"
        Temporal = Denied $"it can be used only in a PROPERTY, not in {what}"
        NoOne = Denied $"it can be used only in an auditor slot, not in {what}"
        Issuer = None
        Atoms = Map.empty
        Locals = Map.empty
    }

/// A closed scope whose value may not depend on an EXTERN.
let constantScope (what: string) : Scope =
    { closedScope what with
        Pure = Denied $"{what} is evaluated without the application"
    }

/// A scope inside a NODE: what triggers, conditions and node FUNCTIONs may use.
let nodeScope (node: NodeSymbols) (what: string) : Scope =
    { closedScope what with
        Node = Some node
        Me = Allowed
        Variables = Allowed
        Ghosts = Denied "a GHOST VAR can be read only in an INVARIANT, a PROPERTY or an assignment to a GHOST VAR"
        NodeFunctions = Allowed
        Known = Allowed
    }

/// A body inside a NODE.
let bodyScope (node: NodeSymbols) : Scope =
    { nodeScope node "a body" with
        Reads = Allowed
    }

/// The initial value of a variable.
let initialScope (node: NodeSymbols) : Scope =
    let no =
        Denied "the initial value of a VAR cannot depend on the node's state; set it in INIT"

    { nodeScope node "the initial value of a VAR" with
        Variables = no
        Ghosts = no
        NodeFunctions = no
        Known = no
        Reads = Allowed
    }

/// An INVARIANT or a PROPERTY.
let propertyScope (temporal: bool) : Scope =
    let what = if temporal then "a PROPERTY" else "an INVARIANT"

    { closedScope what with
        Global = Allowed
        Temporal =
            if temporal then
                Allowed
            else
                Denied "an INVARIANT describes a single state"
    }

/// The same scope for what is inside an operator that asks for a value in one state.
let inOneState (scope: Scope) : Scope =
    match scope.Temporal with
    | Allowed ->
        { scope with
            Temporal =
                Denied
                    "a temporal operator must be at the top level of a PROPERTY, or under FORALL, EXISTS, LET, '!', '&&', '||', '=>', ALWAYS or EVENTUALLY"
        }
    | Denied _ -> scope
