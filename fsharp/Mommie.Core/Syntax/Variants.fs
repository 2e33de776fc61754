/// Changes the items of a MODEL, for `MODEL n = m WITH { ... }` and for `--set`. It changes trees and no text, so every span still points
/// to where its item was written.
module Mommie.Core.Syntax.Variants

open System.Collections.Generic
open System.Text.RegularExpressions
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree

/// The most members that a number may stand for.
[<Literal>]
let private MostMembers = 1000L

/// An item on one line.
let lineOf (item: ModelItem) : string =
    Regex.Replace(Printer.printModelItem item, @"\n\s*", " ")

/// What remains of a MODEL's item once `given` is set.
let private remainder (program: Program) (given: ModelItem) (item: ModelItem) : ModelItem option =
    let unless (isReplaced: bool) : ModelItem option = if isReplaced then None else Some item

    match given, item with
    | Bound(conditions, _), Bound(old, span) ->
        match List.choose (BoundChanges.without program conditions) old with
        | [] -> None
        | rest -> Some(Bound(rest, span))
    | Bind(a, _), Bind(b, _)
    | DefineExtern(a, _, _), DefineExtern(b, _, _)
    | Lies(a, _, _, _), Lies(b, _, _, _) -> unless (a.Text = b.Text)
    | InputAtMost(a, _, these), InputAtMost(b, _, those) -> unless (a.Text = b.Text && these = those)
    | BudgetAtMost(a, _, _), BudgetAtMost(b, _, _) -> unless (a = b)
    // Each union case has a class of its own.
    | _ -> unless (given.GetType() = item.GetType())

/// The names that a member of a role or a TYPE cannot have.
let private declaredNames (d: Declaration) : Name list =
    match d with
    | Role(typeName, setName, _, _, _) -> [ typeName; setName ]
    | Const(_, name, _, _)
    | OpaqueType(name, _, _)
    | Duration(name, _, _)
    | Extern(_, _, name, _, _, _)
    | Record(name, _, _, _)
    | FunctionDeclaration { Name = name } -> [ name ]
    | Enum(name, members, _, _) -> name :: List.map fst members
    | Node node ->
        node.Members
        |> List.choose (function
            | Variable(_, _, name, _, _, _)
            | Deadline(_, name, _, _) -> Some name
            | _ -> None)
    | _ -> []

/// The names that the items list for a role or a TYPE.
let private listed (items: ModelItem list) (owner: string) : string list =
    [
        for item in items do
            match item with
            | Bind(name, { Node = SetLiteral members }) when name.Text = owner ->
                for m in members do
                    match m.Node with
                    | Identifier text -> text
                    | _ -> ()
            | _ -> ()
    ]

/// Names that continue the numbering of the last of `old`, or else are numbered after their role or TYPE.
let private successors (owner: string) (old: string list) : string seq =
    let last = Regex.Match(defaultArg (List.tryLast old) "", "^(.*[^0-9])([0-9]{1,6})$")

    let stem, reached =
        if last.Success then
            last.Groups[1].Value, int last.Groups[2].Value
        else
            owner.ToLowerInvariant(), old.Length

    Seq.initInfinite (fun i -> $"{stem}{reached + i + 1}")

/// Turns `R = 7` into seven names. `written` are the MODEL's own items, and `items` those after the change.
[<Sealed>]
type private Members(code: string, program: Program, written: ModelItem list, items: ModelItem list) =
    /// Each role's set with the set that it is a SUBSET OF, and each TYPE.
    let parents: Map<string, string option> =
        Map
            [
                for d in program.Declarations do
                    match d with
                    | Role(_, name, parent, _, _) -> name.Text, parent |> Option.map _.Text
                    | OpaqueType(name, _, _) -> name.Text, None
                    | _ -> ()
            ]

    let counts: Map<string, int64> =
        Map
            [
                for item in items do
                    match item with
                    | Bind(name, { Node = IntLiteral count }) when parents.ContainsKey name.Text -> name.Text, count
                    | _ -> ()
            ]

    let taken: HashSet<string> =
        HashSet
            [
                yield! program.Declarations |> List.collect declaredNames |> List.map _.Text
                yield! parents.Keys |> Seq.collect (listed (written @ items))
            ]

    let mentioned: Set<string> =
        set
            [
                for item in items do
                    for word in Regex.Matches(lineOf item, @"[\w']+") -> word.Value
            ]

    let chosen = Dictionary<string, string list>()

    /// The members after the change. A set that shrinks first loses those that no other item names.
    let rec membersOf (owner: string) : string list =
        match counts.TryFind owner, chosen.TryGetValue owner with
        | None, _ -> listed items owner
        | _, (true, names) -> names
        | Some count, _ ->
            let most = int (min count MostMembers)
            let parent = parents[owner] |> Option.map membersOf

            let old =
                listed written owner
                |> List.filter (fun name -> Option.forall (List.contains name) parent)

            let kept = old |> List.sortBy (mentioned.Contains >> not) |> List.truncate most

            let further: string seq =
                match parent with
                | Some all -> Seq.except old all
                | None ->
                    // A SUBSET OF role may already list the new members.
                    let awaited =
                        parents
                        |> Map.filter (fun _ above -> above = Some owner)
                        |> Map.keys
                        |> Seq.collect (listed items)
                        |> Seq.except old
                        |> set

                    successors owner old
                    |> Seq.filter (fun name -> taken.Add name || awaited.Contains name)

            chosen[owner] <-
                List.filter (fun name -> List.contains name kept) old
                @ List.ofSeq (Seq.truncate (most - kept.Length) further)

            chosen[owner]

    /// The item with names in place of such a number.
    member _.Named(item: ModelItem) : ModelItem * Diagnostic list =
        match item with
        | Bind(name, ({ Node = IntLiteral count } as e)) when parents.ContainsKey name.Text ->
            let names = membersOf name.Text

            let fix =
                match parents[name.Text] with
                | Some parent -> $"It is a SUBSET OF {parent}, so enlarge {parent} too."
                | None -> "Choose a smaller number."

            let literal = SetLiteral [ for text in names -> { e with Node = Identifier text } ]

            Bind(name, { e with Node = literal }),
            [
                if int64 names.Length < min count counts[name.Text] then
                    Diagnostic.error code e.Span $"{name.Text} can have at most {names.Length} members, not {count}"
                    |> Diagnostic.withMend fix
            ]
        | _ -> item, []

