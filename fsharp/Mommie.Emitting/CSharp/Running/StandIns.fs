/// An application that nobody has to write: EXTERN functions with results made from their calls, and opaque values that are names.
module Mommie.Core.CSharp.Running.StandIns

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Names
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Records

let private partOf (sample: CsExpr) (i: int) : CsExpr =
    if i = 0 then
        sample
    else
        Invoke(Member(sample, "Part"), [], [ Word(string i) ])

/// A value of a type, made from a `Sample`. `roles` gives the role sets; records that contain themselves end.
let rec sampleOf (cx: Context) (constants: CsExpr) (inside: Set<string>) (sample: CsExpr) (t: Type) : CsExpr =
    let part = partOf sample
    let sub i t = sampleOf cx constants inside (part i) t

    let generic name (ts: Type list) args =
        Invoke(Member(Word(cx.Runtime name), "Of"), List.map cx.Type ts, args)

    let empty t name = Member(TypeWord(cx.Type t), name)

    /// Whether making a value of the type would go round for ever.
    let rec goesRound t =
        match t with
        | TRecord r -> inside.Contains r
        | TSet t
        | TSeq t
        | TOption t -> goesRound t
        | TMap(k, v) -> goesRound k || goesRound v
        | Holding ts -> List.exists goesRound ts
        | _ -> false

    match t with
    | TBool -> Member(sample, "Bool")
    | TBottom
    | TInt -> Member(sample, "Int")
    | TString -> Member(sample, "Name")
    | TPrincipal ->
        let sets =
            cx.Program.Roles
            |> List.filter (fun r -> r.Parent.IsNone)
            |> List.map (fun r -> Member(constants, cx.RoleSetName r.Name))

        let all = sets |> List.reduce (fun a b -> Invoke(Member(a, "Union"), [], [ b ]))
        Invoke(Member(sample, "Of"), [], [ all ])
    | TRole r -> Invoke(Member(sample, "Of"), [], [ Member(constants, cx.RoleSetName r) ])
    | TRecord r ->
        let within = inside.Add r
        let fields = cx.Record(r).Fields

        New(cx.Type t, fields |> List.mapi (fun i f -> sampleOf cx constants within (part i) f.Type))
    | TPart(r, _) -> sub 0 (TRecord r)
    | TEnum e ->
        let members = (cx.Program.FindEnum e).Members

        Invoke(
            Member(sample, "Of"),
            [ cx.Type t ],
            [
                CollectionOf(
                    members
                    |> List.map (fun m -> One(Member(cx.Qualified(cx.TypeName e), cx.Members(e).Get(m, m))))
                )
            ]
        )
    | TSum(_, cases) ->
        let count = Word(string<int> cases.Length)
        let rest = Invoke(Member(sample, "InCase"), [], [ count ])

        let arm (place: int) (case: Case) : string * CsExpr =
            let fields =
                case.Types |> List.mapi (fun i -> sampleOf cx constants inside (partOf rest i))

            (if place = cases.Length - 1 then "_" else string<int> place), Switches.make cx t case.Label fields

        SwitchValue(Invoke(Member(sample, "Case"), [], [ count ]), List.mapi arm cases)
    | TOpaque o -> New(Named(cx.NamedType o, []), [ Member(sample, "Name") ])
    | TDigest named -> Invoke(Member(sample, "Digest"), [ cx.Type named ], [])
    | TOption x when goesRound x -> empty t "Nil"
    | TSet x
    | TSeq x when goesRound x -> empty t "Empty"
    | TMap(k, v) when goesRound k || goesRound v -> empty t "Empty"
    | TOption x -> Invoke(Member(Word(cx.Runtime "Option"), "Some"), [ cx.Type x ], [ sub 0 x ])
    | TSet x -> generic "ValueSet" [ x ] [ sub 0 x ]
    | TSeq x -> generic "ValueSeq" [ x ] [ sub 0 x ]
    | TMap(k, v) -> generic "ValueMap" [ k; v ] [ TupleValue [ sub 0 k; sub 1 v ] ]
    // A call boxes its arguments, and a boxed (long, NamedOp) cannot be unboxed as a (long, Op).
    | TTuple ts -> Prefix($"({Printer.printType (cx.Type t)})", TupleValue(ts |> List.mapi sub))

