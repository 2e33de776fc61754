/// FOREACH as TLA+: a recursive function over the members of a set that are left, or over the prefixes of a sequence.
module Mommie.Core.Tla.Loops

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources
open Mommie.Core.Tla.Expressions
open Mommie.Core.Tla.Runs

type private MExpr = Mommie.Core.Model.Tree.Expr

/// Whether the statements call an EXTERN whose answer is chosen or that leaves history.
let private callsOut (em: Emission) (body: Statement list) =
    Walk.statements body
    |> Seq.exists (fun s ->
        match s.Node with
        | LocalExtern(_, f, _)
        | CallExtern(f, _) ->
            match em.Plan.Answers[f] with
            | Plan.Answer.Defined _
            | Plan.Answer.Reads -> false
            | Plan.Answer.Restores
            | Plan.Answer.Interpreted
            | Plan.Answer.Choice -> true
        | _ -> false)

/// Whether the order of the iterations cannot matter, seen from the text alone.
let private orderFree (em: Emission) role (b: Binder) (body: Statement list) =
    LoopOrder.isIndependent em.Program (Plan.nodeOf em.Plan role).Node b body
    && Walk.statements body
       |> Seq.forall (fun s ->
           match s.Node with
           | PublishStatement p -> not (Cites.isEffective em p)
           | Retire p -> not (Retires.isEffective em role p.Record)
           | _ -> true)

let private mayFail (item: Item) : bool = item.IsChecked || item.IsNeeded

/// Items in order, as definitions around an expression. There is no choice among them.
let private around (program: Program) (items: Item list) (body: Expr) =
    List.foldBack
        (fun item inner ->
            match item with
            | Defined(name, e)
            | Chosen(name, e) ->
                if uses name inner then
                    match inner with
                    | Let(more, last) -> Let(define name [] e :: more, last)
                    | _ -> Let([ define name [] e ], inner)
                else
                    inner
            | Checked c -> If(c, inner, inner)
            | Needed(path, value) ->
                match Evaluated.evaluating program path value false inner with
                | Some condition -> If(condition, inner, inner)
                | None -> inner)
        items
        body

/// The set of the values that an expression may have after the items, whatever they choose.
let private outcomes (program: Program) (items: Item list) (result: Expr) : Expr =
    (items, Set [ result ])
    ||> List.foldBack (fun item inner ->
        match item with
        | Chosen(name, set) -> Prefix("UNION", Image(inner, [ bound name set ]))
        | Defined _ -> around program [ item ] inner
        | Checked condition -> If(condition, inner, Set [])
        | Needed(path, value) ->
            Evaluated.evaluating program path value false inner
            |> Option.fold (fun inner condition -> If(condition, inner, Set [])) inner)

/// Runs `body` where `taken` holds and nothing otherwise.
let private mergeIf (taken: Expr) (body: Run -> Run) (r: Run) : Run =
    let em = r.Scope.Emission
    let inside = body { r with Items = [] }

    let choose (current: Expr) (changed: Expr) =
        if current = changed then
            current
        else
            If(taken, changed, current)

    let items = inside.Items |> List.map (Needed.within taken true)

    {
        Scope =
            { r.Scope with
                Assigned = inside.Scope.Assigned |> Map.map (fun v e -> choose (variable r.Scope v) e)
                History = choose r.Scope.History inside.Scope.History
                Called = inside.Scope.Called
            }
        Pool = inside.Pool |> Map.map (fun key e -> choose (pool em r key) e)
        Oracles =
            inside.Oracles
            |> Map.map (fun f e -> choose (Map.tryFind f r.Oracles |> Option.defaultValue (oracle em f)) e)
        Items = items @ r.Items
    }

/// The effect of FOREACH over a sequence: `each[i]` is the set of the states after `i` iterations, of which there are several if an
/// EXTERN's result is chosen. A set also makes TLC evaluate every iteration, even one whose effect is overwritten.
let inOrder (run: Statement list -> Run -> Run) (b: Binder) (source: MExpr) (inner: Statement list) (r: Run) : Run =
    let names = r.Scope.Emission.Names
    let r = settle [ source ] r
    let elements = names.Fresh "elements"
    let r = add (Defined(elements, expr r.Scope source)) r
    let own = names.Local b.Name
    let fold, count, before = names.Fresh "each", names.Fresh "i", names.Fresh "before"
    let parts, _ = Carried.probe run inner r
    let once = run inner (Carried.unpack parts (Name before) { r with Items = [] })
    let items = Defined(own, At(Name elements, Name count)) :: List.rev once.Items
    let previous = At(Name fold, Infix("-", Name count, Int 1L))
    let length = Apply("Len", [ Name elements ])

    let definition =
        defineFunction
            fold
            [ bound count (Infix("..", Int 0L, length)) ]
            (If(
                equal (Name count) (Int 0L),
                Set [ Carried.pack parts r ],
                outcomes r.Scope.Emission.Program (Chosen(before, previous) :: items) (Carried.pack parts once)
            ))

    let all, whole = names.Fresh "outcomes", names.Fresh "folded"
    let r = add (Defined(all, Let([ definition ], At(Name fold, length)))) r

    let result =
        if items |> List.exists _.IsChosen then
            [ Chosen(whole, Name all) ]
        else
            [
                if List.exists mayFail items || Evaluated.mayFail r.Scope.Emission.Program source then
                    Checked(Infix("#", Name all, Set []))
                Defined(whole, Choose(bound (names.Fresh "outcome") (Name all), Bool true))
            ]

    { r with
        Items = List.rev result @ r.Items
    }
    |> Carried.unpack parts (Name whole)

