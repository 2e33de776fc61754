using System.Text;
using Mommie.Api;
using Mommie.Tooling;
using Mommie.Tooling.Input;
using Xunit;

namespace Mommie.Cli.Tests.Input;

/// <summary>Commands take a program of several files, point into the right one, and notice an edit of any.</summary>
public sealed class ImportTests : IDisposable
{
    private static readonly string Module = Programs.Counter("").Replace("PROGRAM Counter", "MODULE Counting");

    private readonly Scratch scratch = new();
    private readonly string module;
    private readonly string program;

    public ImportTests()
    {
        module = scratch.Write("lib/Counting.mommie", Module);
        program = WriteProgram(Programs.Holding);
    }

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("Missing.mommie", "MOM2020: cannot import \"Missing.mommie\": there is no such file")]
    [InlineData("lib", "MOM2020: cannot import \"lib\": it is a directory")]
    [InlineData("", "MOM2020: cannot import \"\": the path is empty")]
    [InlineData("-", "MOM2020: cannot import \"-\": there is no such file")]
    [InlineData("/Counting.mommie", "MOM2020: cannot import \"/Counting.mommie\": the path is absolute")]
    [InlineData("Latin.mommie", "MOM2020: cannot import \"Latin.mommie\": expected UTF-8 text")]
    [InlineData("large.txt", "MOM2020: cannot import \"large.txt\": expected a file of at most 16 MB")]
    [InlineData("lib/../Counter.mommie", "MOM2021: the imports form a cycle")]
    public void A_bad_import_is_one_error(string path, string error)
    {
        File.WriteAllBytes(scratch.PathOf("Latin.mommie"), [.. "MODULE M // caf"u8, 0xE9, 10]);
        using (var large = File.Create(scratch.PathOf("large.txt")))
            large.SetLength(17_000_000);
        WriteProgram($"IMPORT \"{path}\";\n{Programs.Holding}");

        var line = Assert.Single(Errors(program));
        Assert.StartsWith($"{program}(3,8,", line);
        Assert.Contains(error, line);
    }

    [Theory]
    [InlineData(@"lib\Counting.mommie", "contains a backslash", "\"lib/Counting.mommie\"")]
    [InlineData(@"C:\lib\Counting.mommie", "the path is absolute", "Give a path relative")]
    [InlineData("lib/counting.mommie", "letter case", "Write \"lib/Counting.mommie\"")]
    [InlineData("./LIB/COUNTING.mommie", "letter case", "Write \"./lib/Counting.mommie\"")]
    [InlineData("lib/Counting", "no such file", "Include the extension: \"lib/Counting.mommie\"")]
    [InlineData("library/Counting.mommie", "no directory \"library\"", "Give a path relative")]
    [InlineData("Latin.mommie/Counting.mommie", "\"Latin.mommie\" is a file, not a directory", "Give a path relative")]
    [InlineData("lib", "it is a directory", "Import each file")]
    [InlineData("Latin.mommie", "found the byte 0xE9", "Save the file as UTF-8")]
    [InlineData("Broken.mommie", "broken symbolic link to \"Gone.mommie\"", "Repair the link")]
    public void A_failed_import_names_its_cause_and_its_fix(string path, string cause, string fix)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "needs symbolic links and case-sensitive names");
        File.WriteAllBytes(scratch.PathOf("Latin.mommie"), [.. "MODULE M // caf"u8, 0xE9, 10]);
        File.CreateSymbolicLink(scratch.PathOf("Broken.mommie"), "Gone.mommie");
        WriteProgram($"IMPORT \"{path}\";");

        var error = Assert.Single(TlaEmitter.Emit(Read(), []).Diagnostics);
        Assert.Contains(cause, error.Message);
        Assert.Contains(fix, error.Mend);
    }

    [Fact]
    public void An_import_without_permission_says_so()
    {
        var whole = ImportReader.Complete(new(program, File.ReadAllText(program)), _ =>
            throw new UnauthorizedAccessException()
        );
        var error = Assert.Single(TlaEmitter.Emit(whole, []).Diagnostics);
        Assert.EndsWith("access is denied", error.Message);
        Assert.Contains("permission", error.Mend);
    }

    [Fact]
    public void A_file_is_imported_once_however_it_is_spelled()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "symbolic links need a privilege");
        Directory.CreateSymbolicLink(scratch.PathOf("alias"), "lib");
        File.CreateSymbolicLink(scratch.PathOf("Linked.mommie"), "lib/Again.mommie");
        scratch.Write("lib/Again.mommie", "MODULE Again\nIMPORT \"Counting.mommie\";\n");
        WriteProgram("IMPORT \"alias/Counting.mommie\"; IMPORT \"./lib//Counting.mommie\"; IMPORT \"Linked.mommie\";");
        Assert.Empty(Errors(program));
        Assert.Equal(3, Read().Files.Count);

        File.CreateSymbolicLink(scratch.PathOf("Loop.mommie"), "Loop.mommie");
        WriteProgram("IMPORT \"Loop.mommie\";");
        Assert.Contains("its symbolic links form a loop", Assert.Single(Errors(program)));
    }

    [Fact]
    public void An_import_may_have_any_encoding_and_line_ends()
    {
        File.WriteAllText(module, Module.ReplaceLineEndings("\r"), Encoding.Unicode);
        var whole = Programs.Counter("") + Programs.Holding;
        Assert.Equal(Planner.ProgramHash(new("Whole.mommie", whole)), Planner.ProgramHash(Read()));
    }

    [Fact]
    public void Standard_input_imports_from_the_current_directory()
    {
        var path = Path.GetRelativePath(".", module).Replace('\\', '/');
        var text = $"PROGRAM Counter\nIMPORT \"{path}\";\n{Programs.Holding}\n";
        Assert.Equal(ExitCode.Ok, Tool.RunWith(text, "verify", "-").Code);
    }

    [Fact]
    public void A_program_whose_imports_were_not_read_is_refused() =>
        Assert.Equal(
            "MOM2020",
            Assert.Single(TlaEmitter.Emit(new(program, File.ReadAllText(program)), []).Diagnostics).Code
        );

    [Fact]
    public void A_module_is_no_program_but_can_be_formatted()
    {
        Assert.Contains("MOM2026", Assert.Single(Errors(module)));
        Assert.Equal(ExitCode.Ok, Tool.Run("fmt", module, program).Code);
        Assert.Empty(Errors(program));
    }

    [Fact]
    public void An_error_shows_the_imported_line_and_its_fix_is_tried_there()
    {
        File.WriteAllText(module, Module.Replace("count + 1", "cuont + 1"));
        Assert.Contains("count <- cuont + 1;", Tool.Run("verify", program).Output);
        var fix = Assert.Single(Assert.Single(TlaEmitter.Emit(Read(), []).Diagnostics).Fixes);
        Assert.Equal((module, 11, "count"), (fix.Span.File, fix.Span.StartLine, fix.Text));
    }

    [Fact]
    public void A_clash_names_both_files()
    {
        WriteProgram("RECORD Count { }");
        var error = Assert.Single(TlaEmitter.Emit(Read(), []).Diagnostics, d => d.Severity == Severity.Error);
        Assert.Equal((program, module), (error.Span.File, Assert.Single(error.Related).Span.File));
    }

    [Fact]
    public void A_captured_binder_is_a_gap_that_strict_commands_do_not_pass_even_if_stated()
    {
        File.AppendAllText(module, "\nINVARIANT Sane : FORALL [sender, _, _] Count c : c.value >= 0\n");
        WriteProgram("");
        Assert.Equal(ExitCode.Ok, Tool.Run("verify", program, "--strict").Code);

        WriteProgram("CONST Node sender;\nOVERRIDE MODEL small { N = { a, b }; sender = a; }");
        var lenient = Tool.Run("verify", program);
        Assert.Equal(ExitCode.Undecided, lenient.Code);
        Assert.Matches(@"warning MOM2909: declaring 'sender' as a CONST .* of lib/Counting\.mommie", lenient.Output);
        File.AppendAllText(program, "\nEXPECT CAPTURED sender;");
        Assert.Equal(ExitCode.Undecided, Tool.Run("verify", program, "--strict").Code);
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", scratch.Root, "--update").Code);
        Assert.Contains("error MOM2909", Tool.Run("gate", scratch.Root, "--strict").Output);
    }

    [Fact]
    public void A_trace_names_the_file_of_a_step_and_notices_its_edit()
    {
        WriteProgram(Programs.Failing);
        var (traces, pages) = (scratch.PathOf("traces"), scratch.PathOf("pages"));
        Assert.Contains(
            $"line 7 of {module}",
            Tool.Run("verify", program, "--verbose", "--trace", traces, "--html", pages).Output
        );
        Assert.Contains("PUBLISH [ME, N, NOONE]", File.ReadAllText(Directory.GetFiles(pages).Single()));
        Assert.Contains("Counting.mommie\"", Tool.Run("verify", program, "--format", "json").Output);

        var trace = Directory.GetFiles(traces).Single();
        Assert.DoesNotContain("MOM4103", Tool.Run("replay", program, trace).Output);
        File.AppendAllText(module, "// edited\n");
        Assert.Contains("MOM4103", Tool.Run("replay", program, trace).Output);
    }

    [Theory]
    [InlineData("emit-tla")]
    [InlineData("generate")]
    [InlineData("emit-asserts")]
    public void Generated_text_names_the_imported_file_from_the_programs_directory(string command)
    {
        var folder = scratch.PathOf("out");
        Assert.Equal(ExitCode.Ok, Tool.Run(command, program, "-o", folder).Code);
        var text = string.Concat(Directory.GetFiles(folder).Select(File.ReadAllText));
        Assert.Matches(@"[ (]lib/Counting\.mommie:(7|10)\b", text);
        Assert.DoesNotMatch(@"Counter\.mommie:(7|10)\b", text);
    }

    [Fact]
    [Integration]
    public void A_cached_proof_survives_neither_an_edit_nor_an_override()
    {
        const string Claim = "INVARIANT Natural : FORALL n IN N : n.count >= 0";
        var cache = scratch.PathOf("cache");
        WriteProgram(Claim);
        scratch.Write("Counter.proof", "PROOF OF Counter\nLEMMA Same : FORALL n IN N : n.count > -1\n");
        Assert.Equal(ExitCode.Ok, Prove());
        Assert.NotEmpty(Directory.GetFiles(cache, "*", SearchOption.AllDirectories));

        File.WriteAllText(module, Module.Replace("count + 1", "count - 1"));
        Assert.Equal(ExitCode.Refuted, Prove());
        File.WriteAllText(module, Module);
        WriteProgram($"NODE Node IN N {{ \nOVERRIDE VAR Int count <- -1; }}\n{Claim}");
        Assert.Equal(ExitCode.Refuted, Prove());

        ExitCode Prove() =>
            Tool.RunIn(
                new Terminal { Variable = name => name == "XDG_CACHE_HOME" ? cache : null },
                "prove",
                program
            ).Code;
    }

    [Fact]
    public void The_gate_guards_a_module_through_the_programs_that_import_it()
    {
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", scratch.Root, "--update", "--hashes").Code);
        Assert.False(File.Exists(scratch.PathOf("lib", "manifest.json")));
        File.AppendAllText(module, "// a remark\n");
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", scratch.Root).Code);

        File.WriteAllText(module, Module.Replace("count + 1", "count + 2"));
        Assert.Contains("Small is violated", Tool.Run("gate", scratch.Root).Output);

        File.WriteAllText(module, Module);
        var orphan = scratch.Write("lib/Orphan.mommie", "MODULE Orphan\nRECORD {");
        var outcome = Tool.Run("gate", scratch.Root);
        Assert.NotEqual(ExitCode.Ok, outcome.Code);
        Assert.Contains($"{orphan}: error MOM8108: no program here imports this MODULE", outcome.Output);
    }

    [Fact]
    public void The_copy_for_a_node_is_complete()
    {
        var deployment = scratch.Write("lan.deploy", Programs.Proved);
        var units = scratch.PathOf("units");
        string[] options = ["--members", "N=2", "--target", "compose", "-o", units];
        var outcome = Tool.Run(["emit-deploy", program, "--deployment", deployment, .. options]);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output);
        var copy = new SourceText("Copy.mommie", File.ReadAllText(Path.Combine(units, "Counter.mommie")));
        Assert.NotNull(Planner.ProgramHash(copy));
        Assert.Equal(Planner.ProgramHash(Read()), Planner.ProgramHash(copy));
    }

    [Theory]
    [InlineData("TRANSITION Idle", "WHEN [_, ME, NOONE] Ping p @@{ @@}")]
    [InlineData("TRANSITION Idle", "ON go() @@{ @@}")]
    [InlineData("WHEN [_, ME, NOONE] Ping", "DEADLINE d;")]
    [InlineData("WHEN [_, ME, NOONE] Ping", "STABLE VAR Int x <- 0;")]
    [InlineData("WHEN [_, ME, NOONE] Ping", "GOSSIP Ping TO R;")]
    public void The_copy_keeps_members_of_different_files_apart(string last, string first)
    {
        scratch.Write("B.mommie", $"MODULE B ROLE N R; RECORD Ping {{ }} NODE N IN R {{ INPUT go(); {last} }}");
        File.WriteAllText(program, $"PROGRAM P IMPORT \"B.mommie\"; NODE N IN R {{ {first} }}");
        var hash = Planner.ProgramHash(Read());
        Assert.NotNull(hash);
        Assert.Equal(hash, Planner.ProgramHash(new("Copy.mommie", Formatter.Standalone(Read()))));
    }

    [Fact]
    public void An_import_with_the_programs_file_name_is_another_file()
    {
        var name = "Base.mommie";
        var own = new SourceText(Path.Combine("variant", name), $"PROGRAM V IMPORT \"../{name}\";");
        var whole = ImportReader.Complete(own, _ => "PROGRAM Base");
        Assert.True(ProgramLines.IsElsewhere(new(whole.Files[1].Path, 1, 1, 1, 1), own.Path));
        Assert.Equal(own.Path, ProgramLines.FileOf(whole, name)?.Path);
        Assert.Equal(whole.Files[1].Path, ProgramLines.SpanOf(whole, $"../{name}", 1).File);
    }

    [Fact]
    public void Generated_code_names_files_from_the_programs_directory()
    {
        var own = new SourceText("variant/V.mommie", "PROGRAM V IMPORT \"../Lib.mommie\"; IMPORT \"Lib.mommie\";");
        var whole = ImportReader.Complete(own, _ => "MODULE Lib");
        Assert.Equal(whole.Files[2].Path, ProgramLines.SpanOf(whole, "Lib.mommie", 1).File);
    }

    [Theory]
    [InlineData("link", "v1", "v2", "Directory.mommie")]
    [InlineData("link.mommie", "v1/L.mommie", "v2/L.mommie", "File.mommie")]
    [InlineData("link.mommie", "v1/L.mommie", "v2/L.mommie", "link.mommie")]
    public void The_list_of_imports_changes_with_a_link(string link, string before, string after, string main)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "symbolic links need a privilege");
        scratch.Write("Directory.mommie", "PROGRAM P IMPORT \"link/L.mommie\";");
        scratch.Write("File.mommie", "PROGRAM P IMPORT \"link.mommie\";");
        foreach (var version in new[] { "v1", "v2" })
        {
            scratch.Write($"{version}/L.mommie", "PROGRAM L IMPORT \"T.mommie\";");
            scratch.Write($"{version}/T.mommie", $"MODULE T // {version}");
        }

        Assert.NotEqual(ListWith(before), ListWith(after));
        Assert.Equal(ListWith(before), ListWith(before));

        string ListWith(string target)
        {
            File.Delete(scratch.PathOf(link));
            File.CreateSymbolicLink(scratch.PathOf(link), target);
            Assert.Equal(ExitCode.Ok, Tool.Run("imports", scratch.PathOf(main), "-o", scratch.PathOf("list")).Code);
            return File.ReadAllText(scratch.PathOf("list"));
        }
    }

    [Fact]
    [Long]
    public void Compiled_nodes_follow_an_edit_and_name_the_file()
    {
        string[] simulate = ["simulate", program, "--deployment", scratch.Write("lan.deploy", Programs.Proved)];
        simulate = [.. simulate, "--members", "N=2", "--runs", "2"];
        File.AppendAllText(module, "INVARIANT Natural : FORALL n IN N : n.count >= 0\n");
        WriteProgram("");
        Assert.Equal(ExitCode.Ok, Tool.Run(simulate).Code);

        File.WriteAllText(module, File.ReadAllText(module).Replace("count + 1", "count - 1"));
        Assert.Contains($"{module}(16,1,16,1): error MOM6021", Tool.Run(simulate).Output);

        File.WriteAllText(module, Module.Replace("count + 1", "1 / count"));
        Assert.Contains($"{module}(11,1,11,1): error MOM6021", Tool.Run(simulate).Output);
    }

    private static string[] Errors(string path) =>
        [
            .. Tool.Run("verify", path, "--no-models", "--format", "msbuild")
                .Output.Split('\n')
                .Where(line => line.Contains(": error ", StringComparison.Ordinal)),
        ];

    private string WriteProgram(string rest) =>
        scratch.Write("Counter.mommie", $"PROGRAM Counter\nIMPORT \"lib/Counting.mommie\";\n{rest}\n");

    private SourceText Read() => new Files(Stream.Null).ReadProgram(program);
}
