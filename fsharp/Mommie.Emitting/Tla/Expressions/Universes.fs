/// What inputs, the answers of EXTERNs and liars range over, as TLA+ sets: one named set per record type, so that a reader sees
/// what a liar can say. The sets are those of docs/internals/semantics.md, member by member.
module Mommie.Core.Tla.Universes

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope

/// Whose values: those of liars (junk, terms and lies included) or those of inputs and answers.
type Whose =
    | Liars
    | Inputs
    /// those of inputs, and the junk digests of liars
    | Arguments

/// Whether the MODELs of this module bind the opaque type.
let isBound (e: Emission) (opaque: string) =
    e.Plan.Model.Carriers |> List.exists (fun (t, _) -> t = opaque)

/// The roles whose nodes have this variable of `Learning`.
let private recorders (e: Emission) (variable: string) : string list =
    [
        for n in e.Program.Nodes do
            if n.Variables |> List.exists (fun v -> v.Name = variable) then
                n.Role
    ]

/// The constant that stands for an unbound opaque type's junk value, and for its two values.
let junk (e: Emission) (opaque: string) =
    Name(e.Demand("junk " + opaque, "junk" + legal opaque))

let twoValues (e: Emission) (opaque: string) =
    [
        Name(e.Demand("first " + opaque, untyped (legal opaque + "1")))
        Name(e.Demand("second " + opaque, untyped (legal opaque + "2")))
    ]

/// The path of record types around a record as far as it matters to what is inside: a record is not listed in itself twice.
let private relevant (program: Program) (path: string list) record =
    let inside = Cone.inside program record
    path |> List.filter inside.Contains |> List.sort

let private whoseName whose =
    match whose with
    | Liars -> "lies"
    | Inputs -> "inputs"
    | Arguments -> "arguments"

/// The values of a type. `path`: the record types around it.
let rec ofType (e: Emission) (whose: Whose) (path: string list) (t: Type) : Expr =
    let inner = ofType e whose path

    match t with
    | TBool -> Name "BOOLEAN"
    | TInt -> Name(e.Demand("ints", "Ints"))
    | TString -> Set(e.Plan.Strings |> List.map String)
    | TPrincipal -> principals e
    | TRole r -> roleSet e r
    | TEnum name -> Set(e.Program.FindEnum name |> fun d -> d.Members |> List.map String)
    | TSum _ -> Tagged.over inner t
    | TOpaque o ->
        match whose with
        | Liars when not (isBound e o && (recorders e (Learnable.variableFor (TOpaque o))).IsEmpty) ->
            Name(e.Demand("values " + o, legal o + "Lies"))
        | _ when isBound e o -> Name(e.Names.Global(Key.opaque o, o))
        | _ -> Set []
    | TRecord r
    | TPart(r, _) ->
        if (path |> List.filter ((=) r) |> List.length) > e.Deepest then
            Set []
        else
            let around = relevant e.Program path r
            let key = whoseName whose + " " + r + " in " + String.concat "," around

            let depth =
                if around.IsEmpty then
                    ""
                else
                    "Inside" + String.concat "" around

            Name(
                e.Demand(
                    key,
                    (match whose with
                     | Liars -> "Lies"
                     | Inputs -> "Inputs"
                     | Arguments -> "Arguments")
                    + legal r
                    + depth
                )
            )
    | TDigest named ->
        let invented = DigestTerms.terms (inner named)

        match whose with
        | Arguments when List.contains t (Learnable.digestsInLies e.Program) ->
            union (Set [ DigestTerms.junk ]) invented
        | Arguments
        | Inputs -> invented
        | Liars when (recorders e (Learnable.variableFor t)).IsEmpty -> union (Set [ DigestTerms.junk ]) invented
        | Liars -> union (Name(e.Demand("revealed " + show named, "Revealed" + legal (show named)))) invented
    | TSet t -> Prefix("SUBSET", inner t)
    | TSeq t when e.Longest <> 1 -> Apply(e.Demand("sequences", "Sequences"), [ inner t; Int(int64 e.Longest) ])
    | TSeq t
    | TOption t -> Apply(e.Demand("options", "UpToOne"), [ inner t ])
    | TMap(k, v) -> Apply(e.Demand("maps", "PartialMaps"), [ inner k; inner v ])
    | TTuple ts -> Cross(List.map inner ts)
    | TBottom -> Set []

/// How often an input may be called: a constant, or one for each node where some MODEL says it of some.
let mostCalls (e: Emission) (role: string) (input: string) (self: Expr) : Expr =
    let name = e.Demand("at most " + role + "." + input, "AtMost_" + legal input)

    if e.IsCalledApart input then
        Apply(name, [ self ])
    else
        Name name

/// The operator that a MODEL's LIES gives: what a liar may say of the record type.
let mayLie (e: Emission) (record: string) =
    e.Names.Global("may lie " + record, "MayLie" + legal record)

/// The records of a set that LIES admits, and all that honest issuers have published.
let liesAmong (e: Emission) (record: string) (records: Expr) : Expr =
    let restricted =
        if e.Restricted.Contains record then
            let x = e.Names.Fresh "lie"
            Filter(bound x records, Apply(mayLie e record, [ Name x ]))
        else
            records

    match published e record with
    | Some statements ->
        let stm = e.Names.Fresh "stm"
        union restricted (Image(Field(Name stm, "rec"), [ bound stm statements ]))
    | None -> restricted

