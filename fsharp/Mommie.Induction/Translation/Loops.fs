/// What a FOREACH does to the variables that it writes.
module internal Mommie.Induction.Loops

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Values
open Mommie.Induction.Context

type private BinaryOp = Mommie.Core.Syntax.Tree.BinaryOp

/// The statements and all those inside them, ghost code included.
let rec statementsOf (body: Statement list) : Statement list =
    [
        for statement in Walk.statements body do
            match statement.Node with
            | Annotation(GhostCode code) -> yield! statementsOf code
            | _ -> yield statement
    ]

/// The variable that a statement writes. A call of an EXTERN writes the history, if there is one.
let writtenBy (env: Env) (statement: Statement) : string option =
    match statement.Node with
    | Assign(name, _)
    | AssignAt(name, _, _) -> Some name
    | LocalExtern _
    | CallExtern _ -> historyOf env |> Option.map (fun _ -> Proofs.History)
    | _ -> None

/// `e` of `x <- x UNION e`.
let addedTo (name: string) (value: Expr) : Expr option =
    match value.Node with
    | Binary(BinaryOp.Union, { Node = Variable target }, added) when target = name -> Some added
    | _ -> None

let private writesTo (env: Env) (body: Statement list) (name: string) : Statement list =
    statementsOf body |> List.filter (writtenBy env >> (=) (Some name))

/// A loop's only write to the variable is an assignment, and it reads the variable nowhere but in `x <- x UNION e`.
let isAccumulator (env: Env) (node: Node) (body: Statement list) (name: string) : bool =
    let expressions =
        Walk.visited (fun visitor -> List.iter (Walk.statement visitor) body)

    let readsIndirectly (e: Expr) : bool =
        match e.Node with
        | NodeVariable(_, _, other) -> other = name
        | CallNodeFunction _ -> (Reads.atNode node [ e ]).Contains(Reads.Source.Variable name)
        | _ -> false

    let direct =
        expressions |> List.filter (fun e -> e.Node = Variable name) |> List.length

    not (List.exists readsIndirectly expressions)
    && match writesTo env body name with
       | [ { Node = Assign(_, value) } ] when (addedTo name value).IsSome -> direct = 1
       | [ { Node = Assign _ | AssignAt _ } ] -> direct = 0
       | _ -> false

/// Whether each of the loop's writes to the variable is `x <- x UNION e`.
let onlyGrows (env: Env) (body: Statement list) (name: string) : bool =
    writesTo env body name
    |> List.forall (fun statement ->
        match statement.Node with
        | Assign(_, value) -> (addedTo name value).IsSome
        | _ -> false)

/// The constant that every iteration adds to the variable, if nothing else in the loop writes it.
let private strideOf (env: Env) (body: Statement list) (name: string) : int64 option =
    let isCounter (e: Expr) : bool = e.Node = Variable name

    match writesTo env body name with
    | [ {
            Node = Assign(_, { Node = Binary(op, a, b) })
        } as only ] when body |> List.exists (fun top -> obj.ReferenceEquals(top, only)) ->
        match op, a.Node, b.Node with
        | BinaryOp.Add, _, IntLiteral stride when isCounter a -> Some stride
        | BinaryOp.Add, IntLiteral stride, _ when isCounter b -> Some stride
        | BinaryOp.Subtract, _, IntLiteral stride when isCounter a && stride > 0L -> Some -stride
        | _ -> None
    | _ -> None

