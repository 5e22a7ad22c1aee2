%% The built-in part of upstream's module.
-module(lists).

keysearch(Key, Index, List) ->
    case lists:keyfind(Key, Index, List) of
        false -> false;
        Found -> {value, Found}
    end.
