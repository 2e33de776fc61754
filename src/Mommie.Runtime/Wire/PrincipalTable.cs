namespace Mommie.Runtime.Wire;

/// <summary>The principals of a system by number, and their numbers.</summary>
public sealed class PrincipalTable
{
    private readonly Principal[] principals;
    private readonly PrincipalMap<int> numbers;

    /// <summary>Numbers the principals in the order given.</summary>
    /// <param name="principals">Every principal of the system, each once.</param>
    public PrincipalTable(IEnumerable<Principal> principals)
    {
        this.principals = [.. principals];
        var numbered = new PrincipalMap<int>();
        for (var i = 0; i < this.principals.Length; i++)
        {
            if (numbered.TryGetValue(this.principals[i], out _))
            {
                throw new ArgumentException($"{this.principals[i]} is listed twice", nameof(principals));
            }

            numbered.GetOrAdd(this.principals[i]) = i;
        }

        numbers = numbered;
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
