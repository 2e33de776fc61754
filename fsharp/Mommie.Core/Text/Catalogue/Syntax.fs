/// Diagnostics of MOM1xxx: the text of programs and deployments.
module internal Mommie.Core.Text.SyntaxEntries

open Mommie.Core.Text
open Mommie.Core.Text.CatalogueEntry

let private section name entries =
    entries
    |> List.map (fun (code, title, explanation, example) -> entry code title explanation example name)

let private lexis =
    section
        "language.md, Lexis"
        [
            "MOM1001",
            "unexpected character",
            "No token starts with this character. Non-ASCII characters are allowed only in comments and strings. \
             Remove it or complete the operator (`&&` for `&`).",
            "PROGRAM P\nASSUME a & b;"
            "MOM1002",
            "unterminated string",
            "A string must end with a double quote on the same line. There are no escape sequences.",
            "PROGRAM P\nNODE T IN S { WHEN [ME, ME, NOONE] X BODY \"App.Body\n}"
            "MOM1003",
            "unterminated comment",
            "This `/*` has no matching `*/`. Comments do not nest.",
            "PROGRAM P /* all of it"
            "MOM1004",
            "integer literal too large",
            "Integers have 64 bits, so a literal cannot exceed 9223372036854775807.",
            "PROGRAM P\nASSUME f < 99999999999999999999;"
            "MOM1005",
            "soft line break in a doc comment",
            "Word processors insert line breaks that are not newlines. Such a break ends a `//` comment, but the text \
             after it remains part of a `///` comment.",
            "(the character is invisible)"
            "MOM1006",
            "misleading `<--`",
            "`<--` parses as an assignment followed by a minus sign.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N { VAR Int x <--1; }"
        ]

let private structure =
    section
        "language.md, Lexis"
        [
            "MOM1010",
            "unexpected token",
            "The message lists what the grammar allows here. Parsing resumes at the next declaration, member, \
             statement or entry.",
            "PROGRAM P\nROLE Client;"
            "MOM1011",
            "missing `;`",
            "Declarations, statements and constraints end with `;`. Parsing continues as if it were present.",
            "PROGRAM P\nTYPE Op\nTYPE Result;"
            "MOM1012",
            "unclosed bracket",
            "A `(`, `[`, `{` or `@@{` is still open where the enclosing construct ends or the next declaration, such \
             as NODE or RECORD, begins.",
            "PROGRAM P\nRECORD X { Int a;\nRECORD Y { Int b; }"
            "MOM1013",
            "unmatched closing bracket",
            "Remove the bracket or add the matching opening one.",
            "PROGRAM P\nRECORD X { Int a; } }"
            "MOM1014",
            "unexpected end of file",
            "The file ends inside a declaration or entry.",
            "PROGRAM P\nROLE Client"
            "MOM1015",
            "nested too deeply",
            "To bound stack use, expressions, types and blocks may nest 200 deep, and an expression tree may be 400 \
             high (400 chained operators, for example). Extract a part with LET or FUNCTION.",
            "PROGRAM P\nASSUME ((((...))));"
            "MOM1016",
            "too many errors",
            "Only a file's first 500 diagnostics are reported. Fix those first.",
            "(a file of another kind)"
        ]

let private names =
    section
        "language.md, Lexis"
        [
            "MOM1020",
            "keyword used as a name",
            "Keywords are reserved. Choose another name, or use lower or mixed case.",
            "PROGRAM P\nTYPE VALUE;"
            "MOM1021",
            "keyword not in upper case",
            "Keywords must be upper case. Otherwise they are ordinary names.",
            "PROGRAM P\nrole Client C;"
        ]

