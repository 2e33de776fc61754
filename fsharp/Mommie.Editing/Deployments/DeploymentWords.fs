/// What the names of a deployment stand for: principals of its own, or names of its program.
module internal Mommie.Api.Editing.DeploymentWords

open Mommie.Api
open Mommie.Core.Syntax
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Core.Text

/// Something that a name of the deployment may stand for.
type Meant =
    /// a principal, or a mechanism, of the deployment itself
    | Own of Symbol
    /// a name of the program
    | OfProgram of References.Reference

let private names (tree: Deployment) : Symbol list =
    Outline.deployment tree
    |> List.collect (fun s -> s :: List.ofSeq s.Children)
    |> List.filter (fun s -> s.Kind = NameKind.Principal || s.Kind = NameKind.Mechanism)

/// The word at an offset; names of mechanisms have `-` in them.
let wordAt (words: Drafts.Word[]) (text: string) (at: int) =
    words
    |> Array.tryFind (fun w -> w.Kind = Drafts.WordKind.Name && w.Start <= at && at <= w.End)
    |> Option.map (fun w -> w, text.Substring(w.Start, w.End - w.Start))

/// What the word at an offset stands for.
let meaning
    (tree: Deployment option)
    (program: References.Reference[])
    (words: Drafts.Word[])
    (text: string)
    (at: int)
    : (Drafts.Word * Meant) option =
    match wordAt words text at with
    | None -> None
    | Some(word, name) ->
        let own =
            tree
            |> Option.map names
            |> Option.defaultValue []
            |> List.tryFind (fun s -> s.Name = name)

        let isField = word.Start > 0 && text[word.Start - 1] = '.'

        /// the record before the dot
        let record =
            if isField then
                wordAt words text (word.Start - 1) |> Option.map snd
            else
                None

        let declared (r: References.Reference) =
            r.Name = name
            && References.place r.At = References.place r.Declared
            && match r.Meaning with
               | Some(Mommie.Core.Typing.Symbols.OfRecord owner) -> record = Some owner
               | Some(Mommie.Core.Typing.Symbols.OfProgram _)
               // A stage's relay may be said with the variables and functions of the NODE that publishes.
               | Some(Mommie.Core.Typing.Symbols.OfNode _) -> not isField
               | None -> r.Kind = NameKind.Program
               | _ -> false

        match own, Array.tryFind declared program with
        | Some s, _ when not isField -> Some(word, Own s)
        | _, Some r -> Some(word, OfProgram r)
        | _ -> None
