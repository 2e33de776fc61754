/// MATCH, as an expression and in a body. Both become the IFs that `Cases` describes.
module internal Mommie.Core.Typing.Matches

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Names
open Mommie.Core.Typing.Expect
open Mommie.Core.Typing.References

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// The beginning of an arm.
[<NoEquality; NoComparison>]
type private Head =
    {
        /// whether the subject is of the arm's case
        Applies: M.Expr
        Named: (M.Binder * M.Expr) list
        Inner: Scope
    }

let private spanOf (arm: S.Arm) : Span =
    match arm with
    | S.Arm.Case(label, _) -> label.Span
    | S.Arm.Else at -> at

/// Reports the cases without an arm, and the arms that nothing reaches.
let private checkCoverage (ctx: Context) (subject: M.Expr) (cases: Case list) (arms: S.Arm list) : unit =
    let step (left: Case list) (arm: S.Arm) : Case list =
        let taken, rest =
            left
            |> List.partition (fun case ->
                match arm with
                | S.Arm.Case(label, _) -> label.Text = case.Label
                | S.Arm.Else _ -> true)

        match arm with
        | S.Arm.Case(label, _) when cases |> List.forall (fun case -> case.Label <> label.Text) ->
            mendName
                ctx.Reporter
                (cases |> List.map _.Label)
                label.Text
                $"""Its cases are: {cases |> List.map caseShape |> String.concat ", "}."""
            |> misnamed ctx "MOM2114" label.Span $"ENUM {show subject.Type} has no case '{label.Text}'"
        | _ when taken.IsEmpty ->
            error
                ctx
                "MOM2115"
                (spanOf arm)
                "this arm is never taken, because earlier ones cover it"
                "Remove it, or put ELSE last."
        | _ -> ()

        rest

    let before = ctx.Diagnostics.Count

    match List.fold step cases arms with
    | _ :: _ as missing when ctx.Diagnostics.Count = before ->
        error
            ctx
            "MOM2115"
            subject.Span
            $"""this MATCH has no arm for {missing |> List.map caseShape |> String.concat ", "}"""
            "Add an arm for each case, or end with ELSE."
    | _ -> ()

let private head (ctx: Context) (scope: Scope) (subject: M.Expr) (cases: Case list) (arm: S.Arm) : Head =
    match arm with
    | S.Arm.Else at ->
        {
            Applies = made at TBool (M.BoolLiteral true)
            Named = []
            Inner = scope
        }
    | S.Arm.Case(label, written) ->
        referGlobal ctx.Reporter ctx.Symbols.Globals label
        let found = cases |> List.tryFind (fun case -> case.Label = label.Text)
        let names = defaultArg written []

        let values =
            match found with
            | Some case when case.Payload.Length = names.Length -> Cases.fields subject case
            | Some case when written.IsSome ->
                error
                    ctx
                    "MOM2114"
                    label.Span
                    $"""the case {label.Text} has {count case.Payload.Length "field"}, but this arm has {names.Length}"""
                    $"Write {caseShape case}, with `_` for a field that the arm does not use."

                [ for _ in names -> wrong label.Span ]
            | _ -> [ for _ in names -> wrong label.Span ]

        let name (known: Scope) (n: S.Name, value: M.Expr) : (M.Binder * M.Expr) * Scope =
            let inner, binder = bind ctx n $"a field of {label.Text}" value.Type known
            (binder, { value with Span = n.Span }), inner

        let named, inner =
            List.zip names values
            |> List.choose (fun (n, value) -> n |> Option.map (fun given -> given, value))
            |> List.mapFold name scope

        {
            Applies =
                match found with
                | Some case ->
                    { Cases.test subject case with
                        Span = label.Span
                    }
                | None -> wrong label.Span
            Named = named
            Inner = inner
        }

/// Whether evaluating it for each test and field costs next to nothing. An arm of a body names its fields before it assigns anything.
let rec private isCheap (e: M.Expr) : bool =
    match e.Node with
    | M.IntLiteral _
    | M.Me
    | M.Issuer
    | M.Constant _
    | M.Local _
    | M.Variable _ -> true
    | M.Field _
    | M.TupleItem _
    | M.NodeVariable _
    | M.MapAt _
    | M.SeqAt _
    | M.BuiltinCall((S.Builtin.Value | S.Builtin.Old), _) -> List.forall isCheap (Walk.children e)
    | _ -> false

