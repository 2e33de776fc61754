using System.Text.Json.Serialization;
using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Testing;
using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Changes that leave the members' names and types as they are, and yet change what stored bytes mean.</summary>
public sealed class TypeDifferenceTests : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void A_tuple_may_rename_its_elements_but_not_swap_them()
    {
        Assert.Null(Refusal(() => new Tables<Line>(), () => new Tables<RenamedLine>()));
        Assert.Contains("keep Net, Tax", Refusal(() => new Tables<Line>(), () => new Tables<SwappedLine>()));
    }

    [Fact]
    public void A_new_dictionary_does_not_hide_a_change_in_a_renamed_type()
    {
        Assert.Contains("commit it", Refusal(() => new Tables<Line>(), () => new MoreTables<RenamedLine>()));
        Assert.Contains("keep Net, Tax", Refusal(() => new Tables<Line>(), () => new MoreTables<SwappedLine>()));
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void A_new_dictionary_waits_for_a_new_version(int latest, bool isInFirstVersion) =>
        Assert.Contains(
            "from 1 to 2",
            Refusal(() => new Tables<Line>(), () => new MoreTables<Line>(latest, isInFirstVersion))
        );

    [Fact]
    public void A_dictionary_keeps_its_codec() =>
        Assert.Contains(
            "a codec of its own",
            Refusal(() => new Tables<string>(), () => new Tables<string>(Codec.Utf8))
        );

    [Fact]
    public void A_field_that_the_state_may_share_keeps_its_name() =>
        Assert.Contains("this.roles", Refusal(() => new Users(), () => new RenamedUsers()));

    [Fact]
    public void A_listed_instance_of_a_generic_subclass_is_plain() =>
        Assert.Empty(PlainData.ObjectionsTo([new(typeof(Change), Usage.Value)], Exemptions.None));

    [Theory]
    [InlineData("""{"IsActive":true}""", 2)]
    [InlineData("""{"IsActive":true,"Level":0}""", 0)]
    [InlineData("""{"IsActive":false,"Level":0}""", -1)]
    [InlineData("""{"IsActive":true,"Level":7}""", 7)]
    [InlineData("""{"IsActive":false,"Level":-1}""", -1)]
    public void A_command_is_converted_if_it_sets_only_the_old_member(string command, int level)
    {
        var coding = new CodecContext(ServiceFormat.Portable) { Version = 2 };
        using var scope = coding.ForCall(ServiceFormat.Portable, isInput: true).Enter();
        Assert.Equal(
            level,
            new JsonCodec<Account>(Usage.Command).Decode(System.Text.Encoding.UTF8.GetBytes(command)).Level
        );
    }

    [Fact]
    public void A_conversion_in_a_command_sees_the_removed_members_of_its_parts()
    {
        using var scope = new CodecContext(ServiceFormat.Portable) { Version = 2 }
            .ForCall(ServiceFormat.Portable, isInput: true)
            .Enter();
        var customer = new JsonCodec<Customer>(Usage.Command).Decode("""{"Address":{"Phone":"555"}}"""u8);
        Assert.Equal(("555", null), (customer.Phone, customer.Address.Phone));
    }

    [Fact]
    public void A_tuple_that_is_a_dictionarys_value_keeps_its_order() =>
        Assert.Contains("keep Free, Held", Refusal(() => new Seats(), () => new SwappedSeats()));

    [Fact]
    public void A_switch_converts_a_mutable_static_object_and_objects_to_an_immutable_one()
    {
        var runner = new MachineRunner(
            () => new CommandExecutor<string, decimal>(new Fees(), null, null, "", NullLogger.Instance),
            ServiceFormat.Portable,
            "",
            NullLogger.Instance
        );
        Assert.Contains(
            "Plan.Standard is not converted",
            Assert.Single(runner.Inspect(ServiceFormat.Portable, 2).Obstacles)
        );
        runner.RaiseVersion(2);
        Assert.Equal(7, Fee.Usual.Euros);
    }

    private string? Refusal(Func<IStateMachine<string, string>> first, Func<IStateMachine<string, string>> second)
    {
        var file = scratch["types.json"];
        File.Delete(file);
        Assert.Contains("commit it", Record.Exception(() => StoredTypes.Check(first, file))?.Message);
        return Record.Exception(() => StoredTypes.Check(second, file))?.Message;
    }

    internal sealed record Line((decimal Net, decimal Tax) Sum);

    internal sealed record RenamedLine((decimal Net, decimal Vat) Sum);

    internal sealed record SwappedLine((decimal Tax, decimal Net) Sum);

    [JsonDerivedType(typeof(Assign<int>), "int")]
    internal abstract record Change;

    internal sealed record Assign<T>(T Value) : Change;

    internal sealed record Account([property: Versioned(RemovedIn = 2)] bool IsActive = true)
    {
        [Versioned(AddedIn = 2, From = nameof(FirstLevel))]
        public int Level { get; init; }

        private int FirstLevel() => IsActive ? 2 : -1;
    }

    internal sealed record Address([property: Versioned(RemovedIn = 2)] string? Phone = null);

    internal sealed record Customer(Address Address)
    {
        [Versioned(AddedIn = 2, From = nameof(PhoneOfAddress))]
        public string? Phone { get; init; }

        private string? PhoneOfAddress() => Address.Phone;
    }

    internal sealed class Fee
    {
        public static readonly Fee Usual = new() { Cents = 700 };

        [Versioned(RemovedIn = 2)]
        public int Cents { get; set; }

        [Versioned(AddedIn = 2, From = nameof(InEuros))]
        public decimal Euros { get; set; }

        private decimal InEuros() => Cents / 100m;
    }

    internal sealed class Plan(int cents = 0)
    {
        public static readonly Plan Standard = new(500);

        [Versioned(RemovedIn = 2)]
        public int Cents { get; } = cents;

        [Versioned(AddedIn = 2, From = nameof(InEuros))]
        public decimal Euros { get; init; }

        private decimal InEuros() => Cents / 100m;
    }

    private sealed class Fees() : StateMachine<List<(Fee, Plan)>, string, decimal>([(Fee.Usual, Plan.Standard)])
    {
        public override int LatestVersion => 2;

        public override decimal Apply(string command) => State[0].Item1.Euros;
    }

    private sealed class Seats : Tables<(int Free, int Held)>;

    private sealed class SwappedSeats : Tables<(int Held, int Free)>;

    private class Tables<T>(ICodec<T>? codec = null) : IStateMachine<string, string>
    {
        private readonly PagedDictionary<int, T> values = new(valueCodec: codec);

        public virtual int LatestVersion => 1;

        public string Apply(string command) => command;

        public virtual IReadOnlyList<Page> Snapshot() => values.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => values.Restore(pages);
    }

    private sealed class MoreTables<T>(int latest = 2, bool isInFirstVersion = false) : Tables<T>
    {
        private readonly PagedDictionary<int, Account> accounts = new();

        public override int LatestVersion => latest;

        public override IReadOnlyList<Page> Snapshot() =>
            isInFirstVersion ? Pages.Combine(base.Snapshot(), accounts.Snapshot()) : base.Snapshot();
    }

    private sealed class Users() : StateMachine<List<string[]>, string, string>([])
    {
        private readonly string[] roles = ["reader"];

        public override string Apply(string command)
        {
            State.Add(roles);
            return command;
        }
    }

    private sealed class RenamedUsers() : StateMachine<List<string[]>, string, string>([])
    {
        private readonly string[] defaults = ["reader"];

        public override string Apply(string command)
        {
            State.Add(defaults);
            return command;
        }
    }
}
