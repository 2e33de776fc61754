/// Incremental solving with a solver process that speaks SMT-LIB 2.
module internal Mommie.Proof.ProcessBackend

open System
open System.Diagnostics
open System.Text
open Mommie.Proof.Solver
open Mommie.Proof.SExpression
open Mommie.Proof.Ground

let private patience: TimeSpan = TimeSpan.FromSeconds 120.0

let private unreadable (answer: SExpression) : 'a =
    raise (SolverException $"unexpected answer from the solver: {show answer}")

/// Solvers abbreviate repeated subterms with `let`, and annotate elements with `as`.
let rec private readValue (bound: Map<string, ModelValue>) (answer: SExpression) : ModelValue =
    let integer (digits: string) : ModelValue =
        match Int64.TryParse digits with
        | true, number -> Integer number
        | _ -> raise (SolverException "a model has an integer outside 64 bits")

    let bind (names: Map<string, ModelValue>) (binding: SExpression) : Map<string, ModelValue> =
        match binding with
        | Items [ Token name; value ] -> names.Add(name, readValue bound value)
        | other -> unreadable other

    match answer with
    | Token digits when Char.IsAsciiDigit digits[0] -> integer digits
    | Token name -> bound.TryFind name |> Option.defaultValue (Named(name, []))
    | Items [ Token "-"; Token digits ] -> integer ("-" + digits)
    | Items [ Token "as"; value; _ ] -> readValue bound value
    | Items [ Token "let"; Items bindings; body ] -> readValue (List.fold bind bound bindings) body
    | Items(Token name :: arguments) -> Named(name, List.map (readValue bound) arguments)
    | Items _ -> unreadable answer

/// Owns the process.
type Backend(solver: Process, signature: Signature, seed: uint32) =
    // z3 spreads a limit that is set at (push) over all checks in that scope, so it is set around each check instead.
    let limitOn, limitOff =
        match
            solver.StartInfo.ArgumentList
            |> Seq.tryFind _.StartsWith("rlimit=", StringComparison.Ordinal)
        with
        | Some argument -> $"(set-option :{argument.Replace('=', ' ')})\n", "\n(set-option :rlimit 0)\n"
        | None -> "", ""

    let pending =
        StringBuilder("(set-option :produce-models true)\n(set-option :produce-unsat-assumptions true)\n")
            .Append(
                if seed = 0u then
                    ""
                else
                    $"(set-option :random-seed {seed})\n"
            )
            .Append(limitOff)
            .Append(preamble signature)
            .Append("(push 1)\n")

    let mutable writer = Writer pending

    let readLine () : string =
        let line = solver.StandardOutput.ReadLineAsync()

        match (if line.Wait patience then line.Result else null) with
        | null -> raise (SolverException "the solver stopped or did not answer in time")
        | text when text.StartsWith("(error", StringComparison.Ordinal) -> raise (SolverException text)
        | text -> text

    let rec readAnswer (start: string) : SExpression =
        let text = start + " " + readLine ()

        match parse text with
        | Some [ answer ] -> answer
        | _ -> readAnswer text

    let ask (command: string) : SExpression =
        try
            solver.StandardInput.Write(pending.Append(command).Append '\n')
            solver.StandardInput.Flush()
        with :? IO.IOException ->
            raise (SolverException "the solver stopped")

        pending.Clear() |> ignore
        readAnswer ""

    interface IIncremental with
        member _.Reset() : unit =
            pending.Append "(pop 1)\n(push 1)\n" |> ignore
            writer <- Writer pending

        member _.Assert(node: Node) : unit = writer.Assert node

        member _.Check(assumptions: Node list) : Answer =
            let literals = assumptions |> List.map writer.Text |> String.concat " "

            let check =
                if assumptions.IsEmpty then
                    "(check-sat)"
                else
                    $"(check-sat-assuming ({literals}))"

            match Interruption.blocking (fun () -> solver.Kill true) (fun () -> ask (limitOn + check + limitOff)) with
            | Token "sat" -> Sat
            | Token "unsat" -> Unsat
            | Token("unknown" | "timeout") -> Unknown "the solver says unknown"
            | other -> unreadable other

        member _.Value(node: Node) : ModelValue =
            match ask $"(get-value ({writer.Text node}))" with
            | Items [ Items [ _; value ] ] -> readValue Map.empty value
            | other -> unreadable other

        member _.Core() : string list =
            match ask "(get-unsat-assumptions)" with
            | Items names -> List.map show names
            | other -> unreadable other

        member _.Dispose() : unit =
            solver.Kill true
            solver.Dispose()