/// What `StandIn` of the runtime has already: a property of such a name would hide it, so it belongs to the interface alone.
let private inherited =
    set [ "Answered"; "Call"; "Named"; "Pure"; "Read"; "Restore"; "State"; "TellCalls" ]

/// The values of opaque types that are names, and the stand-in itself.
let declarations (cx: Context) : CsDeclaration list =
    let p = cx.Program

    let named (t: string) =
        {
            Doc = simple ("A value of TYPE " + t + " that is a name: what the stand-in uses.")
            Head = "public sealed record " + cx.NamedType t + "(string Name) : " + cx.TypeName t
            Members = [ Plain([ "<inheritdoc/>" ], "public override string ToString() => Name;") ]
        }

    let format (t: string) =
        let typ = Printer.printType (cx.Type(TOpaque t))
        let name = cx.Members("formats").Member t

        let isExplicit =
            inherited.Contains name
            || name = "Use"
            || name = cx.StandInType
            || p.Externs |> List.exists (fun x -> cx.ExternName x.Name = name)

        Plain(
            [ "<inheritdoc/>" ],
            (if isExplicit then "" else "public ")
            + "Format<"
            + typ
            + "> "
            + (if isExplicit then cx.OpaqueFormatsType + "." else "")
            + name
            + " { get; } = Named<"
            + typ
            + ">(name => new "
            + cx.NamedType t
            + "(name));"
        )

    let played (x: Extern) =
        // A method may have a name of the runtime's methods, but not that of its property.
        let name = cx.ExternName x.Name
        let isHidden = name = "State" || name = cx.StandInType

        let head =
            (if isHidden then "" else "public ")
            + (match x.Result with
               | Some t -> Printer.printType (cx.Type t)
               | None -> "void")
            + " "
            + (if isHidden then cx.ExternsType + "." else "")
            + name
            + "("
            + parameters cx x.Parameters
            + ")"

        let args =
            Word(quote x.Name)
            :: (x.Parameters |> List.map (fun b -> Word(cx.Local b.Name)))

        let made method =
            let sample = Invoke(Word method, [], args)
            let local = cx.Fresh("sample", 0)

            match x.Result with
            | Some t ->
                Method(
                    [ "<inheritdoc/>" ],
                    head,
                    [
                        Declare(Named("var", []), local, sample)
                        Return(
                            let result = sampleOf cx (Word "constants") Set.empty (Word local) t

                            match t with
                            | TOpaque _ -> result
                            | _ -> Invoke(Word "base.Answered", [], List.head args :: result :: List.tail args)
                        )
                    ]
                )
            | None -> Method([ "<inheritdoc/>" ], head, [ Do sample ])

        match x.Kind, x.Parameters with
        | ExternKind.Restores, [ _ ] -> made "base.Restore"
        | ExternKind.Restores, _
        | ExternKind.Stateful, _ -> made "base.Call"
        | ExternKind.Reads, _ -> made "base.Read"
        | ExternKind.Pure, _ -> made "base.Pure"

    let faces =
        [
            cx.Runtime "StandIn"
            if not (List.isEmpty p.Externs) then
                cx.ExternsType
            if not (List.isEmpty p.OpaqueTypes) then
                cx.OpaqueFormatsType
        ]

    List.map named p.OpaqueTypes
    @ [
        {
            Doc = simple ("Stands in for the application of PROGRAM " + p.Name + " if none is given.")
            Head = "public sealed class " + cx.StandInType + " : " + String.concat ", " faces
            Members =
                [
                    Plain([], "private " + cx.ConstantsType + " constants = null!;")
                    Method(
                        simple "Supplies the constants, from which results are taken.",
                        "public void Use(" + cx.ConstantsType + " deployed)",
                        [ Assign(Word "constants", Word "deployed") ]
                    )
                ]
                @ List.map format p.OpaqueTypes
                @ List.map played p.Externs
        }
    ]
