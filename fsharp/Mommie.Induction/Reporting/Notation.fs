/// Writes terms as MOMMIE expressions.
///
/// Two things have no form in a proof file: the value that a digest names, and a name that ranges over a whole type.
module internal Mommie.Induction.Notation

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas

type Style =
    {
        Program: Program
        /// the text of a closed term, where it is not to be spelled out
        Override: Term -> string option
        Names: (Var * string) list
        /// the fields that the arms around the text have named
        CaseFields: (Term * string) list
        /// whether the text is meant for a proof file
        IsLemma: bool
        /// called with each name that ranges over a whole type
        OnUnbounded: string -> unit
    }

let plain (program: Program) : Style =
    {
        Program = program
        Override = (fun _ -> None)
        Names = []
        CaseFields = []
        IsLemma = false
        OnUnbounded = ignore
    }

/// Text with the precedence of its outermost operator.
type private Phrase = { Text: string; Level: int }

let private quantifierLevel, implicationLevel, orLevel, andLevel, comparisonLevel, sumLevel, productLevel, atomLevel =
    0, 1, 2, 3, 4, 5, 6, 7

let private atom (text: string) : Phrase = { Text = text; Level = atomLevel }

let private at (level: int) (phrase: Phrase) : string =
    if phrase.Level < level then
        $"({phrase.Text})"
    else
        phrase.Text

let private commas (items: string seq) : string = String.concat ", " items

let private infix (level: int) (operator: string) (a: Phrase) (b: Phrase) : Phrase =
    {
        Text = $"{at (if level = comparisonLevel then level + 1 else level) a} {operator} {at (level + 1) b}"
        Level = level
    }

let private chain (level: int) (operator: string) (neutral: string) (phrases: Phrase list) : Phrase =
    match phrases with
    | [] -> atom neutral
    | [ only ] -> only
    | _ ->
        {
            Text = phrases |> List.map (at (level + 1)) |> String.concat $" {operator} "
            Level = level
        }

let setName (program: Program) (role: string) : string = (program.FindRole role).Set

let private freshName (style: Style) (hint: string) : string =
    let program = style.Program

    let taken =
        List.map snd style.Names
        @ List.map snd style.CaseFields
        @ List.map (fun (constant: Constant) -> constant.Name) program.Constants
        @ List.map (fun (declared: Function) -> declared.Name) program.Functions
        @ List.collect (fun (role: Role) -> [ role.Name; role.Set ]) program.Roles
        @ List.collect (fun (declared: Enum) -> declared.Name :: declared.Members) program.Enums
        @ List.map (fun (declared: Record) -> declared.Name) program.Records
        @ List.map (fun (declared: Extern) -> declared.Name) program.Externs
        @ program.OpaqueTypes
        @ program.Durations

    Seq.initInfinite (fun k -> if k = 0 then hint else $"{hint}{k + 1}")
    |> Seq.find (fun name -> not (List.contains name taken))

let private naming (var: Var) (name: string) (style: Style) : Style =
    { style with
        Names = (var, name) :: style.Names
    }

let private symbolOf (term: Term) : Symbol option =
    match term.Op with
    | Op.Apply symbol -> Some symbol
    | _ -> None

let private asVariable (term: Term) : Var option =
    match term.Op with
    | Op.Variable var -> Some var
    | _ -> None

/// The deadline and the state, if the equation says that the one is in the other.
let private deadlineIn (program: Program) (equation: Term) : (Term * string) option =
    [ 0; 1 ]
    |> List.tryPick (fun side ->
        match equation.Arguments[1 - side].Op with
        | Op.Construct state when Orders.isState program state.Sort -> Some(equation.Arguments[side], state.Label)
        | _ -> None)

/// That a deadline is in a state. If it has only one DURATION, that is left out.
let private stateText (program: Program) (deadline: Term) (text: string) (state: string) : string =
    match Orders.tryDeadline program deadline with
    | Some { Settings = [ _, only ] } when only = state -> $"!PASSED({text})"
    | _ -> Mommie.Core.Model.Deadlines.spell program text state

/// That a term, which is written as `text`, has a value.
let equation (program: Program) (term: Term) (text: string) (value: string) : string =
    if Orders.isState program term.Sort then
        stateText program term text value
    else
        $"{text} == {value}"

/// Whether the formula takes the VALUE of an option.
let private isPartial (formula: Term) : bool =
    subterms formula
    |> List.exists (fun term ->
        match term.Op with
        | Op.Select(constructor, _) -> constructor.Sort.IsOption
        | _ -> false)

