/// The language of obligations: principals, roles, faults, lines. Principals are an uninterpreted sort, so that what is proved
/// holds for every number of clients and replicas.
module Mommie.Proof.Vocabulary

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Proof.Smt
open Mommie.Proof.Deployment
open Mommie.Proof.Sites

/// The sort of principals.
[<Literal>]
let Principal = "Principal"

/// The sort of sets of principals, as payloads name them.
[<Literal>]
let Group = "Group"

/// The sort of record types.
[<Literal>]
let RecordType = "RecordType"

/// The sort of records.
[<Literal>]
let Content = "Content"

/// What every obligation of one deployment of one program is about.
type Context =
    {
        Program: Program
        Deployment: Deployment
        /// everybody whom the deployment names, those too that no obligation has to tell apart
        Named: Atom list
        /// the most members that a role has besides those that the deployment names, where that is known and few
        Unnamed: Map<string, int>
        /// ends the work, which can be long where many lines rest on each other
        Cancel: System.Threading.CancellationToken
    }

    /// The roles of which the deployment names every member.
    member ctx.Closed: Set<string> =
        ctx.Unnamed
        |> Map.toSeq
        |> Seq.filter (fun (_, n) -> n = 0)
        |> Seq.map fst
        |> Set.ofSeq

/// That a principal is of a role, so that it runs the program.
let isMember (ctx: Context) (p: Term) =
    ctx.Program.Roles |> List.map (fun r -> Atom(roleSymbol r.Name, [ p ])) |> disj

/// Whether there is anybody of no role.
let admitsPrincipals (ctx: Context) =
    ctx.Deployment.Atoms |> List.exists _.Role.IsNone

/// The symbol of a record type.
let typeSymbol (record: string) = symbol ("type." + record)

/// That a principal may say what an honest one would not.
let corrupt (p: Term) = Atom("corrupt", [ p ])

/// That a principal may stop.
let mayStop (p: Term) = Atom("may-stop", [ p ])

/// The symbol of a line of a section by its number: `authentication.3`.
let lineSymbolOf (kind: LineKind) (ordinal: int) =
    (match kind with
     | LineKind.Authentication -> "authentication"
     | LineKind.NonRepudiation -> "non-repudiation"
     | LineKind.Channel -> "channel"
     | LineKind.Dissemination -> "dissemination"
     | LineKind.Batching -> "batching")
    + "."
    + string ordinal

/// The symbol of a line.
let lineSymbol (l: Line) = lineSymbolOf l.Kind l.Ordinal

/// The guard that stands for a line in cores.
let lineGuard (l: Line) : Guard =
    {
        Symbol = "line." + lineSymbol l
        Kind = ConfigurationLine
        Text = l.Text
        Place = Some l.Span
    }

/// A guard's name may contain user names, and symbols that are quoted already.
let private guardSymbol (name: string) : string = symbol (name.Replace("|", ""))

/// A guard for a fact of the program.
let fact symbol text : Guard =
    {
        Symbol = guardSymbol symbol
        Kind = Fact
        Text = text
        Place = None
    }

/// A guard for something that the proof relies on and no line gives.
let assumption symbol text : Guard =
    {
        Symbol = guardSymbol symbol
        Kind = Assumption
        Text = text
        Place = None
    }

/// The number that an expression is with the constants that are bound.
let numberIn (ctx: Context) (e: Expr) : int64 option =
    match ctx.Deployment.Evaluator.Worth Set.empty None e with
    | Worth.Integer n -> Some n
    | _ -> None

// Whether a clause of FAULTS allows nobody to fail, with the constants that are bound. A weight of 0 allows those who weigh nothing.
let private isZero (ctx: Context) (f: Fault) =
    match f.AtMost |> Option.map (ctx.Deployment.Evaluator.Worth Set.empty None) with
    | Some(Worth.Integer n) -> n <= 0L
    | _ -> false

let private failing (ctx: Context) (kinds: FaultKind list) =
    ctx.Program.Faults
    |> List.filter (fun f -> List.contains f.Kind kinds && not (isZero ctx f))
    |> List.map _.Role
    |> List.distinct

/// The roles whose members may lie.
let lyingRoles (ctx: Context) = failing ctx [ FaultKind.Byzantine ]

/// The roles whose members may lie or stop.
let stoppingRoles (ctx: Context) =
    failing ctx [ FaultKind.Byzantine; FaultKind.Crash ]

/// The auditor of whom ANYONE says no more than that there is one: of no role, named nowhere, holding the keys that anybody
/// holds, and reached by no line but those to `*`.
[<Literal>]
let Outsider = "outsider"

