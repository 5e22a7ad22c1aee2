%% The zlib format without compression, for the literals of a module.
-module(zlib).

compress(Data) ->
    Bytes = iolist_to_binary(Data),
    list_to_binary([16#78, 16#01, blocks(Bytes), adler(binary_to_list(Bytes), 1, 0)]).

blocks(<<Block:65535/binary, Rest/binary>>) -> [stored(0, Block), blocks(Rest)];
blocks(Block) -> stored(1, Block).

stored(IsLast, Block) -> [<<IsLast, (byte_size(Block)):16/little, (bnot byte_size(Block)):16/little>>, Block].

adler([Byte | Rest], A, B) -> adler(Rest, A + Byte, B + A + Byte);
adler([], A, B) -> <<(B rem 65521):16, (A rem 65521):16>>.
