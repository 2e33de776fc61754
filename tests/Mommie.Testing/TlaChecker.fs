/// The checker that tests run on emitted TLA+: TLC if its jar is here, and otherwise everystate, which ./test.sh installs.
/// everystate needs no Java, and takes TLC's command line if it is started under the name `java`.
module Mommie.Testing.TlaChecker

open System
open System.IO
open System.Runtime.InteropServices
open Expecto
open Mommie.Checking.Tlc

let private everystate: Lazy<Tools.Tools option> =
    lazy
        (let system = if OperatingSystem.IsMacOS() then "darwin" else "linux"
         let platform = $"{system}-{RuntimeInformation.OSArchitecture}".ToLowerInvariant()

         let native =
             Path.Combine(TlcCache.root, ".config/everystate/node_modules/everystate/native", platform, "everystate")

         if File.Exists native && not (OperatingSystem.IsWindows()) then
             let directory = Directory.CreateTempSubdirectory "mommie-everystate-"
             AppDomain.CurrentDomain.ProcessExit.Add(fun _ -> directory.Delete true)
             let link = File.CreateSymbolicLink(Path.Combine(directory.FullName, "java"), native)
             // As the jar, it identifies the answers in TlcCache.
             Some { Jar = native; Java = link.FullName }
         else
             None)

/// Whether these tools are everystate's.
let isEverystate (tools: Tools.Tools) : bool =
    Path.GetFileName tools.Jar = "everystate"

/// TLC or everystate; None if neither is here.
let tryFind () : Tools.Tools option =
    match Tools.find None with
    | Ok tools -> Some tools
    | Error _ -> everystate.Value

/// TLC or everystate, or the test is skipped.
let find () : Tools.Tools =
    tryFind ()
    |> Option.defaultWith (fun () -> skiptest "needs tla2tools.jar or everystate")
