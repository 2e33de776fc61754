/// How the values of a program are written: a class of formats, one for each of its types.
module Mommie.Core.CSharp.Running.Formats

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Names
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Records

let private nameOf (cx: Context) key = cx.Members("formats").Member key

let private digesterOf (cx: Context) (named: string) : string =
    cx.Members("formats").Get("digests " + named, pascal named + "Digests")

/// The longest tuple that `Formats.Tuple` of the runtime takes.
[<Literal>]
let private LongestTuple = 7

/// A member of a value that is written like a tuple.
type internal CompositeMember =
    {
        Type: CsType
        Format: CsExpr
        /// takes the member from the value
        Read: CsExpr -> CsExpr
    }

/// A format for boxed values.
let internal readerOf (cx: Context) (format: CsExpr) : CsExpr =
    Invoke(Word(cx.Runtime "ArgumentReader" + ".Of"), [], [ format ])

/// The format of a value that is written as its members; `combine` makes the value from them.
let internal composite
    (cx: Context)
    (typ: CsType)
    (members: CompositeMember list)
    (combine: CsExpr list -> CsExpr)
    : CsExpr =
    let split = members |> List.map (fun m -> One(m.Read(Word "each")))

    let unboxed =
        members |> List.mapi (fun i m -> Word $"({Printer.printType m.Type})each[{i}]")

    New(
        Named("global::Mommie.Runtime.Nodes.CompositeFormat", [ typ ]),
        Lambda([ "each" ], CollectionOf split)
        :: Lambda([ "each" ], combine unboxed)
        :: (members |> List.map (fun m -> readerOf cx m.Format))
    )

/// The format of a type as C#; `own` holds the formats of the program, and the records and sums in `later` are not made yet.
let rec formatOf (cx: Context) (own: string) (later: Set<string>) (t: Type) : CsExpr =
    let sub = formatOf cx own later

    let general name args =
        Invoke(Member(Word(cx.Runtime "Formats"), name), [], args)

    match t with
    | TBool -> Member(Word(cx.Runtime "Formats"), "Bool")
    | TBottom
    | TInt -> Member(Word(cx.Runtime "Formats"), "Int")
    | TString -> Member(Word(cx.Runtime "Formats"), "Text")
    | TPrincipal -> Member(Word own, "Anybody")
    | TRole r -> Member(Word own, nameOf cx r)
    | TRecord r
    | TSum(r, _) when later.Contains r -> general "Later" [ Lambda([], Member(Word own, nameOf cx r)) ]
    | TRecord n
    | TEnum n
    | TSum(n, _)
    | TOpaque n -> Member(Word own, nameOf cx n)
    | TPart(r, _) -> Member(Word own, nameOf cx r)
    | TSet t -> general "Set" [ sub t ]
    | TSeq t -> general "Seq" [ sub t ]
    | TOption t -> general "Option" [ sub t ]
    // There is no such digest.
    | TDigest TBottom -> Word "global::Mommie.Runtime.Wire.Formats.Later<Digest<long>>(() => null!)"
    | TDigest named -> general "Digest" [ Member(Word own, digesterOf cx (show named)) ]
    | TMap(k, v) -> general "Map" [ sub k; sub v ]
    | TTuple ts when ts.Length <= LongestTuple -> general "Tuple" (List.map sub ts)
    | TTuple ts ->
        let item (i: int) (itemType: Type) : CompositeMember =
            {
                Type = cx.Type itemType
                Format = sub itemType
                Read = fun tuple -> Member(tuple, $"Item{i + 1}")
            }

        composite cx (cx.Type t) (List.mapi item ts) TupleValue

/// The type and those that it is written with. It does not look into records.
let private spelledWith (t: Type) : Type list =
    Mommie.Core.Model.Digests.held (fun _ -> []) [ t ]

/// The record types inside a type.
let private recordsIn (t: Type) : string list =
    [
        for inner in spelledWith t do
            match inner with
            | TRecord r
            | TPart(r, _) -> r
            | _ -> ()
    ]

/// A record or a case: what is written as its fields.
type private Product =
    {
        /// as the program writes it
        Name: string
        /// `RECORD Vote`
        Title: string
        Class: CsType
        Fields: Binder list
        /// the C# names of the fields
        Properties: string list
    }

let private ofRecord (cx: Context) (r: Record) : Product =
    {
        Name = r.Name
        Title = "RECORD " + r.Name
        Class = cx.Type(TRecord r.Name)
        Fields = r.Fields
        Properties = [ for f in r.Fields -> cx.FieldName(r.Name, f.Name) ]
    }

