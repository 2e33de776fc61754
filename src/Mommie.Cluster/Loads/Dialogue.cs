namespace Mommie.Cluster.Loads;

/// <summary>The user's side of a run.</summary>
/// <param name="Input">Commands for the interactive shell.</param>
/// <param name="Prompt">Receives the shell's prompt.</param>
/// <param name="Say">Prints a line, such as an OUTPUT. It is called from any thread.</param>
/// <param name="Note">Prints a line that is no part of the result.</param>
internal sealed record Dialogue(Stream Input, TextWriter Prompt, Action<string> Say, Action<string> Note);
