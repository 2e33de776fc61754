/// Whether a value is evaluated: the program has an error where one is missing, but TLC evaluates only what it comes to.
module Mommie.Core.Tla.Evaluated

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope

type private MExpr = Mommie.Core.Model.Tree.Expr

/// Whether some member of the role may be Byzantine.
let private mayBeByzantine (program: Program) (role: string) : bool =
    let rec root (name: string) : string =
        program.Roles
        |> List.tryPick (fun r -> if r.Name = name then r.Parent else None)
        |> Option.fold (fun _ parent -> root parent) name

    program.Faults
    |> List.exists (fun f -> f.Kind = FaultKind.Byzantine && root f.Role = root role)

/// Whether TLC must be made to raise the error.
let internal isRaised (program: Program) (e: MExpr) (kind: ErrorKind) : bool =
    match kind with
    // Deliberate differences: TLC's integers have 32 bits, and it has its own limit on the size of a set.
    | ErrorKind.Overflow
    | ErrorKind.RangeTooLarge -> false
    // TLC evaluates neither traces nor invalid programs.
    | ErrorKind.UnrecordedResult
    | ErrorKind.InvalidModel
    | ErrorKind.Misplaced -> false
    // A field is read only under the test of its case, and TLC evaluates the read only where that arm is taken.
    | ErrorKind.OtherCase -> false
    | ErrorKind.NoSuchVariable ->
        match e.Node with
        | NodeVariable(_, role, _) -> mayBeByzantine program role
        | _ -> true
    | ErrorKind.DivisionByZero
    | ErrorKind.MissingKey
    | ErrorKind.DuplicateKey
    | ErrorKind.IndexOutOfRange
    | ErrorKind.ValueOfNil
    | ErrorKind.EmptyExtremum
    | ErrorKind.ChooseNotUnique
    | ErrorKind.EqualSortKeys
    | ErrorKind.NoSoleExtreme
    | ErrorKind.EmptyQuorum
    | ErrorKind.OutsideUniverse
    | ErrorKind.EmptyUniverse
    | ErrorKind.OrderDependence
    | ErrorKind.RetiredStatement -> true

/// Whether evaluating the expression may end with an error; FUNCTIONs are looked into.
let mayFail (program: Program) (e: MExpr) : bool =
    Failures.exists program (isRaised program) e

/// A quorum whose size is a constant of the MODEL fails for every candidate or for none.
let private isUniform (e: MExpr) (kind: ErrorKind) : bool =
    kind.IsEmptyQuorum
    && Failures.patternsOf e
       |> List.choose Failures.quorumSize
       |> List.forall Reads.isClosed

/// Whether the expression may fail for some candidates and not for others, so that none may be skipped.
let mayFailForSome (program: Program) (e: MExpr) : bool =
    Failures.exists program (fun e kind -> isRaised program e kind && not (isUniform e kind)) e

/// The same, without the two errors that almost every invariant may have: reading a node's variable, and calling an EXTERN.
let mayFailOnData (program: Program) (e: MExpr) : bool =
    let isCommon (e: MExpr) : bool =
        e.Node.IsNodeVariable || e.Node.IsCallPure || e.Node.IsCallReads

    Failures.exists program (fun e kind -> isRaised program e kind && not (isUniform e kind || isCommon e)) e

/// Operators that have a value only where their arguments do.
let private strict =
    set
        [
            "Cardinality"
            "Len"
            "Append"
            "Min"
            "Max"
            "Quotient"
            "Remainder"
            "TheOnly"
            "Strict"
        ]

/// Whether the name is that of a strict operator, and not of something of the program that is spelled like one.
let private isStrict (program: Program) (name: string) : bool =
    let functions =
        program.Functions @ List.collect (fun (n: Node) -> n.Functions) program.Nodes

    strict.Contains name
    && functions |> List.forall (fun f -> f.Name <> name)
    && program.Externs |> List.forall (fun x -> x.Name <> name)

/// Whether TLC, evaluating what follows, evaluates the value wherever the conditions of the path are as they say.
let isEvaluated (program: Program) (path: (Expr * bool) list) (value: Expr) (isAction: bool) (following: Expr) : bool =
    let says condition truth =
        path
        |> List.exists (fun (c, isThen) ->
            (c = condition && isThen = truth) || (negate c = condition && isThen <> truth))

    let rec go (names: Map<string, Expr>) (e: Expr) =
        let all = List.exists (go names)

        e = value
        || match e with
           | Name n -> names |> Map.tryFind n |> Option.exists (go (Map.remove n names))
           | If(c, a, b) ->
               go names c
               || (if says c true then go names a
                   elif says c false then go names b
                   else go names a && go names b)
           | Infix("=>", c, a) -> go names c || (says c true && go names a)
           | Infix(_, a, b)
           | At(a, b) -> all [ a; b ]
           | Prefix(_, a)
           | Field(a, _)
           | Commented(_, a) -> go names a
           | Apply(name, args) -> isStrict program name && all args
           | Tuple items
           | Set items -> all items
           | Record fields -> all (List.map snd fields)
           | And(first :: _)
           | Or(first :: _) -> go names first
           | Filter(b, _)
           | Choose(b, _) -> go names b.Set
           | Image(_, b :: _)
           | Function(b :: _, _)
           | Forall(b :: _, _)
           | Exists(b :: _, _) -> go names b.Set
           | Except(f, changes) ->
               go names f
               || changes
                  |> List.exists (fun (path, v) ->
                      match path with
                      | PathAt key -> go names key || go names (replace (Name "@") (At(f, key)) v)
                      | PathField _ -> go names v)
           | Let(definitions, body) -> go (named names definitions) body
           | _ -> false

    and named names definitions =
        definitions
        |> List.fold
            (fun names d ->
                if d.Parameters.IsEmpty && d.Function.IsEmpty then
                    Map.add d.Name d.Body names
                else
                    names)
            names

    // An action's conjuncts are all evaluated, and what is chosen before them.
    let rec conjuncts names (e: Expr) =
        match e with
        | And items -> List.exists (conjuncts names) items
        | Let(definitions, body) -> conjuncts (named names definitions) body
        | Exists([ b ], body) -> go names b.Set || conjuncts names body
        | other -> go names other

    (if isAction then conjuncts else go) Map.empty following

/// What to check so that the value is evaluated, where what follows, an action or an expression, does not make TLC do so.
let evaluating
    (program: Program)
    (path: (Expr * bool) list)
    (value: Expr)
    (isAction: bool)
    (following: Expr)
    : Expr option =
    if isEvaluated program path value isAction following then
        None
    else
        let conditions =
            path |> List.map (fun (c, isThen) -> if isThen then c else negate c)

        let evaluated = equal value value

        Some(
            match conditions with
            | [] -> evaluated
            | _ -> Infix("=>", conj conditions, evaluated)
        )
