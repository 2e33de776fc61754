namespace Mommie.Cli.Tests.Optimizing;

/// <summary>A small program whose orders need signatures, and repeat what the store already has.</summary>
internal static class Shop
{
    internal const string Program = """
        PROGRAM Shop
        ROLE Client C; ROLE Clerk K; ROLE Store S;
        CONST Clerk CLERK; CONST Store STORE;
        FAULTS { K BYZANTINE; }
        TYPE Item;
        RECORD Ask { Client client; Int n; Item item; }
        RECORD Order { Ask ask; }
        RECORD Sold { Int n; }
        NODE Client IN C {
          VAR Int asked <- 0;
          INPUT buy(Item item);
          OUTPUT bought(Int n);
          TRANSITION Buy ON buy(item) @@{ asked <- asked + 1; PUBLISH [ME, K UNION S, NOONE] Ask(ME, asked, item); @@}
          TRANSITION Done WHEN [STORE, ME, NOONE] Sold s @@{ EMIT bought(s.n); @@}
        }
        NODE Clerk IN K {
          TRANSITION Pass WHEN [c C == 1, ME, NOONE] Ask a @@{ PUBLISH [ME, STORE, C] Order(a); @@}
        }
        NODE Store IN S {
          TRANSITION Sell WHEN [CLERK, ME, NOONE] Order o {{ ask == a; }} ANDWHEN [c C == 1, ME, NOONE] Ask a
          @@{ PUBLISH [ME, c, NOONE] Sold(a.n); @@}
        }
        """;

    internal const string Constants = "[Constants]\n  CLERK = k1;\n  STORE = s1;\n";

    /// <summary>Leaves little open, for short searches.</summary>
    internal const string Authenticated =
        Constants + "[Authentication]\n  C <-> K, S : HMAC-SHA256;\n  K -> S : HMAC-SHA256;\n";

    internal const string Open = Constants + "[Authentication]\n  * -> * : ?;\n";
}
