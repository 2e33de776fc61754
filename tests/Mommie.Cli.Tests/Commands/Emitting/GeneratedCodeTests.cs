using Mommie.Api;
using Mommie.Cli.Tests.Deploying;
using Mommie.Runtime;
using Mommie.Testing;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Emitting;

/// <summary>What the generator says of bodies, and what strict projects say of its code.</summary>
public sealed class GeneratedCodeTests : IDisposable
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <TargetFramework>net11.0</TargetFramework>
            <Nullable>enable</Nullable>
            <AnalysisLevel>latest-all</AnalysisLevel>
            <GenerateDocumentationFile>true</GenerateDocumentationFile>
            <TreatWarningsAsErrors>true</TreatWarningsAsErrors>
            <!-- Call is a keyword of Visual Basic. -->
            <NoWarn>$(NoWarn);CA1716</NoWarn>
          </PropertyGroup>
          <ItemGroup><Reference Include="RUNTIME" /></ItemGroup>
        </Project>
        """;

    // Names that the runtime has, too.
    private const string Taken = """
        PROGRAM Taken
        ROLE T N;
        TYPE Call;
        TYPE Named;
        TYPE Pure;
        TYPE Read;
        TYPE Restore;
        TYPE State;
        TYPE TellCalls;
        EXTERN State play(Call c, Named n, Pure p, Read r, Restore s, TellCalls t);
        EXTERN State state(State s);
        NODE T IN N {
          INPUT go(Call c, Named n, Pure p, Read r, Restore s, TellCalls t);
          OUTPUT gone(State s);
          TRANSITION Go ON go(c, n, p, r, s, t)
          @@{
            State x <- play(c, n, p, r, s, t);
            State y <- state(x);
            EMIT gone(y);
          @@}
        }
        """;

    private const string Quorums =
        "[q N >= 2, ME, NOONE] M {{ n == *ns; }} ANDWHEN [r N == 2, ME, NOONE] M {{ n == 0; }}";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    // The analyzers take seconds for each program. PBFT uses most of the language.
    [Fact]
    [Long]
    public void A_strict_library_has_nothing_to_say_of_generated_code()
    {
        var pbft = Repository.PathOf("specs", "Pbft", "Pbft.mommie");
        Write(scratch.Write("Taken.mommie", Taken), "Taken");
        Write(pbft, "ByHand", "Replica.Execute", "Client.Submit");
        Add("Asserted", AssertionEmitter.Emit(new(pbft, File.ReadAllText(pbft)), "Asserted"));
        BuildStrictly();
    }

    [Fact]
    [Long]
    [Campaign(Campaigns.Commands)]
    public void Nor_has_it_of_the_nodes_of_specs() => Seeded.Sample(SpecCorpus.All, count: 1, path =>
        {
            Write(path, "Whole");
            BuildStrictly();
            Directory.Delete(scratch.PathOf("Whole"), recursive: true);
        });

    [Theory]
    [InlineData("V v <- f(m.n); seen[m.n] <- v;", "")]
    [InlineData("x <- seen[m.n]; V v <- f(m.n);", "")]
    [InlineData("V v <- f(m.n); x <- seen[m.n];", "seen[m.n] may be undefined after the call to f")]
    [InlineData("V v <- f(m.n); IF (m.n IN DOMAIN(seen)) { x <- seen[m.n]; }", "")]
    [InlineData("V v <- f(m.n); seen[m.n] <- v; x <- seen[m.n];", "")]
    [InlineData("V v <- f(m.n); seen <- MAP{}; x <- seen[m.n];", "seen[m.n] may be undefined after the call to f")]
    [InlineData("V v <- f(m.n); n <- n + 1;", "")]
    [InlineData("V v <- f(m.n); n <- n + m.n;", "n + m.n may be undefined after the call to f")]
    [InlineData("V v <- f(m.n); IF (m.n < 9) { n <- n + m.n; }", "")]
    [InlineData("V v <- f(m.n); n <- 8 / m.n;", "8 / m.n may be undefined after the call to f")]
    [InlineData("V v <- f(m.n); n <- 8 / size;", "")]
    [InlineData("V v <- f(m.n); n <- half(m.n);", "half(m.n) may be undefined after the call to f")]
    [InlineData("V v <- f(m.n); n <- MAX({ n, m.n });", "")]
    [InlineData("V v <- f(m.n); n <- MAX(DOMAIN(seen));", "MAX(DOMAIN(seen)) may be undefined after the call to f")]
    [InlineData("V v <- f(m.n); n <- last[p];", "")]
    [InlineData("FOREACH (i IN N) { n <- 8 / n; V v <- f(n); }", "8 / n may be undefined after the call to f")]
    [InlineData("FOREACH (i IN q) { V v <- f(ns[i]); }", "")]
    [InlineData("FOREACH (i IN r) { V v <- f(ns[i]); }", "ns[i] may be undefined after the call to f")]
    public void A_body_that_may_fail_after_a_call_is_warned_of(string body, string warning)
    {
        var text = $$"""
            PROGRAM Late
            ROLE T N;
            CONST Int size;
            ASSUME size > 0;
            FAULTS { N BYZANTINE; }
            TYPE V;
            EXTERN V f(Int i);
            RECORD M { Int n; }
            FUNCTION Int half(Int i) = 8 / i;
            NODE T IN N {
              VAR Int n <- 0;
              VAR MAP<Int, V> seen <- MAP{};
              VAR MAP<T, Int> last <- MAP{ i: 0 | i IN N };
              VAR OPTION<V> kept <- NIL;
              TRANSITION Take WHEN [p N == 1, ME, NOONE] M m ANDWHEN {{Quorums}}
              @@{
                {{body.Replace("x <- seen[m.n]", "kept <- SOME(seen[m.n])")}}
              @@}
            }
            """;
        var generated = NodeGenerator.Generate(new("late.mommie", text), null, []);
        Assert.NotEmpty(generated.Files);
        var found = generated.Diagnostics.Where(d => d.Code == "MOM5105").ToList();
        Assert.Equal(warning == "" ? 0 : 1, found.Count);
        Assert.All(found, d => Assert.Contains(warning, d.Message));
        Assert.All(found, d => Assert.Equal(17, d.Span.StartLine));
    }

    private void BuildStrictly()
    {
        scratch.Write("Library.csproj", Project.Replace("RUNTIME", typeof(Principal).Assembly.Location));
        scratch.Write(".editorconfig", "root = true\n[*.cs]\ngenerated_code = false\n");
        string[] build = ["build", "--nologo", "-v:q", "-tl:off", "-nodeReuse:false"];
        var (code, output) = ExternalCommand.Run(scratch.Root, "dotnet", build);
        Assert.True(code == 0, output);
    }

    private void Write(string path, string space, params string[] byHand)
    {
        var generated = NodeGenerator.Generate(new(path, ProgramFile.text(path)), space, byHand);

        // Stored services name RaftService's hash, so its text cannot follow the warnings.
        Assert.Equal(
            Path.GetFileName(path) == "RaftService.mommie" ? ["termAt(cut)", "s.last[c]"] : [],
            generated.Diagnostics.Where(d => d.Code == "MOM5105").Select(d => d.Message.Split(' ')[0])
        );
        Add(space, generated);
    }

    private void Add(string folder, EmitReport generated)
    {
        Assert.NotEmpty(generated.Files);
        foreach (var file in generated.Files)
            scratch.Write(Path.Combine(folder, file.Name), file.Text);
    }
}
