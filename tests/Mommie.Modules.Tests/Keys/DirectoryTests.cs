using Mommie.Modules.Tests.Tokens;
using Mommie.Runtime;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Xunit;
using static Mommie.Modules.Tests.Tokens.Deployments;

namespace Mommie.Modules.Tests.Keys;

/// <summary>The directories that principals start with.</summary>
public sealed class DirectoryTests : IDisposable
{
    private static readonly Plan Mixed = PlanOf(
        [Line("c r1 r2 r3", "c r1 r2 r3", "HMAC-SHA256"), Line("d", "r1 r2", "GROUP-HMAC-SHA256")],
        [Line("c", "r1 r2 r3", "ED25519", "ECDSA-P256")]
    ) with
    {
        Channels = [new("TLS", ["c"], ["r1"])],
    };

    private readonly string place = Directory.CreateTempSubdirectory("mommie-keys-").FullName;

    private string Keys => Path.Combine(place, "keys");

    public void Dispose() => Directory.Delete(place, true);

    [Fact]
    public void Principals_talk_with_the_keys_of_their_directories()
    {
        Assert.Null(KeyDirectories.Create(Mixed, Keys));
        using var c = Open("c");
        using var r1 = Open("r1");
        using var client = new Notary(c.Plan, RecordTypes, "c", c.Keys);
        using var replica = new Notary(r1.Plan, RecordTypes, "r1", r1.Keys);
        var message = new System.Buffers.ArrayBufferWriter<byte>();
        client.Seal(Said("c", "r1", Set("r2")), [], new("r1"), message);
        Assert.Null(replica.Open(message.WrittenSpan, null, new List<OpenedStatement>()));
    }

