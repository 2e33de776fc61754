using Microsoft.FSharp.Core;
using Mommie.Core.Model;
using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Tests;

// The cases that are generated programs, which can be shrunk.
internal static partial class Seeded
{
    private static readonly TimeSpan TimeToShrink = TimeSpan.FromMinutes(1);

    /// <summary>Runs the case of a generated program, and shrinks the program if it fails.</summary>
    internal static void CheckProgram(int seed, string text, Action<string> check) =>
        Check(seed, () => check(text), failure => Shrunk(text, failure, check));

    /// <summary>The smallest program found on which <paramref name="check"/> fails in the same way.</summary>
    internal static string Shrunk(string text, Exception failure, Action<string> check) =>
        Shrunk(text, smaller =>
            Record.Exception(() => check(smaller)) is { } found
            && found.GetType() == failure.GetType()
            && KindOf(found.Message) == KindOf(failure.Message)
        );

    /// <summary>The smallest program found that fails. It is the text itself if that stops failing once it is printed again.</summary>
    internal static string Shrunk(string text, Func<string, bool> fails)
    {
        if (Programs.typed(text) is not { IsOk: true, ResultValue: var whole } || !fails(Source.print(whole)))
            return text;
        using var deadline = new CancellationTokenSource(TimeToShrink);
        var test = FuncConvert.FromFunc((Tree.Program tree) => fails(Source.print(tree)));
        return Source.print(Shrink.shrink(deadline.Token, test, whole));
    }

    /// <summary>The first letters of a message, which tell kinds of failure apart and do not depend on the program.</summary>
    internal static string KindOf(string? message) =>
        string.Concat((message ?? "").TakeWhile(c => c is not (':' or '\n')).Where(char.IsLetter).Take(11));
}