/// Generators that bind some variables, and the conditions that they leave.
type private Binding =
    {
        Generators: string list
        Inner: Style
        Unbound: Var list
        Conditions: Term list
    }

let private unstarted (style: Style) (vars: Var list) (conditions: Term list) : Binding =
    {
        Generators = []
        Inner = style
        Unbound = vars
        Conditions = conditions
    }

/// The body under the generators. Equations may have determined every variable, which leaves none.
let private quantified (quantifier: string) (bound: Binding) (body: Phrase) : Phrase =
    if bound.Generators.IsEmpty then
        body
    else
        {
            Text = $"{quantifier} {commas bound.Generators} : {body.Text}"
            Level = quantifierLevel
        }

/// Whether the symbol holds firings that bind only some fields of a record. No expression makes such a value.
let private bindsPart (symbol: Symbol) : bool =
    symbol.Meaning.IsFired && symbol.Types |> List.exists _.IsTPart

/// The roles to which a record is addressed.
let private verifiersOf (program: Program) (record: string) : string list =
    let rec rolesOf (declared: Type) : string list =
        match declared with
        | TSet item -> rolesOf item
        | TRole role -> [ role ]
        | TBottom -> []
        | _ -> program.Roles |> List.filter _.Parent.IsNone |> List.map _.Name

    match
        Vocabulary.publishersOf program record
        |> List.collect (fun (_, publish) -> rolesOf publish.Verifiers.Type)
    with
    | [] -> rolesOf TPrincipal
    | roles -> List.distinct roles

/// The set of all values of a sort, if a formula can list them.
let private allOf (program: Program) (sort: Sort) : string option =
    match sort with
    | Sort.Bool -> Some "{ FALSE, TRUE }"
    | Sort.Enum name when (program.FindEnum name).Cases.IsEmpty ->
        Some $"{{ {commas (program.FindEnum name).Members} }}"
    | _ -> None

/// Uses an equation with a known side: it defines a variable, or the fields of a record, tuple, case or SOME that has variables in it.
let private solve (bound: Binding) (condition: Term) : Binding option =
    let isKnown (term: Term) : bool = not (mentions bound.Unbound term)

    let split (known: Term, built: Term) : Binding option =
        match built.Op with
        | Op.Construct constructor when isKnown known && not (isKnown built || built.Sort.IsDigest) ->
            let parts =
                [
                    if built.Sort.IsOption then
                        neg (equal known (construct (nilOf built.Arguments[0].Sort) []))
                    if built.Sort.IsEnum then
                        isBuiltBy constructor known
                    for index, field in Seq.indexed built.Arguments do
                        yield! conjuncts (equal (select constructor index known) field)
                ]

            // The test for NIL has to precede every use of the VALUE.
            let settled, others =
                List.except [ condition ] bound.Conditions
                |> List.partition (fun other -> isPartial other && isKnown other)

            Some
                { bound with
                    Conditions = settled @ parts @ others
                }
        | _ -> None

    match definitionIn bound.Unbound condition, condition.Arguments with
    | Some(var, value), _ when isKnown value ->
        Some
            { bound with
                Unbound = List.except [ var ] bound.Unbound
                Conditions =
                    List.except [ condition ] bound.Conditions
                    |> List.collect (substitute [ (var, value) ] >> conjuncts)
            }
    | _, [| a; b |] when condition.Op.IsEqual -> List.tryPick split [ a, b; b, a ]
    | _ -> None

