using System.Security.Cryptography;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens.Mechanisms;
using OwnMechanism;
using Xunit;

namespace Mommie.Cli.Tests.Clusters;

/// <summary>A mechanism that a deployment describes and a class makes: tried by itself, and with replicas that run.</summary>
[Integration]
public sealed class OwnMechanismTests
{
    private static string Deployment => Repository.PathOf("samples", "OwnMechanism", "short.deploy");

    private static string Program => Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackupByzantine.mommie");

    [Fact]
    public void The_sample_does_what_a_code_has_to_do() =>
        Assert.Empty(MechanismTrial.ProblemsOf<ShortCode>(PlanKeys.Pair));

    [Theory]
    [Long]
    [InlineData("HMAC-SHA1")]
    [InlineData("HMAC-SHA256")]
    [InlineData("HMAC-SHA512")]
    [InlineData("KEYED-BLAKE2b")]
    [InlineData("GROUP-HMAC-SHA256")]
    [InlineData("RSA")]
    [InlineData("ECDSA-P256")]
    [InlineData("ED25519")]
    public void So_does_the_catalogue(string mechanism) => Assert.Empty(MechanismTrial.ProblemsOf(mechanism));

    [Fact]
    public void A_code_that_says_nothing_of_the_text_is_found_out()
    {
        var problems = MechanismTrial.ProblemsOf<Stamp>(PlanKeys.Pair);
        Assert.Contains("a token is still accepted with another record", problems);
        Assert.Contains("the token of one statement is accepted for another", problems);
        Assert.Contains("a token is accepted in another epoch, deployment or program with the same keys", problems);
    }

    [Fact]
    public void A_code_that_everybody_can_make_is_found_out() =>
        Assert.Contains(
            "a token forged by another principal is accepted as the issuer's",
            MechanismTrial.ProblemsOf<Checksum>(PlanKeys.Pair)
        );

    [Fact]
    [Long]
    public void Replicas_run_with_it()
    {
        string[] run = ["run", Program, "--deployment", Deployment, "--requests", "60"];
        var missing = Tool.Run([.. run, "--mechanisms", "nowhere.dll"]);
        Assert.Equal(ExitCode.Input, missing.Code);
        Assert.Contains("MOM6010", missing.Output + missing.Error);
        var result = Tool.Run([.. run, "--mechanisms", typeof(ShortCode).Assembly.Location]);
        Assert.True(result.Code == ExitCode.Ok, result.Output + result.Error);
        Assert.Contains("SHORT-HMAC", result.Output);
    }

    /// <summary>Always the same token.</summary>
    public sealed class Stamp : TokenMechanism
    {
        /// <inheritdoc/>
        public override int TokenSize => 16;

        /// <inheritdoc/>
        public override (byte[] Secret, byte[]? Public) NewKey() => (RandomNumberGenerator.GetBytes(16), null);

        /// <inheritdoc/>
        public override TokenKey Open(byte[]? secret, byte[]? shown) => new Key(_ => secret!);
    }

    /// <summary>A hash without a key.</summary>
    public sealed class Checksum : TokenMechanism
    {
        /// <inheritdoc/>
        public override int TokenSize => 32;

        /// <inheritdoc/>
        public override (byte[] Secret, byte[]? Public) NewKey() => (RandomNumberGenerator.GetBytes(16), null);

        /// <inheritdoc/>
        public override TokenKey Open(byte[]? secret, byte[]? shown) => new Key(SHA256.HashData);
    }

    private sealed class Key(Func<byte[], byte[]> code) : TokenKey
    {
        public override void Make(ReadOnlySpan<byte> context, ReadOnlySpan<byte> text, Span<byte> token) =>
            code([.. context, .. text]).CopyTo(token);

        public override void Dispose() { }

        protected override bool IsGood(ReadOnlySpan<byte> context, ReadOnlySpan<byte> text, ReadOnlySpan<byte> token) =>
            token.SequenceEqual(code([.. context, .. text]));
    }
}
