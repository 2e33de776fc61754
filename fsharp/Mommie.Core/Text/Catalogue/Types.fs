/// Diagnostics of MOM20xx to MOM22xx: names, types, and what may stand where.
module internal Mommie.Core.Text.TypesEntries

open Mommie.Core.Text
open Mommie.Core.Text.CatalogueEntry

let private section name entries =
    entries
    |> List.map (fun (code, title, explanation, example) ->
        entry code title explanation example ("language.md, " + name))

let private names =
    section
        "Names"
        [
            "MOM2001",
            "duplicate name",
            "Roles, role sets, constants, types, enums, enum members, externs, records, functions and durations share \
             one namespace. Each NODE extends it with its variables, inputs, outputs, functions and procedures, \
             without shadowing. Names must also be unique among a record's fields, a NODE's transitions, properties \
             and MODELs.",
            "PROGRAM P\nTYPE Op;\nRECORD Op { Int n; }"
            "MOM2002",
            "local name shadows another",
            "Binders, locals, parameters and FORALL, LET, FOREACH or FOR variables cannot reuse a name in scope: \
             constraints such as `m == req` would be ambiguous. Rename one.",
            "PROGRAM P\nCONST Int k;\nASSUME FORALL k IN 1 .. 3 : k > 0;"
            "MOM2003",
            "unknown name",
            "The name is not in scope. A NODE's variables are visible only inside it; in properties, write `p.x`. \
             Names introduced by a MODEL are local to it.",
            "PROGRAM P\nASSUME f > 0;"
            "MOM2004",
            "unknown type",
            "Types are `Bool`, `Int`, `String`, `PRINCIPAL` and those declared by ROLE, RECORD, ENUM or TYPE, \
             combined with SET, SEQ, OPTION, MAP and tuples. A role's set is not a type.",
            "PROGRAM P\nROLE Node N;\nCONST N leader;"
            "MOM2005",
            "unknown record",
            "A pattern, PUBLISH, LIES or record literal names an undeclared RECORD.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  TRANSITION T WHEN [_, ME, NOONE] Hello\n}"
            "MOM2006",
            "not callable",
            "Expressions can call only a FUNCTION, an EXTERN or a RECORD constructor. Call a PROCEDURE as a \
             statement.",
            "PROGRAM P\nASSUME f(1) > 0;"
            "MOM2007",
            "unknown field",
            "The record has no such field.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  FUNCTION Int f(X x) = x.m;\n}"
            "MOM2008",
            "unknown node variable",
            "In `p.x`, the NODE of `p`'s role, or of its parent role, must declare `x`.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  VAR Int x <- 0;\n}\nINVARIANT I : FORALL p IN N : p.y == 0"
            "MOM2009",
            "unknown role set",
            "Clauses such as FAULTS and SUBSET OF take a role's set: the `C` in `ROLE Client C;`.",
            "PROGRAM P\nFAULTS { R CRASH; }"
            "MOM2010",
            "unknown input, output, duration or property",
            "Declare the name as an INPUT or OUTPUT of this NODE, a DURATION or, for CHECK, an INVARIANT or PROPERTY.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  TRANSITION T ON submit(op)\n}"
            "MOM2011",
            "not a value",
            "A type, record, function, duration or procedure is used as a value. For a role's principals, use the \
             second name in its ROLE declaration.",
            "PROGRAM P\nDURATION d;\nFUNCTION Int f() = d;"
            "MOM2012",
            "recursive FUNCTION",
            "Direct and indirect recursion are forbidden, so that evaluation terminates and functions can be inlined. \
             Use ranges, comprehensions or CHOOSE.",
            "PROGRAM P\nFUNCTION Int f(Int n) = f(n - 1);"
            "MOM2013",
            "recursive PROCEDURE",
            "Procedures are inlined, so they cannot call themselves, directly or indirectly.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  PROCEDURE p() @@{ p(); @@}\n}"
            "MOM2014",
            "recursive type",
            "A record may contain itself, directly or indirectly, only inside OPTION, SET or SEQ. An ENUM may not contain itself at all.",
            "PROGRAM P\nRECORD Block { Int n; Block parent; }"
            "MOM2015",
            "cyclic SUBSET OF",
            "A role cannot be a subset of itself, directly or indirectly.",
            "PROGRAM P\nROLE A S SUBSET OF T;\nROLE B T SUBSET OF S;"
            "MOM2016",
            "NODE matches no role",
            "`NODE T IN S` must repeat the type and set of a ROLE declaration.",
            "PROGRAM P\nROLE Client C;\nNODE Client IN D { }"
            "MOM2017",
            "two NODEs for one principal",
            "Each principal runs one NODE, so a role and its subset cannot both have one. NODEs of the same role merge.",
            "PROGRAM P\nROLE Client C;\nROLE Admin A SUBSET OF C;\nNODE Client IN C { }\nNODE Admin IN A { }"
            "MOM2018",
            "invalid RESTORES signature",
            "`EXTERN RESTORES f(T s);` restores a snapshot returned by an `EXTERN READS T g();`. It takes exactly one \
             parameter, whose type some READS must return.",
            "PROGRAM P\nTYPE State;\nEXTERN RESTORES restore(State s);"
        ]

