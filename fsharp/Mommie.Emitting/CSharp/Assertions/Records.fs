/// The types of a program as C#: records, parts of records, enums and opaque types; and what all declarations share.
module Mommie.Core.CSharp.Records

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Names
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Expressions

/// The doc comment of the program, then what the emitted thing is, then where it was said.
let doc (cx: Context) (own: string list) (what: string) (span: Span) : string list =
    let place =
        if span.StartLine > 0 then
            " (" + cx.Place span + ")"
        else
            ""

    match own |> List.map (fun l -> xml (l.Trim())) with
    | [] -> [ "<summary>" + xml what + place + ".</summary>" ]
    | lines ->
        [ "<summary>" ]
        @ lines
        @ [ "</summary>"; "<remarks>" + xml what + place + ".</remarks>" ]

let internal simple text =
    [ "<summary>" + xml text + "</summary>" ]

/// Whether a part of the expression, or all of it, is so.
let rec private exists (isSo: CsExpr -> bool) (e: CsExpr) =
    let inside = exists isSo

    isSo e
    || match e with
       | Infix(_, a, b)
       | CsExpr.Index(a, b) -> inside a || inside b
       | Prefix(_, a)
       | Member(a, _)
       | Lambda(_, a)
       | CheckedValue a -> inside a
       | Invoke(a, _, args) -> inside a || List.exists inside args
       | New(_, args)
       | TupleValue args -> List.exists inside args
       | Conditional(a, b, c) -> inside a || inside b || inside c
       | WithFields(a, fields) -> inside a || fields |> List.exists (fun (_, v) -> inside v)
       | SwitchValue(subject, arms) -> inside subject || List.exists (snd >> inside) arms
       | Query(clauses, result) ->
           inside result
           || clauses
              |> List.exists (fun c ->
                  match c with
                  | From(_, e)
                  | LetBe(_, e)
                  | CsClause.Where e -> inside e)
       | CollectionOf items ->
           items
           |> List.exists (fun i ->
               match i with
               | One e
               | Spread e -> inside e)
       | Word _
       | TypeWord _ -> false

/// Whether C# would compute an overflow unnoticed in it.
let private computes =
    exists (fun e ->
        match e with
        | Infix(("+" | "-" | "*"), _, _)
        | Prefix("-", _) -> true
        | _ -> false)

/// The expression with overflow checks where it needs any.
let guarded e =
    if computes e then CheckedValue e else e

/// What a public method says first of parameters that must not be null.
let internal notNull (cx: Context) (names: string list) : CsStatement list =
    names
    |> List.map (fun name ->
        Do(Invoke(Member(Word(cx.Runtime "ArgumentNullException"), "ThrowIfNull"), [], [ Word name ])))

/// A method that gives the value of an expression. Where other assemblies call it, parameters that it looks into must not be null.
let internal gives (cx: Context) docs head (parameters: (string * bool) list) (value: CsExpr) : CsMember =
    let looksInto name =
        exists
            (fun e ->
                match e with
                | Member(Word x, _)
                | CsExpr.Index(Word x, _)
                | WithFields(Word x, _) -> x = name
                | _ -> false)
            value

    match
        parameters
        |> List.filter (fun (name, isReference) -> cx.Visible = "public" && isReference && looksInto name)
        |> List.map fst
    with
    | [] -> Arrow(docs, head, value)
    | names -> Method(docs, head, notNull cx names @ [ Return value ])

/// Whether null is a value of the type in C#.
let internal isReference t =
    match t with
    | TString
    | TRecord _
    | TPart _
    | TSum _
    | TOpaque _
    | TDigest _
    | TSet _
    | TSeq _
    | TMap _ -> true
    | TBool
    | TBottom
    | TInt
    | TPrincipal
    | TRole _
    | TEnum _
    | TOption _
    | TTuple _ -> false

/// `Type name, Type name`
let parameters (cx: Context) (bs: Binder list) =
    bs
    |> List.map (fun b -> Printer.printType (cx.Type b.Type) + " " + cx.Local b.Name)
    |> String.concat ", "

let private objectList (cx: Context) =
    cx.Runtime "IReadOnlyList" + "<object?>"

/// The members of `IMessage`. They are implemented explicitly, so no field can clash with them.
let private messageMembers (cx: Context) (link: Link) : CsMember list =
    let message = cx.Runtime "IMessage"

    [
        Arrow([], $"string {message}.LinkName", Word(quote link.Carries.Head))
        Arrow([], $"bool {message}.IsLinkOrdered", Word(if link.IsOrdered then "true" else "false"))
    ]

/// The format of a record type in statements.
let statementFormat (cx: Context) (record: string) : string =
    let plain = "formats." + cx.Members("formats").Member record

    match Mommie.Core.Model.Links.tryFind cx.Program record with
    | Some link ->
        let isOrdered = if link.IsOrdered then "true" else "false"
        $"""{cx.Runtime "Formats"}.Message({plain}, {quote link.Carries.Head}, isOrdered: {isOrdered})"""
    | None -> plain

