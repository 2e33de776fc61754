using Mommie.Replication.Codecs;
using Mommie.Replication.Messages;
using Mommie.Replication.Tests.Applications;
using Xunit;
using Xunit.Sdk;

namespace Mommie.Replication.Tests;

/// <summary>Each of the manual's recipes survives a rolling upgrade between two builds, and the switch to application version 2.</summary>
[Integration]
public sealed class RecipeTests(RecipeTests.TwoBuilds processes) : IClassFixture<RecipeTests.TwoBuilds>
{
    private readonly List<SentItem> stored = [];
    private Recipe recipe = null!;
    private int serviceFormat;
    private int version = 1;

    public static MatrixTheoryData<string, string, int> Cases =>
        new(Recipe.All.Keys, Recipe.Stores, [ServiceFormat.Verified, ServiceFormat.Portable, ServiceFormat.Atomic]);

    public static TheoryData<string> Names => [.. Recipe.All.Keys];

    private ApplicationProcess Old => processes.Old;

    private ApplicationProcess New => processes.New;

    private ApplicationProcess Spare => processes.Spare;

    [Theory]
    [MemberData(nameof(Cases))]
    public void Old_and_new_replicas_agree_and_the_switch_keeps_the_data(string name, string store, int format) =>
        RollOut(name, store, format);

    [Theory]
    [MemberData(nameof(Names))]
    public void The_same_change_without_its_attribute_fails(string name) =>
        Assert.True(
            Record.Exception(() => RollOut(name, "Careless.Small", ServiceFormat.Portable))
                is EqualException
                    or DriverException
        );

    [Fact]
    public void Reordered_members_keep_their_values_but_change_the_pages()
    {
        Begin("ReorderMembers", "Careless.Small", ServiceFormat.Portable);
        Restart(New, from: Old);
        Assert.NotEqual(Old.Snapshot(), New.Snapshot());
        SendBatches(New);
    }

    [Fact]
    public void Reordered_enum_values_change_what_is_stored_to_mean_another_value()
    {
        Begin("ReorderEnum", "Careless.Small", ServiceFormat.Portable);
        Restart(New, from: Old);
        Assert.Equal(
            "9 in 0:Other 1:Other 9:Old (3)",
            New.Show(serviceFormat, New.Execute(New.Encode(serviceFormat, 9))[0])
        );
    }

    [Fact]
    public void A_member_that_a_service_of_format_4_does_not_know_is_logged_once()
    {
        Begin("AddMember", "Small", ServiceFormat.Verified);
        Assert.Equal("", Old.Log);
        SendBatches(Old);
        Assert.Single(Old.Log.Split('\n'), line => line.Contains("Limit", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("ConvertMember", "Cents", "5 cents")]
    [InlineData("ConvertType", "Cents", "5 cents")]
    [InlineData("RemoveMember", "Fax", "Id")]
    public void The_switch_leaves_no_value_in_its_old_form(string name, string oldForm, string newForm)
    {
        foreach (var store in Recipe.Stores)
        {
            RollOut(name, store, ServiceFormat.Portable);
            var pages = ApplicationProcess.TextOf(New.Snapshot());
            Assert.DoesNotContain(oldForm, pages);
            Assert.Contains(newForm, pages);
        }
    }

    private void RollOut(string name, string store, int format)
    {
        Begin(name, store, format);
        Restart(New, from: Old);
        SendBatches(Old, New);
        Restart(Old, from: New);
        SendBatches(Old, New);

        // One new replica has executed the new callers' commands, and the other knows only what the old build stored of them.
        Restart(Spare, from: Old);
        Assert.All([New, Spare], replica =>
            Assert.Equal("Ok: ", ApplicationProcess.TextOf(replica.Execute(Call.Of(CallKind.Upgrade, 2))[0]))
        );
        version = 2;
        SendBatches(New, Spare);
        Restart(Spare, from: New);
        SendBatches(New, Spare);
    }

    private void Begin(string name, string store, int format)
    {
        (recipe, serviceFormat, version) = (Recipe.All[name], format, 1);
        stored.Clear();
        Array.ForEach([Old, New, Spare], process => process.Select($"{name}.{store}"));
        Old.Start(format);
        SendBatch(Old, [0, 1], [Old]);
    }

    private void Restart(ApplicationProcess replica, ApplicationProcess from)
    {
        replica.Start(serviceFormat);
        replica.Restore(from.Snapshot());
    }

    private void SendBatches(params ApplicationProcess[] replicas)
    {
        SendBatch(Old, [1, 2], replicas);
        SendBatch(New, [0, 3, 4], replicas);
    }

    private void SendBatch(ApplicationProcess caller, int[] numbers, ApplicationProcess[] replicas)
    {
        var batch = Array.ConvertAll(numbers, n => caller.Encode(serviceFormat, n));
        var answers = Array.ConvertAll(replicas, replica => replica.Execute(batch));
        Assert.Equal(
            string.Join('\n', answers[0].Select(ApplicationProcess.TextOf)),
            string.Join('\n', answers[^1].Select(ApplicationProcess.TextOf))
        );
        Assert.Equal(
            ApplicationProcess.TextOf(replicas[0].Snapshot()),
            ApplicationProcess.TextOf(replicas[^1].Snapshot())
        );
        foreach (var (n, answer) in numbers.Zip(answers[0]))
        {
            var sent = new SentItem(n, caller == Old ? 1 : 2, version, serviceFormat);
            if (recipe.Expected(sent, version) is null)
            {
                Assert.Equal(AnswerStatus.Rejected, answer.Status);
                continue;
            }

            stored.Add(sent);
            var lines = stored
                .Select(item => $"{item.N}:{recipe.Expected(item, version)}")
                .Order(StringComparer.Ordinal)
                .ToList();
            Assert.Equal(
                $"{n} in {string.Join(' ', lines)} ({lines.Distinct().Count()})",
                caller.Show(serviceFormat, answer)
            );
        }
    }

    /// <summary>One process of the first build, and two of the second.</summary>
    public sealed class TwoBuilds : IDisposable
    {
        private readonly ApplicationBuilds builds = new();

        public TwoBuilds()
        {
            var library = Library.Current;
            var (first, next) = (
                builds.Compile(Recipe.SourceOf(1), library),
                builds.Compile(Recipe.SourceOf(2), library)
            );
            (Old, New, Spare) = (
                builds.Start("old", first, library),
                builds.Start("new", next, library),
                builds.Start("spare", next, library)
            );
        }

        internal ApplicationProcess Old { get; }

        internal ApplicationProcess New { get; }

        internal ApplicationProcess Spare { get; }

        public void Dispose() => Array.ForEach<IDisposable>([Old, New, Spare, builds], part => part.Dispose());
    }
}
