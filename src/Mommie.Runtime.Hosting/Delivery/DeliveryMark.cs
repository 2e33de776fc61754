namespace Mommie.Runtime.Hosting.Delivery;

/// <summary>What a verifier has acknowledged: it is owed nothing that was published before.</summary>
/// <param name="Verifier">The verifier.</param>
/// <param name="Incarnation">Which of its starts has acknowledged it.</param>
/// <param name="Below">The number of the first publication that it may still be owed.</param>
internal readonly record struct DeliveryMark(Principal Verifier, Guid Incarnation, long Below);
