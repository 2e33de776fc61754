/// What is known of each built-in function, apart from its type and its translations.
module Mommie.Core.Model.BuiltinTable

open Mommie.Core.Syntax
open Mommie.Core.Syntax.Tree

/// The work that a call does in a running node.
[<RequireQualifiedAccess>]
type Cost =
    | Constant
    /// visits its set, unless the set caches its extremes
    | Extremum
    | Visits
    | Sorts
    | CopiesResult
    /// extends its first argument, in place if that is the newest version
    | Extends
    /// extends its first argument by a copy of the second
    | Concatenates
    /// constant for a map; builds the indices of a sequence
    | Keys
    /// not available in a node
    | PropertiesOnly

/// One row of the table.
type Row =
    {
        Name: string
        /// of those that a program can call
        Arity: int
        /// how a call can fail although its arguments, which are all evaluated, are defined
        Failures: ErrorKind list
        Cost: Cost
    }

/// The row of a built-in function.
let row (builtin: Builtin) : Row =
    let arity, failures, cost =
        match builtin with
        | Builtin.Count -> 1, [], Cost.Constant
        | Builtin.Min -> 1, [ ErrorKind.EmptyExtremum ], Cost.Extremum
        | Builtin.Max -> 1, [ ErrorKind.EmptyExtremum ], Cost.Extremum
        | Builtin.Sum -> 1, [ ErrorKind.Overflow ], Cost.Visits
        | Builtin.Weight -> 2, [ ErrorKind.Overflow ], Cost.Visits
        | Builtin.Digest -> 1, [], Cost.Visits
        | Builtin.Closure -> 2, [], Cost.Visits
        | Builtin.Sort -> 1, [ ErrorKind.EqualSortKeys ], Cost.Sorts
        | Builtin.Parts -> 1, [], Cost.PropertiesOnly
        | Builtin.Universe -> 0, [], Cost.PropertiesOnly
        | Builtin.Old -> 1, [], Cost.PropertiesOnly
        | Builtin.Restarting -> 0, [], Cost.PropertiesOnly
        | Builtin.Len -> 1, [], Cost.Constant
        | Builtin.Append -> 2, [], Cost.Extends
        | Builtin.Concat -> 2, [], Cost.Concatenates
        | Builtin.Slice -> 3, [], Cost.CopiesResult
        | Builtin.Tail -> 1, [], Cost.CopiesResult
        | Builtin.Position -> 2, [], Cost.Constant
        | Builtin.Compare _ -> 2, [], Cost.Constant
        | Builtin.Choice _ -> 1, [ ErrorKind.NoSoleExtreme ], Cost.Visits
        | Builtin.MakeCase _
        | Builtin.IsCase _ -> 1, [], Cost.Constant
        | Builtin.CaseField _ -> 1, [ ErrorKind.OtherCase ], Cost.Constant
        | Builtin.Get -> 3, [], Cost.Constant
        | Builtin.Domain -> 1, [], Cost.Keys
        | Builtin.Some -> 1, [], Cost.Constant
        | Builtin.Value -> 1, [ ErrorKind.ValueOfNil ], Cost.Constant
        | Builtin.Order -> 1, [], Cost.Sorts
        | Builtin.Honest -> 1, [], Cost.PropertiesOnly
        | Builtin.Correct -> 1, [], Cost.PropertiesOnly

    {
        Name = Spelling.builtinName builtin
        Arity = arity
        Failures = failures
        Cost = cost
    }

/// Whether the result of a call can exceed 64 bits.
let canOverflow (builtin: Builtin) : bool =
    List.contains ErrorKind.Overflow (row builtin).Failures

/// The names of all built-in functions.
let names: string list =
    List.map Spelling.builtinName Spelling.reservedBuiltins
    @ List.ofSeq Spelling.contextualBuiltins.Keys
