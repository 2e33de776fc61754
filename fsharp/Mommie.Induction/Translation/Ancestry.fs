/// The axioms of EXTENDS. They are about its strict part, which is the transitive closure of "has the parent".
///
/// A digest is a finite term that contains its parents, so no digest is above itself; `Background` has that fact.
module internal Mommie.Induction.Ancestry

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Values
open Mommie.Induction.Context

/// The parents of the record that a digest names. Junk has none.
let private parentsOf (top: Env) (record: string) (child: Term) : Lambda =
    let name: Expr = Build.make (TRecord record) (Local "child")
    let named = digestOf (Sort.Record record)

    let env =
        binding [ ("child", Scalar(select named 0 child)) ] { top with IsQuiet = true }

    let parents =
        Expressions.translate env (Mommie.Core.Model.Digests.parents top.Program name)
        |> coerce (Sort.Set child.Sort)
        |> domainOf

    lambda "parent" child.Sort (fun parent -> conj [ isBuiltBy named child; parents.At parent ])

/// For one record type.
let axiomsOf (top: Env) (record: string) : Term list =
    let declare (name: string) : Var =
        Var(name, Sort.Digest(Sort.Record record))

    let vars = List.map declare [ "a"; "b"; "c" ]
    let a, b, c = variable vars[0], variable vars[1], variable vars[2]
    let named = Var("x", Sort.Record record)
    let parents = parentsOf top record

    let hasParentExtending (child: Term) (ancestor: Term) : Term =
        isInhabited (
            lambda "parent" child.Sort (fun parent -> conj [ (parents child).At parent; extends parent ancestor ])
        )

    [
        everyMember (parents a) (isAbove a)
        // Cases of the first, which is applied only to digests that occur in a model, and by matching only to descendants.
        everyMember (parents (digest (variable named))) (isAbove (digest (variable named)))
        implies (isAbove a b) (everyMember (parents b) (isAbove b))
        implies (isAbove a b) (hasParentExtending a b)
        implies (conj [ isAbove a b; isAbove b c ]) (isAbove a c)
        if Mommie.Core.Model.Digests.hasOneParent top.Program record then
            implies (conj [ isAbove a b; isAbove a c ]) (disj [ extends b c; isAbove c b ])
    ]
    |> List.map (forall (named :: vars))
