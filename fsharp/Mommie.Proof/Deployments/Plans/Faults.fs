/// How many members of a role may fail at once where a deployment runs.
module Mommie.Proof.Faults

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Proof.Cluster

/// A line of FAULTS, with its bound worked out.
type Limit =
    {
        /// the role type's name
        Role: string
        Kind: FaultKind
        /// how many members may fail, whichever they are. None: the line has no bound, or one without a value
        AtMost: int64 option
        /// whether the line bounds the members' weight, so that `AtMost` is that of the heaviest
        IsByWeight: bool
        /// the line as the language writes it
        Text: string
    }

/// What FAULTS allows in a cluster of this deployment.
let limits (program: Program) (deployment: Deployment.Deployment) (cluster: Cluster) : Limit list =
    let started =
        Given.start program (given deployment cluster.Members) |> Result.toOption

    let setOf role =
        program.TryFindRole role |> Option.map _.Set |> Option.defaultValue role

    program.Faults
    |> List.map (fun fault ->
        let kind = Mommie.Core.Syntax.Spelling.faultName fault.Kind

        let bound =
            match fault.AtMost, fault.ByWeight with
            | Some e, _ -> " AT MOST " + Show.expr program e
            | None, Some by -> $" AT MOST {Show.expr program by.Most} BY {Show.expr program by.Weights}"
            | None, None -> ""

        let members =
            cluster.Members |> List.filter (fst >> (=) fault.Role) |> List.collect snd

        {
            Role = fault.Role
            Kind = fault.Kind
            AtMost =
                match started, fault.AtMost, fault.ByWeight with
                | Some s, Some e, _ -> Given.number s e
                | Some s, None, Some by -> HeadCounts.anyFaulty (Given.number s) by members
                | _ -> None
            IsByWeight = fault.ByWeight.IsSome
            Text = $"{setOf fault.Role} {kind}{bound}"
        })
