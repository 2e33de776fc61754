/// Expressions. An undefined one has an unspecified value, and an obligation that says it is not evaluated.
module internal Mommie.Induction.Expressions

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Values
open Mommie.Induction.Context

type private BinaryOp = Mommie.Core.Syntax.Tree.BinaryOp
type private Builtin = Mommie.Core.Syntax.Tree.Builtin
type private UnaryOp = Mommie.Core.Syntax.Tree.UnaryOp

/// The bound variables of generators and patterns, what they satisfy, and the environment inside them.
type Range =
    {
        Vars: Var list
        Condition: Term
        Inner: Env
    }

let private narrow (vars: Var list) (condition: Term) (locals: (string * Value) list) (range: Range) : Range =
    {
        Vars = range.Vars @ vars
        Condition = conj [ range.Condition; condition ]
        Inner = range.Inner |> under vars |> binding locals |> assuming condition
    }

/// The variables for a member of a set, and the member. A tuple has one for each component, so that matching can bind them.
let private unpacked (env: Env) (name: string) (sort: Sort) : Var list * Term =
    match sort with
    | Sort.Tuple items when isFlat env.Program ->
        let vars = items |> List.mapi (fun index item -> Var($"{name}.{index + 1}", item))
        vars, construct (tupleOf items) (List.map variable vars)
    | _ ->
        let var = Var(name, sort)
        [ var ], variable var

/// Whether the node has received a match that is available. One that is sure, it has.
let private received (env: Env) : Term =
    if env.Sure.IsSome then yes else arbitrary env Sort.Bool

/// The entries agree wherever their keys are equal.
let requireFunctional
    (env: Env)
    (span: Span)
    (failure: string)
    (vars: Var list)
    (condition: Term)
    (key: Term)
    (item: Term)
    : unit =
    let others = List.map renamed vars
    let copy = substitute (List.zip vars (List.map variable others))
    let clash = conj [ condition; copy condition; equal key (copy key) ]
    require env span failure (forall (vars @ others) (implies clash (equal item (copy item))))

let rec translate (env: Env) (e: Expr) : Value =
    Mommie.Proof.Interruption.poll ()
    let sort = sortOf env.Program e.Type
    let value = natural env sort e
    // INTERSECT has the narrower type of its operands, but its members are compared in the wider one.
    coerce (joinSorts sort (sortOfValue value)) value

/// The expression as a term of the given sort.
and termAt (env: Env) (sort: Sort) (e: Expr) : Term = termOf (coerce sort (translate env e))

and formula (env: Env) (e: Expr) : Term = termAt env Sort.Bool e

