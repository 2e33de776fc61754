/// What assertions require of a trigger before its body runs, and the values that explain a condition which is false.
module internal Mommie.Core.CSharp.Requirements

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Patterns
open Mommie.Core.CSharp.Expressions

let private local (env: Env) (b: Binder) : CsExpr = Word(env.Context.Local b.Name)

let private own (env: Env) (e: Expr) : CsExpr = translate env e.Type e

/// One condition of a trigger.
[<NoEquality; NoComparison>]
type private Requirement =
    {
        Holds: CsExpr
        /// what a report shows if it does not hold
        Shown: Expr list
    }

/// The name of a conjunct as a known deviation.
let nameOf (cx: Context) (conjunct: Expr) : string =
    match conjunct.Node with
    | CallFunction(name, _)
    | CallNodeFunction(_, name, _) -> name
    | _ -> Show.expr cx.Program conjunct

/// The variables that an expression reads, also through the node's FUNCTIONs.
let rec private variablesIn (cx: Context) (e: Expr) : Expr list =
    [
        for part in Walk.all e do
            match part.Node with
            | Variable _ -> part
            | CallNodeFunction(role, name, _) ->
                yield! variablesIn cx ((cx.Program.FindNode role).FindFunction name).Body
            | _ -> ()
    ]

/// The parts that explain a false condition: its operands, and the bound fields and variables that it reads.
let private partsOf (cx: Context) (condition: Expr) : Expr list =
    let free = Walk.freeNames (fun visitor -> Walk.expr visitor condition)

    let rec operands (e: Expr) : Expr list =
        match e.Node with
        | Unary(UnaryOp.Not, inner) -> operands inner
        | Binary((BinaryOp.And | BinaryOp.Or | BinaryOp.Implies), a, b) -> operands a @ operands b
        | Binary(_, a, b)
        | BuiltinCall(Builtin.Compare _, a :: b :: _) -> [ a; b ]
        | CallFunction(_, arguments)
        | CallNodeFunction(_, _, arguments) -> arguments
        | _ -> []

    let isBoundField (e: Expr) : bool =
        match e.Node with
        | Field({ Node = Local name }, _, _) -> free.Contains name
        | _ -> false

    operands condition
    @ List.ofSeq (Seq.filter isBoundField (Walk.all condition))
    @ variablesIn cx condition

/// Whether a report gains by the value. It lists the bindings anyway, and ISSUER has no value outside its pattern.
let private isWorthShowing (e: Expr) : bool =
    match e.Node with
    | IntLiteral _
    | BoolLiteral _
    | StringLiteral _
    | Nil
    | EnumMember _
    | Local _ -> false
    | _ -> not (hasBottom e.Type || Walk.exists _.Node.IsIssuer e)

let private require (env: Env) (text: string) (conjunct: string option) (requirement: Requirement) : CsStatement =
    let show = Show.expr env.Context.Program

    let values =
        [
            for e in requirement.Shown |> List.filter isWorthShowing |> List.distinctBy show do
                TupleValue [ Word(Names.quote (show e)); Lambda([], own env e) ]
        ]

    let more =
        match conjunct, values with
        | None, [] -> []
        | _ -> Word(conjunct |> Option.fold (fun _ -> Names.quote) "null") :: values

    Do(call env.Scope "Require" (Lambda([], requirement.Holds) :: Word(Names.quote text) :: more))

let private ofIssuers (env: Env) (p: Pattern) : Requirement list =
    let among (set: Expr) (holds: CsExpr) : Requirement = { Holds = holds; Shown = [ set ] }

    let quorum (op: string) (b: Binder) (set: Expr) (size: Expr) : Requirement list =
        let measured: CsExpr =
            match weightsOf env p with
            | Some weights -> call (Word(env.Context.Runtime "Integers")) "Weight" [ local env b; weights ]
            | None -> Member(local env b, "Size")

        [
            among set (call (local env b) "IsSubsetOf" [ asPrincipals env set ])
            {
                Holds = Infix(op, measured, own env size)
                Shown = [ size ]
            }
        ]

    [
        match p.Issuer with
        | OneOf(b, set) -> among set (call (asPrincipals env set) "Contains" [ local env b ])
        | AtLeast(Some b, set, (Threshold.Members size | Threshold.Weight(size, _))) -> yield! quorum ">=" b set size
        | ExactlyMany(b, set, size) -> yield! quorum "==" b set size
        | AnyIssuer
        | ThePrincipal _
        | AtLeast(None, _, _)
        | AllOf _ -> ()

        for first, second in List.pairwise (Triggers.namedIssuers env.Context p) do
            {
                Holds = Infix("==", first, second)
                Shown = []
            }
    ]