/// The items of a MODEL after a change.
[<RequireQualifiedAccess>]
type Changed =
    {
        /// all of them. A given item stands where the first one stood that it replaces, and otherwise at the end.
        Items: ModelItem list
        /// what remains of its own
        Kept: ModelItem list
        Given: ModelItem list
        Problems: Diagnostic list
    }

/// Sets the `given` items among the `written` ones. Errors get this code.
let change (code: string) (program: Program) (written: ModelItem list) (given: ModelItem list) : Changed =
    let remainder = remainder program

    let rests =
        [
            for item in written -> List.fold (fun rest one -> Option.bind (remainder one) rest) (Some item) given
        ]

    let kept = List.choose id rests
    let members = Members(code, program, written, kept @ given)
    let named, problems = given |> List.map members.Named |> List.unzip

    let placeOf (one: ModelItem) : int =
        written
        |> List.tryFindIndex (fun item -> remainder one item <> Some item)
        |> Option.defaultValue written.Length

    {
        Items =
            [
                for place, rest in List.indexed rests do
                    for item in Option.toList rest -> place, item
            ]
            @ [ for item in named -> placeOf item, item ]
            |> List.sortBy fst
            |> List.map snd
        Kept = kept
        Given = named
        Problems = List.concat problems
    }

/// `--set` prints the conditions that stay. A variant is not reported like that, so it must say whether it means to keep them.
let private unclearBounds (program: Program) (changed: Changed) : Diagnostic list =
    [
        for old, condition in BoundChanges.doubtful program changed.Kept changed.Given ->
            Diagnostic.error
                "MOM2616"
                condition.Span
                "this condition does not replace an inherited one that limits the same variable"
            |> Diagnostic.withRelated old.Span "this one would still limit the search"
            |> Diagnostic.withMend
                "To replace that condition, write it with other numbers. To keep it too, repeat it in this BOUND. To drop it, write the MODEL in full."
    ]

/// A limit with FOR takes precedence, so a variant's limit without one could apply to no node.
let private unclearCalls (changed: Changed) : Diagnostic list =
    [
        for given in changed.Given do
            for kept in changed.Kept do
                match given, kept with
                | InputAtMost(name, _, None), InputAtMost(old, _, Some nodes) when name.Text = old.Text ->
                    Diagnostic.error "MOM2616" name.Span "this limit does not replace an inherited one with FOR"
                    |> Diagnostic.withRelated nodes.Span "these nodes would keep their limit"
                    |> Diagnostic.withMend $"Add `{lineOf kept}` to the variant, with the number that you mean."
                | _ -> ()
    ]

let private modelName (d: Declaration) : string option =
    match d with
    | Model(name, _, _, _)
    | Variant(name, _, _, _, _) -> Some name.Text
    | _ -> None

/// The program with a MODEL in place of each variant. A variant without an original is left out, with an error.
let expand (program: Program) : Program * Diagnostic list =
    let problems = ResizeArray<Diagnostic>()

    let expanded =
        Dictionary<Declaration, ModelItem list option>(HashIdentity.Reference)

    let refuse (original: Name) (reason: string) (fix: string) : ModelItem list option =
        problems.Add(Diagnostic.error "MOM2616" original.Span reason |> Diagnostic.withMend fix)
        None

    // `waiting` are the variants that derive from this declaration.
    let rec itemsOf (waiting: string list) (d: Declaration) : ModelItem list option =
        match d with
        | Model(_, items, _, _) -> Some items
        | Variant(name, original, given, _, _) ->
            if not (expanded.ContainsKey d) then
                expanded[d] <-
                    inherited (name.Text :: waiting) original
                    |> Option.map (fun written ->
                        let changed = change "MOM2616" program written given
                        problems.AddRange(changed.Problems @ unclearBounds program changed @ unclearCalls changed)
                        changed.Items)

            expanded[d]
        | _ -> None

    and inherited (waiting: string list) (original: Name) : ModelItem list option =
        match program.Declarations |> List.tryFind (modelName >> (=) (Some original.Text)) with
        | _ when List.contains original.Text waiting ->
            refuse
                original
                $"MODEL {original.Text} is a variant of itself"
                "Derive it from another MODEL. To change an imported one, give the variant a new name."
        | Some found -> itemsOf waiting found
        | None ->
            match program.Declarations |> List.choose modelName |> List.except waiting with
            | [] -> "Declare it, or import it."
            | others -> $"""Choose one of: {String.concat ", " others}."""
            |> refuse original $"there is no MODEL '{original.Text}'"

    let declarations =
        program.Declarations
        |> List.choose (fun d ->
            match d with
            | Variant(name, _, _, doc, span) -> itemsOf [] d |> Option.map (fun items -> Model(name, items, doc, span))
            | _ -> Some d)

    { program with
        Declarations = declarations
    },
    List.ofSeq problems
