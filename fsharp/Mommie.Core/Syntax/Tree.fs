/// The program as written. One case per construct, each with its concrete syntax beside it; nothing is resolved here.
module Mommie.Core.Syntax.Tree

open Mommie.Core.Text

/// An identifier where it stands.
type Name = { Text: string; Span: Span }

/// A type as written.
type TypeExpr =
    /// `Bool`, `Int`, `String`, a role, record, enum or opaque type
    | TNamed of Name
    /// `PRINCIPAL`
    | TPrincipal of Span
    /// `SET<T>`
    | TSet of TypeExpr * Span
    /// `SEQ<T>`
    | TSeq of TypeExpr * Span
    /// `OPTION<T>`
    | TOption of TypeExpr * Span
    /// `MAP<K, V>`
    | TMap of TypeExpr * TypeExpr * Span
    /// `(T, U)`
    | TTuple of TypeExpr list * Span
    /// `DIGEST<T>`
    | TDigest of TypeExpr * Span

/// Infix operators, loosest first.
[<RequireQualifiedAccess>]
type BinaryOp =
    /// `p LEADSTO q`
    | LeadsTo
    /// `a => b`
    | Implies
    /// `a || b`
    | Or
    /// `a && b`
    | And
    /// `a == b`
    | Equal
    /// `a != b`
    | NotEqual
    /// `a < b`
    | Less
    /// `a <= b`
    | LessEqual
    /// `a > b`
    | Greater
    /// `a >= b`
    | GreaterEqual
    /// `x IN S`
    | In
    /// `S SUBSETEQ T`
    | SubsetEq
    /// `a EXTENDS b`. In the typed tree both operands are digests.
    | Extends
    /// `S UNION T`
    | Union
    /// `S INTERSECT T`
    | Intersect
    /// `S MINUS T`
    | Minus
    /// `a .. b`
    | Range
    /// `a + b`
    | Add
    /// `a - b`
    | Subtract
    /// `a * b`
    | Multiply
    /// `a / b` (Euclidean; see the language reference)
    | Divide
    /// `a % b`
    | Modulo

/// Prefix operators.
[<RequireQualifiedAccess>]
type UnaryOp =
    /// `!a`
    | Not
    /// `-a`
    | Negate

/// `FORALL` or `EXISTS`.
[<RequireQualifiedAccess>]
type Quantifier =
    | Forall
    | Exists

/// `GREATEST` or `LEAST`.
[<RequireQualifiedAccess>]
type Extreme =
    | Greatest
    | Least

/// What begins an arm of a MATCH.
[<RequireQualifiedAccess>]
type Arm =
    /// `Put(k, _)`, or `Put` without names for the fields
    | Case of Name * fields: Name option list option
    | Else of Span

/// Built-in functions: `COUNT(S)`, ...
[<RequireQualifiedAccess>]
type Builtin =
    | Count
    | Min
    | Max
    | Len
    | Append
    | Domain
    | Some
    | Value
    | Order
    | Honest
    | Correct
    // These are not reserved words: the parser reads a call, which the type checker resolves.
    | Concat
    | Slice
    /// `TAIL(s)`: `SLICE(s, 1, LEN(s))`
    | Tail
    | Get
    | Sum
    | Digest
    /// `WEIGHT(S, w)`: the total of `GET(w, x, 0)` over the members `x` of `S`
    | Weight
    // These occur only in the typed tree.
    /// `Closure(S, m)`: the least set that contains `S` and, with each key `x` of `m`, the members of `m[x]` that are keys of `m`
    | Closure
    /// `Sort(m)`: the keys of `m` as a SEQ, in the lexicographic order of their values, which are SEQs of Int of one length
    | Sort
    /// `Position(ORDER(R), p)`: the index of `p`, which is a member of `R`. It is how `<` and its like compare principals.
    | Position
    /// `a < b` and its like on tuples, which is lexicographic. See `Keys` for the further arguments, here and in the next case.
    | Compare of BinaryOp
    /// `Choice(m)`: the only key of `m` whose value is the greatest, or the least
    | Choice of Extreme
    /// a value of the case with this name, from its fields. A case without fields is an `EnumMember`.
    | MakeCase of string
    /// whether a value is of the case with this name, which has fields
    | IsCase of string
    /// a field of a value of this case, by its index
    | CaseField of case: string * index: int
    /// `Parts(e)`, of type `SET<T>`: every value of type `T` in `e`, including `e` itself. It does not look into digests.
    | Parts
    /// `Universe()`, of type `SET<T>`: the values of `T` that the MODEL gives to inputs
    | Universe
    /// `OLD(e)`: the value of `e` before the step
    | Old
    /// `RESTARTING`: whether the step is a restart
    | Restarting

