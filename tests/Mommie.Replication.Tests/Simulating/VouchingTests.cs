using System.Buffers.Binary;
using System.Runtime.ExceptionServices;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;
using Mommie.Replication.Testing.Judging;
using Mommie.Replication.Testing.Scenarios;
using Mommie.Replication.Testing.Worlds;
using Mommie.Runtime.Modules.Platform;
using Xunit;
using static Mommie.Replication.Tests.Simulating.Script;
using CallAnswer = Mommie.Replication.Messages.Answer;

namespace Mommie.Replication.Tests.Simulating;

/// <summary>Which hosts a PBFT caller asks to vouch, and what one that fails costs it. All times are virtual.</summary>
public sealed class VouchingTests
{
    private const int Calls = 20;

    // Well below the 500 ms after which a caller submits through another host.
    private static readonly TimeSpan Prompt = TimeSpan.FromMilliseconds(150);

    private static readonly CallAnswer Forged = CallAnswer.Ok(
        new Receipt(1, 1, [CallAnswer.Ok(Tagged.Codec.Encode(new(-1, 0, default)))]).Encode()
    );

    private enum Conduct
    {
        Honest,
        Silent,
        Lying,
        Refusing,

        /// <summary>Withholds the answer to an empty envelope, and has it ordered again, so that no vote matches any answer.</summary>
        Replaying,
    }

    [Fact]
    [Integration]
    public void A_call_asks_one_further_host_to_vouch() =>
        RunTapped(async service =>
        {
            await service.CallAsync();
            Assert.InRange(service.Taps.Sum(tap => tap.Vouches), Calls, Calls + (Calls / 2));
        });

    [Fact]
    public void A_silent_host_delays_one_call_briefly_and_is_then_avoided() =>
        RunTapped(async service =>
        {
            var healthy = await service.CallAsync();
            var silent = service.Voter;
            silent.Conduct = Conduct.Silent;
            var latencies = await service.CallAsync();
            Assert.InRange(silent.Vouches, 1, Calls / 4);
            Assert.InRange(latencies[^1], default, Prompt);
            Assert.InRange(latencies[Calls / 2], default, 2 * healthy[Calls / 2]);
        });

