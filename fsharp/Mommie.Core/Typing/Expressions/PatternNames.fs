/// Patterns over statements. The names that the patterns of one trigger bind are found first, because slots and
/// constraints may use names that a later pattern binds; then every slot and constraint is typed with all of them.
module Mommie.Core.Typing.PatternNames

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Names
open Mommie.Core.Typing.Expect

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// Where a pattern stands.
[<RequireQualifiedAccess>]
type Place =
    /// WHEN, ANDWHEN, UNLESS, KNOWN, UNTIL, RETIRE
    | Node
    /// CITING, where `ALL q` may stand
    | Citing
    /// PUBLISHED, which has no local node
    | Published

/// A pattern whose names are in scope and whose slots are still to be typed.
[<NoEquality; NoComparison>]
type Plan =
    {
        Source: S.Pattern
        Place: Place
        /// the record type; for `(A | B)`, the one derived for it
        Record: string
        /// whether the record is declared
        Known: bool
        Fields: Signature
        /// the constraints on fields, the first of each
        Rights: Map<string, S.ConstraintRight>
        /// `X {{ e; }}` and `binder == e`
        Whole: S.Expr list
        Wheres: S.Expr list
        Binder: M.Binder option
        Issuer: S.Name option
        /// whether the issuer slot binds one principal
        One: bool
        /// names of `*m` that this pattern binds
        Maps: S.Name list
    }

/// Whether an expression is the literal 1: `c C == 1` binds one principal.
let isOne (e: S.Expr) =
    match e.Node with
    | S.IntLiteral 1L -> true
    | _ -> false

/// The value of an expression of integer literals.
let rec constant (e: S.Expr) : int64 option =
    let both f a b =
        match constant a, constant b with
        | Some x, Some y -> Some(f x y)
        | _ -> None

    match e.Node with
    | S.IntLiteral n -> Some n
    | S.Unary(S.UnaryOp.Negate, a) -> constant a |> Option.map (~-)
    | S.Binary(S.BinaryOp.Add, a, b) -> both (+) a b
    | S.Binary(S.BinaryOp.Subtract, a, b) -> both (-) a b
    | S.Binary(S.BinaryOp.Multiply, a, b) -> both (*) a b
    | _ -> None

let private issuerName (slot: S.IssuerSlot) : S.Name option =
    match slot with
    | S.AtLeast(name, _, _, _) -> name
    | S.ExactlyMany(name, _, _) -> Some name
    | S.AnyIssuer _
    | S.AllOf _
    | S.ThePrincipal _ -> None

/// Whether one record may have several issuers, each with fields of its own.
let isQuorum (slot: S.IssuerSlot) =
    match slot with
    | S.AtLeast _
    | S.AllOf _ -> true
    | S.ExactlyMany(_, _, n) -> not (isOne n)
    | S.AnyIssuer _
    | S.ThePrincipal _ -> false

/// The type of one issuer of a slot, found without reporting.
let private issuerType ctx (infer: Infer) (scope: Scope) (slot: S.IssuerSlot) : Type =
    silently ctx (fun () ->
        match slot with
        | S.AnyIssuer _ -> TPrincipal
        | S.ThePrincipal e -> (infer scope None e).Type
        | S.AllOf set
        | S.AtLeast(_, set, _, _)
        | S.ExactlyMany(_, set, _) ->
            match (infer scope None set).Type with
            | TSet t -> t
            | _ -> errorType)

/// The scope of the slots of a pattern, which may not use what they choose.
let ownSlot (p: Plan) (scope: Scope) =
    let own = Option.toList p.Issuer |> List.map _.Text

    scope
    |> forbid own "this slot itself binds it"
    |> forbid (p.Maps |> List.map _.Text) "it is bound only after this pattern's issuers are chosen"

let private later find =
    Later
        {
            Found = None
            Searching = false
            Cyclic = false
            Find = find
        }

/// The fields of the record type, or a report and None.
let recordOf (ctx: Context) (name: S.Name) : Signature option =
    referGlobal ctx.Reporter ctx.Symbols.Globals name

    match Map.tryFind name.Text ctx.Symbols.Globals with
    | Some(RecordName fields, _) -> Some fields
    | other ->
        let records =
            ctx.Symbols.Globals
            |> Map.toSeq
            |> Seq.choose (fun (n, (g, _)) ->
                match g with
                | RecordName _ -> Some n
                | _ -> None)

        let found =
            match other with
            | Some(g, _) -> $"'{name.Text}' is {describe g}, not a RECORD"
            | None -> $"there is no RECORD '{name.Text}'"

        misnamed
            ctx
            "MOM2005"
            name.Span
            found
            (mendName ctx.Reporter records name.Text $"Declare it: RECORD {name.Text} {{ ... }}")

        None