let private ofRecord (env: Env) (p: Pattern) (b: Binder) : Requirement list =
    let cx = env.Context

    [
        for index, (field, c) in List.indexed (List.zip (cx.Record(p.Record).Fields) p.Fields) do
            match c with
            | Equals e ->
                {
                    Holds =
                        Infix("==", Member(local env b, cx.FieldName(p.Record, field.Name)), translate env field.Type e)
                    Shown = [ Build.make field.Type (Field(Build.local b, field.Name, index)); e ]
                }
            | Univalent
            | Multivalent
            | MultivalentBind _
            | MultivalentSame _ -> ()

        if b.Type.IsTRecord then
            for e in p.Is do
                {
                    Holds = Infix("==", local env b, translate env b.Type e)
                    Shown = [ e ]
                }
    ]

/// Whether the condition reads a field of the record on which a quorum's members may differ.
let private readsMultivalent (p: Pattern) (condition: Expr) : bool =
    let read = p.Binder |> Option.fold (fun _ b -> Walk.fieldsRead b.Name condition) 0L

    p.Fields
    |> List.indexed
    |> List.exists (fun (i, c) -> not (c.IsEquals || c.IsUnivalent) && (read >>> i) &&& 1L = 1L)

/// A conjunct of a pattern's WHERE, unless it depends on an issuer or a field that no name is bound to.
let private ofCondition (env: Env) (p: Pattern) (condition: Expr) : CsExpr option =
    let ofIssuer (inner: Env) (issuer: CsExpr) : CsExpr =
        translate { inner with Issuer = Some issuer } TBool condition

    match p.Issuer with
    | OneOf(b, _) -> Some(ofIssuer env (local env b))
    | ThePrincipal e -> Some(ofIssuer env (own env e))
    | _ when readsMultivalent p condition -> None
    | _ when not (Walk.exists _.Node.IsIssuer condition) -> Some(translate env TBool condition)
    | AtLeast(Some b, _, _)
    | ExactlyMany(b, _, _) ->
        let issuer = env.Context.Fresh("issuer", env.Depth)
        Some(call (local env b) "All" [ Lambda([ issuer ], ofIssuer env (Word issuer)) ])
    | AnyIssuer
    | AtLeast(None, _, _)
    | AllOf _ -> None

/// What the bindings alone decide is checked for any node, and first, since it explains more than a missing statement does.
let private ofPattern (env: Env) (p: Pattern) : CsStatement list =
    let text = $"WHEN {Show.pattern env.Context.Program p}"

    let ofConditions =
        [
            for e in List.collect Walk.conjuncts p.Where do
                for holds in Option.toList (ofCondition env p e) do
                    {
                        Holds = holds
                        Shown = partsOf env.Context e
                    }
        ]

    let ofBindings =
        ofIssuers env p
        @ List.collect (ofRecord env p) (Option.toList p.Binder)
        @ ofConditions

    Statements.at env p.Span :: List.map (require env text None) ofBindings
    @ [ Do(Triggers.require env p text) ]

/// The statements that check a transition's trigger.
let ofTransition (env: Env) (t: Transition) : CsStatement list =
    let cx = env.Context
    let show = Show.expr cx.Program

    let clause (span: Span) (text: string) (name: string option) (holds: CsExpr) (shown: Expr list) : CsStatement list =
        [
            Statements.at env span
            require env text name { Holds = holds; Shown = shown }
        ]

    [
        yield! List.collect (ofPattern env) t.When

        for g in t.Picks do
            let isMember =
                call (translate env (sourceType g) g.Source) "Contains" [ local env g.Binder ]

            yield! clause g.Binder.Span $"FOR {g.Binder.Name} IN {show g.Source}" None isMember [ g.Source ]

        for e in List.collect Walk.conjuncts (Option.toList t.Where) do
            yield! clause e.Span $"WHERE {show e}" (Some(nameOf cx e)) (translate env TBool e) (partsOf cx e)

        for p in Option.toList t.Unless do
            yield! clause p.Span $"UNLESS {Show.pattern cx.Program p}" None (Prefix("!", known env p)) []
    ]
