%% Conversions of valid UTF-8.
-module(unicode).

characters_to_list(Data) -> [C || <<C/utf8>> <= characters_to_binary(Data)].
characters_to_list(Data, unicode) -> characters_to_list(Data).

characters_to_binary(Data) -> iolist_to_binary(as_utf8(Data)).

as_utf8([First | Rest]) -> [as_utf8(First) | as_utf8(Rest)];
as_utf8(C) when is_integer(C), C > 127 -> <<C/utf8>>;
as_utf8(Other) -> Other.