/// The record type of a pattern, the fields that it may constrain, and the field that tells the types of `(A | B)` apart.
let private subjectOf (ctx: Context) (p: S.Pattern) : string * Signature option * (string * Type) option =
    let written = p.Record :: p.Alternatives
    let types = [ for name in written -> name.Text, recordOf ctx name ]

    if p.Alternatives.IsEmpty then
        p.Record.Text, snd types.Head, None
    elif types |> List.exists (snd >> Option.isNone) then
        p.Record.Text, None, None
    elif (List.distinctBy fst types).Length < types.Length then
        let span = Span.join p.Record.Span (List.last written).Span
        error ctx "MOM2316" span "this pattern names a record type twice" "Name each type once."
        p.Record.Text, None, None
    else
        let union =
            Declaring.union ctx [ for name, fields in types -> name, fields.Value ] p.Record.Span

        if p.Body.IsPositional then
            Declaring.checkPositions ctx union (Span.join p.Record.Span (List.last written).Span)

        let fields = [ for f in union.Fields -> f.Name, f.Type ]
        union.Name, Some(List.take (fields.Length - 1) fields), Some(List.last fields)

/// `binder == e` among the constraints of a pattern.
let private binderUse (ctx: Context) (record: string) (binder: S.Name option) (name: S.Name) =
    match binder with
    | Some b ->
        let local =
            {
                What = "the record of a pattern"
                At = b.Span
                Type = Now(TRecord record)
                Forbidden = None
            }

        refer ctx.Reporter name.Text name.Span b.Span (OfScope local)
    | None -> ()

/// The constraints of a pattern, sorted by what they constrain.
let private constraintsOf (ctx: Context) (p: S.Pattern) (fields: Signature option) =
    let names = fields |> Option.defaultValue [] |> List.map fst

    match p.Body with
    | S.Positional rights ->
        match fields with
        | Some fields when fields.Length <> rights.Length ->
            let shape = fields |> List.map fst |> String.concat ", "

            error
                ctx
                "MOM2104"
                p.Record.Span
                $"""expected {count fields.Length "field"} for {p.Record.Text}, found {rights.Length}"""
                $"Write {p.Record.Text}({shape}), with '_' for a field that may be anything."
        | _ -> ()

        let n = min names.Length rights.Length
        Map.ofList (List.zip (List.take n names) (List.take n rights)), [], [], None
    | S.Constraints(binder, constraints) ->
        let mutable rights = Map.empty
        let mutable whole = []
        let mutable wheres = []

        match binder, fields with
        | Some b, Some _ when List.contains b.Text names ->
            error
                ctx
                "MOM2305"
                b.Span
                $"the binder '{b.Text}' has the same name as a field of {p.Record.Text}, so '{b.Text} ==' would be ambiguous"
                "Choose another name for the binder."
        | _ -> ()

        for c in constraints do
            match c with
            | S.WhereConstraint e -> wheres <- wheres @ [ e ]
            | S.RecordIs e -> whole <- whole @ [ e ]
            | S.FieldConstraint(name, right) when List.contains name.Text names ->
                for owner in p.Record :: p.Alternatives do
                    referField ctx.Reporter owner.Text name

                if Map.containsKey name.Text rights then
                    error
                        ctx
                        "MOM2307"
                        name.Span
                        $"the field '{name.Text}' is constrained twice"
                        $"Keep one, and write the other as WHERE ...;"
                else
                    rights <- Map.add name.Text right rights
            | S.FieldConstraint(name, right) when binder |> Option.exists (fun b -> b.Text = name.Text) ->
                binderUse ctx p.Record.Text binder name

                match right with
                | S.Exactly e -> whole <- whole @ [ e ]
                | S.UnivalentAny at
                | S.MultivalentAny(_, at) ->
                    error
                        ctx
                        "MOM2313"
                        at
                        "expected an expression: '_' and '*' apply to a field, not to the whole record"
                        "Leave the constraint out, or name the fields that may differ."
            | S.FieldConstraint(name, _) when fields.IsSome ->
                let fix title span text =
                    Some
                        {
                            Title = title
                            Span = span
                            Text = text
                        }

                let nothing =
                    $"Its fields are: "
                    + String.concat ", " names
                    + "; any other condition must begin with WHERE."

                let near = mendName ctx.Reporter names name.Text nothing

                let others =
                    [
                        {
                            Sentence = $"Write it as a condition: WHERE {name.Text} == ...;"
                            Fix =
                                fix
                                    "write WHERE"
                                    { name.Span with
                                        EndLine = name.Span.StartLine
                                        EndColumn = name.Span.StartColumn
                                    }
                                    "WHERE "
                        }
                        if binder.IsNone then
                            {
                                Sentence = $"Give the record that name: {p.Record.Text} {name.Text} {{{{ ... }}}}."
                                Fix =
                                    fix
                                        $"name the record {name.Text}"
                                        { p.Record.Span with
                                            StartLine = p.Record.Span.EndLine
                                            StartColumn = p.Record.Span.EndColumn
                                        }
                                        (" " + name.Text)
                            }
                        { Sentence = nothing; Fix = None }
                    ]

                let owners = p.Record :: p.Alternatives |> List.map _.Text |> String.concat " and "

                let told =
                    Diagnostic.error
                        "MOM2306"
                        name.Span
                        $"'{name.Text}' is neither a field of {owners} nor the pattern's binder"

                let told =
                    match near.Near with
                    | Some near ->
                        told
                        |> Diagnostic.withMend $"Did you mean '{near}'?"
                        |> Diagnostic.withFix $"write {near}" name.Span near
                    | None -> told

                List.fold (fun d other -> Diagnostic.orElse other d) told others |> report ctx
            | S.FieldConstraint _ -> ()

        rights, whole, wheres, binder

