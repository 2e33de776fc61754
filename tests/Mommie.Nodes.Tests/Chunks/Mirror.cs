using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace Mommie.Nodes.Tests.Chunks;

/// <summary>A program whose peers exchange checkpoints of a paged state, and notes with opaque blobs.</summary>
internal static class Mirror
{
    public const int PageBytes = 8192;

    private const string Text = """
        PROGRAM Mirror
        ROLE Peer P;
        TYPE Blob;
        TYPE State;
        EXTERN Int overwrite(Int n, Int first, Int count);
        EXTERN READS State snapshot();
        EXTERN RESTORES restore(State s);
        RECORD Checkpoint { Int n; State s; }
        RECORD Note { Int id; SET<Blob> blobs; }
        RECORD Forward { Int id; }

        NODE Peer IN P {
          VAR Int applied <- 0;
          VAR Int forgotten <- -1;
          INPUT change(Int first, Int count);
          INPUT send(Int id, SET<Blob> blobs);
          INPUT tell(Int id, SET<Blob> blobs, SET<Peer> verifiers, SET<Peer> auditors);
          INPUT forward(Int id);
          INPUT forget(Int id);
          OUTPUT got(Int id, SET<Blob> blobs);

          TRANSITION Change
          ON change(first, count)
          @@{
            applied <- applied + 1;
            Int pages <- overwrite(applied, first, count);
            PUBLISH [ME, P, NOONE] Checkpoint(applied, snapshot());
          @@}

          TRANSITION Follow
          WHEN [p P == 1, _, _] Checkpoint k
          WHERE k.n >= applied
          @@{
            IF (k.n > applied) { applied <- k.n; restore(k.s); }
            RETIRE [_, _, _] Checkpoint old {{ WHERE old.n < applied; }};
          @@}

          TRANSITION Send
          ON send(id, blobs)
          @@{ PUBLISH [ME, P, P] Note(id, blobs); @@}

          TRANSITION Tell
          ON tell(id, blobs, verifiers, auditors)
          @@{ PUBLISH [ME, verifiers, auditors] Note(id, blobs); @@}

          TRANSITION Get
          WHEN [p P == 1, _, P] Note note
          WHERE p != ME && note.id > forgotten
          @@{ EMIT got(note.id, note.blobs); @@}

          TRANSITION Pass
          ON forward(id)
          @@{ PUBLISH [ME, P, NOONE] Forward(id) CITING [P >= 1, _, P] Note note {{ WHERE note.id == id; }}; @@}

          TRANSITION Forget
          ON forget(id)
          @@{
            forgotten <- MAX({ forgotten, id });
            RETIRE [_, _, _] Note note {{ WHERE note.id <= id; }};
          @@}
        }
        """;

    private const string Application = """
        using System;
        using System.Collections.Generic;
        using System.Text;
        using Mommie.Runtime.Wire;

        namespace Mirror;

        public sealed record Letters(string Text) : Blob
        {
            public override string ToString() => Text;
        }

        public sealed record Paged(PagedValue Value) : State
        {
            public override string ToString() => "x" + Value;
        }

        public sealed class Store : IMirrorExterns, IMirrorFormats
        {
            private List<Page> pages = [];

            public Format<Blob> Blob { get; } = Formats.Opaque<Blob>(
                blob => Encoding.UTF8.GetBytes(((Letters)blob).Text),
                bytes => new Letters(Encoding.UTF8.GetString(bytes.Span)),
                text => new Letters(text));

            public Format<State> State { get; } =
                Formats.Paged<State>(state => ((Paged)state).Value, value => new Paged(value), _ => null);

            public long Overwrite(long n, long first, long count)
            {
                for (var i = (int)first; i < first + count; i++)
                {
                    var bytes = new byte[8192];
                    bytes.AsSpan().Fill((byte)i);
                    BitConverter.TryWriteBytes(bytes, (n << 32) + i);
                    if (i < pages.Count) pages[i] = new(bytes); else pages.Add(new(bytes));
                }

                return pages.Count;
            }

            public State Snapshot() => new Paged(new(pages));

            public void Restore(State s) => pages = [.. ((Paged)s).Value.Pages];
        }
        """;

    private static readonly Lazy<NodeProgram> Compiled = new(() =>
        Generated.Of(Text, "P=a b c", bodies: Application).Program
    );

    public static NodeProgram Program => Compiled.Value;

    public static object NewApplication() =>
        Activator.CreateInstance(Program.GetType().Assembly.GetType("Mirror.Store")!)!;

    /// <summary>A blob of letters that no two pages share.</summary>
    public static string Blob(int seed, int length) =>
        new(new Random(seed).GetItems<char>("abcdefghijklmnopqrstuvwxyz", length));

    /// <summary>A deployment that chunks both TYPEs.</summary>
    /// <param name="ports">The peers, with their ports on loopback.</param>
    public static Plan PlanFor(IReadOnlyDictionary<string, int> ports)
    {
        string[] all = [.. ports.Keys];
        return new()
        {
            Format = 1,
            Program = Program.Name,
            ProgramHash = Program.Hash,
            Deployment = "chunked",
            DeploymentHash = "10",
            Epoch = "1",
            Verdict = "proved",
            Principals = [.. ports.Select(p => new PlanPrincipal(p.Key, "Peer", "127.0.0.1:" + p.Value))],
            Roles = [new("Peer", "P", all)],
            Constants = new Dictionary<string, string>(),
            Timeouts = new Dictionary<string, long>(),
            Channels = [],
            Authentication = [new(null, all, all, false, [new("HMAC-SHA256", PlanKeys.Pair, null)], "P -> P")],
            NonRepudiation = [new(null, all, all, false, [new("ED25519", PlanKeys.Issuer, null)], "P -> P")],
            Chunking = [new("Blob", "SHA-256", Computed: false), new("State", "SHA-256", Computed: true)],
        };
    }
}
