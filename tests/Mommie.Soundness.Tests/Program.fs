module Mommie.Soundness.Tests.Program

[<EntryPoint>]
let main (args: string[]) : int = Mommie.Testing.Expecto.run args
