%% Iteration over maps. The first argument is 0 for all keys, or else the keys in the order wanted.
-module(erts_internal).

map_next(0, Map, []) -> erli:map_to_list(Map);
map_next(0, Map, iterator) -> chain(erli:map_to_list(Map));
map_next(Keys, Map, iterator) -> chain([{Key, map_get(Key, Map)} || Key <- Keys]).

chain([{Key, Value} | Rest]) -> {Key, Value, chain(Rest)};
chain([]) -> none.