let private types =
    section
        "Types"
        [
            "MOM2101",
            "type mismatch",
            "The expression does not have the expected type. Roles are subtypes of PRINCIPAL, and SUBSET roles of \
             their parents. SET, SEQ, OPTION and tuples are covariant; MAP is invariant.",
            "PROGRAM P\nASSUME 1 + 2;"
            "MOM2102",
            "values can never be equal",
            "`==`, `!=`, `IN`, SUBSETEQ, INTERSECT, MINUS and constraints need values of the same type or of \
             overlapping roles. Otherwise the comparison is constant.",
            "PROGRAM P\nENUM A { X }\nASSUME X == 1;"
            "MOM2103",
            "no common type",
            "IF branches, a literal's elements and UNION operands need a common type. For different roles, it is \
             PRINCIPAL.",
            "PROGRAM P\nASSUME COUNT({1, TRUE}) > 0;"
            "MOM2104",
            "wrong number of arguments",
            "A call, record, positional pattern or `ON input(...)` needs exactly one argument per parameter or field.",
            "PROGRAM P\nFUNCTION Int f(Int n) = n;\nASSUME f() > 0;"
            "MOM2105",
            "missing or duplicate field",
            "A record literal must set every field exactly once.",
            "PROGRAM P\nRECORD X { Int a; Int b; }\nASSUME X { a = 1 }.a == 1;"
            "MOM2106",
            "field access on a non-record",
            "Only records have fields. Unwrap an OPTION with VALUE(o), or map over a set with a comprehension.",
            "PROGRAM P\nCONST Int f;\nASSUME f.x == 1;"
            "MOM2107",
            "no such tuple element",
            "Tuple elements are numbered from `t.1` up to the tuple's length.",
            "PROGRAM P\nASSUME (1, 2).3 == 1;"
            "MOM2108",
            "value cannot be indexed",
            "Only maps (by key) and sequences (from 0) can be indexed.",
            "PROGRAM P\nASSUME {1, 2}[0] == 1;"
            "MOM2109",
            "range is not a set",
            "FORALL, EXISTS, CHOOSE, FOR and generators range over sets, and FOREACH also over sequences. Use DOMAIN \
             for map keys or sequence indices, and `a .. b` for integers.",
            "PROGRAM P\nASSUME FORALL x IN 3 : x > 0;"
            "MOM2110",
            "field varies by issuer",
            "A quorum's binder exposes only the fields on which all issuers agree. For a `*` field, write `f == *m` to \
             bind a map from issuer to value.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int a; Int b; }\nNODE Node IN N {\n  TRANSITION T WHEN [N >= 2, ME, NOONE] X x {{ b == *; }} WHERE x.b == 1\n}"
            "MOM2111",
            "ORDER requires a role set or an OUTPUT",
            "A role set is ordered as listed in the MODEL or deployment. In a claim, `ORDER(p.out)` is the sequence \
             that p has emitted, unless a FOREACH over a set emits it.",
            "PROGRAM P\nROLE Node N;\nASSUME LEN(ORDER({1, 2})) == 2;"
            "MOM2112",
            "digest of an unnamed type",
            "A digest includes the name of the value's type, so only a RECORD or a TYPE has one. Put any other value \
             into a RECORD.",
            "PROGRAM P\nROLE Node N;\nRECORD X { DIGEST<Int> d; }"
            "MOM2113",
            "invalid operands of EXTENDS",
            "EXTENDS compares two records of the same type, or their digests. The type must have a field with a digest \
             of its own type, which names the parent. That field must not be inside a recursive record.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nINVARIANT I : X(1) EXTENDS X(0)"
            "MOM2114",
            "wrong use of a case",
            "MATCH takes apart a value of an ENUM. An arm names one of its cases, and then either each field or none. A case with \
             fields is a value only with a value for each.",
            "PROGRAM P\nENUM Op { Put(Int key), Noop }\nASSUME MATCH Noop { Put(k, v): FALSE, Noop: TRUE };"
            "MOM2115",
            "missing or unreachable arm of a MATCH",
            "A MATCH has one arm for each case, or ends with ELSE for the others. So a case that is added later cannot go unhandled.",
            "PROGRAM P\nENUM Op { Put(Int key), Noop }\nASSUME MATCH Noop { Noop: TRUE };"
        ]

