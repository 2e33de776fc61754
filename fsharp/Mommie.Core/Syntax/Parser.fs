/// From texts to trees. Every syntax error of a text is found in one run: after an error reading goes on at the next statement,
/// member, declaration or entry. A tree is given exactly when there is no error; warnings may come with it.
/// No text makes these functions fail, and each takes time linear in the length of its text.
module Mommie.Core.Syntax.Parser

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Core.Syntax.Parsing

/// The program in `text`. `file` goes into spans.
let parseProgram (file: string) (text: string) : Program option * Diagnostic list =
    Run.run Lexer.Language.Program Declarations.program file text

/// The proof file in `text`. `file` goes into spans.
let parseProof (file: string) (text: string) : ProofTree.ProofFile option * Diagnostic list =
    Run.run Lexer.Language.Program Proofs.proof file text

/// The deployment, or the mechanisms alone, in `text`. `file` goes into spans.
let parseDeployment (file: string) (text: string) : Deployment option * Diagnostic list =
    Run.run Lexer.Language.Deployment Deployments.deployment file text

/// A warning for each text of a deployment that looks like one of its program and is another. Each file is a name and a text.
let lookAlikes (programFile: string, program: string) (deploymentFile: string, deployment: string) : Diagnostic list =
    let strings language file text =
        LookAlikes.stringsOf (Run.scan language file text (Reading.Report()))

    strings Lexer.Language.Program programFile program
    @ strings Lexer.Language.Deployment deploymentFile deployment
    |> LookAlikes.check
    |> List.filter (fun d -> d.Related |> List.exists (fun r -> r.Span.File <> d.Span.File))

/// One expression.
let parseExpression (file: string) (text: string) : Expr option * Diagnostic list =
    // The grammar's messages assume that the text is a whole file.
    let reworded (sentence: string) : string =
        sentence.Replace("end of the file", "end of the expression").Replace("The file is", "The expression is")

    let parsed, problems =
        Run.run Lexer.Language.Program (Run.whole Expressions.expr) file text

    parsed,
    [
        for problem in problems ->
            { problem with
                Message = reworded problem.Message
                Mend = Option.map reworded problem.Mend
            }
    ]

/// One pattern.
let parsePattern (file: string) (text: string) : Pattern option * Diagnostic list =
    Run.run Lexer.Language.Program (Run.whole Expressions.pattern) file text

/// One or more items of a MODEL.
let parseModelItems (file: string) (text: string) : ModelItem list option * Diagnostic list =
    Run.run Lexer.Language.Program (Run.whole Declarations.modelItems) file text
