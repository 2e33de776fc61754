/// Separates declarations and members from their doc comments.
module internal Mommie.Core.Syntax.Documentation

open Mommie.Core.Syntax.Tree

/// The member's doc comment, and the member without it.
let rec ofMember (m: Member) : string list * Member =
    match m with
    | Variable(kind, t, name, initial, doc, span) -> doc, Variable(kind, t, name, initial, [], span)
    | Deadline(isStable, name, doc, span) -> doc, Deadline(isStable, name, [], span)
    | Input(name, ps, doc, span) -> doc, Input(name, ps, [], span)
    | Output(name, ps, doc, span) -> doc, Output(name, ps, [], span)
    | Init _
    | Gossip _ -> [], m
    | NodeFunction f -> f.Doc, NodeFunction { f with Doc = [] }
    | Procedure(name, ps, body, doc, span) -> doc, Procedure(name, ps, body, [], span)
    | TransitionMember t -> t.Doc, TransitionMember { t with Doc = [] }
    | OverrideMember(inner, span) ->
        let doc, bare = ofMember inner
        doc, OverrideMember(bare, span)

/// The same for a declaration. The members of a NODE keep theirs.
let rec ofDeclaration (d: Declaration) : string list * Declaration =
    match d with
    | Import _
    | Assume _
    | Faults _ -> [], d
    | Role(t, set, parent, doc, span) -> doc, Role(t, set, parent, [], span)
    | Const(t, name, doc, span) -> doc, Const(t, name, [], span)
    | OpaqueType(name, doc, span) -> doc, OpaqueType(name, [], span)
    | Duration(name, doc, span) -> doc, Duration(name, [], span)
    | Enum(name, members, doc, span) -> doc, Enum(name, members, [], span)
    | Extern(kind, result, name, ps, doc, span) -> doc, Extern(kind, result, name, ps, [], span)
    | Record(name, fields, doc, span) -> doc, Record(name, fields, [], span)
    | Link(records, isOrdered, doc, span) -> doc, Link(records, isOrdered, [], span)
    | FunctionDeclaration f -> f.Doc, FunctionDeclaration { f with Doc = [] }
    | Node n -> n.Doc, Node { n with Doc = [] }
    | Invariant(name, e, doc, span) -> doc, Invariant(name, e, [], span)
    | Property(name, fair, timely, e, doc, span) -> doc, Property(name, fair, timely, e, [], span)
    | Reachable(name, e, doc, span) -> doc, Reachable(name, e, [], span)
    | Model(name, items, doc, span) -> doc, Model(name, items, [], span)
    | Variant(name, original, items, doc, span) -> doc, Variant(name, original, items, [], span)
    | Scenario(name, model, steps, doc, span) -> doc, Scenario(name, model, steps, [], span)
    | Expectation(expected, subjects, doc, span) -> doc, Expectation(expected, subjects, [], span)
    | Override(inner, span) ->
        let doc, bare = ofDeclaration inner
        doc, Override(bare, span)
