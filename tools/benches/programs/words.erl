%% Counts words, sorts and passes messages.
-module(words).
-export([start/0]).

-spec start() -> no_return().
start() ->
    {ok, Text} = file:read_file("text"),
    [io:format("~p~n", [work(Text)]) || _ <- lists:seq(1, 3)],
    halt().

-spec work(binary()) -> {pos_integer(), integer()}.
work(Text) ->
    Count = fun(Word, Counts) -> Counts#{Word => maps:get(Word, Counts, 0) + 1} end,
    #{<<"return">> := Returns} = lists:foldl(Count, #{}, binary:split(Text, [<<" ">>, <<"\n">>], [global, trim_all])),
    Parent = self(),
    Workers = [spawn(fun() -> Parent ! N * 7919 rem 100003 end) || N <- lists:seq(1, 100000)],
    {Returns, lists:nth(1000, lists:sort([receive Key -> Key end || _ <- Workers]))}.
