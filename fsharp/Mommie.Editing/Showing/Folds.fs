/// What can be folded: braces and comments over several lines.
module internal Mommie.Api.Editing.Folds

open Mommie.Core.Syntax.Drafts

/// The folds of a text in the order of their first lines.
let all (text: string) (words: Word[]) (remarks: Remark[]) (sections: (int * int) list) : Fold[] =
    let folds = ResizeArray<Fold>()
    let opened = System.Collections.Generic.Stack<int>()

    let add first last isComment =
        if last > first then
            folds.Add
                {
                    First = first
                    Last = last
                    IsComment = isComment
                }

    for w in words do
        if w.Kind = WordKind.Sign then
            match text[w.End - 1] with
            | '{' -> opened.Push w.Line
            // The closing brace stays in sight.
            | '}' when opened.Count > 0 -> add (opened.Pop()) (w.Line - 1) false
            | _ -> ()

    // Comments to the end of the line on lines one after the other are one text.
    let mutable first = 0
    let mutable last = 0

    for r in remarks do
        if r.OwnLine then
            if r.Line = last + 1 && first > 0 then
                last <- r.EndLine
            else
                add first last true
                first <- r.Line
                last <- r.EndLine

    add first last true

    for a, b in sections do
        add a b false

    folds.ToArray() |> Array.distinctBy _.First |> Array.sortBy _.First