let rec private phrase (style: Style) (term: Term) : Phrase =
    let operand (index: int) : Phrase = phrase style term.Arguments[index]

    let operands () : Phrase list =
        [ for argument in term.Arguments -> phrase style argument ]

    let literal (value: int64) : Phrase = phrase style (number value)

    match (if term.Free.IsEmpty then style.Override term else None), term.Op with
    | Some text, _ -> atom text
    | _, Op.Variable var ->
        atom (
            style.Names
            |> List.tryFind (fst >> (=) var)
            |> Option.fold (fun _ -> snd) var.Name
        )
    | _, Op.Number value -> atom (string<int64> value)
    | _, Op.Truth value -> atom (if value then "TRUE" else "FALSE")
    | _, Op.Apply symbol when symbol.Meaning.IsAbove ->
        let related = infix comparisonLevel "EXTENDS" (operand 0) (operand 1)

        // Values show by themselves that they differ.
        if
            term.Arguments
            |> Array.forall (fun argument -> argument.Free.IsEmpty && (style.Override argument).IsSome)
        then
            related
        else
            chain andLevel "&&" "TRUE" [ infix comparisonLevel "!=" (operand 0) (operand 1); related ]
    | _, Op.Apply symbol when style.IsLemma && bindsPart symbol ->
        let bound = generateFiring symbol term (unstarted style [] [ term ])
        quantified "EXISTS" bound (phrase bound.Inner (conj bound.Conditions))
    | _, Op.Apply symbol -> application style symbol (operands ())
    | _, Op.Construct constructor when constructor.Fields.IsEmpty && not constructor.Sort.IsRecord ->
        atom constructor.Label
    | _, Op.Construct constructor -> atom $"{constructor.Label}({commas (List.map _.Text (operands ()))})"
    | _, Op.Select(constructor, _) when constructor.Sort.IsOption -> atom $"VALUE({(operand 0).Text})"
    | _, Op.Select(case, _) when case.Sort.IsEnum ->
        match style.CaseFields |> List.tryFind (fst >> (=) term), term.Sort with
        | Some(_, name), _ -> atom name
        | None, sort ->
            let nothing =
                match sort with
                | Sort.Set _ -> "{}"
                | Sort.Map _ -> "MAP{}"
                | _ -> "VALUE(NIL)"

            matching style (case, term.Arguments[0]) term (fun inner -> phrase inner term) (atom nothing)
    | _, Op.Select(constructor, index) -> atom $"{at atomLevel (operand 0)}.{fst constructor.Fields[index]}"
    | _, Op.Not -> negation style term.Arguments[0]
    | _, Op.And ->
        match Raising.armIn (conjuncts term) with
        | Some arm -> chain andLevel "&&" "TRUE" (besideArm style id arm)
        | None -> chain andLevel "&&" "TRUE" (operands ())
    | _, Op.Or ->
        match Raising.armIn (List.map neg (disjuncts term)) with
        | Some arm -> chain orLevel "||" "FALSE" (besideArm style neg arm)
        | None -> chain orLevel "||" "FALSE" (operands ())
    | _, Op.Ite ->
        match term.Arguments with
        | [| CaseTest(case, value); taken; _ |] ->
            matching style (case, value) taken (fun inner -> phrase inner taken) (operand 2)
        | _ ->
            {
                Text = $"IF {(operand 0).Text} THEN {(operand 1).Text} ELSE {(operand 2).Text}"
                Level = quantifierLevel
            }
    | _, Op.Equal ->
        match term, deadlineIn style.Program term with
        | CaseTest(case, value), _ -> matching style (case, value) yes (fun _ -> atom "TRUE") (atom "FALSE")
        | _, Some(deadline, state) -> atom (stateText style.Program deadline (phrase style deadline).Text state)
        | _, None -> comparison style "==" term
    | _, Op.LessOrEqual -> comparison style "<=" term
    | _, Op.Add ->
        match term.Arguments[1].Op with
        | Op.Number value when value < 0L && -value > 0L -> infix sumLevel "-" (operand 0) (literal -value)
        | Op.Scale -1L -> infix sumLevel "-" (operand 0) (phrase style term.Arguments[1].Arguments[0])
        | _ -> infix sumLevel "+" (operand 0) (operand 1)
    | _, Op.Scale -1L when term.Arguments[0].Op = Op.Scale -1L -> phrase style term.Arguments[0].Arguments[0]
    | _, Op.Scale factor -> infix productLevel "*" (literal factor) (operand 0)
    | _, Op.Divide divisor -> infix productLevel "/" (operand 0) (literal divisor)
    | _, Op.Modulo divisor -> infix productLevel "%" (operand 0) (literal divisor)
    | _, Op.Exists vars -> existential style vars term.Arguments[0]
    | _, Op.AtLeast _ -> infix comparisonLevel ">=" (size style term) (operand 1)
    | _, Op.Choice var ->
        let name = freshName style var.Name

        {
            Text = $"CHOOSE {name} : {(phrase (naming var name style) term.Arguments[0]).Text}"
            Level = quantifierLevel
        }

/// A MATCH with an arm for one case, which names the fields that `content` reads.
and private matching
    (style: Style)
    (case: Constructor, value: Term)
    (content: Term)
    (body: Style -> Phrase)
    (otherwise: Phrase)
    : Phrase =
    let name (outer: Style) ((hint: string, _: Sort), field: Term) : string * Style =
        if List.contains field (subterms content) then
            let fresh = freshName outer hint

            fresh,
            { outer with
                CaseFields = (field, fresh) :: outer.CaseFields
            }
        else
            "_", outer

    let names, inner =
        List.mapFold name style (List.zip case.Fields (fieldsBy case value))

    let arms =
        [
            if List.forall ((=) "_") names then
                $"{case.Label}: {at implicationLevel (body inner)}"
            else
                $"{case.Label}({commas names}): {at implicationLevel (body inner)}"
            if (Vocabulary.constructorsOf style.Program case.Sort).Length > 1 then
                $"ELSE: {at implicationLevel otherwise}"
        ]

    atom $"MATCH {at atomLevel (phrase style value)} {{ {commas arms} }}"

