/// Finds the cycles of a graph in linear time, by Kosaraju's algorithm.
module internal Mommie.Core.Typing.Cycles

open System.Collections.Generic
open System.Linq

/// A depth-first search from each root in turn. Gives the new nodes that each root reaches, the last one to finish first.
let private search (next: string -> string seq) (roots: string list) : string list list =
    let seen = HashSet<string>()

    let from (root: string) : string list =
        // A chain of calls may be longer than the call stack is deep.
        let waiting = Stack<string * bool>([ root, false ])
        let mutable finished: string list = []

        while waiting.Count > 0 do
            match waiting.Pop() with
            | node, true -> finished <- node :: finished
            | node, false when seen.Add node ->
                waiting.Push((node, true))

                for successor in next node do
                    waiting.Push((successor, false))
            | _ -> ()

        finished

    List.map from roots

/// The nodes from which one or more edges lead back to them.
let members (edges: (string * string) list) : Set<string> =
    let successors, predecessors = edges.ToLookup(fst, snd), edges.ToLookup(snd, fst)

    search (fun node -> successors[node]) (List.map fst edges)
    |> List.rev
    |> List.concat
    |> search (fun node -> predecessors[node])
    |> List.collect (function
        | [ only ] when not (Seq.contains only successors[only]) -> []
        | cycle -> cycle)
    |> Set.ofList