/// How "no auditor" was spelled: `NOONE`, or the paper's other spelling `NONE`, which earns a style warning.
[<RequireQualifiedAccess>]
type NoOneSpelling =
    | NoOne
    | None

/// An expression where it stands.
type Expr = { Node: ExprNode; Span: Span }

/// The forms of expressions.
and ExprNode =
    /// `42`
    | IntLiteral of int64
    /// `"text"`
    | StringLiteral of string
    /// `TRUE`, `FALSE`
    | BoolLiteral of bool
    /// `NIL`
    | Nil
    /// `ME`
    | Me
    /// `ISSUER`
    | Issuer
    /// `NOONE`, `NONE`
    | NoOneSet of NoOneSpelling
    /// `ANYONE`
    | AnyoneSet
    /// `x`
    | Identifier of string
    /// `f(a, b)`: a FUNCTION, an EXTERN or a record constructor
    | Call of Name * Expr list
    /// `COUNT(S)`
    | BuiltinCall of Builtin * Expr list
    /// `!a`
    | Unary of UnaryOp * Expr
    /// `a + b`
    | Binary of BinaryOp * Expr * Expr
    /// `FORALL x IN S, y IN T : e`
    | Quantified of Quantifier * Generator list * Expr
    /// `FORALL [i, v, _] X m : e`, over the published statements
    | OverStatements of Quantifier * Pattern * Expr
    /// `CHOOSE x IN S : e`
    | Choose of Generator * Expr
    /// `CLOSURE x IN U FROM S : e`
    | Closure of Generator * start: Expr * step: Expr
    /// `SORT x IN S BY k, l`
    | Sort of Generator * keys: Expr list
    /// `GREATEST x IN S BY k, l`
    | ChooseBy of Extreme * Generator * keys: Expr list
    /// `MATCH e { Put(k, t): a, ELSE: b }`
    | Match of Expr * (Arm * Expr) list
    /// `LET x = e : e`
    | Let of Name * Expr * Expr
    /// `IF e THEN a ELSE b`
    | IfThenElse of Expr * Expr * Expr
    /// `ALWAYS e`
    | Always of Expr
    /// `EVENTUALLY e`
    | Eventually of Expr
    /// `e.f`
    | Field of Expr * Name
    /// `t.1`
    | TupleItem of Expr * int
    /// `m[k]`, `s[i]`
    | Index of Expr * Expr
    /// `r WITH { f = e }`
    | With of Expr * (Name * Expr) list
    /// `(a, b)`
    | Tuple of Expr list
    /// `X { f = a }`
    | RecordLiteral of Name * (Name * Expr) list
    /// `{a, b}`
    | SetLiteral of Expr list
    /// `{ e | x IN S, cond }`
    | SetComprehension of Expr * Qualifier list
    /// `SEQ{a, b}`
    | SeqLiteral of Expr list
    /// `MAP{ k: v }`
    | MapLiteral of (Expr * Expr) list
    /// `MAP{ k: v | x IN S, cond }`
    | MapComprehension of Expr * Expr * Qualifier list
    /// `KNOWN pattern`
    | Known of Pattern
    /// `PUBLISHED pattern`
    | Published of Pattern
    /// `LINEARIZABLE call TO answer BY f, ... KEY k FROM e UNKNOWN failed, ... REFUSED busy, ...`
    | Linearizable of Operation list * key: Name option * initial: Expr * (Unanswered * Name list) list

/// How an OUTPUT ends a call of a LINEARIZABLE without answering it.
and [<RequireQualifiedAccess>] Unanswered =
    /// the call may take effect at any later time, or never
    | Unknown
    /// the call has had no effect, and will have none
    | Refused

/// `call TO answer BY f`
and [<RequireQualifiedAccess>] Operation =
    {
        Input: Name
        Output: Name
        Specification: Name
    }

/// `x IN S`
and Generator = { Variable: Name; Source: Expr }

/// What may stand after the bar of a comprehension.
and Qualifier =
    /// `x IN S`
    | Generate of Generator
    /// a condition
    | Condition of Expr
    /// `KNOWN pattern` directly after the bar: binds the pattern's names
    | FromKnown of Pattern
    /// `PUBLISHED pattern` directly after the bar
    | FromPublished of Pattern

