using Mommie.Analyzers;
using Xunit;

namespace Mommie.Cli.Tests.Packaging;

/// <summary>The warning about constants whose contents depend on the process.</summary>
public sealed class VaryingConstantsTests
{
    private const string Source = """
        using System; using System.Collections.Generic; using System.Text.Json.Serialization; using Mommie.Replication;
        static class Settings
        {
            public static readonly Lazy<string> Host = new(() => Environment.MachineName);
            public static readonly Owner Elsewhere = new(Environment.UserName);
        }
        class Owner(string name)
        {
            public static readonly Owner Self = new(Environment.GetEnvironmentVariable("OWNER")); // Owner.Self is stored and sent by name, but its initialiser reads Environment.GetEnvironmentVariable
            public static Owner Fresh { get; } = Create(); // Guid.NewGuid
            public static readonly Owner Local = new(Settings.Host.Value); // Environment.MachineName
            public static readonly Owner Late; // Environment.UserName
            public static readonly Owner LateAndFixed;
            public static readonly Owner Nobody = new(nameof(Environment.UserName).ToUpperInvariant() + Environment.NewLine);
            [StoredByName(false)] public static readonly Owner Sent = Create();
            [StoredByName] public static Owner Named { get; } = Create();
            public static Owner Replaceable = Create();
            public static Owner Computed => Create();
            public static readonly string Text = Environment.UserName;
            static Owner() { var user = Environment.UserName; Late = new(user); LateAndFixed = new("root"); }
            public string Name { get; } = name;
            [JsonIgnore] public int Hash { get; } = name.GetHashCode();
            static Owner Create() => new($"{Guid.NewGuid()}");
        }
        abstract class Stamp { public static readonly Stamp Boot = new Timed(); } // DateTime.UtcNow
        class Timed : Stamp { public DateTime At { get; } = DateTime.UtcNow; }
        class Role { Role() { } public List<int> Ids { get; } = [Environment.ProcessId]; public static readonly Role Own = new(); } // Role.Own
        class Key { public Guid Id { get; } = Guid.NewGuid(); public static readonly Key Own = new(); } // Key.Own
        class Ticket { public Guid Id { get; } = Guid.NewGuid(); public static readonly Ticket Own = new(); } // Ticket.Own
        class Unreached { public Guid Id { get; } = Guid.NewGuid(); public static readonly Unreached Own = new(); }
        class Template { public List<int> Ids { get; } = [Environment.ProcessId]; public static readonly Template Own = new(); }
        class Settable { public Guid Id { get; set; } = Guid.NewGuid(); public static readonly Settable Own = new(); }
        record Valued(Guid Id) { public static readonly Valued Own = new(Guid.NewGuid()); }
        [StoredByName(false)] class Marked { public Guid Id { get; } = Guid.NewGuid(); public static readonly Marked Own = new(); }
        class Rule(Func<Guid> next) { public Func<Guid> Next { get; } = next; public static readonly Rule Own = new(() => Guid.NewGuid()); }
        record Take(Owner[] Owners, Template Template, Settable Settable, Valued Valued, Marked Marked, Rule Rule);
        class Locks() : StateMachine<List<Role>, Take, Stamp>([])
        {
            readonly PagedDictionary<Key, int> held = new();
            public override Stamp Apply(Take command) => null;
            public static object Call(ReplicatedClient<Ticket, int> other) => other.InvokeAsync(Ticket.Own);
        }
        """;

    [Fact]
    public Task Only_constants_that_travel_and_depend_on_the_process_are_errors() =>
        AnalyzedSource.ExpectFindingsAsync(Source, new VaryingConstants(), VaryingConstants.Code);
}
