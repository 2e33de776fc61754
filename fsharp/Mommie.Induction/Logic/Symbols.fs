/// The sorts and symbols of the first-order logic in which programs are proved.
module internal Mommie.Induction.Symbols

open System
open Mommie.Core.Model.Types

/// A type without its roles. A collection that is stored inside another value is an element of an uninterpreted sort.
[<RequireQualifiedAccess>]
type Sort =
    | Bool
    | Int
    | Text
    | Principal
    /// the elements of `{}` and NIL before their context gives them a type
    | Bottom
    | Opaque of string
    /// its constructors are the cases, which may have fields
    | Enum of string
    | Record of string
    | Tuple of Sort list
    | Option of Sort
    | Set of Sort
    | Seq of Sort
    | Map of Sort * Sort
    | Digest of Sort

/// An identifier as part of an SMT-LIB symbol.
let escape (name: string) : string =
    name.Replace('\'', '!').Replace(' ', '%')

/// The SMT-LIB symbol of a sort.
let rec sortName (sort: Sort) : string =
    let applied (head: string) (arguments: Sort list) : string =
        head + "<" + String.concat "$" (List.map sortName arguments) + ">"

    match sort with
    | Sort.Bool -> "Bool"
    | Sort.Int -> "Int"
    | Sort.Text -> "Text"
    | Sort.Principal -> "Principal"
    | Sort.Bottom -> "Bottom"
    | Sort.Opaque name
    | Sort.Enum name
    | Sort.Record name -> "T." + escape name
    | Sort.Tuple items -> applied "Tuple" items
    | Sort.Option item -> applied "Option" [ item ]
    | Sort.Set item -> applied "Set" [ item ]
    | Sort.Seq item -> applied "Seq" [ item ]
    | Sort.Map(key, value) -> applied "Map" [ key; value ]
    | Sort.Digest named -> applied "Digest" [ named ]

/// A constructor of a record, tuple, option, enum or digest.
type Constructor =
    {
        Sort: Sort
        /// as the program writes it
        Label: string
        Fields: (string * Sort) list
    }

/// The SMT-LIB symbol of a constructor.
let constructorName (constructor: Constructor) : string =
    $"{sortName constructor.Sort}/{escape constructor.Label}"

/// The SMT-LIB symbol of a selector.
let selectorName (constructor: Constructor) (index: int) : string =
    $"{constructorName constructor}.{escape (fst constructor.Fields[index])}"

/// The constructor of a tuple.
let tupleOf (items: Sort list) : Constructor =
    {
        Sort = Sort.Tuple items
        Label = ""
        Fields = items |> List.mapi (fun index item -> string<int>(index + 1), item)
    }

/// The constructor NIL.
let nilOf (item: Sort) : Constructor =
    {
        Sort = Sort.Option item
        Label = "NIL"
        Fields = []
    }

/// The constructor SOME.
let someOf (item: Sort) : Constructor =
    {
        Sort = Sort.Option item
        Label = "SOME"
        Fields = [ ("value", item) ]
    }

/// The constructor DIGEST. As a constructor it is injective.
let digestOf (named: Sort) : Constructor =
    {
        Sort = Sort.Digest named
        Label = "DIGEST"
        Fields = [ ("value", named) ]
    }

/// The digests of no value, of which there are any number.
let junkOf (named: Sort) : Constructor =
    {
        Sort = Sort.Digest named
        Label = "JUNK"
        Fields = [ ("number", Sort.Int) ]
    }

/// The role of a shared ghost, whose symbols have no node among their parameters.
[<Literal>]
let SharedRole = ""

/// The intended interpretation of a symbol. The first parameter of a node's state is the node.
[<RequireQualifiedAccess>]
type Meaning =
    | Role of role: string
    | RoleSize of role: string
    /// `ORDER(role)[index]`
    | RoleAt of role: string
    /// the inverse of RoleAt
    | RoleIndex of role: string
    /// The index of a member in ORDER, by which `<` compares it. Its facts mention RoleAt, whose facts mention RoleIndex, so one symbol
    /// for both would generate facts for ever.
    | RolePosition of role: string
    | Byzantine
    | MayCrash
    | Constant of name: string
    /// `SUM` of a constant that the program weighs by
    | TotalWeight of name: string
    /// the first digest EXTENDS the second, and differs from it
    | Above of record: string
    /// True of every set. In the specification of a choice, it says that the least such set is chosen.
    | Least
    | Pure of name: string
    | Text of literal: string
    /// `OUTLASTS(p.later, q.earlier)`, of the two nodes; it stands for the shared ghost of that order (see `Orders`)
    | Outlasts of ghost: string
    /// Deadlines pass in the order that these assumptions give; a proof that needs it says so.
    | PassInOrder of assumed: (string * string) list
    /// the value of a variable, its members if it is a SET, or its value at a key if it is a MAP or a flat SEQ
    | Variable of role: string * name: string
    /// the keys of a MAP variable
    | Keys of role: string * name: string
    /// the length of a flat SEQ variable
    | Count of role: string * name: string
    /// what an EXTERN returns, given a history and its arguments
    | ResultOf of name: string
    /// the history after a call, given the history before it and its arguments; of RESTORES, given its argument alone
    | HistoryAfter of name: string
    | EmptyHistory
    /// The RESTORES undoes the READS; a proof that needs it says so.
    | RestoresFaithfully of saves: string * restores: string
    | Started of role: string
    | Fired of role: string * transition: string
    /// an honest issuer has published these fields
    | Published of record: string
    /// the same, with a verifier as second parameter
    | Addressed of record: string
    /// In the end, a node holds the statement of this issuer and these fields. No step changes that (see `Promises`).
    | Held of role: string * record: string * slots: int
    /// a member of a stored set, or a key of a stored map
    | Contains
    /// the value of a stored map or sequence at a key
    | Lookup
    | Length
    | Product
    | Quotient
    | Remainder
    /// Holds in every instance that the tools accept; a proof that needs it says so.
    | QuorumSizesArePositive
    /// A value about which nothing is assumed. It may differ between the states before and after a step.
    | Unknown of id: int * isAfter: bool
    /// a Skolem constant, a placeholder, or the name of a quantified formula
    | Auxiliary of name: string