/// `RecordName`, `FieldValues` and `ToString` of a record or of a part of one.
let private recordMembers (cx: Context) (name: string) (fields: CsExpr list) =
    [
        Arrow([ "<inheritdoc/>" ], "public string RecordName", Word(quote name))
        Arrow([ "<inheritdoc/>" ], "public " + objectList cx + " FieldValues", CollectionOf(fields |> List.map One))
        Arrow(
            simple "The record as the program writes it.",
            "public override string ToString()",
            Invoke(Member(Word(cx.Runtime "Show"), "Text"), [], [ Word "this" ])
        )
    ]

/// The members of `IRecord` that reports use, for a record or for its part with these fields.
let private reportMembers (cx: Context) (r: Record) (fields: string list) (isPart: bool) : CsMember list =
    let texts (names: string list) : CsItem list = List.map (quote >> Word >> One) names

    // The last field of a view says which of its types the statement has.
    let shown, partOf =
        match r.Origin with
        | Origin.Union types
        | Origin.Companion types ->
            let kind = (List.last r.Fields).Name

            if List.contains kind fields then
                let all = types |> List.map quote |> String.concat ", "
                List.except [ kind ] fields, Some $"new[] {{ {all} }}[(int){cx.FieldName(r.Name, kind)}]"
            else
                fields, Some(quote ("(" + String.concat " | " types + ")"))
        | Origin.Declared
        | Origin.Carrier _ -> fields, (if isPart then Some(quote r.Name) else None)

    [
        if cx.HasAssertions then
            let record = cx.Runtime "IRecord"
            Arrow([], $"""{cx.Runtime "IReadOnlyList"}<string> {record}.FieldNames""", CollectionOf(texts shown))

            for name in Option.toList partOf do
                Arrow([], $"string {record}.PartOf", Word name)
    ]

/// The keyed hash of a record's fields. `HashCode.Combine` takes eight values at most.
let rec private combined (hashes: CsExpr list) : CsExpr =
    if hashes.Length <= 8 then
        Invoke(Word "global::System.HashCode.Combine", [], hashes)
    else
        hashes |> List.chunkBySize 8 |> List.map combined |> combined

let private hashOf (name: string) (typ: Type) : CsExpr =
    match typ with
    | TInt -> Invoke(Word "global::Mommie.Runtime.Integers.Hash", [], [ Word name ])
    | t when isReference t -> Word $"{name}?.GetHashCode() ?? 0"
    | _ -> Word $"{name}.GetHashCode()"

/// Equality with a cached hash, for the records that a running node looks up again and again. A copy starts without the hash.
let private equalityMembers (cx: Context) (typ: string) (record: string) (fields: Binder list) : CsMember list =
    if not cx.Runs || fields.IsEmpty then
        []
    else
        let names = fields |> List.map (fun f -> cx.FieldName(record, f.Name))
        let hash = cx.Members(record).Get("own hash", "hash")

        let areEqual =
            (Word "other is not null", names)
            ||> List.fold (fun others name -> Infix("&&", others, Infix("==", Word name, Member(Word "other", name))))

        [
            Plain([], $"private int {hash};")
            Method(
                [],
                $"private {typ}({typ} original)",
                [
                    for name in names -> CsStatement.Assign(Word name, Member(Word "original", name))
                ]
            )
            Arrow(
                [ "<inheritdoc/>" ],
                $"public bool Equals({typ}? other)",
                Infix("||", Word "ReferenceEquals(this, other)", areEqual)
            )
            Method(
                [ "<inheritdoc/>" ],
                "public override int GetHashCode()",
                [
                    CsStatement.If(
                        Word $"{hash} == 0",
                        [
                            CsStatement.Assign(Word hash, combined (List.map2 hashOf names (fields |> List.map _.Type)))
                        ],
                        []
                    )
                    Return(Word hash)
                ]
            )
        ]

let private recordDeclaration (cx: Context) (r: Record) =
    let fields =
        r.Fields |> List.map (fun f -> cx.Type f.Type, cx.FieldName(r.Name, f.Name))

    let link = Mommie.Core.Model.Links.tryFind cx.Program r.Name

    {
        Doc = doc cx r.Doc ("RECORD " + r.Name) r.Span
        Head =
            "public sealed record "
            + cx.TypeName r.Name
            + "("
            + (fields
               |> List.map (fun (t, n) -> Printer.printType t + " " + n)
               |> String.concat ", ")
            + ") : "
            + cx.Runtime(if link.IsSome then "IMessage" else "IRecord")
        Members =
            recordMembers cx r.Name (fields |> List.map (snd >> Word))
            @ reportMembers cx r (List.map (fun (f: Binder) -> f.Name) r.Fields) false
            @ List.collect (messageMembers cx) (Option.toList link)
            @ equalityMembers cx (cx.TypeName r.Name) r.Name r.Fields
    }