/// The value of a variable that carries values between iterations, after `count` of them if the loop is ordered. A counter is
/// exact, and a map that is only assigned at keys keeps those it had. The rest is arbitrary.
let carried
    (env: Env)
    (loop: Statement, body: Statement list)
    (count: Term option)
    (name: string, entry: Value)
    : Value =
    let unknown () : Value =
        let construct = $"{name} (which this FOREACH reads or writes more than once)"

        if (Proofs.invariantsOf body).IsEmpty then
            Scalar(approximate env loop.Span construct (sortOfValue entry))
        else
            Scalar(arbitrary env (sortOfValue entry))

    match count, strideOf env body name with
    | Some iterations, Some stride -> Scalar(add (termOf entry) (scale stride iterations))
    | _ when writesTo env body name |> List.forall _.Node.IsAssignAt ->
        let later, keys = unknown (), domainOf entry
        Entries(lambda "k" keys.Parameter.Sort (fun k -> disj [ keys.At k; (domainOf later).At k ]), valuesOf later)
    | _ -> unknown ()

/// That each conjunct of the invariant is defined, and then that each is true. `entry` is the environment before the loop.
let private holds (entry: Env) (env: Env) (visited: Value) (invariant: LoopInvariant) : (Term * Expr) list =
    let log = Log env.Log.NextUnknown

    let olds =
        [ for name, read in invariant.Olds -> name, Expressions.translate entry read ]

    let inner =
        binding
            ((invariant.Visited.Name, visited) :: olds)
            { env with
                Log = log
                Path = []
                IsQuiet = false
            }

    let translate (before: Env) (conjunct: Expr) : ((Term * Expr) list * (Term * Expr)) * Env =
        log.Obligations.Clear()
        let value = Expressions.formula before conjunct

        let defined =
            [
                for o in log.Obligations ->
                    forall (List.except env.Scope o.Variables) (implies o.Path o.Condition), conjunct
            ]

        (defined, (value, conjunct)), assuming value before

    let defined, values =
        List.mapFold translate inner (Walk.conjuncts invariant.Maintained)
        |> fst
        |> List.unzip

    env.Log.Approximations.AddRange log.Approximations
    List.concat defined @ values

/// That a ghost's value is one of its type.
let hasType (program: Program) (declared: Types.Type) (value: Value) : Term =
    let typed = Background.wellTyped program

    match declared with
    | Types.TSet item -> everyMember (domainOf value) (typed item)
    | Types.TSeq item -> everyMember (domainOf value) ((valuesOf value).At >> typed item)
    | Types.TMap(key, item) ->
        everyMember (domainOf value) (fun k -> conj [ typed key k; typed item ((valuesOf value).At k) ])
    | other -> typed other (termOf value)

/// What a loop maintains, given the environment at some point and what has been visited by then.
type Maintenance =
    {
        Name: string
        At: Mommie.Core.Text.Span
        /// the variables that a written invariant names
        Reads: Set<string>
        /// the formula, and its parts by the conjuncts that were written
        Holds: Env -> Value -> Term * (Term * Expr) list
    }

/// The loop's written invariants. If it carries ghosts of the proof file, the first says that they keep their types.
let maintenanceOf
    (entry: Env)
    (node: Node)
    (loop: Statement, body: Statement list)
    (carried: string list)
    : Maintenance list =
    let ghosts =
        Proofs.shared entry.Program
        @ List.filter (fun (v: Variable) -> Proofs.adds entry.Program node.Role v.Name) node.Variables
        |> List.filter (fun ghost -> List.contains ghost.Name carried)

    let typed (env: Env) (_: Value) : Term =
        conj
            [
                for ghost in ghosts -> hasType env.Program ghost.Type env.Variables[ghost.Name]
            ]

    [
        if typed entry (Scalar yes) <> yes then
            yield
                {
                    Name = Claims.LoopGhostTypes
                    At = loop.Span
                    Reads = Set.empty
                    Holds = fun env visited -> typed env visited, []
                }
        for invariant in Proofs.invariantsOf body ->
            {
                Name = invariant.Label
                At = invariant.Maintained.Span
                Reads =
                    set
                        [
                            for e in Walk.all invariant.Maintained do
                                match e.Node with
                                | Variable name
                                | NodeVariable(_, _, name) -> name
                                | _ -> ()
                        ]
                Holds =
                    fun env visited ->
                        let parts = holds entry env visited invariant
                        conj (List.map fst parts), parts
            }
    ]
