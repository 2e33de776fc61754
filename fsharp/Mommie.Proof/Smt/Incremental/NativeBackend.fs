/// Incremental solving through Z3's C API. Its SMT-LIB interpreter is avoided because it replaces the SIGINT handler.
module internal Mommie.Proof.NativeBackend

open System
open System.Collections.Generic
open Microsoft.Z3
open Mommie.Proof.Solver
open Mommie.Proof.Ground

// Z3's default handler exits the process. With this one, the managed wrapper raises Z3Exception.
let private ignoreErrors: Native.Z3_error_handler =
    Native.Z3_error_handler(fun _ _ -> ())

let private count (items: 'a[]) : uint32 = uint32 items.Length

/// A context with the sorts of a signature. Its terms live until it is disposed.
type private Terms(signature: Signature) =
    let context =
        let configuration = Native.Z3_mk_config()
        let created = Native.Z3_mk_context configuration
        Native.Z3_del_config configuration
        Native.Z3_set_error_handler(created, ignoreErrors)
        created

    let symbol (name: string) : nativeint =
        Native.Z3_mk_string_symbol(context, name)

    let sorts = Dictionary<string, nativeint>()
    let uninterpreted = Dictionary<string, nativeint>()
    let functions = Dictionary<string, nativeint>()

    let makeConstructor (name: string, fields: (string * string) list) : nativeint =
        let names = [| for selector, _ in fields -> symbol selector |]
        // A null sort refers to a datatype of the group by its index.
        let known =
            [|
                for _, sort in fields -> if sorts.ContainsKey sort then sorts[sort] else 0n
            |]

        let indices =
            [|
                for _, sort in fields ->
                    signature.Datatypes
                    |> List.tryFindIndex (fun datatype -> datatype.Name = sort)
                    |> Option.fold (fun _ -> uint32) 0u
            |]

        Native.Z3_mk_constructor(context, symbol name, symbol ("is." + name), count names, names, known, indices)

    let registerFunctions (sort: nativeint) (datatype: Datatype) : unit =
        for index, (name, fields) in List.indexed datatype.Constructors do
            functions[name] <- Native.Z3_get_datatype_sort_constructor(context, sort, uint32 index)

            for position, (selector, _) in List.indexed fields do
                functions[selector] <-
                    Native.Z3_get_datatype_sort_constructor_accessor(context, sort, uint32 index, uint32 position)

    let declareDatatypes (datatypes: Datatype[]) : unit =
        let constructors =
            datatypes
            |> Array.map (_.Constructors >> List.map makeConstructor >> Array.ofList)

        let lists =
            [|
                for group in constructors -> Native.Z3_mk_constructor_list(context, count group, group)
            |]

        let made = Array.zeroCreate<nativeint> datatypes.Length
        Native.Z3_mk_datatypes(context, count made, Array.map (_.Name >> symbol) datatypes, made, lists)

        for datatype, sort in Array.zip datatypes made do
            sorts[datatype.Name] <- sort
            registerFunctions sort datatype

        lists |> Array.iter (fun list -> Native.Z3_del_constructor_list(context, list))

        Array.concat constructors
        |> Array.iter (fun one -> Native.Z3_del_constructor(context, one))

    do
        sorts["Bool"] <- Native.Z3_mk_bool_sort context
        sorts["Int"] <- Native.Z3_mk_int_sort context

        for name in signature.Sorts do
            sorts[name] <- Native.Z3_mk_uninterpreted_sort(context, symbol name)

        if not signature.Datatypes.IsEmpty then
            declareDatatypes (Array.ofList signature.Datatypes)

    let theory (name: string) (terms: nativeint[]) : nativeint =
        match name with
        | "true" -> Native.Z3_mk_true context
        | "false" -> Native.Z3_mk_false context
        | "not" -> Native.Z3_mk_not(context, terms[0])
        | "and" -> Native.Z3_mk_and(context, count terms, terms)
        | "or" -> Native.Z3_mk_or(context, count terms, terms)
        | "ite" -> Native.Z3_mk_ite(context, terms[0], terms[1], terms[2])
        | "=" -> Native.Z3_mk_eq(context, terms[0], terms[1])
        | "<=" -> Native.Z3_mk_le(context, terms[0], terms[1])
        | "+" -> Native.Z3_mk_add(context, count terms, terms)
        | "*" -> Native.Z3_mk_mul(context, count terms, terms)
        | "div" -> Native.Z3_mk_div(context, terms[0], terms[1])
        | "mod" -> Native.Z3_mk_mod(context, terms[0], terms[1])
        | other -> raise (SolverException $"unknown operator {other}")

    member _.Context: nativeint = context

    member _.Make(node: Node, arguments: nativeint[]) : nativeint =
        match node.Head with
        | Head.Numeral n -> Native.Z3_mk_int64(context, n, sorts["Int"])
        | Head.Theory name -> theory name arguments
        | Head.Datatype name -> Native.Z3_mk_app(context, functions[name], count arguments, arguments)
        | Head.Function name ->
            if not (uninterpreted.ContainsKey name) then
                let domain = [| for argument in node.Arguments -> sorts[argument.Sort] |]

                uninterpreted[name] <-
                    Native.Z3_mk_func_decl(context, symbol name, count domain, domain, sorts[node.Sort])

            Native.Z3_mk_app(context, uninterpreted[name], count arguments, arguments)

    /// The next query may use the same names with other sorts, as it may after `pop` in SMT-LIB.
    member _.ForgetFunctions() : unit = uninterpreted.Clear()

    interface IDisposable with
        member _.Dispose() : unit = Native.Z3_del_context context

let private guarded (call: unit -> 'a) : 'a =
    try
        call ()
    with :? Z3Exception as error ->
        raise (SolverException error.Message)

/// One context and solver. Memory grows until it is disposed.
type Backend(signature: Signature, limit: uint32, seed: uint32) =
    let terms = guarded (fun () -> new Terms(signature))
    let context = terms.Context
    let solver = Native.Z3_mk_simple_solver context
    let handles = Dictionary<Node, nativeint>(HashIdentity.Reference)
    let values = Dictionary<nativeint, ModelValue>()
    let mutable model = 0n

    do
        Native.Z3_solver_inc_ref(context, solver)
        let options = Native.Z3_mk_params context
        Native.Z3_params_inc_ref(context, options)
        Native.Z3_params_set_uint(context, options, Native.Z3_mk_string_symbol(context, "rlimit"), limit)
        Native.Z3_params_set_bool(context, options, Native.Z3_mk_string_symbol(context, "ctrl_c"), 0uy)
        Native.Z3_params_set_uint(context, options, Native.Z3_mk_string_symbol(context, "random_seed"), seed)
        // The older simplex is faster on the small difference constraints of these queries.
        Native.Z3_params_set_uint(context, options, Native.Z3_mk_string_symbol(context, "arith.solver"), 2u)
        Native.Z3_solver_set_params(context, solver, options)
        Native.Z3_params_dec_ref(context, options)
        Native.Z3_solver_push(context, solver)

    let rec handle (node: Node) : nativeint =
        match handles.TryGetValue node with
        | true, known -> known
        | _ ->
            let made = terms.Make(node, Array.map handle node.Arguments)
            handles[node] <- made
            made

    let nameOf (term: nativeint) : string =
        Native.Z3_get_symbol_string(context, Native.Z3_get_decl_name(context, Native.Z3_get_app_decl(context, term)))

    let rec read (term: nativeint) : ModelValue =
        match values.TryGetValue term with
        | true, known -> known
        | _ ->
            let value =
                if Native.Z3_get_ast_kind(context, term) = uint32 Z3_ast_kind.Z3_NUMERAL_AST then
                    match Int64.TryParse(Native.Z3_get_numeral_string(context, term)) with
                    | true, number -> Integer number
                    | _ -> raise (SolverException "a model has an integer outside 64 bits")
                else
                    let arity = int (Native.Z3_get_app_num_args(context, term))
                    Named(nameOf term, List.init arity (fun k -> read (Native.Z3_get_app_arg(context, term, uint32 k))))

            values[term] <- value
            value

    let dropModel () : unit =
        if model <> 0n then
            Native.Z3_model_dec_ref(context, model)
            model <- 0n

    let check (assumptions: Node list) : Answer =
        dropModel ()
        let literals = [| for assumption in assumptions -> handle assumption |]

        match Native.Z3_solver_check_assumptions(context, solver, count literals, literals) with
        | 1 -> Sat
        | -1 -> Unsat
        | _ -> Unknown(Native.Z3_solver_get_reason_unknown(context, solver))

    let evaluate (node: Node) : ModelValue =
        if model = 0n then
            model <- Native.Z3_solver_get_model(context, solver)
            Native.Z3_model_inc_ref(context, model)

        let mutable result = 0n

        if Native.Z3_model_eval(context, model, handle node, 1uy, &result) = 0uy then
            raise (SolverException "a term cannot be evaluated in the model")

        read result

    let core () : string list =
        let vector = Native.Z3_solver_get_unsat_core(context, solver)
        Native.Z3_ast_vector_inc_ref(context, vector)
        let size = int (Native.Z3_ast_vector_size(context, vector))

        let names =
            List.init size (fun k -> nameOf (Native.Z3_ast_vector_get(context, vector, uint32 k)))

        Native.Z3_ast_vector_dec_ref(context, vector)
        names

    interface IIncremental with
        member _.Reset() : unit =
            guarded (fun () ->
                dropModel ()
                handles.Clear()
                terms.ForgetFunctions()
                Native.Z3_solver_pop(context, solver, 1u)
                Native.Z3_solver_push(context, solver))

        member _.Assert(node: Node) : unit =
            guarded (fun () -> Native.Z3_solver_assert(context, solver, handle node))

        member _.Check(assumptions: Node list) : Answer =
            let abort () : unit =
                // The wrapper reads the context's error code, which the interrupted search may have set.
                try
                    Native.Z3_interrupt context
                with :? Z3Exception ->
                    ()

            Interruption.blocking abort (fun () -> guarded (fun () -> check assumptions))

        member _.Value(node: Node) : ModelValue = guarded (fun () -> evaluate node)
        member _.Core() : string list = guarded core

        member _.Dispose() : unit =
            dropModel ()
            Native.Z3_solver_dec_ref(context, solver)
            (terms :> IDisposable).Dispose()
