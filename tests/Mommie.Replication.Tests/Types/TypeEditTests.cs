using Mommie.Replication.Codecs;
using Mommie.Replication.Messages;
using Mommie.Replication.Tests.Applications;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>A second build of plain types is refused at its start, or survives a rolling upgrade and the switch.</summary>
[Integration]
public sealed class TypeEditTests
{
    private const int CommandsPerStage = 6;

    private const string Prelude = """
        using System.Collections.Immutable;
        using System.Text.Json;
        using System.Text.Json.Serialization;
        using Mommie.Replication;
        using Mommie.Runtime.Wire;
        [assembly: PlainData]

        """;

    [Fact]
    [Campaign(Campaigns.Codec)]
    public void An_edit_is_refused_or_survives_and_no_recipe_is_refused() => Seeded.Each(1, Judge);

    private static void Judge(int seed)
    {
        var random = new Random(seed);
        var cases = TypeEdit.All.Select((edit, i) => NewCase($"S{i}", edit, random)).ToList();
        using var scratch = new Scratch();
        using var builds = new ApplicationBuilds();
        ApplicationProcess Start(string name, Func<Case, string> source) =>
            builds.Start(
                name,
                builds.Compile(Prelude + string.Concat(cases.Select(source)), Library.Current),
                Library.Current
            );
        using var old = Start("old", one => one.First);
        using var next = Start("next", one => one.Next);
        MachineTrial.AssertNone(
            from one in cases
            let failure = Record.Exception(() =>
                Upgrade(one, old, next, Directory.CreateDirectory(scratch[one.Name]).FullName, random)
            )
            where failure is not null
            select $"{one.Edit.Name}: {failure.Message}"
        );
    }

    private static Case NewCase(string name, TypeEdit edit, Random random)
    {
        var seed = random.Next();
        var (first, next) = (new PlainSchema(seed), new PlainSchema(seed));
        edit.Apply(first, next, random.Next(first.All.Count));
        return new(name, edit, first.Source(name, 1), next.Source(name, 2));
    }

    private static void Upgrade(
        Case one,
        ApplicationProcess old,
        ApplicationProcess next,
        string directory,
        Random random
    )
    {
        Call Command(ApplicationProcess caller) => caller.Encode(ServiceFormat.Portable, random.Next(1000));
        string Answer(ApplicationProcess replica, Call call) => ApplicationProcess.TextOf(replica.Execute(call)[0]);
        string Pages(ApplicationProcess replica) => ApplicationProcess.TextOf(replica.Snapshot());
        string? Restart(ApplicationProcess replica, Runtime.Wire.PagedValue? state)
        {
            replica.Start(ServiceFormat.Portable);
            var refusal = replica.Admit(directory);
            if (refusal is null)
            {
                replica.Restore(state ?? replica.Snapshot());
                replica.Confirm();
            }

            return refusal;
        }

        old.Select(one.Name);
        next.Select(one.Name);
        Assert.Null(Restart(old, null));
        for (var i = 0; i < CommandsPerStage; i++)
        {
            Assert.StartsWith("Ok", Answer(old, Command(old)));
        }

        // The old build starts again, whether the new one was refused or is rolled back.
        var (stored, pages) = (old.Snapshot(), Pages(old));
        var refused = Restart(next, stored);
        Assert.False(refused is not null && one.Edit.IsRecipe, refused);
        Assert.Null(Restart(old, stored));
        Assert.Equal(pages, Pages(old));
        if (refused is not null)
        {
            return;
        }

        for (var i = 0; i < CommandsPerStage; i++)
        {
            var call = Command(i % 2 == 0 ? old : next);
            Assert.Equal(Answer(old, call), Answer(next, call));
            Assert.Equal(Pages(old), Pages(next));
        }

        // From here on the old build, which stays in version 1, shows what the values must still mean.
        Assert.StartsWith("Ok", Answer(next, Call.Of(CallKind.Upgrade, 2)));
        next.Confirm();
        Assert.Null(Restart(next, next.Snapshot()));
        for (var i = 0; i < CommandsPerStage; i++)
        {
            var n = random.Next(1000);
            Assert.Equal(
                Answer(old, old.Encode(ServiceFormat.Portable, n)),
                Answer(next, (i % 2 == 0 ? old : next).Encode(ServiceFormat.Portable, n))
            );
        }
    }

    private sealed record Case(string Name, TypeEdit Edit, string First, string Next);
}
