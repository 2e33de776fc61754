/// Every place at which a node can use a statement, with conditions that hold whenever the statement makes a difference there.
module internal Mommie.Core.Semantics.Growth.Uses

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics.Growth.Inlining

/// WHEN, ANDWHEN, UNLESS, KNOWN or CITING. The conditions are in normal form and concern the state before the firing. In them, the
/// record is `subject` and its issuer ISSUER.
type Use =
    {
        Record: string
        Conditions: Expr list
        Span: Span
        /// the transition, if the use is its WHEN or ANDWHEN
        Triggers: Transition option
    }

/// The statement under consideration. It is named after its type, which no local name can be.
let subject (record: string) : Expr = make (TRecord record) (Local record)

let private isUnivalent (demanded: FieldConstraint) : bool =
    match demanded with
    | Equals _
    | Univalent -> true
    | Multivalent
    | MultivalentBind _
    | MultivalentSame _ -> false

/// A pattern, with unknowns for one statement that matches it.
type private Matched =
    {
        Pattern: Pattern
        Issuer: Expr
        Fields: (Binder * Expr) list
    }

    member this.Whole: Expr =
        make (TRecord this.Pattern.Record) (MakeRecord(this.Pattern.Record, List.map snd this.Fields))

    member this.Agreed: (Binder * Expr) list =
        List.zip this.Fields this.Pattern.Fields
        |> List.filter (snd >> isUnivalent)
        |> List.map fst

/// A place in a node's code.
type private Context =
    {
        Inliner: Inliner
        Scope: Scope
        Holds: Expr list
    }

    member this.Normal(e: Expr) : Expr = this.Inliner.Normalise(this.Scope, e)

    member this.Assume(conditions: Expr list) : Context =
        { this with
            Holds = this.Holds @ conditions
        }

    member this.Bind(name: string, value: Expr) : Context =
        { this with
            Scope = this.Scope.Bind(name, value)
        }

let private start (inliner: Inliner) : Context =
    {
        Inliner = inliner
        Scope = topLevel
        Holds = []
    }

let private matched (inliner: Inliner) (p: Pattern) : Matched =
    {
        Pattern = p
        Issuer = inliner.Unknown TPrincipal
        Fields = [ for f in inliner.Program.FieldsOf p.Record -> f, inliner.Unknown f.Type ]
    }

let private bindPattern (cx: Context) (m: Matched) : Context =
    let valueOf (b: Binder) =
        match m.Pattern.Issuer, b.Type with
        | OneOf(issuer, _), _ when issuer.Name = b.Name -> m.Issuer
        | _ when m.Pattern.Binder |> Option.forall (fun record -> record.Name <> b.Name) -> cx.Inliner.Unknown b.Type
        | _, TPart _ -> make b.Type (Tuple(List.map snd m.Agreed))
        | _ -> m.Whole

    patternBinders m.Pattern
    |> List.fold (fun (inner: Context) b -> inner.Bind(b.Name, valueOf b)) cx

/// What a pattern's issuer slot and field constraints demand.
let private constraints (cx: Context) (m: Matched) : Expr list =
    [
        match m.Pattern.Issuer with
        | ThePrincipal e -> test BinaryOp.Equal m.Issuer (cx.Normal e)
        | _ -> ()

        for (_, field), demanded in List.zip m.Fields m.Pattern.Fields do
            match demanded with
            | Equals e -> test BinaryOp.Equal field (cx.Normal e)
            | _ -> ()

        for e in m.Pattern.Is do
            if e.Type = m.Whole.Type then
                test BinaryOp.Equal m.Whole (cx.Normal e)
    ]

/// In a pattern's WHERE, the binder is one issuer's whole record.
let private inWhere (cx: Context) (m: Matched) : Context =
    let scope = { cx.Scope with Issuer = Some m.Issuer }

    m.Pattern.Binder
    |> Option.fold (fun (inner: Context) b -> inner.Bind(b.Name, m.Whole)) { cx with Scope = scope }

let private demands (cx: Context) (m: Matched) : Expr list =
    constraints cx m @ List.map (inWhere cx m).Normal m.Pattern.Where

/// Equates unknowns with the fields of a record or of its univalent part.
let private identify (inliner: Inliner) (record: Expr) (fields: (Binder * Expr) list) : Expr list =
    [
        for f, value in fields -> test BinaryOp.Equal value (inliner.Field(record, f))
    ]

let private isIssuer (m: Matched) : Expr =
    test BinaryOp.Equal m.Issuer (make TPrincipal Issuer)

let private generate (cx: Context) (g: Generator) : Context =
    let item = cx.Inliner.Unknown g.Binder.Type

    let isMember =
        match g.Source.Type with
        | TSet _ -> [ test BinaryOp.In item (cx.Normal g.Source) ]
        | _ -> []

    cx.Assume(isMember).Bind(g.Binder.Name, item)

