using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>RETIRE of a node's own publications, and by index.</summary>
public sealed class RetireOwnTests
{
    private static readonly Generated Program = Generated.Of(
        """
        PROGRAM Own
        ROLE Client C;
        ROLE Server S;
        RECORD Ask { Int key; Int n; }
        RECORD Note { Int n; }
        NODE Client IN C {
          INPUT ask(Int key, Int n);
          INPUT note(Int n);
          INPUT drop(Int key);
          INPUT dropOf(Client c);
          INPUT dropHeard();
          INPUT askAndDrop();
          OUTPUT heard(Int n);
          TRANSITION Send ON ask(key, n) @@{ PUBLISH [ME, S, NOONE] Ask(key, n); @@}
          TRANSITION Tell ON note(n) @@{ PUBLISH [ME, C MINUS { ME }, NOONE] Note(n); PUBLISH [ME, C MINUS { ME }, NOONE] Ask(n, n); @@}
          TRANSITION Hear WHEN [_, _, _] Ask a @@{ EMIT heard(a.n); @@}
          TRANSITION Drop ON drop(k) @@{ RETIRE [ME, _, _] Ask a {{ WHERE 1 / a.n >= 0; key == k; }}; @@}
          TRANSITION DropOf ON dropOf(c) @@{ RETIRE [c, _, _] Ask a {{ WHERE 1 / a.n >= 0; }}; @@}
          TRANSITION DropHeard ON dropHeard() @@{ RETIRE [_, ME, _] Ask; RETIRE [_, ME, _] Note; @@}
          TRANSITION Both ON askAndDrop() @@{ PUBLISH [ME, S, NOONE] Ask(0, 1); RETIRE [ME, _, _] Ask; @@}
        }
        NODE Server IN S { TRANSITION Serve WHEN [_, ME, NOONE] Ask a @@{ @@} }
        """,
        "C=c1 c2 c3;S=s1"
    );

    private readonly SingleNode node = new(Program, "c1");

    [Fact]
    public void An_own_publication_is_retired_once_and_triggers_nothing()
    {
        node.Call("ask(1, 1)").Call("ask(2, 1)").Call("dropHeard()");
        Assert.Empty(node.Retired);
        Assert.Equal([node.Published[0]], node.Call("drop(1)").Call("drop(1)").Retired);
        var loaded = node.Restarted();
        Assert.Equal([node.Published[1]], loaded.Call("dropOf(c1)").Retired);
        Assert.Empty(loaded.Core.HeldStatements);
        Assert.Empty(node.Outputs.Concat(loaded.Outputs));
    }

    [Fact]
    public void A_body_retires_what_it_publishes_only_if_that_was_published_before()
    {
        Assert.Empty(node.Call("askAndDrop()").Retired);
        Assert.Equal([node.Published[0]], node.Call("askAndDrop()").Retired);
    }

    [Fact]
    public void A_publication_that_no_RETIRE_can_match_is_not_kept() =>
        Assert.Equal([node.Call("note(1)").Published[1]], node.Core.HeldStatements);

    [Fact]
    public void The_replay_of_an_old_log_leaves_own_publications_for_later()
    {
        node.Core.Rules = new(2);
        Assert.Empty(node.Call("ask(1, 1)").Call("drop(1)").Retired);
        node.Core.Rules = ReplayRules.Current;
        Assert.Equal(node.Published, node.Call("drop(1)").Retired);
    }

    // The condition has no value for n = 0, so the counter of errors counts the statements that were examined.
    [Fact]
    public void Only_statements_with_the_fixed_issuer_and_field_are_examined()
    {
        for (var key = 0; key < 50; key++)
            node.Call($"ask({key}, 0)").Hear("c2", $"Ask({key}, 0)");
        node.Hear("c3", "Ask(7, 0)");
        Assert.Equal(1, node.Call("drop(7)").Core.Counters.Errors);
        Assert.Equal(2, node.Call("dropOf(c3)").Core.Counters.Errors);
    }
}
