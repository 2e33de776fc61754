/// A deployment resolved against its program: every name is what it is, every mechanism has its description.
module Mommie.Proof.Deployment

open Mommie.Core.Text
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Proof.Mechanisms

/// Somebody that a selector names.
type Who =
    | Everybody
    /// the principals of a role, by its type name
    | OfRole of string
    /// a principal, by its name in the deployment
    | Principal of string
    /// a constant of the program whose value is a principal
    | ConstantPrincipal of string
    /// a constant of the program whose value is a set of principals
    | ConstantSet of string

/// What a constant is bound to, as far as proofs need it.
type Value =
    | Number of int64
    | OnePrincipal of string
    | Principals of string list
    /// a value that no obligation reads
    | Opaque

/// The sections whose lines are matched by first match.
[<RequireQualifiedAccess>]
type LineKind =
    | Authentication
    | NonRepudiation
    | Channel
    | Dissemination
    | Batching

/// One line of a section. `Ordinal` counts the lines of the section from 1; `Text` is the line as the tool writes it.
/// `Before` are the ordinals of those earlier lines that can match what this one matches too; `HiddenBy` is an earlier line
/// that matches all that this one could, where there is one.
type Line =
    {
        Kind: LineKind
        Ordinal: int
        From: Who list
        To: Who list
        Both: bool
        Record: string option
        Before: int list
        HiddenBy: int option
        /// whether it is a copy of a written line for a derived record; its text and span are the original's
        IsInherited: bool
        Text: string
        Span: Span
    }

/// An argument of a mechanism.
type Argument =
    | Party of Who
    | Integer of Mommie.Core.Syntax.Tree.Expr
    | HashFunction of string
    | KeySize of string

/// A mechanism with its arguments, as a line names it.
type Use =
    {
        /// as written: `TTP(z)`
        Text: string
        /// what tells its keys from those of other mechanisms: the name and the hash function
        Mechanism: Mechanism
        Arguments: Map<string, Argument>
        Span: Span
    }

    /// Whether it convinces by itself, not by a party.
    member this.IsBasic: bool =
        match this.Mechanism.Evidence with
        | OnChannel
        | Token _ -> true
        | Attested _
        | AttestedBySet _ -> false

/// The principal that a stage of dissemination names.
type Relay =
    | Fixed of Who
    /// what the publisher computes: an expression over its variables, typed once for each role whose NODE publishes what the
    /// line may concern, by the role's type name
    | Computed of (string * Mommie.Core.Model.Tree.Expr) list

/// A stage of dissemination.
type StageKind =
    /// the issuer sends to the relay, which forwards to every verifier
    | Relay of Relay
    /// a smallest set that can satisfy the publisher's UNTIL is served first
    | Quorum
    /// the issuer sends to every verifier, and each that accepts passes it on to all the others, once
    | Flood
    /// the issuer announces the statement by its hash, and a verifier that misses it asks for it: the issuer, or the
    /// principal named, to which the issuer sends it
    | Pull of Relay option
    /// last on its line: the stages before it, and the unicast that follows, stop when the publisher's UNTIL holds
    | Until

/// A stage and its time limit in microseconds.
type Stage =
    {
        Kind: StageKind
        Text: string
        Timeout: int64 option
        Span: Span
    }

/// When a batch is sealed: with so many statements in it, or after so many microseconds.
type Batch = { Count: int64; Delay: int64 option }

/// A principal that the deployment names. `Role` is None for TRUSTED.
type Atom =
    {
        Name: string
        Role: string option
        Span: Span
    }

/// What an expression of the program is worth in a deployment.
[<RequireQualifiedAccess>]
type Worth =
    /// it depends on what the deployment does not say
    | Open
    /// it has no value, with the reason
    | Undefined of string
    | Integer of int64
    | Truth of bool
    /// a value of another type
    | Other

/// Evaluates expressions with the constants that a deployment binds, as the semantics does.
[<ReferenceEquality>]
type Evaluator =
    {
        /// `closed` are the roles of which every member is named; `me` is who ME is
        Worth: Set<string> -> string option -> Mommie.Core.Model.Tree.Expr -> Worth
    }

/// A constant and its value.
type Binding =
    {
        Constant: string
        Value: Value
        /// what stands behind `=`, typed
        Expression: Mommie.Core.Model.Tree.Expr
        Text: string
        Span: Span
    }

/// A field carried as a digest.
type Reference =
    {
        Record: string
        Field: string
        /// `Digest`, or `Chunked` if Merkle roots stand for the values of a TYPE in it
        Form: string
        Hash: string
        Span: Span
    }

