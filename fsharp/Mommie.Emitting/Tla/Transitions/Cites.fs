/// CITING in the machine for a temporal property, as `Semantics.Citing` defines it.
module internal Mommie.Core.Tla.Cites

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Expressions
open Mommie.Core.Tla.Runs
open Mommie.Core.Tla.Operators

/// Whether the PUBLISH changes the citations that are state.
let isEffective (e: Emission) (p: Publish) : bool =
    not p.Citing.IsEmpty && not (Cited.carriedBy e p.RecordType).IsEmpty

/// The matches of a citation among statements.
let private select (scope: Scope) (statements: Expr) (citation: Citation) : Expr =
    let names = scope.Emission.Names
    let generators, p = Walk.flatten citation
    let name = names.Fresh "stm"

    let bind (scope: Scope) (g: Generator) : Bound * Scope =
        let each = names.Fresh g.Binder.Name

        bound each (expr scope g.Source),
        { scope with
            Locals = scope.Locals.Add(g.Binder.Name, Name each)
        }

    let bounds, inner = List.mapFold bind scope generators

    let matches =
        Selectors.matches inner p (Name name) (Field(Name name, "mine")) (Bool false)

    (bounds, Filter(bound name statements, matches))
    ||> List.foldBack (fun each selected -> Prefix("UNION", Image(selected, [ each ])))

let private attach (citations: Citation list) (carrier: Expr) (r: Run) (v: Cited.Variables) : Run =
    let em = r.Scope.Emission

    let citable () : Expr =
        let held = r.Scope.Held.TryFind v.Record |> Option.defaultValue (Set [])
        Apply(em.Demand("citable " + v.Record, "Citable" + legal v.Record), [ r.Scope.Self; held ])

    let evidence =
        citations
        |> List.filter (fun c -> (snd (Walk.flatten c)).Record = v.Record)
        |> List.map (fun c -> select r.Scope (citable ()) c)
        |> List.fold union (Set [])

    let name = em.Names.Fresh("citing" + legal v.Record)

    let made =
        Apply(em.Demand("citations " + v.Record, "CitationsOf" + legal v.Record), [ carrier; evidence ])

    let replace (promised: Expr) : Run -> Run =
        Cited.change (v.Key "cited") (fun cited ->
            union (Cited.whereCarrier em (fun via -> negate (equal via carrier)) cited) promised)

    let r = add (Defined(name, made)) r

    if v.IsRevocable then
        r
        |> replace (Infix("\\", Name name, pool em r (v.Key "spent")))
        |> Cited.change (v.Key "attached") (fun attached -> union attached (Name name))
    else
        replace (Name name) r

/// The effect of a PUBLISH's CITING.
let publish (p: Publish) (statement: Expr) (r: Run) : Run =
    let em = r.Scope.Emission

    if isEffective em p then
        let citations = List.filter em.Plan.Live.Value.Cite.Counts p.Citing
        let carrier = em.Names.Fresh "carrier"

        let r =
            r
            |> settle (List.collect Walk.citationExprs citations)
            |> add (Defined(carrier, statement))

        List.fold (attach citations (Name carrier)) r (Cited.carriedBy em p.RecordType)
    else
        r

/// What `node` can cite, given that it holds `held`.
let private citable (e: Emission) (record: string) (node: Expr) (held: Expr) : Expr =
    let live = e.Plan.Live.Value
    let name = e.Names.Fresh "stm"
    let isOwn = equal (Field(Name name, "by")) node

    let isAbsentFrom (key: string) : Expr =
        negate (isIn (Retires.entry node (Name name)) (Name(stateName e key)))

    let own (statements: Expr) : Expr =
        let condition =
            conj
                [
                    isOwn
                    if live.Retire.Retires record then
                        isAbsentFrom (Retires.key record)
                ]

        Apply(e.Demand("taken", "AsHeldBy"), [ node; Filter(bound name statements, condition) ])

    let isEvidence =
        conj
            [
                negate isOwn
                if List.contains record (Retires.shelvedRecords e) then
                    isAbsentFrom (Retires.shelvedKey record)
                if live.Cite.UncitedLies.Contains record then
                    negate (Selectors.isLie e (Name name))
            ]

    union (published e record |> Option.map own |> Option.defaultValue (Set [])) (Filter(bound name held, isEvidence))

