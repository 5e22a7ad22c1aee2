%% MD5, which gives a module its version number.
-module(md5).

digest(Data) ->
    Padded = <<Data/binary, 128, 0:((55 - byte_size(Data)) band 63)/unit:8, (bit_size(Data)):64/little>>,
    Rotations = {{7, 12, 17, 22}, {5, 9, 14, 20}, {4, 11, 16, 23}, {6, 10, 15, 21}},
    Steps = [{I, trunc(abs(math:sin(I + 1)) * (1 bsl 32)), element(I rem 4 + 1, element(I div 16 + 1, Rotations))}
             || I <- lists:seq(0, 63)],
    blocks(Padded, Steps, [16#67452301, 16#efcdab89, 16#98badcfe, 16#10325476]).

blocks(<<Block:64/binary, Rest/binary>>, Steps, [A, B, C, D] = State) ->
    Words = list_to_tuple([Word || <<Word:32/little>> <= Block]),
    blocks(Rest, Steps, lists:zipwith(fun add/2, State, steps(Steps, Words, A, B, C, D)));
blocks(<<>>, _, State) ->
    << <<Word:32/little>> || Word <- State >>.

steps([{I, Constant, Rotation} | Rest], Words, A, B, C, D) ->
    {Mixed, Index} = mix(I, B, C, D),
    Sum = add(A + Mixed, Constant + element(Index band 15 + 1, Words)),
    steps(Rest, Words, D, add(B, (Sum bsl Rotation) bor (Sum bsr (32 - Rotation))), B, C);
steps([], _, A, B, C, D) ->
    [A, B, C, D].

mix(I, B, C, D) when I < 16 -> {(B band C) bor (bnot B band D), I};
mix(I, B, C, D) when I < 32 -> {(D band B) bor (bnot D band C), 5 * I + 1};
mix(I, B, C, D) when I < 48 -> {B bxor C bxor D, 3 * I + 5};
mix(I, B, C, D) -> {C bxor (B bor bnot D), 7 * I}.

add(X, Y) -> (X + Y) band 16#ffffffff.