/// The role without a parent above a role.
let rec root (program: Program) (role: string) =
    match program.TryFindRole role with
    | Some { Parent = Some p } when p <> role -> root program p
    | _ -> role

/// The set's name of a role, which is how people call its members.
let setName (program: Program) (role: string) =
    program.TryFindRole role |> Option.map _.Set |> Option.defaultValue role

let private all (f: Term -> Formula) = ForAll([ "p", Principal ], f "p")

let private inRole (r: string) (p: Term) = Atom(roleSymbol r, [ p ])

/// That FAULTS lets a principal fail in one of these ways: a clause covers it, and none with a bound of 0 does.
let mayFail (program: Program) (isZero: Fault -> bool) (kinds: FaultKind list) (p: Term) : Formula =
    disj
        [
            for kind in kinds do
                let zero, others =
                    program.Faults |> List.filter (fun f -> f.Kind = kind) |> List.partition isZero

                conj (
                    disj [ for f in others -> inRole f.Role p ]
                    :: [ for f in zero -> neg (inRole f.Role p) ]
                )
        ]

/// That a named principal does not fail under the clauses whose bound it outweighs alone; nothing if there are none.
let tooHeavy (program: Program) (number: Expr -> int64 option) (stopping: bool) (name: string) : Formula list =
    let spares: Fault -> bool = HeadCounts.outweighs number name
    let p = atomSymbol name

    [
        if List.exists spares program.Faults then
            Implies(corrupt p, mayFail program spares [ FaultKind.Byzantine ] p)

            if stopping then
                Implies(mayStop p, mayFail program spares [ FaultKind.Byzantine; FaultKind.Crash ] p)
    ]

let private outweighing (ctx: Context) (stopping: bool) (atoms: Atom list) : (Guard * Formula) list =
    [
        for a in atoms |> List.filter _.Role.IsSome do
            match tooHeavy ctx.Program (numberIn ctx) stopping a.Name with
            | [] -> ()
            | facts -> fact $"faults.weight.{a.Name}" $"{a.Name} weighs more than may be faulty (FAULTS)", conj facts
    ]

/// A clause with a bound of 0 spares its role's members, even if another clause covers them.
let private spared (ctx: Context) (predicate: Term -> Formula) (kinds: FaultKind list) (verb: string) =
    let program = ctx.Program

    let isOverridden (zero: Fault) : bool =
        List.contains zero.Kind kinds
        && isZero ctx zero
        && failing ctx [ zero.Kind ]
           |> List.exists (fun role -> root program role = root program zero.Role)

    [
        if List.exists isOverridden program.Faults then
            fact $"faults.{verb}.spared" $"no member of a role with AT MOST 0 {verb}s (FAULTS)",
            all (fun p -> Implies(predicate p, mayFail program (isZero ctx) kinds p))
    ]

/// Faults of one kind: whoever is faulty is of a role that FAULTS names, and nobody TRUSTED is.
let private faults (ctx: Context) (predicate: Term -> Formula) (roles: string list) (verb: string) =
    let program = ctx.Program

    let perRoot =
        program.Roles
        |> List.filter (fun r -> r.Parent.IsNone)
        |> List.choose (fun r ->
            let below = roles |> List.filter (fun f -> root program f = r.Name)

            if List.contains r.Name below then
                None
            else
                let guard =
                    fact
                        (symbol ("faults." + verb + "." + r.Name))
                        (if below = [] then
                             "no member of " + r.Set + " " + verb + "s (FAULTS)"
                         else
                             "of "
                             + r.Set
                             + " only members of "
                             + (below |> List.map (setName program) |> String.concat ", ")
                             + " "
                             + verb
                             + " (FAULTS)")

                Some(
                    guard,
                    all (fun p ->
                        Implies(conj [ inRole r.Name p; predicate p ], disj (below |> List.map (fun b -> inRole b p))))
                ))

    let trusted =
        ctx.Deployment.Atoms
        |> List.filter (fun a -> a.Role.IsNone)
        |> List.map (fun a ->
            { assumption
                  (symbol ("trusted." + verb + "." + a.Name))
                  (a.Name + " is trusted: it never " + verb + "s ([Principals])") with
                Place = Some a.Span
            },
            neg (predicate (atomSymbol a.Name)))

    perRoot @ trusted

/// What an obligation speaks of: the symbols that it uses, and how many record types it may need besides those.
type Spoken =
    {
        Uses: string -> bool
        OtherTypes: int
    }

