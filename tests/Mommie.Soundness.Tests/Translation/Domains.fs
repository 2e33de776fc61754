/// The values of the prover's sorts. They are those of the reference semantics, except that a part of a record is a tuple.
module internal Mommie.Soundness.Tests.Translation.Domains

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Induction
open Mommie.Induction.Symbols

let rec private hasPart (value: Value) : bool =
    value.Kind = Kind.Part
    || (value.Kind <> Kind.Term && Array.exists hasPart value.Items)

/// A value of the reference semantics as one of the logic.
let rec ofMachine (value: Value) : Value =
    match value.Kind with
    | _ when not (hasPart value) -> value
    | Kind.Part -> tuple (Array.map ofMachine value.Items)
    | Kind.Set -> set (Array.map ofMachine value.Items)
    | Kind.Map -> map [ for key, item in pairs value -> ofMachine key, ofMachine item ]
    | kind -> Value(kind, value.Number, value.Text, Array.map ofMachine value.Items)

/// Whether the constructor makes the value, which must be of its sort.
let isBuiltBy (constructor: Constructor) (value: Value) : bool =
    match constructor.Sort with
    | Sort.Enum _ -> value.Text = constructor.Label
    | Sort.Digest named -> (constructor = junkOf named) = (value.Items.Length = 0)
    | _ -> value.Items.Length = constructor.Fields.Length

/// Values carry no types, so this cannot tell one opaque type from another.
let rec private hasSort (program: Program) (sort: Sort) (value: Value) : bool =
    let holds (kind: Kind) (item: Sort) : bool =
        value.Kind = kind && Array.forall (hasSort program item) value.Items

    match sort with
    | Sort.Bool -> value.Kind = Kind.Bool
    | Sort.Int -> value.Kind = Kind.Int
    | Sort.Text -> value.Kind = Kind.String
    | Sort.Principal -> value.Kind = Kind.Principal
    | Sort.Bottom -> false
    | Sort.Opaque _ -> value.Kind = Kind.Atom || value.Kind = Kind.Term
    | Sort.Enum name ->
        value.Kind = Kind.Enum
        && List.contains value.Text (program.FindEnum name).Members
    | Sort.Record name -> value.Kind = Kind.Record && value.Text = name
    | Sort.Tuple items ->
        value.Kind = Kind.Tuple
        && value.Items.Length = items.Length
        && Seq.forall2 (hasSort program) items value.Items
    | Sort.Option item -> value.Kind = Kind.Nil || holds Kind.Some item
    | Sort.Set item -> holds Kind.Set item
    | Sort.Seq item -> holds Kind.Seq item
    | Sort.Digest named -> holds Kind.Digest named
    | Sort.Map(key, item) ->
        value.Kind = Kind.Map
        && pairs value
           |> Array.forall (fun (k, v) -> hasSort program key k && hasSort program item v)

/// A sort with more values than this is treated as infinite.
let private mostListed: int = 256

let private memoize (compute: Sort -> 'a) : Sort -> 'a =
    let results = Dictionary<Sort, 'a>()

    fun sort ->
        if not (results.ContainsKey sort) then
            results[sort] <- compute sort

        results[sort]

/// The sorts of one program with these principals.
[<Sealed>]
type Domains(program: Program, principals: Value list) =
    let constructors: Sort -> Constructor list =
        memoize (Vocabulary.constructorsOf program)

    let construct (constructor: Constructor) (fields: Value[]) : Value =
        match constructor.Sort with
        | Sort.Record name -> record name fields
        | Sort.Enum _ ->
            ofCase (constructors constructor.Sort |> List.findIndex ((=) constructor)) constructor.Label fields
        | Sort.Option _ -> if fields.Length = 0 then nil else some fields[0]
        | Sort.Digest named when constructor = junkOf named -> unknownDigest $"junk {fields[0].Number}"
        | Sort.Digest _ -> digest fields[0]
        | _ -> tuple fields

    let rec unspecified (sort: Sort) : Value =
        match sort with
        | Sort.Bool -> no
        | Sort.Int -> ofInt -7L
        | Sort.Text -> ofString "unspecified"
        | Sort.Principal -> List.last principals
        | Sort.Bottom
        | Sort.Opaque _ -> atom -7L "unspecified"
        | Sort.Set _ -> emptySet
        | Sort.Seq _ -> emptySeq
        | Sort.Map _ -> emptyMap
        | _ ->
            let first = (constructors sort).Head
            construct first [| for _, field in first.Fields -> unspecified field |]

    let product (factors: Value list option list) : Value list list option =
        let extend (factor: Value list option) (rows: Value list list option) : Value list list option =
            Option.map2 (fun heads tails -> List.allPairs heads tails |> List.map List.Cons) factor rows
            |> Option.filter (fun longer -> longer.Length <= mostListed)

        List.foldBack extend factors (Some [ [] ])

    let rec listed (enclosing: Sort list) (sort: Sort) : Value list option =
        let inner: Sort -> Value list option = listed (sort :: enclosing)

        match sort with
        | _ when List.contains sort enclosing -> None
        | Sort.Bool -> Some [ yes; no ]
        | Sort.Principal -> Some principals
        | Sort.Bottom -> Some [ unspecified sort ]
        | Sort.Set item ->
            inner item
            |> Option.bind (List.map (fun value -> Some [ emptySet; set [ value ] ]) >> product)
            |> Option.map (List.map (List.fold union emptySet))
        | _ when (constructors sort).IsEmpty -> None
        | _ ->
            constructors sort
            |> List.map (fun constructor ->
                product (List.map (snd >> inner) constructor.Fields)
                |> Option.map (List.map (Array.ofList >> construct constructor)))
            |> List.reduce (Option.map2 List.append)

    let all: Sort -> Value list option = memoize (listed [])

    member _.Principals: Value list = principals
    member _.Construct(constructor: Constructor, fields: Value[]) : Value = construct constructor fields

    /// The value of a term that the logic leaves open, such as a map outside its keys. No real step may depend on it.
    member _.Unspecified(sort: Sort) : Value = unspecified sort

    /// Every value of a sort, if they are few.
    member _.All(sort: Sort) : Value list option = all sort

    /// The values of each sort that occur in these values of the reference semantics, and a few more.
    member _.SampleOf(values: Value seq) : Sort -> Value list =
        let parts: Lazy<Value list> =
            lazy
                (let seen = HashSet<Value>()

                 let rec within (value: Value) : Value list =
                     if not (isAbsent value) && seen.Add value then
                         ofMachine value :: List.collect within (List.ofArray value.Items)
                     else
                         []

                 List.collect within (List.ofSeq values))

        let occurring (sort: Sort) : Value list =
            List.filter (hasSort program sort) parts.Value

        // The machine need not build a pattern's map `*m` if nothing reads it.
        let built (sort: Sort) : Value list =
            match sort with
            | Sort.Map(Sort.Principal, item) ->
                let items = all item |> Option.defaultWith (fun () -> occurring item)

                product [ for _ in principals -> Some items ]
                |> Option.defaultValue (List.map (List.replicate principals.Length) items)
                |> List.map (List.zip principals >> map)
            | _ -> []

        memoize (fun sort -> List.distinct (occurring sort @ built sort @ [ unspecified sort ]))
