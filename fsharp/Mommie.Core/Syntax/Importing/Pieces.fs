/// The units in which files are combined: declarations, and the members of NODEs one by one.
module internal Mommie.Core.Syntax.Importing.Pieces

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree

/// What a piece holds.
[<RequireQualifiedAccess>]
type Content =
    /// anything but a NODE
    | Declared of Declaration
    /// a NODE without its members
    | Header of NodeDeclaration
    | Inside of header: NodeDeclaration * Member

/// One piece of a file.
[<ReferenceEquality>]
type Piece =
    {
        File: string
        Content: Content
        /// the span of `OVERRIDE ...`, if it is one
        Overriding: Span option
    }

/// The kinds of name that do not clash with each other.
[<RequireQualifiedAccess>]
type Namespace =
    | Globals
    | Claims
    | Models
    | Scenarios
    | Members of role: string
    | Transitions of role: string
    /// ASSUME, FAULTS and LINK, or a NODE's INIT and GOSSIP, which go by their keyword
    | Keywords of role: string option

/// The pieces of one declaration of a file.
let ofDeclaration (file: string) (d: Declaration) : Piece list =
    let piece (overriding: Span option) (content: Content) : Piece =
        {
            File = file
            Content = content
            Overriding = overriding
        }

    match d with
    | Override(inner, span) -> [ piece (Some span) (Content.Declared inner) ]
    | Node node ->
        let header = { node with Members = [] }

        piece None (Content.Header header)
        :: [
            for m in node.Members ->
                match m with
                | OverrideMember(inner, span) -> piece (Some span) (Content.Inside(header, inner))
                | _ -> piece None (Content.Inside(header, m))
        ]
    | _ -> [ piece None (Content.Declared d) ]

/// The keyword with which the span begins.
let firstWord (keyword: string) (span: Span) : Name =
    {
        Text = keyword
        Span =
            { span with
                EndLine = span.StartLine
                EndColumn = span.StartColumn + keyword.Length
            }
    }

let private declarationKey (d: Declaration) : (Namespace * Name) option =
    match d with
    | Role(name, _, _, _, _)
    | Const(_, name, _, _)
    | OpaqueType(name, _, _)
    | Duration(name, _, _)
    | Enum(name, _, _, _)
    | Extern(_, _, name, _, _, _)
    | Record(name, _, _, _)
    | FunctionDeclaration { Name = name } -> Some(Namespace.Globals, name)
    | Invariant(name, _, _, _)
    | Property(name, _, _, _, _, _)
    | Reachable(name, _, _, _) -> Some(Namespace.Claims, name)
    | Variant(name, _, _, _, _)
    | Model(name, _, _, _) -> Some(Namespace.Models, name)
    | Scenario(name, _, _, _, _) -> Some(Namespace.Scenarios, name)
    | Assume(_, span) -> Some(Namespace.Keywords None, firstWord "ASSUME" span)
    | Faults(_, span) -> Some(Namespace.Keywords None, firstWord "FAULTS" span)
    | Link(_, _, _, span) -> Some(Namespace.Keywords None, firstWord "LINK" span)
    | Node _
    | Expectation _
    | Import _
    | Override _ -> None

let private memberKey (role: string) (m: Member) : (Namespace * Name) option =
    match m with
    | Variable(_, _, name, _, _, _)
    | Deadline(_, name, _, _)
    | Input(name, _, _, _)
    | Output(name, _, _, _)
    | NodeFunction { Name = name }
    | Procedure(name, _, _, _, _) -> Some(Namespace.Members role, name)
    | TransitionMember t -> t.Name |> Option.map (fun name -> Namespace.Transitions role, name)
    | Init(_, span) -> Some(Namespace.Keywords(Some role), firstWord "INIT" span)
    | Gossip(_, _, span) -> Some(Namespace.Keywords(Some role), firstWord "GOSSIP" span)
    | OverrideMember _ -> None

/// The name by which an OVERRIDE or an EXCEPT finds the piece, where it is written.
let label (piece: Piece) : (Namespace * Name) option =
    match piece.Content with
    | Content.Declared d -> declarationKey d
    | Content.Header _ -> None
    | Content.Inside(header, m) -> memberKey header.Role.Text m

/// The same without its place.
let key (piece: Piece) : (Namespace * string) option =
    label piece |> Option.map (fun (space, name) -> space, name.Text)

/// Whether the EXCEPT item leaves the piece out.
let isOmitted (omission: Omission) (piece: Piece) : bool =
    let isNamed (name: Name) : bool =
        key piece |> Option.exists (snd >> (=) name.Text)

    match omission, piece.Content with
    | Omission.Models, Content.Declared d -> d.IsModel || d.IsVariant || d.IsScenario
    | Omission.Declaration name, Content.Declared _ -> isNamed name
    | Omission.Declaration name, (Content.Header node | Content.Inside(node, _)) -> node.Role.Text = name.Text
    | Omission.Member(role, name), Content.Inside(node, _) -> node.Role.Text = role.Text && isNamed name
    | _ -> false

/// The declarations that the pieces make. The NODEs of one role become one, in the place of the first.
let assemble (pieces: Piece list) : Declaration list =
    let nameOf (node: NodeDeclaration) : string * string = node.Role.Text, node.Set.Text

    let members: Map<string * string, Member list> =
        pieces
        |> List.choose (fun piece ->
            match piece.Content with
            | Content.Inside(node, m) -> Some(nameOf node, m)
            | _ -> None)
        |> List.groupBy fst
        |> List.map (fun (name, inside) -> name, List.map snd inside)
        |> Map.ofList

    let placed = System.Collections.Generic.HashSet<string * string>()

    [
        for piece in pieces do
            match piece.Content with
            | Content.Declared d -> d
            | Content.Header node when placed.Add(nameOf node) ->
                Node
                    { node with
                        Members = defaultArg (members.TryFind(nameOf node)) []
                    }
            | Content.Header _
            | Content.Inside _ -> ()
    ]
