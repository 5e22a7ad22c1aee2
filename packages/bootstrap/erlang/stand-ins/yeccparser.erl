%% Parses one declaration or rule of a grammar. yecc uses it to generate the real module from yeccgramm.yrl.
-module(yeccparser).

parse([Head, {'->', _} | Rest]) ->
    {Symbols, Action} = lists:splitwith(fun(Token) -> element(1, Token) =/= ':' end, lists:droplast(Rest)),
    {ok, {rule, [symbol(S) || S <- [Head | Symbols]], {erlang_code, [token(T) || T <- tl(Action)]}}};
parse([Name | Rest]) ->
    {ok, {symbol(Name), [symbol(S) || S <- lists:droplast(Rest)]}}.

symbol({_, Location, Name}) -> {symbol, Location, Name}.

token({Type, Location, Name}) when Type =:= reserved_symbol; Type =:= reserved_word -> {Name, Location};
token(Other) -> Other.
