using Mommie.Runtime.Modules.Tokens.Texts;

namespace Mommie.Runtime.Modules.Tokens.Lines;

/// <summary>Which tokens an issuer makes, and which convince a verifier or an auditor.</summary>
/// <param name="lines">The lines of the plan.</param>
internal sealed class TokenRules(LineTable lines)
{
    private readonly List<Line?> evidence = [];

    /// <summary>The tokens that go with a statement of its issuer.</summary>
    /// <param name="text">The statement.</param>
    /// <param name="receiver">Whom it is sent to.</param>
    /// <param name="schemes">Takes the numbers of their schemes, from the least to the greatest.</param>
    public void Needed(in StatementText text, int receiver, List<int> schemes)
    {
        schemes.Clear();
        // Who is to attest the statement is told it as a verifier is.
        var verifies = text.Verifiers.Contains(receiver) || IsAttester(text, receiver);
        if (verifies && lines.Authentication(text.LineType, text.Issuer, receiver) is { } own)
        {
            Add(own.Schemes[0], true);
        }

        FindEvidence(text);
        foreach (var line in evidence)
        {
            if (line is not null)
            {
                Add(line.Schemes[0], verifies);
            }
            else if (!verifies)
            {
                // What convinced a verifier is the only evidence there is.
                for (var i = 0; i < text.Verifiers.Count; i++)
                {
                    var verifier = text.Verifiers[i];
                    if (
                        verifier != text.Issuer
                        && lines.Authentication(text.LineType, text.Issuer, verifier) is { } theirs
                    )
                    {
                        Add(theirs.Schemes[0], false);
                    }
                }
            }
        }

        schemes.Sort();

        void Add(int scheme, bool isReceiver)
        {
            if (scheme != Scheme.Channel && (isReceiver || lines.Schemes[scheme].IsShown) && !schemes.Contains(scheme))
            {
                schemes.Add(scheme);
            }
        }
    }

    /// <summary>The schemes by which somebody is convinced of a statement through what others attest.</summary>
    /// <param name="text">The statement.</param>
    /// <returns>Their numbers.</returns>
    public IReadOnlyList<int> Attested(in StatementText text)
    {
        if (!lines.HasAttesters)
        {
            return [];
        }

        var found = new SortedSet<int>();
        FindEvidence(text);
        foreach (var line in evidence)
        {
            found.UnionWith(line?.Schemes ?? []);
        }

        for (var i = 0; i < text.Verifiers.Count; i++)
        {
            if (text.Verifiers[i] != text.Issuer)
            {
                found.UnionWith(lines.Authentication(text.LineType, text.Issuer, text.Verifiers[i])?.Schemes ?? []);
            }
        }

        return [.. found.Where(s => s != Scheme.Channel && lines.Schemes[s].IsAttested)];
    }

    /// <summary>Whether a principal is among those who attest a statement.</summary>
    /// <param name="text">The statement.</param>
    /// <param name="principal">The principal.</param>
    /// <returns>Whether it is.</returns>
    public bool IsAttester(in StatementText text, int principal)
    {
        foreach (var scheme in Attested(text))
        {
            if (lines.Schemes[scheme].Attesters.Contains(principal))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Whether a verifier, which has accepted a statement, may count on its auditors: for each of them there is evidence that it
    /// has checked itself, or no line asks for more than what it accepted by.
    /// </summary>
    /// <param name="text">The statement.</param>
    /// <param name="verifier">The verifier.</param>
    /// <param name="verified">The schemes of the tokens that it has checked.</param>
    /// <param name="byChannel">Whether the issuer itself sent the statement over an authenticated channel.</param>
    /// <returns>Whether it may.</returns>
    public bool IsAuditable(in StatementText text, int verifier, List<int> verified, bool byChannel)
    {
        // Plain asks for the channel only if one is declared.
        var isPlainMet = byChannel || !lines.HasChannel(text.Issuer, verifier);
        FindEvidence(text);
        foreach (var line in evidence)
        {
            if (line is not null && !IsMet(line))
            {
                return false;
            }
        }

        return true;

        bool IsMet(Line line)
        {
            foreach (var scheme in line.Schemes)
            {
                if (scheme == Scheme.Channel ? isPlainMet : verified.Contains(scheme))
                {
                    return true;
                }
            }

            return false;
        }
    }

    /// <summary>Whether evidence convinces an auditor.</summary>
    /// <param name="text">The statement.</param>
    /// <param name="auditor">The auditor.</param>
    /// <param name="tokens">The schemes of the tokens, all good; one of a pair's key was made for the auditor.</param>
    /// <returns>Whether it does.</returns>
    public bool Convinces(in StatementText text, int auditor, List<int> tokens)
    {
        if (!text.IsAuditor(auditor))
        {
            return false;
        }

        var verifies = text.Verifiers.Contains(auditor);
        if (lines.NonRepudiation(text.LineType, text.Issuer, auditor) is { } line)
        {
            return Shows(line, verifies);
        }

        for (var i = 0; i < text.Verifiers.Count; i++)
        {
            var verifier = text.Verifiers[i];
            if (
                verifier != text.Issuer
                && lines.Authentication(text.LineType, text.Issuer, verifier) is { } theirs
                && Shows(theirs, verifier == auditor)
            )
            {
                return true;
            }
        }

        return false;

        bool Shows(Line by, bool isReceiver)
        {
            foreach (var scheme in by.Schemes)
            {
                if (
                    scheme != Scheme.Channel
                    && tokens.Contains(scheme)
                    && lines.Schemes[scheme].CanCheck(auditor, isReceiver)
                )
                {
                    return true;
                }
            }

            return false;
        }
    }

    // The lines by which evidence is made, each once; null where no line concerns an auditor. The issuer needs none.
    private void FindEvidence(in StatementText text)
    {
        evidence.Clear();
        if (text.IsForAnyone)
        {
            evidence.AddRange(lines.ForAnyone(text.LineType, text.Issuer));
            return;
        }

        for (var i = 0; i < text.Auditors.Count; i++)
        {
            var auditor = text.Auditors[i];
            if (auditor != text.Issuer)
            {
                var line = lines.NonRepudiation(text.LineType, text.Issuer, auditor);
                if (!evidence.Contains(line))
                {
                    evidence.Add(line);
                }
            }
        }
    }
}
