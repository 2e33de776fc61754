namespace Mommie.Cluster.Driving;

/// <summary>The standard streams of a driven node. Disposing of it kills the node.</summary>
internal interface INodeChannel : IDisposable
{
    /// <summary>The last lines that the node has written to standard error.</summary>
    IReadOnlyList<string> LastErrors { get; }

    /// <summary>Begins a step by sending its line.</summary>
    /// <exception cref="NodeException">The node has ended, does not read, or has printed something since its last step.</exception>
    void Send(ReadOnlySpan<byte> line);

    /// <summary>The step's next line of output, without its line feed.</summary>
    /// <exception cref="NodeException">The node has ended, takes too long or prints too much.</exception>
    byte[] ReadLine();

    /// <summary>Lets the node come to rest, and looks at what it has done since its last step. A next step would show that too.</summary>
    /// <exception cref="NodeException">The node has ended or printed something.</exception>
    void ExpectIdle();
}