let rec private inExpr (cx: Context) (e: Expr) : Use list =
    let under (condition: Expr) = inExpr (cx.Assume [ condition ])

    match e.Node with
    | Known p -> fst (inPattern cx p [])
    | Binary((BinaryOp.And | BinaryOp.Implies), a, b) -> inExpr cx a @ under (cx.Normal a) b
    | Binary(BinaryOp.Or, a, b) -> inExpr cx a @ under (negate (cx.Normal a)) b
    | IfThenElse(c, a, b) -> inExpr cx c @ under (cx.Normal c) a @ under (negate (cx.Normal c)) b
    | Let(b, value, body) ->
        inExpr cx value
        @ inExpr (cx.Bind(b.Name, cx.Inliner.Named(cx.Scope, value))) body
    | Quantified(_, generators, body) -> inQualifiers cx (List.map Generate generators) [ body ]
    | Choose(g, body) -> inQualifiers cx [ Generate g ] [ body ]
    | SetComprehension(item, qualifiers) -> inQualifiers cx qualifiers [ item ]
    | MapComprehension(key, value, qualifiers) -> inQualifiers cx qualifiers [ key; value ]
    | CallNodeFunction(_, name, args) ->
        let f = cx.Inliner.Node.FindFunction name
        let scope = cx.Inliner.Enter(cx.Scope, f, args)
        List.collect (inExpr cx) args @ inExpr { cx with Scope = scope } f.Body
    | _ -> List.collect (inExpr cx) (Walk.children e)

and private inQualifiers (cx: Context) (qualifiers: Qualifier list) (heads: Expr list) : Use list =
    match qualifiers with
    | [] -> List.collect (inExpr cx) heads
    | Generate g :: rest -> inExpr cx g.Source @ inQualifiers (generate cx g) rest heads
    | Condition c :: rest -> inExpr cx c @ inQualifiers (cx.Assume [ cx.Normal c ]) rest heads
    | (FromKnown p | FromPublished p) :: rest ->
        // The next condition filters the matches, unless it can fail: an evaluation error would make a difference.
        let filters =
            match rest with
            | Condition c :: _ -> Walk.conjuncts c |> List.takeWhile Mommie.Core.Semantics.Totality.total
            | _ -> []

        let uses, inside = inPattern cx p filters
        uses @ inQualifiers inside rest heads

/// The uses of a pattern and within it, and the context in which its names are bound.
and private inPattern (outer: Context) (p: Pattern) (filters: Expr list) : Use list * Context =
    let m = matched outer.Inliner p
    let cx = bindPattern outer m
    let inside = cx.Assume(demands cx m)

    let identity = isIssuer m :: identify cx.Inliner (subject p.Record) m.Fields

    let own: Use =
        {
            Record = p.Record
            Conditions = identity @ inside.Holds @ List.map cx.Normal filters
            Span = p.Span
            Triggers = None
        }

    own :: within cx m, inside

/// The uses in a pattern's own expressions.
and private within (cx: Context) (m: Matched) : Use list =
    let where = inWhere (cx.Assume(constraints cx m)) m

    List.collect (inExpr cx) (Walk.patternExprs { m.Pattern with Where = [] })
    @ inQualifiers where (List.map Condition m.Pattern.Where) []

let rec private inCitation (cx: Context) (citation: Citation) : Use list =
    match citation with
    | CitePattern p -> fst (inPattern cx p [])
    | CiteForall([], inner) -> inCitation cx inner
    | CiteForall(g :: rest, inner) -> inExpr cx g.Source @ inCitation (generate cx g) (CiteForall(rest, inner))

let private assign (cx: Context) (variable: string) (value: Expr) : Context =
    let variables = cx.Scope.Variables.Add(variable, value)

    { cx with
        Scope = { cx.Scope with Variables = variables }
    }

/// The variables that the statements assign become unknown.
let private forget (cx: Context) (body: Statement list) : Context =
    let assigned = assignedBy body

    cx.Inliner.Node.Variables
    |> List.filter (fun v -> assigned.Contains v.Name)
    |> List.fold (fun inner v -> assign inner v.Name (cx.Inliner.Unknown v.Type)) cx

let rec private inBody (entry: Context) (body: Statement list) : Use list =
    let step (cx: Context) (s: Statement) =
        let next =
            match s.Node with
            | LocalValue(b, e) -> cx.Bind(b.Name, cx.Inliner.Named(cx.Scope, e))
            | LocalExtern(b, _, _) -> cx.Bind(b.Name, cx.Inliner.Unknown b.Type)
            | Assign(name, e) -> assign cx name (cx.Inliner.Named(cx.Scope, e))
            | _ -> forget cx [ s ]

        inStatement cx s, next

    List.mapFold step entry body |> fst |> List.concat