let private expressions =
    section
        "Expressions"
        [
            "MOM2201",
            "ME outside a NODE",
            "ME is the principal running the NODE. Properties, constants and top-level functions have no local node.",
            "PROGRAM P\nROLE Node N;\nINVARIANT I : HONEST(ME)"
            "MOM2202",
            "KNOWN outside a NODE",
            "KNOWN queries the local node's pool. Properties use PUBLISHED instead, and variable initializers run \
             before the pool holds anything.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nINVARIANT I : KNOWN [_, _, _] X || HONEST(N) == {}"
            "MOM2203",
            "HONEST or CORRECT outside a property",
            "Nodes cannot know who is faulty. Use a quorum instead.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  TRANSITION T WHERE HONEST(ME)\n}"
            "MOM2204",
            "PUBLISHED outside a property",
            "PUBLISHED covers the whole run. A node sees only its own pool, through patterns and KNOWN.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  TRANSITION T WHERE PUBLISHED [_, _, _] X\n}"
            "MOM2205",
            "access to another node's variable",
            "Only properties may read `p.x`. Nodes share no mutable state and communicate through statements.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  VAR Int x <- 0;\n  TRANSITION T WHERE ME.x == 0\n}"
            "MOM2206",
            "ISSUER outside a pattern's WHERE",
            "ISSUER is defined only in a `WHERE` between `{{` and `}}`. Elsewhere, bind the issuer in its slot: `c C \
             == 1`.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  TRANSITION T WHERE ISSUER == ME\n}"
            "MOM2207",
            "misplaced temporal operator",
            "ALWAYS, EVENTUALLY and LEADSTO belong in a PROPERTY, at the top level or under FORALL, EXISTS, LET, `!`, \
             `&&`, `||`, `=>`, ALWAYS or EVENTUALLY. Both operands of LEADSTO must be state predicates.",
            "PROGRAM P\nROLE Node N;\nINVARIANT I : ALWAYS HONEST(N) == N"
            "MOM2208",
            "stateful EXTERN in an expression",
            "Calls that change application state need an explicit order. Make the call a separate statement: `T x <- \
             f(..);` or `f(..);`.",
            "PROGRAM P\nROLE Node N;\nEXTERN Int next();\nNODE Node IN N {\n  VAR Int x <- 0;\n  TRANSITION T @@{ x <- 1 + next(); @@}\n}"
            "MOM2209",
            "misplaced EXTERN READS",
            "Its result depends on earlier calls, so it is allowed in bodies and variable initializers, but not in \
             triggers, conditions, functions or properties.",
            "PROGRAM P\nROLE Node N;\nEXTERN READS Int size();\nNODE Node IN N {\n  TRANSITION T WHERE size() > 0\n}"
            "MOM2210",
            "EXTERN in a constant expression",
            "ASSUME, FAULTS, MODELs and deployments are evaluated without the application, so they cannot call an \
             EXTERN, even indirectly.",
            "PROGRAM P\nEXTERN PURE Int limit();\nASSUME limit() > 0;"
            "MOM2211",
            "initializer reads state",
            "An initializer cannot depend on other variables. Assign the value in INIT, which runs first.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  VAR Int a <- 0;\n  VAR Int b <- a + 1;\n}"
            "MOM2212",
            "invalid read of a GHOST VAR",
            "GHOST variables are erased from generated code. Only properties and assignments to GHOST variables may \
             read them.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  GHOST VAR Int x <- 0;\n  TRANSITION T WHERE x == 0\n}"
            "MOM2213",
            "misplaced NOONE or ANYONE",
            "These keywords are allowed only in auditor slots.",
            "PROGRAM P\nROLE Node N;\nASSUME COUNT(NOONE) == 0;"
            "MOM2214",
            "named condition outside a property",
            "A FUNCTION that uses `p.x`, PUBLISHED, HONEST, CORRECT or EXTENDS, directly or through other FUNCTIONs, \
             is a named condition. Like those constructs, it is allowed only in properties.",
            "PROGRAM P\nROLE Node N;\nFUNCTION Bool allHonest() = HONEST(N) == N;\nASSUME allHonest();"
            "MOM2215",
            "named condition expands too far",
            "Each call of a named condition is replaced by its body. One call may expand to at most 1,000 calls.",
            "PROGRAM P\nROLE Node N;\nFUNCTION Bool a() = HONEST(N) == N;\n\
             FUNCTION Bool b() = a() && a() && a() && a() && a() && a();\n\
             FUNCTION Bool c() = b() && b() && b() && b() && b() && b();\n\
             FUNCTION Bool d() = c() && c() && c() && c() && c() && c();\n\
             FUNCTION Bool e() = d() && d() && d() && d() && d() && d();\nINVARIANT I : e()"
            "MOM2216",
            "EXTENDS outside a property",
            "EXTENDS looks inside digests, which a node cannot do. A node keeps the records in a variable, and follows \
             them with CLOSURE.",
            "PROGRAM P\nROLE Node N;\nRECORD X { OPTION<DIGEST<X>> parent; }\nASSUME X(NIL) EXTENDS X(NIL);"

            "MOM2218",
            "invalid OLD or RESTARTING",
            "OLD(e) is the value of `e` before a step, and RESTARTING says whether that step is a restart. Both belong \
             in an INVARIANT of the program, or in a FUNCTION that it calls. `e` must read a variable or a statement, and \
             cannot have another OLD. In a proof file, only a LOOP has OLD.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N { VAR Int x <- 0; }\nREACHABLE R : EXISTS p IN N : p.x > OLD(p.x)"
        ]