/// The `*m` of a pattern that belong to no known field, as in a MODULE that takes the record type from its importer.
let private strayMaps (p: S.Pattern) (placed: S.ConstraintRight seq) : S.Name list =
    let all: S.ConstraintRight list =
        match p.Body with
        | S.Positional rights -> rights
        | S.Constraints(_, constraints) ->
            constraints
            |> List.choose (function
                | S.FieldConstraint(_, right) -> Some right
                | _ -> None)

    all
    |> List.filter (fun right -> not (Seq.exists (LanguagePrimitives.PhysicalEquality right) placed))
    |> List.choose (function
        | S.MultivalentAny(name, _) -> name
        | _ -> None)

/// Adds the names that a pattern binds to the scope. The types of issuer sets and maps are found when they are asked for,
/// in the scope as it is then, with the names of all patterns of the trigger.
let plan (ctx: Context) (infer: Infer) (place: Place) (scope: Scope ref) (p: S.Pattern) : Plan =
    let record, shared, kind = subjectOf ctx p
    let written, whole, wheres, binder = constraintsOf ctx p shared
    let fields = shared |> Option.map (fun fields -> fields @ Option.toList kind)

    // A quorum counts an issuer once, whichever of the types it has used.
    let rights =
        match kind with
        | Some(name, _) when isQuorum p.Issuer -> written.Add(name, S.MultivalentAny(None, p.Span))
        | _ -> written

    let issuer = issuerName p.Issuer

    let one =
        match p.Issuer with
        | S.ExactlyMany(_, _, n) -> isOne n
        | S.AnyIssuer _
        | S.AllOf _
        | S.ThePrincipal _
        | S.AtLeast _ -> false

    let multivalent =
        rights
        |> Map.filter (fun _ r ->
            match r with
            | S.MultivalentAny _ -> true
            | S.UnivalentAny _
            | S.Exactly _ -> false)
        |> Map.keys
        |> Set.ofSeq

    let binderType =
        match fields with
        | None -> errorType
        | Some _ when multivalent.IsEmpty -> TRecord record
        | Some fields -> TPart(record, fields |> List.map fst |> List.filter (fun f -> not (multivalent.Contains f)))

    let mutable made =
        {
            Source = p
            Place = place
            Record = record
            Known = fields.IsSome
            Fields = fields |> Option.defaultValue []
            Rights = rights
            Whole = whole
            Wheres = wheres
            Binder =
                binder
                |> Option.map (fun b ->
                    {
                        Name = b.Text
                        Type = binderType
                        Span = b.Span
                    })
            Issuer = issuer
            One = one
            Maps = []
        }

    let own = made

    match issuer with
    | Some name ->
        let find () =
            let t = issuerType ctx infer (ownSlot own scope.Value) p.Issuer
            if one then t else TSet t

        scope.Value <- introduce ctx name "an issuer of a pattern" (later find) scope.Value
    | None -> ()

    match binder with
    | Some name -> scope.Value <- introduce ctx name "the record of a pattern" (Now binderType) scope.Value
    | None -> ()

    for field, t in made.Fields do
        match Map.tryFind field rights with
        | Some(S.MultivalentAny(Some m, _)) when binds ctx scope.Value m "a map from issuer to value" ->
            let find () =
                TMap(issuerType ctx infer (ownSlot own scope.Value) p.Issuer, t)

            scope.Value <- introduce ctx m "a map from issuer to value" (later find) scope.Value
            made <- { made with Maps = made.Maps @ [ m ] }
        | _ -> ()

    // `Captures` needs these decisions too. Without them, removing a declaration would turn a test into a binder unnoticed.
    for m in strayMaps p written.Values do
        if binds ctx scope.Value m "a map from issuer to value" then
            scope.Value <- introduce ctx m "a map from issuer to value" (Now errorType) scope.Value

    made

/// Finds the types of the names that the plans bind, and reports and returns those that need themselves.
let settle (ctx: Context) (scope: Scope) (plans: Plan list) : string list =
    let names = plans |> List.collect (fun p -> Option.toList p.Issuer @ p.Maps)

    for n in names do
        scope.Locals |> Map.tryFind n.Text |> Option.iter (localType >> ignore)

    [
        for n in names do
            match Map.tryFind n.Text scope.Locals with
            | Some { Type = Later { Cyclic = true } } ->
                error
                    ctx
                    "MOM2308"
                    n.Span
                    $"circular dependency: '{n.Text}' is chosen from a set that depends on '{n.Text}'"
                    "Choose one of the names in the cycle from a set that does not depend on them."

                n.Text
            | _ -> ()
    ]
