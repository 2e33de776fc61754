/// The types of the language, resolved.
module Mommie.Core.Model.Types

/// A resolved type. Names are those of the declarations; no name hides another, so a name is an identity.
type Type =
    | TBool
    | TInt
    | TString
    /// any principal
    | TPrincipal
    /// the principals of one role, by the role's type name (`Replica`)
    | TRole of string
    | TRecord of string
    /// what a binder stands for after a multivalent pattern: the univalent fields of a record, in the record's order
    | TPart of record: string * fields: string list
    | TEnum of string
    /// an ENUM of which some case has fields. None contains itself, so the type can carry its cases.
    | TSum of name: string * cases: Case list
    /// an opaque type
    | TOpaque of string
    | TSet of Type
    | TSeq of Type
    | TOption of Type
    | TMap of Type * Type
    | TTuple of Type list
    /// `DIGEST<T>`, where `T` is a `TRecord` or a `TOpaque`
    | TDigest of Type
    /// the element type of `{}`, `SEQ{}`, NIL, whose context says nothing; a subtype of every type
    | TBottom

/// A case of a `TSum`.
and [<RequireQualifiedAccess>] Case =
    {
        Label: string
        Payload: (string * Type) list
    }

    member this.Types: Type list = List.map snd this.Payload

/// The types that a tuple or a sum holds directly: the members of the one, or the fields of all cases of the other.
let (|Holding|_|) (t: Type) : Type list option =
    match t with
    | TTuple members -> Some members
    | TSum(_, cases) -> Some(cases |> List.collect _.Types)
    | _ -> None

/// The type as the language writes it, for messages.
let rec show (t: Type) =
    match t with
    | TBool -> "Bool"
    | TInt -> "Int"
    | TString -> "String"
    | TPrincipal -> "PRINCIPAL"
    | TRole r
    | TRecord r
    | TEnum r
    | TSum(r, _)
    | TOpaque r -> r
    | TPart(r, fields) -> r + " {" + String.concat ", " fields + "}"
    | TSet t -> "SET<" + show t + ">"
    | TSeq t -> "SEQ<" + show t + ">"
    | TOption t -> "OPTION<" + show t + ">"
    | TMap(k, v) -> "MAP<" + show k + ", " + show v + ">"
    | TTuple ts -> "(" + String.concat ", " (List.map show ts) + ")"
    | TDigest t -> "DIGEST<" + show t + ">"
    | TBottom -> "anything"