let private ofCase (cx: Context) (sum: string) (case: Case) : Product =
    {
        Name = case.Label
        Title = $"{case.Label} of ENUM {sum}"
        Class = Named(cx.CaseType(sum, case.Label), [])
        Fields = [ for name, t in case.Payload -> Mommie.Core.Model.Build.named name t ]
        Properties = cx.CaseFieldNames(sum, case)
    }

/// The records and sums, each behind those that it contains, as far as they do not contain one another.
let private inOrder (p: Program) (types: Type list) : Type list =
    let rec place (made: Set<string>) (left: Type list) : Type list =
        let isReady (t: Type) : bool =
            Mommie.Core.Model.Digests.components (Mommie.Core.Model.Digests.fieldsIn p) t
            |> List.collect (fun field ->
                recordsIn field
                @ [ for s in spelledWith field |> List.filter _.IsTSum -> show s ])
            |> List.forall made.Contains

        match left with
        | [] -> []
        | first :: _ ->
            let next = left |> List.tryFind isReady |> Option.defaultValue first
            next :: place (made.Add(show next)) (List.except [ next ] left)

    place Set.empty types

let private isSimple t =
    match t with
    | TBool
    | TInt
    | TString
    | TPrincipal
    | TRole _
    | TEnum _
    | TOpaque _ -> true
    | _ -> false

let private generic name (t: CsType) = Printer.printType (Named(name, [ t ]))

/// Whether the format of a type is one of the program's own.
let private isOwn (t: Type) : bool =
    match t with
    | TBool
    | TInt
    | TString
    | TBottom
    | TSet _
    | TSeq _
    | TOption _
    | TMap _
    | TTuple _ -> false
    | TPrincipal
    | TRole _
    | TRecord _
    | TPart _
    | TEnum _
    | TSum _
    | TDigest _
    | TOpaque _ -> true

let private usesOwn (r: Product) =
    r.Fields |> List.exists (fun f -> List.exists isOwn (spelledWith f.Type))

/// The format of one record or case.
let private productFormat (cx: Context) (later: Set<string>) (r: Product) : CsDeclaration =
    let typ = r.Class

    let scope =
        Scope(
            [
                "writer"
                "reader"
                "text"
                "value"
                "formats"
                "fields"
                cx.FormatName r.Name
            ]
            @ runningTypes
        )

    let fields =
        List.zip r.Fields r.Properties
        |> List.map (fun (f, property) ->
            let local = scope.Local f.Name
            let plain = local.TrimStart '@'

            {|
                Field = f
                Property = property
                Local = local
                Format =
                    if isSimple f.Type then
                        formatOf cx "formats" later f.Type
                    else
                        Word(scope.Get("format " + f.Name, plain + "Format"))
            |})

    let kept =
        fields
        |> List.filter (fun f -> not (isSimple f.Field.Type))
        |> List.map (fun f ->
            Plain(
                [],
                "private readonly "
                + generic "Format" (cx.Type f.Field.Type)
                + " "
                + Printer.printExpr 0 f.Format
                + " =\n        "
                + Printer.printExpr 8 (formatOf cx "formats" later f.Field.Type)
                + ";"
            ))

    let write =
        fields
        |> List.map (fun f ->
            Do(Invoke(Member(f.Format, "Write"), [], [ Word "writer"; Member(Word "value", f.Property) ])))

    let read (name: string) source conditions =
        let made = New(typ, fields |> List.map (fun f -> Word f.Local))

        let head =
            "public override bool "
            + name
            + "(ref "
            + source
            + ", [MaybeNullWhen(false)] out "
            + Printer.printType typ
            + " value)"

        match conditions with
        | [] -> Method([ "<inheritdoc/>" ], head, [ Assign(Word "value", made); Return(Word "true") ])
        | _ ->
            Method(
                [ "<inheritdoc/>" ],
                head,
                [
                    CsStatement.If(
                        conditions |> List.reduce (fun a b -> Infix("&&", a, b)),
                        [ Assign(Word "value", made); Return(Word "true") ],
                        []
                    )
                    Assign(Word "value", Word "null")
                    Return(Word "false")
                ]
            )

    let take method source (f: CsExpr) local =
        Invoke(Member(f, method), [], [ Word("ref " + source); Word("out var " + local) ])

    let parsed =
        fields
        |> List.mapi (fun i f ->
            (if i = 0 then [] else [ Word "text.TryComma()" ])
            @ [ take "TryParse" "text" f.Format f.Local ])
        |> List.concat

    {
        Doc = simple ("How " + r.Title + " is written.")
        Head =
            "internal sealed class "
            + cx.FormatName r.Name
            + (if usesOwn r then "(" + cx.FormatsType + " formats)" else "")
            + " : "
            + generic "Format" typ
        Members =
            kept
            @ [
                Method(
                    [ "<inheritdoc/>" ],
                    "public override void Write("
                    + cx.Runtime "WireWriter"
                    + " writer, "
                    + Printer.printType typ
                    + " value)",
                    write
                )
                read
                    "TryRead"
                    (cx.Runtime "WireReader" + " reader")
                    (fields |> List.map (fun f -> take "TryRead" "reader" f.Format f.Local))
                read
                    "TryParse"
                    (cx.Runtime "ValueText" + " text")
                    ([ Word("text.TryOpen(" + quote r.Name + ")") ]
                     @ parsed
                     @ [ Word "text.TryClose()" ])
            ]
            // Fields that can be sent as their hash have to be found.
            @ (if r.Fields |> List.forall (fun f -> isSimple f.Type) then
                   []
               else
                   let skips =
                       fields
                       |> List.mapi (fun i f ->
                           Infix(
                               "||",
                               Infix("<=", Word "fields", Word(string i)),
                               Invoke(Member(f.Format, "TryRead"), [], [ Word "ref reader"; Word "out _" ])
                           ))

                   [
                       Method(
                           [ "<inheritdoc/>" ],
                           "public override bool TrySkip(ref "
                           + cx.Runtime "WireReader"
                           + " reader, int fields)",
                           [ Return(skips |> List.reduce (fun a b -> Infix("&&", a, b))) ]
                       )
                   ])
    }