/// What the ASSUMEs say of constants that are principals. Numbers are covered where they are counted.
let private assumed (program: Mommie.Core.Model.Tree.Program) (spoken: Spoken) =
    Assumptions.written program
    |> List.indexed
    |> List.choose (fun (k, e) ->
        let speaksOf = Constants.needs program e |> fst

        let mayBeSaid =
            program.Constants
            |> List.forall (fun c ->
                not (speaksOf.Contains c.Name)
                || spoken.Uses(constantSymbol c.Name)
                || c.Type = TInt)

        match if mayBeSaid then Conditions.ofConstants program e else True with
        | True
        | False -> None
        | f ->
            Some(
                { assumption ("assume." + string (k + 1)) ("ASSUME number " + string (k + 1) + " of the program") with
                    Place = Some e.Span
                },
                f
            ))

/// What an obligation declares and assumes about principals. `stopping` adds who may stop. Named principals and constants that
/// it does not speak of are left out: they are no different from others of their role. So are the names of record types, of
/// which as many remain as the obligation can tell apart.
let basisFor (ctx: Context) (stopping: bool) (spoken: Spoken) =
    let program = ctx.Program

    let constants =
        program.Constants |> List.filter (fun c -> spoken.Uses(constantSymbol c.Name))

    let bindings' =
        ctx.Deployment.Bindings
        |> List.filter (fun b -> spoken.Uses(constantSymbol b.Constant))

    let bound =
        bindings'
        |> List.collect (fun b ->
            match b.Value with
            | OnePrincipal p -> [ p ]
            | Principals ps -> ps
            | Number _
            | Opaque -> [])
        |> Set.ofList

    let atoms =
        ctx.Deployment.Atoms
        |> List.filter (fun a -> a.Role.IsNone || spoken.Uses(atomSymbol a.Name) || Set.contains a.Name bound)

    let named, unnamed =
        program.Records
        |> List.map (fun r -> typeSymbol r.Name)
        |> List.partition spoken.Uses

    let records =
        named
        @ [
            for k in 1 .. min spoken.OtherTypes (List.length unnamed) -> symbol ("type.other." + string k)
        ]

    let trusted = atoms |> List.filter (fun a -> a.Role.IsNone)
    let outsider = if spoken.Uses Outsider then [ Outsider ] else []

    let functions =
        [
            for o in outsider do
                {
                    Symbol = o
                    Arguments = []
                    Result = Principal
                }
            for r in program.Roles do
                {
                    Symbol = roleSymbol r.Name
                    Arguments = [ Principal ]
                    Result = "Bool"
                }
            {
                Symbol = "corrupt"
                Arguments = [ Principal ]
                Result = "Bool"
            }
            if stopping then
                {
                    Symbol = "may-stop"
                    Arguments = [ Principal ]
                    Result = "Bool"
                }
            for a in atoms do
                {
                    Symbol = atomSymbol a.Name
                    Arguments = []
                    Result = Principal
                }
            for c in constants do
                match c.Type with
                | TRole _
                | TPrincipal ->
                    {
                        Symbol = constantSymbol c.Name
                        Arguments = []
                        Result = Principal
                    }
                | TSet(TRole _)
                | TSet TPrincipal ->
                    {
                        Symbol = constantSymbol c.Name
                        Arguments = [ Principal ]
                        Result = "Bool"
                    }
                | _ -> ()
            for r in records do
                {
                    Symbol = r
                    Arguments = []
                    Result = RecordType
                }
        ]

    let roles = fact "roles" "the roles of the program"

    let roleFacts =
        [
            for r in program.Roles do
                match r.Parent with
                | Some p -> all (fun x -> Implies(inRole r.Name x, inRole p x))
                | None -> ()

            let roots = program.Roles |> List.filter (fun r -> r.Parent.IsNone)

            for a, b in List.allPairs roots roots do
                if a.Name < b.Name then
                    all (fun x -> neg (conj [ inRole a.Name x; inRole b.Name x ]))

            all (fun x ->
                disj (
                    (roots |> List.map (fun r -> inRole r.Name x))
                    @ (trusted |> List.map (fun a -> Same(x, atomSymbol a.Name)))
                    @ (outsider |> List.map (fun o -> Same(x, o)))
                ))

            for o in outsider do
                neg (corrupt o)

                for r in roots do
                    neg (inRole r.Name o)

                for a in trusted do
                    neg (Same(o, atomSymbol a.Name))

            for a in atoms do
                match a.Role with
                | Some r -> inRole r (atomSymbol a.Name)
                | None ->
                    for r in roots do
                        neg (inRole r.Name (atomSymbol a.Name))

            if List.length atoms > 1 then
                Distinct(atoms |> List.map (fun a -> atomSymbol a.Name))

            for c in constants do
                match c.Type with
                | TRole r -> inRole r (constantSymbol c.Name)
                | TSet(TRole r) -> all (fun x -> Implies(Atom(constantSymbol c.Name, [ x ]), inRole r x))
                | _ -> ()

            if List.length records > 1 then
                Distinct records

            if not (List.isEmpty records) then
                ForAll([ "t", RecordType ], records |> List.map (fun r -> Same("t", r)) |> disj)
        ]

    let bindings =
        bindings'
        |> List.choose (fun b ->
            let guard: Guard =
                {
                    Symbol = symbol ("constant." + b.Constant)
                    Kind = ConfigurationLine
                    Text = b.Text
                    Place = Some b.Span
                }

            match b.Value with
            | OnePrincipal p -> Some(guard, Same(constantSymbol b.Constant, atomSymbol p))
            | Principals ps ->
                let members x =
                    disj (ps |> List.map (fun p -> Same(x, atomSymbol p)))

                Some(
                    guard,
                    all (fun x ->
                        let inSet = Atom(constantSymbol b.Constant, [ x ])
                        conj [ Implies(inSet, members x); Implies(members x, inSet) ])
                )
            | Number _
            | Opaque -> None)

    let facts =
        faults ctx corrupt (lyingRoles ctx) "lie"
        @ spared ctx corrupt [ FaultKind.Byzantine ] "lie"
        @ (if stopping then
               faults ctx mayStop (stoppingRoles ctx) "stop"
               @ spared ctx mayStop [ FaultKind.Byzantine; FaultKind.Crash ] "stop"
           else
               [])
        @ outweighing ctx stopping atoms
        @ bindings
        @ assumed program spoken

    functions,
    roles :: List.map fst facts,
    (roleFacts |> List.map (fun f -> roles.Symbol, f))
    @ (facts |> List.map (fun (g, f) -> g.Symbol, f))