    [Fact]
    public void Each_has_its_own_secrets_and_the_public_keys_of_others_and_nothing_else()
    {
        Assert.Null(KeyDirectories.Create(Mixed, Keys));
        Assert.Equal(["c", "d", "r1", "r2", "r3"], Under(Keys, "*").Order(StringComparer.Ordinal));
        Assert.Equal(
            [
                ".gitignore",
                "plan.json",
                "public/authority.crt",
                "public/channel.crt",
                "secret/ECDSA-P256.c.pem",
                "secret/ED25519.c.pem",
                "secret/HMAC-SHA256.c.r1.key",
                "secret/HMAC-SHA256.c.r2.key",
                "secret/HMAC-SHA256.c.r3.key",
                "secret/channel.key",
                "secret/watermark.key",
            ],
            Files("c")
        );
        var onlooker = Files("d")[1..];
        Assert.Equal(["plan.json", "public/ECDSA-P256.c.pem", "public/ED25519.c.pem"], onlooker[..3]);
        Assert.StartsWith("secret/GROUP-HMAC-SHA256.", Assert.Single(onlooker[3..^1]));
        Assert.Equal("secret/watermark.key", onlooker[^1]);

        foreach (var secret in Directory.EnumerateFiles(Path.Combine(Keys, "c", "secret")))
        {
            if (!OperatingSystem.IsWindows())
            {
                Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(secret));
            }
        }
    }

    [Fact]
    public void Keys_are_replaced_only_where_that_was_asked_for_and_then_all_of_them()
    {
        Assert.Null(KeyDirectories.Create(Mixed, Keys));
        using var before = Open("c");
        Assert.Contains("already exists", KeyDirectories.Create(Mixed, Keys));
        Assert.Null(KeyDirectories.Create(Mixed, Keys, true));
        using var after = Open("c");
        Assert.NotEqual(before.Plan.Epoch, after.Plan.Epoch);
        Assert.Equal(["keys"], Under(place, "*"));

        // Anything else that is there is nobody's to delete.
        File.WriteAllText(Path.Combine(Keys, "notes"), "mine");
        Assert.Contains("notes", KeyDirectories.Create(Mixed, Keys, true));
        Assert.Equal("mine", File.ReadAllText(Path.Combine(Keys, "notes")));
    }

    [Fact]
    public void An_empty_volume_behind_a_link_is_filled_and_not_replaced()
    {
        var volume = Path.Combine(place, "volume");
        Directory.CreateDirectory(Path.Combine(volume, "lost+found"));
        Directory.CreateSymbolicLink(Keys, volume);
        Assert.Null(KeyDirectories.Create(Mixed, Keys));
        Assert.Equal(volume, new DirectoryInfo(Keys).LinkTarget);
        Assert.Equal(
            Mixed.Principals.Select(p => p.Name).Append("lost+found").Order(),
            Directory.GetFileSystemEntries(volume).Select(Path.GetFileName).Order()
        );
    }

    [Fact]
    public void A_directory_is_started_once()
    {
        Assert.Null(KeyDirectories.Create(Mixed, Keys));
        using var first = Open("r1");
        Assert.Equal(["r1", "r2", "r3"], NodeDirectory.Unused(Keys, "Replica"));
        Assert.Null(first.Begin());
        Assert.Equal(["r2", "r3"], NodeDirectory.Unused(Keys, "Replica"));
        Assert.Empty(NodeDirectory.Unused(Keys, "Nobody"));
        Assert.Empty(NodeDirectory.Unused(Path.Combine(place, "nowhere"), "Replica"));
        using var again = Open("r1");
        Assert.Contains("could contradict them", again.Begin());
        using var other = Open("r2");
        Assert.Null(other.Begin());
    }

    [Theory]
    [InlineData("plan.json", "\"f\": \"1\"", "\"f\": \"2\"", "changed after its keys were made")]
    [InlineData("plan.json", "\"format\": 1", "\"format\": 2", "format 2")]
    [InlineData("plan.json", "\"format\": 1", "\"colour\": 1", "is not a valid plan")]
    [InlineData("plan.json", "ED25519", "TTP(z)", "TTP(z)")]
    [InlineData("plan.json", "{", "[", "is not a valid plan")]
    [InlineData("plan.json", "\"members\": [", "\"members\": [ null,", "null")]
    [InlineData("plan.json", "\"f\": \"1\"", "\"f\": null", "null")]
    [InlineData("secret/HMAC-SHA256.c.r1.key", "=", "!", "cannot be read")]
    [InlineData("secret/HMAC-SHA256.c.r1.key", "", null, "Could not find file")]
    [InlineData("secret/ED25519.c.pem", "PRIVATE", "PUBLIC", "cannot be read")]
    [InlineData("public/authority.crt", "CERTIFICATE", "NOTHING", "cannot be read")]
    public void What_is_wrong_is_said_with_its_file(string file, string was, string? becomes, string expected)
    {
        Assert.Null(KeyDirectories.Create(Mixed, Keys));
        var path = Path.Combine(Keys, "c", file);
        if (becomes is null)
        {
            File.Delete(path);
        }
        else
        {
            var text = File.ReadAllText(path);
            Assert.Contains(was, text);
            File.WriteAllText(path, text.Replace(was, becomes));
        }

        Assert.False(NodeDirectory.Open(Keys, "c", out _, out var error));
        Assert.Contains(expected, error);
        Assert.Contains(Path.GetFileName(file), error);
    }

    [Fact]
    public void Addresses_may_be_changed()
    {
        Assert.Null(KeyDirectories.Create(Mixed, Keys));
        var path = Path.Combine(Keys, "c", "plan.json");
        Assert.True(PlanText.TryRead(File.ReadAllBytes(path), out var plan, out _));
        var moved = plan with { Principals = [.. plan.Principals.Select(p => p with { Address = "localhost:1" })] };
        File.WriteAllBytes(path, PlanText.Write(moved));
        using var directory = Open("c");
        Assert.All(directory.Plan.Principals, p => Assert.Equal("localhost:1", p.Address));
    }

    [Fact]
    public void Certificates_say_who_is_at_the_other_end()
    {
        Assert.Null(KeyDirectories.Create(Mixed, Keys));
        using var c = Open("c");
        using var r1 = Open("r1");
        using var r2 = Open("r2");
        Assert.Null(r2.Channel);
        Assert.Equal(new Principal("c"), r1.Channel!.Recognise(c.Channel!.Certificate));
        Assert.True(c.Channel.Certificate.HasPrivateKey);

        var others = Path.Combine(place, "others");
        Assert.Null(KeyDirectories.Create(Mixed, others));
        Assert.True(NodeDirectory.Open(Path.Combine(others, "c"), "c", out var stranger, out _));
        Assert.Null(r1.Channel.Recognise(stranger.Channel!.Certificate));
        stranger.Dispose();
    }

    [Fact]
    public void A_plan_that_nodes_cannot_run_with_gets_no_keys()
    {
        var party = Line("c", "r1", "ED25519") with { Mechanisms = [new("TTP(d)", PlanKeys.Issuer, null)] };
        Assert.Contains("TTP(d)", KeyDirectories.Create(PlanOf([party], []), Keys));
        Assert.Contains("../c", KeyDirectories.Create(Mixed with { Principals = [new("../c", null, null)] }, Keys));
        Assert.False(Directory.Exists(Keys));
    }

    private static IEnumerable<string> Under(string directory, string pattern) =>
        Directory.EnumerateFileSystemEntries(directory, pattern).Select(e => Path.GetFileName(e));

    private NodeDirectory Open(string name)
    {
        Assert.True(NodeDirectory.Open(Keys, name, out var directory, out var error), error);
        return directory;
    }

    private string[] Files(string name) =>
        [
            .. Directory
                .EnumerateFiles(Path.Combine(Keys, name), "*", SearchOption.AllDirectories)
                .Select(f => Path.GetRelativePath(Path.Combine(Keys, name), f).Replace('\\', '/'))
                .Order(StringComparer.Ordinal),
        ];
}
