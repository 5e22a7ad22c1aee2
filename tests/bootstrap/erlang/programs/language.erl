%% Each function returns values that must be the same under erli and BEAM.
-module(language).
-export([main/2, integers/0, order/0, scopes/0, records/0, exceptions/0, bits/0, maps/0, comprehensions/0,
         literals/0, macros/0, recursion/0, checksums/0]).

-record(point, {x = 1 :: integer() | {a, b}, y, z = [deep]}).

-define(TWICE(X), {X, X}).
-define(TWICE, twice).
-ifdef(TWICE).
-define(CHOSEN, yes).
-else.
-define(CHOSEN, no).
-endif.

main(Name, Output) -> file:write_file(Output, term_to_binary(?MODULE:(list_to_atom(Name))())).

outcome(Fun) -> try Fun() catch Class:Reason -> {Class, Reason} end.

integers() ->
    Edges = [Sign * ((1 bsl Bits) + Step) || Sign <- [1, -1], Bits <- [0, 31, 32, 62, 63, 64, 130], Step <- [-1, 0, 1]],
    {[outcome(fun() -> erlang:Operator(A, B) end)
      || Operator <- ['+', '-', '*', 'div', 'rem', 'band', 'bor', 'bxor', '<', '=:='], A <- Edges, B <- Edges],
     [{A bsl N, A bsr N} || A <- Edges, N <- [0, 1, 31, 32, 61, 62, 64, 200]],
     [{float(A), trunc(A / 3), A < float(A), list_to_integer(integer_to_list(A, 36), 36)} || A <- Edges],
     10 - 3 - 2 * -4 bsl 1}.

order() ->
    Terms = [1, 1.0, -2.5, 1 bsl 70, a, ab, 'B', {}, {2}, {1, 1}, {1.0, 1}, #{}, #{a => 1}, #{a => 1.0}, #{b => 0},
             [], [1], [1 | 2], [1, 2], <<>>, <<1:1>>, <<128>>, fun lists:sort/1],
    [{A < B, A == B, A =:= B} || A <- Terms, B <- Terms].

scopes() ->
    X = 1,
    case X of 0 -> Y = zero; _ -> Y = other end,
    Shadow = fun(X, X) -> {same, X}; (_, Z) -> fun() -> {X, Y, Z} end end,
    Compare = fun(V) -> case V of X -> equal; _ -> different end end,
    Factorial = fun F(0) -> X; F(N) -> N * (fun() -> F(N - 1) end)() end,
    {Shadow(5, 5), (Shadow(5, 6))(), Compare(1), Compare(2), Factorial(25), [X || X <- [X + 1]], X,
     [G() || G <- [fun() -> I end || I <- [1, 2]]]}.

records() ->
    P = #point{y = 2},
    #point{z = [Z]} = Q = P#point{x = P#point.y},
    {P, Q, Z, #point{x = 0, _ = any}, #point.z, record_info(fields, point),
     [{is_record(R, point), outcome(fun() -> R#point.x end)} || R <- [P, {point}, 3]]}.

exceptions() ->
    Funs = [fun(X) -> {} = X end, fun(X) -> case X of 1 -> 1 end end, fun(X) -> if hd(X) -> 1 end end,
            fun(1) -> 1 end, fun(X) -> X() end, fun(X) -> X andalso true end, fun(X) -> X#{} end,
            fun(X) -> #{}#{X := 1} end, fun(X) -> catch exit(X) end, fun(X) -> catch throw(X) end,
            fun(X) when hd(X); is_atom(X) -> second_guard end,
            fun(X) -> try X of _ -> throw(outside) catch _ -> inside end end,
            fun(X) -> try throw(X) catch error:_ -> wrong after put(cleaned, X) end end,
            fun(_) -> get(cleaned) end],
    [outcome(fun() -> Fun(a) end) || Fun <- Funs].

bits() ->
    Built = <<5:3, -2:13/little, "ab", 16#20ac/utf8, 1.5/float, (1 bsl 70):72, <<1, 2, 3>>:2/binary, 1:1>>,
    <<N:3, A:13/little-signed, "a", B:N, _:3, C/utf8, F/float, Big:9/unit:8, Rest/bits>> = Built,
    {Built, A, B, C, F, Big, Rest, outcome(fun() -> <<Rest/binary>> end),
     [U || <<U/utf8>> <- [<<192, 128>>, <<237, 160, 128>>, <<226, 130>>, <<195, 169>>]]}.

maps() ->
    Full = maps:from_list([{N * 7919 rem 1009, N} || N <- lists:seq(1, 2000)]),
    Some = maps:without(lists:seq(1, 1009, 3), Full),
    Key = 5,
    #{Key := Value} = Some,
    {Some, Value, maps:merge(Some, #{5 => new}), maps:merge(#{5 => old}, Some), #{1 => a, 1.0 => b, 1 => c},
     maps:fold(fun(K, V, Sum) -> Sum + K * V end, 0, Some), maps:take(5, Some), maps:find(1, Some)}.

comprehensions() ->
    {[{A, B} || {A} <- [{1}, skipped, {2}], B <- "xy", A + B > 121], [L || L <- [a, [1]], length(L) > 0],
     << <<N:4>> || <<1:1, N:7>> <= <<129, 2, 131, 1:2>> >>, outcome(fun() -> [X || X <- [1], lists:last([X])] end)}.

literals() ->
    "pre" ++ Rest = "pre" "fix",
    {Rest, "\b\d\e\f\n\r\s\t\v\101\x41\x{20ac}\^a\"é", $\n, $ , $%, 'a b\'', 2#101, 16#fF, 1_000, 1.5e-3}.

macros() -> {?TWICE, ?TWICE(?TWICE(begin 1, 2 end)), ?CHOSEN, ?LINE, ?MODULE_STRING, ?FUNCTION_NAME, ?FUNCTION_ARITY}.

recursion() -> {countdown(3000000), lists:foldr(fun erlang:'+'/2, 0, lists:seq(1, 100000))}.

countdown(0) -> done;
countdown(N) -> N > 0 andalso countdown(N - 1).

checksums() -> [erlang:md5(lists:seq(1, Size)) || Size <- [0, 1, 55, 56, 64, 200]].
