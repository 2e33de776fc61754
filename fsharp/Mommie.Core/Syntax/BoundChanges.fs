/// Which conditions of a MODEL's BOUNDs a new BOUND replaces. One that stays by mistake keeps the search narrower than its user thinks.
module internal Mommie.Core.Syntax.BoundChanges

open System.Text.RegularExpressions
open Mommie.Core.Syntax.Tree

/// The variables, deadlines and outputs of a NODE.
let private variablesOf (node: NodeDeclaration) : Set<string> =
    set
        [
            for m in node.Members do
                match m with
                | Variable(_, _, name, _, _, _)
                | Deadline(_, name, _, _)
                | Output(name, _, _, _) -> name.Text
                | _ -> ()
        ]

let private nodesOf (program: Program) : NodeDeclaration list =
    program.Declarations
    |> List.choose (function
        | Node node -> Some node
        | _ -> None)

let private functionsOf (program: Program) : Function list =
    [
        for d in program.Declarations do
            match d with
            | FunctionDeclaration f -> f
            | Node node ->
                for m in node.Members do
                    match m with
                    | NodeFunction f -> f
                    | _ -> ()
            | _ -> ()
    ]

let private wordsOf (pattern: string) (e: Expr) : string list =
    [ for word in Regex.Matches(Printer.printExpression e, pattern) -> word.Value ]

/// The variables and records that a condition names, itself or in the FUNCTIONs that it calls.
let private reads (program: Program) (e: Expr) : Set<string> =
    let functions = functionsOf program

    let rec visit (seen: Set<string>) (word: string) : Set<string> =
        if seen.Contains word then
            seen
        else
            functions
            |> List.filter (fun f -> f.Name.Text = word)
            |> List.collect (fun f -> wordsOf @"[\w']+" f.Body)
            |> List.fold visit (seen.Add word)

    set
        [
            for d in program.Declarations do
                match d with
                | Node node -> yield! variablesOf node
                | Record(name, _, _, _) -> name.Text
                | _ -> ()
        ]
    |> Set.intersect (List.fold visit Set.empty (wordsOf @"[\w']+" e))

/// For each NODE, whether a condition applies to it: it has every member that the condition names without a principal.
let private scopeOf (program: Program) (e: Expr) : bool list =
    let members =
        [
            for node in nodesOf program ->
                variablesOf node
                + set (
                    functionsOf
                        { program with
                            Declarations = [ Node node ]
                        }
                    |> List.map _.Name.Text
                )
        ]

    let bare =
        Set.intersect (Set.unionMany members) (set (wordsOf @"(?<![\w']|(?<!\.)\.)[\w']+" e))

    List.map (Set.isSubset bare) members

let rec private conjuncts (e: Expr) : Expr list =
    match e.Node with
    | Binary(BinaryOp.And, left, right) -> conjuncts left @ conjuncts right
    | _ -> [ e ]

/// Two conditions with the same limit are alike.
type private Limit =
    | Above of Expr
    | Below of Expr
    /// the text of any other condition, without its numbers
    | Shape of string

let private limitOf (program: Program) (condition: Expr) : Limit =
    let isMirrored (left: Expr) (right: Expr) : bool =
        (reads program left).IsEmpty && not (reads program right).IsEmpty

    match condition.Node with
    | Binary((BinaryOp.Less | BinaryOp.LessEqual), left, right) when isMirrored left right -> Below right
    | Binary((BinaryOp.Greater | BinaryOp.GreaterEqual | BinaryOp.Equal), left, right) when isMirrored left right ->
        Above right
    | Binary((BinaryOp.Less | BinaryOp.LessEqual | BinaryOp.Equal | BinaryOp.In | BinaryOp.SubsetEq), left, _) ->
        Above left
    | Binary((BinaryOp.Greater | BinaryOp.GreaterEqual), left, _) -> Below left
    | _ -> Shape(Regex.Replace(Regex.Replace(Printer.printExpression condition, @"(?<![\w'.])\d+", "0"), @"\s", ""))

/// What remains of a condition without the conjuncts that are like one of the given conditions.
///
/// With fewer variables, the rest could apply to more NODEs than the whole did, and narrow the search. Then the given conditions take the
/// places of those that they replace.
let without (program: Program) (given: Expr list) (whole: Expr) : Expr option =
    let replacements = given |> List.collect conjuncts

    let rec rest (inPlace: Expr -> Expr option) (e: Expr) : Expr option =
        match e.Node with
        | Binary(BinaryOp.And, left, right) ->
            match rest inPlace left, rest inPlace right with
            | Some l, Some r ->
                Some
                    { e with
                        Node = Binary(BinaryOp.And, l, r)
                    }
            | l, r -> Option.orElse l r
        | _ ->
            match replacements |> List.tryFind (limitOf program >> (=) (limitOf program e)) with
            | Some replacement -> inPlace replacement
            | None -> Some e

    match rest (fun _ -> None) whole with
    | Some kept when scopeOf program kept <> scopeOf program whole -> rest Some whole
    | kept -> kept

/// The kept conditions that a given one may have been meant to replace, each with that one: they read a variable or a record in common,
/// and do not just limit one value, one from each side.
let doubtful (program: Program) (kept: ModelItem list) (given: ModelItem list) : (Expr * Expr) list =
    let conditions (items: ModelItem list) : Expr list =
        items
        |> List.collect (function
            | Bound(all, _) -> List.collect conjuncts all
            | _ -> [])

    let isOneSided (condition: Expr) : bool =
        match condition.Node with
        | Binary((BinaryOp.Less | BinaryOp.LessEqual | BinaryOp.Greater | BinaryOp.GreaterEqual), _, _) -> true
        | _ -> false

    let mayReplace (old: Expr) (condition: Expr) : bool =
        match limitOf program old, limitOf program condition with
        | Above a, Below b
        | Below a, Above b when a = b && isOneSided old && isOneSided condition -> false
        | _ -> not (Set.intersect (reads program old) (reads program condition)).IsEmpty

    [
        for old in List.except (conditions given) (conditions kept) do
            for condition in Option.toList (conditions given |> List.tryFind (mayReplace old)) -> old, condition
    ]