and private natural (env: Env) (sort: Sort) (e: Expr) : Value =
    match e.Node with
    | IntLiteral value -> Scalar(number value)
    | BoolLiteral value -> Scalar(truth value)
    | StringLiteral literal -> Scalar(text literal)
    | Nil -> Scalar(construct (nilOf Sort.Bottom) [])
    | EnumMember(_, name) -> Scalar(construct (caseOf env.Program sort name) [])
    | Me -> Scalar env.Me
    | Issuer -> Scalar env.Issuer
    | NoOneSet
    | AnyoneSet -> emptyOf sort
    | RoleSet role -> Members(lambda "p" Sort.Principal (inRole env.Program role))
    | Constant name -> Scalar(constantOf env.Program name)
    | Local name -> env.Locals[name]
    | Variable name -> env.Variables[name]
    | NodeVariable(who, role, name) ->
        let node = termAt env Sort.Principal who
        require env e.Span $"reading {name} of a Byzantine node" (runsNode env.Program role node)

        let before =
            stateBy env.Read env.Program role (variablesOf env.Program role |> List.find (_.Name >> (=) name)) node

        if env.Role = Some role then
            either (equal node env.Me) env.Variables[name] before
        else
            before
    | OpaqueAtom(Mommie.Core.Model.Proofs.History, _) when hasHistories env.Program -> Scalar emptyHistory
    | CallFunction(name, arguments) -> inlined env env.Program.Functions name arguments
    | CallNodeFunction(role, name, arguments) -> inlined env (env.Program.FindNode role).Functions name arguments
    | CallPure(name, arguments) ->
        let symbol = pureSymbol env.Program (env.Program.FindExtern name)
        Scalar(apply symbol (List.map2 (termAt env) symbol.Parameters arguments))
    | CallReads(name, arguments) ->
        let declared = env.Program.FindExtern name

        match arguments, historyOf env with
        | history :: rest, _ when rest.Length = declared.Parameters.Length ->
            let given = termAt env historySort history :: argumentsOf env declared rest

            Scalar(
                if sort = historySort then
                    historyAfter name given
                else
                    resultOf env.Program declared given
            )
        | _, Some history -> Scalar(resultOf env.Program declared (history :: argumentsOf env declared arguments))
        | _, None ->
            arguments |> List.iter (translate env >> ignore)
            Scalar(approximate env e.Span $"the result of {name}" sort)
    | BuiltinCall(Builtin.Closure, [ start; steps ]) ->
        let first = domainOf (coerce sort (translate env start))
        Traversals.closure env.Program first (tableOf env first.Parameter.Sort steps)
    | BuiltinCall(Builtin.Sort, [ keys ]) ->
        Traversals.sorted env e.Span (tableOf env (valuesOf (emptyOf sort)).Body.Sort keys)
    | BuiltinCall(Builtin.Compare op, a :: b :: orders) ->
        let integers (key: Expr) : Term list =
            OrderedKeys.integers env.Program orders (termAt env (sortOf env.Program key.Type) key)

        Scalar(OrderedKeys.comparison op (integers a) (integers b))
    | BuiltinCall(Builtin.Choice which,
                  ({
                       Type = Mommie.Core.Model.Types.TMap(_, key)
                   } as keys) :: orders) ->
        let table = tableOf env sort keys

        let integers (item: Term) : Term list =
            OrderedKeys.integers env.Program orders (termOf (coerce (sortOf env.Program key) (table.Entry item)))

        Scalar(OrderedKeys.extreme env e.Span which table.Keys integers)
    | BuiltinCall(Builtin.Old, [ read ]) -> translate { env with Read = apply } read
    | BuiltinCall(Builtin.Restarting, _) -> Scalar(truth env.IsRestarting)
    | BuiltinCall(name, arguments) -> Operators.builtin env e name arguments.Head (List.map (translate env) arguments)
    | Unary(UnaryOp.Not, operand) -> Scalar(neg (formula env operand))
    | Unary(UnaryOp.Negate, operand) -> Scalar(scale -1L (termAt env Sort.Int operand))
    | Binary(op, left, right) -> operation env e op left right
    | Let(binder, value, body) -> translate (binding [ (binder.Name, translate env value) ] env) body
    | IfThenElse(condition, whenTrue, whenFalse) ->
        let test = formula env condition

        unify (translate (assuming test env) whenTrue) (translate (assuming (neg test) env) whenFalse)
        ||> either test
    | Quantified _
    | Choose _
    | SetComprehension _
    | MapComprehension _
    | Known _
    | Published _ -> quantified env e
    | _ -> data env sort e

/// The map of a CLOSURE, SORT, GREATEST or LEAST. That of a comprehension is not stored, so that its values stay formulas.
and private tableOf (env: Env) (item: Sort) (map: Expr) : Traversals.Table =
    match map.Node with
    | MapComprehension({ Node = Local name }, value, [ Generate generator ]) when name = generator.Binder.Name ->
        let keys = domainOf (coerce (Sort.Set item) (translate env generator.Source))
        let key = Var(name, item)

        let inner =
            env
            |> under [ key ]
            |> binding [ (name, Scalar(variable key)) ]
            |> assuming (keys.At(variable key))

        let entry = translate inner value

        {
            Keys = keys
            Entry = fun x -> mapTerms (substitute [ (key, x) ]) entry
        }
    | _ ->
        let whole = translate env map

        {
            Keys = domainOf (coerce (Sort.Set item) (Members(domainOf whole)))
            Entry = fun x -> snd (Operators.entryAt whole (Scalar x))
        }