let private makeProduct (cx: Context) (r: Product) : CsExpr =
    New(Named(cx.FormatName r.Name, []), (if usesOwn r then [ Word "this" ] else []))

let private makeSum (cx: Context) (sum: Type) (cases: Case list) : CsExpr =
    let added (case: Case) : string =
        let fields =
            if case.Payload.IsEmpty then
                Switches.make cx sum case.Label []
            else
                makeProduct cx (ofCase cx (show sum) case)

        $"\n                .With({quote case.Label}, {Printer.printExpr 16 fields})"

    let format = generic "global::Mommie.Runtime.Wire.SumFormat" (cx.Type sum)
    Word($"new {format}({quote (show sum)})" + String.concat "" (List.map added cases))

/// Makes the format of a record. Nodes intern one of simple fields that is published both by itself and inside others.
let private makeFormat (cx: Context) (r: Record) : CsExpr =
    let p = cx.Program

    let plain = makeProduct cx (ofRecord cx r)

    let isNested =
        p.Records
        |> List.collect _.Fields
        |> List.exists (fun f -> List.contains r.Name (recordsIn f.Type))

    let isPublished () : bool =
        Mommie.Core.Semantics.Publications.ofProgram p
        |> List.exists (fun publication -> publication.Publish.RecordType = r.Name)

    if isNested && r.Fields |> List.forall (fun f -> isSimple f.Type) && isPublished () then
        let number = p.Records |> List.findIndex (fun other -> other.Name = r.Name)
        Invoke(Word(cx.Runtime "Formats" + ".Interned"), [], [ Word(string number); plain ])
    else
        plain

