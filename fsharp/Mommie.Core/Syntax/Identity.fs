/// What tells one program from another: a hash of what a node does, and of nothing else.
module Mommie.Core.Syntax.Identity

open System
open System.Security.Cryptography
open System.Text
open Mommie.Core.Syntax.Tree

/// A declaration without its comments; None for what no node runs.
let private running (conditions: Set<string>) (d: Declaration) : Declaration option =
    match snd (Documentation.ofDeclaration d) with
    | FunctionDeclaration f when conditions.Contains f.Name.Text -> None
    | Node n ->
        Some(
            Node
                { n with
                    Members = List.map (Documentation.ofMember >> snd) n.Members
                }
        )
    | Invariant _
    | Property _
    | Reachable _
    | Scenario _
    | Expectation _
    | Variant _
    | Model _ -> None
    | bare -> Some bare

/// The SHA-256 of the program's canonical text without comments, properties, MODELs and the named `conditions`, in lower-case
/// hexadecimal digits. Layout, comments and what is checked do not change it; everything that a node does, does.
let internal hashWithout (conditions: Set<string>) (program: Program) : string =
    { program with
        Declarations = List.choose (running conditions) program.Declarations
    }
    |> Printer.printProgram
    |> Encoding.UTF8.GetBytes
    |> SHA256.HashData
    |> Convert.ToHexStringLower
