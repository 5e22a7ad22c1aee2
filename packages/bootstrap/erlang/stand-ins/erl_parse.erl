%% yecc parses each action only to learn whether it is valid and as simple as a guard test.
%% Until yecc has generated the real module, the answer is always: valid, but two expressions.
-module(erl_parse).

parse_exprs(_Tokens) -> {ok, [first, second]}.