/// The formats of a program, and the interface that the application implements for opaque types.
let declarations (cx: Context) : CsDeclaration list =
    let p = cx.Program

    let compounds =
        inOrder p ([ for r in p.Records -> TRecord r.Name ] @ [ for e in cx.Sums -> e.AsType ])

    let property typ name =
        Plain([ "<inheritdoc/>" ], "public " + generic "Format" typ + " " + name + " { get; }")

    let documented doc typ name =
        Plain(simple doc, "public " + generic "Format" typ + " " + name + " { get; }")

    let laterOf =
        ((Set.ofList (List.map show compounds), Map.empty), List.map show compounds)
        ||> List.fold (fun (missing, found) name -> missing.Remove name, found.Add(name, missing))
        |> snd

    let make (t: Type) : CsExpr =
        match t with
        | TSum(_, cases) -> makeSum cx t cases
        | _ -> makeFormat cx (cx.Record(show t))

    let products (t: Type) : Product list =
        match t with
        | TSum(name, cases) -> cases |> List.filter (_.Payload.IsEmpty >> not) |> List.map (ofCase cx name)
        | _ -> [ ofRecord cx (cx.Record(show t)) ]

    let principals = cx.Runtime "Principal"

    let roles =
        p.Roles
        |> List.map (fun r ->
            Assign(
                Word(nameOf cx r.Name),
                Invoke(Word(cx.Runtime "Formats" + ".Principal"), [], [ Word("setting.SetOf(" + quote r.Set + ")") ])
            ))

    let constants =
        (p.Roles
         |> List.map (fun r -> cx.RoleSetName r.Name, Word("setting.SetOf(" + quote r.Set + ")")))
        @ (p.Constants
           |> List.map (fun c ->
               let read =
                   if Mommie.Core.Model.Addressees.onlyAddresses p c then
                       "setting.Addressee"
                   else
                       "setting.Constant"

               cx.ConstantName c.Name,
               Invoke(Word read, [], [ Word(quote c.Name); formatOf cx "this" Set.empty c.Type ])))
        @ [ for named in cx.Digested -> cx.DigesterName named, Word(digesterOf cx named) ]

    // The formats of records need these, and are made before the first digest.
    let digesters =
        [
            for named in cx.Digested ->
                let format = Lambda([], Word $"this.{nameOf cx named}!")
                Assign(Word(digesterOf cx named), Invoke(Word "setting.DigesterOf", [], [ Word(quote named); format ]))
        ]

    let opaque =
        p.OpaqueTypes
        |> List.map (fun t ->
            let format = Member(Word "opaque", nameOf cx t)
            Assign(Word(nameOf cx t), Invoke(Word "setting.FormatOf", [], [ Word(quote t); format ])))

    [
        if not (List.isEmpty p.OpaqueTypes) then
            {
                Doc =
                    simple (
                        "How the application writes the values of the opaque types of PROGRAM "
                        + p.Name
                        + "."
                    )
                Head = "public interface " + cx.OpaqueFormatsType
                Members =
                    p.OpaqueTypes
                    |> List.map (fun t ->
                        Plain(
                            simple (
                                "Values of TYPE "
                                + t
                                + "; Formats.Opaque makes one from functions to and from bytes."
                            ),
                            generic "Format" (cx.Type(TOpaque t)) + " " + nameOf cx t + " { get; }"
                        ))
            }

        {
            Doc =
                simple (
                    "How the values of PROGRAM "
                    + p.Name
                    + " are written, and what its deployment says."
                )
            Head =
                "public sealed class "
                + cx.FormatsType
                + (if List.isEmpty p.OpaqueTypes then
                       ""
                   else
                       " : " + cx.OpaqueFormatsType)
            Members =
                [
                    Method(
                        simple "Reads the constants of a deployment.",
                        "public "
                        + cx.FormatsType
                        + "("
                        + cx.Runtime "NodeSetting"
                        + " setting"
                        + (if List.isEmpty p.OpaqueTypes then
                               ""
                           else
                               ", " + cx.OpaqueFormatsType + " opaque")
                        + ")",
                        [
                            Do(Word(cx.Runtime "ArgumentNullException" + ".ThrowIfNull(setting)"))
                            if not (List.isEmpty p.OpaqueTypes) then
                                Do(Word(cx.Runtime "ArgumentNullException" + ".ThrowIfNull(opaque)"))
                            Assign(Word "Setting", Word "setting")
                            Assign(Word "Anybody", Word(cx.Runtime "Formats" + ".Principal(setting.Everybody)"))
                        ]
                        @ roles
                        @ digesters
                        @ opaque
                        @ (p.Enums
                           |> List.filter _.Cases.IsEmpty
                           |> List.map (fun e ->
                               Assign(
                                   Word(nameOf cx e.Name),
                                   Invoke(Word(cx.Runtime "Formats" + ".Enum"), [ cx.Type(TEnum e.Name) ], [])
                               )))
                        @ (compounds |> List.map (fun t -> Assign(Word(nameOf cx (show t)), make t)))
                        @ [
                            Assign(
                                Word "Constants",
                                Word(
                                    "new()\n        {\n"
                                    + (constants
                                       |> List.map (fun (name, value) ->
                                           "            " + name + " = " + Printer.printExpr 12 value + ",\n")
                                       |> String.concat "")
                                    + "        }"
                                )
                            )
                        ]
                    )
                    Plain(
                        simple "What the deployment says.",
                        "public " + cx.Runtime "NodeSetting" + " Setting { get; }"
                    )
                    Plain(simple "The role sets and constants.", "public " + cx.ConstantsType + " Constants { get; }")
                    documented "Any principal." (Named(principals, [])) "Anybody"
                ]
                @ (p.Roles
                   |> List.map (fun r ->
                       documented ("A principal of " + r.Set + ".") (Named(principals, [])) (nameOf cx r.Name)))
                @ [
                    for named in cx.Digested ->
                        Plain(
                            simple $"Computes DIGEST of a {named}.",
                            $"public {cx.DigesterType named} {digesterOf cx named} {{ get; }}"
                        )
                ]
                @ (p.OpaqueTypes |> List.map (fun t -> property (cx.Type(TOpaque t)) (nameOf cx t)))
                @ (p.Enums
                   |> List.map (fun e -> documented ("ENUM " + e.Name + ".") (cx.Type e.AsType) (nameOf cx e.Name)))
                @ (p.Records
                   |> List.map (fun r ->
                       documented ("RECORD " + r.Name + ".") (cx.Type(TRecord r.Name)) (nameOf cx r.Name)))
        }

        for t in compounds do
            for product in products t do
                productFormat cx laterOf[show t] product
    ]
