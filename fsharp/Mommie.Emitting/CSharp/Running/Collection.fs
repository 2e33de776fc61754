/// The code that tells a core which fired instances and statements are dead, and that guards it against hand-written bodies.
module internal Mommie.Core.CSharp.Running.Collection

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Growth
open Mommie.Core.Semantics.Growth.Deadness
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Expressions
open Mommie.Core.CSharp.Running.Elements

let private each: CsExpr = Word "each"

let private predicate (env: Env) (condition: Expr) : CsExpr =
    Lambda([ "each" ], CheckedValue(translate env TBool condition))

let private ofInstances (cx: Context) (n: Node) (t: Transition) (condition: Expr) : CsStatement =
    let names =
        match instanceBinders t |> List.distinctBy _.Name with
        | [ only ] -> [ (only, each) ]
        | several -> several |> List.mapi (fun i b -> b, Member(each, $"Item{i + 1}"))

    let env = environment cx n.Role "this" |> bindAll names
    Do(call (Word(CoreLayout.stateOf cx n t)) "CollectWhen" [ predicate env condition ])

let private ofStatements (cx: Context) (n: Node) (record: string) (condition: Expr) : CsStatement =
    let env =
        { environment cx n.Role "this" with
            Issuer = Some(Member(each, "Issuer"))
        }
        |> bind record (Value(Member(each, "Record")))

    let keepsOwn = not (List.isEmpty (Retirement.reachingOwn cx.Program n record))
    let flag = Word(if keepsOwn then "keepsOwn: true" else "keepsOwn: false")
    Do(call (Word(cx.TableName(n.Role, record))) "CollectWhen" [ predicate env condition; flag ])

/// Statements for the core's constructor.
let declarations (cx: Context) (n: Node) (rules: Rules) : CsStatement list =
    let collecting (dead: Map<string, Expr>) : CsStatement list =
        [
            for KeyValue(record, condition) in dead -> ofStatements cx n record condition
        ]

    [
        match rules.WithCompanions with
        | Some others when others <> rules.Statements ->
            CsStatement.If(Derived.sendsCompanions (Word "this"), collecting others, collecting rules.Statements)
        | _ -> yield! collecting rules.Statements

        for t in n.Transitions do
            if rules.Instances.ContainsKey t.Name then
                ofInstances cx n t rules.Instances[t.Name]
    ]

/// A hand-written body, followed by the checks that the rules rest on.
let guarded (cx: Context) (n: Node) (rules: Rules) (t: Transition) (body: CsStatement list) : CsStatement list =
    let around (v: Variable, check: Stability.Check) : CsStatement * CsStatement =
        let name = cx.VariableName(n.Role, v.Name)
        let before = cx.Fresh("before" + name.TrimStart '@', 0)
        let current = Member(Word "node", name)

        let method =
            match check with
            | Stability.Check.Unchanged -> "Unchanged"
            | Stability.Check.NotLower when v.Type = TInt -> "NotLower"
            | Stability.Check.NotLower -> "NoEntryLower"

        let arguments =
            [
                Word "node"
                Word(Names.quote t.Name)
                Word(Names.quote v.Name)
                Word before
                current
            ]

        Declare(cx.Type v.Type, before, current),
        Do(call (Word "global::Mommie.Runtime.Nodes.Matching.BodyChecks") method arguments)

    let saves, checks = rules.Checks[t.Name] |> List.map around |> List.unzip
    saves @ body @ checks
