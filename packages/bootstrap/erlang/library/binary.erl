%% The built-in part of upstream's module, as far as the compiler uses it.
-module(binary).

encode_unsigned(N) when N < 256 -> <<N>>;
encode_unsigned(N) -> <<(encode_unsigned(N bsr 8))/binary, N>>.

match(Subject, Wanted) when is_binary(Wanted) -> match_from(0, Subject, Wanted, byte_size(Wanted)).

match_from(Start, Subject, Wanted, Size) ->
    case Subject of
        <<Wanted:Size/binary, _/binary>> -> {Start, Size};
        <<_, Rest/binary>> -> match_from(Start + 1, Rest, Wanted, Size);
        <<>> -> nomatch
    end.