/// The conjuncts, or with `neg` the disjuncts of their negation, where a MATCH stands for those of the arm.
and private besideArm (style: Style) (sign: Term -> Term) (arm: Raising.Arm) : Phrase list =
    let inside = sign (conj arm.Inside)

    [
        if not arm.Outside.IsEmpty then
            // Several are a chain with the same operator, which needs no parentheses.
            let written = phrase style (sign (conj arm.Outside))

            if arm.Outside.Length > 1 then
                atom written.Text
            else
                written
        matching style (arm.Case, arm.Subject) inside (fun inner -> phrase inner inside) (phrase style (sign no))
    ]

/// Two positions in one role are compared as their principals are.
and private comparison (style: Style) (operator: string) (term: Term) : Phrase =
    let left, right = term.Arguments[0], term.Arguments[1]

    match symbolOf left |> Option.map _.Meaning, symbolOf right |> Option.map _.Meaning with
    | Some(Meaning.RolePosition role), Some(Meaning.RolePosition other) when role = other ->
        infix comparisonLevel operator (phrase style left.Arguments[0]) (phrase style right.Arguments[0])
    | _ -> infix comparisonLevel operator (phrase style left) (phrase style right)

and private application (style: Style) (symbol: Symbol) (arguments: Phrase list) : Phrase =
    let call (name: string) (operands: Phrase list) : Phrase =
        atom $"{name}({commas (List.map _.Text operands)})"

    // A proof file has to name the view of `(A | B)`.
    let stated (record: string) (fields: Phrase list) : string =
        if style.IsLemma then
            (call record fields).Text
        else
            Mommie.Core.Model.Views.spell style.Program record (List.map _.Text fields)

    let field (node: Phrase) (name: string) : Phrase =
        atom (Mommie.Core.Model.Outputs.spell (at atomLevel node) name)

    let index (collection: Phrase) (key: Phrase) : Phrase =
        atom $"{at atomLevel collection}[{key.Text}]"

    let isIn = infix comparisonLevel "IN"
    let set (role: string) : Phrase = atom (setName style.Program role)

    match symbol.Meaning, arguments with
    | Meaning.Role role, [ principal ] -> isIn principal (set role)
    | Meaning.RoleSize role, _ -> call "COUNT" [ set role ]
    | Meaning.RoleAt role, [ position ] -> index (call "ORDER" [ set role ]) position
    | Meaning.RolePosition role, [ principal ] ->
        let i, order = freshName style "i", (call "ORDER" [ set role ]).Text
        atom $"(CHOOSE {i} IN DOMAIN({order}) : {order}[{i}] == {at atomLevel principal})"
    | Meaning.Byzantine, _ -> call "!HONEST" arguments
    | Meaning.MayCrash, _ -> call "!CORRECT" arguments
    | Meaning.Constant name, _ -> atom name
    | Meaning.TotalWeight name, _ -> call "SUM" [ atom name ]
    | Meaning.Pure name, _ -> call name arguments
    | Meaning.Text literal, _ -> atom $"\"{literal}\""
    | Meaning.Outlasts ghost, nodes ->
        Orders.deadlinesOf style.Program ghost
        |> List.map _.DeadlineName
        |> List.map2 field nodes
        |> call "OUTLASTS"
    | Meaning.Variable(SharedRole, name), [] -> atom name
    | Meaning.Variable(SharedRole, name), [ item ] when Background.isSetVariable style.Program SharedRole name ->
        isIn item (atom name)
    | Meaning.Variable(SharedRole, name), [ key ] -> index (atom name) key
    | Meaning.Keys(SharedRole, name), [ key ] -> isIn key (call "DOMAIN" [ atom name ])
    | Meaning.Count(_, name), [] -> call "LEN" [ atom name ]
    | Meaning.Count(_, name), [ node ] -> call "LEN" [ field node name ]
    | Meaning.ResultOf name, _ -> call name arguments
    | Meaning.HistoryAfter name, history :: rest when symbol.Parameters.Head = Vocabulary.historySort ->
        call "NEXT" [ history; call name rest ]
    | Meaning.HistoryAfter name, _ -> call name arguments
    | Meaning.EmptyHistory, _ -> atom Mommie.Core.Model.Proofs.NoHistory
    | Meaning.Variable(_, name), [ node ] -> field node name
    | Meaning.Variable(role, name), [ node; item ] when Background.isSetVariable style.Program role name ->
        isIn item (field node name)
    | Meaning.Variable(_, name), [ node; key ] -> index (field node name) key
    | Meaning.Keys(_, name), [ node; key ] -> isIn key (call "DOMAIN" [ field node name ])
    | Meaning.Started _, [ node ] when style.IsLemma -> field node "STARTED"
    | Meaning.Fired(_, transition), node :: instance when style.IsLemma ->
        match instance with
        | [] -> isIn (atom "TRUE") (field node transition)
        | [ only ] -> isIn only (field node transition)
        | several -> isIn (call "" several) (field node transition)
    | Meaning.Started _, _ -> call "STARTED" arguments
    | Meaning.Fired(_, transition), node :: instance ->
        atom $"FIRED {(field node (call transition instance).Text).Text}"
    | Meaning.Published record, issuer :: fields -> atom $"PUBLISHED [{issuer.Text}, _, _] {stated record fields}"
    | Meaning.Addressed record, issuer :: verifier :: fields ->
        atom $"PUBLISHED [{issuer.Text}, {verifier.Text}, _] {stated record fields}"
    | Meaning.Held(_, record, _), node :: issuer :: fields ->
        atom $"{node.Text} holds [{issuer.Text}, _, _] {stated record fields}"
    | Meaning.Contains, [ collection; item ] ->
        isIn
            item
            (if symbol.Parameters.Head.IsMap then
                 call "DOMAIN" [ collection ]
             else
                 collection)
    | Meaning.Lookup, [ collection; key ] -> index collection key
    | Meaning.Length, _ -> call "LEN" arguments
    | Meaning.Product, [ a; b ] -> infix productLevel "*" a b
    | Meaning.Quotient, [ a; b ] -> infix productLevel "/" a b
    | Meaning.Remainder, [ a; b ] -> infix productLevel "%" a b
    | _ -> atom "?"

