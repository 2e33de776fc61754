/// C# names for the names of a program: readable, never a keyword, never two names in one.
module Mommie.Core.CSharp.Names

open Mommie.Core.Text
open System
open System.Collections.Generic

/// Reserved words of C#, contextual ones included: all of them may be written with `@`.
let private keywords =
    HashSet
        [
            yield!
                "abstract as base bool break byte case catch char checked class const continue decimal default delegate do double else enum event explicit extern false finally fixed float for foreach goto if implicit in int interface internal is lock long namespace new null object operator out override params private protected public readonly ref return sbyte sealed short sizeof stackalloc static string struct switch this throw true try typeof uint ulong unchecked unsafe ushort using virtual void volatile while"
                    .Split
                    ' '
            yield!
                "add alias allows and ascending async await by closed descending dynamic equals extension field file from get global group init into join let managed nameof nint not notnull nuint on or orderby partial record remove required safe scoped select set union unmanaged value var when where with yield"
                    .Split
                    ' '
        ]

/// The identifier as C# must write it.
let escape (name: string) =
    if keywords.Contains name then "@" + name else name

/// `x'` reads as `xPrime`. Only the names that `Outputs` makes up have spaces or dots.
let private plain (name: string) =
    name.Replace("'", "Prime").Replace(' ', '_').Replace('.', '_')

/// The first letter in upper case, as C# writes members.
let pascal (name: string) =
    let name = plain name

    if name = "" then
        name
    else
        string (Char.ToUpperInvariant name[0]) + name.Substring 1

/// The names of one scope: the same key always has the same name, two keys never do. Keys that want one name get
/// underscores in the order in which they first ask.
type Scope(taken: string seq) =
    let names = Dictionary<string, string>()
    let used = HashSet<string>(taken)

    /// The name of `key`, as near to `wanted` as can be.
    member _.Get(key: string, wanted: string) =
        match names.TryGetValue key with
        | true, name -> escape name
        | _ ->
            let mutable name = plain wanted

            while not (used.Add name) do
                name <- name + "_"

            names[key] <- name
            escape name

    /// A name for a local of the program, spelled as there.
    member this.Local(name: string) = this.Get(name, name)

    /// A name for a member.
    member this.Member(name: string) = this.Get(name, pascal name)

/// Names that emitted code uses for its own locals and parameters.
let ownLocals =
    [
        "node"
        "scope"
        "seen"
        "spec"
        "assertions"
        "constants"
        "before"
        "now"
        "knowledge"
        "externs"
        "application"
        "calls"
        "choices"
        "body"
        "result"
        "value"
        "after"
    ]

/// Members that every object, or every emitted record, has already.
let objectMembers =
    [
        "Equals"
        "GetHashCode"
        "GetType"
        "ToString"
        "MemberwiseClone"
        "Finalize"
        "ReferenceEquals"
        "Deconstruct"
        "EqualityContract"
        "PrintMembers"
        "Clone"
        "RecordName"
        "FieldValues"
        "Of"
        "Show"
    ]

/// Members of the class of a transition.
let transitionMembers =
    [ "Place"; "Body"; "Run"; "Check"; "Checked"; "Spec"; "Initialise" ]

/// Members that every node has already.
let nodeMembers =
    objectMembers
    @ [
        "Me"
        "Knowledge"
        "Publish"
        "Constants"
        "Externs"
        "Choices"
        "Replay"
        "Variables"
        "SetAfter"
    ]

/// Inherited members of a recorder that a variable may hide. Emitted code only calls them, or reaches them through `base`.
let hiddenMembers: string list =
    [
        "Calls"
        "Published"
        "Outputs"
        "At"
        "Assert"
        "Require"
        "Perform"
        "Assigned"
        "WasAssigned"
        "Emit"
    ]

/// Members that every node that runs has besides `nodeMembers`, and every match of a trigger.
let runningMembers =
    [
        "At"
        "Assert"
        "Emit"
        "Begin"
        "Role"
        "NextDeadline"
        "WaitingCalls"
        "Counters"
        "Start"
        "Deliver"
        "Call"
        "Drop"
        "Advance"
        "Run"
        "ApplicationState"
        "Statements"
        "Line"
        "HasCalled"
        "HasChangedStable"
        "Values"
        "Consider"
        "TableOf"
        "Initialise"
        "Save"
        "Undo"
        "Hold"
        "Queue"
        "Duration"
        "Application"
        "MaxChoices"
        "Example"
    ]

