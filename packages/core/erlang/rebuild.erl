%% Takes the place of erlc and escript while only the modules of bootstrap/erlang exist.
-module(rebuild).
-export([main/1]).

-define(UNOPTIMISED, [no_copt, no_bool_opt, no_share_opt, no_recv_opt, no_bsm_opt, no_ssa_opt, no_throw_opt, no_postopt]).

main(Arguments) ->
    run(Arguments),
    halt().

run(["plain", Directory | Files]) -> compile_all(Files, Directory, ?UNOPTIMISED);
run(["optimised", Directory | Files]) -> compile_all(Files, Directory, []);
run(["inlined", Directory | Files]) -> compile_all(Files, Directory, [inline]);
run(["assembly", Directory | Files]) -> compile_all(Files, Directory, [from_asm]);
run(["parser", Grammar]) -> {ok, _} = yecc:file(Grammar, [deterministic, {report, false}, return_errors]).

%% Nothing is written until all files are compiled, because they may replace the running compiler.
compile_all(Files, Directory, Options) ->
    Common = [binary, deterministic, no_docs, return_errors,
              {i, "lib"}, {i, "lib/kernel/include"}, {i, "lib/kernel/src"}, {i, "lib/stdlib/include"}],
    Jobs = [fun() -> exit(compile:file(File, Options ++ Common)) end || File <- Files],
    [ok = file:write_file(lists:concat([Directory, "/", Module, ".beam"]), Beam)
     || {Module, Beam} <- schedule(Jobs, 0, erlang:system_info(schedulers_online))].

schedule([], 0, _) ->
    [];
schedule([Job | Rest], Running, Limit) when Running < Limit ->
    spawn_monitor(Job),
    schedule(Rest, Running + 1, Limit);
schedule(Jobs, Running, Limit) ->
    receive
        {'DOWN', _, process, _, {ok, Module, Beam}} ->
            [{Module, Beam} | schedule(Jobs, Running - 1, Limit)];
        {'DOWN', _, process, _, Failure} ->
            erlang:display(Failure),
            halt(1)
    end.
