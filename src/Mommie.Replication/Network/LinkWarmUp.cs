using Mommie.Replication.Epochs;

namespace Mommie.Replication.Network;

/// <summary>Compiles the code that stores, sends and verifies a link, which would otherwise first run during the pause.</summary>
internal static class LinkWarmUp
{
    /// <summary>Runs once in a process, in the background.</summary>
    public static void Start(Epoch epoch) => WarmUp.OnceInMemory(typeof(LinkWarmUp), () => Run(epoch));

    private static void Run(Epoch epoch)
    {
        var vote = new Vote(epoch.Members[0].Name, new byte[SigningKey.SignatureBytes]);
        var certificate = new Certificate(
            new(FactKind.Sealed, epoch.Id, epoch.Id, 0),
            [.. Enumerable.Repeat(vote, epoch.Witnesses)]
        );
        var links = ServiceJson
            .Read<Introduction>(ServiceJson.Write(new Introduction([new(epoch, certificate)])))
            .Links;
        var chain = new Chain(epoch, links).Extend(links);
        ServiceJson.Write(chain);
        _ = chain.After(0)[0].Sealed.IsValid(epoch);
    }
}
