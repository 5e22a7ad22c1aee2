%% Tables, as far as digraph and yecc use them. A table is a map from keys to lists of rows.
-module(ets).

-record(table, {id, key_position, is_bag}).

new(_Name, Options) ->
    #table{id = make_ref(),
           key_position = proplists:get_value(keypos, Options, 1),
           is_bag = lists:member(bag, Options)}.

contents(#table{id = Id}) -> persistent_term:get(Id, #{}).

set_contents(#table{id = Id}, Map) ->
    persistent_term:put(Id, Map),
    true.

insert(Table, Rows) when is_list(Rows) ->
    lists:all(fun(Row) -> insert(Table, Row) end, Rows);
insert(Table, Row) ->
    Key = element(Table#table.key_position, Row),
    Kept = [Old || Table#table.is_bag, Old <- lookup(Table, Key), Old =/= Row],
    set_contents(Table, maps:put(Key, Kept ++ [Row], contents(Table))).

delete(Table) -> delete_all_objects(Table).
delete(Table, Key) -> set_contents(Table, maps:remove(Key, contents(Table))).
delete_all_objects(Table) -> set_contents(Table, #{}).

lookup(Table, Key) -> maps:get(Key, contents(Table), []).
member(Table, Key) -> is_map_key(Key, contents(Table)).
tab2list(Table) -> lists:append(maps:values(contents(Table))).

lookup_element(Table, Key, Index) ->
    case [element(Index, Row) || Row <- lookup(Table, Key)] of
        [] -> error(badarg);
        Values when Table#table.is_bag -> Values;
        [Value] -> Value
    end.

%% erli runs no parse transform, so the fun itself serves as the match specification.
fun2ms(Fun) -> Fun.

select(Table, Fun) when is_function(Fun) -> lists:map(Fun, tab2list(Table));
select(Table, [{{'$1', '_'}, [], ['$1']}]) -> [First || {First, _} <- tab2list(Table)];
select(_, Specification) -> erli:unsupported({'ets:select/2', Specification}).