/// The issuer slot of a pattern.
and IssuerSlot =
    /// `_`: any one issuer
    | AnyIssuer of Span
    /// `ALL q`: each member of `q` (CITING only)
    | AllOf of Expr
    /// `PRIMARY`, `ME`, `primary(v)`
    | ThePrincipal of Expr
    /// `R >= e`, `q R >= e`, `q IN R MINUS { p } >= e`; the printer writes IN where a binder stands before more than a name.
    /// `R >= e BY w` adds weights.
    | AtLeast of Name option * Expr * Expr * weights: Name option
    /// `c C == 1`, `q R == e`, `q IN S == e`
    | ExactlyMany of Name * Expr * Expr

/// The verifier slot of a pattern.
and VerifierSlot =
    /// `ME`
    | VerifierMe of Span
    /// `_`
    | AnyVerifier of Span
    /// a principal, in PUBLISHED only
    | Addressee of Expr

/// The auditor slot of a pattern.
and AuditorSlot =
    /// `_`
    | AnyAuditor of Span
    /// a principal, a set, `NOONE`, `ANYONE`
    | Auditors of Expr

/// The right side of a field constraint.
and ConstraintRight =
    /// `_`: univalent don't-care
    | UnivalentAny of Span
    /// `*` or `*m`: multivalent don't-care, perhaps naming the map from issuer to value
    | MultivalentAny of Name option * Span
    /// an expression
    | Exactly of Expr

/// One constraint between `{{` and `}}`; each ends with `;`.
and Constraint =
    /// `f == right;`
    | FieldConstraint of Name * ConstraintRight
    /// `WHERE e;`
    | WhereConstraint of Expr
    /// `e;`: the record is `e`
    | RecordIs of Expr

/// The record part of a pattern, after the record type's name.
and PatternBody =
    /// `X(a, _, *m)`: the fields in order
    | Positional of ConstraintRight list
    /// `X binder {{ ... }}`; None for absent braces is an empty list
    | Constraints of binder: Name option * Constraint list

/// `[issuer, verifier, auditor] X ...`
and Pattern =
    {
        Issuer: IssuerSlot
        Verifier: VerifierSlot
        Auditor: AuditorSlot
        /// the comma before the auditor slot was left out, as in the paper's `ME NOONE`
        CommaMissing: bool
        Record: Name
        /// `B` and `C` of `(A | B | C)`
        Alternatives: Name list
        Body: PatternBody
        Span: Span
    }

/// What travels along as evidence.
type Citation =
    /// a pattern
    | CitePattern of Pattern
    /// `FORALL x IN e, y IN g : c`
    | CiteForall of Generator list * Citation * Span

/// `PUBLISH [ME, V, A] X(...) UNTIL pattern CITING c, c;`
type Publish =
    {
        Verifiers: Expr
        Auditors: Expr
        CommaMissing: bool
        Record: Expr
        Until: Pattern option
        Citing: Citation list
        /// whether CITING was written before UNTIL
        CitingFirst: bool
    }

/// A statement where it stands.
type Statement = { Node: StatementNode; Span: Span }

/// The forms of statements.
and StatementNode =
    /// `T x <- e;`
    | LocalDeclaration of TypeExpr * Name * Expr
    /// `x <- e;`
    | Assign of Name * Expr
    /// `m[k] <- e;`
    | AssignAt of Name * Expr * Expr
    /// `IF (e) { } ELSE { }`; an ELSE IF is an else list of one IF
    | If of Expr * Statement list * Statement list option
    /// `FOREACH (x IN S) { }`
    | ForEach of Name * Expr * Statement list
    /// `MATCH e { Put(k, t) { } ELSE { } }`
    | MatchStatement of Expr * (Arm * Statement list) list
    /// `PUBLISH ...;`
    | PublishStatement of Publish
    /// `EMIT output(args);`
    | Emit of Name * Expr list
    /// `ASSERT e;`
    | Assert of Expr
    /// `RETIRE pattern;`
    | Retire of Pattern
    /// `RELAY citation TO targets;`
    | Relay of Citation * targets: Expr
    /// `p(args);`: a PROCEDURE or a stateful EXTERN
    | CallStatement of Name * Expr list

/// A parameter: `T x`.
type Parameter = { Type: TypeExpr; Name: Name }

/// How long a trigger must be enabled: `d`, `d * e`.
type Delay = { Duration: Name; Times: Expr option }

/// What begins a transition.
type Trigger =
    /// neither ON nor WHEN
    | NoTrigger
    /// `ON input(a, b)`
    | On of Name * Name list
    /// `WHEN pattern`
    | When of Pattern

/// The last clause of a trigger.
type Timing =
    | Immediate
    /// `UNLESS pattern WITHIN d`
    | Unless of Pattern * Delay
    /// `AFTER d`
    | After of Delay
    /// `EVERY d`
    | Every of Delay
    /// `REPEATS`
    | Repeats