and private negation (style: Style) (formula: Term) : Phrase =
    let operand (index: int) : Phrase = phrase style formula.Arguments[index]

    match formula.Op with
    | Op.Equal when (deadlineIn style.Program formula).IsNone ->
        match formula with
        | CaseTest(case, value) -> matching style (case, value) yes (fun _ -> atom "FALSE") (atom "TRUE")
        | _ -> comparison style "!=" formula
    | Op.LessOrEqual -> comparison style ">" formula
    | Op.AtLeast _ -> infix comparisonLevel "<" (size style formula) (operand 1)
    | Op.Exists vars when (wildcards style vars formula.Arguments[0]).IsNone ->
        universal style vars formula.Arguments[0]
    | _ ->
        let inner = at atomLevel (phrase style formula)

        atom (
            if inner.StartsWith '!' then
                inner.Substring 1
            else
                "!" + inner
        )

/// A statement in which the variables occur once each, as a pattern.
and private wildcards (style: Style) (vars: Var list) (body: Term) : Phrase option =
    let others =
        body.Arguments
        |> Array.filter (fun argument -> not (Option.exists (fun var -> List.contains var vars) (asVariable argument)))

    symbolOf body
    |> Option.filter (fun symbol ->
        symbol.Meaning.IsPublished
        || symbol.Meaning.IsAddressed
        || symbol.Meaning.IsFired && not style.IsLemma)
    |> Option.filter (fun _ ->
        others.Length + vars.Length = body.Arguments.Length
        && not (Array.exists (mentions vars) others))
    |> Option.map (fun _ -> phrase (List.fold (fun inner var -> naming var "_" inner) style vars) body)

and private size (style: Style) (quorum: Term) : Phrase =
    let vars = boundBy quorum.Op
    let bound = bind style vars (conjuncts quorum.Arguments[0])

    let conditions =
        [
            for condition in
                (if (Raising.armIn bound.Conditions).IsSome then
                     [ conj bound.Conditions ]
                 else
                     bound.Conditions) do
                let text = phrase bound.Inner condition |> at (comparisonLevel - 3)

                // In a comprehension, a bare `x IN s` would bind x again.
                if System.Text.RegularExpressions.Regex.IsMatch(text, @"\A\w+ IN ") then
                    $"({text})"
                else
                    text
        ]

    let set =
        $"{{ {(phrase bound.Inner (variable vars.Head)).Text} | {commas (bound.Generators @ conditions)} }}"

    match measureOf quorum with
    | Measure.Heads -> atom $"COUNT({set})"
    | Measure.Weight weights -> atom $"WEIGHT({set}, {(application style weights []).Text})"