let private partDeclaration (cx: Context) (record: string, names: string list) =
    let all = cx.Record(record).Fields

    let fields =
        names
        |> List.map (fun n ->
            let f = all |> List.find (fun f -> f.Name = n)
            cx.Type f.Type, cx.FieldName(record, n))

    let name = cx.PartName(record, names)

    {
        Doc =
            simple (
                "The univalent part of RECORD "
                + record
                + ": what the issuers of a quorum agree on when other fields are each issuer's own."
            )
        Head =
            "public sealed record "
            + name
            + "("
            + (fields
               |> List.map (fun (t, n) -> Printer.printType t + " " + n)
               |> String.concat ", ")
            + ") : "
            + cx.Runtime "IRecord"
        Members =
            recordMembers cx record (fields |> List.map (snd >> Word))
            @ reportMembers cx (cx.Record record) names true
            @ equalityMembers cx name record (all |> List.filter (fun f -> List.contains f.Name names))
            @ [
                Method(
                    simple "The part of a whole record.",
                    "public static "
                    + name
                    + " Of("
                    + Printer.printType (cx.Type(TRecord record))
                    + " record)",
                    notNull cx [ "record" ]
                    @ [
                        Return(New(Named(name, []), fields |> List.map (fun (_, n) -> Member(Word "record", n))))
                    ]
                )
            ]
    }

let private enumDeclaration (cx: Context) (e: Enum) =
    {
        Doc = doc cx e.Doc ("ENUM " + e.Name) e.Span
        Head = "public enum " + cx.TypeName e.Name
        Members =
            e.Members
            |> List.map (fun m -> Plain(simple (m + " of ENUM " + e.Name + "."), cx.Members(e.Name).Get(m, m) + ","))
    }

let private caseDeclaration (cx: Context) (sum: Enum) (place: int) (case: Case) : CsDeclaration =
    let name, own = cx.CaseName(sum.Name, case.Label), cx.TypeName sum.Name
    let fields = cx.CaseFieldNames(sum.Name, case)
    let face, list = "global::Mommie.Runtime.ICase", cx.Runtime "IReadOnlyList"

    let declared =
        List.map2 (fun t field -> Printer.printType (cx.Type t) + " " + field) case.Types fields

    {
        Doc = simple $"{case.Label} of ENUM {sum.Name}."
        Head =
            $"public sealed record {name}"
            + (if fields.IsEmpty then
                   ""
               else
                   "(" + String.concat ", " declared + ")")
            + $" : {own}, {face}"
        Members =
            [
                if fields.IsEmpty then
                    Plain(simple "Its one value.", $"public static {own} Instance {{ get; }} = new {name}();")
                Arrow([], $"int {face}.Index", Word(string<int> place))
                Arrow([], $"string {face}.Label", Word(quote case.Label))
                if not fields.IsEmpty then
                    Arrow(
                        [],
                        $"{list}<string> {face}.FieldNames",
                        CollectionOf [ for field, _ in case.Payload -> One(Word(quote field)) ]
                    )

                    Arrow([], $"{objectList cx} {face}.FieldValues", CollectionOf(List.map (Word >> One) fields))

                    // The compiler's own hash is not keyed, so a Byzantine node could make values collide.
                    if cx.Runs then
                        Arrow(
                            [ "<inheritdoc/>" ],
                            "public override int GetHashCode()",
                            combined (Word(string<int> place) :: List.map2 hashOf fields case.Types)
                        )
            ]
    }

/// An ENUM with fields: a closed hierarchy, so that the compiler checks that a `switch` has an arm for each case.
let private sumDeclaration (cx: Context) (sum: Enum) : CsDeclaration =
    {
        Doc = doc cx sum.Doc ("ENUM " + sum.Name) sum.Span
        Head = "public closed record " + cx.TypeName sum.Name
        Members =
            [
                Plain([], $"private {cx.TypeName sum.Name}() {{ }}")
                Arrow(
                    simple "The value as the program writes it.",
                    "public sealed override string ToString()",
                    Word "global::Mommie.Runtime.Show.Text(this)"
                )
                yield!
                    sum.Cases
                    |> List.mapi (fun place case -> Nested(caseDeclaration cx sum place case))
            ]
    }

let private opaqueDeclaration (cx: Context) (name: string) =
    {
        Doc =
            [
                "<summary>"
                "TYPE " + xml name + ": a value of the application, compared only for equality."
                "</summary>"
                "<remarks>"
                "Derive a record from it in your own code, or wrap a type you have:"
                "<c>public sealed record Wrapped(Existing Value) : "
                + xml (cx.TypeName name)
                + ";</c>"
                "</remarks>"
            ]
        Head = "public abstract partial record " + cx.TypeName name
        Members = []
    }

/// Records, enums and opaque types. Call it last: parts of records are known only when all else is translated.
let types (cx: Context) : CsDeclaration list =
    let p = cx.Program

    (p.OpaqueTypes |> List.map (opaqueDeclaration cx))
    @ [
        for e in p.Enums ->
            if e.Cases.IsEmpty then
                enumDeclaration cx e
            else
                sumDeclaration cx e
    ]
    @ (p.Records
       |> List.filter (fun r -> cx.Runs || not r.Origin.IsCarrier)
       |> List.map (recordDeclaration cx))
    @ (cx.Parts |> List.map (partDeclaration cx))
