/// Bodies that may come to an expression without a value after they have called the application. What was done to it cannot be undone, as the rest
/// of a firing can be, so that the node has to stop.
module Mommie.Core.CSharp.Running.Undoing

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics

/// `Left Relation Right`, both as text, and the variables that they read.
type private Fact =
    {
        Left: string
        Relation: BinaryOp
        Right: string
        Reads: Set<string>
    }

/// What is known where an expression stands.
type private Known =
    {
        Facts: Set<Fact>
        /// names whose values one principal alone has chosen, and it may lie
        Offered: Set<string>
        /// names of sets, and of maps, that are not empty
        Filled: Set<string>
        /// For each map that a pattern binds, the name of the quorum that is its domain.
        Domains: Map<string, string>
    }

type private Finder(program: Program, node: Node) =
    let text = Show.expr program

    let mayLie = program.Faults |> List.exists (fun f -> f.Kind = FaultKind.Byzantine)

    let like (e: Expr) node = text { e with Node = node }

    let domain m =
        like m (BuiltinCall(Builtin.Domain, [ m ]))

    let variables (e: Expr) =
        Walk.all e
        |> Seq.choose (fun e ->
            match e.Node with
            | Variable v -> Some v
            | _ -> None)
        |> Set.ofSeq

    let fact relation (a: Expr) (b: Expr) =
        {
            Left = text a
            Relation = relation
            Right = text b
            Reads = Set.union (variables a) (variables b)
        }

    let rec assume truth (e: Expr) (known: Known) : Known =
        let add facts =
            { known with
                Facts = Set.union known.Facts (Set.ofList facts)
            }

        match e.Node, truth with
        | Binary(BinaryOp.And, a, b), true
        | Binary(BinaryOp.Or, a, b), false -> known |> assume truth a |> assume truth b
        | Binary(BinaryOp.Implies, a, b), false -> known |> assume true a |> assume false b
        | Unary(UnaryOp.Not, a), _ -> assume (not truth) a known
        | Binary(BinaryOp.Equal, a, b), true
        | Binary(BinaryOp.NotEqual, a, b), false -> add [ fact BinaryOp.Equal a b; fact BinaryOp.Equal b a ]
        | Binary(BinaryOp.NotEqual, a, b), true
        | Binary(BinaryOp.Equal, a, b), false -> add [ fact BinaryOp.NotEqual a b; fact BinaryOp.NotEqual b a ]
        | Binary(BinaryOp.Less, a, b), true
        | Binary(BinaryOp.GreaterEqual, a, b), false
        | Binary(BinaryOp.Greater, b, a), true
        | Binary(BinaryOp.LessEqual, b, a), false -> add [ fact BinaryOp.Less a b ]
        | Binary(BinaryOp.LessEqual, a, b), true
        | Binary(BinaryOp.Greater, a, b), false
        | Binary(BinaryOp.GreaterEqual, b, a), true
        | Binary(BinaryOp.Less, b, a), false -> add [ fact BinaryOp.LessEqual a b ]
        | Binary(BinaryOp.In, a, b), true -> add [ fact BinaryOp.In a b ]
        | _ -> known

    let rec isOffered (known: Known) (e: Expr) =
        match e.Node with
        | Local name -> known.Offered.Contains name
        | Field(a, _, _)
        | TupleItem(a, _)
        | BuiltinCall(Builtin.CaseField _, [ a ])
        | BuiltinCall(Builtin.Choice _,
                      {
                          Node = MapComprehension(_, _, [ Generate { Source = a } ])
                      } :: _) -> isOffered known a
        | _ -> false

    let generate (known: Known) (g: Generator) =
        let name =
            {
                Node = Local g.Binder.Name
                Type = g.Binder.Type
                Span = g.Binder.Span
            }

        { known with
            Facts = known.Facts.Add(fact BinaryOp.In name g.Source)
            Offered =
                if isOffered known g.Source then
                    known.Offered.Add g.Binder.Name
                else
                    known.Offered
        }

    let ofPattern (known: Known) (p: Pattern) =
        let fields = program.FieldsOf p.Record

        let known =
            match p.Binder with
            | None -> known
            | Some b ->
                List.zip fields p.Fields
                |> List.fold
                    (fun known (f, c) ->
                        match c with
                        | Equals e ->
                            let whole = { e with Node = Local b.Name }

                            let said =
                                { e with
                                    Node = Field(whole, f.Name, 0)
                                }

                            { known with
                                Facts = known.Facts.Add(fact BinaryOp.Equal said e)
                            }
                        | _ -> known)
                    known

        let names = patternBinders p |> List.map _.Name |> Set.ofList

        let known =
            match p.Issuer with
            | AnyIssuer
            | ThePrincipal _
            | OneOf _
            | AllOf _ when mayLie ->
                { known with
                    Offered = Set.union known.Offered names
                }
            | AnyIssuer
            | ThePrincipal _
            | OneOf _
            | AllOf _ -> known
            | AtLeast(None, _, _) ->
                { known with
                    Filled = Set.union known.Filled names
                }
            | AtLeast(Some quorum, _, _)
            | ExactlyMany(quorum, _, _) ->
                let addMap (domains: Map<string, string>) (field: FieldConstraint) : Map<string, string> =
                    match field with
                    | MultivalentBind map -> domains.Add(map.Name, quorum.Name)
                    | _ -> domains

                { known with
                    Filled = Set.union known.Filled names
                    Domains = List.fold addMap known.Domains p.Fields
                }

        p.Where |> List.fold (fun known e -> assume true e known) known

    let isKnown (known: Known) relation left right =
        known.Facts
        |> Set.exists (fun f -> f.Relation = relation && f.Left = left && f.Right = right)

    let rec isFilled (known: Known) (e: Expr) =
        match e.Node with
        | RoleSet _ -> true
        | SetLiteral items
        | SeqLiteral items -> not items.IsEmpty
        | MapLiteral items -> not items.IsEmpty
        | Local name -> known.Filled.Contains name
        | BuiltinCall(Builtin.Domain, [ m ]) -> isFilled known m
        | Binary(BinaryOp.Union, a, b) -> isFilled known a || isFilled known b
        | SetComprehension(_, qualifiers) ->
            qualifiers
            |> List.forall (fun q ->
                match q with
                | Generate g -> isFilled known g.Source
                | _ -> false)
        | _ -> false
        || (let size = like e (BuiltinCall(Builtin.Count, [ e ]))

            known.Facts
            |> Set.exists (fun f ->
                match f.Relation with
                | BinaryOp.In -> f.Right = text e
                | BinaryOp.NotEqual -> f.Left = text e || f.Left = size
                | BinaryOp.Less
                | BinaryOp.LessEqual -> f.Right = size
                | _ -> false))

    let isNotZero (known: Known) (e: Expr) =
        match e.Node with
        | IntLiteral n -> n <> 0L
        | Binary(BinaryOp.Add, _, { Node = IntLiteral n }) -> n > 0L
        | BuiltinCall(Builtin.Count, [ s ]) -> isFilled known s
        | _ ->
            known.Facts
            |> Set.exists (fun f ->
                match f.Relation with
                | BinaryOp.NotEqual -> f.Left = text e && f.Right = "0"
                | BinaryOp.Less -> f.Right = text e && not (f.Left.StartsWith '-')
                | BinaryOp.LessEqual -> f.Right = text e && not (f.Left.StartsWith '-') && f.Left <> "0"
                | _ -> false)

    /// A map of all members of a role that no body makes smaller.
    let hasEvery (m: Expr) (key: Expr) =
        let isWhole role (e: Expr) =
            match e.Node with
            | MapComprehension({ Node = Local k }, _, [ Generate g ]) ->
                g.Binder.Name = k && g.Source.Node = RoleSet role
            | _ -> false

        match m.Node, key.Type with
        | Variable v, TRole role ->
            node.Variables |> List.exists (fun x -> x.Name = v && isWhole role x.Initial)
            && Walk.nodeStatements node
               |> List.forall (fun s ->
                   match s.Node with
                   | StatementNode.Assign(x, e) -> x <> v || isWhole role e
                   | _ -> true)
        | _ -> false

    /// Whether a number that others have chosen has a bound.
    let isBounded (known: Known) isBelow (e: Expr) =
        known.Facts
        |> Set.exists (fun f ->
            match f.Relation with
            | BinaryOp.Equal -> f.Left = text e
            | BinaryOp.Less
            | BinaryOp.LessEqual -> f.Left = text e || (isBelow && f.Right = text e)
            | _ -> false)

    let isSome (known: Known) (o: Expr) : bool =
        known.Facts
        |> Set.exists (fun f ->
            f.Left = text o
            && ((f.Relation = BinaryOp.NotEqual && f.Right = "NIL")
                || (f.Relation = BinaryOp.Equal && f.Right.StartsWith "SOME(")))

    /// Whether the key of a comprehension is made of the names of all its generators.
    let hasDistinctKeys (e: Expr) : bool =
        match e.Node with
        | MapComprehension(key, _, qualifiers) ->
            let parts = if key.Node.IsTuple then Walk.children key else [ key ]

            let isPart (b: Binder) : bool =
                parts |> List.exists (fun p -> p.Node = Local b.Name)

            qualifiers
            |> List.forall (fun q ->
                match q with
                | Generate g -> isPart g.Binder
                | Condition _ -> true
                | FromKnown p
                | FromPublished p -> key.Node.IsTuple && List.forall isPart (patternBinders p))
        | _ -> false

    /// GREATEST and LEAST are defined for a set that is not empty, if each member is part of its own key.
    let noSoleExtreme (known: Known) (keys: Expr) : string option =
        match keys.Node with
        | MapComprehension(item, key, [ Generate g ]) when
            key = item || (key.Node.IsTuple && List.contains item (Walk.children key))
            ->
            if isFilled known g.Source then
                None
            else
                Some $"{text g.Source} may be empty"
        | _ -> Some "the set may be empty, or two members may tie at the extreme key"

    /// Only a number that a Byzantine node may have chosen is expected to overflow.
    let overflow (known: Known) (e: Expr) : string option =
        match e.Node with
        | Binary((BinaryOp.Add | BinaryOp.Subtract | BinaryOp.Multiply) as op, a, b) ->
            [ a; b ]
            |> List.tryFind (fun x -> isOffered known x && not (isBounded known (op = BinaryOp.Subtract) x))
            |> Option.map (fun x -> $"{text x} can be any 64-bit integer, so the result may overflow")
        | BuiltinCall(Builtin.Weight, [ _; weights ]) when not (isOffered known weights) -> None
        | BuiltinCall(Builtin.Weight, [ _; terms ])
        | BuiltinCall(Builtin.Sum, [ terms ]) when isOffered known terms ->
            Some $"{text terms} can hold any 64-bit integers, so their sum may overflow"
        | BuiltinCall(_, arguments) ->
            arguments
            |> List.tryFind (isOffered known)
            |> Option.map (fun x -> $"{text x} can be any 64-bit integer, so the result may overflow")
        | _ -> None

    /// Why the node may fail in this way, unless what is known rules it out.
    let reason (known: Known) (e: Expr) (kind: ErrorKind) : string option =
        let operand (index: int) : Expr = (Walk.children e)[index]
        let unless (isSafe: bool) (why: string) : string option = if isSafe then None else Some why

        match kind with
        | ErrorKind.Overflow -> overflow known e
        | ErrorKind.DivisionByZero -> unless (isNotZero known (operand 1)) $"{text (operand 1)} may be 0"
        | ErrorKind.MissingKey ->
            let m, k = operand 0, operand 1
            let domains = domain m :: Option.toList (known.Domains.TryFind(text m))
            let hasKey = domains |> List.exists (isKnown known BinaryOp.In (text k))
            unless (hasKey || hasEvery m k) $"{text m} may have no key {text k}"
        | ErrorKind.DuplicateKey -> unless (hasDistinctKeys e) "two of its entries may have the same key"
        | ErrorKind.IndexOutOfRange ->
            let s = operand 0
            let length = like s (BuiltinCall(Builtin.Len, [ s ]))
            unless (isKnown known BinaryOp.Less (text (operand 1)) length) $"the index may be out of range for {text s}"
        | ErrorKind.ValueOfNil -> unless (isSome known (operand 0)) $"{text (operand 0)} may be NIL"
        | ErrorKind.EmptyExtremum -> unless (isFilled known (operand 0)) $"{text (operand 0)} may be empty"
        | ErrorKind.ChooseNotUnique -> Some "CHOOSE may find no match, or more than one"
        | ErrorKind.EqualSortKeys -> Some "two members may have the same SORT keys"
        | ErrorKind.NoSoleExtreme -> noSoleExtreme known (operand 0)
        // A MATCH reads a field only in the arm for its case.
        | ErrorKind.OtherCase -> None
        // Deliberate differences: no guard is recognised for these, so every range and computed quorum would be reported.
        | ErrorKind.RangeTooLarge
        | ErrorKind.EmptyQuorum -> None
        // Only the checker raises these.
        | ErrorKind.NoSuchVariable
        | ErrorKind.OutsideUniverse
        | ErrorKind.EmptyUniverse
        | ErrorKind.UnrecordedResult
        | ErrorKind.OrderDependence
        | ErrorKind.RetiredStatement
        | ErrorKind.InvalidModel
        | ErrorKind.Misplaced -> None

    /// Each expression in it that may be undefined, and why.
    let rec missing (known: Known) (e: Expr) : (Expr * string) list =
        inside known e
        @ (Failures.ofNode e
           |> List.choose (reason known e)
           |> List.map (fun why -> e, why))

    /// The same of its parts, each with what is known when it is evaluated.
    and inside (known: Known) (e: Expr) : (Expr * string) list =
        match e.Node with
        | Binary((BinaryOp.And | BinaryOp.Implies), a, b) -> missing known a @ missing (assume true a known) b
        | Binary(BinaryOp.Or, a, b) -> missing known a @ missing (assume false a known) b
        | IfThenElse(c, a, b) ->
            missing known c
            @ missing (assume true c known) a
            @ missing (assume false c known) b
        | Quantified(_, generators, body) ->
            (generators |> List.collect (fun g -> missing known g.Source))
            @ missing (List.fold generate known generators) body
        | Choose(g, _) -> missing known g.Source
        // The names of a MATCH hold parts of its subject.
        | Let(b, value, body) when isOffered known value && (Cases.isSubject b || value.Node.IsBuiltinCall) ->
            missing known value
            @ missing
                { known with
                    Offered = known.Offered.Add b.Name
                }
                body
        | SetComprehension(head, qualifiers) -> qualified known qualifiers [ head ]
        | MapComprehension(key, value, qualifiers) -> qualified known qualifiers [ key; value ]
        // A statement for which a pattern is undefined does not match it.
        | ExprNode.Known _ -> []
        | _ ->
            let parts = Walk.children e

            List.collect (missing known) parts
            @ (Failures.callee program e
               |> Option.toList
               |> List.collect (fun f -> called known e f parts))

    and qualified known qualifiers heads =
        match qualifiers with
        | [] -> List.collect (missing known) heads
        | Generate g :: rest -> missing known g.Source @ qualified (generate known g) rest heads
        | Condition c :: rest -> missing known c @ qualified (assume true c known) rest heads
        | (FromKnown p | FromPublished p) :: rest -> qualified (ofPattern known p) rest heads

    // What is known of an argument is known of the parameter.
    and called known (e: Expr) (f: Function) args =
        let names = List.zip (f.Parameters |> List.map _.Name) args

        let rename side =
            names
            |> List.tryFind (fun (_, a) -> text a = side)
            |> Option.map fst
            |> Option.defaultValue side

        let inner =
            {
                Facts =
                    known.Facts
                    |> Set.map (fun f ->
                        { f with
                            Left = rename f.Left
                            Right = rename f.Right
                        })
                    |> Set.union known.Facts
                Offered = names |> List.filter (snd >> isOffered known) |> List.map fst |> Set.ofList
                Filled = names |> List.filter (snd >> isFilled known) |> List.map fst |> Set.ofList
                Domains = Map.empty
            }

        missing inner f.Body |> List.truncate 1 |> List.map (fun (_, why) -> e, why)

    let found = List<string * Expr * string>()

    let rec statements (known: Known) (after: string option) (body: Statement list) : Known * string option =
        body
        |> List.fold (fun (known, after) s -> statement known after s) (known, after)

    and statement known after (s: Statement) =
        let evaluate (known: Known) es =
            match after with
            | Some call ->
                for e in es do
                    for e, why in missing known e do
                        found.Add(call, e, why)
            | None -> ()

        let without variable keeps (known: Known) =
            { known with
                Facts = known.Facts |> Set.filter (fun f -> keeps f || not (f.Reads.Contains variable))
            }

        match s.Node with
        | LocalValue(b, e) ->
            evaluate known [ e ]

            (if isOffered known e then
                 { known with
                     Offered = known.Offered.Add b.Name
                 }
             else
                 known),
            after
        | LocalExtern(_, name, args)
        | CallExtern(name, args) ->
            evaluate known args
            known, Some name
        | StatementNode.Assign(v, e) ->
            evaluate known [ e ]
            without v (fun _ -> false) known, after
        | AssignAt(v, key, e) ->
            evaluate known [ key; e ]

            let map =
                {
                    Node = Variable v
                    Type = TBottom
                    Span = s.Span
                }

            let all =
                { map with
                    Node = BuiltinCall(Builtin.Domain, [ map ])
                }

            let known =
                without v (fun f -> f.Relation = BinaryOp.In && f.Right = text all) known

            { known with
                Facts = known.Facts.Add(fact BinaryOp.In key all)
            },
            after
        | If(c, yes, no) ->
            evaluate known [ c ]
            let a, afterYes = statements (assume true c known) after yes
            let b, afterNo = statements (assume false c known) after no

            { known with
                Facts = Set.intersect a.Facts b.Facts
            },
            Option.orElse afterNo afterYes
        | ForEach(b, source, body) ->
            evaluate known [ source ]

            let inner =
                generate
                    { known with
                        Facts =
                            Walk.statements body
                            |> Seq.fold
                                (fun (k: Known) s ->
                                    match s.Node with
                                    | StatementNode.Assign(v, _)
                                    | AssignAt(v, _, _) -> without v (fun _ -> false) k
                                    | _ -> k)
                                known
                            |> _.Facts
                    }
                    { Binder = b; Source = source }

            // The next round comes after the calls of this one.
            let _, afterOne = statements inner after body

            if afterOne <> after then
                statements inner afterOne body |> ignore

            { known with Facts = inner.Facts }, afterOne
        | PublishStatement p ->
            evaluate known [ p.Verifiers; p.Auditors; p.Record ]
            known, after
        | StatementNode.Emit(_, args) ->
            evaluate known args
            known, after
        | StatementNode.Assert e ->
            evaluate known [ e ]
            assume true e known, after
        | Annotation _
        | Retire _ -> known, after

    /// The expressions of a transition's body that may have no value after a call: what was called, the expression, and why.
    member _.Of(t: Transition) : (string * Expr * string) list =
        found.Clear()

        let nothing =
            {
                Facts = Set.empty
                Offered = Set.empty
                Filled = Set.empty
                Domains = Map.empty
            }

        let assumed =
            program.Assumptions |> List.fold (fun known e -> assume true e known) nothing

        let matched = List.fold generate (List.fold ofPattern assumed t.When) t.Picks

        let known = t.Where |> Option.fold (fun known e -> assume true e known) matched

        statements known None t.Body |> ignore
        found |> Seq.distinctBy (fun (_, e, _) -> e.Span) |> List.ofSeq

/// A warning for each expression of the transition that may have no value after a call of the application.
let warnings (program: Program) (node: Node) (t: Transition) : Diagnostic list =
    Finder(program, node).Of t
    |> List.map (fun (call, e, why) ->
        Diagnostic.warning
            "MOM5105"
            e.Span
            $"{Show.expr program e} may be undefined after the call to {call}, which cannot be rolled back, so the node would stop: {why}"
        |> Diagnostic.withMend
            $"Evaluate it before calling {call}: assign it to a local first, or test that it is defined.")