/// The hash with which nodes compute the program's own DIGESTs.
let digestHash: string = "SHA-256"

/// An opaque TYPE whose large values are carried as Merkle roots.
type ChunkedType =
    {
        TypeName: string
        TreeHash: string
        /// whether an EXTERN returns its values
        IsComputed: bool
        /// the fields that hold its values
        Occurrences: Reference list
        Place: Span
    }

/// A number that the deployment gives about time.
type TimeSetting =
    {
        Amount: int64
        /// with its unit: `250ms`, `1%`
        Spelled: string
        /// its line
        SetAt: Span
    }

/// What CLOCK reads of a deployment.
type Timing =
    {
        /// by DURATION, in microseconds
        Lengths: Map<string, TimeSetting>
        /// in parts per billion
        MostDrift: TimeSetting option
    }

/// The whole deployment.
type Deployment =
    {
        Name: string
        Atoms: Atom list
        Bindings: Binding list
        Evaluator: Evaluator
        /// by opaque type: the values that constants name
        Values: (string * string list) list
        Authentication: (Line * Use list) list
        NonRepudiation: (Line * Use list) list
        Channels: (Line * ChannelKind) list
        Dissemination: (Line * Stage list) list
        Batching: (Line * Batch) list
        Digests: Reference list
        ChunkedTypes: ChunkedType list
        Timing: Timing
        /// where the first line of a section of that kind stands, for findings about what is missing
        Headers: Map<string, Span>
        File: string
    }

/// The hash function among the arguments of a use. A token is as weak as the weakest of several.
let hashOf (u: Use) : string option =
    [
        for KeyValue(_, argument) in u.Arguments do
            match argument with
            | HashFunction h -> h
            | Party _
            | Integer _
            | KeySize _ -> ()
    ]
    |> List.sortBy (fun h -> Map.tryFind h hashes = Some true)
    |> List.tryHead

/// The value of a mechanism's threshold, given those of the constants. None if it lacks one, or has another operator.
let rec thresholdValue (ofConstant: string -> int64 option) (e: Mommie.Core.Syntax.Tree.Expr) : int64 option =
    let both
        (op: int64 -> int64 -> int64)
        (a: Mommie.Core.Syntax.Tree.Expr)
        (b: Mommie.Core.Syntax.Tree.Expr)
        : int64 option =
        Option.map2 op (thresholdValue ofConstant a) (thresholdValue ofConstant b)

    match e.Node with
    | Mommie.Core.Syntax.Tree.IntLiteral n -> Some n
    | Mommie.Core.Syntax.Tree.Identifier n -> ofConstant n
    | Mommie.Core.Syntax.Tree.Unary(Mommie.Core.Syntax.Tree.UnaryOp.Negate, a) ->
        thresholdValue ofConstant a |> Option.map (~-)
    | Mommie.Core.Syntax.Tree.Binary(Mommie.Core.Syntax.Tree.BinaryOp.Add, a, b) -> both (+) a b
    | Mommie.Core.Syntax.Tree.Binary(Mommie.Core.Syntax.Tree.BinaryOp.Subtract, a, b) -> both (-) a b
    | Mommie.Core.Syntax.Tree.Binary(Mommie.Core.Syntax.Tree.BinaryOp.Multiply, a, b) -> both (*) a b
    | _ -> None

/// The deployment without the lines that repeat an earlier line of their section word for word. They never match, and say
/// nothing that the first does not: no obligation is another without them, only shorter.
let withoutRepeats (d: Deployment) : Deployment =
    let once (content: 'a -> 'k) (lines: (Line * 'a) list) =
        lines
        |> List.distinctBy (fun (l, x) -> l.From, l.To, l.Both, l.Record, content x)

    { d with
        Authentication = d.Authentication |> once (List.map _.Text)
        NonRepudiation = d.NonRepudiation |> once (List.map _.Text)
        Channels = d.Channels |> once id
        Dissemination = d.Dissemination |> once (List.map (fun s -> s.Text, s.Timeout))
        Batching = d.Batching |> once id
    }

/// Whether two uses mean the same mechanism, so that they share their keys.
let sameMechanism (a: Use) (b: Use) = a.Text = b.Text

/// The longest duration, in microseconds: the range of the `System.TimeSpan` with which nodes measure time.
let maxMicroseconds: int64 =
    System.TimeSpan.MaxValue.Ticks / System.TimeSpan.TicksPerMicrosecond

/// Microseconds.
let microseconds (t: TimeSpan) =
    int64 (min (Mommie.Core.Syntax.DeploymentTree.microseconds t) (bigint System.Int64.MaxValue))
