/// Evaluates terms over concrete values, in three-valued logic. It shares nothing with the prover's own evaluator.
module internal Mommie.Soundness.Tests.Translation.Evaluator

open System.Collections.Generic
open Mommie.Core.Semantics.Value
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Soundness.Tests.Translation.Interpretation
open Mommie.Soundness.Tests.Translation.Answers

/// An `Op.Choice` of this variable has no witness, so the prover would assume a contradiction.
exception NoWitnessException of Var

/// What stays the same while values for the Unknown symbols are tried.
type Setting =
    {
        Interpretation: Interpretation
        Sample: Sort -> Value list
        /// each in terms of the earlier ones
        Definitions: (Term * Term) list
        /// called for each choice that is evaluated, with whether its witness rests on a sample
        OnWitness: bool -> unit
    }

/// The values of Unknown symbols, by name and arguments.
type Unknowns = Map<string * Value list, Value>

/// A Definition that depends on a loop's variables.
type private DefinedFunction =
    {
        Formals: Var list
        Body: Term
        /// the step's parameters on which the body depends
        Captured: Var list
    }

let private bind (next: Value -> Answer) (answer: Answer) : Answer =
    match answer with
    | Answer.Is value -> next value
    | other -> other

let private quotient: Symbol =
    Symbol(Meaning.Quotient, [ Sort.Int; Sort.Int ], Sort.Int, [])

let private remainder: Symbol =
    Symbol(Meaning.Remainder, [ Sort.Int; Sort.Int ], Sort.Int, [])

