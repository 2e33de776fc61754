/// Wraps compiled code so that it reports to its context's `Detector`. Code for types that cannot hold junk stays as it is.
module Mommie.Core.Semantics.Watching

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context

/// The node that is evaluating, unless this is a claim.
let internal receiverOf (ctx: Context) : Detector.Receiver voption =
    if obj.ReferenceEquals(ctx.Instance, null) then
        ValueNone
    else
        ValueSome
            {
                Node = ctx.Instance
                State = if ctx.IsInBody then ctx.Before else ctx.State
            }

/// `Value.Same`, for a comparison that a pattern makes.
let internal same (ctx: Context) (span: Span) (t: Type) (a: Value) (b: Value) : bool =
    match ctx.Detector with
    | ValueSome detector when a.HasJunk || b.HasJunk -> detector.Compare(span, receiverOf ctx, t, [| a |], [| b |])
    | _ -> ()

    Value.Same(a, b)

/// The wrappers for one machine.
[<Sealed>]
type Watcher(world: World) =
    let mayBeIn: Lazy<Type -> bool> = lazy Junk.mayBeIn world.Plan
    let followed = Dictionary<Type, bool>()

    /// Whether a value of the type can hold junk.
    member _.Follows(t: Type) : bool =
        if not (followed.ContainsKey t) then
            followed[t] <- mayBeIn.Value t

        followed[t]

    /// The code of an operation, which `build` makes from that of its operands. If it compares values, it does so in the first two.
    member this.Operation(e: Expr, operands: Code[], build: Code[] -> Code) : Code =
        match Junk.comparedBy world e with
        | Some(t, compared) when this.Follows t ->
            let given (index: int) (operand: Code) : Code =
                match index with
                | 0 -> fun ctx -> (let struct (first, _) = ctx.Operands in first)
                | 1 -> fun ctx -> (let struct (_, second) = ctx.Operands in second)
                | _ -> operand

            let operation = build (Array.mapi given operands)

            fun ctx ->
                let first = operands[0] ctx
                let second = if operands.Length > 1 then operands[1] ctx else first

                match ctx.Detector with
                | ValueSome detector when first.HasJunk || second.HasJunk ->
                    let left, right = compared first second
                    detector.Compare(e.Span, receiverOf ctx, t, left, right)
                | _ -> ()

                ctx.Operands <- struct (first, second)
                operation ctx
        | _ -> build operands

    /// The code of a value that a body writes.
    member this.Stored(e: Expr, code: Code) : Code =
        if this.Follows e.Type then
            fun ctx ->
                let value = code ctx

                match ctx.Detector with
                | ValueSome detector -> detector.Store(e.Span, e.Type, value)
                | ValueNone -> ()

                value
        else
            code

    /// The code of the record of a PUBLISH.
    member this.Published(p: Publish, code: Code) : Code =
        if this.Follows p.Record.Type then
            let stored = this.Stored(p.Record, code)

            fun ctx ->
                let record = stored ctx

                match ctx.Detector with
                // No limit withholds what is published.
                | ValueSome detector -> detector.Index(p.Record.Span, ValueNone, p.RecordType, p.Record.Type, record)
                | ValueNone -> ()

                record
        else
            code