and argumentsOf (env: Env) (declared: Extern) (arguments: Expr list) : Term list =
    List.map2 (fun (parameter: Binder) -> termAt env (sortOf env.Program parameter.Type)) declared.Parameters arguments

and private inlined (env: Env) (functions: Function list) (name: string) (arguments: Expr list) : Value =
    let declared = functions |> List.find (fun candidate -> candidate.Name = name)

    let bind (parameter: Binder) (argument: Expr) : string * Value =
        parameter.Name, coerce (sortOf env.Program parameter.Type) (translate env argument)

    translate (binding (List.map2 bind declared.Parameters arguments) env) declared.Body

and private operation (env: Env) (e: Expr) (op: BinaryOp) (left: Expr) (right: Expr) : Value =
    match op with
    | BinaryOp.And ->
        let first = formula env left
        Scalar(conj [ first; formula (assuming first env) right ])
    | BinaryOp.Or ->
        let first = formula env left
        Scalar(disj [ first; formula (assuming (neg first) env) right ])
    | BinaryOp.Implies ->
        let first = formula env left
        Scalar(implies first (formula (assuming first env) right))
    | _ -> Operators.binary env e.Span op (translate env left) (translate env right)

/// Builds or takes apart a record, tuple or collection.
and private data (env: Env) (sort: Sort) (e: Expr) : Value =
    let fieldOf (whole: Expr) (index: int) : Value =
        match termOf (translate env whole) with
        | term when term.Sort.IsBottom -> Scalar term
        | term -> Scalar(List.item index (components env.Program term))

    let entry (failure: string) (collection: Expr) (key: Expr) : Value =
        let isPresent, value =
            Operators.entryAt (translate env collection) (translate env key)

        require env e.Span failure isPresent
        value

    match e.Node, sort with
    | (MakeRecord(_, fields) | Tuple fields), _ ->
        let constructor = List.head (constructorsOf env.Program sort)
        Scalar(construct constructor (List.map2 (snd >> termAt env) constructor.Fields fields))
    | With(whole, changes), _ ->
        let change (index: int) (old: Term) : Term =
            changes
            |> List.tryFindBack (fun (_, changed, _) -> changed = index)
            |> Option.fold (fun _ (_, _, value) -> termAt env old.Sort value) old

        let fields = components env.Program (termAt env sort whole) |> List.mapi change
        Scalar(construct (List.head (constructorsOf env.Program sort)) fields)
    | Field(whole, _, index), _ -> fieldOf whole index
    | TupleItem(whole, position), _ -> fieldOf whole (position - 1)
    | MapAt(map, key), _ -> entry "a key that the map lacks" map key
    | SeqAt(sequence, index), _ -> entry "an index that the sequence lacks" sequence index
    | SetLiteral items, Sort.Set item ->
        let terms = List.map (termAt env item) items
        Members(lambda "x" item (fun x -> disj (List.map (equal x) terms)))
    | SeqLiteral items, Sort.Seq item ->
        let entries =
            items
            |> List.mapi (fun index value -> number (int64 index), termAt env item value)

        Elements(number (int64 items.Length), lambda "k" Sort.Int (listed item entries))
    | MapLiteral pairs, Sort.Map(key, item) ->
        let entries = [ for k, value in pairs -> termAt env key k, termAt env item value ]
        let agree ((k, value): Term * Term) : Term = equal (listed item entries k) value
        require env e.Span "two values for one key" (conj (List.map agree entries))

        Entries(
            lambda "k" key (fun k -> disj (List.map (fst >> equal k) entries)),
            lambda "k" key (listed item entries)
        )
    | _ -> Scalar(approximate env e.Span "this expression" sort)

/// The value of the first entry with this key.
and private listed (item: Sort) (entries: (Term * Term) list) (key: Term) : Term =
    match entries with
    | [] -> undefined item
    | [ _, value ] -> value
    | (first, value) :: rest -> ite (equal key first) value (listed item rest key)