and private existential (style: Style) (vars: Var list) (body: Term) : Phrase =
    match wildcards style vars body with
    | Some pattern -> pattern
    | None ->
        let bound = bind style vars (conjuncts body)
        quantified "EXISTS" bound (phrase bound.Inner (conj bound.Conditions))

/// No values satisfy the conjunction.
and private universal (style: Style) (vars: Var list) (body: Term) : Phrase =
    let bound = bind style vars (conjuncts body)
    quantified "FORALL" bound (denial bound.Inner bound.Conditions)

/// Not all the conditions hold. What is said positively becomes a premise, and the last condition the conclusion.
and private denial (style: Style) (conditions: Term list) : Phrase =
    let isPremise (condition: Term) : bool =
        condition.Op.IsApply
        || condition.Op.IsEqual
        || condition.Op.IsAtLeast
        || (neg condition |> symbolOf |> Option.exists _.Meaning.IsByzantine)
        || (neg condition).Op.IsEqual && (deadlineIn style.Program (neg condition)).IsSome

    let denying (premises: Term list, denials: Term list) : Term list * Phrase =
        premises, phrase style (neg (conj denials))

    let premises, conclusion =
        match Raising.armIn conditions, List.partition isPremise conditions with
        | Some arm, _ ->
            arm.Outside,
            matching
                style
                (arm.Case, arm.Subject)
                (conj arm.Inside)
                (fun inner -> denial inner arm.Inside)
                (atom "TRUE")
        // The total conditions may be what makes the others defined.
        | _ when List.exists isPartial conditions -> denying (List.partition (isPartial >> not) conditions)
        | _, ((_ :: _ as all), []) -> denying (List.take (all.Length - 1) all, [ List.last all ])
        | _, split -> denying split

    if premises.IsEmpty then
        conclusion
    else
        {
            Text = $"{at orLevel (phrase style (conj premises))} => {at implicationLevel conclusion}"
            Level = implicationLevel
        }

/// Binds a variable to the members of a set, which the conditions in `used` say it is in.
and private generate (var: Var) (set: string) (used: Term list) (bound: Binding) : Binding =
    let name = freshName bound.Inner var.Name

    if set = "" then
        bound.Inner.OnUnbounded name

    {
        Generators = bound.Generators @ [ (if set = "" then name else $"{name} IN {set}") ]
        Inner = naming var name bound.Inner
        Unbound = List.except [ var ] bound.Unbound
        Conditions = List.except used bound.Conditions
    }

/// Binds the variables among the fields of a statement, as the fields of one record.
and private generateStatement (record: string) (fields: Term list) (statement: Term) (bound: Binding) : Binding =
    let name = freshName bound.Inner "m"
    let declared = bound.Inner.Program.FieldsOf record

    // A pattern's binder cannot have the name of a field.
    let inner =
        (bound.Inner, name :: (declared |> List.map _.Name))
        ||> List.fold (fun style taken -> naming (Var(taken, Sort.Bottom)) taken style)
        |> fun style -> freshName style "s"

    let slots =
        [
            for slot in statement.Arguments[.. statement.Arguments.Length - fields.Length - 1] ->
                (phrase bound.Inner slot).Text
        ]

    let pattern = commas (slots @ List.replicate (3 - slots.Length) "_")

    // A field that is not the first use of a variable becomes an equation.
    let bindField (named: (Var * string) list, equations: Term list) (field: Binder, term: Term) =
        match asVariable term with
        | Some var when List.contains var (List.except (List.map fst named) bound.Unbound) ->
            (var, $"{name}.{field.Name}") :: named, equations
        | _ ->
            let own = Var(field.Name, term.Sort)
            (own, $"{name}.{field.Name}") :: named, equations @ [ equal (variable own) term ]

    let named, equations = List.fold bindField ([], []) (List.zip declared fields)

    {
        Generators =
            bound.Generators
            @ [ $"{name} IN {{ {inner} | PUBLISHED [{pattern}] {record} {inner} }}" ]
        Inner =
            { bound.Inner with
                Names = (Var(name, Sort.Bottom), name) :: named @ bound.Inner.Names
            }
        Unbound = List.except (List.map fst named) bound.Unbound
        Conditions = equations @ List.except [ statement ] bound.Conditions
    }

