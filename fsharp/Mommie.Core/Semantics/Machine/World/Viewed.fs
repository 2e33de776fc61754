/// What patterns over several types see of a record (see `Views`).
module Mommie.Core.Semantics.Viewed

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World

/// The last field of what the view sees of a record of this type.
let kindOf (world: World) (original: Original) : Value =
    world.Enums[Types.show original.ViewedKind.Type]
    |> Array.find (fun kind -> original.ViewedKind.Node = EnumMember(Types.show original.ViewedKind.Type, kind.Text))

/// Turns the records of one type into those of a view.
let through (world: World) (view: string) (original: Original) : Value -> Value =
    let shared, kind = Array.ofList original.ViewedAt, kindOf world original

    fun stated ->
        record
            view
            (Array.init (shared.Length + 1) (fun i -> if i < shared.Length then stated.Items[shared[i]] else kind))

/// Gives what each of the program's views sees of a record.
let all (world: World) : Value -> Value list =
    let views =
        [
            for view, original in Views.ofProgram world.Program -> original.Viewed, through world view.Name original
        ]

    fun stated ->
        [
            for viewed, see in views do
                if viewed = stated.Text then
                    see stated
        ]