let private symbolName (meaning: Meaning) (parameters: Sort list) : string =
    match meaning with
    | Meaning.Role role -> $"role.{role}"
    | Meaning.RoleSize role -> $"size.{role}"
    | Meaning.RoleAt role -> $"order.{role}"
    | Meaning.RoleIndex role -> $"index.{role}"
    | Meaning.RolePosition role -> $"position.{role}"
    | Meaning.Byzantine -> "byzantine"
    | Meaning.MayCrash -> "mayCrash"
    | Meaning.Constant name -> $"const.{name}"
    | Meaning.TotalWeight name -> $"total.{name}"
    | Meaning.Above record -> $"above.{record}"
    | Meaning.Least -> "least." + sortName parameters.Head
    | Meaning.Pure name -> $"pure.{name}"
    | Meaning.Text literal -> "text." + String.collect (fun (c: char) -> (int c).ToString "x4") literal
    | Meaning.Outlasts ghost -> $"outlasts.{ghost}"
    | Meaning.PassInOrder assumed ->
        "passInOrder"
        + String.concat "" [ for shorter, longer in assumed -> $".{shorter}<{longer}" ]
    | Meaning.Variable(role, name) -> $"var.{role}.{Mommie.Core.Model.Outputs.storedName name}"
    | Meaning.Keys(role, name) -> $"keys.{role}.{Mommie.Core.Model.Outputs.storedName name}"
    | Meaning.Count(role, name) -> $"count.{role}.{Mommie.Core.Model.Outputs.storedName name}"
    | Meaning.ResultOf name -> $"result.{name}"
    | Meaning.HistoryAfter name -> $"after.{name}"
    | Meaning.EmptyHistory -> "emptyHistory"
    | Meaning.RestoresFaithfully(saves, restores) -> $"restoresFaithfully.{saves}.{restores}"
    | Meaning.Started role -> $"started.{role}"
    | Meaning.Fired(role, transition) -> $"fired.{role}.{transition}"
    | Meaning.Published record -> $"published.{record}"
    | Meaning.Addressed record -> $"addressed.{record}"
    | Meaning.Held(role, record, slots) -> $"held.{role}.{record}.{slots}"
    | Meaning.Contains -> "contains." + sortName parameters.Head
    | Meaning.Lookup -> "lookup." + sortName parameters.Head
    | Meaning.Length -> "length." + sortName parameters.Head
    | Meaning.Product -> "product"
    | Meaning.Quotient -> "quotient"
    | Meaning.Remainder -> "remainder"
    | Meaning.QuorumSizesArePositive -> "quorumSizesArePositive"
    | Meaning.Unknown(id, false) -> $"unknown.{id}"
    | Meaning.Unknown(id, true) -> $"unknown.{id}.after"
    | Meaning.Auxiliary name -> name
    |> escape

/// A function or relation, identified by its SMT-LIB name. `types` has the program's types of the parameters, if any.
[<Sealed>]
type Symbol(meaning: Meaning, parameters: Sort list, result: Sort, types: Type list) =
    let name = symbolName meaning parameters
    let hashCode = name.GetHashCode()

    member _.Meaning: Meaning = meaning
    member _.Parameters: Sort list = parameters
    member _.Result: Sort = result
    member _.Types: Type list = types
    member _.Name: string = name

    /// Whether a step can change it.
    member val IsState: bool =
        match meaning with
        | Meaning.Variable _
        | Meaning.Outlasts _
        | Meaning.Keys _
        | Meaning.Count _
        | Meaning.Started _
        | Meaning.Fired _
        | Meaning.Published _
        | Meaning.Addressed _
        | Meaning.Unknown _ -> true
        | _ -> false

    override _.GetHashCode() : int = hashCode
    override _.ToString() : string = name

    override _.Equals(other: objnull) : bool =
        match other with
        | :? Symbol as symbol -> String.Equals(name, symbol.Name)
        | _ -> false