/// `FOR T x IN e`
type Pick =
    {
        Type: TypeExpr
        Name: Name
        Source: Expr
    }

/// `TRANSITION name ...`; `Doc` holds the lines of its `///` comment without the slashes.
type Transition =
    {
        Name: Name option
        Trigger: Trigger
        AndWhen: Pattern list
        Picks: Pick list
        Where: Expr option
        Timing: Timing
        /// None: no body was written, which means the empty one
        Body: Statement list option
        /// `BODY "Class.Method"`
        BodyProgram: string option
        Doc: string list
        Span: Span
    }

/// `FUNCTION T f(args) = e;`
type Function =
    {
        Result: TypeExpr
        Name: Name
        Parameters: Parameter list
        Body: Expr
        Doc: string list
        Span: Span
    }

/// The word before VAR.
[<RequireQualifiedAccess>]
type VariableKind =
    /// none: a restart resets the variable
    | Volatile
    | Stable
    | Ghost

/// A member of a NODE.
type Member =
    /// `VAR T x <- e;`, `STABLE VAR T x <- e;`, `GHOST VAR T x <- e;`
    | Variable of VariableKind * TypeExpr * Name * Expr * doc: string list * Span
    /// `INPUT f(args);`
    | Input of Name * Parameter list * doc: string list * Span
    /// `OUTPUT f(args);`
    | Output of Name * Parameter list * doc: string list * Span
    /// `INIT @@{ ... @@}`
    | Init of Statement list * Span
    /// `FUNCTION T f(args) = e;` that may read variables, ME and KNOWN
    | NodeFunction of Function
    /// `PROCEDURE p(args) @@{ ... @@}`
    | Procedure of Name * Parameter list * Statement list * doc: string list * Span
    | TransitionMember of Transition
    /// `GOSSIP X, Y TO targets;`
    | Gossip of records: Name list * targets: Expr * Span
    /// `DEADLINE d;`, `STABLE DEADLINE d;`
    | Deadline of isStable: bool * Name * doc: string list * Span
    /// `OVERRIDE member`. The span includes the keyword.
    | OverrideMember of Member * Span

/// `NODE T IN S { ... }`
type NodeDeclaration =
    {
        Role: Name
        Set: Name
        Members: Member list
        Doc: string list
        Span: Span
    }

/// How a role may fail.
[<RequireQualifiedAccess>]
type FaultKind =
    | Byzantine
    | Crash
    | Restart
    /// a restart that loses the STABLE variables too
    | Amnesia

/// `R BYZANTINE AT MOST f;`
type Fault =
    {
        Set: Name
        Kind: FaultKind
        AtMost: Expr option
        /// `AT MOST f BY w`
        Weights: Name option
        Span: Span
    }

/// The kinds of EXTERN.
[<RequireQualifiedAccess>]
type ExternKind =
    /// `EXTERN T f(args);`
    | Stateful
    /// `EXTERN PURE T f(args);`
    | Pure
    /// `EXTERN READS T f(args);`
    | Reads
    /// `EXTERN RESTORES f(args);`
    | Restores

/// The messages that LINK AT MOST counts together.
[<RequireQualifiedAccess>]
type LinkScope =
    | PerQueue
    /// all that are on their way to one verifier on one link
    | PerVerifier

/// Something that may happen only so often in one run. `RunBudgets` has a row for each.
[<RequireQualifiedAccess>]
type RunBudget =
    /// a node restarts
    | Restarts
    /// an instance with a WHEN fires again
    | Duplicates
    /// a promise is lost
    | Losses
    /// an honest node uses a lie
    | UsedLies

/// One item of a MODEL.
type ModelItem =
    /// `f = 1;`, `C = {c1, c2};`
    | Bind of Name * Expr
    /// `f(x) = e;`
    | DefineExtern of Name * Name list * Expr
    /// `FAULTY = {...};`
    | Faulty of Expr * Span
    /// `INPUT i AT MOST n;`, `INPUT i AT MOST n FOR {p1};`
    | InputAtMost of Name * Expr * only: Expr option
    /// `SEQ AT MOST n;`
    | SeqAtMost of Expr * Span
    /// `LINK AT MOST n [PER VERIFIER];`
    | LinkAtMost of LinkScope * Expr * Span
    /// `RESTARTS AT MOST n;`, and likewise for the other budgets
    | BudgetAtMost of RunBudget * Expr * Span
    /// `START s;`
    | StartAt of Name * Span
    /// `DEPTH n;`
    | Depth of Expr * Span
    /// `INT a .. b;`
    | IntRange of Expr * Span
    /// `EXTERN FREE;`
    | ExternFree of Span
    /// `TIMELY d, e;`, `TIMELY d, e EXCEPT n;`
    | Timely of Name list * except: Expr option * Span
    /// `BOUND e, e;`
    | Bound of Expr list * Span
    /// `CHECK names;`
    | Check of Name list * Span
    /// `LIES X x {{ ... }}`
    | Lies of Name * Name * Constraint list * Span

