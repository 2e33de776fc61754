using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using Mommie.Replication.Codecs;

namespace Mommie.Replication.Messages;

/// <summary>
/// The messages of an envelope's errors, which format 6 keeps out of its receipt so that builds may word them differently. Each host
/// remembers those of its own replica for a while, and a caller asks for them.
/// </summary>
internal static class Prose
{
    /// <summary>The size of a request: a session and a sequence number.</summary>
    public const int RequestBytes = 16 + sizeof(long);

    private const int MaxBytes = 2 << 20;

    public static byte[] RequestFor(Guid session, long sequence) =>
        [.. session.ToByteArray(), .. Call.Of(default, sequence).Payload.Span];

    /// <summary>The key under which a host keeps them. It names the caller, so that nobody reads another's.</summary>
    public static byte[] KeyOf(string caller, ReadOnlySpan<byte> request) =>
        SHA256.HashData([.. request, .. Encoding.UTF8.GetBytes(caller)]);

    /// <summary>One block for each withheld message, in order.</summary>
    public static byte[] Encode(List<Answer> answers)
    {
        var buffer = new ArrayBufferWriter<byte>();
        foreach (var answer in answers)
        {
            if (answer.IsWithheld && buffer.WrittenCount < MaxBytes)
            {
                buffer.WriteBlock(answer.Prose.Span);
            }
        }

        return buffer.WrittenSpan.ToArray();
    }

    /// <summary>Gives each withheld answer the message on which enough hosts agree, so that an honest one is among them.</summary>
    /// <param name="answers">Those of a receipt.</param>
    /// <param name="witnesses">How many hosts must agree.</param>
    internal sealed class Tally(List<Answer> answers, int witnesses)
    {
        private readonly int[] withheld = [.. Enumerable.Range(0, answers.Count).Where(i => answers[i].IsWithheld)];
        private readonly List<List<ReadOnlyMemory<byte>>> replies = [];

        public bool IsComplete => !answers.Exists(answer => answer.IsWithheld);

        /// <summary>Takes one host's result of <see cref="Encode"/>, or whatever a Byzantine one has sent instead.</summary>
        public void Add(ReadOnlyMemory<byte> reply)
        {
            var texts = new List<ReadOnlyMemory<byte>>(withheld.Length);
            try
            {
                for (var cursor = new ByteCursor(reply); !cursor.IsAtEnd && texts.Count < withheld.Length; )
                {
                    texts.Add(cursor.ReadBlock());
                }
            }
            catch (InvalidDataException)
            {
                return;
            }

            replies.Add(texts);
            foreach (var (rank, text) in texts.Index())
            {
                if (
                    answers[withheld[rank]] is { IsWithheld: true } answer
                    && replies.Count(other => rank < other.Count && other[rank].Span.SequenceEqual(text.Span))
                        >= witnesses
                )
                {
                    answers[withheld[rank]] = answer with { Payload = text };
                }
            }
        }
    }
}
