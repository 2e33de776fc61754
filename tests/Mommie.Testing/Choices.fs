/// Random choices for the generators of test inputs.
module Mommie.Testing.Choices

open System

/// A random member of a non-empty list.
let pick (random: Random) (items: 'a list) : 'a = items[random.Next items.Length]
