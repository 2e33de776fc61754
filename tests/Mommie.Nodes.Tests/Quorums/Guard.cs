using System.Text.RegularExpressions;

namespace Mommie.Nodes.Tests.Quorums;

/// <summary>A guard over the quorum <c>q</c> with the maps <c>a</c> and <c>b</c>, and its meaning written independently.</summary>
/// <param name="Text">What follows the quorum's pattern. <c>ME</c> is n1, <c>leader</c> is n2, and <c>k</c> is a number.</param>
/// <param name="Holds">Whether it is defined and true for a quorum and <c>k</c>.</param>
internal sealed record Guard(string Text, Func<Vote[], int, bool> Holds)
{
    /// <summary>Guards that the search understands completely.</summary>
    internal static readonly Guard[] Usual =
    [
        new("WHERE MAX({ a[i] | i IN q }) <= 1", (q, _) => q.Max(v => v.A) <= 1),
        new("WHERE MAX({ a[i] | i IN q }) == 1", (q, _) => q.Max(v => v.A) == 1),
        new("WHERE MAX({ a[i] | i IN q }) != 2", (q, _) => q.Max(v => v.A) != 2),
        new("WHERE 0 < MIN({ b[i] | i IN DOMAIN(b) })", (q, _) => q.Min(v => v.B) > 0),
        new("WHERE MIN({ a[i] | i IN q }) < 1 && MAX({ b[i] | i IN q }) < 2", (q, _) =>
            q.Any(v => v.A < 1) && q.All(v => v.B < 2)
        ),
        new("WHERE MAX({ a[i] | i IN q }) + 1 == 2", (q, _) => q.Max(v => v.A) == 1),
        new("WHERE MAX({ a[i] | i IN q }) - MIN({ a[i] | i IN q }) <= 1", (q, _) =>
            q.Max(v => v.A) - q.Min(v => v.A) <= 1
        ),
        new("WHERE MAX({ -1 } UNION { a[i] | i IN q, b[i] > 0 }) < 1", (q, _) => q.All(v => v.B <= 0 || v.A < 1)),
        new("WHERE MAX({ a[i] | i IN q, b[i] == 2 }) <= 1", (q, _) =>
            q.Any(v => v.B == 2) && q.All(v => v.B != 2 || v.A <= 1)
        ),
        new("WHERE MAX({ 2 / a[i] | i IN q }) >= 2", (q, _) => q.All(v => v.A != 0) && q.Any(v => v.A == 1)),
        new("WHERE LET top = MAX({ a[i] | i IN q }) : top < 2 && top % 2 == 1", (q, _) => q.Max(v => v.A) == 1),
        new("WHERE highest(a) <= 1", (q, _) => q.Max(v => v.A) <= 1),
        new("WHERE FORALL i IN q : a[i] <= b[i]", (q, _) => q.All(v => v.A <= v.B)),
        new("WHERE FORALL i IN q : isLow(a, i)", (q, _) => q.All(v => v.A <= 1)),
        new("WHERE FORALL i IN N : i IN q => a[i] != 2", (q, _) => q.All(v => v.A != 2)),
        new("WHERE FORALL i IN q MINUS { ME } : a[i] < 2", (q, _) => q.All(v => v.Issuer == 1 || v.A < 2)),
        new("WHERE EXISTS i IN q : a[i] == 0 && b[i] == 2", (q, _) => q.Any(v => v is { A: 0, B: 2 })),
        new("WHERE !(EXISTS i IN q : a[i] == 2 || b[i] == 2)", (q, _) => !q.Any(v => v.A == 2 || v.B == 2)),
        new("WHERE ME IN q", (q, _) => q.Any(v => v.Issuer == 1)),
        new("WHERE ME IN q && !(leader IN q)", (q, _) => q.Any(v => v.Issuer == 1) && q.All(v => v.Issuer != 2)),
        new("WHERE q SUBSETEQ N MINUS { ME, leader }", (q, _) => q.All(v => v.Issuer > 2)),
        new("WHERE !(q SUBSETEQ N MINUS { ME, leader })", (q, _) => q.Any(v => v.Issuer <= 2)),
        new("WHERE { ME, leader } SUBSETEQ q", (q, _) => q.Count(v => v.Issuer <= 2) == 2),
        new("WHERE q INTERSECT { ME, leader } == {}", (q, _) => q.All(v => v.Issuer > 2)),
        new("WHERE { i | i IN q, a[i] == 0 } != {}", (q, _) => q.Any(v => v.A == 0)),
        new("WHERE COUNT({ i | i IN q, a[i] == 0 }) >= k", (q, k) => q.Count(v => v.A == 0) >= k),
        new("WHERE COUNT({ i | i IN N, (i IN q) && isLow(a, i) }) == k", (q, k) => q.Count(v => v.A <= 1) == k),
        new("WHERE COUNT({ i | i IN q, a[i] == 0 }) >= k && COUNT({ i | i IN q, b[i] == 1 }) > k", (q, k) =>
            q.Count(v => v.A == 0) >= k && q.Count(v => v.B == 1) > k
        ),
        new("WHERE 2 * COUNT({ i | i IN q, b[i] > 0 }) < COUNT(q)", (q, _) => 2 * q.Count(v => v.B > 0) < q.Length),
        new("WHERE COUNT({ i | i IN q, a[i] == 1 }) % 3 == 2", (q, _) => q.Count(v => v.A == 1) % 3 == 2),
        new("WHERE COUNT({ ME, leader } MINUS q) == 1", (q, _) => q.Count(v => v.Issuer <= 2) == 1),
        new("WHERE COUNT(q UNION { ME }) > COUNT(q)", (q, _) => q.All(v => v.Issuer != 1)),
        new("WHERE SUM(a) <= k", (q, k) => q.Sum(v => v.A) <= k),
        new("WHERE SUM(MAP{ i : a[i] * b[i] | i IN q, i != ME }) > 3 * k", (q, k) =>
            q.Where(v => v.Issuer != 1).Sum(v => v.A * v.B) > 3 * k
        ),
        new("WHERE COUNT({ a[i] | i IN q }) == 1", (q, _) => q.DistinctBy(v => v.A).Count() == 1),
        new("WHERE COUNT({ (a[i], b[i]) | i IN q }) <= 2", (q, _) => q.DistinctBy(v => (v.A, v.B)).Count() <= 2),
        new("WHERE COUNT({ a[i] | i IN q }) == COUNT(q)", (q, _) => q.DistinctBy(v => v.A).Count() == q.Length),
        new("WHERE FORALL i IN q, j IN q : a[i] == a[j]", (q, _) => q.All(v => v.A == q[0].A)),
        new("WHERE FORALL i IN q, j IN q : i != j => b[i] != b[j]", (q, _) =>
            q.DistinctBy(v => v.B).Count() == q.Length
        ),
        new("WHERE FORALL i IN q, j IN q : a[i] - a[j] <= 1", (q, _) => q.Max(v => v.A) - q.Min(v => v.A) <= 1),
        new("WHERE FORALL i IN q : COUNT({ j | j IN q, a[j] == a[i] }) >= k", (q, k) =>
            q.GroupBy(v => v.A).All(g => g.Count() >= k)
        ),
        new("WHERE EXISTS x IN 0 .. 2 : FORALL i IN q : b[i] == x", (q, _) => q.All(v => v.B == q[0].B)),
        new("WHERE EXISTS j IN q : b[j] == 0 && FORALL i IN q : a[i] <= a[j]", (q, _) =>
            q.Any(v => v.B == 0 && v.A == q.Max(w => w.A))
        ),
        new("WHERE COUNT({ i | i IN q, a[i] == MAX({ a[j] | j IN q }) }) > k", (q, k) =>
            q.Count(v => v.A == q.Max(w => w.A)) > k
        ),
        new("WHERE FORALL i IN q : a[i] <= a[leader]", (q, _) => q.Any(v => v.Issuer == 2 && v.A == q.Max(w => w.A))),
        new("WHERE GET(a, leader, 0) == 0", (q, _) => q.All(v => v.Issuer != 2 || v.A == 0)),
        new("WHERE (CHOOSE x IN { a[i] | i IN q } : TRUE) < 2", (q, _) => q.All(v => v.A == q[0].A && v.A < 2)),
        new("WHERE ME IN q => FORALL i IN q : b[i] < 2", (q, _) => q.All(v => v.Issuer != 1) || q.All(v => v.B < 2)),
        new("WHERE (ME IN q) != (leader IN q)", (q, _) => q.Count(v => v.Issuer <= 2) == 1),
        new("WHERE IF leader IN q THEN a[leader] == 0 ELSE MAX({ b[i] | i IN q }) < 2", (q, _) =>
            q.FirstOrDefault(v => v.Issuer == 2) is { } v ? v.A == 0 : q.All(w => w.B < 2)
        ),
        new("FOR Int top IN { MAX({ a[i] | i IN q }) } WHERE leader IN q && a[leader] == top", (q, _) =>
            q.Any(v => v.Issuer == 2 && v.A == q.Max(w => w.A))
        ),
        new("FOR Int x IN { a[i] | i IN q } WHERE COUNT({ i | i IN q, a[i] == x }) > k + 1", (q, k) =>
            q.GroupBy(v => v.A).Any(g => g.Count() > k + 1)
        ),
        new("FOR Int x IN 0 .. 1 WHERE FORALL i IN q : a[i] <= x", (q, _) => q.All(v => v.A <= 1)),
        new("ANDWHEN [_, ME, NOONE] Claim c {{ top == MAX({ a[i] | i IN q }); }}", (q, _) => q.Max(v => v.A) == 1),
        new("ANDWHEN [p q == 1, ME, NOONE] Claim c", (q, _) => q.Any(v => v.Issuer == 2)),
    ];