/// Binds a name to the instances that a node has fired, and equates its parts with the arguments of `firing`.
and private generateFiring (symbol: Symbol) (firing: Term) (bound: Binding) : Binding =
    let name = freshName bound.Inner "x"
    let instance = List.ofArray firing.Arguments[1..]

    let placesOf (index: int) (argument: Term) : (Var * string) list * Term =
        let place = if instance.Length = 1 then name else $"{name}.{index + 1}"

        match symbol.Types[index + 1], argument.Sort with
        | TPart(record, kept), Sort.Tuple sorts ->
            let fields =
                (Vocabulary.partFields bound.Inner.Program record kept, sorts)
                ||> List.map2 (fun field sort -> Var(field.Name, sort), $"{place}.{field.Name}")

            fields, construct (tupleOf sorts) (List.map (fst >> variable) fields)
        | _ ->
            let own = Var(name, argument.Sort)
            [ (own, place) ], variable own

    let places, values = List.unzip (List.mapi placesOf instance)

    let set =
        match symbol.Meaning with
        | Meaning.Fired(_, transition) ->
            Mommie.Core.Model.Outputs.spell (at atomLevel (phrase bound.Inner firing.Arguments[0])) transition
        | _ -> invalidArg (nameof symbol) "the symbol holds no firings"

    { bound with
        Generators = bound.Generators @ [ $"{name} IN {set}" ]
        Inner =
            { bound.Inner with
                Names = (Var(name, Sort.Bottom), name) :: List.concat places @ bound.Inner.Names
            }
        Conditions =
            conjuncts (conj (List.map2 equal values instance))
            @ List.except [ firing ] bound.Conditions
    }

/// Binds the statement, firing or member that has variables inside its records, tuples or SOMEs. `solve` then finds those.
and private generateWhole (bound: Binding) (condition: Term) : Binding option =
    let rec isPattern (term: Term) : bool =
        mentions bound.Unbound term
        && (term.Op.IsVariable
            || term.Op.IsConstruct
               && not term.Sort.IsDigest
               && Array.exists isPattern term.Arguments)

    let follows (known: int) : bool =
        not (Array.exists (mentions bound.Unbound) condition.Arguments[.. known - 1])
        && Array.exists isPattern condition.Arguments[known..]

    symbolOf condition
    |> Option.bind (fun symbol ->
        match symbol.Meaning, List.ofArray condition.Arguments with
        | Meaning.Published record, _ :: fields when follows 1 -> Some(generateStatement record fields condition bound)
        | Meaning.Addressed record, _ :: _ :: fields when follows 2 ->
            Some(generateStatement record fields condition bound)
        | Meaning.Fired _, _ when bound.Inner.IsLemma && follows 1 -> Some(generateFiring symbol condition bound)
        | (Meaning.Variable _ | Meaning.Keys _ | Meaning.Contains), [ owner; item ] when follows 1 ->
            let whole = Var("x", item.Sort)
            let membership = apply symbol [ owner; variable whole ]

            generatorFrom
                { bound with
                    Unbound = whole :: bound.Unbound
                    Conditions = equal (variable whole) item :: List.except [ condition ] bound.Conditions
                }
                membership
        | _ -> None)

/// The values that a quorum agrees on are those of some statement, unless all its issuers are Byzantine.
and private generateAgreed (quorum: Term) (bound: Binding) : Binding option =
    let anyone = (boundBy quorum.Op).Head

    conjuncts quorum.Arguments[0]
    |> List.tryFind Templates.isStatement
    |> Option.map (Templates.unaddressed bound.Inner.Program)
    |> Option.filter (fun statement ->
        statement.Arguments[1..]
        |> Array.exists (fun field ->
            mentions bound.Unbound field
            && (field.Op.IsVariable || field.Op.IsConstruct && field.Sort.IsEnum)))
    |> Option.bind (fun statement ->
        match (symbolsOf statement).Head.Meaning with
        | Meaning.Published record ->
            let wild =
                { bound with
                    Inner = naming anyone "_" bound.Inner
                }

            Some(generateStatement record (List.ofArray statement.Arguments[1..]) statement wild)
        | _ -> None)