let private operators =
    section
        "language.md, Expressions"
        [
            "MOM1030",
            "`=` instead of `==`",
            "Use `==` to compare. A single `=` only binds a name, in LET, MODEL, FUNCTION, WITH and record literals.",
            "PROGRAM P\nASSUME f = 1;"
            "MOM1031",
            "assignment requires `<-`",
            "Use `<-` to assign or initialize variables and locals.",
            "PROGRAM P\nNODE T IN S { VAR Int x = 0; }"
            "MOM1032",
            "`<-` inside an expression",
            "`<-` always means assignment. To compare with a negative number, add a space: `a < -1`.",
            "PROGRAM P\nASSUME a <-1;"
            "MOM1033",
            "operators cannot be chained",
            "Comparisons, `..` and LEADSTO are non-associative. Write `a < b && b < c`, or add parentheses.",
            "PROGRAM P\nASSUME a < b < c;"
            "MOM1034",
            "constraints require double braces",
            "Enclose a pattern's constraints in `{{` and `}}`, with no space inside either pair.",
            "PROGRAM P\nINVARIANT I : PUBLISHED [_, _, _] X { a == 1; }"
            "MOM1035",
            "operator from another language",
            "This is TLA+, Quint or C syntax. The message gives MOMMIE's operator, and parsing continues with that.",
            "PROGRAM P\nASSUME f > 0 /\\ f < 4;"
        ]
    @ section
        "language.md, Lexis"
        [
            "MOM1036",
            "comment or definition from another language",
            "Comments start with `//`. Use `=` in LET, FUNCTION, MODEL and record literals, and `:` before the \
             formula of an INVARIANT or PROPERTY.",
            "PROGRAM P\nFUNCTION Int two() == 2;"
            "MOM1037",
            "stray text around the source",
            "Pasted code often includes Markdown fences, line numbers, quote markers or a title. The suggested fix \
             removes them.",
            "1 PROGRAM P\n2 ROLE Client C;"
            "MOM1038",
            "wrong kind of file",
            "A deployment was given instead of a program, or vice versa.",
            "[Authentication]\nC -> R : RSA;"
            "MOM1039",
            "confusable strings",
            "Two strings look identical but compare unequal, because of an invisible character or another kind of \
             space. The message gives the code point.",
            "(the difference is invisible)"
        ]

let private patterns =
    section
        "language.md, Statements and the pool"
        [
            "MOM1040",
            "verifier slot must be ME or `_`",
            "A node sees only its own view of the pool. `ME` requires it to be a verifier; `_` also lets it be an \
             auditor. PUBLISHED takes `_` or a principal.",
            "PROGRAM P\nINVARIANT I : PUBLISHED [_, R, _] X"
            "MOM1041",
            "`==` in an issuer slot needs a binder",
            "`c C == 1` binds one issuer to `c`; `q R == e` binds a set of exactly `e` issuers to `q`. Without a \
             binder, use `>=`.",
            "PROGRAM P\nINVARIANT I : PUBLISHED [R == 1, _, _] X"
            "MOM1042",
            "PUBLISH issuer must be ME",
            "A node can cite another issuer's statement, but cannot publish it.",
            "PROGRAM P\nNODE T IN S { INIT @@{ PUBLISH [R, R, NOONE] X(); @@} }"
            "MOM1043",
            "duplicate UNTIL or CITING",
            "A PUBLISH takes at most one UNTIL and one CITING, in either order. Separate multiple citations with \
             commas.",
            "PROGRAM P\nNODE T IN S { INIT @@{ PUBLISH [ME, R, NOONE] X() UNTIL [_, ME, _] X UNTIL [_, ME, _] X; @@} }"
            "MOM1044",
            "transition clause out of order",
            "The order is ON or WHEN, ANDWHEN, FOR, WHERE, UNLESS .. WITHIN, AFTER or EVERY, the body, BODY. Only \
             ANDWHEN and FOR may repeat.",
            "PROGRAM P\nNODE T IN S { WHEN [_, ME, _] X WHERE TRUE FOR Int i IN { 1 } }"
            "MOM1045",
            "BY needs `>=`",
            "There may be no set of issuers whose weights add up to exactly the quorum size, so a weighted quorum must \
             use `>=`.",
            "PROGRAM P\nINVARIANT I : PUBLISHED [q R == 3 BY w, _, _] X"
        ]

