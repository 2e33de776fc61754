namespace Mommie.Replication.Tests;

/// <summary>A machine on the default codec whose statics come from its process's environment.</summary>
internal sealed class LoanMachine() : StateMachine<LoanMachine.Book, LoanMachine.Order, string>(new())
{
    public const string BranchVariable = "LOAN_BRANCH";

    public override int LatestVersion => 2;

    public override string Apply(Order command)
    {
        State.Loan = command.IsPromoted ? Promotion() : command.Terms ?? State.Loan;
        return $"{State.Loan?.Rate}";
    }

    // The branch "new" stands for a build that has moved these terms into a static field.
    private static Terms Promotion() => Branch.Own.Name == "new" ? Defaults.Promoted : new("1%");

    internal static class Defaults
    {
        public static readonly Terms Promoted = new("1%");
    }

    internal sealed record Order(Terms? Terms = null, Branch? Branch = null, bool IsPromoted = false);

    internal sealed class Terms(string rate)
    {
        public string Rate { get; } = rate;
    }

    internal sealed class Branch(string? name)
    {
        public static readonly Branch Head = new("head office");
        public static readonly Branch Own = new(Environment.GetEnvironmentVariable(BranchVariable));

        public string? Name { get; } = name;
    }

    internal sealed class Book
    {
        public Terms? Loan { get; set; }
    }
}