/// The definition that a demand `lies X in ...` or `inputs X in ...` asks for.
let recordDefinition (e: Emission) (whose: Whose) (record: string) (around: string list) (name: string) : Definition =
    let declared = e.Program.FindRecord record

    let all =
        if declared.Fields.IsEmpty then
            Set [ emptyRecord record ]
        else
            RecordSet(
                declared.Fields
                |> List.map (fun f -> field f.Name, ofType e whose (record :: around) f.Type)
            )

    let body = if whose = Liars then liesAmong e record all else all

    { define name [] body with
        Source = Some(where e declared.Span)
    }

/// The values of an unbound opaque type that follow from the universe of inputs and the histories.
let private unboundLies (e: Emission) (opaque: string) : Expr =
    let returning answer =
        e.Program.Externs
        |> List.filter (fun (x: Extern) -> x.Result = Some(TOpaque opaque) && e.Plan.Answers[x.Name] = answer)

    let interpreted = returning Plan.Answer.Interpreted
    let reads = returning Plan.Answer.Reads

    let arguments (x: Extern) =
        match x.Parameters |> List.map (fun p -> ofType e Inputs [] p.Type) with
        | [] -> Set [ Tuple [] ]
        | [ one ] ->
            let a = e.Names.Fresh "arg"
            Image(Tuple [ Name a ], [ bound a one ])
        | many -> Cross many

    let pureTerms =
        interpreted
        |> List.filter (fun x -> x.Kind = ExternKind.Pure)
        |> List.map (fun x ->
            let a = e.Names.Fresh "args"
            Image(Tuple [ String x.Name; Name a ], [ bound a (arguments x) ]))

    let withHistory = e.Plan.Nodes |> List.filter _.History

    let self = e.Names.Fresh "self"
    let k = e.Names.Fresh "k"

    let perNode (make: Expr -> Expr -> Expr) =
        withHistory
        |> List.map (fun n ->
            let history = at (stateName e ("history " + n.Node.Role)) (Name self)
            Prefix("UNION", Image(make history (Name k), [ bound self (honest e n.Node.Role) ])))

    // The calls that are kept, whatever was restored since.
    let kept =
        e.Plan.Nodes
        |> List.filter (fun n -> not n.Answered.IsEmpty)
        |> List.map (fun n ->
            Prefix(
                "UNION",
                Image(at (stateName e ("answered " + n.Node.Role)) (Name self), [ bound self (honest e n.Node.Role) ])
            ))

    let call = e.Names.Fresh "call"

    let before history (k: Expr) =
        Apply("SubSeq", [ history; Int 1L; Infix("-", k, Int 1L) ])

    let stateful =
        interpreted
        |> List.filter (fun x -> x.Kind <> ExternKind.Pure)
        |> List.map _.Name

    let returned =
        if stateful.IsEmpty then
            []
        else
            perNode (fun history _ ->
                let call = At(history, Name k)

                let those =
                    Filter(
                        bound k (Prefix("DOMAIN", history)),
                        isIn (At(call, Int 1L)) (Set(stateful |> List.map String))
                    )

                Image(Tuple [ At(call, Int 1L); before history (Name k); At(call, Int 2L) ], [ bound k those ]))
            @ (kept
               |> List.map (fun calls ->
                   Filter(bound call calls, isIn (At(Name call, Int 1L)) (Set(stateful |> List.map String)))))

    let readTerms =
        reads
        |> List.collect (fun x ->
            let a = e.Names.Fresh "args"

            Image(Tuple [ String x.Name; Tuple []; Name a ], [ bound a (arguments x) ])
            :: perNode (fun history _ ->
                Image(
                    Tuple [ String x.Name; before history (Name k); Name a ],
                    [
                        bound k (Infix("..", Int 1L, Infix("+", Apply("Len", [ history ]), Int 1L)))
                        bound a (arguments x)
                    ]
                ))
            @ (kept
               |> List.map (fun calls ->
                   let made = Tuple [ At(Name call, Int 1L); At(Name call, Int 3L) ]
                   let after = Apply("Append", [ At(Name call, Int 2L); made ])

                   Image(Tuple [ String x.Name; after; Name a ], [ bound call calls; bound a (arguments x) ]))))

    let unions parts =
        match parts with
        | [] -> Set []
        | _ -> List.reduce union parts

    let free = unions (Set [ junk e opaque ] :: pureTerms @ returned)

    let first =
        if interpreted.IsEmpty || not e.Plan.Externs then
            free
        else
            If(equal (Name(stateName e "externs")) (String "free"), free, Set(twoValues e opaque))

    if readTerms.IsEmpty then
        first
    else
        union first (unions readTerms)

/// `listed`, and what the honest nodes have recorded in the variable.
let private withRecorded (e: Emission) (variable: string) (listed: Expr) : Expr =
    let recorded (role: string) : Expr =
        let self = e.Names.Fresh "self"
        let values = at (e.Names.Global(Key.variable role variable, variable)) (Name self)
        Prefix("UNION", Image(values, [ bound self (honest e role) ]))

    List.fold union listed (List.map recorded (recorders e variable))

/// The digests of a record type that a liar can name in a state without inventing a record.
let revealedDefinition (e: Emission) (record: string) (name: string) : Definition =
    define name [] (withRecorded e (Learnable.variableFor (TDigest(TRecord record))) (Set [ DigestTerms.junk ]))

/// The values of an opaque type that a liar can name in a state.
let opaqueDefinition (e: Emission) (opaque: string) (name: string) : Definition =
    let listed =
        if isBound e opaque then
            ofType e Inputs [] (TOpaque opaque)
        else
            unboundLies e opaque

    define name [] (withRecorded e (Learnable.variableFor (TOpaque opaque)) listed)