/// Whether `receiver` verifies every publication that `sender`'s held statement may stand for.
let private isVerifier (e: Emission) (record: string) (sender: Expr) (receiver: Expr) (held: Expr) : Expr =
    match published e record with
    | None -> Bool false
    | Some statements ->
        let name = e.Names.Fresh "original"
        let isAmongVerifiers (p: Expr) : Expr = isIn p (Field(Name name, "to"))

        let mayBe =
            conj
                [
                    for f in [ "by"; "aud"; "rec" ] do
                        equal (Field(Name name, f)) (Field(held, f))
                    equal (isAmongVerifiers sender) (Field(held, "mine"))
                ]

        conj
            [
                negate (Selectors.isLie e held)
                Forall([ bound name statements ], Infix("=>", mayBe, isAmongVerifiers receiver))
            ]

/// Whether a citation is sent, and can give its receiver something that it reads and is not permanently sure of.
let private counts (e: Emission) (record: string) (citation: Expr) : Expr =
    let live = e.Plan.Live.Value
    let receiver, held = Field(citation, "to"), Field(citation, "stm")
    let mine = Field(held, "mine")

    let reads (node: Plan.NodePlan) : Expr option =
        node.LieForms.TryFind record
        |> Option.map (fun forms ->
            conj
                [
                    isIn receiver (honest e node.Node.Role)
                    if forms |> List.forall _.Mine then
                        mine
                ])

    conj
        [
            negate (isIn receiver (Set [ Field(Field(citation, "via"), "by"); Field(held, "by") ]))
            Apply(e.Demand("covers", "Covers"), [ Field(held, "aud"); Set [ receiver ] ])
            disj (List.choose reads e.Plan.Nodes)
            if
                not (
                    live.Retire.Retires record
                    || live.Until.Contains record
                    || Plan.hasLosses e.Plan
                )
            then
                disj
                    [
                        negate mine
                        if e.Plan.Crashes then
                            isIn (Field(held, "by")) (Name(stateName e "mayCrash"))
                    ]
        ]

let private citations (e: Emission) (record: string) (carrier: Expr) (evidence: Expr) : Expr =
    let receiver, held = e.Names.Fresh "receiver", e.Names.Fresh "stm"
    let citation = e.Names.Fresh "citation"
    let mine = isVerifier e record (Field(carrier, "by")) (Name receiver) (Name held)

    let candidates =
        Image(
            Record
                [
                    "to", Name receiver
                    "via", carrier
                    "stm", Except(Name held, [ PathField "mine", mine ])
                ],
            [ bound receiver (Field(carrier, "to")); bound held evidence ]
        )

    Filter(bound citation candidates, counts e record (Name citation))

let private promisedTo (e: Emission) (record: string) (node: Expr) : Expr =
    let name = e.Names.Fresh "citation"

    Cited.ofRecord e record
    |> List.map (fun v ->
        let cited = Name(stateName e (v.Key "cited"))
        Image(Field(Name name, "stm"), [ bound name (Filter(bound name cited, equal (Field(Name name, "to")) node)) ]))
    |> List.fold union (Set [])

/// The operators that citations ask for.
let definition (e: Emission) (l: Letters) (words: string array) : Definition option =
    match words with
    | [| "citable"; record |] ->
        define l.Name [ l.N; l.S ] (citable e record (Name l.N) (Name l.S))
        |> commented
            [
                $"The {record} statements that n can cite: its own, and those of S, which it holds."
            ]
    | [| "citations"; record |] ->
        define l.Name [ l.X; l.S ] (citations e record (Name l.X) (Name l.S))
        |> commented
            [
                $"The citations by x of the {record} statements S, for the verifiers of x that may need them."
            ]
    | [| "cited"; record |] ->
        define l.Name [ l.N ] (promisedTo e record (Name l.N))
        |> commented [ $"The {record} statements that citations promise to n." ]
    | _ -> None