/// One step of a SCENARIO.
[<RequireQualifiedAccess>]
type ScenarioItem =
    /// `...;`
    | Gap
    /// `EXPECT e;`
    | Expect of Expr
    /// `p.T WHERE e;`, `p.input(a, b) WHERE e;`
    | Fire of principal: Name * action: Name * arguments: Expr list option * where: Expr option
    /// `p.INIT;`
    | Init of principal: Name
    /// `CRASH p;`, `RESTART p;`, `AMNESIA p;`
    | Fail of FaultKind * principal: Name

/// What an import leaves out.
[<RequireQualifiedAccess>]
type Omission =
    /// `MODELS`: every MODEL and SCENARIO
    | Models
    /// every declaration of this name; a role takes its NODE with it
    | Declaration of Name
    /// `Role.member`, `Role.INIT`, `Role.GOSSIP`
    | Member of role: Name * Name

/// What an EXPECT line states: a gap in the checks, or a violation.
[<RequireQualifiedAccess>]
type Expected =
    /// a transition that fires in no MODEL
    | Unfired
    /// a claim with a premise that is never true
    | Vacuous
    /// lies that the search leaves out
    | Unsearched
    /// a transition that may leave a message at the head of a link
    | Blocked
    /// a declaration that changes the meaning of imported code
    | Captured
    /// a claim that no MODEL checks
    | Unchecked
    | Violated of model: Name

/// A declaration of the program.
type Declaration =
    /// `IMPORT "file" EXCEPT a, b;`. `path` has the text without its quotes.
    | Import of path: Name * Omission list * Span
    /// `OVERRIDE declaration`. The span includes the keyword.
    | Override of Declaration * Span
    /// `ROLE T S;`, `ROLE T S SUBSET OF U;`
    | Role of typeName: Name * setName: Name * subsetOf: Name option * doc: string list * Span
    /// `CONST T c;`
    | Const of TypeExpr * Name * doc: string list * Span
    /// `ASSUME e;`
    | Assume of Expr * Span
    /// `TYPE T;`
    | OpaqueType of Name * doc: string list * Span
    /// `DURATION d;`
    | Duration of Name * doc: string list * Span
    /// `FAULTS { ... }`
    | Faults of Fault list * Span
    /// `ENUM T { A, B(Int n) }`
    | Enum of Name * (Name * Parameter list) list * doc: string list * Span
    /// `EXTERN T f(args);`; RESTORES has no result type
    | Extern of ExternKind * TypeExpr option * Name * Parameter list * doc: string list * Span
    /// `RECORD X { T f; }`
    | Record of Name * Parameter list * doc: string list * Span
    /// `LINK X, Y;`, `LINK X UNORDERED;`
    | Link of records: Name list * isOrdered: bool * doc: string list * Span
    | FunctionDeclaration of Function
    | Node of NodeDeclaration
    /// `INVARIANT n : e`
    | Invariant of Name * Expr * doc: string list * Span
    /// `PROPERTY n FAIR i, d EVENTUALLY TIMELY d : e`
    | Property of Name * fair: Name list * timely: Name list * Expr * doc: string list * Span
    /// `REACHABLE n : e`
    | Reachable of Name * Expr * doc: string list * Span
    /// `MODEL n { ... }`
    | Model of Name * ModelItem list * doc: string list * Span
    /// `MODEL n = m WITH { ... }`, until `Variants.expand` makes it a `Model`
    | Variant of Name * original: Name * ModelItem list * doc: string list * Span
    /// `SCENARIO n IN model { ... }`
    | Scenario of Name * model: Name * (ScenarioItem * Span) list * doc: string list * Span
    /// `EXPECT UNFIRED Role.T, Role.U;`, `EXPECT VIOLATED p IN m;`. A subject is the parts of a dotted name.
    | Expectation of Expected * subjects: Name list list * doc: string list * Span

/// `PROGRAM p` and its declarations in the order written.
type Program =
    {
        Name: Name
        /// the file begins with `MODULE`, and is only for importing
        IsModule: bool
        Declarations: Declaration list
    }
