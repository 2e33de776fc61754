/// `LINEARIZABLE call TO answer BY f, ... KEY k FROM e UNKNOWN failed REFUSED busy`.
module internal Mommie.Core.Typing.Linearizability

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree
module Printer = Mommie.Core.Syntax.Printer
module Spelling = Mommie.Core.Syntax.Spelling

let private refuse (ctx: Context) (at: S.Name) (message: string) (fix: string) : 'a option =
    error ctx "MOM2505" at.Span message fix
    None

/// The ports of one kind in these NODEs, each with its NODE.
let private ports
    (pick: NodeName -> Signature option)
    (nodes: NodeSymbols list)
    : (string * (NodeSymbols * Signature)) list =
    [
        for node in nodes do
            for KeyValue(name, (meaning, _)) in node.Names do
                for signature in Option.toList (pick meaning) -> name, (node, signature)
    ]

let private missing (ctx: Context) (what: string) (known: string list) (name: S.Name) : 'a option =
    misnamed
        ctx
        "MOM2505"
        name.Span
        $"expected {what}, found '{name.Text}'"
        (mendName ctx.Reporter known name.Text $"Name {what}.")

    None

let private allOf (items: 'a option list) : 'a list option =
    if List.forall Option.isSome items then
        Some(List.choose id items)
    else
        None

let private find
    (ctx: Context)
    (what: string)
    (all: (string * (NodeSymbols * Signature)) list)
    (name: S.Name)
    : (NodeSymbols * Signature) option =
    match all |> List.filter (fst >> (=) name.Text) with
    | [ _, (node, signature) ] ->
        referNode ctx.Reporter node name
        Some(node, signature)
    | [] -> missing ctx what (List.map fst all) name
    | _ -> refuse ctx name $"several NODEs have an INPUT '{name.Text}'" "Give each its own name, and list them all."

let private inputOf (ctx: Context) : S.Name -> (NodeSymbols * Signature) option =
    ports
        (function
        | InputName signature -> Some signature
        | _ -> None)
        ctx.Symbols.Nodes
    |> find ctx "an INPUT"

let private outputsOf: NodeSymbols list -> (string * (NodeSymbols * Signature)) list =
    ports (function
        | OutputName signature -> Some signature
        | _ -> None)

let private outputOf (ctx: Context) (node: NodeSymbols) : S.Name -> (NodeSymbols * Signature) option =
    outputsOf [ node ] |> find ctx $"an OUTPUT of NODE {node.Role}"

/// The type of the key, and the other parameters.
let private keyed
    (ctx: Context)
    (key: S.Name option)
    (port: S.Name)
    (signature: Signature)
    : (Type option * Signature) option =
    match List.partition (fun (name, _) -> key |> Option.exists (_.Text >> (=) name)) signature, key with
    | ([], _), Some missing ->
        refuse
            ctx
            missing
            $"{port.Text} has no parameter '{missing.Text}'"
            "KEY names a parameter that every INPUT and OUTPUT of the claim has."
    | (found, others), _ -> Some(List.tryHead found |> Option.map snd, others)

/// The type of the abstract state, if the FUNCTION fits the call's arguments and the answer's results.
let private specification (ctx: Context) (name: S.Name) (arguments: Signature, results: Signature) : Type option =
    let parents = ctx.Symbols.Parents
    let result = Outputs.itemType (List.map snd results)

    let returned =
        if results.IsEmpty then
            "State"
        else
            $"(State, {show result})"

    let parameters = "State state" :: [ for own, t in arguments -> $"{show t} {own}" ]

    let fix =
        $"""Declare FUNCTION {returned} {name.Text}({String.concat ", " parameters}) = ...; with your own type for State."""

    let returnsNext (state: Type) (t: Type) : bool =
        match t with
        | _ when results.IsEmpty -> isSubtype parents t state
        | TTuple [ next; own ] -> isSubtype parents next state && comparable parents own result
        | _ -> false

    referGlobal ctx.Reporter ctx.Symbols.Globals name

    match ctx.Symbols.Globals.TryFind name.Text with
    | Some(FunctionName _, _) when ctx.Conditions.ContainsKey name.Text || ctx.CallPure.Contains name.Text ->
        refuse
            ctx
            name
            $"'{name.Text}' reads the state of the run or calls an EXTERN"
            "Compute its result from its parameters and constants."
    | Some(FunctionName(t, (_, state) :: own), _) when
        own.Length = arguments.Length
        && List.forall2 (fun (_, given) (_, wanted) -> isSubtype parents given wanted) arguments own
        ->
        if returnsNext state t then
            Some state
        else
            refuse
                ctx
                name
                $"""'{name.Text}' returns {show t}, but it must return the next state{if results.IsEmpty then "" else " and the result"}"""
                fix
    | Some(FunctionName _, _) ->
        refuse ctx name $"'{name.Text}' must take the abstract state, and then the call's arguments" fix
    | _ ->
        let functions =
            [
                for KeyValue(own, (meaning, _)) in ctx.Symbols.Globals do
                    if meaning.IsFunctionName then
                        own
            ]

        misnamed
            ctx
            "MOM2505"
            name.Span
            $"expected a FUNCTION, found '{name.Text}'"
            (mendName ctx.Reporter functions name.Text fix)

        None

/// An operation, with the types of its abstract state and of its keys.
let private operation
    (ctx: Context)
    (mayLie: Type -> bool)
    (key: S.Name option)
    (written: S.Operation)
    : (M.Operation * Type * Type option list) option =
    let typed
        (node: NodeSymbols)
        (callKey: Type option, arguments: Signature)
        (answerKey: Type option, results: Signature)
        =
        specification ctx written.Specification (arguments, results)
        |> Option.map (fun state ->
            let made: M.Operation =
                {
                    Caller = node.Role
                    Input = written.Input.Text
                    Output = written.Output.Text
                    Specification = written.Specification.Text
                    HasResult = not results.IsEmpty
                    Span = written.Specification.Span
                }

            made, state, [ callKey; answerKey ])

    match inputOf ctx written.Input with
    | Some(node, _) when mayLie (TRole node.Role) ->
        refuse
            ctx
            written.Input
            $"a {node.Role} may be Byzantine, and then has no calls that could explain what others observe"
            "Check this claim in a variant whose FAULTS leave the callers honest."
    | Some(node, input) ->
        outputOf ctx node written.Output
        |> Option.bind (fun (_, output) ->
            Option.map2 (typed node) (keyed ctx key written.Input input) (keyed ctx key written.Output output)
            |> Option.flatten)
    | None -> None

/// The OUTPUT of this name in each calling NODE that has one, with the type of its key. None if there are errors.
let private dismissals
    (ctx: Context)
    (operations: M.Operation list, key: S.Name option)
    (means: S.Unanswered, name: S.Name)
    : (M.Dismissal * Type option) list option =
    let outputs =
        ctx.Symbols.Nodes
        |> List.filter (fun node -> operations |> List.exists (fun o -> o.Caller = node.Role))
        |> outputsOf

    let typed (node: NodeSymbols, signature: Signature) : (M.Dismissal * Type option) option =
        referNode ctx.Reporter node name

        if
            operations
            |> List.exists (fun o -> o.Caller = node.Role && o.Output = name.Text)
        then
            refuse
                ctx
                name
                $"{name.Text} answers a call, so it cannot also be {Spelling.unansweredName means}"
                "Declare another OUTPUT for the calls that get no answer."
        else
            let made: M.Dismissal =
                {
                    EmittedBy = node.Role
                    Port = name.Text
                    Means = means
                }

            keyed ctx key name signature |> Option.map (fun (own, _) -> made, own)

    match outputs |> List.filter (fst >> (=) name.Text) with
    | [] -> missing ctx "an OUTPUT of a NODE that makes the calls" (List.map fst outputs) name
    | found -> found |> List.map (snd >> typed) |> allOf

/// The first item whose name an earlier one has.
let private repeated (nameOf: 'a -> S.Name) (items: 'a list) : 'a option =
    items |> List.groupBy (nameOf >> _.Text) |> List.tryPick (snd >> List.tryItem 1)

/// The parts of a claim as it is written.
type Written = S.Operation list * S.Name option * S.Expr * (S.Unanswered * S.Name list) list

/// Reports a second OUTPUT for one INPUT, which is how a timeout is written by someone who does not know UNKNOWN.
let private listedTwice (ctx: Context) (span: Span) (written: Written) (second: S.Operation) : unit =
    let operations, key, initial, unanswered = written

    let others =
        operations |> List.filter (LanguagePrimitives.PhysicalEquality second >> not)

    let output = second.Output.Text

    let general: Mending =
        {
            Sentence =
                "Give each INPUT one OUTPUT, which can carry an OPTION. List an OUTPUT that gives no result after UNKNOWN or REFUSED."
            Fix = None
        }

    let mended: S.Expr =
        {
            Node = S.Linearizable(others, key, initial, unanswered @ [ S.Unanswered.Unknown, [ second.Output ] ])
            Span = span
        }

    Diagnostic.error "MOM2505" second.Input.Span $"{second.Input.Text} is listed twice"
    |> Diagnostic.withMend
        $"If {output} gives up on the call, end the claim with `UNKNOWN {output}` instead, or with `REFUSED {output}` if the call has had no effect."
    |> Diagnostic.withFix $"write UNKNOWN {output}" span (Printer.printExpression mended)
    |> Diagnostic.orElse general
    |> report ctx

let private assemble
    (ctx: Context)
    (written: Written)
    (typed: (M.Operation * Type * Type option list) list)
    (dismissed: (M.Dismissal * Type option) list)
    : M.Monitor option =
    let operations, key, initial, _ = written

    match
        List.distinct [ for _, state, _ in typed -> state ],
        List.distinct (List.collect (fun (_, _, keys) -> keys) typed @ List.map snd dismissed)
    with
    | [ state ], [ _ ] ->
        Some
            {
                Operations = [ for made, _, _ in typed -> made ]
                Dismissals = List.map fst dismissed
                Key = key |> Option.map _.Text
                State = state
                Initial =
                    Expect.expectAs
                        ctx
                        (Expressions.infer ctx)
                        (constantScope "the initial abstract state")
                        state
                        " after FROM"
                        initial
                Ghosts = []
            }
    | [ _ ], _ ->
        refuse ctx key.Value $"the parameters named '{key.Value.Text}' have different types" "Give the key one type."
    | _ ->
        refuse
            ctx
            (List.last operations).Specification
            "the FUNCTIONs disagree on the type of the abstract state"
            "Give their first parameters one type."

/// None if there are errors. `mayLie` says whether a principal of a type may be Byzantine.
let monitor (ctx: Context) (mayLie: Type -> bool) (span: Span) (written: Written) : M.Monitor option =
    let operations, key, _, unanswered = written

    let listed =
        [
            for means, names in unanswered do
                for name in names -> means, name
        ]

    match repeated (fun (o: S.Operation) -> o.Input) operations, repeated snd listed with
    | Some second, _ ->
        listedTwice ctx span written second
        None
    | None, Some(_, name) ->
        refuse ctx name $"{name.Text} is listed twice" "List each OUTPUT once, after UNKNOWN or after REFUSED."
    | None, None ->
        operations
        |> List.map (operation ctx mayLie key)
        |> allOf
        |> Option.bind (fun typed ->
            listed
            |> List.map (dismissals ctx ([ for made, _, _ in typed -> made ], key))
            |> allOf
            |> Option.bind (List.concat >> assemble ctx written typed))