    [Fact]
    public void A_request_that_is_no_longer_needed_ends_without_an_exception() =>
        RunTapped(async service =>
        {
            await service.CallAsync();
            service.Voter.Conduct = Conduct.Silent;
            var thrown = new List<Exception>();
            void Note(object? sender, FirstChanceExceptionEventArgs e)
            {
                if (Simulated.Process == service.Caller.Process)
                {
                    thrown.Add(e.Exception);
                }
            }

            AppDomain.CurrentDomain.FirstChanceException += Note;
            try
            {
                await service.CallAsync();
            }
            finally
            {
                AppDomain.CurrentDomain.FirstChanceException -= Note;
            }

            Assert.Empty(thrown);
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_host_that_lies_or_refuses_to_vouch_is_replaced(bool lies) =>
        RunTapped(async service =>
        {
            await service.CallAsync();
            var faulty = service.Voter;
            faulty.Conduct = lies ? Conduct.Lying : Conduct.Refusing;
            var latencies = await service.CallAsync();
            Assert.InRange(faulty.Vouches, 1, Calls / 4);
            Assert.InRange(latencies[^1], default, Prompt);
        });

    // While no other host answers, the caller asks the liar both for the answer and to vouch for it.
    [Fact]
    public void A_lying_host_cannot_vouch_for_its_own_answer() =>
        RunTapped(async service =>
        {
            await service.CallAsync();
            var liar = service.Gateway;
            service.Taps.ForEach(tap => tap.Conduct = tap == liar ? Conduct.Lying : Conduct.Silent);
            var call = service.CountAsync();
            await SecondsAsync(2);
            Assert.False(call.IsCompleted);
            Assert.NotEqual(0, liar.Vouches);

            service.Taps.ForEach(tap => tap.Conduct = tap == liar ? Conduct.Lying : Conduct.Honest);
            await call;
        });

    [Fact]
    public void A_host_that_has_recovered_vouches_again() =>
        RunTapped(async service =>
        {
            await service.CallAsync();
            var (gateway, recovered) = (service.Gateway, service.Voter);
            recovered.Conduct = Conduct.Silent;
            await service.CallAsync();

            service.Taps.ForEach(tap =>
                tap.Conduct = tap == gateway || tap == recovered ? Conduct.Honest : Conduct.Silent
            );
            var latencies = await service.CallAsync();
            Assert.Equal(Calls, recovered.Vouches);
            Assert.InRange(service.Taps.Sum(tap => tap.Vouches), Calls, Calls + (Calls / 2));
            Assert.InRange(latencies[^1], default, Prompt);
        });

    [Fact]
    public void A_host_that_replays_an_empty_envelope_does_not_starve_its_caller() =>
        RunTapped(async service =>
        {
            var faulty = service.Gateway;
            faulty.Conduct = Conduct.Replaying;
            await SecondsAsync(6);
            var call = service.CountAsync();
            await SecondsAsync(3);
            Assert.NotEmpty(faulty.Replayed);
            Assert.True(call.IsCompleted);
            await call;
        });

    [Theory]
    [InlineData(0.4)]
    [InlineData(1)]
    public void An_idle_caller_that_gives_up_early_leaves_a_silent_gateway(double timeout) =>
        RunTapped(
            async service =>
            {
                service.Gateway.Conduct = Conduct.Silent;
                var answers = new List<string>();
                while (answers.Count < 4)
                {
                    await SecondsAsync(6);
                    answers.Add(await service.Caller.SendAsync("count"));
                }

                Assert.DoesNotContain(nameof(OutcomeUnknownException), answers[1..]);
            },
            timeout
        );

    [Fact]
    public void Every_host_is_asked_now_and_then() =>
        RunTapped(async service =>
        {
            await SecondsAsync(2);
            await service.CallAsync();
            Assert.All(service.Taps, tap => Assert.NotEqual(0, tap.Submits + tap.Vouches));
        });

    private static void RunTapped(Func<TappedService, Task> script, double timeout = 30) =>
        Run(ReplicationProtocol.Pbft, async cluster =>
        {
            await cluster.Callers.Probe("c2").SendAsync("get");
            await SecondsAsync(1);
            var service = new TappedService(cluster, TimeSpan.FromSeconds(timeout));
            await service.CallAsync();
            await script(service);
            service.Taps.ForEach(tap => tap.Conduct = Conduct.Honest);
        });

    /// <summary>One caller, whose connections are tapped at the hosts. The replicas themselves stay correct.</summary>
    private sealed class TappedService
    {
        private readonly Cluster cluster;
        private int count;

        public TappedService(Cluster cluster, TimeSpan timeout)
        {
            this.cluster = cluster;
            Caller = new(cluster, cluster.World.Spawn(new(cluster.World, "c3")), "c3", timeout);
            var replayed = new HashSet<string>();
            foreach (var host in cluster.Members)
            {
                var tap = new Tap(replayed);
                host.Process!.Tamper = stream => new TappedStream(stream, tap);
                Taps.Add(tap);
            }
        }

        public SimulatedCaller Caller { get; }

        public List<Tap> Taps { get; } = [];

        /// <summary>The host that got the last envelope.</summary>
        public Tap Gateway => Taps.MaxBy(tap => tap.Submits)!;

        /// <summary>The host that was asked to vouch most often.</summary>
        public Tap Voter => Taps.MaxBy(tap => tap.Vouches)!;

        public async Task CountAsync() => Assert.Equal($"{++count}", await Caller.SendAsync("count"));

        /// <summary>Resets the taps' counts, makes <see cref="Calls"/> calls, and returns their sorted latencies.</summary>
        public async Task<List<TimeSpan>> CallAsync()
        {
            Taps.ForEach(tap => (tap.Submits, tap.Vouches) = (0, 0));
            var latencies = new List<TimeSpan>();
            while (latencies.Count < Calls)
            {
                var start = cluster.World.Now;
                await CountAsync();
                latencies.Add(cluster.World.Now - start);
            }

            return [.. latencies.Order()];
        }
    }

    private sealed class Tap(HashSet<string> replayed)
    {
        /// <summary>The digests of the envelopes that any host replays.</summary>
        public HashSet<string> Replayed => replayed;

        public Conduct Conduct { get; set; }

        public int Submits { get; set; }

        public int Vouches { get; set; }
    }

    /// <summary>Each write is a whole frame, and a host reads a frame's header by itself.</summary>
    private sealed class TappedStream(Stream inner, Tap tap) : UnseekableStream
    {
        private const int HeaderBytes = 9;

        private readonly Dictionary<int, Request> requests = [];
        private readonly Dictionary<int, List<byte>> frames = [];
        private List<byte> frame = [];
        private int unread;

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            var count = await inner.ReadAsync(buffer, cancellationToken);
            if (unread == 0 && count == HeaderBytes)
            {
                var request = requests[IdOf(buffer.Span)] = (Request)buffer.Span[HeaderBytes - 1];
                tap.Submits += request == Request.Submit ? 1 : 0;
                tap.Vouches += request == Request.Vouch ? 1 : 0;
                unread = HeaderBytes + BinaryPrimitives.ReadInt32LittleEndian(buffer.Span);
                frames[IdOf(buffer.Span)] = frame = [];
            }

            frame.AddRange(buffer.Span[..count]);
            unread -= count;
            return count;
        }

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            var id = IdOf(buffer);
            byte[] payload = [.. frames[id].Skip(HeaderBytes)];
            switch (tap.Conduct, requests[id])
            {
                case (Conduct.Replaying, Request.Submit) when Envelope.Decode(payload) is { Calls: [] }:
                    tap.Replayed.Add(Convert.ToHexString(Envelope.DigestOf(payload)));
                    break;
                case (_, Request.Vouch) when tap.Replayed.Contains(Convert.ToHexString(payload)):
                    Write(id, CallAnswer.Ok(Forged.Digest()));
                    break;
                case (Conduct.Silent, Request.Submit or Request.Vouch):
                    break;
                case (Conduct.Lying, Request.Submit):
                    Write(id, Forged);
                    break;
                case (Conduct.Lying, Request.Vouch):
                    Write(id, CallAnswer.Ok(Forged.Digest()));
                    break;
                case (Conduct.Refusing, Request.Vouch):
                    Write(id, new(AnswerStatus.Retry, default));
                    break;
                default:
                    inner.Write(buffer);
                    break;
            }
        }

        protected override void Dispose(bool disposing)
        {
            inner.Dispose();
            base.Dispose(disposing);
        }

        private static int IdOf(ReadOnlySpan<byte> frame) =>
            BinaryPrimitives.ReadInt32LittleEndian(frame[sizeof(int)..]);

        private void Write(int id, CallAnswer answer) =>
            inner.Write([
                .. BitConverter.GetBytes(answer.Payload.Length),
                .. BitConverter.GetBytes(id),
                (byte)answer.Status,
                .. answer.Payload.Span,
            ]);
    }
}
