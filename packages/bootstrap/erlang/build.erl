%% What erli runs: each function makes one file.
-module(build).

parser(Grammar, Output) ->
    {ok, _} = yecc:file(Grammar, [{parserfile, Output}, deterministic, report_errors]).

%% Runs only those passes of upstream's compiler without which there would be no code.
module(Source, Output) ->
    Forms = erli:parse_module(Source),
    Options = lists:flatten([Option || {attribute, _, compile, Option} <- Forms]),
    Transformed = lists:foldl(fun(Transform, Code) -> Transform:parse_transform(Code, Options) end,
                              Forms, [Transform || {parse_transform, Transform} <- Options]),
    Passes = [v3_core, sys_core_bsm, beam_core_to_ssa, beam_ssa_pre_codegen, beam_ssa_codegen],
    assemble(run(Passes, erl_expand_records:module(Transformed, Options)), Output).

%% One module, prim_eval, is written in BEAM's assembly language.
assembly(Source, Output) ->
    {_, Code} = compile:preprocess_asm_forms(erli:parse_terms(Source)),
    assemble(Code, Output).

assemble(Code, Output) ->
    {ok, Beam} = beam_asm:module(run([beam_a, beam_clean, beam_z], Code), [], [], []),
    file:write_file(Output, Beam).

run([Pass | Rest], Code) ->
    case Pass:module(Code, []) of
        {ok, Result} -> run(Rest, Result);
        {ok, Result, _Warnings} -> run(Rest, Result)
    end;
run([], Code) ->
    Code.

%% The instructions by which init starts the system. Other modules are loaded when they are first called.
boot(KernelApp, StdlibApp, Output) ->
    Early = [error_handler, application, application_controller, application_master, code, code_server,
             erl_eval, erl_lint, erl_parse, error_logger, ets, file, file_io_server, file_server, filename,
             gen, gen_event, gen_server, heart, kernel, lists, logger, logger_backend, logger_config,
             logger_filters, logger_server, logger_simple_h, proc_lib, supervisor],
    Steps = [{path, ["$ROOT/lib/kernel/ebin", "$ROOT/lib/stdlib/ebin"]},
             {primLoad, Early},
             {kernel_load_completed},
             {kernelProcess, heart, {heart, start, []}},
             {kernelProcess, logger, {logger_server, start_link, []}},
             {kernelProcess, application_controller, {application_controller, start, erli:parse_terms(KernelApp)}},
             {apply, {application, load, erli:parse_terms(StdlibApp)}},
             {apply, {application, start_boot, [kernel, permanent]}},
             {apply, {application, start_boot, [stdlib, permanent]}},
             {progress, started}],
    file:write_file(Output, term_to_binary({script, {"Erlang/OTP", "bootstrap"}, Steps})).
