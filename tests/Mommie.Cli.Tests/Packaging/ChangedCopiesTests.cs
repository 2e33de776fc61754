using Mommie.Analyzers;
using Xunit;

namespace Mommie.Cli.Tests.Packaging;

/// <summary>What the compiler says of changes to the values of a PagedDictionary.</summary>
[Integration]
public sealed class ChangedCopiesTests
{
    private const string Source = """
        using System.Collections.Generic; using System.Collections.Immutable; using System.Linq; using Mommie.Replication;
        record Account
        {
            public int Balance { get; set; }
            public List<int> History { get; set; } = [];
            public ImmutableList<int> Frozen { get; init; } = [];
            public void Deposit(int amount) => Balance += amount;
            public Account Reset() { Balance = 0; return this; }
            public void Check() { var copy = new Account { Balance = Balance }; copy.Balance++; }
        }
        class Bank
        {
            readonly PagedDictionary<string, Account> accounts = new();
            readonly PagedDictionary<string, int> counts = new();
            readonly Dictionary<string, Account> ordinary = [];
            int Lost(string key)
            {
                accounts[key].Balance += 100; // 'accounts[key]' is a copy
                accounts[key].History[0]++; // is lost
                accounts[key].History.Add(1); // is lost
                accounts[key].Deposit(5); // is lost
                accounts.GetValueOrDefault(key)?.Deposit(5); // is lost
                foreach (var each in accounts.Values) each.Balance = 0; // 'each' is a copy
                if (accounts.TryGetValue(key, out var found)) found.History.Clear(); // 'found' is a copy
                var account = accounts[key];
                account.Balance -= 1; // 'account' is a copy
                return account.Balance;
            }
            void Kept(string key)
            {
                counts[key] += 1;
                counts[key]++;
                ordinary[key].Balance += 100;
                accounts[key].Check();
                accounts[key] = accounts[key].Reset();
                accounts[key] = accounts[key] with { Balance = 1, Frozen = accounts[key].Frozen.Add(1) };
                var account = accounts[key];
                account.Deposit(5);
                accounts["other"] = account;
                if (!accounts.TryGetValue(key, out var found)) found = new();
                found.Balance++;
                Save(key, found);
                var source = accounts[key];
                source.History.Add(1);
                accounts[key] = new() { History = source.History };
                foreach (var (name, each) in accounts.ToList()) { each.Balance = 0; accounts[name] = each; }
            }
            void Save(string key, Account account) => accounts[key] = account;
        }
        """;

    [Fact]
    public Task A_change_that_is_not_stored_again_is_an_error() =>
        AnalyzedSource.ExpectFindingsAsync(Source, new ChangedCopies(), ChangedCopies.Code);
}
