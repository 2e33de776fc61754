using System.Security.Cryptography;
using System.Text;

namespace Mommie.Cli.Rendering;

/// <summary>The frame of the page of <c>explore --serve</c>. Its script fills the empty elements with parts from the server.</summary>
internal static class ExplorePage
{
    private static readonly string Script = Page.Resource("trace.js") + Page.Resource("explore.js");

    /// <summary>The policy for the response header. Only the page's own script runs, even if some value were not escaped.</summary>
    internal static string Policy { get; } =
        $"script-src 'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(Script)))}'; "
        + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /// <summary>The document.</summary>
    internal static string Html { get; } =
        $"""
            {Page.Head("mommie explore", "trace.css", hasScript: true, servedStyle: "explore.css")}
            <body>
            <p id="stopped" role="alert" hidden>mommie explore does not answer. If it has stopped, start it again, and open the address that it prints.</p>
            <div class="shown"><div id="problems" role="alert"></div><div id="run"></div></div>
            <aside aria-label="What to do next">
            <div class="row">
            <button id="back" data-action="back" disabled>&#x2190; Back</button>
            <button data-action="counterexample">Find a counterexample</button>
            <span id="replaced"></span>
            <output id="busy"></output>
            </div>
            <div id="remarks" role="status"></div>
            <div id="starts"></div>
            <label class="row"><b>Next step</b><input id="filter" type="text" placeholder="filter by node, step, value or lie" autocomplete="off"></label>
            <div class="menu" tabindex="-1">
            <div id="offers"></div>
            <details open><summary>Disabled steps: click to ask why</summary><div id="disabled"></div></details>
            </div>
            <div id="reply" role="status"></div>
            <form class="row" data-action="eval"><input type="text" required aria-label="expression" placeholder="NODE.variable, or any expression"><button>Evaluate</button></form>
            <form class="row" data-action="save"><input type="text" required aria-label="name of the SCENARIO" value="explored"><button>Save as SCENARIO</button></form>
            </aside>
            <script>{Script}</script>
            </body>
            </html>

            """.ReplaceLineEndings("\n");
}
