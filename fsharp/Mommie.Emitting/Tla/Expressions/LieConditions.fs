/// The WHERE conditions of a pattern, translated over one name per field, with the structure that prunes a record before it is complete.
module internal Mommie.Core.Tla.LieConditions

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope

type private MExpr = Mommie.Core.Model.Tree.Expr

/// A condition on the fields of a record.
[<NoEquality; NoComparison>]
type Condition =
    {
        Whole: Expr
        MayFail: bool
        Shape: Shape
    }

/// How a condition can be taken apart.
and [<NoEquality; NoComparison; RequireQualifiedAccess>] Shape =
    /// `relaxed name`: a weaker condition that does not read the name, if there is a cheap one
    | Leaf of relaxed: (string -> Expr option)
    | Both of Condition * Condition
    | Either of Condition * Condition
    /// `\A element \in set : body`, where the body does not read the set
    | Members of set: string * element: string * body: Expr

/// What a condition is translated with.
[<NoEquality; NoComparison>]
type Translator =
    {
        Expr: Scope -> MExpr -> Expr
        /// the record, made of the names of its fields
        Record: Expr
        /// the names around the pattern, which an inlined FUNCTION must not bind again
        Outer: Set<string>
    }

/// A quorum without the equalities that read the name. Its candidates come from honest issuers, so it is cheap to refute.
let private relaxed (t: Translator) (s: Scope) (e: MExpr) (name: string) : Expr option =
    match e.Node with
    | Known({
                Issuer = AtLeast _ | ExactlyMany _
                Binder = None
                Is = []
                Where = []
            } as p) ->
        let relax (f: FieldConstraint) : FieldConstraint =
            match f with
            | Equals value when
                not (Evaluated.mayFailForSome s.Emission.Program value)
                && uses name (t.Expr s value)
                ->
                Univalent
            | other -> other

        let weaker =
            Known
                { p with
                    Fields = List.map relax p.Fields
                }

        Some(t.Expr s { e with Node = weaker }) |> Option.filter (uses name >> not)
    | _ -> None

/// The FUNCTION that the expression calls, with the arguments.
let private callee (s: Scope) (e: MExpr) : (Mommie.Core.Model.Tree.Function * MExpr list) option =
    match e.Node with
    | CallFunction(name, args) -> Some(s.Emission.Program.FindFunction name, args)
    // An assigned variable stands for an expression, whose names the body might capture.
    | CallNodeFunction(role, name, args) when s.Assigned.IsEmpty && not s.Called ->
        Some(nodeFunction s.Emission role name, args)
    | _ -> None

/// Translates a condition. FUNCTIONs applied to the record are inlined.
let rec translate (t: Translator) (s: Scope) (e: MExpr) : Condition =
    let condition (whole: Expr) (shape: Shape) : Condition =
        {
            Whole = whole
            MayFail = Evaluated.mayFailForSome s.Emission.Program e
            Shape = shape
        }

    let leaf (whole: Expr) : Condition =
        condition whole (Shape.Leaf(relaxed t s e))

    let either (a: Condition) (b: Condition) : Condition =
        condition (disj [ a.Whole; b.Whole ]) (Shape.Either(a, b))

    match e.Node with
    | Binary(BinaryOp.And, a, b) ->
        let a, b = translate t s a, translate t s b
        condition (conj [ a.Whole; b.Whole ]) (Shape.Both(a, b))
    | Binary(BinaryOp.Or, a, b) -> either (translate t s a) (translate t s b)
    | Binary(BinaryOp.Implies, a, b) -> either (translate t s { a with Node = Unary(UnaryOp.Not, a) }) (translate t s b)
    | Quantified(Quantifier.Forall, [ _ ], _) ->
        match t.Expr s e with
        | Forall([ { Name = element; Set = Name set } ], body) as whole when not (uses set body) ->
            condition whole (Shape.Members(set, element, body))
        | whole -> leaf whole
    | _ ->
        callee s e
        |> Option.bind (fun (f, args) -> inlined t s f args)
        |> Option.defaultWith (fun () -> leaf (t.Expr s e))

/// The body of a FUNCTION with the arguments substituted, if one of them is the record and no name is captured.
and private inlined
    (t: Translator)
    (s: Scope)
    (f: Mommie.Core.Model.Tree.Function)
    (args: MExpr list)
    : Condition option =
    let isRecord (a: MExpr) : bool =
        match a.Node with
        | Local name -> s.Locals.TryFind name = Some t.Record
        | _ -> false

    if
        not (List.exists isRecord args)
        || List.exists (Evaluated.mayFailForSome s.Emission.Program) args
    then
        None
    else
        let values = List.map (t.Expr s) args
        let locals = List.zip (f.Parameters |> List.map _.Name) values |> Map.ofList

        if values |> List.exists (boundNames >> Set.isEmpty >> not) then
            None
        else
            Some(translate t { s with Locals = locals } f.Body)
            |> Option.filter (fun body -> Set.isEmpty (Set.intersect (boundNames body.Whole) t.Outer))

/// The conjuncts, in the order of evaluation.
let rec conjuncts (c: Condition) : Condition list =
    match c.Shape with
    | Shape.Both(a, b) -> conjuncts a @ conjuncts b
    | Shape.Leaf _
    | Shape.Either _
    | Shape.Members _ -> [ c ]

/// Those of the names that the condition reads, in the order in which it needs them.
let rec needs (names: string list) (c: Condition) : string list =
    let readBy (e: Expr) : string list = List.filter (free e).Contains names

    match c.Shape with
    | Shape.Leaf _ -> readBy c.Whole
    | Shape.Both(a, b)
    | Shape.Either(a, b) -> List.distinct (needs names a @ needs names b)
    | Shape.Members(set, _, body) -> readBy body @ readBy (Name set)
