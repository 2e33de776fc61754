/// What a search that stopped early had found, as far as that is independent of its threads.
module internal Mommie.Checking.Search.Census

open Mommie.Checking.Memoisation.TrackedView

/// Taken where no thread is running: between levels, or in a search on one thread.
type Census =
    {
        Store: Store
        /// how many states had been found
        Found: int64
        /// by group: how many values had been interned
        Counts: int[]
        /// a sample of the states
        States: int[] list
    }

/// A census of what the store holds now.
let take (store: Store) (found: int64) (sample: int[] list) : Census =
    {
        Store = store
        Found = found
        Counts = store.Interners |> Array.map _.Count
        States = sample
    }

/// With this many group values a census says enough, and a larger one would delay the report.
let private enough: int = 100_000

/// Whether a search that has found so many states needs a new census. The intervals grow geometrically, so it takes few.
let isOutdated (found: int64) (census: Census) : bool =
    found > census.Found + census.Found / 8L && Array.sum census.Counts < enough
