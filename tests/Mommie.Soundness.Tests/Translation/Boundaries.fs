/// A program that stores the result of each operator and statement, on inputs that reach their boundary cases.
///
/// The few generated programs of the quick tier seldom let the end of a range, or a key that is written twice, show in a state.
module internal Mommie.Soundness.Tests.Translation.Boundaries

/// Its source text.
let text: string =
    """
PROGRAM Boundaries
ROLE Peer P;
FAULTS { P BYZANTINE AT MOST 1; P RESTART; }
RECORD Direct { Int n; }
RECORD Vote { Int n; }

NODE Peer IN P {
  VAR SEQ<Int> numbers <- SEQ{};
  VAR SEQ<Bool> truths <- SEQ{};
  VAR SEQ<SET<Int>> sets <- SEQ{};
  VAR SEQ<Int> log <- SEQ{};
  VAR MAP<Int, Int> table <- MAP{};
  VAR SET<Int> seen <- {};
  VAR Int rounds <- 0;
  VAR Int last <- 0;
  STABLE VAR SET<Peer> heard <- {};

  INPUT calculate(Int a, Int b);
  INPUT compare(Int a, Int b);
  INPUT collect(Int a, Int b);
  INPUT store(Int a, Int b);
  INPUT iterate(Int a, Int b);
  INPUT send(Peer receiver, Int a);

  TRANSITION Calculate ON calculate(a, b) @@{
    numbers <- SEQ{a + b, a - b, -a, 3 * a, a * b, a / 2, a / -2, a % 2, a % -2, a / b, a % b, MIN({a, b}), MAX({a, b})};
  @@}

  TRANSITION Compare ON compare(a, b) @@{
    truths <- SEQ{a < b, a <= b, a > b, a >= b, a == b, a != b, a IN seen, {a, b} SUBSETEQ seen,
                  COUNT(heard) < a, 2 * COUNT(heard) >= a, 2 * COUNT(heard) <= a, COUNT(heard) == b};
  @@}

  TRANSITION Collect ON collect(a, b) @@{
    sets <- SEQ{a .. b, seen UNION {a}, seen INTERSECT {a, b}, seen MINUS {a}, DOMAIN(log), { x + 1 | x IN seen, x != a }};
    numbers <- SEQ{MIN(seen UNION {a}), MAX(seen UNION {a}), COUNT(a .. b), COUNT(heard), LEN(log), GET(table, a, b)};
  @@}

  TRANSITION Store ON store(a, b) @@{
    table[a] <- b;
    IF (a < b) { log <- APPEND(log, a); } ELSE { log <- CONCAT(SEQ{a, b}, SLICE(log, b, a)); }
  @@}

  TRANSITION Iterate ON iterate(a, b) @@{
    seen <- {};
    FOREACH (x IN a .. b) { seen <- seen UNION {x}; table[x] <- x + a; }
    FOREACH (y IN SEQ{a, b}) { rounds <- rounds + 1; last <- y; }
    ASSERT a != b;
  @@}

  TRANSITION Send ON send(receiver, a) @@{
    PUBLISH [ME, {receiver}, NOONE] Direct(a);
    PUBLISH [ME, P, NOONE] Vote(a);
  @@}

  TRANSITION Hear WHEN [p P == 1, ME, NOONE] Direct d @@{ heard <- heard UNION {p}; last <- d.n; @@}
  TRANSITION Agree WHEN [q P >= 2, ME, NOONE] Vote v @@{ heard <- q; last <- v.n; @@}
}

INVARIANT Grows : FORALL p IN HONEST(P) : OLD(p.last) <= p.last && OLD(p.seen) SUBSETEQ p.seen
INVARIANT Forgets : FORALL p IN HONEST(P) : RESTARTING => p.heard == {}

MODEL m {
  P = {p1, p2, p3};
  INT -1 .. 2;
  INPUT calculate AT MOST 9;
  INPUT compare AT MOST 9;
  INPUT collect AT MOST 9;
  INPUT store AT MOST 9;
  INPUT iterate AT MOST 9;
}
"""
