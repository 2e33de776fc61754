/// What generated code says of its program to hosts that know only names and texts.
module Mommie.Core.CSharp.Running.Programs

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Names
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Records

/// How many roles a role is a subset of, one inside the other.
let rec private depth (p: Program) (role: string) =
    match p.TryFindRole role with
    | Some { Parent = Some parent } -> 1 + depth p parent
    | _ -> 0

/// The application of a node that writes a trace: each answer is told.
let tracedExterns (cx: Context) : CsDeclaration list =
    let passed (x: Extern) =
        let args = x.Parameters |> List.map (fun b -> Word(cx.Local b.Name))
        let call = Invoke(Member(Word "base.Application", cx.ExternName x.Name), [], args)

        let result, body =
            match x.Result with
            | Some t ->
                Printer.printType (cx.Type t), Invoke(Word "base.Answered", [], Word(quote x.Name) :: call :: args)
            | None -> "void", call

        Arrow([], $"{result} {cx.ExternsType}.{cx.ExternName x.Name}({parameters cx x.Parameters})", body)

    let setting = cx.Runtime "NodeSetting"

    [
        if not (List.isEmpty cx.Program.Externs) then
            {
                Doc = simple "Records the application's answers in a trace."
                Head =
                    $"internal sealed class {cx.TracedExternsType}({cx.ExternsType} application, {setting} setting)\n"
                    + $"    : global::Mommie.Runtime.Nodes.TracedExterns<{cx.ExternsType}>(application, setting), {cx.ExternsType}"
                Members = List.map passed cx.Program.Externs
            }
    ]