let private imports: CatalogueEntry list =
    section
        "Several files"
        [
            "MOM2020",
            "imported file cannot be read",
            "The path after IMPORT is relative to the directory of the importing file. Separate directories with `/` on every \
             system, and match the letter case of each name. The file must be readable, and saved as UTF-8 or with a byte order mark.",
            "PROGRAM P\nIMPORT \"Missing.mommie\";"
            "MOM2021",
            "cyclic imports",
            "A file cannot import itself, directly or through others, and imports nest at most 100 deep. A MODULE may use names \
             that it does not declare, so it need not import the file that imports it.",
            "mommie verify ImportsItself.mommie"
            "MOM2022",
            "unknown or ambiguous name after EXCEPT",
            "A name after EXCEPT must match exactly one imported declaration. Otherwise a declaration that was renamed \
             would be imported again unnoticed, or excluding a MODEL would also remove an invariant of the same name.",
            "mommie verify Variant.mommie"
            "MOM2023",
            "nothing to override",
            "OVERRIDE replaces an imported declaration or member of the same name, but there is none. If it was \
             renamed, use the new name; otherwise the program would contain both.",
            "PROGRAM P\nOVERRIDE FUNCTION Int quorum() = 2;"
            "MOM2024",
            "rival overrides",
            "Two imported files override the same declaration, and neither imports the other, so it is ambiguous which \
             one wins.",
            "mommie verify Variant.mommie"
            "MOM2026",
            "MODULE used as a program",
            "A MODULE may use names that it does not declare, so it has a meaning only in a PROGRAM that imports it.",
            "MODULE M"
            "MOM2909",
            "another file changes the meaning of an imported name",
            "A name in a slot of `FORALL [...]` or `EXISTS [...]`, or after `*` in a pattern, is a binder only if it \
             is undeclared. Likewise, a name such as SUM means the built-in function only if it is undeclared. Here an \
             importing file, or another import, has added or removed a declaration of that name, which changes the \
             meaning of the imported code. The program is undecided unless `EXPECT CAPTURED` states this.",
            "mommie verify Variant.mommie"
        ]

let private deadlines: CatalogueEntry list =
    section
        "Deadlines"
        [
            "MOM2025",
            "invalid assumption about durations",
            "An ASSUME can say that one DURATION is shorter than another, and nothing else about them. The assumptions must \
             not form a cycle.",
            "PROGRAM P\nDURATION term;\nDURATION guard;\nASSUME term <= guard;"
            "MOM2217",
            "invalid PASSED, OUTLASTS or RUNNING",
            "PASSED takes a DEADLINE. In a proof file, OUTLASTS takes two DEADLINEs whose durations an ASSUME orders, \
             and RUNNING takes a DEADLINE and a DURATION. The stages of a deployment cannot read a DEADLINE.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  VAR Int n <- 0;\n  TRANSITION T WHERE PASSED(n) @@{ @@}\n}"
            "MOM2410",
            "invalid setting of a deadline",
            "A DEADLINE can be assigned only the name of a DURATION, and not inside a FOREACH.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  DEADLINE lease;\n  INIT @@{ lease <- 5; @@}\n}"
        ]

/// In the order of their codes.
let entries: CatalogueEntry list =
    List.concat [ names; imports; types; expressions; deadlines ]
