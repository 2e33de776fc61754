using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Mommie.Api;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>
/// Emitted C# compiles without warnings whatever a program calls things. The campaign tries every identifier of emitted code and
/// every member of its base classes in every position.
/// </summary>
[Integration]
public sealed class NameCollisionTests
{
    private const string Template = """
        PROGRAM P
        ROLE Srv S;
        CONST Int lim;
        ASSUME lim > 0;
        DURATION dur;
        TYPE Blob;
        ENUM Hue { RED, BLUE }
        RECORD Msg { Int aa; SET<Int> bb; }
        EXTERN Hue paint(Blob bl);
        EXTERN PURE OPTION<SET<Int>> some(Int ii);
        FUNCTION Int twice(Int ii) = LET jj = ii : jj * 2;
        /*program*/
        NODE Srv IN S {
          VAR Hue tint <- RED;
          VAR OPTION<SEQ<Int>> opt <- SOME(SEQ{ twice(1) / lim });
          VAR MAP<Int, Int> tab <- MAP{ 1: LET jj = 1 : jj };
          VAR Int cnt <- 0;
          INPUT go(Msg mm, Hue hh);
          OUTPUT done(Int ii);
          FUNCTION Int next() = twice(cnt);
          INIT @@{ IF (KNOWN [S >= 1, ME, NOONE] Msg) { cnt <- next(); } @@}
          TRANSITION Idle WHERE cnt > 9 AFTER dur @@{ EMIT done(cnt); @@}
          TRANSITION Go ON go(mm, hh) @@{ PUBLISH [ME, S, S] mm; @@}
          TRANSITION Agree WHEN [qq S >= 1, ME, NOONE] Msg mm {{ bb == *; }} FOR Int kk IN 0 .. 1 WHERE 1 / kk > 0 && mm.aa > cnt
            @@{ cnt <- next(); @@}
          TRANSITION Hear WHEN [ss S == 1, ME, NOONE] Msg mm @@{ RETIRE [ss, ME, NOONE] Msg; @@}
          /*node*/
        }
        INVARIANT Inv : FORALL ss IN S : ss.tint == RED
        """;

