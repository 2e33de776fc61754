using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Modules.Tokens.Opening;

namespace Mommie.Nodes.Tests.Acceptance;

/// <summary>An input of <see cref="Decider"/> for one statement.</summary>
/// <param name="Position">The statement's position in its message.</param>
/// <param name="Sender">The issuer of the message's carriers.</param>
/// <param name="Channel">The other end of the authenticated channel, if there is one.</param>
/// <param name="Tokens">The state of each scheme's token.</param>
/// <param name="BatchMacs">The valid MACs over the batch.</param>
internal readonly record struct Input(Position Position, int Sender, int? Channel, Credential[] Tokens, int[] BatchMacs)
{
    public override string ToString() =>
        $"{Position} from #{Sender} on channel #{Channel}, with tokens [{string.Join("; ", Tokens)}] "
        + $"and batch MACs [{string.Join(", ", BatchMacs)}]";
}

/// <summary>Runs the code under test at one principal, on credentials that are made up instead of verified.</summary>
internal sealed class Receiver(World world, int me)
{
    internal const Credential Good = Credential.Present | Credential.Good;
    internal const Credential Invalid = Credential.Present | Credential.Invalid;
    internal const Credential Awaited = Credential.Present | Credential.Awaited;
    internal const Credential AwaitsOnlyOwn = Awaited | Credential.AwaitsOnlyOwn;

    private readonly NotaryParts parts = world.PartsOf(me);
    private readonly Decider decider = new(world.PartsOf(me).Lines, me, world.RecordTypes.Count);
    private readonly Credentials credentials = new(world.Schemes.Count);

    internal long Decisions { get; private set; }

    /// <summary>Every way to pick one state for each scheme.</summary>
    internal static List<T[]> Product<T>(IEnumerable<T[]> choices) =>
        choices.Aggregate(new List<T[]> { Array.Empty<T>() }, (prefixes, choice) =>
            [.. prefixes.SelectMany(prefix => choice.Select(T[] (each) => [.. prefix, each]))]
        );

    internal static bool IsAccepted(Decision decision) => decision is { Refusal: null, Awaited: [], Delivers: true };

    internal Decision Decide(byte[] statement, in Input input)
    {
        Decisions++;
        credentials.Clear();
        credentials.HasQuota = true;
        credentials.BatchMacs.Clear();
        credentials.BatchMacs.AddRange(input.BatchMacs.AsSpan());
        for (var scheme = 0; scheme < input.Tokens.Length; scheme++)
        {
            if (input.Tokens[scheme] != Credential.Absent)
            {
                credentials.Add(scheme);
                credentials.Mark(scheme, input.Tokens[scheme]);
            }
        }

        var text = parts.Codec.Read(statement);
        var origin = new Origin(Source.Network, input.Channel, Sender: null);
        return decider.Decide(text, decider.RoleFor(text, input.Position, input.Sender, origin), origin, credentials);
    }
}
