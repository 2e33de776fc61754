/// Work that a match can skip when the model checker runs it (`Context.Memoiser`), with the same successors and the same errors.
module internal Mommie.Core.Semantics.Shortcuts

open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Candidate

// The first item of a key, which tells the kinds of memoised work apart.
let private liesTag: Value = ofInt 0L
let private firingsTag: Value = ofInt 1L

let private isFalse (conjuncts: Code[]) (ctx: Context) : bool =
    try
        conjuncts |> Array.exists (fun conjunct -> not (isTrue (conjunct ctx)))
    with World.NoValue _ ->
        // An error only if the pattern matches.
        false

/// Whether the trigger's WHERE is false for every match of the pattern, so that no statement need be read.
let isFutile (request: Request) (ctx: Context) : bool =
    match request.Demand.Shortcut with
    | Shortcut.OnlyIf conjuncts when ctx.Memoiser.IsSome || not ctx.Extent.IsWhole -> isFalse conjuncts ctx
    | _ -> false

/// Whether it is false for every choice of issuers among those who agree on the bound record. Choosing them cannot fail.
let isFutileQuorum (request: Request) (ctx: Context) : bool =
    ctx.Memoiser.IsSome && isFalse request.Demand.Agreed ctx

/// Calls `next` for each lie that `search` finds. For a leading quorum, which takes them all, the list is memoised.
let lies
    (request: Request)
    (ctx: Context)
    (liar: Value, fields: struct (int * Value)[])
    (search: (Value -> bool) -> bool)
    (next: Value -> bool)
    : bool =
    let list () : Value =
        let found = ResizeArray<Value>()

        search (fun lie ->
            found.Add lie
            false)
        |> ignore

        ofSeq (found.ToArray())

    match request.Demand.Shortcut, ctx.Memoiser with
    | Shortcut.LeadingQuorum, ValueSome memoiser ->
        let fixedFields =
            fields |> Array.collect (fun (struct (i, v)) -> [| ofInt (int64 i); v |])

        memoiser.Memoised(tuple (Array.append [| liesTag; liar |] fixedFields), list).Items
        |> Array.exists next
    | _ -> search next

/// Runs `fire`, the rest of the trigger and the body, for `needed` of the `members` that agree on `key`. After a leading quorum, the firings are
/// memoised by what the match can bind: the issuers and the fields in `maps`.
let firings
    (request: Request)
    (ctx: Context)
    (key: Value, needed: int64, members: Candidate[], maps: struct (int * int)[])
    (fire: unit -> bool)
    : bool =
    match request.Demand.Shortcut, ctx.Memoiser with
    | Shortcut.LeadingQuorum, ValueSome memoiser ->
        let items = ResizeArray<Value>([| firingsTag; key; ofInt needed |])

        for c in members do
            items.Add c.Issuer

            // A statement that is noted is checked against the retired ones.
            if Conditions.isNoted request ctx then
                items.Add c.Stated

            for struct (field, _) in maps do
                items.Add c.Value.Items[field]

        isTrue (memoiser.Memoised(tuple (items.ToArray()), fire >> ofBool))
    | _ -> fire ()
