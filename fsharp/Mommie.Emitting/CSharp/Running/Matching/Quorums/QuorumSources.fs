/// The C# that enumerates the quorums of a match.
module internal Mommie.Core.CSharp.Running.QuorumSources

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Expressions
open Mommie.Core.CSharp.Running.MatchSteps
open Mommie.Core.CSharp.Running.QuorumRules

/// Where a rule is translated.
type private Site =
    {
        Env: Env
        Pattern: Pattern
        /// the parameter whose methods make rules
        Rules: string
        /// the value that identifies an instance, from the values of its names
        Instance: CsExpr list -> CsExpr
    }

let private deferred (site: Site) (e: Expr) : CsExpr = Lambda([], translate site.Env e.Type e)

/// A lambda on a member's issuer and record.
let private ofMember (site: Site) (each: QuorumExprs.PerMember) : CsExpr =
    let cx, p = site.Env.Context, site.Pattern
    let record = cx.Fresh("memberRecord", 0)

    let withEntry (env: Env) (field: Binder, c: FieldConstraint) : Env =
        match c with
        | MultivalentBind map ->
            let value = Member(Word record, cx.FieldName(p.Record, field.Name))
            bind (QuorumExprs.entryName map.Name each.Issuer) (Value value) env
        | _ -> env

    let env =
        List.zip (cx.Record p.Record).Fields p.Fields |> List.fold withEntry site.Env

    Lambda([ cx.Local each.Issuer.Name; record ], translate env each.Value.Type each.Value)

let private ofTerm (site: Site) (term: QuorumSums.Term) : CsExpr =
    let factor =
        term.Factor |> Option.fold (fun _ -> deferred site) (Lambda([], Word "1L"))

    call
        (Word site.Rules)
        (if term.IsAdded then "Plus" else "Minus")
        (factor :: List.map (ofMember site) (Option.toList term.Weight))

let rec private ofRule (site: Site) (rule: Rule) : CsExpr =
    let cx = site.Env.Context

    let made (name: string) (types: Type list) (arguments: CsExpr list) : CsExpr =
        Invoke(Member(Word site.Rules, name), List.map cx.Type types, arguments)

    let quantified (q: Quantifier) (noun: string) : string =
        (if q = Quantifier.Forall then "Each" else "Some") + noun

    let given (b: Binder) (inner: Rule) : CsExpr =
        Lambda([ cx.Local b.Name ], ofRule site inner)

    match rule with
    | Rule.Opaque -> made "All" [] []
    | Rule.All rules -> made "All" [] (rules |> List.filter ((<>) Rule.Opaque) |> List.map (ofRule site))
    | Rule.Any rules -> made "Any" [] (List.map (ofRule site) rules)
    | Rule.Given condition -> made "Given" [] [ deferred site condition ]
    | Rule.Unfired values ->
        let instance =
            site.Instance(values |> List.map (fun v -> translate site.Env v.Type v))

        made "Unfired" [] [ Word "this"; Lambda([], instance) ]
    | Rule.Members(q, condition) -> made (quantified q "Member") [] [ ofMember site condition ]
    | Rule.Values(q, value, b, inner) -> made (quantified q "Value") [ b.Type ] [ ofMember site value; given b inner ]
    | Rule.Items(q, g, inner) ->
        let items = Lambda([], translate site.Env (sourceType g) g.Source)
        made (quantified q "Item") [ g.Binder.Type ] [ items; given g.Binder inner ]
    | Rule.Counted(filter, item, b, inner) ->
        made "Counted" [ item.Value.Type ] [ ofMember site filter; ofMember site item; given b inner ]
    | Rule.AtLeast(least, terms) -> made "AtLeast" [] (Word(string least) :: List.map (ofTerm site) terms)

/// Narrows `all`, the call of `Quorums` in the step `choice`, to the quorums that the later steps may accept.
let narrowed
    (env: Env)
    (n: Node)
    (t: Transition)
    (instance: CsExpr list -> CsExpr)
    (choice: Step, rest: Step list)
    (all: CsExpr)
    : CsExpr =
    match choice.Origin, all with
    | Origin.Pattern p, Invoke(method, types, arguments) when QuorumPlans.matters t choice rest ->
        let pruning = QuorumPlans.pruning env.Context n t choice rest

        let site =
            {
                Env = Elements.bindAll pruning.Held env
                Pattern = p
                Rules = env.Context.Fresh("quorumRules", 0)
                Instance = instance
            }

        Invoke(method, types, arguments @ [ Lambda([ site.Rules ], ofRule site pruning.Rule) ])
    | _ -> call all "Take" [ Word "1" ]
