/// Applies `--set` to MODELs. It changes their trees and no text, so every span still points into its file or its option.
module internal Mommie.Api.ModelChanges

open System
open System.Collections.Generic
open System.Text.RegularExpressions
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Syntax.Tree

type private Problem = Mommie.Core.Text.Diagnostic

/// The most members that a number may stand for.
[<Literal>]
let private MostMembers = 1000L

let private lineOf (item: ModelItem) : string =
    Regex.Replace(Printer.printModelItem item, @"\n\s*", " ")

let rec private conjuncts (e: Expr) : Expr list =
    match e.Node with
    | Binary(BinaryOp.And, left, right) -> conjuncts left @ conjuncts right
    | _ -> [ e ]

/// What a condition of a BOUND limits, and whether from above.
let private limited (condition: Expr) : Expr * bool =
    match condition.Node with
    | Binary((BinaryOp.Less | BinaryOp.LessEqual | BinaryOp.Equal | BinaryOp.In | BinaryOp.SubsetEq), left, _) ->
        left, true
    | Binary((BinaryOp.Greater | BinaryOp.GreaterEqual), left, _) -> left, false
    | _ -> condition, true

/// What remains of a BOUND's condition without the conjuncts that have these limits.
let rec private without (limits: (Expr * bool) list) (e: Expr) : Expr option =
    match e.Node with
    | Binary(BinaryOp.And, left, right) ->
        match without limits left, without limits right with
        | Some l, Some r ->
            Some
                { e with
                    Node = Binary(BinaryOp.And, l, r)
                }
        | l, r -> Option.orElse l r
    | _ when List.contains (limited e) limits -> None
    | _ -> Some e

/// What remains of a MODEL's item once `given` is set.
let private remainder (given: ModelItem) (item: ModelItem) : ModelItem option =
    let unless (isReplaced: bool) : ModelItem option = if isReplaced then None else Some item

    match given, item with
    | Bound(conditions, _), Bound(old, span) ->
        match List.choose (without (conditions |> List.collect conjuncts |> List.map limited)) old with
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
    | Enum(name, members, _, _) -> name :: members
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
type private Members(program: Program, written: ModelItem list, items: ModelItem list) =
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
                | None -> successors owner old |> Seq.filter taken.Add

            chosen[owner] <-
                List.filter (fun name -> List.contains name kept) old
                @ List.ofSeq (Seq.truncate (most - kept.Length) further)

            chosen[owner]

    /// The item with names in place of such a number.
    member _.Named(item: ModelItem) : ModelItem * Problem list =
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
                    Diagnostic.error
                        "MOM8001"
                        e.Span
                        $"{name.Text} can have at most {names.Length} members, not {count}"
                    |> Diagnostic.withMend fix
            ]
        | _ -> item, []

let private change
    (program: Program)
    (options: SourceText list, given: ModelItem list)
    (name: string, written: ModelItem list)
    : ChangedModel * Problem list =
    let kept =
        List.fold (fun items item -> List.choose (remainder item) items) written given

    let members = Members(program, written, kept @ given)
    let named, problems = given |> List.map members.Named |> List.unzip
    let items = kept @ named

    // A condition that stays may undo a wider one, so the report shows it. Setting it again changes nothing.
    let shown =
        (if given |> List.exists _.IsBound then
             kept |> List.filter _.IsBound
         else
             [])
        @ named

    {
        ChangedModel.Name = name
        ChangedModel.Items = items
        ChangedModel.Options = options |> List.map _.Path
        ChangedModel.Changes = shown |> List.map lineOf |> String.concat " "
        ChangedModel.Text = String.concat "\n" [ $"MODEL {name} {{"; yield! List.map (lineOf >> (+) "  ") items; "}" ]
    },
    List.concat problems

/// The last semicolon of an option may be left out.
let private parse (option: SourceText) : ModelItem list option * Problem list =
    let text = option.Text.TrimEnd()
    let lines = text.Split '\n'

    let isBeyond (d: Problem) : bool =
        (d.Span.StartLine, d.Span.StartColumn) > (lines.Length, (Array.last lines).Length)

    match Parser.parseModelItems option.Path (if text.EndsWith ';' then text else text + ";") with
    // No message may refer to a semicolon that the user has not written.
    | None, problems when List.exists isBeyond problems ->
        None,
        [
            for d in snd (Parser.parseModelItems option.Path text) ->
                { d with
                    Message = d.Message.Replace("end of the file", "end of the option")
                    Mend = Some "Complete the item as in a MODEL, such as 'f = 2'."
                }
        ]
    | parsed -> parsed

/// Adds the options to an error that they may have caused elsewhere, as when FAULTY names a principal that is gone.
let blame (changed: ChangedModel list) (d: Problem) : Problem =
    let options = changed |> List.collect (fun model -> model.Options) |> List.distinct

    if Diagnostic.isError d && not (List.contains d.Span.File options) then
        (d, options)
        ||> List.fold (fun d option -> Diagnostic.withRelated (Load.wholeFile option) "this changes the MODEL" d)
    else
        d

/// The MODELs to change. Several are changed only if they are named, since an item seldom suits them all.
let private targets
    (program: Program)
    (names: string list)
    (option: SourceText)
    : (string * ModelItem list) list * Problem list =
    let models =
        program.Declarations
        |> List.choose (function
            | Model(name, items, _, _) -> Some(name.Text, items)
            | _ -> None)

    let refuse (reason: string) (fix: string) : (string * ModelItem list) list * Problem list =
        [],
        [
            Diagnostic.error "MOM8001" (Load.wholeFile option.Path) $"--set changes a MODEL, but {reason}"
            |> Diagnostic.withMend fix
        ]

    match names, models with
    | [], [] -> refuse "the program has none" "Declare a MODEL."
    | [], [ _ ] -> models, []
    | [], _ -> refuse "the program has several" $"""Choose with --model: {String.Join(", ", List.map fst models)}."""
    | _ -> models |> List.filter (fun (name, _) -> List.contains name names), []

/// Loads a program with the items of `options` in the named MODELs, or in its only one. The text that comes back has these changes.
let load (source: SourceText) (names: string list) (options: SourceText list) : SourceText * Load.Loaded =
    let original = Load.program source

    match options, original.Written with
    | first :: _, Some program when original.Program.IsSome ->
        let trees, syntax = options |> List.map parse |> List.unzip
        let models, unchosen = targets program names first
        let given = trees |> List.choose id |> List.concat

        let changed, sizes =
            models |> List.map (change program (options, given)) |> List.unzip

        let result = source.WithChanged changed

        let loaded: Load.Loaded =
            match List.concat syntax @ unchosen @ List.concat sizes with
            | problems when List.exists Diagnostic.isError problems ->
                { original with
                    Program = None
                    Diagnostics = problems
                }
            | _ -> Load.withoutFixes result

        // Only the fixes of the unchanged program have been tried, and no tool can edit an option.
        let told (d: Problem) : Problem =
            original.Diagnostics
            |> List.tryFind (fun own -> own.Code = d.Code && Span.same own.Span d.Span)
            |> Option.defaultValue (blame changed { d with Fix = None })

        result,
        { loaded with
            Diagnostics = List.map told loaded.Diagnostics
        }
    | _ -> source, original

/// Loads a program with the changes that a trace records for its MODEL.
let loadRecorded (source: SourceText) (model: string, changes: string) : Load.Loaded =
    snd (
        load
            source
            [ model ]
            [
                if changes <> "" then
                    SourceText.OfSet changes
            ]
    )
