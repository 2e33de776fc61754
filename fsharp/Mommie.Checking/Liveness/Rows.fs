/// Many short arrays, stored end to end.
module internal Mommie.Checking.Liveness.Rows

open System
open System.Collections.Generic
open System.Runtime.InteropServices

let private longestPage: int = 1 <<< 17

/// An append-only list of rows. A row lies within one page, and pages are never copied.
[<Sealed>]
type Rows<'a>() =
    let pages = List<'a[]>([ [||] ])

    /// By row: its page, and where it ends.
    let ends = List<struct (int * int)>()

    let mutable used = 0

    member _.Length: int = ends.Count

    member _.Item
        with get (row: int): ArraySegment<'a> =
            let struct (page, last) = ends[row]
            let struct (before, first) = if row = 0 then struct (-1, 0) else ends[row - 1]
            let first = if before = page then first else 0
            ArraySegment(pages[page], first, last - first)

    /// Appends a copy of the row.
    member _.Add(row: List<'a>) : unit =
        let size = pages[pages.Count - 1].Length

        if used + row.Count > size then
            pages.Add(Array.zeroCreate (max row.Count (min longestPage (2 * size + 64))))
            used <- 0

        CollectionsMarshal.AsSpan(row).CopyTo(pages[pages.Count - 1].AsSpan used)
        used <- used + row.Count
        ends.Add(struct (pages.Count - 1, used))

let ofSeq (rows: #seq<'a> seq) : Rows<'a> =
    let all = Rows<'a>()

    for row in rows do
        all.Add(List<'a>(row))

    all
