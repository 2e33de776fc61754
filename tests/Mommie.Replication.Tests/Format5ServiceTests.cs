using System.Drawing;
using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The step to service format 5, and the callers that stay behind.</summary>
public sealed class Format5ServiceTests
{
    private const string Undecodable = "the replicas cannot decode the command; the replicas' logs have the details";

    private readonly TestLog log = new();

    [Fact]
    public void Stored_names_and_old_callers_get_the_agreed_contents_also_after_a_restore()
    {
        var machine = Start(ServiceFormat.Verified);
        Send(machine, ServiceFormat.Verified, new("lock", 1, ThisProcess.Owner));
        var agreed = machine
            .Inspect(ServiceFormat.Portable, 1)
            .Statics.ToDictionary(
                entry => entry.Key,
                entry => entry.Value.Replace("local", "agreed", StringComparison.Ordinal)
            );
        machine.RaiseFormat(ServiceFormat.Portable, StaticTable.AgreedBy([agreed, agreed]));

        var restored = Start(ServiceFormat.Verified);
        restored.Restore(machine.Capture(), ServiceFormat.Portable, 1);
        Assert.Equal("agreed", Send(restored, ServiceFormat.Portable, new("owner", 1)));
        Assert.Equal("agreed", Send(restored, ServiceFormat.Verified, new("lock", 2, ThisProcess.Owner)));
        Assert.Equal("local", Send(restored, ServiceFormat.Portable, new("lock", 3, ThisProcess.Owner)));
    }

    [Fact]
    public void A_name_without_agreed_contents_refuses_the_step_or_rejects_the_command()
    {
        var machine = Start(ServiceFormat.Verified);
        Send(machine, ServiceFormat.Verified, new("lock", 1, ThisProcess.Owner));
        var own = machine.Inspect(ServiceFormat.Portable, 1).Statics;
        var table = StaticTable.AgreedBy([own, own.ToDictionary(entry => entry.Key, _ => "other")]);
        Assert.Contains(
            "ThisProcess.Owner",
            Assert.ThrowsAny<NotSupportedException>(() => machine.RaiseFormat(ServiceFormat.Portable, table)).Message
        );
        Assert.Equal(
            (ServiceFormat.Verified, "local"),
            (machine.Format, Send(machine, ServiceFormat.Verified, new("owner", 1)))
        );

        Send(machine, ServiceFormat.Verified, new("lock", 1, new("plain")));
        machine.RaiseFormat(ServiceFormat.Portable, table);
        Assert.Equal(Undecodable, Send(machine, ServiceFormat.Verified, new("lock", 1, ThisProcess.Owner)));
    }

    [Theory]
    [InlineData(ServiceFormat.Exact)]
    [InlineData(ServiceFormat.Verified)]
    public void A_constant_with_mutable_parts_finds_its_entry_after_the_step(int old)
    {
        var machine = Start(old);
        Assert.Equal("1", Send(machine, old, new("count", Role: Role.Admin)));
        machine.RaiseFormat(ServiceFormat.Portable);
        Assert.Equal("2", Send(machine, ServiceFormat.Portable, new("count", Role: Role.Admin)));
        Assert.Equal("3", Send(machine, old, new("count", Role: Role.Admin)));
    }

    [Fact]
    public void A_change_to_a_constant_from_a_dictionary_reaches_no_entry()
    {
        var machine = Start(ServiceFormat.Portable);
        Assert.Equal("2", Send(machine, ServiceFormat.Portable, new("preview")));
        Assert.Single(Role.Admin.Rights);
        Assert.Contains("[StoredByName(false)]", Send(machine, ServiceFormat.Portable, new("grant")));
        Assert.Single(Role.Admin.Rights);
    }

    [Fact]
    public void The_inspection_names_what_the_step_from_format_3_would_break()
    {
        var machine = DirectReplica.Of(() => new Tagging(), log, ServiceFormat.Exact).Machine;
        Assert.Contains(
            "Tag.Seen holds a HashCode",
            Assert.Single(machine.Inspect(ServiceFormat.Portable, 1).Obstacles, text =>
                text.Contains("AllowInCommands(typeof(HashCode))", StringComparison.Ordinal)
            )
        );
        Assert.Contains(Start(ServiceFormat.Exact).Inspect(ServiceFormat.Verified, 1).Notes, note =>
            note.Contains("Role.Admin", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_command_that_format_4_would_refuse_passes_from_format_3_to_5()
    {
        var machine = DirectReplica.Of(() => new Painting(), log, ServiceFormat.Exact).Machine;
        Assert.Equal("Red", Send(machine, ServiceFormat.Exact, new Stroke(Color.Red)));
        Assert.Contains(machine.Inspect(ServiceFormat.Verified, 1).Obstacles, text => text.Contains("Ink"));
        Assert.Empty(machine.Inspect(ServiceFormat.Portable, 1).Obstacles);
        machine.RaiseFormat(ServiceFormat.Portable);
        Assert.Equal("RedBlue", Send(machine, ServiceFormat.Portable, new Stroke(Color.Blue)));
    }

    private static string Send(MachineRunner machine, int format, Request request) =>
        Send<Request>(machine, format, request);

    private static string Send<T>(MachineRunner machine, int format, T request)
    {
        Call call;
        using (new CodecContext(format).ForCall(format, isInput: false).Enter())
        {
            call = Call.Command(format, new JsonCodec<T>(Usage.Command).Encode(request));
        }

        using var scope = machine.Enter();
        return Encoding.UTF8.GetString(machine.Apply(call).Payload.Span).Trim('"');
    }

    private MachineRunner Start(int format) => DirectReplica.Of(() => new Locks(), log, format).Machine;

    private sealed record Request(string Verb, int Key = 0, Owner? Owner = null, Role? Role = null);

    private sealed record Tag(HashCode Seen);

    private sealed record Stroke(Color? Ink);

    private sealed class Owner(string name)
    {
        public string Name { get; } = name;
    }

    private static class ThisProcess
    {
        public static readonly Owner Owner = new("local");
    }

    private sealed class Role
    {
        public static readonly Role Admin = new();

        private Role() { }

        public HashSet<string> Rights { get; } = ["read"];
    }

    private sealed class Tagging() : StateMachine<int, Tag, int>(0)
    {
        public override int Apply(Tag command) => ++State;
    }

    private sealed class Painting() : StateMachine<string, Stroke, string>("")
    {
        public override string Apply(Stroke command) => State += command.Ink?.Name;
    }

    private sealed class Locks : IStateMachine<Request, string>
    {
        private readonly PagedDictionary<int, Owner> owners = new();
        private readonly PagedDictionary<Role, int> counts = new();
        private readonly PagedDictionary<int, Role> roles = new() { [0] = Role.Admin };

        public string Apply(Request command) =>
            command.Verb switch
            {
                "lock" => (owners[command.Key] = command.Owner!).Name,
                "owner" => owners[command.Key].Name,
                "count" => $"{counts[command.Role!] = counts.GetValueOrDefault(command.Role!) + 1}",
                "preview" => $"{Widened().Rights.Count}",
                _ => $"{roles[0] = Widened()}",
            };

        public IReadOnlyList<Page> Snapshot() => Pages.Combine(owners.Snapshot(), counts.Snapshot(), roles.Snapshot());

        public void Restore(IReadOnlyList<Page> pages)
        {
            var parts = Pages.Split(pages);
            owners.Restore(parts[0]);
            counts.Restore(parts[1]);
            roles.Restore(parts[2]);
        }

        private Role Widened()
        {
            var role = roles[0];
            role.Rights.Add("write");
            return role;
        }
    }
}