let declaration (cx: Context) (hash: string) (mayGrow: string list) (hasHandWritten: Node -> bool) : CsDeclaration =
    let p = cx.Program
    let hasExterns = not (List.isEmpty p.Externs)
    let hasOpaque = not (List.isEmpty p.OpaqueTypes)

    let texts items =
        CollectionOf(items |> List.map (quote >> Word >> One))

    let setOf (role: string) = (p.FindRole role).Set

    let port (x: Port) =
        New(Named(cx.Runtime "NodePort", []), [ Word(quote x.Name); texts (x.Parameters |> List.map _.Name) ])

    let role (n: Node) =
        New(
            Named(cx.Runtime "NodeRole", []),
            [
                Word(quote n.Role)
                Word(quote (setOf n.Role))
                CollectionOf(n.Inputs |> List.map (port >> One))
                CollectionOf(n.Outputs |> List.map (port >> One))
            ]
        )

    let opaque (t: string) =
        let constants =
            p.Constants |> List.filter (fun c -> c.Type = TOpaque t) |> List.map _.Name

        TupleValue [ Word(quote t); texts constants ]

    let cited (n: Node) =
        CoreMembers.citedTypes cx n
        |> List.map (fun record -> One(TupleValue [ Word(quote (setOf n.Role)); Word(quote record) ]))

    let list typ =
        cx.Runtime "IReadOnlyList" + "<" + typ + ">"

    // A principal runs the NODE of the smallest role that has one.
    let cores =
        p.Nodes
        |> List.sortBy (fun n -> -(depth p n.Role))
        |> List.map (fun n ->
            CsStatement.If(
                Word("formats.Constants." + cx.RoleSetName n.Role + ".Contains(me)"),
                (let made =
                    New(
                        Named(cx.CoreType n.Role, []),
                        [ Word "formats"; Word "me" ]
                        @ (if hasExterns then [ Word "externs" ] else [])
                        @ [ Word "host" ]
                    )

                 let setup: CsStatement list =
                     [
                         if hasHandWritten n && not hasExterns then
                             Do(Word "global::Mommie.Runtime.Nodes.Snapshots.CoreState.Attach(node, application)")
                         if not (List.isEmpty p.Assumptions) then
                             Do(Word "node.CheckAssumptions()")
                     ]

                 if setup.IsEmpty then
                     [ Return made ]
                 else
                     Declare(Named("var", []), "node", made) :: setup @ [ Return(Word "node") ]),
                []
            ))

    {
        Doc = simple ("PROGRAM " + p.Name + " as hosts see it.")
        Head = "public sealed class " + cx.ProgramType + " : " + cx.Runtime "NodeProgram"
        Members =
            [
                // The runtime's NodeProgram.SupportedCodeVersion.
                Arrow([ "<inheritdoc/>" ], "public override int CodeVersion", Word "1")
                Arrow([ "<inheritdoc/>" ], "public override string Name", Word(quote p.Name))
                Arrow([ "<inheritdoc/>" ], "public override string Hash", Word(quote hash))
                Plain(
                    [ "<inheritdoc/>" ],
                    "public override "
                    + list "string"
                    + " RecordTypes { get; } =\n        "
                    + Printer.printExpr 8 (texts (p.Records |> List.map _.Name))
                    + ";"
                )
                Plain(
                    [ "<inheritdoc/>" ],
                    "public override "
                    + list (cx.Runtime "NodeRole")
                    + " Roles { get; } =\n        "
                    + Printer.printExpr 8 (CollectionOf(p.Nodes |> List.map (role >> One)))
                    + ";"
                )
                Arrow([ "<inheritdoc/>" ], "public override " + list "string" + " MayGrow", texts mayGrow)
                Plain(
                    [ "<inheritdoc/>" ],
                    "public override "
                    + list "(string Set, string RecordType)"
                    + " CitedTypes { get; } =\n        "
                    + Printer.printExpr 8 (CollectionOf(p.Nodes |> List.collect cited))
                    + ";"
                )
                match p.Clock.Deadlines |> List.collect _.Settings |> List.map fst |> List.distinct with
                | [] -> ()
                | durations ->
                    Arrow(
                        [ "<inheritdoc/>" ],
                        "public override " + list "string" + " DeadlineDurations",
                        texts durations
                    )
                match
                    p.Nodes
                    |> List.map _.Role
                    |> List.filter (Mommie.Core.Model.Restarts.hasRestartStep p)
                with
                | [] -> ()
                | roles ->
                    Arrow([ "<inheritdoc/>" ], "public override " + list "string" + " RestartingRoles", texts roles)

                    match roles |> List.collect (Mommie.Core.Model.Restarts.exemptSets p) |> List.distinct with
                    | [] -> ()
                    | sets -> Arrow([ "<inheritdoc/>" ], "public override " + list "string" + " ExemptSets", texts sets)
                if hasOpaque then
                    Arrow(
                        [ "<inheritdoc/>" ],
                        "public override "
                        + list ("(string Name, " + list "string" + " Constants)")
                        + " OpaqueTypes",
                        CollectionOf(p.OpaqueTypes |> List.map (opaque >> One))
                    )
                Method(
                    [ "<inheritdoc/>" ],
                    "public override "
                    + cx.Runtime "INodeCore"
                    + " Create(\n        "
                    + cx.Runtime "NodeSetting"
                    + " setting,\n        "
                    + cx.Runtime "Principal"
                    + " me,\n        object? application,\n        "
                    + cx.Runtime "INodeHost"
                    + " host\n    )",
                    [
                        Declare(Named("var", []), "standIn", New(Named(cx.StandInType, []), []))
                        Declare(
                            Named("var", []),
                            "formats",
                            New(
                                Named(cx.FormatsType, []),
                                Word "setting"
                                :: (if hasOpaque then
                                        [ Word("application as " + cx.OpaqueFormatsType + " ?? standIn") ]
                                    else
                                        [])
                            )
                        )
                        Do(Word "standIn.Use(formats.Constants)")
                        for named in cx.Digested do
                            Do(Word $"setting.Trace(formats.Constants.{cx.DigesterName named}, application)")
                        if hasExterns then
                            Declare(
                                Named("var", []),
                                "externs",
                                Word("application as " + cx.ExternsType + " ?? standIn")
                            )

                            CsStatement.If(
                                Word "setting.Answered is not null",
                                [
                                    Assign(
                                        Word "externs",
                                        New(Named(cx.TracedExternsType, []), [ Word "externs"; Word "setting" ])
                                    )
                                ],
                                []
                            )
                    ]
                    @ cores
                    @ [
                        Do(
                            Word(
                                "throw new global::Mommie.Runtime.Nodes.SettingException($\"no NODE of "
                                + p.Name
                                + " runs at {me}\")"
                            )
                        )
                    ]
                )
            ]
    }
