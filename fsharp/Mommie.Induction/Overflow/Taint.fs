/// The abstract values of the taint analysis: which integers inside a value a Byzantine node can make extreme.
module internal Mommie.Induction.Taints

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// A step from a value to a part of it. An OPTION is identified with its content. So is a digest, since a value that has it
/// is the one that its issuer has bounded.
[<RequireQualifiedAccess>]
type Part =
    | Field of name: string
    | Component of int
    | CaseField of label: string * index: int
    /// any key of a MAP
    | Key
    /// any member of a SET, element of a SEQ or value of a MAP
    | Item

/// What may be true of an integer.
[<RequireQualifiedAccess>]
type Mark =
    /// a Byzantine node can make it arbitrarily large
    | High
    /// a Byzantine node can make it arbitrarily negative
    | Low
    /// High, and no strict inequality keeps it from the largest integer
    | Largest
    /// Low, and no strict inequality keeps it from the smallest integer
    | Smallest
    /// it may be negative, whoever chose it
    | Negative

/// A mark at a path applies to everything below that path. It has the pattern that let the lie in, if there is one.
type Taint = Map<Part list * Mark, Pattern option>

/// Longer paths are cut, which keeps the taints of recursive records finite.
let private longestPath: int = 6

let clean: Taint = Map.empty

/// Any value that no Byzantine node has chosen.
let signed: Taint = Map [ (([], Mark.Negative), None) ]

/// The marks that an upper bound removes.
let upward: Mark list = [ Mark.High; Mark.Largest ]

/// The marks that a lower bound removes.
let downward: Mark list = [ Mark.Low; Mark.Smallest; Mark.Negative ]

/// Any value at all, accepted by the pattern.
let lie (source: Pattern) : Taint =
    Map [ for mark in upward @ downward -> ([], mark), Some source ]

/// Either value. The first one's sources are kept.
let join (a: Taint) (b: Taint) : Taint = Map.foldBack Map.add a b

let joinAll (taints: Taint list) : Taint = List.fold join clean taints

let private rewrite (change: Part list -> Mark -> (Part list * Mark) list) (taint: Taint) : Taint =
    Map
        [
            for KeyValue((path, mark), source) in taint do
                for changed in change path mark -> changed, source
        ]

/// A value that is equal to both. The first one's sources are kept.
let meet (a: Taint) (b: Taint) : Taint =
    let isPrefix (short: Part list) (long: Part list) : bool = List.truncate short.Length long = short

    a
    |> rewrite (fun path mark ->
        [
            for other, otherMark in b.Keys do
                if mark = otherMark && isPrefix path other then
                    other, mark
                elif mark = otherMark && isPrefix other path then
                    path, mark
        ])

/// The taint of a part.
let project (part: Part) : Taint -> Taint =
    rewrite (fun path mark ->
        match path with
        | [] -> [ [], mark ]
        | first :: rest -> if first = part then [ rest, mark ] else [])

/// The taint of a value that has only this part.
let nest (part: Part) : Taint -> Taint =
    rewrite (fun path mark -> [ List.truncate longestPath (part :: path), mark ])

/// The taint of a value with these parts.
let compose (parts: (Part * Taint) list) : Taint =
    joinAll [ for part, taint in parts -> nest part taint ]

/// The marks of all parts, on a value that is computed from them in an unknown way.
let flatten: Taint -> Taint = rewrite (fun _ mark -> [ [], mark ])

let only (marks: Mark list) (taint: Taint) : Taint =
    taint |> Map.filter (fun (_, mark) _ -> List.contains mark marks)

let without (mark: Mark) (taint: Taint) : Taint =
    taint |> Map.filter (fun (_, other) _ -> other <> mark)

/// The taint of a nearby integer, which a strict inequality no longer keeps from the extremes.
let shifted: Taint -> Taint =
    rewrite (fun path mark ->
        [
            path, mark
            if mark.IsHigh then
                path, Mark.Largest
            if mark.IsLow then
                path, Mark.Smallest
        ])

let has (mark: Mark) (taint: Taint) : bool = not (only [ mark ] taint).IsEmpty

let sourceOf (mark: Mark) (taint: Taint) : Pattern option =
    (only [ mark ] taint).Values |> Seq.tryPick id

/// The taint of `-x`.
let negate (taint: Taint) : Taint =
    taint
    |> rewrite (fun path mark ->
        match mark with
        | Mark.High -> [ path, Mark.Low ]
        | Mark.Low -> [ path, Mark.High ]
        | Mark.Largest
        | Mark.Smallest
        | Mark.Negative -> [])
    |> shifted
    |> join signed

/// A value of a finite type cannot be extreme, nor can anything computed from it.
let ofType (declared: Type) (taint: Taint) : Taint =
    if
        declared.IsTBool
        || declared.IsTEnum
        || declared.IsTRole
        || declared.IsTPrincipal
    then
        clean
    else
        taint

/// The fields of a case.
let partsOfCase (case: Case) : (Part * Type) list =
    case.Types
    |> List.mapi (fun index held -> Part.CaseField(case.Label, index), held)

let rec private partsOf (program: Program) (declared: Type) : (Part * Type) list =
    match declared with
    | TRecord record
    | TPart(record, _) -> [ for field in program.FieldsOf record -> Part.Field field.Name, field.Type ]
    | TTuple items -> items |> List.mapi (fun index item -> Part.Component(index + 1), item)
    | TSum(_, cases) -> List.collect partsOfCase cases
    | TSet item
    | TSeq item -> [ Part.Item, item ]
    | TMap(key, item) -> [ Part.Key, key; Part.Item, item ]
    | TOption content
    | TDigest content -> partsOf program content
    | TBool
    | TInt
    | TString
    | TPrincipal
    | TRole _
    | TEnum _
    | TOpaque _
    | TBottom -> []

/// A value of the type, with one part replaced.
let replace (program: Program) (declared: Type) (part: Part) (replacement: Taint) (whole: Taint) : Taint =
    compose
        [
            for other, partType in partsOf program declared ->
                other, ofType partType (if other = part then replacement else project other whole)
        ]
