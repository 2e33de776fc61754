/// Arguments and LET values are evaluated first in the language, but only on demand in TLC. Those that may fail are forced.
module internal Mommie.Core.Tla.Strictness

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Tla.Scope

type private Tla = Mommie.Core.Tla.Tree.Expr

/// Whether TLC reads the local name whenever it evaluates the expression.
let rec reads (program: Program) (name: string) (e: Expr) : bool =
    let go = reads program name

    match e.Node with
    | Local other -> other = name
    | Binary((BinaryOp.And | BinaryOp.Or | BinaryOp.Implies), first, _) -> go first
    | IfThenElse(condition, yes, no) -> go condition || (go yes && go no)
    | Let(_, _, body) -> go body
    | Quantified(_, first :: _, _)
    | Choose(first, _)
    | SetComprehension(_, Generate first :: _)
    | MapComprehension(_, _, Generate first :: _) -> go first.Source
    | CallFunction(_, args)
    | CallNodeFunction(_, _, args) -> List.exists2 (fun isRead arg -> isRead && go arg) (readByCallee program e) args
    // Without faults, these ignore their argument.
    | BuiltinCall((Builtin.Honest | Builtin.Correct), _) -> false
    | BuiltinCall _
    | NodeVariable _
    | MakeRecord _
    | Unary _
    | Binary _
    | Field _
    | TupleItem _
    | MapAt _
    | SeqAt _
    | With _
    | Tuple _
    | SetLiteral _
    | SeqLiteral _
    | MapLiteral _ -> List.exists go (Walk.children e)
    | IntLiteral _
    | StringLiteral _
    | BoolLiteral _
    | Nil
    | EnumMember _
    | Me
    | Issuer
    | NoOneSet
    | AnyoneSet
    | RoleSet _
    | Constant _
    | PrincipalAtom _
    | OpaqueAtom _
    | Variable _
    | CallPure _
    | CallReads _
    | Quantified _
    | SetComprehension _
    | MapComprehension _
    | Always _
    | Eventually _
    | LeadsTo _
    | Known _
    | Published _ -> false

/// For each argument of a call, whether it is a FUNCTION's and always read.
and private readByCallee (program: Program) (call: Expr) : bool list =
    match Failures.callee program call with
    | Some f -> f.Parameters |> List.map (fun p -> reads program p.Name f.Body)
    | None -> Walk.children call |> List.map (fun _ -> false)

/// The result, evaluated after the values.
let after (em: Emission) (values: Tla list) (result: Tla) : Tla =
    if values.IsEmpty then
        result
    else
        Tla.Apply(em.Demand("strict", "Strict"), [ Tla.Tuple values; result ])

/// The translation of a call by `apply`, after those arguments that may fail and might not be read.
let call (em: Emission) (e: Expr) (values: Tla list) (apply: Tla list -> Tla) : Tla =
    let args = Walk.children e
    let mayFail = args |> List.map (Evaluated.mayFail em.Program)

    let forced =
        [
            if List.contains true mayFail then
                for fails, isRead, value in List.zip3 mayFail (readByCallee em.Program e) values do
                    if fails && not isRead then
                        value
        ]

    after em forced (apply values)

/// A function constructor whose values TLC computes at once. Applied to a key, it would compute only that one.
let eager (map: Tla) : Tla = Tla.Infix("@@", map, Tla.Tuple [])
