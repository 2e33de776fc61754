using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Links;

namespace Mommie.Simulation;

/// <summary>How one liar lies in a run, and what it makes its lies of.</summary>
internal sealed class Lies
{
    private const int Attempts = 8;
    private const int Remembered = 400;
    private const int MostLearnt = 40;
    private const int MaxLateInventions = 96;

    private readonly Principal me;
    private readonly IReadOnlyList<RecordText> records;
    private readonly Phrases phrases;
    private readonly IReadOnlyList<string> types;
    private readonly List<Statement> said = [];
    private readonly Dice dice;
    private readonly double altered;
    private readonly double inSilence;
    private readonly double extremes;
    private readonly List<WireStatement> own = [];
    private readonly Dictionary<WireStatement, WireStatement> stories = [];
    private readonly double stubborn;
    private (string Before, string After)? exchange;
    private int heard;
    private int understood;
    private int inventionsLeft = int.MaxValue;

    internal Lies(Principal me, Judge judge, SimulatedSystem system, Dice dice)
    {
        this.me = me;
        this.dice = dice;
        records = judge.Records;
        types = system.Program.RecordTypes;
        phrases = new(system.Setting.Principals, judge.Preimages, judge.Cases);
        IsSteady = dice.Next(4) == 0;
        if (IsSteady)
        {
            Inventions = 0.1 + (dice.Share() * 0.4);
        }
        else
        {
            // Some only say different things to different others, some invent, some do everything.
            altered = dice.Next(3) == 0 ? 0 : dice.Share() * dice.Share();
            stubborn = dice.Next(2) == 0 ? 0 : dice.Share();
            Inventions = dice.Next(3) == 0 ? 0 : dice.Share();
            inSilence = dice.Next(2) == 0 ? 0 : dice.Share() * 0.5;
            extremes = dice.Next(2) == 0 ? 0 : 0.2;
        }

        foreach (var statement in system.Rehearsed)
        {
            Hear(statement);
        }
    }

    /// <summary>
    /// Whether it says the same to all: what its program says, and that once more in other words, so that others do it twice.
    /// </summary>
    internal bool IsSteady { get; }

    /// <summary>How often it says something that nobody has made it say.</summary>
    internal double Inventions { get; }

    /// <summary>
    /// Limits further inventions, once the network has healed. One that fills a tiny send buffer gives its node another turn, and so
    /// causes the next: the run would use up its steps before enough virtual time has passed to judge delivery.
    /// </summary>
    internal void LimitInventions() => inventionsLeft = MaxLateInventions;

    /// <summary>Counts an invention; false if the limit has been reached.</summary>
    internal bool TryCountInvention() => inventionsLeft-- > 0;

    /// <summary>What it can make of a statement before one receiver gets it; null where it says nothing.</summary>
    internal WireStatement? Instead(WireStatement statement)
    {
        if (own.Count < Remembered && !own.Contains(statement))
        {
            own.Add(statement);
        }

        if (dice.Chance(inSilence))
        {
            return null;
        }

        if (stories.TryGetValue(statement, out var told))
        {
            return told;
        }

        if (dice.Chance(stubborn) && Story(statement) is { } story)
        {
            stories[statement] = story;
            return story;
        }

        return dice.Chance(altered) ? Altered(statement) ?? statement : statement;
    }

    /// <summary>An honest node has said something: liars hear everything.</summary>
    internal void Hear(Statement statement)
    {
        if (said.Count < Remembered)
        {
            said.Add(statement);
        }
        else
        {
            said[heard % Remembered] = statement;
        }

        heard++;
    }

    /// <summary>
    /// What it has said to some, for all to hear, or what others have said, as its own; as it was, or altered. Null where nothing
    /// came to its mind.
    /// </summary>
    internal WireStatement? Invented()
    {
        if (own.Count > 0 && (IsSteady || dice.Next(2) == 0))
        {
            var mine = dice.Of(own);
            return !IsSteady && dice.Next(2) == 0 ? mine : Altered(mine);
        }

        if (said.Count == 0 || IsSteady)
        {
            return null;
        }

        var like = dice.Of(said);
        var type = types.Index().First(t => t.Item == like.Record.RecordName).Index;
        var text = Show.Text(like.Record);
        return (dice.Next(4) == 0 ? records[type].TryParse(text) : Altered(type, text)) is { } bytes
            ? new(me, like.Verifiers, like.Auditors, type, Numbered(type, bytes, like: null))
            : null;
    }

    /// <summary>Bytes that are nothing.</summary>
    internal byte[] Noise()
    {
        var bytes = new byte[dice.Next(80)];
        for (var i = 0; i < bytes.Length; i++)
        {
            bytes[i] = (byte)dice.Next(256);
        }

        return bytes;
    }

    // What it says so to all: a statement altered once, or one word for another in everything it says for a time.
    private WireStatement? Story(WireStatement statement)
    {
        if (statement.RecordType >= records.Count)
        {
            return null;
        }

        var format = records[statement.RecordType];
        if (dice.Next(3) == 0 || format.Show(statement.Record.Span) is not { } text)
        {
            return Altered(statement);
        }

        if (exchange is null || dice.Next(20) == 0)
        {
            Learn();
            exchange = phrases.Exchange(text, dice);
        }

        return
            exchange is var (before, after)
            && text.Contains(before, StringComparison.Ordinal)
            && format.TryParse(text.Replace(before, after, StringComparison.Ordinal)) is { } bytes
            ? new(
                me,
                statement.Verifiers,
                statement.Auditors,
                statement.RecordType,
                Numbered(statement.RecordType, bytes, statement)
            )
            : null;
    }

    /// <summary>The statement with another record; null if none comes to mind, and for an attestation.</summary>
    internal WireStatement? Altered(WireStatement statement) =>
        statement.RecordType < records.Count
        && records[statement.RecordType].Show(statement.Record.Span) is { } text
        && Altered(statement.RecordType, text) is { } bytes
            ? new(
                me,
                statement.Verifiers,
                statement.Auditors,
                statement.RecordType,
                Numbered(statement.RecordType, bytes, statement)
            )
            : null;

    // An altered message mostly takes the place of the original. Other numbers are small, so that some are next and others leave gaps.
    private byte[] Numbered(int type, byte[] bytes, WireStatement? like) =>
        !records[type].IsMessage ? bytes
        : like is not null && dice.Next(4) > 0 ? SequenceNumber.With(bytes, SequenceNumber.Of(like.Record.Span))
        : SequenceNumber.With(bytes, dice.Next(8));

    private byte[]? Altered(int type, string text)
    {
        Learn();
        for (var i = 0; i < Attempts; i++)
        {
            var other = phrases.Alter(text, dice, extremes);
            if (dice.Next(3) == 0)
            {
                other = phrases.Alter(other, dice, extremes);
            }

            if (other != text && records[type].TryParse(other) is { } bytes)
            {
                phrases.AddOwn(other);
                return bytes;
            }
        }

        return null;
    }

    // It learns what it makes its lies of when it needs it: the newest things that were said.
    private void Learn()
    {
        for (understood = Math.Max(understood, heard - MostLearnt); understood < heard; understood++)
        {
            phrases.Add(Show.Text(said[understood % Remembered].Record));
        }
    }
}