and private generatorFrom (bound: Binding) (condition: Term) : Binding option =
    let program = bound.Inner.Program

    let unbound (term: Term) : Var option =
        asVariable term |> Option.filter (fun var -> List.contains var bound.Unbound)

    let honest (roles: string list) : string =
        "HONEST("
        + String.concat " UNION " (List.map (setName program) (List.distinct roles))
        + ")"

    // Only a name that ranges over one role has that role's variables.
    let byRole (principal: Term) : Binding option =
        bound.Conditions
        |> List.filter (fun other ->
            symbolOf other |> Option.exists _.Meaning.IsRole
            && other.Arguments[0] = principal)
        |> List.tryPick (generatorFrom bound)

    let isKnown (terms: Term seq) : bool =
        not (Seq.exists (mentions bound.Unbound) terms)

    let statement (record: string) (slots: int) : Binding option =
        let fields = List.ofArray condition.Arguments[slots..]
        let vars = fields |> List.choose unbound |> List.distinct

        match unbound condition.Arguments[0], unbound condition.Arguments[slots - 1] with
        | Some issuer, _ ->
            match List.distinct (List.map fst (Vocabulary.publishersOf program record)) with
            | [ only ] -> Some(generate issuer (honest [ only ]) [] bound)
            | roles ->
                byRole (variable issuer)
                |> Option.orElseWith (fun () -> Some(generate issuer (honest roles) [] bound))
        | _, Some verifier ->
            let set =
                verifiersOf program record
                |> List.map (setName program)
                |> String.concat " UNION "

            byRole (variable verifier)
            |> Option.orElseWith (fun () -> Some(generate verifier set [] bound))
        | _ when not vars.IsEmpty && isKnown condition.Arguments[.. slots - 1] ->
            Some(generateStatement record fields condition bound)
        | _ -> None

    match symbolOf condition |> Option.map _.Meaning, List.ofArray condition.Arguments with
    | Some(Meaning.Role role), [ principal ] when (unbound principal).IsSome ->
        let isHonest = neg (Vocabulary.byzantine principal)

        let set =
            if List.contains isHonest bound.Conditions then
                honest [ role ]
            else
                setName program role

        Some(
            generate
                (unbound principal).Value
                set
                (isHonest :: conjuncts (Vocabulary.inRole program role principal))
                bound
        )
    | Some(Meaning.Variable(role, _) | Meaning.Keys(role, _) | Meaning.Fired(role, _)), node :: _ when
        (unbound node).IsSome
        ->
        Some(generate (unbound node).Value (honest [ role ]) [] bound)
    | Some(Meaning.Variable _ | Meaning.Keys _ | Meaning.Contains | Meaning.Fired _), [ owner; item ] when
        isKnown [ owner ]
        && (unbound item).IsSome
        && not (Option.exists bindsPart (symbolOf condition))
        ->
        let membership =
            (phrase (naming (unbound item).Value "" bound.Inner) condition).Text

        Some membership
        |> Option.filter _.StartsWith(" IN ", System.StringComparison.Ordinal)
        |> Option.map (fun text -> generate (unbound item).Value (text.Substring 4) [ condition ] bound)
    | Some(Meaning.Outlasts ghost), nodes ->
        List.zip nodes (Orders.deadlinesOf program ghost)
        |> List.tryPick (fun (node, deadline) ->
            unbound node
            |> Option.map (fun var -> generate var (honest [ deadline.Owner ]) [] bound))
    | Some(Meaning.Published record), _ -> statement record 1
    | Some(Meaning.Addressed record), _ -> statement record 2
    | _ -> None

/// A variable that nothing bounds ranges over its whole type.
and private bind (style: Style) (vars: Var list) (conditions: Term list) : Binding =
    let listed (bound: Binding) (var: Var) : Binding option =
        allOf style.Program var.Sort
        |> Option.map (fun set -> generate var set [] bound)

    let rules: (Binding -> Binding option) list =
        [
            fun bound -> List.tryPick (generatorFrom bound) bound.Conditions
            fun bound -> List.tryPick (solve bound) bound.Conditions
            fun bound -> List.tryPick (generateWhole bound) bound.Conditions
            fun bound ->
                bound.Conditions
                |> List.filter _.Op.IsAtLeast
                |> List.tryPick (fun quorum -> generateAgreed quorum bound)
            fun bound -> List.tryPick (listed bound) bound.Unbound
        ]

    let rec complete (bound: Binding) : Binding =
        match bound.Unbound with
        | [] -> bound
        | var :: _ ->
            rules
            |> List.tryPick (fun rule -> rule bound)
            |> Option.defaultWith (fun () -> generate var "" [] bound)
            |> complete

    complete (unstarted style vars conditions)

/// The term on one line.
let show (style: Style) (term: Term) : string =
    (phrase style (Raising.raised style.Program term)).Text

/// The same, as a proof file would have it, and the names in it that range over a whole type.
let lemma (program: Program) (formula: Term) : string * string list =
    let unbounded = ResizeArray<string>()

    let text =
        show
            { plain program with
                IsLemma = true
                OnUnbounded = unbounded.Add
            }
            formula

    text, List.ofSeq (Seq.distinct unbounded)
