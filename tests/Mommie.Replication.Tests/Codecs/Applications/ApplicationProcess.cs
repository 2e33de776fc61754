using System.Diagnostics;
using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;
using CallAnswer = Mommie.Replication.Messages.Answer;

namespace Mommie.Replication.Tests.Applications;

/// <summary>
/// A process of a compiled application, which acts as a caller and as a replica without a protocol. Unlike a load context, it has its own
/// hash seeds, and the codec cannot see another copy's classes.
/// </summary>
internal sealed class ApplicationProcess : IDisposable
{
    private readonly Process process;
    private readonly BinaryWriter requests;
    private readonly BinaryReader responses;

    /// <param name="name">What the application reads from the variable <c>PROCESS_NAME</c>.</param>
    /// <param name="arguments">Those of <c>dotnet</c>.</param>
    public ApplicationProcess(string name, string[] arguments)
    {
        var start = new ProcessStartInfo("dotnet", arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        start.Environment["PROCESS_NAME"] = Name = name;

        // Most of the time goes into compiling code that runs a few times.
        start.Environment["DOTNET_EnableWriteXorExecute"] = "0";
        start.Environment["DOTNET_TC_CallCountThreshold"] = "2000";
        process = Process.Start(start)!;
        requests = new(new BufferedStream(process.StandardInput.BaseStream));
        responses = new(new BufferedStream(process.StandardOutput.BaseStream));
    }

    public string Name { get; }

    /// <summary>The warnings and errors of the selected service.</summary>
    public string Log { get; private set; } = "";

    /// <summary>Selects the service, by its namespace, to which the other methods apply.</summary>
    public void Select(string service)
    {
        Log = "";
        Ask(new("select", service, [], []));
    }

    /// <summary>Replaces the replica with a new one.</summary>
    public void Start(int format) => Ask(new("start", "", [format], []));

    /// <summary>Makes a host's check of the new replica's types, against the description in a directory.</summary>
    /// <returns>Why the build is refused; null if it is not.</returns>
    public string? Admit(string directory)
    {
        try
        {
            Ask(new("admit", directory, [], []));
            return null;
        }
        catch (DriverException e) when (e.Message.Contains(Replicas.TypeGuard.Refusal, StringComparison.Ordinal))
        {
            return e.Message;
        }
    }

    /// <summary>Records the types and the version, as a host does once it has its state.</summary>
    public void Confirm() => Ask(new("confirm", "", [], []));

    /// <summary>The command <c>Caller.Make(n)</c>.</summary>
    public Call Encode(int format, int n) => Call.Command(format, Ask(new("encode", "", [format, n], []))[0]);

    /// <summary><c>Caller.Show</c> of a result.</summary>
    /// <exception cref="DriverException">The answer is an error.</exception>
    public string Show(int format, CallAnswer answer) =>
        answer.Status == AnswerStatus.Ok
            ? Encoding.UTF8.GetString(Ask(new("show", "", [format], [answer.Payload.ToArray()]))[0])
            : throw new DriverException(TextOf(answer));

    public CallAnswer[] Execute(params Call[] batch) =>
        Array.ConvertAll(
            Ask(
                new(
                    "execute",
                    "",
                    [.. batch.Select(call => (int)call.Kind)],
                    [.. batch.Select(call => call.Payload.ToArray())]
                )
            ),
            bytes => new CallAnswer((AnswerStatus)bytes[0], bytes.AsMemory(1))
        );

    public PagedValue Snapshot() => new([.. Ask(new("snapshot", "", [], [])).Select(bytes => new Page(bytes))]);

    public void Restore(PagedValue snapshot) =>
        Ask(new("restore", "", [], [.. snapshot.Pages.Select(page => page.Bytes.ToArray())]));

    /// <summary>The replica's static objects, for the step to format 5.</summary>
    /// <exception cref="DriverException">It sees an obstacle to that step.</exception>
    public StaticTable Inspect() => StaticTable.Decode(Ask(new("inspect", "", [], []))[0]);

    /// <summary>Adds to <see cref="Log"/> what the replica advises if it is stopped as diverged.</summary>
    public void ReportDivergence() => Ask(new("diverged", "", [], []));

    public void RaiseFormat(StaticTable agreed) => Ask(new("raise", "", [], [agreed.Encode()]));

    /// <summary>What a caller would show if nothing were encoded, and the values came from the given process and build.</summary>
    public string Model(int n, string maker, int build) =>
        Encoding.UTF8.GetString(Ask(new("model", maker, [n, build], []))[0]);

    public void Dispose()
    {
        requests.Dispose();
        process.WaitForExit();
        responses.Dispose();
        process.Dispose();
    }

    public static string TextOf(CallAnswer answer) =>
        $"{answer.Status}: {Encoding.Latin1.GetString(answer.Payload.Span)}";

    public static string TextOf(PagedValue snapshot) =>
        string.Join('|', snapshot.Pages.Select(page => Encoding.Latin1.GetString(page.Bytes.Span)));

    private byte[][] Ask(DriverMessage request)
    {
        request.Write(requests);
        var response = DriverMessage.Read(responses)
            ?? throw new IOException($"{Name} crashed during '{request.Verb}'");
        Log += response.Verb == "done" ? response.Text : throw new DriverException(response.Text);
        return response.Parts;
    }
}

/// <summary>An exception in an <see cref="ApplicationProcess"/>, or an error answer.</summary>
internal sealed class DriverException(string message) : Exception(message);