and private quantified (env: Env) (e: Expr) : Value =
    let over (qualifiers: Qualifier list) : Range = rangeOf env qualifiers

    match e.Node with
    | Quantified(quantifier, generators, body) ->
        let range = over (List.map Generate generators)
        let inner = formula range.Inner body

        if quantifier.IsExists then
            Scalar(exists range.Vars (conj [ range.Condition; inner ]))
        else
            Scalar(forall range.Vars (implies range.Condition inner))
    | Choose(generator, body) ->
        let range = over [ Generate generator ]
        let test = formula range.Inner body

        let among (condition: Term) : Lambda =
            match range.Vars with
            | [ only ] -> { Parameter = only; Body = condition }
            | vars -> image vars condition (termOf range.Inner.Locals[generator.Binder.Name])

        let candidates = among (conj [ range.Condition; test ])

        let rivals =
            Operators.rivalsOf env.Program range.Vars range.Condition test
            |> Option.map among

        require env e.Span "CHOOSE of nothing" (isInhabited (defaultArg rivals candidates))
        require env e.Span "CHOOSE of several values" (Operators.hasAtMostOne candidates)

        match rivals with
        | Some set -> Scalar(specified candidates.Parameter (implies (isInhabited set) candidates.Body))
        | None -> Scalar(choose candidates.Parameter candidates.Body)
    | SetComprehension(item, qualifiers) ->
        let range = over qualifiers
        Members(image range.Vars range.Condition (termOf (translate range.Inner item)))
    | MapComprehension(key, item, qualifiers) ->
        let range = over qualifiers

        let k, value =
            termOf (translate range.Inner key), termOf (translate range.Inner item)

        requireFunctional env e.Span "two values for one key" range.Vars range.Condition k value
        graph range.Vars range.Condition k value
    | Known pattern ->
        let range =
            fst (matched Patterns.localsOf Patterns.Source.Available pattern (over []))

        Scalar(conj [ received env; exists range.Vars range.Condition ])
    | Published pattern ->
        let range =
            fst (matched Patterns.localsOf Patterns.Source.Published pattern (over []))

        Scalar(exists range.Vars range.Condition)
    | _ -> invalidArg (nameof e) "the expression binds no names"

/// The matches, and the condition under which they are finitely many.
and private matched
    (localsOf: Program -> Patterns.Match -> (string * Value) list)
    (asked: Patterns.Source)
    (pattern: Pattern)
    (range: Range)
    : Range * Term =
    let source =
        if range.Inner.IsLater && asked.IsAvailable then
            Patterns.Source.Future
        else
            asked

    let m = Patterns.declare range.Inner.Program pattern

    let named =
        narrow (Patterns.variablesOf m) yes (localsOf range.Inner.Program m) range

    let conditions = Patterns.conditions translate named.Inner source false m
    narrow [] (conj [ conditions.Statements; conditions.Equalities ]) [] named, conditions.IsFinite

/// A node holds any subset of what is available, chosen afresh for each KNOWN.
and rangeOf (env: Env) (qualifiers: Qualifier list) : Range =
    // A set must be finite even where it is undefined, since MIN and MAX are specified wherever they occur.
    let finite (matches: Range, isFinite: Term) : Range = narrow [] isFinite [] matches

    let qualify (range: Range) (qualifier: Qualifier) : Range =
        match qualifier with
        | Generate generator ->
            let members = domainOf (translate range.Inner generator.Source)
            let vars, item = unpacked range.Inner generator.Binder.Name members.Parameter.Sort
            narrow vars (members.At item) [ (generator.Binder.Name, Scalar item) ] range
        | Condition condition -> narrow [] (formula range.Inner condition) [] range
        | FromPublished pattern -> finite (matched Patterns.boundedLocalsOf Patterns.Source.Published pattern range)
        | FromKnown pattern ->
            let available =
                finite (matched Patterns.boundedLocalsOf Patterns.Source.Available pattern range)

            narrow [] (received available.Inner) [] available

    List.fold
        qualify
        {
            Vars = []
            Condition = yes
            Inner = env
        }
        qualifiers
