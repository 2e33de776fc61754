namespace Mommie.Simulation.Costing;

/// <summary>The price of a mechanism's tokens.</summary>
/// <param name="Seal">Microseconds of CPU time to create one.</param>
/// <param name="Open">Microseconds of CPU time to verify one.</param>
/// <param name="Bytes">Its size.</param>
internal sealed record TokenPrice(double Seal, double Open, int Bytes);

/// <summary>What a machine charges for the work of nodes, in microseconds of CPU time.</summary>
/// <param name="Tokens">By mechanism.</param>
/// <param name="Message">One write to a socket, with the read that it wakes.</param>
/// <param name="Byte">One more byte of a message, at both ends together.</param>
/// <param name="HashedByte">One byte of SHA-256.</param>
/// <param name="Step">One firing, or one statement or message received, without tokens and sockets.</param>
/// <param name="Cores">How many processes run at once.</param>
internal sealed record Prices(
    IReadOnlyDictionary<string, TokenPrice> Tokens,
    double Message,
    double Byte,
    double HashedByte,
    double Step,
    int Cores
);