/// Locals of the code that runs a node.
let runningLocals =
    [
        "call"
        "each"
        "host"
        "me"
        "setting"
        "formats"
        "statement"
        "saved"
        "Search"
        "Fire"
        "WaitFor"
        "Choose"
        "IsFired"
        "Delay"
        "Reads"
        "Bindings"
        "Ticket"
        "IsQueued"
        "Transition"
        "Consider"
    ]

/// Members that the compiler gives every C# record. No type may have a member of its own name.
let synthesizedMembers: string list =
    [ "Equals"; "GetHashCode"; "ToString"; "PrintMembers"; "EqualityContract" ]

/// Types whose static members emitted code uses, so that a property or method of the same name hides them.
let staticTypes: string list =
    [
        "ValueSet"
        "ValueSeq"
        "ValueMap"
        "Option"
        "Integers"
        "Let"
        "Auditors"
        "Patterns"
        "Formats"
        "ArgumentReader"
        "ArgumentNullException"
    ]

/// Names each part `Program.Part.cs`, with underscores if a case-insensitive file system would confuse two files.
let fileNames (program: string) (parts: (string * 'a) list) : (string * 'a) list =
    let used = HashSet<string>(StringComparer.OrdinalIgnoreCase)

    let rec unique (name: string) : string =
        if used.Add name then name else unique (name + "_")

    parts
    |> List.map (fun (part, content) -> unique (plain program + "." + part.Replace("'", "Prime")) + ".cs", content)

/// Types of Mommie.Runtime.Nodes and its neighbours that emitted code names without type arguments.
let runningTypes =
    [
        "NodeCore"
        "NodeCall"
        "NodeSetting"
        "NodeProgram"
        "NodeRole"
        "NodePort"
        "INodeCore"
        "INodeHost"
        "WireStatement"
        "WireWriter"
        "WireReader"
        "ValueText"
        "Formats"
        "StatementTable"
        "CallQueue"
        "PendingCall"
        "Waits"
        "StandIn"
        "Sample"
        "ArgumentReader"
        "TimeSpan"
    ]

/// Types of Mommie.Runtime and of .NET that emitted code names.
let runtimeTypes =
    [
        "Principal"
        "ValueSet"
        "ValueSeq"
        "ValueMap"
        "Option"
        "Integers"
        "Let"
        "Publication"
        "Statement"
        "SpecificationException"
        "InvalidOperationException"
        "ArgumentNullException"
        "Show"
        "IRecord"
        "IMessage"
        "INode"
        "IKnowledge"
        "Auditors"
        "Citation"
        "Binding"
        "TransitionPlace"
        "Assertions"
        "NodeRecorder"
        "ExternCalls"
        "Choices"
        "VariableChange"
        "Patterns"
        "IReadOnlyList"
        "Func"
        "Action"
    ]

/// The full name of one of `runtimeTypes`, for programs that have a type of that name themselves.
let fullName (name: string) =
    match name with
    | "IReadOnlyList" -> "global::System.Collections.Generic.IReadOnlyList"
    | "InvalidOperationException"
    | "ArgumentNullException"
    | "ArgumentException"
    | "Exception"
    | "Func"
    | "Action"
    | "TimeSpan" -> "global::System." + name
    | "WireWriter"
    | "WireReader"
    | "ValueText"
    | "Formats" -> "global::Mommie.Runtime.Wire." + name
    | "StatementTable"
    | "CallQueue"
    | "PendingCall"
    | "Waits" -> "global::Mommie.Runtime.Nodes.Matching." + name
    | _ when List.contains name runningTypes -> "global::Mommie.Runtime.Nodes." + name
    | _ -> "global::Mommie.Runtime." + name

/// Whether the text is a namespace C# takes.
let isNamespace (text: string) =
    let isWord (part: string) =
        part <> ""
        && (Char.IsLetter part[0] || part[0] = '_')
        && part |> Seq.forall (fun c -> Char.IsLetterOrDigit c || c = '_')
        && escape part = part

    text.Split '.' |> Array.forall isWord

/// A C# string literal.
let quote (text: string) =
    let escaped =
        text
        |> String.collect (fun c ->
            match c with
            | '"' -> "\\\""
            | '\\' -> "\\\\"
            | '\n' -> "\\n"
            | c when OneLine.oneLine (string c) <> string c || c = '\t' -> $"\\u{int c:x4}"
            | c -> string c)

    "\"" + escaped + "\""

/// Text inside XML documentation.
let xml (text: string) =
    (OneLine.oneLine text).Replace("&", "&amp;").Replace("<", "&lt;").Replace(">", "&gt;")
