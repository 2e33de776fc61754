namespace Mommie.Nodes.Tests;

/// <summary>
/// Random programs whose guards compare with variables. Most assignments keep a variable monotone and some do not, so an
/// analysis that overlooks one collects something that is used again.
/// </summary>
internal sealed class MonotonePrograms(int seed, bool retires)
{
    internal static readonly string[] Records = ["A", "B", "C"];

    private readonly Random random = new(seed);

    internal string Text() =>
        $$"""
            PROGRAM Monotone
            ROLE T N;
            FAULTS { N BYZANTINE AT MOST 1; }
            DURATION d;
            RECORD A { Int t; Int n; Bool b; }
            RECORD B { Int t; Int n; Bool b; }
            RECORD C { Int t; Int n; Bool b; }
            NODE T IN N {
              VAR Int term <- 0;
              VAR Int x <- {{Pick("0", "0", "9")}};
              VAR Int y <- 0;
              VAR Int calls <- 0;
              VAR Bool flag <- FALSE;
              VAR MAP<T, Int> m <- MAP{ i: 0 | i IN N };
              VAR MAP<T, Int> g <- MAP{};
              INPUT go();
              OUTPUT saw(Int transition, Int n);
              FUNCTION Bool isNew(Int k) = k > {{Pick("x", "y", "MAX({ x, y })")}};
              INIT @@{ x <- 0; @@}
              TRANSITION Go ON go() @@{
                calls <- calls + 1;
                PUBLISH [ME, N, N] A(term, calls, TRUE);
                PUBLISH [ME, N, N] B(term, calls, FALSE);
                PUBLISH [ME, N, N] C(term, calls - 1, TRUE);
              @@}
            {{string.Concat(Enumerable.Range(0, random.Next(2, 6)).Select(Transition))}}}
            MODEL small { N = { n1, n2, n3 }; }
            """;

    private string Pick(params string[] options) => options[random.Next(options.Length)];

    private string Sometimes(int percent, string text) => random.Next(100) < percent ? text : "";

    private string Transition(int number)
    {
        var (guard, update) = Step();
        var pick = Sometimes(25, $"FOR Int v IN {{ {Pick("term", "x", "y + 1")} }}");
        var condition =
            Sometimes(45, $" && {Condition()}") + (pick == "" ? "" : $" && {Pick("v <= a.n", "v < a.n && v >= y")}");
        var delay = Sometimes(20, Pick("AFTER d", $"UNLESS {Look()} WITHIN d"));
        var effects = Sometimes(40, Effect()) + Sometimes(12, Reset());
        return $$"""
              TRANSITION T{{number}} {{Trigger(readsB: (guard + effects).Contains("a.b"))}} {{pick}}
              WHERE ({{guard}}){{condition}} {{delay}}
              @@{ EMIT saw({{number}}, a.n); {{Sometimes(80, update)}} {{effects}} @@}

            """;
    }

    // Binds the record `a` and the principal `p`.
    private string Trigger(bool readsB)
    {
        var constraint = Sometimes(25, Pick("t == term;", "n == x + 1;", "b == TRUE;", "WHERE a.n >= y;"));
        var record = $"{Pick(Records)} a";
        var join = Sometimes(
            20,
            $" ANDWHEN [_, _, _] {Pick(Records)} o {{{{ {Pick("n == a.n;", "n == a.n + 1;", "t == term; n == y;")} }}}}"
        );
        return random.Next(6) switch
        {
            0 => $"WHEN [N >= 2, ME, NOONE] {record} {Constraints(constraint)}{join} FOR T p IN {{ ME }}",
            1 when !readsB =>
                $"WHEN [N >= 2, ME, NOONE] {record} {{{{ b == *; }}}}{join} FOR T p IN {Pick("N", "{ ME }")}",
            _ => $"WHEN [p N == 1, ME, NOONE] {record} {Constraints(constraint)}{join}",
        };

        static string Constraints(string text) => text == "" ? "" : $"{{{{ {text} }}}}";
    }

    // A guard, and an update that goes with it.
    private (string Guard, string Update) Step() =>
        random.Next(12) switch
        {
            0 => ("a.n > x", "x <- a.n;"),
            1 => ("a.n == x + 1", "x <- x + 1;"),
            2 => ("a.n >= y", "y <- MAX({ y, a.n - 1 });"),
            3 => ("a.n > m[p]", "m[p] <- a.n;"),
            4 => ("a.n > GET(g, p, 0)", "g[p] <- a.n;"),
            5 => ("a.t == term && a.n > y", "y <- a.n;"),
            6 => ("a.t > term || a.t == term && !flag", $"{NewTerm()} flag <- TRUE;"),
            7 => ("a.t >= term && a.n > GET(g, p, 0)", $"{NewTerm()} g[p] <- a.n;"),
            8 => ("a.n > x || a.b && a.n > y", "IF (a.n > x) { x <- a.n; } ELSE { y <- a.n; }"),
            9 => ("isNew(a.n)", "FOREACH (k IN SEQ{ a.n - 1, a.n }) { IF (k > x) { x <- k; } }"),
            10 => ("!(a.n <= m[p])", "m <- MAP{ i: MAX({ m[i], a.n - 2 }) | i IN N };"),
            _ => ("a.n + y > x", "x <- x + 1;"),
        };

    private string NewTerm() =>
        $"IF (a.t {Pick(">", ">", ">", ">=")} term) {{ term <- a.t; {Pick("y <- 0;", "flag <- FALSE;", "g <- MAP{}; flag <- FALSE;")} }}";

    private string Condition() =>
        Pick(
            "a.n <= x + 3",
            "!flag",
            "a.t <= term",
            "10 / (a.n - y) != 0",
            $"KNOWN {Look()}",
            $"!KNOWN {Look()}",
            $"(a.n <= y || KNOWN {Look()})"
        );

    private string Look() =>
        $"[{Pick("_", "p", "N >= 2")}, _, _] {Pick(Records)} k {{{{ {Pick("n == a.n;", "n == a.n;", "WHERE k.n > x;", "t == term;", "n == y;", "n == a.n - 1;")} }}}}";

    private string Effect() =>
        Pick(
            $"PUBLISH [ME, {Pick("N", "p")}, N] {Pick(Records)}(a.t, a.n, flag);",
            $"PUBLISH [ME, N, N] {Pick(Records)}(a.t, a.n - 1, TRUE) CITING {Look()};",
            $"IF (KNOWN {Look()}) {{ EMIT saw(-1, x); }}",
            $"EMIT saw(-2, COUNT({{ k.n | KNOWN [_, _, _] {Pick(Records)} k, k.n > {Pick("x", "y")} }}));",
            retires ? $"RETIRE [{Pick("_", "p", "ME")}, _, _] {Pick(Records)} k {{{{ WHERE k.n < a.n - 1; }}}};" : ""
        );

    private string Reset() =>
        Pick(
            "x <- a.n - 2;",
            "IF (a.b) { y <- y - 2; }",
            "FOREACH (i IN N) { IF (a.b) { m[i] <- m[p]; } }",
            "m <- MAP{ i: MIN({ m[i], a.n }) | i IN N };",
            "g <- MAP{ i: g[i] | i IN DOMAIN(g), i != p };",
            "flag <- a.b;",
            "term <- a.t - 1;"
        );
}