/// `spend` is called for each unit of work, and may raise an exception to end it.
[<Sealed>]
type Evaluator(setting: Setting, unknowns: Unknowns, spend: unit -> unit) =
    let domains: Domains.Domains = setting.Interpretation.Domains
    let definitions = Dictionary<Var, Term * Var list>()
    let functions = Dictionary<Symbol, DefinedFunction>()
    let capturedBy = Dictionary<Term, Var list>(HashIdentity.Reference)

    let results =
        Dictionary<Term, Dictionary<Value list, Answer * bool>>(HashIdentity.Reference)

    let mutable isSampled: bool = false

    /// What the defined functions in a term capture.
    let rec captured (term: Term) : Var list =
        if not (capturedBy.ContainsKey term) then
            let own =
                match term.Op with
                | Op.Apply symbol when functions.ContainsKey symbol -> functions[symbol].Captured
                | _ -> []

            capturedBy[term] <- List.distinct (own @ List.collect captured (List.ofArray term.Arguments))

        capturedBy[term]

    let inputsOf (term: Term) : Var list =
        let hidden = if functions.Count = 0 then [] else captured term

        if not hidden.IsEmpty || List.exists definitions.ContainsKey term.Free then
            hidden @ term.Free
            |> List.collect (fun var ->
                if definitions.ContainsKey var then
                    snd definitions[var]
                else
                    [ var ])
            |> List.distinct
        else
            term.Free

    do
        for name, value in setting.Definitions do
            match name.Op with
            | Op.Apply symbol ->
                functions[symbol] <-
                    {
                        Formals = [ for formal in name.Arguments -> List.exactlyOne formal.Free ]
                        Body = value
                        Captured = List.except name.Free (inputsOf value)
                    }
            | _ -> definitions[List.exactlyOne name.Free] <- (value, inputsOf value)

    let remembered (given: Assignment) (term: Term) (compute: unit -> Answer) : Answer =
        let key, wasSampled = List.choose (tryValue given) (inputsOf term), isSampled

        if not (results.ContainsKey term) then
            results[term] <- Dictionary(HashIdentity.Structural)

        if not (results[term].ContainsKey key) then
            isSampled <- false
            let computed = compute ()
            results[term][key] <- (computed, isSampled)

        let answer, restsOnSample = results[term][key]
        isSampled <- wasSampled || restsOnSample
        answer

    /// The first item with the decisive truth value, which makes the others irrelevant. Otherwise, the answer for all of them.
    let find (decisive: bool) (evaluate: 'a -> Answer) (items: 'a seq) : Result<'a, Answer> =
        let wasSampled, otherwise = isSampled, ref (Answer.Is(ofBool (not decisive)))

        let decides (item: 'a) : bool =
            let soFar = isSampled
            isSampled <- wasSampled

            match evaluate item with
            | Answer.Is value when isTrue value = decisive -> true
            | answer ->
                if not (answer.IsIs || otherwise.Value.IsNeeds) then
                    otherwise.Value <- answer

                isSampled <- isSampled || soFar
                false

        match Seq.tryFind decides items with
        | Some item -> Ok item
        | None -> Error otherwise.Value

    let junction (decisive: bool) (evaluate: 'a -> Answer) (items: 'a seq) : Answer =
        match find decisive evaluate items with
        | Ok _ -> Answer.Is(ofBool decisive)
        | Error answer -> answer

    let apply (symbol: Symbol) (arguments: Value list) : Answer =
        if symbol.Meaning.IsUnknown then
            unknowns.TryFind((symbol.Name, arguments))
            |> Option.fold (fun _ -> Answer.Is) (Answer.Needs(symbol, arguments))
        else
            setting.Interpretation.Apply(symbol, arguments)
            |> Option.fold (fun _ -> Answer.Is) (Answer.Undecided "a PURE EXTERN outside the MODEL's table")

    let operate (term: Term) (operands: Value list) : Answer =
        match term.Op, operands with
        | Op.Number value, _ -> Answer.Is(ofInt value)
        | Op.Truth value, _ -> Answer.Is(ofBool value)
        | Op.Apply symbol, _ -> apply symbol operands
        | Op.Construct constructor, _ -> Answer.Is(domains.Construct(constructor, Array.ofList operands))
        | Op.Select(constructor, index), [ whole ] when Domains.isBuiltBy constructor whole ->
            Answer.Is whole.Items[index]
        | Op.Select _, _ -> Answer.Is(domains.Unspecified term.Sort)
        | Op.Not, [ a ] -> Answer.Is(ofBool (not (isTrue a)))
        | Op.Equal, [ a; b ] -> Answer.Is(ofBool (a = b))
        | Op.LessOrEqual, [ a; b ] -> Answer.Is(ofBool (a.Number <= b.Number))
        | Op.Add, [ a; b ] -> Answer.Is(ofInt (Checked.(+) a.Number b.Number))
        | Op.Scale factor, [ a ] -> Answer.Is(ofInt (Checked.(*) factor a.Number))
        | Op.Divide divisor, [ a ] -> apply quotient [ a; ofInt divisor ]
        | Op.Modulo divisor, [ a ] -> apply remainder [ a; ofInt divisor ]
        | op, _ -> invalidArg (nameof term) $"{op} cannot have {operands.Length} operands"

    let share (measure: Measure) (principal: Value) : int64 =
        match measure with
        | Measure.Heads -> 1L
        | Measure.Weight weights ->
            let weight = lookup (setting.Interpretation.Apply(weights, [])).Value principal
            if isAbsent weight then 0L else weight.Number

    /// The size of the set that an `AtLeast` counts.
    member private this.Size(given: Assignment, quorum: Term) : Answer =
        let count (principal: Value) (sum: Value) : Answer =
            this.Evaluate(((boundBy quorum.Op).Head, principal) :: given, quorum.Arguments[0])
            |> bind (fun isMember ->
                Answer.Is(ofInt (sum.Number + isMember.Number * share (measureOf quorum) principal)))

        List.foldBack (count >> bind) domains.Principals (Answer.Is(ofInt 0L))

    /// Sizes and collections are computed, since no sample need contain them. Any other witness is searched for.
    member private this.Choose(given: Assignment, var: Var, choice: Term) : Answer =
        let specification = choice.Arguments[0]

        let among (values: Value seq) : Result<Value, Answer> =
            find true (fun value -> this.Evaluate((var, value) :: given, specification)) values

        let searched () : Result<Value, Answer> =
            among (
                Narrowing.candidates this given [ var ] specification
                |> Seq.choose (fun found -> tryValue found var)
            )

        let isSize (part: Term) : bool =
            part.Op.IsAtLeast && part.Arguments[1].Op = Op.Variable var

        let witness: Result<Value, Answer> =
            match List.tryFind isSize (conjuncts specification) with
            | Some quorum when not (mentions [ var ] quorum.Arguments[0]) ->
                match this.Size(given, quorum) with
                | Answer.Is size -> among [ size ]
                | other -> Error other
            | _ when var.Sort.IsSet || var.Sort.IsSeq || var.Sort.IsMap ->
                match among (Repairs.candidates this given choice) with
                | Error(Answer.Is _) ->
                    let wasSampled = isSampled
                    let found = searched ()
                    isSampled <- wasSampled || (Result.isOk found && isSampled)
                    found
                | found -> found
            | _ -> searched ()

        match witness with
        | Ok value ->
            setting.OnWitness isSampled
            Answer.Is value
        | Error(Answer.Is _) when isSampled -> Answer.Undecided "a choice without a witness in the sample"
        | Error(Answer.Is _) -> raise (NoWitnessException var)
        | Error other -> other

    member private this.Operate(given: Assignment, term: Term, operands: Value list) : Answer =
        match term.Op with
        | Op.Apply symbol when functions.ContainsKey symbol ->
            let defined = functions[symbol]
            let inner = List.zip defined.Formals operands @ given
            remembered inner defined.Body (fun () -> this.Evaluate(inner, defined.Body))
        | _ -> operate term operands

    member private this.Evaluate(given: Assignment, term: Term) : Answer =
        let evaluate (operand: Term) : Answer = this.Evaluate(given, operand)

        let rec strictly (index: int) (later: Value list) : Answer =
            if index >= 0 then
                evaluate term.Arguments[index]
                |> bind (fun value -> strictly (index - 1) (value :: later))
            else
                try
                    this.Operate(given, term, later)
                with :? System.OverflowException ->
                    Answer.Undecided "a number that is too large"

        spend ()

        match term.Op with
        | Op.Variable var ->
            match tryValue given var with
            | Some value -> Answer.Is value
            | None -> remembered given (fst definitions[var]) (fun () -> evaluate (fst definitions[var]))
        | Op.And -> junction false evaluate term.Arguments
        | Op.Or -> junction true evaluate term.Arguments
        | Op.Ite ->
            evaluate term.Arguments[0]
            |> bind (fun test -> evaluate term.Arguments[if isTrue test then 1 else 2])
        | Op.Exists vars ->
            remembered given term (fun () ->
                Narrowing.candidates this given vars term.Arguments[0]
                |> junction true (fun inner -> this.Evaluate(inner, term.Arguments[0])))
        | Op.AtLeast _ ->
            remembered given term (fun () ->
                evaluate term.Arguments[1]
                |> bind (fun least ->
                    this.Size(given, term)
                    |> bind (fun size -> Answer.Is(ofBool (size.Number >= least.Number)))))
        | Op.Choice var -> remembered given term (fun () -> this.Choose(given, var, term))
        | _ -> strictly (term.Arguments.Length - 1) []

    interface IEvaluator with
        member _.Interpretation: Interpretation = setting.Interpretation
        member _.Sample(sort: Sort) : Value list = setting.Sample sort
        member this.Evaluate(given: Assignment, term: Term) : Answer = this.Evaluate(given, term)

        member _.IsSampled
            with get (): bool = isSampled
            and set (value: bool) = isSampled <- value

        member _.Missing(given: Assignment, term: Term) : Var list =
            spend ()
            inputsOf term |> List.filter (tryValue given >> Option.isNone)
