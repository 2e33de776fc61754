/// Finds the constants that bring a TRUSTED party into the values of a program.
module internal Mommie.Proof.TrustedConstants

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Proof.Deployment

/// The TRUSTED parties in a constant's value. For a composite value, all that its expression mentions.
let rec private partiesOf (program: Program) (deployment: Deployment) (binding: Binding) : string list =
    let mentioned (e: Expr) : string list =
        match e.Node with
        | PrincipalAtom name -> [ name ]
        | Constant name ->
            deployment.Bindings
            |> List.filter (fun earlier -> earlier.Constant = name)
            |> List.collect (partiesOf program deployment)
        | _ -> []

    let declared = program.Constants |> List.find (fun c -> c.Name = binding.Constant)

    let principals =
        match binding.Value with
        | OnePrincipal name -> [ name ]
        | Principals names -> names
        | Opaque when Addressees.holdsPrincipal program declared.Type ->
            Walk.all binding.Expression |> List.ofSeq |> List.collect mentioned
        | Opaque
        | Number _ -> []

    [
        for atom in deployment.Atoms do
            if atom.Role.IsNone && List.contains atom.Name principals then
                atom.Name
    ]

let private warning (binding: Binding) (party: string) (place: Span) : Diagnostic =
    Diagnostic.warning
        "MOM3040"
        binding.Span
        ($"the program can observe the TRUSTED `{party}` through `{binding.Constant}`. "
         + "MODELs and `prove` assume that every principal has a role, so they say nothing about this cluster")
    |> Diagnostic.withRelated place $"`{binding.Constant}` is used here"
    |> Diagnostic.withMend
        $"Bind `{binding.Constant}` to members of roles, or use it only to add verifiers or auditors to a PUBLISH."

/// A warning for each constant through which the program or a property can observe a TRUSTED party. Any of them leaves the
/// deployment undecided: its obligations would transfer results that were never established for such values.
let observed (program: Program) (deployment: Deployment) : Diagnostic list =
    let observations = lazy (Addressees.observations program)

    [
        for binding in deployment.Bindings do
            for party in partiesOf program deployment binding |> List.truncate 1 do
                match observations.Value |> List.tryFind (fun (name, _) -> name = binding.Constant) with
                | Some(_, e) -> warning binding party e.Span
                | None -> ()
    ]