    private static readonly Lazy<MetadataReference[]> References = new(() =>
        [
            .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!)
                .Split(Path.PathSeparator)
                .Where(path => Regex.IsMatch(Path.GetFileName(path), @"^(System\.|Mommie\.(Runtime|Simulation)\.dll)"))
                .Select(path => MetadataReference.CreateFromFile(path)),
        ]
    );

    // In the declarations, $ stands for the name, ~ for the name in camel case, and # for a number.
    public static TheoryData<string, string, string> Positions =>
        new()
        {
            { "Hash Use", "TYPE $; EXTERN PURE $ ~(Int ii);", "" },
            { "Exception ArgumentException StatementTable RecordName Equals var field", "RECORD $ { Int aa; }", "" },
            { "Role Line State Monitoring", "ENUM $ { A# } EXTERN $ x#();", "VAR $ v# <- A#;" },
            { "Program Types Judge Formats formats PFormats Application", "ROLE $ S#; NODE $ IN S# { }", "" },
            { "example saved hue option value witness assertions srvCore onGoCalls pFunctions", "", "VAR Int $ <- 0;" },
            { "commit begin calls published outputs at assert require", "", "VAR Int $ <- 0;" },
            { "perform assigned wasAssigned emit pOutline", "", "VAR Int $ <- 0;" },
            { "pConstants argumentNullException", "CONST Int $;", "" },
            { "pFunctions", "FUNCTION Int $() = 1;", "" },
            { "srvFunctions pFunctions", "", "FUNCTION Int $() = 1;" },
            { "option pStandIn pExternRecorder", "EXTERN Int $();", "" },
            { "sample Application Emit", "EXTERN Int x#(Int $);", "OUTPUT o#(Int $);" },
            { "bbFormat", "RECORD R# { SET<Int> bb; Int $; }", "" },
            {
                "given1 quorum1 eachKk Body",
                "",
                "TRANSITION T# WHEN [qq S >= 1, ME, NOONE] Msg $ FOR Int kk IN 0 .. 1 WHERE $.aa / kk > next() @@{ cnt <- twice($.aa); @@}"
            },
            {
                "said",
                "RECORD R# { }",
                "TRANSITION T# WHEN [_, ME, NOONE] R# WHERE EXISTS $ IN S : $ == ME @@{ PUBLISH [ME, S, S] R#(); @@}"
            },
        };

    [Theory]
    [MemberData(nameof(Positions))]
    public void Declarations_may_have_the_names_of_emitted_code(string names, string inProgram, string inNode) =>
        Declare(names.Split(' '), inProgram, inNode);

    [Fact]
    [Long]
    [Campaign(Campaigns.Fuzz)]
    public void They_may_have_every_name_of_it() =>
        Seeded.Sample(Positions.Select(row => row.Data), count: 13, row =>
            Declare(row.Item1.Split(' ').Union(EmittedNames()), row.Item2, row.Item3)
        );

    [Fact]
    public void A_type_may_have_the_name_of_any_contextual_keyword() =>
        Declare(
            SyntaxFacts.GetContextualKeywordKinds().Select(SyntaxFacts.GetText).Where(word => word != "_"),
            "RECORD $ { Int aa; }",
            "VAR $ v# <- $(0); INPUT i#($ x#);"
        );

    [Fact]
    public void A_program_may_have_the_name_of_a_runtime_type() =>
        AssertCompiles(Template.Replace("PROGRAM P", "PROGRAM Principal"));

    private static void Declare(IEnumerable<string> all, string inProgram, string inNode)
    {
        if (inProgram.Contains('~'))
            all = all.Where(name => char.IsUpper(name[0]) && !Identifiers(Template).Contains(CamelCase(name)));
        string Each(string declaration) =>
            string.Join(
                '\n',
                all.Select(
                    (name, i) => declaration.Replace("$", name).Replace("~", CamelCase(name)).Replace("#", $"_{i}")
                )
            );

        AssertCompiles(Template.Replace("/*program*/", Each(inProgram)).Replace("/*node*/", Each(inNode)));
    }

    private static string CamelCase(string name) => char.ToLowerInvariant(name[0]) + name[1..];

    private static IEnumerable<string> Identifiers(string text) =>
        SyntaxFactory
            .ParseTokens(text)
            .Where(token => token.IsKind(SyntaxKind.IdentifierToken))
            .Select(token => token.ValueText);

    private static List<string> EmittedNames() =>
        [
            .. Emissions(Template)
                .SelectMany(emission => emission.Files)
                .SelectMany(file => Identifiers(file.Text))
                .Concat(
                    new[] { typeof(NodeCore), typeof(StandIn) }
                        .SelectMany(type => type.GetMembers())
                        .Select(member => member.Name)
                )
                .Concat(["Clone", "Deconstruct", "EqualityContract", "PrintMembers"])
                .Where(name => Regex.IsMatch(name, "^[A-Za-z]+[a-z][0-9]?$"))
                // The last two name the namespaces of this test.
                .Except([.. Identifiers(Template), "Bool", "String", "ByHand", "Asserts"]),
        ];

    private static EmitReport[] Emissions(string text)
    {
        var source = new SourceText("test.mommie", text);
        var space = Verifier.ProgramName(source);
        return
        [
            NodeGenerator.GenerateSimulated(source),
            NodeGenerator.Generate(source, space + ".ByHand", ["Srv.Go"]),
            AssertionEmitter.Emit(source, space + ".Asserts"),
        ];
    }

    private static void AssertCompiles(string text)
    {
        var emissions = Emissions(text);
        foreach (var emission in emissions)
        {
            Assert.True(emission.Files.Count > 0, string.Join('\n', emission.Diagnostics.Select(d => d.Message)));
            Assert.Distinct(emission.Files.Select(file => file.Name), StringComparer.OrdinalIgnoreCase);
        }

        var trees = emissions
            .SelectMany(e => e.Files)
            .Select(file => CSharpSyntaxTree.ParseText(file.Text, new(LanguageVersion.Latest), file.Name));
        var problems = CSharpCompilation
            .Create("Names", trees, References.Value, new(OutputKind.DynamicallyLinkedLibrary))
            .GetDiagnostics(TestContext.Current.CancellationToken)
            .Where(d => d.Severity >= DiagnosticSeverity.Warning)
            .ToList();
        Assert.True(problems.Count == 0, string.Join('\n', problems.Take(30)));
    }
}