/// That a principal is one of those a selector names.
let selected (who: Who list) (p: Term) =
    who
    |> List.map (fun w ->
        match w with
        | Everybody -> True
        | OfRole r -> inRole r p
        | Who.Principal a -> Same(p, atomSymbol a)
        | ConstantPrincipal c -> Same(p, constantSymbol c)
        | ConstantSet c -> Atom(constantSymbol c, [ p ]))
    |> disj

/// The relation of a line to those before it as a macro `line(issuer, receiver, type)`: this line matches.
let lineMacro (l: Line) : Macro =
    let one a b =
        conj [ selected l.From a; selected l.To b ]

    let pair =
        if l.Both then
            disj [ one "a" "b"; one "b" "a" ]
        else
            one "a" "b"

    {
        Symbol = lineSymbol l
        Parameters = [ "a", Principal; "b", Principal; "t", RecordType ]
        Body =
            conj
                [
                    pair
                    match l.Record with
                    | Some r -> Same("t", typeSymbol r)
                    | None -> True
                ]
    }

/// That a line matches, whether or not an earlier one does.
let matches (l: Line) (a: Term) (b: Term) (t: Term) = Atom(lineSymbol l, [ a; b; t ])

/// That a line is the first of its section to match: it does, and none before it that can match what it matches.
let isFirst (_: Line list) (l: Line) (a: Term) (b: Term) (t: Term) =
    let earlier k =
        neg (Atom(lineSymbolOf l.Kind k, [ a; b; t ]))

    conj (matches l a b t :: List.map earlier l.Before)

/// That no line of a section matches.
let isUncovered (lines: Line list) (a: Term) (b: Term) (t: Term) =
    conj (lines |> List.map (fun l -> neg (matches l a b t)))

/// The principals that a line's selectors name, on either side.
let namedBy (l: Line) (p: Term) =
    disj [ selected l.From p; selected l.To p ]

/// That what passes from one principal to another is sealed in batches.
let batched (ctx: Context) (from: Term) (to': Term) (t: Term) =
    let lines = ctx.Deployment.Batching |> List.map fst
    lines |> List.map (fun l -> isFirst lines l from to' t) |> disj

/// The hash function of batches' trees.
[<Literal>]
let TreeHash = "SHA-256"

/// That a hash function has no collisions that anybody can find.
let collisionFree (h: string) =
    assumption (symbol ("collisions." + h)) (h + " is collision resistant")

/// That what is hashed and signed is told apart by its kind.
let tags =
    assumption
        "tags"
        "leaves and nodes of a batch's tree, its root, single statements and attestations are distinguished by tags (BIND)"

/// That a statement of a batch can be checked by itself.
let paths =
    assumption "paths" "a statement of a batch carries its path to the root wherever its token goes"
