namespace Mommie.Api

open Mommie.Checking.Logs

/// Something that `replay` or `drive` has left unchecked. It makes the result undecided, unless the map states its key.
type RunGap = { Key: string; Warning: Diagnostic }

/// A line of a map's section [unchecked].
type StatedGap = { Stated: string; Place: SourceSpan }

module internal GapReports =
    let convert (found: RunGaps.Gap list) : RunGap[] =
        [|
            for gap in found ->
                {
                    Key = gap.Key
                    Warning = (Convert.diagnostics [ gap.Warning ])[0]
                }
        |]
