/// What a body of a running node does after a PUBLISH with an UNTIL: it captures what the UNTIL reads.
module internal Mommie.Core.CSharp.Watches

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Expressions

/// An UNTIL that a node evaluates.
type Site =
    {
        /// the property of the core that tracks its promises
        Property: string
        Publish: Publish
        Watch: Untils.Watch
    }

let sitesOf (cx: Context) (n: Node) : Site list =
    let site (index: int, until: Untils.Site) : Site option =
        Result.toOption until.Watch
        |> Option.map (fun watch ->
            {
                Property = cx.OwnName(n.Role, $"until {index}", Names.pascal until.Publish.RecordType + "Until")
                Publish = until.Publish
                Watch = watch
            })

    Untils.ofNode cx.Program n |> List.indexed |> List.choose site

/// The captured values as one value.
let combine (values: CsExpr list) : CsExpr =
    match values with
    | [] -> Word "true"
    | [ one ] -> one
    | several -> TupleValue several

let private start (core: CsExpr) (env: Env) (site: Site) : CsStatement =
    let until = Member(core, site.Property)
    let values = site.Watch.Captured |> List.map (fun (_, e) -> translate env e.Type e)
    let watch = Do(call until "Watch" [ combine values ])
    let failure = env.Context.Fresh("failure", 0)

    // The firing must be the same whether or not the deployment asks for UNTIL.
    let guarded =
        if site.Watch.Captured |> List.forall (snd >> Totality.total) then
            watch
        else
            Try(
                [ watch ],
                $"global::System.Exception {failure}",
                Word $"{failure} is not global::System.OutOfMemoryException",
                "The UNTIL is undefined, so the promise never ends."
            )

    CsStatement.If(Member(until, "IsEnabled"), [ guarded ], [])

/// The statements that follow a PUBLISH. `core` tracks the promise.
let after (core: CsExpr) (env: Env) (p: Publish) : CsStatement list =
    env.Context.Program.Nodes
    |> List.filter (fun n -> p.Until.IsSome && n.Role = env.Role)
    |> List.collect (sitesOf env.Context)
    |> List.filter (fun site -> obj.ReferenceEquals(site.Publish, p))
    |> List.map (start core env)