and private inStatement (cx: Context) (s: Statement) : Use list =
    let isGhost (name: string) =
        cx.Inliner.Node.Variables |> List.exists (fun v -> v.Ghost && v.Name = name)

    let direct () =
        List.collect (inExpr cx) (Walk.statementExprs s)

    match s.Node with
    | Assign(name, _)
    | AssignAt(name, _, _) when isGhost name -> []
    | If(c, yes, no) ->
        direct ()
        @ inBody (cx.Assume [ cx.Normal c ]) yes
        @ inBody (cx.Assume [ negate (cx.Normal c) ]) no
    | ForEach(b, source, body) ->
        direct ()
        @ inBody (forget (generate cx { Binder = b; Source = source }) body) body
    | PublishStatement p -> direct () @ List.collect (inCitation cx) p.Citing
    | Retire p ->
        let m = matched cx.Inliner p
        within (bindPattern cx m) m
    | _ -> direct ()

/// Equates the unknowns of a trigger's pattern with the names of the instance.
let private instanceNames (inliner: Inliner) (m: Matched) : Expr list =
    [
        match m.Pattern.Issuer with
        | OneOf(b, _) -> test BinaryOp.Equal m.Issuer (make b.Type (Local b.Name))
        | _ -> ()

        match m.Pattern.Binder with
        | Some b -> yield! identify inliner (make b.Type (Local b.Name)) m.Agreed
        | None -> ()
    ]

/// A trigger's patterns, the context in which its names are bound, and that in which its patterns have matched as well.
let private enterTrigger (inliner: Inliner) (t: Transition) : Matched list * Context * Context =
    let patterns = List.map (matched inliner) t.When
    let named = List.fold bindPattern (start inliner) patterns

    let picks =
        [
            for g in t.Picks do
                match g.Source.Type with
                | TSet _ -> test BinaryOp.In (make g.Binder.Type (Local g.Binder.Name)) (named.Normal g.Source)
                | _ -> ()
        ]

    patterns,
    named,
    named.Assume(
        List.collect (instanceNames inliner) patterns
        @ List.collect (demands named) patterns
        @ picks
    )

let private enabled (cx: Context) (t: Transition) : Context =
    cx.Assume(t.Where |> Option.toList |> List.map cx.Normal)

/// Conditions that hold whenever the transition is enabled, in which the names of its instance stand for themselves.
let trigger (inliner: Inliner) (t: Transition) : Expr list =
    let _, _, cx = enterTrigger inliner t
    (enabled cx t).Holds

let private inTransition (inliner: Inliner) (t: Transition) : Use list =
    let patterns, named, chosen = enterTrigger inliner t
    let cx = enabled chosen t

    // The statements of a quorum live and die together: dropping some of them could change the order of firings.
    let asTrigger (m: Matched) : Use list =
        let identity =
            match m.Pattern.Issuer with
            | AnyIssuer
            | ThePrincipal _
            | OneOf _ -> [ isIssuer m ]
            | _ -> []

        // A pattern over several types uses a statement of each, by the fields that they share. Its last field is in none of them.
        let agreed =
            if m.Pattern.Originals.IsEmpty then
                m.Agreed
            else
                m.Agreed
                |> List.filter (fun (f, _) -> f.Name <> (fst (List.last m.Fields)).Name)

        [
            for record in Views.typesOf m.Pattern ->
                {
                    Record = record
                    Conditions = identity @ identify inliner (subject record) agreed @ cx.Holds
                    Span = m.Pattern.Span
                    Triggers = Some t
                }
        ]

    [
        yield! List.collect asTrigger patterns
        yield! List.collect (within named) patterns
        yield! t.Picks |> List.collect (fun g -> inExpr named g.Source)
        yield! t.Where |> Option.toList |> List.collect (inExpr chosen)
        yield! t.Unless |> Option.toList |> List.collect (fun p -> fst (inPattern cx p []))
        yield! t.Delay |> Option.bind _.Times |> Option.toList |> List.collect (inExpr cx)
        yield! inBody cx t.Body
    ]

/// The uses in a node's transitions. Nothing is collected before INIT has run, and a generated node does not evaluate UNTIL.
let ofNode (inliner: Inliner) : Use list =
    List.collect (inTransition inliner) inliner.Node.Transitions

/// What a RETIRE demands of a statement. The names of the body around it stand for themselves.
let retired (inliner: Inliner) (p: Pattern) : Expr list =
    let m = matched inliner p
    let cx = bindPattern (start inliner) m
    isIssuer m :: identify inliner (subject p.Record) m.Fields @ demands cx m
