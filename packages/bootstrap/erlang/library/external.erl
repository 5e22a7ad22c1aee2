%% The external term format, in which .beam and .boot files hold terms.
-module(external).

encode([]) -> <<106>>;
encode(N) when is_integer(N), N >= 0, N < 256 -> <<97, N>>;
encode(N) when is_integer(N), N >= -16#80000000, N < 16#80000000 -> <<98, N:32>>;
encode(N) when is_integer(N) ->
    Size = byte_size(binary:encode_unsigned(abs(N))),
    Sign = if N < 0 -> 1; true -> 0 end,
    [header(110, 111, Size), <<Sign, (abs(N)):Size/little-unit:8>>];
encode(X) when is_float(X) -> <<70, X/float>>;
encode(Atom) when is_atom(Atom) ->
    case atom_to_binary(Atom) of
        Name when byte_size(Name) < 256 -> [119, byte_size(Name), Name];
        Name -> [<<118, (byte_size(Name)):16>>, Name]
    end;
encode(Tuple) when is_tuple(Tuple) -> [header(104, 105, tuple_size(Tuple)) | [encode(X) || X <- tuple_to_list(Tuple)]];
encode(Map) when is_map(Map) -> [<<116, (map_size(Map)):32>> | [[encode(K), encode(V)] || K := V <- Map]];
encode(Binary) when is_binary(Binary) -> [<<109, (byte_size(Binary)):32>>, Binary];
encode(Bits) when is_bitstring(Bits) ->
    Used = bit_size(Bits) rem 8,
    <<77, (byte_size(Bits)):32, Used, Bits/bits, 0:(8 - Used)>>;
encode(Fun) when is_function(Fun) ->
    case erli:fun_name(Fun) of
        {Module, Name, Arity} -> [113, encode(Module), encode(Name), encode(Arity)];
        _ -> erli:unsupported('term_to_binary of a closure')
    end;
encode(List) ->
    case is_bytes(List) andalso length(List) < 65536 of
        true -> [<<107, (length(List)):16>>, List];
        false -> cells(List, [])
    end.

header(Short, _, Size) when Size < 256 -> <<Short, Size>>;
header(_, Long, Size) -> <<Long, Size:32>>.

is_bytes([N | Rest]) when is_integer(N), N >= 0, N < 256 -> is_bytes(Rest);
is_bytes(Tail) -> Tail =:= [].

cells([First | Rest], Done) -> cells(Rest, [encode(First) | Done]);
cells(Tail, Done) -> [<<108, (length(Done)):32>>, lists:reverse(Done), encode(Tail)].
