/// Applies the known deviations of one transition to its firings.
module internal Mommie.Checking.Logs.Deviating

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Logs.Allowances
open Mommie.Checking.Logs.Events

/// `allowed` are those of the transition.
[<Sealed>]
type Leeway(instance: Instance, transition: string, allowed: Allowance list) =
    /// By record type: the positions of its allowed fields, each with the deviation's name.
    let fields: Map<string, (int * string) list> =
        [
            for a in allowed do
                match a.Subject with
                | Subject.Field(record, i) -> record, (i, a.Name)
                | _ -> ()
        ]
        |> List.groupBy fst
        |> List.map (fun (record, all) -> record, List.map snd all)
        |> Map.ofList

    let variables: (string * int * string) list =
        [
            for a in allowed do
                match a.Subject with
                | Subject.Variable name ->
                    name,
                    instance.Base
                    + List.findIndex
                        (fun (v: Mommie.Core.Model.Tree.Variable) -> v.Name = name)
                        instance.Plan.Node.Variables,
                    a.Name
                | _ -> ()
        ]

    let checkedPart (record: Value) : Value option =
        fields.TryFind record.Text
        |> Option.map (fun free ->
            let items = Array.copy record.Items

            for i, _ in free do
                items[i] <- nil

            tuple [| ofString transition; ofString record.Text; yield! items |])

    // The receivers of the latest segment, and the same by checked part.
    let mutable indexed: (Dictionary<Value, Value> * Dictionary<Value, Value>) option =
        None

    let byCheckedPart (receivers: Dictionary<Value, Value>) : Dictionary<Value, Value> =
        match indexed with
        | Some(known, index) when obj.ReferenceEquals(known, receivers) -> index
        | _ ->
            let index = Dictionary<Value, Value>()

            for KeyValue(record, own) in receivers do
                for part in Option.toList (checkedPart record) do
                    index[part] <- union own (index.GetValueOrDefault(part, emptySet))

            indexed <- Some(receivers, index)
            index

    let mayBecome (variable: string) (v: Value) : bool =
        let declared =
            instance.Plan.Node.Variables |> List.find (fun own -> own.Name = variable)

        match v.Kind, declared.Initial.Node with
        | Kind.Bool, Mommie.Core.Model.Tree.BoolLiteral initial -> isTrue v = initial
        | Kind.Enum, Mommie.Core.Model.Tree.EnumMember(_, initial) -> v.Text = initial
        | (Kind.Bool | Kind.Enum), _ -> false
        | _ -> true

    member _.HasFields: bool = not fields.IsEmpty

    member _.IsAllowed(record: string, field: int) : bool =
        fields.TryFind record |> Option.exists (List.exists (fst >> (=) field))

    /// Equal for records that differ only in fields that this transition may get wrong. None if the type has no such field.
    member _.CheckedPart(record: Value) : Value option = checkedPart record

    /// Whether the segment sends the statement to one of its verifiers, apart from those fields.
    member _.IsNearlySent(segment: Segment, statement: Value) : bool =
        checkedPart (Pool.record statement)
        |> Option.exists (fun part ->
            (byCheckedPart segment.Receivers).GetValueOrDefault(part, emptySet).Items
            |> Array.exists (fun p -> p <> instance.Principal && contains (Pool.verifiers statement) p))

    /// The deviations by which two such records differ.
    member _.Between(computed: Value, sent: Value) : string list =
        [
            for i, name in fields[sent.Text] do
                if computed.Items[i] <> sent.Items[i] then
                    name
        ]

    /// The deviations by which a statement that is nearly sent differs from such a send.
    member this.OfNearest(segment: Segment, statement: Value) : string list =
        let computed = Pool.record statement

        this.Between(
            computed,
            segment.Receivers.Keys
            |> Seq.find (fun sent -> checkedPart sent = checkedPart computed)
        )

    /// The deviations that turn an OUTPUT's computed arguments into the logged ones. None if those do not suffice.
    member _.OfOutput(output: string, computed: Value, logged: Value) : string list option =
        let adopt (given: Value, used: string list) (a: Allowance) : Value * string list =
            match a.Subject with
            | Subject.Argument(name, i, field) when name = output ->
                let own, other = given.Items[i], logged.Items[i]

                let taken =
                    field
                    |> Option.fold (fun _ k -> record own.Text (Array.updateAt k other.Items[k] own.Items)) other

                if taken = own then
                    given, used
                else
                    tuple (Array.updateAt i taken given.Items), a.Name :: used
            | _ -> given, used

        let adopted, used = List.fold adopt (computed, []) allowed
        if adopted = logged then Some used else None

    /// The other states after a firing, in which allowed variables have values that the segment logs, each with its deviations.
    /// A flag or a role may only stay as it was or go back to its initial value, or a deviation could make a leader without a quorum.
    member _.Variants(segment: Segment, before: State, after: State) : (State * string list) list =
        ([ after, [] ], variables)
        ||> List.fold (fun states (variable, place, name) ->
            states
            @ [
                for logged in List.distinct (defaultArg (segment.Logged.TryFind variable) []) do
                    if logged <> after[place] && (logged = before[place] || mayBecome variable logged) then
                        for state, used in states -> Array.updateAt place logged state, name :: used
            ])
        |> List.tail
