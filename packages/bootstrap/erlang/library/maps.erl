%% The built-in part of upstream's module.
-module(maps).

get(Key, Map) -> map_get(Key, Map).
is_key(Key, Map) -> is_map_key(Key, Map).
put(Key, Value, Map) -> Map#{Key => Value}.
update(Key, Value, Map) -> Map#{Key := Value}.
from_keys(Keys, Value) -> #{Key => Value || Key <- Keys}.

find(Key, Map) when is_map_key(Key, Map) -> {ok, map_get(Key, Map)};
find(_, #{}) -> error.

take(Key, Map) when is_map_key(Key, Map) -> {map_get(Key, Map), maps:remove(Key, Map)};
take(_, #{}) -> error.
