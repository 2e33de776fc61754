/// The TLA+ of MODELs that may have a START, whose scripts only a search can find.
module Mommie.Checking.Tlc.Starts

open System.Threading
open Mommie.Core.Text
open Mommie.Core.Tla
open Mommie.Checking.Scenarios

/// `Emit.emit`, after resolving the STARTs.
let emit
    (cancel: CancellationToken)
    (program: Mommie.Core.Model.Tree.Program)
    (models: string list)
    (file: string)
    : Result<Emit.Emitted, Diagnostic list> =
    Resolving.resolveAll cancel program models
    |> Result.bind (fun resolved -> Emit.emit resolved models file)
