namespace Mommie.Core.Model

/// Every way in which an evaluation can fail. `Failures` says where each can occur.
[<RequireQualifiedAccess>]
type ErrorKind =
    /// a result outside 64 bits
    | Overflow
    | DivisionByZero
    /// `a .. b` with more than a million members
    | RangeTooLarge
    /// `m[k]`
    | MissingKey
    /// a map literal or comprehension with two values for one key
    | DuplicateKey
    /// `s[i]`
    | IndexOutOfRange
    | ValueOfNil
    /// MIN or MAX of the empty set
    | EmptyExtremum
    /// CHOOSE without exactly one candidate
    | ChooseNotUnique
    /// SORT where two members have the same keys
    | EqualSortKeys
    /// GREATEST or LEAST of the empty set, or where two members share the extreme key
    | NoSoleExtreme
    /// a field of another case. No program can ask for one, but an analysis may move the read out of its MATCH.
    | OtherCase
    /// a quorum size below 1
    | EmptyQuorum
    /// `p.x` where `p` is Byzantine or runs no such NODE
    | NoSuchVariable
    /// a PURE EXTERN applied to arguments for which the MODEL has chosen no result
    | OutsideUniverse
    /// an EXTERN whose result type has no values in the MODEL
    | EmptyUniverse
    /// a PURE EXTERN whose result a replayed trace does not record
    | UnrecordedResult
    /// a FOREACH over a set whose effect depends on the order
    | OrderDependence
    /// a trigger that uses a retired statement
    | RetiredStatement
    /// a MODEL that omits, repeats or misstates an item
    | InvalidModel
    /// a construct in a position where it has no meaning, such as a temporal formula in one state
    | Misplaced