/// The effect of FOREACH over a set. `run` runs the statements inside.
let each (run: Statement list -> Run -> Run) span (b: Binder) (source: MExpr) (inner: Statement list) (r: Run) : Run =
    let em = r.Scope.Emission
    let role = r.Scope.Role |> Option.defaultValue ""
    let r = settle [ source ] r
    let set = expr r.Scope source
    let r = Needed.need source set r

    if callsOut em inner then
        let own, declared = declare b r

        // Two calls in a row leave different histories: the order of two members would matter.
        let members = em.Names.Fresh "members"
        let taken = em.Names.Fresh "some"

        let r =
            r
            |> add (Defined(members, set))
            |> add (
                Checked(
                    check
                        (Infix("<=", Apply("Cardinality", [ Name members ]), Int 1L))
                        "the order in which FOREACH calls EXTERNs matters"
                        em
                        span
                )
            )
            |> add (Defined(taken, Infix("#", Name members, Set [])))
            |> add (Defined(own, Choose(bound (em.Names.Fresh "member") (Name members), Bool true)))

        mergeIf
            (Name taken)
            (withScope (fun s ->
                { s with
                    Locals = declared.Scope.Locals
                })
             >> run inner)
            r
    else
        let own = em.Names.Local b.Name
        let rest = em.Names.Fresh "rest"
        let fold = em.Names.Fresh "each"
        let before = em.Names.Fresh "before"

        let components, items = Carried.probe run inner r
        let place = Carried.unpack components

        match components with
        | [] ->
            if not (List.exists mayFail items) then
                r
            else
                add (Checked(Forall([ bound own set ], around em.Program (List.rev items) (Bool true)))) r
        | _ ->
            let members = em.Names.Fresh "members"
            let once = run inner (place (Name before) { r with Items = [] })

            let result = around em.Program (List.rev once.Items) (Carried.pack components once)
            let initial = Carried.pack components r
            let without = Infix("\\", Name rest, Set [ Name own ])
            let domain = [ bound rest (Prefix("SUBSET", Name members)) ]

            let r = if isAtomic set then r else add (Defined(members, set)) r

            let domain =
                if isAtomic set then
                    [ bound rest (Prefix("SUBSET", set)) ]
                else
                    domain

            let all = if isAtomic set then set else Name members

            if orderFree em role b inner then
                let definition =
                    defineFunction
                        fold
                        domain
                        (If(
                            equal (Name rest) (Set []),
                            initial,
                            Let(
                                [
                                    define own [] (Choose(bound (em.Names.Fresh "member") (Name rest), Bool true))
                                    define before [] (At(Name fold, without))
                                ],
                                result
                            )
                        ))

                let whole = em.Names.Fresh "folded"

                r
                |> add (Defined(whole, Let([ definition ], At(Name fold, all))))
                |> (if List.exists mayFail items then
                        add (Needed([], Name whole))
                    else
                        id)
                |> place (Name whole)
            else
                // Every order is tried; where two of them differ, the program has no meaning.
                let definition =
                    defineFunction
                        fold
                        domain
                        (If(
                            equal (Name rest) (Set []),
                            Set [ initial ],
                            Prefix(
                                "UNION",
                                Image(
                                    Image(result, [ bound before (At(Name fold, without)) ]),
                                    [ bound own (Name rest) ]
                                )
                            )
                        ))

                let outcomes = em.Names.Fresh "outcomes"
                let whole = em.Names.Fresh "folded"

                r
                |> add (Defined(outcomes, Let([ definition ], At(Name fold, all))))
                |> add (
                    Checked(
                        check
                            (equal (Apply("Cardinality", [ Name outcomes ])) (Int 1L))
                            "the order of FOREACH matters"
                            em
                            span
                    )
                )
                |> add (Defined(whole, Choose(bound (em.Names.Fresh "outcome") (Name outcomes), Bool true)))
                |> place (Name whole)
