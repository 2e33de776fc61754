namespace Mommie.Runtime.Wire;

/// <summary>The principals of a system by number, and their numbers.</summary>
public sealed class PrincipalTable
{
    private readonly Dictionary<Principal, int> numbers = [];
    private readonly Principal[] principals;

    /// <summary>Numbers the principals in the order given.</summary>
    /// <param name="principals">Every principal of the system, each once.</param>
    public PrincipalTable(IEnumerable<Principal> principals)
    {
        this.principals = [.. principals];
        for (var i = 0; i < this.principals.Length; i++)
        {
            numbers.Add(this.principals[i], i);
        }
    }

    /// <summary>How many there are.</summary>
    public int Count => principals.Length;

    /// <summary>The principal of a number.</summary>
    /// <param name="number">The number, from 0.</param>
    public Principal this[int number] => principals[number];

    /// <summary>The number of a principal.</summary>
    /// <param name="principal">The principal.</param>
    /// <param name="number">Its number.</param>
    /// <returns>Whether it is in the table.</returns>
    public bool TryGetNumber(Principal principal, out int number) => numbers.TryGetValue(principal, out number);
}