    /// <summary>Guards with a part that only the evaluation of a whole quorum decides.</summary>
    internal static readonly Guard[] Unusual =
    [
        new("WHERE SUM(a) % 3 == 1", (q, _) => q.Sum(v => v.A) % 3 == 1),
        new("WHERE SUM(a) * SUM(b) == 6 && ME IN q", (q, _) =>
            q.Sum(v => v.A) * q.Sum(v => v.B) == 6 && q.Any(v => v.Issuer == 1)
        ),
    ];

    /// <summary>A program in which the call <c>exact7()</c> or <c>least7()</c> emits a quorum that guard 7 accepts.</summary>
    internal static string Program(IEnumerable<string> guards) =>
        $$"""
            PROGRAM Guarded
            ROLE T N;
            CONST T leader;
            RECORD Vote { Int id; Int x1; Int x2; }
            RECORD Claim { Int top; }
            FUNCTION Int highest(MAP<T, Int> m) = MAX({ m[i] | i IN DOMAIN(m) });
            FUNCTION Bool isLow(MAP<T, Int> m, T i) = m[i] <= 1;
            NODE T IN N {
              VAR Int size <- 1;
              VAR Int k <- 0;
              INPUT say();
              INPUT use(Int newSize, Int newK);
              OUTPUT chose(SET<Int> votes);
              TRANSITION Use ON use(newSize, newK) @@{ size <- newSize; k <- newK; @@}
              TRANSITION Say ON say() @@{ PUBLISH [ME, N, NOONE] Vote(0, 0, 0); PUBLISH [ME, N, NOONE] Claim(0); @@}
            {{string.Concat(
                guards.Select((g, i) => Transition($"exact{i}", "==", g) + Transition($"least{i}", ">=", g))
            )}}
            }
            """;

    /// <summary>The numbers in an OUTPUT, in ascending order.</summary>
    internal static int[] NumbersIn(string output) =>
        [.. Regex.Matches(output, @"\d+").Select(number => int.Parse(number.Value)).Order()];

    private static string Transition(string input, string comparison, string guard) =>
        $"INPUT {input}();\nTRANSITION On{input} ON {input}()\n"
        + $"ANDWHEN [q N {comparison} size, ME, NOONE] Vote {{{{ id == *ids; x1 == *a; x2 == *b; }}}}\n"
        + $"{guard}\n@@{{ EMIT chose({{ ids[n] | n IN q }}); @@}}\n";
}