/// The name that holds the subject, if it needs one, and the arms. A single arm tests nothing, but an undefined subject is still an error.
let private heads
    (ctx: Context)
    (scope: Scope)
    (typed: M.Expr)
    (arms: S.Arm list)
    : (M.Binder * M.Expr) list * Head list =
    let cases =
        match typed.Type with
        | TEnum name
        | TSum(name, _) -> snd (casesOf ctx.Symbols name)
        | t ->
            if not (isError t) then
                error
                    ctx
                    "MOM2114"
                    typed.Span
                    $"expected an ENUM after MATCH, found {show t}"
                    (if t.IsTOption then
                         "Test an OPTION with `== NIL`, and unwrap it with VALUE(...)."
                     else
                         "Use IF to tell other values apart.")

            []

    if not cases.IsEmpty then
        checkCoverage ctx typed cases arms

    if isCheap typed && arms.Length > 1 then
        [], List.map (head ctx scope typed cases) arms
    else
        ctx.Subjects <- ctx.Subjects + 1

        let holder =
            Build.namedAt typed.Span $"{Cases.subjectPrefix}{ctx.Subjects}" typed.Type

        let subject =
            { typed with
                Node = M.Local holder.Name
            }

        [ holder, typed ], List.map (head ctx scope subject cases) arms

/// The arms as one chain. The last needs no test, since they cover every case.
let rec private chain (branch: M.Expr -> 'a -> 'a -> 'a) (arms: (Head * 'a) list) : 'a =
    match arms with
    | (first, body) :: (_ :: _ as rest) -> branch first.Applies body (chain branch rest)
    | _ -> snd arms.Head

/// `MATCH e { Put(k, t): a, ELSE: b }`
let expression
    (ctx: Context)
    (infer: Infer)
    (scope: Scope)
    (hint: Type option, span: Span)
    (subject: S.Expr, arms: (S.Arm * S.Expr) list)
    : M.Expr =
    let held, starts = heads ctx scope (infer scope None subject) (List.map fst arms)

    let value (known: Type) (i: int, (start: Head, written: S.Expr)) : (int * M.Expr) * Type =
        let typed =
            infer start.Inner (if hint.IsSome || known.IsTBottom then hint else Some known) written

        match join ctx.Symbols.Parents known typed.Type with
        | Some both -> (i, typed), both
        | None ->
            error
                ctx
                "MOM2103"
                written.Span
                $"expected {show known} like the other arms of MATCH, found {show typed.Type}"
                "Give all arms the same type."

            (i, typed), errorType

    // An arm that tells its own type is typed before those that do not.
    let values, t =
        List.zip starts (List.map snd arms)
        |> List.indexed
        |> List.sortBy (snd >> snd >> needsContext)
        |> List.mapFold value TBottom

    let lets (named: (M.Binder * M.Expr) list) (body: M.Expr) : M.Expr =
        List.foldBack (fun (b, bound) (inner: M.Expr) -> made span inner.Type (M.Let(b, bound, inner))) named body

    List.map2 (fun (start: Head) (_, body) -> start, lets start.Named body) starts (List.sortBy fst values)
    |> chain (fun test yes no -> made span t (M.IfThenElse(test, yes, no)))
    |> lets held

/// `MATCH e { Put(k, t) { } ELSE { } }`. `block` types the statements of an arm.
let statements
    (ctx: Context)
    (block: Scope -> S.Statement list -> M.Statement list)
    (scope: Scope, span: Span)
    (subject: M.Expr, arms: (S.Arm * S.Statement list) list)
    : M.Statement list =
    let held, starts = heads ctx scope subject (List.map fst arms)

    let locals (named: (M.Binder * M.Expr) list) : M.Statement list =
        [
            for b, value in named ->
                {
                    Node = M.LocalValue(b, value)
                    Span = b.Span
                }
        ]

    let branch (test: M.Expr) (yes: M.Statement list) (no: M.Statement list) : M.Statement list =
        [
            {
                Node = M.If(test, yes, no)
                Span = span
            }
        ]

    match List.map2 (fun (start: Head) (_, body) -> start, locals start.Named @ block start.Inner body) starts arms with
    // The names of an arm end with it.
    | [ _, only ] -> locals held @ branch (made span TBool (M.BoolLiteral true)) only []
    | typed -> locals held @ chain branch typed
