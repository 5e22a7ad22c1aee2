%% The built-in functions that need not be written in C++.
%% erli ignores -export, so the modules in this directory have none.
-module(erlang).

error(Reason) -> erlang:raise(error, Reason, []).
error(Reason, _Arguments) -> error(Reason).
error(Reason, _Arguments, _Options) -> error(Reason).
exit(Reason) -> erlang:raise(exit, Reason, []).
throw(Value) -> erlang:raise(throw, Value, []).

apply(Module, Name, Arguments) -> apply(erlang:make_fun(Module, Name, length(Arguments)), Arguments).

%% Type tests

is_binary(X) -> is_bitstring(X) andalso bit_size(X) band 7 =:= 0.
is_boolean(X) -> X =:= true orelse X =:= false.
is_number(X) -> is_integer(X) orelse is_float(X).
is_record(X, Name, Size) -> is_tuple(X) andalso tuple_size(X) =:= Size andalso element(1, X) =:= Name.
is_pid(_) -> false.
is_port(_) -> false.
is_reference(_) -> false.

%% Numbers

abs(N) when N < 0 -> -N;
abs(N) -> N + 0.

floor(N) when trunc(N) > N -> trunc(N) - 1;
floor(N) -> trunc(N).

ceil(N) -> -floor(-N).
round(N) -> trunc(N) + trunc(2 * (N - trunc(N))).

max(A, B) when A >= B -> A;
max(_, B) -> B.

min(A, B) when A =< B -> A;
min(_, B) -> B.

integer_to_list(N) -> integer_to_list(N, 10).

integer_to_list(N, _) when not is_integer(N) -> error(badarg);
integer_to_list(N, Base) when N < 0 -> [$- | integer_to_list(-N, Base)];
integer_to_list(N, Base) when N >= Base -> integer_to_list(N div Base, Base) ++ integer_to_list(N rem Base, Base);
integer_to_list(N, _) when N < 10 -> [$0 + N];
integer_to_list(N, _) -> [$A + N - 10].

list_to_integer(Text) -> list_to_integer(Text, 10).

list_to_integer("-" ++ Digits, Base) -> -unsigned(Digits, Base);
list_to_integer("+" ++ Digits, Base) -> unsigned(Digits, Base);
list_to_integer(Digits, Base) -> unsigned(Digits, Base).

unsigned([], _) -> error(badarg);
unsigned(Digits, Base) -> lists:foldl(fun(C, N) -> N * Base + digit(C, Base) end, 0, Digits).

digit(C, Base) when C >= $0, C =< $9, C - $0 < Base -> C - $0;
digit(C, Base) when C >= $A, C - $A + 10 < Base -> C - $A + 10;
digit(C, Base) when C >= $a, C - $a + 10 < Base -> C - $a + 10;
digit(_, _) -> error(badarg).

%% Lists, tuples and binaries

'--'(List, Removed) -> lists:foldl(fun lists:delete/2, List, Removed).

make_tuple(Size, Value) -> list_to_tuple(lists:duplicate(Size, Value)).

size(X) when is_tuple(X) -> tuple_size(X);
size(X) -> bit_size(X) div 8.

byte_size(Bits) -> (bit_size(Bits) + 7) div 8.
atom_to_binary(Atom) -> atom_to_binary(Atom, utf8).
atom_to_binary(Atom, utf8) -> unicode:characters_to_binary(atom_to_list(Atom)).
binary_to_list(Binary) -> [Byte || <<Byte>> <= <<Binary/binary>>].
list_to_binary(List) -> <<(list_to_bitstring(List))/binary>>.
iolist_to_binary(Data) -> list_to_binary([Data]).
iolist_size(Data) -> byte_size(iolist_to_binary(Data)).

bitstring_to_list(<<Byte, Rest/bits>>) -> [Byte | bitstring_to_list(Rest)];
bitstring_to_list(<<>>) -> [];
bitstring_to_list(Bits) -> [Bits].

split_binary(Binary, Size) ->
    <<Front:Size/binary, Back/bits>> = Binary,
    {Front, Back}.

md5(Data) -> md5:digest(iolist_to_binary(Data)).
term_to_binary(Term) -> list_to_binary([131, external:encode(Term)]).
term_to_binary(Term, _Options) -> term_to_binary(Term).

%% The only process. yecc starts another and waits for its answer, so a call does as well.

self() -> self.
process_flag(trap_exit, _) -> false.

spawn_link(Fun) ->
    Fun(),
    self().

make_ref() ->
    Count = persistent_term:get(references, 0),
    persistent_term:put(references, Count + 1),
    {reference, Count}.

dictionary() -> persistent_term:get(dictionary, #{}).

replace_dictionary(New, Result) ->
    persistent_term:put(dictionary, New),
    Result.

get(Key) -> maps:get(Key, dictionary(), undefined).
put(Key, Value) -> replace_dictionary(maps:put(Key, Value, dictionary()), get(Key)).
erase(Key) -> replace_dictionary(maps:remove(Key, dictionary()), get(Key)).
erase() -> replace_dictionary(#{}, maps:to_list(dictionary())).