let private program =
    section
        "language.md, A program"
        [
            "MOM1050",
            "missing or duplicate PROGRAM header",
            "A program starts with exactly one `PROGRAM name`. A file that is only for importing starts with `MODULE name`.",
            "ROLE Client C;"
            "MOM1051",
            "cannot be overridden",
            "OVERRIDE finds what it replaces by name, so it cannot precede an unnamed transition or an IMPORT. NODEs \
             of the same role merge, so override their members one by one.",
            "PROGRAM P\nROLE Client C;\nOVERRIDE NODE Client IN C { }"
        ]

let private style =
    section
        "language.md, Statements and the pool"
        [
            "MOM1060",
            "missing comma before the auditor slot",
            "The paper's `[c C == 1, ME NOONE]` is accepted, but is clearer with both commas.",
            "PROGRAM P\nINVARIANT I : PUBLISHED [_, _ NOONE] X"
            "MOM1061",
            "NOONE spelled NONE",
            "The paper uses both spellings, and both are accepted. Prefer NOONE.",
            "PROGRAM P\nINVARIANT I : PUBLISHED [_, _, NONE] X"
            "MOM1062",
            "one transition read as two",
            "A transition needs neither a name nor a body, so a second ON or WHEN begins a new one. The first then does nothing, \
             and the second does not wait for it. Add further patterns with ANDWHEN.",
            "PROGRAM P\nROLE Node N;\nRECORD X { }\nNODE Node IN N {\n  INPUT go();\n  TRANSITION T ON go() WHEN [_, ME, NOONE] X @@{ @@}\n}"
            "MOM1063",
            "STABLE read as a pattern's binder",
            "STABLE is not a reserved word. After a pattern that ends a transition without a body, it names the matched \
             record, and the VAR or DEADLINE after it is lost in a restart. Begin a new line with `STABLE VAR` or \
             `STABLE DEADLINE`.",
            "PROGRAM P\nROLE Node N;\nRECORD X { }\nNODE Node IN N {\n  WHEN [_, ME, NOONE] X STABLE VAR Int n <- 0;\n}"
            "MOM1064",
            "REPEATS read as a pattern's binder",
            "REPEATS is not a reserved word. On the line of a pattern without a binder, it names the matched record. \
             Begin a new line with it.",
            "PROGRAM P\nROLE Node N;\nRECORD X { }\nNODE Node IN N {\n  WHEN [_, ME, NOONE] X REPEATS @@{ @@}\n}"
        ]

let private deployments =
    section
        "deployment.md, The file"
        [
            "MOM1070",
            "unknown section header",
            "The sections are [Constants], [Principals], [Channels], [Timeouts], [Clocks], [Authentication], \
             [Non-repudiation], [References], [Dissemination] and [Batching]. Entries under any other header are skipped.",
            "[Authentification]\na -> b : RSA"
            "MOM1071",
            "duplicate section",
            "Lines are matched in order, and splitting a section would obscure that order. Merge the two sections.",
            "[Channels]\na -> b : TLS\n[Channels]\nb -> a : TLS"
            "MOM1072",
            "entry outside any section",
            "Only MECHANISM entries, then one `DEPLOYMENT name FOR program`, may precede the first section.",
            "a -> b : RSA"
            "MOM1073",
            "unknown time unit",
            "A duration is a number, such as 250 or 1.5, followed by us, ms, s, min (or m) or h.",
            "[Timeouts]\nd = 250 hours;"
            "MOM1074",
            "invalid value for this section",
            "[Channels] accepts TLS or VPN, and [Clocks] accepts drift. [References] accepts Nested or Digest(hash) for a \
             field, and Chunked(hash) for a TYPE.",
            "[Channels]\na -> b : SSL"
        ]

/// In the order of their codes.
let entries: CatalogueEntry list =
    List.concat [ lexis; structure; names; operators; patterns; program; style; deployments ]
